//! Finds a test value that the server accepts for an argument, and that a read shows.
//!
//! | The first value is | Then |
//! | --- | --- |
//! | Rejected | It is sent with a companion; then come the values that the error allows, and other enum members |
//! | Accepted, but no read has it as sent | All values of a boolean or short enum are sent, to see if `true` reads as `"yes"` |
//!
//! A *companion* is another argument that this one needs or excludes. The values that were sent in turn, each with the
//! read after it, are the argument's *series*. From it the table works out the *wire form*: how reads spell each value.

use super::Experiment;
use super::requests::Encoding;
use super::working_update::Update;
use crate::body;
use crate::fixture::asked_for;
use crate::plan::choices;
use crate::table::trace::{Trace, select};
use crate::table::{Argument, Write};
use gen_model::model::Kind;
use serde_json::Value as Json;

/// The most members of an enum that are tried.
const MOST_CHOICES: usize = 8;

impl Experiment<'_> {
    /// A value that the test object does not have.
    pub(super) fn new_test_value(&self, path: &str) -> Option<Json> {
        let instance = &self.object.instance;
        let test_values = self.fixture.test_values(&instance.marker, path)?;
        let keys = self.property_keys(path, &self.object.read);
        let stored = keys.map(|keys| select(&self.object.read, &keys));
        test_values.new_value(
            body::get(&instance.config, path),
            stored.as_ref(),
            &instance.marker,
        )
    }

    /// Sets `argument.value`. After a rejection it tries companions, and then other values, of which the first accepted one
    /// takes its place. If all fail, it returns the first rejection. `None` if no operation sends the argument.
    pub(super) async fn set_or_retry(
        &mut self,
        path: &str,
        argument: &mut Argument,
    ) -> Option<Update> {
        let first = self.set_or_enumerate(path, argument).await?;
        let Some(rejection) = first.write.rejection() else {
            return Some(first);
        };
        let first_value = argument.value.clone();
        // A missing companion explains the rejection only if the resource's own update works for other arguments.
        if first.operation.is_none()
            && self.has_working_update()
            && let Some(write) = self
                .set_with_companion(path, &first_value, &rejection.body)
                .await
        {
            return Some(Update {
                write,
                operation: None,
            });
        }
        let allowed = asked_for(self.test_plan, path, &rejection.body);
        for value in allowed
            .into_iter()
            .chain(self.other_choices(path, &first_value))
        {
            argument.value = value;
            let next = self.set_or_enumerate(path, argument).await?;
            if next.write.rejection().is_none() {
                // The lifecycles use the accepted value too.
                self.context
                    .readjust(&self.test_plan.type_name, |adjustments| {
                        adjustments
                            .samples
                            .insert(path.to_owned(), argument.value.clone());
                    });
                return Some(next);
            }
        }
        argument.value = first_value;
        Some(first)
    }

    /// The members of the argument's enumeration that come after `tried`, and that the test object does not have.
    fn other_choices(&self, path: &str, tried: &Json) -> Vec<Json> {
        let instance = &self.object.instance;
        let members = match self.fixture.test_values(&instance.marker, path) {
            Some(test_values) if test_values.is_choice() => test_values.values,
            _ => return Vec::new(),
        };
        let state = self.decoded(&instance.config, &self.object.read);
        let is_new = |member: &Json| {
            member != body::get(&state, path) && member != body::get(&instance.config, path)
        };
        let later = members
            .into_iter()
            .skip_while(|member| member != tried)
            .skip(1);
        later.filter(is_new).take(MOST_CHOICES).collect()
    }

    /// Sets the test value. If the read does not show it as sent and the argument has few values, it tries each of them.
    async fn set_or_enumerate(&mut self, path: &str, argument: &mut Argument) -> Option<Update> {
        let first = self.set(path, &argument.value).await?;
        let Some((before, after)) = first.write.reads() else {
            return Some(first);
        };
        let values = self.few_values(path);
        let trace = self.tracer(path, &argument.value).in_update(&first.write);
        let is_read_as_sent =
            matches!(&trace, Some(Trace::At(keys)) if select(after, keys) == argument.value);
        if is_read_as_sent || values.len() < 2 {
            return Some(first);
        }

        let encoding = self.encoding_for(first.operation.clone());
        let config = self.object.instance.config.clone();
        self.assume_configured(path, argument.value.clone());
        argument.series = vec![(argument.value.clone(), after.clone())];
        self.extend_series(&encoding, path, argument, &values, before)
            .await;
        let Some(form) = argument.wire_form() else {
            // No property follows the values, so the series has shown nothing.
            self.object.instance.config = config;
            return Some(first);
        };
        // The test value must differ from the value of a new object.
        let initial = select(before, &form.keys);
        let (value, _) = form.table.iter().find(|(_, as_read)| *as_read != initial)?;
        if *value != argument.value {
            argument.value = value.clone();
            self.update(&encoding, path, value).await;
        }
        let write = Write::Accepted {
            before: before.clone(),
            after: self.object.read.clone(),
        };
        Some(Update { write, ..first })
    }

    /// Sends the other `values` and then the test value again, and records the read after each. It gives up if no read
    /// so far differs from the one `before`.
    async fn extend_series(
        &mut self,
        encoding: &Encoding,
        path: &str,
        argument: &mut Argument,
        values: &[Json],
        before: &Json,
    ) {
        let others = values.iter().filter(|value| **value != argument.value);
        for value in others.chain([&argument.value]) {
            if let Write::Accepted { after, .. } = self.update(encoding, path, value).await {
                argument.series.push((value.clone(), after));
            }
            if argument.series.iter().all(|(_, read)| read == before) {
                break;
            }
        }
    }

    /// All values of a boolean or a short enumeration that may be tried. Empty if the user has chosen the values, and for
    /// a secret or an existing singleton.
    fn few_values(&self, path: &str) -> Vec<Json> {
        let Some(attribute) = self.test_plan.attribute(path) else {
            return Vec::new();
        };
        if self.test_plan.is_overridden(path) || self.table.is_borrowed || attribute.sensitive {
            return Vec::new();
        }
        match (&attribute.kind, choices(attribute)) {
            (Kind::Boolean, _) => vec![true.into(), false.into()],
            (Kind::String, Some(members)) if members.len() <= MOST_CHOICES => {
                let values = members.iter().map(|member| member.as_str().into());
                values
                    .filter(|value| self.test_plan.may_choose(path, value))
                    .collect()
            }
            _ => Vec::new(),
        }
    }
}
