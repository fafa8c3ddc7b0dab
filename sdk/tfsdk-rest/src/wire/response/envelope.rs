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
    if present(attributes, json).any(Attribute::is_argument) {
        return None;
    }
    let (name, object) = best_member(attributes, json)?;
    let arguments = present(attributes, object)
        .filter(|attribute| attribute.is_argument())
        .count();
    let outweighs_root =
        present(attributes, object).count() > 2 * present(attributes, json).count();
    // A name such as `data` or `result` needs less evidence.
    let is_usual_envelope = is_generic(name) && arguments > 1;
    if arguments == 0 {
        return None;
    }
    (outweighs_root || is_usual_envelope).then_some((name, object))
}

/// The outer `data` of `{"data": {"data": …, "metadata": …}, "lease": …, "warnings": …}`: the root's only attribute, which
/// has that attribute again, and further ones.
fn envelope_named_like_attribute<'a>(
    attributes: &[Attribute],
    json: &'a Json,
) -> Option<(&'a str, &'a Json)> {
    let [only] = Vec::from_iter(present(attributes, json))[..] else {
        return None;
    };
    let members = json.as_object()?;
    let (name, inner) =
        (members.iter()).find(|(name, _)| pointer::of(name) == pointer::of_attribute(only))?;
    let has_it_again = projection::read(only, inner).is_some();
    let has_further_attributes = present(attributes, inner).count() > 1;
    (members.len() > 2 && has_it_again && has_further_attributes).then_some((name, inner))
}

/// The undeclared member of `json` that has more of the attributes than any other.
fn best_member<'a>(attributes: &[Attribute], json: &'a Json) -> Option<(&'a str, &'a Json)> {
    let count = |member: &Json| present(attributes, member).count();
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

fn present<'a>(attributes: &'a [Attribute], json: &'a Json) -> impl Iterator<Item = &'a Attribute> {
    (attributes.iter()).filter(|attribute| projection::read(attribute, json).is_some())
}
