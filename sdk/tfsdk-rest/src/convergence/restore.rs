//! Adds the values that the server once filled in to a request, so that an update that replaces the object does not
//! erase them. The state hides these values; the *memory*, a part of the private state, has them.

use super::memory::{Fact, Memory};
use super::plan::stale_members;
use super::visit::{NEW, Peers, attribute_key, entry_key, visit};
use crate::declaration::{Attribute, Equality, Kind, Presence};
use crate::value::equality::json_text;
use crate::value::followers::{Changes, Tie};
use crate::value::{changed, elements, is_zero, member, pair, pointer};
use std::collections::BTreeSet;
use tfsdk::Value;

/// Adds the filled-in values to `object`, a plan or the prior state.
pub(crate) fn restore_filled(
    attributes: &'static [Attribute],
    memory: &Memory,
    prior: &Value,
    object: &mut Value,
) {
    let root = Peers::root(prior, &Value::Null);
    restore(attributes, memory, &root, Tie::Mention, object);
}

/// Adds to `plan` only those filled-in values that `stored` has lost.
pub(crate) fn restore_blanked(
    attributes: &'static [Attribute],
    memory: &Memory,
    [prior, stored]: [&Value; 2],
    plan: &mut Value,
) {
    let root = Peers::root(prior, stored);
    restore(attributes, memory, &root, Tie::Slug, plan);
}

/// Adds to each subset in `state` the members that only `prior` has.
pub(crate) fn unite_subsets(attributes: &'static [Attribute], prior: &Value, state: &mut Value) {
    let root = Peers::root(prior, &Value::Null);
    visit(attributes, state, &root, &mut |attribute, value, peers| {
        if attribute.sameness() == Equality::Subset
            && value != peers.prior
            && !peers.prior.is_null()
        {
            let both = json_text::united(&attribute.kind, value, peers.prior);
            *value = both.unwrap_or_else(|| peers.prior.clone());
        }
        value != peers.prior
    });
}

/// Records which optional and computed arguments `config` sets, as a successful write does.
pub(crate) fn mark_configured(
    attributes: &'static [Attribute],
    [config, prior]: [&Value; 2],
    memory: &mut Memory,
) {
    let (root, copy) = (Peers::root(prior, &Value::Null), &mut config.clone());
    visit(attributes, copy, &root, &mut |attribute, value, peers| {
        let is_reset = attribute.presence == Presence::OptionalComputed && attribute.is_reset();
        if is_reset && !value.is_null() && !peers.key.starts_with(NEW) {
            memory.mark(&peers.key, Fact::Configured);
        }
        true
    });
}

/// Fills the null values of `object` from `memory`. Skips those that seem derived from a changed argument, such as a
/// link with the old name: their resemblance ([`Tie`]) to it is stronger than `max_tie`.
fn restore(
    attributes: &'static [Attribute],
    memory: &Memory,
    root: &Peers<'_>,
    max_tie: Tie,
    object: &mut Value,
) {
    if !memory.has_values() {
        return;
    }
    let changes = Changes::of(attributes, object, root.prior);
    let mut stale = BTreeSet::new();
    visit(attributes, object, root, &mut |attribute, value, peers| {
        if !memory.covers(&peers.key) || stale.contains(&peers.key) {
            return false;
        }
        let lost = |key: &str, kind: &Kind, [planned, prior, stored]: [&Value; 3]| {
            let filled = memory.filled(key, kind).filter(|filled| !is_zero(filled));
            filled.filter(|_| planned.is_null() && prior.is_null() && is_zero(stored))
        };
        let values = [&*value, peers.prior, peers.other];
        if let Some(filled) = lost(&peers.key, &attribute.kind, values) {
            if changes.tie_of(attribute, &filled) <= Some(max_tie) {
                *value = filled;
            }
            return false;
        }
        if let Kind::Map(element) = attribute.kind {
            let tokens = memory.children(&peers.key);
            for name in tokens.into_iter().map(pointer::unescape) {
                let entries = [&*value, peers.prior, peers.other].map(|map| member(map, &name));
                let filled = lost(&entry_key(&peers.key, &name), element, entries);
                match (filled, &mut *value) {
                    (Some(filled), Value::Map(entries)) => drop(entries.insert(name, filled)),
                    (Some(filled), Value::Null) => *value = Value::map([(name, filled)]),
                    _ => {}
                }
            }
        }
        stale.extend(in_edited_elements(attribute, value, peers));
        stale.extend(
            stale_members(attribute, value, peers.prior).map(|one| attribute_key(&peers.key, one)),
        );
        true
    });
}

/// The memory keys of the members of edited list elements. The server fills those in again to fit the edit.
pub(super) fn in_edited_elements(
    attribute: &Attribute,
    list: &Value,
    peers: &Peers<'_>,
) -> Vec<String> {
    let (Kind::List(Kind::Object(members)) | Kind::Set(Kind::Object(members))) = attribute.kind
    else {
        return Vec::new();
    };
    let (planned, priors) = (elements(list), elements(peers.prior));
    let pairs = planned.iter().zip(pair(planned, priors));
    let edited = pairs.filter_map(|(element, partner)| {
        let prior = &priors[partner?];
        let changes = |one| changed(one, member(element, one.name), member(prior, one.name));
        partner.filter(|_| members.iter().any(changes))
    });
    let keys = edited.flat_map(|at| {
        let element = format!("{}/{at}", peers.key);
        members.iter().map(move |one| attribute_key(&element, one))
    });
    keys.collect()
}
