//! Tracks *substitutes*: values that the server stored in place of configured ones, and that no diff can correct. One
//! is either similar to the configured value, or stands for a create-only one, so that a replacement would end the same
//! way. The state keeps the configured value, the memory records the server's, and plans warn.

use super::memory::{Fact, Memory};
use super::visit::{Peers, entry_key, inside, visit};
use crate::declaration::{Attribute, Kind};
use crate::value::secrets::mask;
use crate::value::{View, changed, equal, holds_secrets, member, of_elements};
use tfsdk::Value;

pub(crate) struct Substitute {
    /// The attribute, and the key if the value is an entry of that map.
    pub address: (String, Option<String>),
    pub is_similar: bool,
    /// The value in the state.
    pub configured: Value,
    /// The server's value; `None` for a secret.
    pub stored: Option<Value>,
    /// The value in a second object, such as the plan.
    pub other: Value,
    key: String,
    pub kind: &'static Kind,
}

/// Records a substitute in `memory` for each create-only argument outside collections where `read`, the state that a
/// read would give, differs from `state`. After an update, only if the `earlier` memory has it: any other is an outside
/// change.
pub(crate) fn record(
    attributes: &'static [Attribute],
    earlier: Option<&Memory>,
    [state, read, stored]: [&Value; 3],
    memory: &mut Memory,
) {
    let root = Peers::root(read, stored);
    let copy = &mut state.clone();
    visit(attributes, copy, &root, &mut |one, sent, peers| {
        let (key, pair, is_read) = (
            &peers.key,
            [&*sent, peers.other],
            one.is_argument() && one.returned,
        );
        let is_known = |earlier: &Memory| {
            earlier.has(key, Fact::Substituted)
                && earlier.sent(key, &one.kind, pair).as_ref() == Some(pair[0])
        };
        if is_read
            && one.replaces
            && changed(one, peers.prior, sent)
            && earlier.is_none_or(is_known)
        {
            let is_secret = peers.secret || holds_secrets(&one.kind);
            memory.record(key, &one.kind, pair, is_secret);
            memory.mark(key, Fact::Substituted);
        }
        is_read && !one.replaces && matches!(one.kind, Kind::Object(_))
    });
}

/// The substitutes for values of `state`. A similar one counts until the declaration accepts it.
pub(crate) fn recorded(
    attributes: &'static [Attribute],
    memory: &Memory,
    [state, other]: [&Value; 2],
) -> Vec<Substitute> {
    let mut found = Vec::new();
    if !memory.has_anywhere(Fact::Substituted) && !memory.has_anywhere(Fact::Similar) {
        return found;
    }
    let mut accepting = Vec::<String>::new();
    let (copy, root) = (&mut state.clone(), Peers::root(state, other));
    visit(attributes, copy, &root, &mut |one, value, peers| {
        accepting.extend(one.may_be_similar().then(|| peers.key.clone() + "/"));
        let mut add =
            |entry: Option<&String>, kind: &'static Kind, equality, [own, other]: [&Value; 2]| {
                let key = entry.map_or(peers.key.clone(), |name| entry_key(&peers.key, name));
                let stored = memory.value(&key, Fact::Stored, kind);
                let is_settled = |stored: &Value| {
                    let texts = stored.as_str().zip(own.as_str()).filter(|_| peers.secret);
                    memory.value(&key, Fact::Sent, kind).as_ref() != Some(own)
                        || equal(kind, equality, own, stored, View::Returned)
                        || texts.is_some_and(|(shown, secret)| mask::covers(shown, secret))
                };
                let is_similar = memory.has(&key, Fact::Similar)
                    && !accepting
                        .iter()
                        .any(|outer| format!("{key}/").starts_with(outer))
                    && !stored.as_ref().is_some_and(is_settled);
                if is_similar || memory.has(&key, Fact::Substituted) {
                    found.push(Substitute {
                        address: (peers.address(), entry.cloned()),
                        is_similar,
                        configured: own.clone(),
                        stored: stored.filter(|_| !peers.secret && !holds_secrets(kind)),
                        other: other.clone(),
                        key,
                        kind,
                    });
                }
            };
        add(None, &one.kind, one.sameness(), [value, peers.other]);
        if let (Kind::Map(element), Value::Map(entries)) = (one.kind, &*value) {
            for (name, entry) in entries {
                let values = [entry, member(peers.other, name)];
                add(Some(name), element, of_elements(one.sameness()), values);
            }
        }
        memory.covers(&peers.key)
    });
    found
}

/// `memory` without the substitutes that the server no longer has; `None` if it has them all. A similar one stays until
/// the server has the configured value, since a diff shows any other.
pub(crate) fn without_outdated(
    attributes: &'static [Attribute],
    memory: &Memory,
    [state, stored]: [&Value; 2],
) -> Option<Memory> {
    let mut outdated = recorded(attributes, memory, [state, stored]);
    outdated.retain(|one| match one.is_similar {
        true => one.configured == one.other,
        false => {
            memory
                .sent(&one.key, one.kind, [&one.configured, &one.other])
                .as_ref()
                != Some(&one.configured)
        }
    });
    outdated.first()?;
    let mut memory = memory.clone();
    outdated.iter().for_each(|one| memory.forget(&one.key));
    Some(memory)
}

/// Whether `plan` has, at `address`, the create-only value that the server has and the state does not show.
pub(crate) fn is_planned(
    attributes: &'static [Attribute],
    memory: &Memory,
    address: &str,
    [plan, prior]: [&Value; 2],
) -> bool {
    let (mut is_found, root) = (false, Peers::root(prior, &Value::Null));
    if memory.has_values() {
        let copy = &mut plan.clone();
        visit(attributes, copy, &root, &mut |one, planned, peers| {
            let rest = address.strip_prefix(&peers.address());
            let is_around = rest
                .is_some_and(|rest| rest.is_empty() || rest.starts_with(['.', '[']))
                && one.is_argument()
                && one.returned;
            let is_stored = || {
                let sent = memory.sent(&peers.key, &one.kind, [&Value::Null, planned]);
                sent.is_some() && !changes_unreturned(one, planned, peers.prior)
            };
            is_found |= is_around && one.replaces && planned.is_wholly_known() && is_stored();
            is_around && !one.replaces && matches!(one.kind, Kind::Object(_))
        });
    }
    is_found
}

/// Whether a member changes that no response has, so that the server's value says nothing about it.
fn changes_unreturned(attribute: &Attribute, plan: &Value, prior: &Value) -> bool {
    let mut is_changed = false;
    let root = Peers::root(prior, &Value::Null);
    inside(
        &attribute.kind,
        &mut plan.clone(),
        &root,
        &mut |one, value, peers| {
            is_changed |= one.is_argument() && !one.returned && value != peers.prior;
            true
        },
    );
    is_changed
}
