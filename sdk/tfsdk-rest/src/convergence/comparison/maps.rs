//! Compares an expected map (plan or state) with the stored one, entry by entry, and decides which keys the state has.
//!
//! ```text
//! expected          stored                        new state after a read
//! {"a": "1"}        {"a": "1", "b": null}         {"a": "1"}
//! {"a": "1"}        {"a": "1", "b": "2"}          {"a": "1"} if a write has shown that the server adds b; else both
//! {"X-Id": "1"}     {"x-id": "1"}                 {"X-Id": "1"} if a write has shown that the server changes case
//! ```

use super::node::{Keys, Node, Role};
use super::verdict::Verdict;
use super::{Against, Comparison};
use crate::convergence::memory::Fact;
use crate::declaration::Kind;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk::Value;
use tfsdk_conventions::collections::IntoMap;
use tfsdk_conventions::stamp;

type Entries = BTreeMap<String, Value>;

/// Which of the two maps has a key.
#[derive(Clone, Copy, PartialEq)]
enum KeyIn {
    Both,
    ExpectedOnly,
    StoredOnly,
}

impl Comparison<'_> {
    /// Compares a map, and returns it for the state.
    pub(super) fn map(&mut self, stored: &Entries, map: &Node<'_>) -> Value {
        let expected_keys = map.expected.as_map().into_iter().flat_map(BTreeMap::keys);
        let keys = BTreeSet::from_iter(expected_keys.chain(stored.keys()));
        let entries =
            (keys.into_iter()).filter_map(|key| Some((key.clone(), self.entry(stored, map, key)?)));
        Value::Map(entries.into_map())
    }

    /// Compares one entry. `None` if the new state does not have its key.
    fn entry(&mut self, stored: &Entries, map: &Node<'_>, key: &str) -> Option<Value> {
        let mut entry = map.entry(key);
        let key_in = match map.expected.as_map().map(|map| map.contains_key(key)) {
            // The server need not store a null entry.
            Some(true) if stored.contains_key(key) || entry.expected.is_null() => KeyIn::Both,
            Some(true) => KeyIn::ExpectedOnly,
            _ if is_absent(&entry, key) => return None,
            Some(false) => KeyIn::StoredOnly,
            // An unknown or null map accepts any key.
            None => KeyIn::Both,
        };
        if key_in != KeyIn::Both {
            // A missing or extra key is a difference even if its value is empty.
            entry.role = Role::OneSidedEntry;
        }
        entry.within.omitted = self.omits(&entry);
        let verdict = self.classify(&entry);
        let is_same = matches!(verdict, Verdict::Same);
        let value = self.resolve(verdict, &entry);

        // Terraform requires the state after a write to have the planned keys.
        let has_planned_keys = self.against == Against::Plan && map.expected.as_map().is_some();
        if has_planned_keys || is_same {
            return (key_in != KeyIn::StoredOnly).then_some(value);
        }
        // A null result means that the entry is gone or filled in, unless the server really has a null entry.
        let is_stored_null = key_in != KeyIn::ExpectedOnly && entry.stored.is_null();
        (!value.is_null() || is_stored_null).then_some(value)
    }

    /// The stored map with its keys in the configured case (`x-id` as `X-Id`). `None` if no key changes, or no write
    /// has shown that the server changes case.
    pub(super) fn rekeyed(&self, node: &Node<'_>, keys: &Keys) -> Option<Value> {
        let (Kind::Map(_), Value::Map(stored)) = (node.kind, node.stored) else {
            return None;
        };
        let is_written = self.is_learning && !node.within.omitted;
        if !is_written && !self.memory.has(&keys.old, Fact::FoldsKeys) {
            return None;
        }
        // The prior state counts too, or a removed key that stays in the server's spelling would seem to be added.
        let known_maps = [node.expected, node.prior].map(Value::as_map);
        let renamed =
            Vec::from_iter((stored.keys()).map(|key| known_spelling(known_maps, stored, key)));
        let differs = !renamed.iter().copied().eq(stored.keys());
        differs.then(|| Value::map(renamed.into_iter().cloned().zip(stored.values().cloned())))
    }
}

/// Whether an entry of an argument counts as absent. Many servers list every unset key as null. An inline map, which
/// collects an object's undocumented properties, may also catch a timestamp such as `updated_at`.
fn is_absent(entry: &Node<'_>, key: &str) -> bool {
    let is_timestamp = entry.attribute.inline && stamp::is_of_server(key);
    (entry.stored.is_null() || is_timestamp) && entry.attribute.is_argument()
}

/// The stored `key` as the first of `known_maps` that has it in any letter case spells it.
fn known_spelling<'a>(
    known_maps: [Option<&'a Entries>; 2],
    stored: &Entries,
    key: &'a String,
) -> &'a String {
    let has_key = |map: &&Entries| map.contains_key(key) || spellings(map, key).next().is_some();
    let Some(map) = known_maps.into_iter().flatten().find(has_key) else {
        return key;
    };
    only_spelling(map, stored, key).unwrap_or(key)
}

/// The key of `map` that differs from the stored `key` only in case, unless either map has several such keys.
fn only_spelling<'a>(map: &'a Entries, stored: &Entries, key: &'a str) -> Option<&'a String> {
    if map.contains_key(key) {
        return None;
    }
    let mut candidates = spellings(map, key);
    let first = candidates.next()?;
    (candidates.next().is_none() && spellings(stored, key).count() == 1).then_some(first)
}

fn spellings<'a>(map: &'a Entries, key: &'a str) -> impl Iterator<Item = &'a String> {
    (map.keys()).filter(move |other| other.eq_ignore_ascii_case(key))
}
