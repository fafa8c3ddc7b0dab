//! Adapts a state that another provider (the *predecessor*, often built on SDKv2) has written, so that switching to
//! this provider causes no diff and no unwanted request.
//!
//! ```text
//! the predecessor's state    the server has                     treated as
//! labels = {}                {"kubernetes.io/name": "web"}      filled in by the server, and not drift
//! note = ""                  nothing                            null, so that no update sends ""
//! ```
//!
//! SDKv2 stores the zero value (`""`, 0, `false`, an empty collection) for an argument that is not set.
//!
//! The first object that a [`Traversal`] is given decides the keys of list elements in the [`Memory`]. It is null where
//! no key is needed.

use super::memory::{Memory, entry_key};
use super::visit::{Then, Traversal};
use crate::declaration::{Attribute, Clear, Kind, Presence};
use crate::schema::is_valid;
use crate::value::{is_zero, member};
use tfsdk::Value;

/// Moves values that the predecessor's state `prior` lacks from `state` to `memory`, as filled in by the server. That
/// applies to optional objects, and to map keys with a namespace such as `kubernetes.io/name` or `aws:owner`. Any other
/// new value is drift. `memory` is saved in the private state, so later reads do not take these values for drift.
pub(crate) fn hide_filled(
    attributes: &'static [Attribute],
    memory: &mut Memory,
    prior: &Value,
    state: &mut Value,
) {
    // The memory belongs to the new state, so a copy of that gives list elements their keys.
    let stored = state.clone();
    let traversal = Traversal::new(attributes, [&stored, prior]);
    traversal.visit(state, |place, value, [_, prior]| {
        let attribute = place.attribute;
        if !attribute.is_argument() {
            return Then::Skip;
        }
        match (attribute.kind, &mut *value) {
            (Kind::Object(_), Value::Object(_))
                if attribute.presence == Presence::Optional && prior.is_null() =>
            {
                memory.hide(place, value);
            }
            (Kind::Map(kind), Value::Map(entries)) => {
                entries.retain(|name, entry| {
                    let is_filled = name.contains(['/', ':']) && member(prior, name).is_null();
                    if is_filled {
                        let key = entry_key(&place.key, name);
                        memory.record(&key, kind, &Value::Null, entry, place.holds_secret());
                    }
                    !is_filled
                });
                if entries.is_empty() && prior.is_null() {
                    *value = Value::Null;
                }
            }
            _ => {}
        }
        Then::Descend
    });
}

/// Replaces the zero values that stand for omitted arguments by null, so that an update does not send them.
pub(crate) fn drop_zeros(
    attributes: &'static [Attribute],
    config: &Value,
    prior: &mut Value,
    plan: &mut Value,
) {
    null_unconfigured_zeros(attributes, config, plan);
    zero_removed_numbers(attributes, prior, plan);
    align_prior_zeros(attributes, plan, prior);
}

/// Sets the unconfigured zero values in `plan` to null. `false` stays: a server whose default is `true` would otherwise
/// switch the flag on.
fn null_unconfigured_zeros(attributes: &'static [Attribute], config: &Value, plan: &mut Value) {
    let traversal = Traversal::new(attributes, [&Value::Null, config]);
    traversal.visit(plan, |place, planned, [_, config]| {
        let attribute = place.attribute;
        let is_unconfigured =
            config.is_null() && attribute.is_argument() && attribute.provider_default().is_none();
        if is_unconfigured && is_plain_zero(planned) && !matches!(attribute.kind, Kind::Boolean) {
            *planned = Value::Null;
        }
        Then::Descend
    });
}

/// Plans 0 for a removed number, as the predecessor did, unless the mapping has `clear`. Null would leave the number
/// unchanged on many servers.
fn zero_removed_numbers(attributes: &'static [Attribute], prior: &Value, plan: &mut Value) {
    let zero = Value::from(0_i64);
    let traversal = Traversal::new(attributes, [prior]);
    traversal.visit(plan, |place, planned, [prior]| {
        let attribute = place.attribute;
        let is_optional_number = matches!(attribute.kind, Kind::Integer | Kind::Number)
            && attribute.presence == Presence::Optional;
        let is_removed = planned.is_null() && !is_zero(prior);
        let has_default_clear = attribute.clear == Clear::ByBody;
        if is_optional_number && is_removed && has_default_clear && is_valid(attribute, &zero) {
            planned.clone_from(&zero);
        }
        Then::Descend
    });
}

/// Gives `prior` the planned zero value where another one would look like a removal, or a change of a create-only value.
fn align_prior_zeros(attributes: &'static [Attribute], plan: &Value, prior: &mut Value) {
    let traversal = Traversal::new(attributes, [&Value::Null, plan]);
    traversal.visit(prior, |place, prior, [_, planned]| {
        let are_both_zero = is_plain_zero(prior) && is_plain_zero(planned);
        if are_both_zero && (planned.is_null() || place.attribute.replaces) {
            prior.clone_from(planned);
        }
        Then::Descend
    });
}

/// A zero value other than an object, whose members are visited one by one.
fn is_plain_zero(value: &Value) -> bool {
    value.as_object().is_none() && is_zero(value)
}
