//! Finds the object in a response that wraps it in an *envelope*: at the declared pointer, or by its attributes if the
//! document omits the envelope.
//!
//! ```text
//! attributes: id, name, size
//!
//! {"drink": {"id": 1, "name": "Tea"}, "took": 3}    the object is in drink
//! {"name": "Tea", "owner": {"id": 1, "name": "A"}}  no envelope: the root has an argument
//! {"old": {"name": "A"}, "new": {"name": "B"}}      none: two members fit equally well
//! ```

use super::reports_error;
use crate::declaration::Attribute;
use crate::value::{pointer, projection};
use tfsdk::value::json::Json;
use tfsdk_conventions::envelope::is_generic;

/// The object at `unwraps`; `None` when there is nothing or null.
pub(crate) fn unwrap<'a>(json: &'a Json, unwraps: &str) -> Option<&'a Json> {
    json.pointer(&pointer::of(unwraps))
        .filter(|json| !json.is_null())
}

/// The name and the value of the member of `json` that is the object, where the document omits an envelope.
pub(crate) fn undocumented_envelope<'a>(
    attributes: &[Attribute],
    json: &'a Json,
) -> Option<(&'a str, &'a Json)> {
    // An inline attribute, such as one for additional properties, could match any member.
    if attributes.iter().any(|attribute| attribute.inline) || reports_error(json) {
        return None;
    }
    if let Some(found) = envelope_named_like_attribute(attributes, json) {
        return Some(found);
    }
    // An envelope may have an `id` or a `status` of its own, but a root with an argument is the object itself.
    if attributes_in(attributes, json).any(Attribute::is_argument) {
        return None;
    }
    let (name, object) = best_member(attributes, json)?;
    let argument_count = attributes_in(attributes, object)
        .filter(|attribute| attribute.is_argument())
        .count();
    if argument_count == 0 {
        return None;
    }
    // The member must have clearly more attributes than the root, or it may be just a nested object.
    let outweighs_root =
        attributes_in(attributes, object).count() > 2 * attributes_in(attributes, json).count();
    // A name such as `data` or `result` needs less evidence.
    let is_usual_envelope = is_generic(name) && argument_count > 1;
    (outweighs_root || is_usual_envelope).then_some((name, object))
}

/// Finds an envelope that has the name of an attribute. With the attributes `data` and `metadata`, that is the outer
/// `data` of this response:
///
/// ```text
/// {"data": {"data": …, "metadata": …}, "lease": …, "warnings": …}
/// ```
///
/// The root must have no other attribute, and at least two further properties. The envelope must have the same
/// attribute again, and a further one.
fn envelope_named_like_attribute<'a>(
    attributes: &[Attribute],
    json: &'a Json,
) -> Option<(&'a str, &'a Json)> {
    let [only] = Vec::from_iter(attributes_in(attributes, json))[..] else {
        return None;
    };
    let members = json.as_object()?;
    let (name, inner) =
        (members.iter()).find(|(name, _)| pointer::of(name) == pointer::of_attribute(only))?;
    let repeats_attribute = projection::read(only, inner).is_some();
    let has_further_attributes = attributes_in(attributes, inner).count() > 1;
    (members.len() > 2 && repeats_attribute && has_further_attributes).then_some((name, inner))
}

/// The undeclared member of `json` that has more of the attributes than any other.
fn best_member<'a>(attributes: &[Attribute], json: &'a Json) -> Option<(&'a str, &'a Json)> {
    let count = |member: &Json| attributes_in(attributes, member).count();
    let mut members = Vec::from_iter(
        (json.as_object()?.iter()).filter(|(name, _)| !is_declared(attributes, name)),
    );
    members.sort_by_cached_key(|(_, member)| count(member));
    let (name, best) = members.pop()?;
    let is_tied = members
        .last()
        .is_some_and(|(_, second)| count(second) == count(best));
    (!is_tied).then_some((name, best))
}

/// Whether an attribute is at or below the property `name`.
fn is_declared(attributes: &[Attribute], name: &str) -> bool {
    let token = pointer::escape(name);
    (attributes.iter())
        .any(|attribute| pointer::of_attribute(attribute).split('/').nth(1) == Some(&token))
}

/// The attributes that `json` has.
fn attributes_in<'a>(
    attributes: &'a [Attribute],
    json: &'a Json,
) -> impl Iterator<Item = &'a Attribute> {
    (attributes.iter()).filter(|attribute| projection::read(attribute, json).is_some())
}
