//! Checks a lookup that found nothing through the list's filters. A filter may be unable to take the value: it splits at
//! commas, or wants a slug where the attribute is an id. So the list is read without filters, until it ends or the filters
//! have found a *witness*: a listed object whose values are of the same kind.

use super::{Query, Seen};
use crate::exchange::Exchange;
use crate::exchange::elements::Elements;
use crate::failure::Failure;
use crate::value::{at, put};
use tfsdk::Value;

impl Query<'_> {
    pub(super) fn may_be_fault_of_filter(&self, failure: &Failure) -> bool {
        (failure.is_missing() || failure.is_invalid_request()) && self.filtered().next().is_some()
    }

    /// The only match in the unfiltered list. `failure` is the outcome with filters.
    pub(super) async fn find_unfiltered(
        &self,
        exchange: &Exchange<'_>,
        failure: Failure,
    ) -> Result<Value, Failure> {
        let mut arguments = self.arguments.clone();
        for name in self.filtered() {
            put(&mut arguments, name, Value::Null);
        }
        let Ok(mut elements) = Elements::new(exchange, self.list, &arguments, None) else {
            return Err(failure);
        };
        // A filter that refuses the value proves nothing by taking another.
        let wants_witness = failure.is_missing();
        let mut seen = Seen::default();
        let outcome = self
            .read_unfiltered(exchange, &mut elements, wants_witness, &mut seen)
            .await;
        match outcome {
            Err(other) if seen.count > 0 || other.is_transient() => Err(other),
            // The server may require the filter.
            Err(other) => Err(failure.with_not_found(other.not_found())),
            // The list has shown that the API responds.
            Ok(()) if seen.count == 0 && failure.is_missing() => Err(failure.with_not_found(None)),
            Ok(()) => self.only_match(exchange, &elements, seen),
        }
    }

    async fn read_unfiltered(
        &self,
        exchange: &Exchange<'_>,
        elements: &mut Elements<'_>,
        mut wants_witness: bool,
        seen: &mut Seen,
    ) -> Result<(), Failure> {
        let mut witness = None;
        while let Some(element) = self.next_object(elements).await? {
            if wants_witness && witness.is_none() {
                witness = self.arguments_of_witness(&element.value);
            }
            self.note(exchange, element, seen)?;
            if seen.count == 0
                && elements.is_between_pages()
                && let Some(arguments) = witness.take()
            {
                if self.filters_find(exchange, &arguments).await {
                    break;
                }
                wants_witness = false;
            }
        }
        Ok(())
    }

    /// The arguments with the filtered values of `object`, if it can be a witness.
    fn arguments_of_witness(&self, object: &Value) -> Option<Value> {
        let mut arguments = self.arguments.clone();
        for name in self.filtered() {
            let value = at(object, name);
            if !is_as_hard_to_filter(value, at(self.arguments, name)) {
                return None;
            }
            put(&mut arguments, name, value.clone());
        }
        Some(arguments)
    }

    /// Whether the list that is filtered by `arguments` has an object with those values.
    async fn filters_find(&self, exchange: &Exchange<'_>, arguments: &Value) -> bool {
        let probe = Query {
            arguments,
            sought: self.filtered().collect(),
            ..self.clone()
        };
        let Ok(mut elements) = Elements::new(exchange, self.list, &probe.with_selectors(), None)
        else {
            return false;
        };
        while let Ok(Some(element)) = probe.next_object(&mut elements).await {
            if probe.matches(&element.value) {
                return true;
            }
        }
        false
    }
}

/// Whether `value` is set, and has each character of `sought` that may be syntax to a filter.
fn is_as_hard_to_filter(value: &Value, sought: &Value) -> bool {
    match (value, sought) {
        (Value::Map(entries), Value::Map(sought)) => sought.values().all(|sought| {
            let mut values = entries.values();
            values.any(|value| is_as_hard_to_filter(value, sought))
        }),
        _ => match value.as_str().zip(sought.as_str()) {
            Some((text, sought)) => {
                let is_plain =
                    |letter: char| letter.is_ascii_alphanumeric() || "-_.".contains(letter);
                let is_covered = |letter| is_plain(letter) || text.contains(letter);
                !text.is_empty() && sought.chars().all(is_covered)
            }
            None => !value.is_null(),
        },
    }
}
