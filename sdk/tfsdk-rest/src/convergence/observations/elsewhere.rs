//! Looks for a planned value that a response lacks in its other properties, so that the warning can suggest where to read it.
//!
//! ```text
//! planned: owner = "ann@example.com"
//!
//! {"result": {"owner": "ann@example.com"}}    the object is in the envelope /result
//! {"owner": {"email": "ann@example.com"}}     owner is returned at /owner/email
//! {"contact": "ann@example.com"}              owner is returned at /contact
//! {"previous_owner": "ann@example.com"}       no suggestion: that value is not in effect
//! ```

use super::Case;
use crate::declaration::Attribute;
use crate::failure::{Observation, Trait};
use crate::value::{decode_exactly, enum_members, is_zero, member, pointer};
use tfsdk::Value;
use tfsdk::value::json::Json;
use tfsdk_conventions::fold;

/// The deepest envelope in which a value is looked for.
const MAX_DEPTH: usize = 4;

/// A shorter string may be in another property by chance.
const MIN_DISTINCTIVE_LENGTH: usize = 6;

/// A property with one of these in its name may have the requested value although another is in effect.
const NOT_IN_EFFECT: [&str; 12] = [
    "request", "desired", "pending", "proposed", "input", "original", "previous", "last",
    "default", "max", "min", "target",
];

impl Case<'_> {
    /// Looks for the planned value of a top-level argument in exactly one other property of the response.
    pub(super) fn find_elsewhere(&self) -> Option<Observation> {
        // `chain` has the attributes that lead to the value, so a top-level argument has one.
        let [attribute] = self.chain()[..] else {
            return None;
        };
        let (object, object_pointer) = self.response?;
        let planned = self.value_in(self.plan)?;
        // No mapping key can move a single element, and a zero value may be anywhere by chance.
        if !self.is_attribute() || is_zero(planned) {
            return None;
        }
        let declared = pointer::of_attribute(attribute);
        let actual = self.only_other_pointer(attribute, planned, object)?;
        if !self.may_show(&actual) || is_not_in_effect(&actual, &declared) {
            return None;
        }
        // If no argument is where the document has it, the whole object is in an envelope.
        if let Some(envelope) = actual.strip_suffix(&declared)
            && !self.has_any_argument(object)
        {
            return Some(Observation::ResponseEnvelope(format!(
                "{object_pointer}{envelope}"
            )));
        }
        let is_nested = actual.starts_with(&format!("{declared}/"));
        let is_renamed =
            object.pointer(&declared).is_none() && self.is_distinctive(attribute, planned);
        (is_nested || is_renamed).then(|| self.observed(Trait::ReturnedElsewhere(actual)))
    }

    /// The one undeclared property of `object` that has the planned value. One with the attribute's name takes precedence.
    fn only_other_pointer(
        &self,
        attribute: &Attribute,
        planned: &Value,
        object: &Json,
    ) -> Option<String> {
        let is_planned =
            |json: &Json| decode_exactly(&attribute.kind, json).as_ref() == Some(planned);
        let mut pointers = Vec::new();
        search(object, "", &is_planned, &mut pointers);
        let attributes = self.resource.attributes;
        pointers.retain(|candidate| {
            !attributes
                .iter()
                .any(|other| pointer::of_attribute(other) == *candidate)
        });
        let declared = pointer::of_attribute(attribute);
        if pointers
            .iter()
            .any(|candidate| candidate.ends_with(&declared))
        {
            pointers.retain(|candidate| candidate.ends_with(&declared));
        }
        let [only] = <[String; 1]>::try_from(pointers).ok()?;
        Some(only)
    }

    fn has_any_argument(&self, object: &Json) -> bool {
        let mut arguments =
            (self.resource.attributes.iter()).filter(|attribute| attribute.is_argument());
        arguments.any(|argument| object.pointer(&pointer::of_attribute(argument)).is_some())
    }

    /// Whether another property would hardly have the planned value by chance.
    fn is_distinctive(&self, attribute: &Attribute, planned: &Value) -> bool {
        let is_long = (planned.as_str()).is_some_and(|text| text.len() >= MIN_DISTINCTIVE_LENGTH);
        let holders = (self.resource.attributes.iter())
            .filter(|other| member(self.plan, other.name) == planned);
        is_long && enum_members(attribute).is_empty() && holders.count() == 1
    }
}

/// Whether the pointer `actual` adds a word such as `previous` to the `declared` one.
fn is_not_in_effect(actual: &str, declared: &str) -> bool {
    let addition = fold(&actual.replacen(declared, "", 1));
    NOT_IN_EFFECT.iter().any(|word| addition.contains(word))
}

/// Collects the pointers of the properties below `json`, which is at `base`, that `is_sought` accepts.
fn search(json: &Json, base: &str, is_sought: &dyn Fn(&Json) -> bool, pointers: &mut Vec<String>) {
    for (name, value) in json.as_object().into_iter().flatten() {
        let pointer = format!("{base}/{}", pointer::escape(name));
        if is_sought(value) {
            pointers.push(pointer);
        } else if pointer.matches('/').count() <= MAX_DEPTH {
            search(value, &pointer, is_sought, pointers);
        }
    }
}
