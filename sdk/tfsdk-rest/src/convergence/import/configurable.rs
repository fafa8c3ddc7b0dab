//! Turns an imported state into a valid configuration, since `-generate-config-out` copies it. The memory records each
//! change as the server's rewrite, so that reads do not undo it.
//!
//! ```text
//! the server has                             the state gets
//! "HOT", for an enum with "hot"              "hot"
//! 0, for an optional number from 1 to 9      null
//! nothing, for a required flag               false
//! size_gb and size_mb, which conflict        only size_gb
//! ```

use crate::convergence::memory::{Memory, attribute_key};
use crate::convergence::visit::{Place, Then, Traversal};
use crate::declaration::{Attribute, Kind, Presence, Resource, Validator};
use crate::schema::is_valid;
use crate::value::followers::is_link_of_reference;
use crate::value::{elements, enum_members, is_zero, is_zero_for, literal_value, look_up, member};
use crate::wire::{identity, request::is_of_another_variant};
use std::collections::BTreeSet;
use tfsdk::Value;

/// Replaces each value of `state` that would be invalid in a configuration, and records the server's value in `memory`.
pub(crate) fn make_configurable(resource: &Resource, memory: &mut Memory, state: &mut Value) {
    let attributes = resource.attributes;
    let stored = state.clone();
    let ids =
        Vec::from_iter((identity(resource).iter()).filter_map(|address| look_up(&stored, address)));
    let mut redundant = BTreeSet::from_iter(redundant_keys(attributes, "", &stored));
    let traversal = Traversal::new(attributes, [&stored]);
    traversal.visit(state, |place, value, [stored]| {
        let attribute = place.attribute;
        // The ids must stay as they are. They are recognised by reference, since another attribute may have an equal
        // value.
        let is_id = ids.iter().any(|id| std::ptr::eq(*id, stored));
        if is_id || !attribute.is_argument() || !attribute.returned {
            return Then::Skip;
        }
        let valid = if redundant.contains(&place.key) {
            Value::Null
        } else {
            configurable(attribute, value)
        };
        if valid != *value {
            memory.record_at(place, &valid, value);
            *value = valid;
        }
        redundant.extend(redundant_keys_inside(place, value));
        Then::Descend
    });
}

/// `value` if a configuration may have it; else its valid spelling, or null where the attribute may be omitted.
fn configurable(attribute: &Attribute, value: &Value) -> Value {
    if value.is_null() {
        let zero = implied_zero(attribute).filter(|zero| is_valid(attribute, zero));
        return zero.unwrap_or_default();
    }
    if is_valid(attribute, value) && !is_blank_object(attribute, value) {
        return value.clone();
    }
    let text = value.as_str().unwrap_or_default();
    let mut allowed = enum_members(attribute).iter();
    if let Some(spelling) = allowed.find(|allowed| allowed.eq_ignore_ascii_case(text)) {
        return Value::string(*spelling);
    }
    // Such an argument cannot be left null, so even an invalid value stays.
    if attribute.presence == Presence::Required || attribute.provider_default().is_some() {
        return value.clone();
    }
    Value::Null
}

/// The zero value that an absent property stands for, since many servers omit `false` and 0. An absent secret stands
/// for nothing: responses hide it.
fn implied_zero(attribute: &Attribute) -> Option<Value> {
    if attribute.sensitive || attribute.write_only {
        return None;
    }
    let is_bound =
        |validator: &Validator| matches!(validator, Validator::AtLeast(_) | Validator::AtMost(_));
    match (attribute.presence, attribute.kind) {
        (Presence::Required, Kind::Boolean) => Some(Value::Bool(false)),
        (Presence::Required, Kind::Integer | Kind::Number) => Some(Value::from(0_i64)),
        // An optional argument gets its declared default, if that is zero. Not so with a validator other than a range,
        // which might make the value conflict with a sibling.
        (Presence::OptionalComputed, _) if attribute.validators.iter().all(is_bound) => {
            literal_value(&attribute.kind, attribute.default?).filter(is_zero)
        }
        _ => None,
    }
}

/// Whether an all-zero object lacks a valid required member. Servers return such an object for one that is not set.
fn is_blank_object(attribute: &Attribute, value: &Value) -> bool {
    let Kind::Object(members) = attribute.kind else {
        return false;
    };
    if attribute.inline || !is_zero_for(attribute, value) {
        return false;
    }
    let mut required =
        (members.iter()).filter(|inner| inner.presence == Presence::Required && inner.returned);
    required.any(|inner| {
        let value = member(value, inner.name);
        value.is_null() || !is_valid(inner, value)
    })
}

/// The memory keys of the redundant members of the object, or of the list's objects, at `place`.
fn redundant_keys_inside(place: &Place<'_>, value: &Value) -> Vec<String> {
    match place.attribute.kind {
        Kind::Object(members) => redundant_keys(members, &place.key, value),
        Kind::List(Kind::Object(members)) => (elements(value).iter().enumerate())
            .flat_map(|(index, element)| {
                redundant_keys(members, &format!("{}/{index}", place.key), element)
            })
            .collect(),
        _ => Vec::new(),
    }
}

/// The memory keys of the redundant members of `object`, which is at `key`.
fn redundant_keys(members: &'static [Attribute], key: &str, object: &Value) -> Vec<String> {
    let redundant = (members.iter()).filter(|attribute| is_redundant(members, attribute, object));
    redundant
        .map(|attribute| attribute_key(key, attribute))
        .collect()
}

/// Whether the value of `attribute` conflicts with a sibling in `object`, or is derived from one.
fn is_redundant(
    siblings: &'static [Attribute],
    attribute: &'static Attribute,
    object: &Value,
) -> bool {
    let value = member(object, attribute.name);
    if value.is_null() || attribute.presence == Presence::Required {
        return false;
    }
    // A create-only value stays: if the state had null and the user configured it, the plan would replace the object.
    if attribute.replaces && !is_zero(value) {
        return false;
    }
    // As `owner_url = "/users/7"` beside `owner_id = 7`.
    let is_url_of_sibling_id = attribute.presence == Presence::Optional
        && is_link_of_reference(siblings, attribute, object);
    // The server returns a zero value for an unset argument, but a configuration may set it only with a sibling.
    let is_stray_zero = is_zero(value) && lacks_required_sibling(attribute, object);
    is_url_of_sibling_id
        || is_stray_zero
        || is_of_another_variant(attribute, object)
        || loses_conflict(siblings, attribute, object)
}

fn lacks_required_sibling(attribute: &Attribute, object: &Value) -> bool {
    attribute
        .validators
        .iter()
        .any(|validator| match validator {
            Validator::Requires(names) => names.iter().any(|name| member(object, name).is_null()),
            _ => false,
        })
}

/// Whether a conflicting sibling stays in place of `attribute`. A value that is not zero wins, and otherwise the first
/// name in the alphabet.
fn loses_conflict(siblings: &[Attribute], attribute: &Attribute, object: &Value) -> bool {
    let rank = |attribute: &Attribute| (is_zero(member(object, attribute.name)), attribute.name);
    let mut conflicting = siblings.iter().filter(|other| attribute.excludes(other));
    conflicting.any(|other| !member(object, other.name).is_null() && rank(other) < rank(attribute))
}
