//! Tracks *substitutes*: values that the server stored in place of configured ones, and that no diff can correct. The
//! state keeps the configured value, the memory records the server's, and plans warn.
//!
//! ```text
//! configured                  stored               why a diff would not help
//! branch = "main"             "refs/heads/main"    it is similar, and another update would end the same way
//! zone = "b", create-only     "a"                  a replacement would end the same way
//! ```
//!
//! A write calls `record` for create-only values; the comparison itself records the similar ones. A plan warns of what
//! `recorded` returns, and asks `is_planned` before it replaces the object. A refresh calls `without_outdated`.

use super::memory::{Fact, Memory, entry_key};
use super::visit::{Place, Traversal, any_inside, descend_if};
use crate::declaration::{Attribute, Equality, Kind};
use crate::value::secrets::mask;
use crate::value::{View, changed, equal, holds_secrets, member, of_elements};
use tfsdk::Value;

/// One value that the server has in place of the configured one.
pub(crate) struct Substitute {
    /// The attribute, and the key if the value is an entry of that map.
    pub address: (String, Option<String>),
    /// Whether the server's value is similar; otherwise it stands for a create-only one.
    pub is_similar: bool,
    /// The value in the state.
    pub configured: Value,
    /// The server's value; `None` for a secret.
    pub stored: Option<Value>,
    /// The value in the second object that was given to [`recorded`]: the plan, or the object that a refresh has read.
    pub other: Value,
    key: String,
    pub kind: &'static Kind,
}

/// After a write, records a substitute in `memory` for each create-only argument outside collections that the next read
/// would show as drift. `refreshed` is the state which that read of `stored` would make of `state`.
///
/// `earlier` is the memory before an update, and `None` after a create. An update records a substitute only if
/// `earlier` has the same pair of sent and stored values, since any other difference is a change by someone else.
pub(crate) fn record(
    attributes: &'static [Attribute],
    earlier: Option<&Memory>,
    state: &Value,
    refreshed: &Value,
    stored: &Value,
    memory: &mut Memory,
) {
    let traversal = Traversal::new(attributes, [refreshed, stored]);
    traversal.inspect(state, |place, sent, [refreshed, stored]| {
        let (attribute, key) = (place.attribute, &place.key);
        let was_recorded_in = |earlier: &Memory| {
            earlier.has(key, Fact::Substituted)
                && earlier.has_rewrite(key, &attribute.kind, sent, stored)
        };
        if can_be_substituted(attribute)
            && changed(attribute, refreshed, sent)
            && earlier.is_none_or(was_recorded_in)
        {
            memory.record_at(place, sent, stored);
            memory.mark(key, Fact::Substituted);
        }
        descend_if(can_contain_substituted(attribute))
    });
}

/// The substitutes that `memory` has for values of `state`. Each comes with its counterpart in `other`.
pub(crate) fn recorded(
    attributes: &'static [Attribute],
    memory: &Memory,
    state: &Value,
    other: &Value,
) -> Vec<Substitute> {
    if !memory.has_anywhere(Fact::Substituted) && !memory.has_anywhere(Fact::Similar) {
        return Vec::new();
    }
    let mut search = Search {
        memory,
        accepting_prefixes: Vec::new(),
        found: Vec::new(),
    };
    let traversal = Traversal::new(attributes, [state, other]);
    traversal.inspect(state, |place, configured, [_, other]| {
        search.attribute(place, configured, other);
        descend_if(memory.covers(&place.key))
    });
    search.found
}

struct Search<'a> {
    memory: &'a Memory,
    /// The memory keys of the attributes with `equal: similar`, each with a final slash. Values in them need no
    /// warning.
    accepting_prefixes: Vec<String>,
    found: Vec<Substitute>,
}

/// An attribute or a map entry that may have a substitute.
struct Candidate<'a> {
    key: String,
    entry_name: Option<&'a String>,
    kind: &'static Kind,
    equality: Equality,
    configured: &'a Value,
    other: &'a Value,
}

impl Search<'_> {
    /// Checks the attribute at `place`, and each of its entries if it is a map.
    fn attribute(&mut self, place: &Place<'_>, configured: &Value, other: &Value) {
        let attribute = place.attribute;
        if attribute.may_be_similar() {
            self.accepting_prefixes.push(format!("{}/", place.key));
        }
        let whole = Candidate {
            key: place.key.clone(),
            entry_name: None,
            kind: &attribute.kind,
            equality: attribute.sameness(),
            configured,
            other,
        };
        self.add_if_substituted(place, whole);
        let (Kind::Map(kind), Value::Map(entries)) = (attribute.kind, configured) else {
            return;
        };
        for (name, configured) in entries {
            let entry = Candidate {
                key: entry_key(&place.key, name),
                entry_name: Some(name),
                kind,
                equality: of_elements(attribute.sameness()),
                configured,
                other: member(other, name),
            };
            self.add_if_substituted(place, entry);
        }
    }

    fn add_if_substituted(&mut self, place: &Place<'_>, candidate: Candidate<'_>) {
        let is_similar = self.is_still_similar(place, &candidate);
        let Candidate { key, kind, .. } = candidate;
        if !is_similar && !self.memory.has(&key, Fact::Substituted) {
            return;
        }
        let is_secret = place.is_sensitive || holds_secrets(kind);
        let stored = self.memory.value(&key, Fact::Stored, kind);
        self.found.push(Substitute {
            address: (place.address(), candidate.entry_name.cloned()),
            is_similar,
            configured: candidate.configured.clone(),
            stored: if is_secret { None } else { stored },
            other: candidate.other.clone(),
            key,
            kind,
        });
    }

    /// Whether a write has found a similar value, and plans must still warn of it.
    fn is_still_similar(&self, place: &Place<'_>, candidate: &Candidate<'_>) -> bool {
        let &Candidate {
            ref key,
            kind,
            equality,
            configured,
            ..
        } = candidate;
        if !self.memory.has(key, Fact::Similar) || self.accepts_similar(key) {
            return false;
        }
        // Of a secret, the memory has only a digest.
        let Some(stored) = self.memory.value(key, Fact::Stored, kind) else {
            return true;
        };
        // A refresh may have put another value into the state since the record.
        let is_about_state = self.memory.value(key, Fact::Sent, kind).as_ref() == Some(configured);
        // A later release of the provider may declare an equality, or a secret, that explains the difference.
        let is_equal = equal(kind, equality, configured, &stored, View::Returned);
        let strings = stored.as_str().zip(configured.as_str());
        let is_mask = place.is_sensitive
            && strings.is_some_and(|(shown, secret)| mask::covers(shown, secret));
        is_about_state && !is_equal && !is_mask
    }

    fn accepts_similar(&self, key: &str) -> bool {
        let key = format!("{key}/");
        (self.accepting_prefixes.iter()).any(|prefix| key.starts_with(prefix))
    }
}

/// `memory` without the substitutes that the server no longer has; `None` if it has them all.
pub(crate) fn without_outdated(
    attributes: &'static [Attribute],
    memory: &Memory,
    state: &Value,
    stored: &Value,
) -> Option<Memory> {
    let mut outdated = recorded(attributes, memory, state, stored);
    outdated.retain(|substitute| {
        let (configured, stored) = (&substitute.configured, &substitute.other);
        // The record of a similar value ends only when the server has the configured one. Any third value shows as a
        // diff, and the next write then builds a new memory.
        if substitute.is_similar {
            return configured == stored;
        }
        // That of a create-only value ends when the two values are no longer the recorded pair.
        !memory.has_rewrite(&substitute.key, substitute.kind, configured, stored)
    });
    if outdated.is_empty() {
        return None;
    }
    let mut memory = memory.clone();
    for substitute in &outdated {
        memory.forget(&substitute.key);
    }
    Some(memory)
}

/// Whether `plan` has, at `address`, the create-only value that the server has and the state does not show. With the
/// header's example, changing the configuration from `zone = "b"` to `"a"` needs no replacement.
pub(crate) fn is_planned(
    attributes: &'static [Attribute],
    memory: &Memory,
    address: &str,
    plan: &Value,
    prior: &Value,
) -> bool {
    if !memory.has_values() {
        return false;
    }
    let mut is_substitute = false;
    let traversal = Traversal::new(attributes, [prior]);
    traversal.inspect(plan, |place, planned, [prior]| {
        let attribute = place.attribute;
        let is_on_the_way = is_at_or_below(address, &place.address());
        if is_on_the_way && can_be_substituted(attribute) && planned.is_wholly_known() {
            // `sent` has a result only if the memory has `planned` as the value that the server stored. Of a secret, it
            // has one digest of both values, which matches here only if null was sent and the server chose `planned`.
            let sent = memory.sent(&place.key, &attribute.kind, &Value::Null, planned);
            let server_has_planned = sent.is_some();
            is_substitute |= server_has_planned && !changes_unreturned(attribute, planned, prior);
        }
        descend_if(is_on_the_way && can_contain_substituted(attribute))
    });
    is_substitute
}

fn is_at_or_below(address: &str, outer: &str) -> bool {
    let rest = address.strip_prefix(outer);
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with(['.', '[']))
}

/// Whether a member changes that no response has, so that the server's value says nothing about it.
fn changes_unreturned(attribute: &Attribute, planned: &Value, prior: &Value) -> bool {
    any_inside(&attribute.kind, planned, prior, |inner, planned, prior| {
        inner.is_argument() && !inner.returned && planned != prior
    })
}

fn can_be_substituted(attribute: &Attribute) -> bool {
    attribute.is_argument() && attribute.returned && attribute.replaces
}

fn can_contain_substituted(attribute: &Attribute) -> bool {
    let is_updatable_object = matches!(attribute.kind, Kind::Object(_)) && !attribute.replaces;
    attribute.is_argument() && attribute.returned && is_updatable_object
}
