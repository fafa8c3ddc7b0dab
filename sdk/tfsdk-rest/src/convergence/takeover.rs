//! Adapts a state that another provider (the *predecessor*, often built on SDKv2) has written, so that switching to
//! this provider causes no diff and no unwanted request.

use super::memory::Memory;
use super::visit::{Peers, entry_key, visit};
use crate::declaration::{Attribute, Clear, Kind, Presence};
use crate::schema::is_valid;
use crate::value::{holds_secrets, is_zero, member};
use tfsdk::Value;

/// Moves the values that the predecessor kept out of `prior` from `state` to `memory`, as filled in by the server:
/// optional objects, and map keys with a namespace such as `kubernetes.io/name` or `aws:owner`. Anything else is drift.
pub(crate) fn hide_filled(
    attributes: &'static [Attribute],
    memory: &mut Memory,
    prior: &Value,
    state: &mut Value,
) {
    let stored = state.clone();
    let root = Peers::root(&stored, prior);
    visit(attributes, state, &root, &mut |attribute, value, peers| {
        if !attribute.is_argument() {
            return false;
        }
        let secret = peers.secret || holds_secrets(&attribute.kind);
        match (attribute.kind, &mut *value) {
            (Kind::Object(_), Value::Object(_))
                if attribute.presence == Presence::Optional && peers.other.is_null() =>
            {
                let filled = std::mem::take(value);
                memory.record(&peers.key, &attribute.kind, [&Value::Null, &filled], secret);
            }
            (Kind::Map(element), Value::Map(entries)) => {
                entries.retain(|name, entry| {
                    let is_filled =
                        name.contains(['/', ':']) && member(peers.other, name).is_null();
                    if is_filled {
                        let key = entry_key(&peers.key, name);
                        memory.record(&key, element, [&Value::Null, entry], secret);
                    }
                    !is_filled
                });
                if entries.is_empty() && peers.other.is_null() {
                    *value = Value::Null;
                }
            }
            _ => {}
        }
        true
    });
}

/// Replaces the zero values that stand for omitted arguments by null, so that an update does not send them.
///
/// `false` stays: a server whose default is `true` would otherwise switch the flag on.
pub(crate) fn drop_zeros(
    attributes: &'static [Attribute],
    config: &Value,
    [prior, plan]: [&mut Value; 2],
) {
    let is_empty = |value: &Value| value.as_object().is_none() && is_zero(value);
    let planned = plan.clone();
    let root = Peers::root(&planned, config);
    visit(attributes, plan, &root, &mut |attribute, value, peers| {
        if is_empty(value)
            && peers.other.is_null()
            && attribute.is_argument()
            && attribute.provider_default().is_none()
            && !matches!(attribute.kind, Kind::Boolean)
        {
            *value = Value::Null;
        }
        true
    });
    zero_removed_numbers(attributes, prior, plan);
    let root = Peers::root(&Value::Null, plan);
    visit(attributes, prior, &root, &mut |attribute, value, peers| {
        if is_empty(value) && is_empty(peers.other) && (peers.other.is_null() || attribute.replaces)
        {
            value.clone_from(peers.other);
        }
        true
    });
}

/// The predecessor sent 0 for a removed number. Null would leave it unchanged on many servers.
fn zero_removed_numbers(attributes: &'static [Attribute], prior: &Value, plan: &mut Value) {
    let zero = Value::from(0_i64);
    let root = Peers::root(prior, &Value::Null);
    visit(attributes, plan, &root, &mut |attribute, value, peers| {
        if matches!(attribute.kind, Kind::Integer | Kind::Number)
            && (attribute.presence, attribute.clear) == (Presence::Optional, Clear::ByBody)
            && value.is_null()
            && !is_zero(peers.prior)
            && is_valid(attribute, &zero)
        {
            value.clone_from(&zero);
        }
        true
    });
}
