//! An answer of the API brought together with what was planned, or with the prior state.
//!
//! 1. What the API never returns stays as planned; null if that was unknown.
//! 2. What is equal, as the attribute declares it, keeps the planned spelling and order.
//!    So does a secret whose mask is answered.
//! 3. Nothing and empty are the same, and nothing stands for `false` and 0: the planned one stays.
//! 4. Objects and collections are compared part by part by these rules.
//! 5. Otherwise a read takes the answer (drift), while after a create or update the plan is the
//!    contract: the planned value stays, and a warning tells of the other one.

use super::findings::Mismatch;
use crate::declaration::{Attribute, Equality, Kind, Presence};
use crate::value::secrets::mask;
use crate::value::{
    View, chosen, enum_members, equal, holds_secrets, is_empty, is_zero, of_elements,
};
use std::collections::BTreeMap;
use tfsdk::{AttributePath, Value};

mod collection;
mod subset;

/// What `expected` is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Against {
    /// The plan of a create or update.
    Plan,
    /// The state before a read.
    State,
}

/// A value that differs from the plan.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Difference {
    pub path: AttributePath,
    pub mismatch: Mismatch,
    /// What was planned and what was answered, unless that is secret.
    pub values: Option<(Value, Value)>,
}

/// What is to be stored, and what to warn of.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Reconciled {
    pub value: Value,
    pub differences: Vec<Difference>,
}

/// Brings `response` together with `expected`. Nothing in the result is unknown.
pub(crate) fn reconcile(
    attributes: &[Attribute],
    expected: &Value,
    response: &Value,
    against: Against,
) -> Reconciled {
    let mut work = Work {
        against,
        differences: Vec::new(),
    };
    let place = Place {
        path: AttributePath::root(),
        hidden: false,
        plain: false,
    };
    let value = work.members(attributes, expected, response, &place);
    Reconciled {
        value,
        differences: work.differences,
    }
}

struct Work {
    against: Against,
    differences: Vec<Difference>,
}

/// No elements, where a value has some; else null.
fn empty(kind: &Kind) -> Value {
    match kind {
        Kind::List(_) => Value::list([]),
        Kind::Set(_) => Value::set([]),
        Kind::Map(_) => Value::Map(BTreeMap::new()),
        _ => Value::Null,
    }
}

/// Where a value is, and whether it is part of something sensitive.
#[derive(Clone, Debug)]
struct Place {
    path: AttributePath,
    hidden: bool,
    /// Inside a configurable collection of collections, where Terraform has no computed members.
    plain: bool,
}

fn element_of(kind: &Kind) -> Option<&Kind> {
    match kind {
        Kind::List(element) | Kind::Set(element) | Kind::Map(element) => Some(element),
        _ => None,
    }
}

impl Place {
    fn at(&self, path: AttributePath) -> Self {
        Self { path, ..*self }
    }
}

impl Work {
    fn members(
        &mut self,
        attributes: &[Attribute],
        expected: &Value,
        response: &Value,
        place: &Place,
    ) -> Value {
        let response = chosen(attributes, expected, response);
        let shown = attributes.iter().filter(|attribute| attribute.is_shown());
        // A form that responses cannot show may come back as another one, which is no drift.
        let has_unreturned_form = attributes.iter().any(|one| {
            one.is_form()
                && !one.returned
                && expected
                    .attribute(one.name)
                    .is_some_and(|form| !form.is_null() && !form.is_unknown())
        });
        Value::object(shown.map(|attribute| {
            let is_computed = matches!(
                attribute.presence,
                Presence::Computed | Presence::OptionalComputed
            );
            let stays_null =
                place.plain && is_computed || has_unreturned_form && attribute.is_form();
            let is_plain = attribute.presence != Presence::Computed
                && element_of(&attribute.kind).and_then(element_of).is_some();
            let place = Place {
                plain: place.plain || is_plain,
                path: place.path.attribute(attribute.name),
                hidden: place.hidden || attribute.sensitive,
            };
            let expected = expected.attribute(attribute.name).unwrap_or(&Value::Null);
            let response = response.attribute(attribute.name).unwrap_or(&Value::Null);
            if stays_null && expected.is_null() {
                return (attribute.name, Value::Null);
            }
            (
                attribute.name,
                self.attribute(attribute, expected, response, &place),
            )
        }))
    }

    fn attribute(
        &mut self,
        attribute: &Attribute,
        expected: &Value,
        response: &Value,
        place: &Place,
    ) -> Value {
        if attribute.write_only {
            Value::Null
        } else if !attribute.returned {
            // A value shown once, in the answer to the create, fills in for an unknown one.
            known(&attribute.kind, expected, response)
        } else if self.against == Against::State && expected.is_null() {
            self.found(attribute, response)
        } else if is_same_member(attribute, expected, response) {
            expected.clone()
        } else {
            self.value(
                &attribute.kind,
                attribute.sameness(),
                expected,
                response,
                place,
            )
        }
    }

    /// What a read stores of a member of which nothing is known, as after an import. Empty is the value
    /// of what somebody must have set (`[]` is configured then, also where the API answers null
    /// for it) or what the API may choose; what may be left out is taken for left out, but for a form,
    /// which was chosen where it is there.
    fn found(&self, attribute: &Attribute, response: &Value) -> Value {
        let is_rest = matches!(attribute.kind, Kind::Map(_)) && !attribute.whole;
        let is_form = attribute.inline && !is_rest;
        match attribute.presence {
            Presence::Required if response.is_null() => empty(&attribute.kind),
            Presence::Optional
                if attribute.provider_default().is_none() && !is_form && is_empty(response) =>
            {
                Value::Null
            }
            _ => self.adopted(&attribute.kind, response),
        }
    }

    fn value(
        &mut self,
        kind: &Kind,
        equality: Equality,
        expected: &Value,
        response: &Value,
        place: &Place,
    ) -> Value {
        let part = subset::of(kind, equality, expected, response);
        let response = part.as_ref().unwrap_or(response);
        match (kind, expected, response) {
            (_, Value::Unknown(_), response) => self.adopted(kind, response),
            (_, expected, response)
                if expected.is_wholly_known()
                    && (is_zero(expected) && is_empty(response)
                        || equal(kind, equality, expected, response, View::Whole)) =>
            {
                expected.clone()
            }
            (Kind::Object(attributes), Value::Object(_), Value::Object(_)) => {
                self.members(attributes, expected, response, place)
            }
            (Kind::Map(element), Value::Map(expected), Value::Map(response)) => {
                self.map(element, equality, expected, response, place)
            }
            (
                Kind::List(element) | Kind::Set(element),
                Value::List(expected) | Value::Set(expected),
                Value::List(response) | Value::Set(response),
            ) => {
                let both = collection::Both { expected, response };
                match kind {
                    Kind::Set(_) => self.set(element, equality, both, place),
                    _ => self.list(element, equality, both, place),
                }
            }
            // A secret that the API does not show is no other secret.
            (_, Value::String(secret), Value::String(response))
                if place.hidden && mask::covers(response, secret) =>
            {
                expected.clone()
            }
            (_, expected, response) => self.conflict(kind, expected, response, place),
        }
    }

    fn map(
        &mut self,
        element: &Kind,
        equality: Equality,
        expected: &BTreeMap<String, Value>,
        response: &BTreeMap<String, Value>,
        place: &Place,
    ) -> Value {
        let of_elements = of_elements(equality);
        let mut members = BTreeMap::new();
        for key in expected.keys().chain(response.keys()) {
            if members.contains_key(key) {
                continue;
            }
            let place = place.at(place.path.key(key.clone()));
            let member = match (expected.get(key), response.get(key)) {
                (Some(expected), Some(response)) => {
                    self.value(element, of_elements, expected, response, &place)
                }
                (Some(expected), None) if self.against == Against::Plan => {
                    self.conflict(element, expected, &Value::Null, &place)
                }
                (None, Some(response)) if self.against == Against::Plan => {
                    self.differ(element, &Value::Null, response, &place);
                    continue;
                }
                (_, None) => continue,
                (None, Some(response)) => self.adopted(element, response),
            };
            members.insert(key.clone(), member);
        }
        Value::Map(members)
    }

    /// Rule 5.
    fn conflict(
        &mut self,
        kind: &Kind,
        expected: &Value,
        response: &Value,
        place: &Place,
    ) -> Value {
        match self.against {
            Against::State => self.adopted(kind, response),
            Against::Plan => {
                self.differ(kind, expected, response, place);
                known(kind, expected, &Value::Null)
            }
        }
    }

    fn differ(&mut self, kind: &Kind, expected: &Value, response: &Value, place: &Place) {
        let hidden = place.hidden || holds_secrets(kind);
        let values = (expected.clone(), response.clone());
        self.differences.push(Difference {
            path: place.path.clone(),
            mismatch: match (expected, response) {
                (Value::Null, _) => Mismatch::Kept,
                (_, response) if is_zero(response) => Mismatch::Missing,
                _ => Mismatch::Changed,
            },
            values: (!hidden).then_some(values),
        });
    }

    /// The answer as it is stored where nothing was expected: on a read, without what answers
    /// cannot be trusted to have (a masked password, say).
    fn adopted(&self, kind: &Kind, response: &Value) -> Value {
        match (kind, response) {
            (Kind::Object(attributes), response @ Value::Object(_)) => {
                let response = chosen(attributes, &Value::Null, response);
                let shown = attributes.iter().filter(|attribute| attribute.is_shown());
                Value::object(shown.map(|attribute| {
                    let member = response.attribute(attribute.name).unwrap_or(&Value::Null);
                    let member = match self.against {
                        _ if attribute.write_only => Value::Null,
                        Against::State if !attribute.returned => Value::Null,
                        Against::State => self.found(attribute, member),
                        Against::Plan => self.adopted(&attribute.kind, member),
                    };
                    (attribute.name, member)
                }))
            }
            (Kind::List(element), Value::List(elements)) => {
                Value::list(elements.iter().map(|value| self.adopted(element, value)))
            }
            (Kind::Set(element), Value::Set(elements)) => {
                Value::set(elements.iter().map(|value| self.adopted(element, value)))
            }
            (Kind::Map(element), Value::Map(members)) => {
                let members = members.iter();
                Value::map(members.map(|(key, value)| (key.clone(), self.adopted(element, value))))
            }
            (_, Value::Unknown(_)) => Value::Null,
            (_, response) => response.clone(),
        }
    }
}

/// Whether the response has the expected member of an enum in another letter case.
fn is_same_member(attribute: &Attribute, expected: &Value, response: &Value) -> bool {
    let members = enum_members(attribute);
    expected
        .as_str()
        .zip(response.as_str())
        .is_some_and(|(expected, response)| {
            members.contains(&expected)
                && !members.contains(&response)
                && expected.eq_ignore_ascii_case(response)
        })
}

/// `expected` with what is unknown in it taken from `response`, or else null.
fn known(kind: &Kind, expected: &Value, response: &Value) -> Value {
    match (kind, expected) {
        (_, Value::Unknown(_)) if response.is_wholly_known() => response.clone(),
        (_, Value::Unknown(_)) => Value::Null,
        (_, expected) if expected.is_wholly_known() => expected.clone(),
        (Kind::Object(attributes), expected) => {
            let response = chosen(attributes, expected, response);
            let shown = attributes.iter().filter(|attribute| attribute.is_shown());
            Value::object(shown.map(|attribute| {
                let name = attribute.name;
                let expected = expected.attribute(name).unwrap_or(&Value::Null);
                let response = response.attribute(name).unwrap_or(&Value::Null);
                (name, known(&attribute.kind, expected, response))
            }))
        }
        (Kind::List(element), Value::List(elements)) => Value::list(
            elements
                .iter()
                .map(|value| known(element, value, &Value::Null)),
        ),
        (Kind::Set(element), Value::Set(elements)) => Value::set(
            elements
                .iter()
                .map(|value| known(element, value, &Value::Null)),
        ),
        (Kind::Map(element), Value::Map(members)) => Value::map(
            members
                .iter()
                .map(|(key, value)| (key.clone(), known(element, value, &Value::Null))),
        ),
        (_, expected) => expected.clone(),
    }
}

#[cfg(test)]
mod nothing_tests;
#[cfg(test)]
mod tests;
