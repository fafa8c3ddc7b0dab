//! The keys of maps: those that the server keeps after their removal, and those that it stores in another letter case,
//! such as header names.

use super::Comparison;
use super::node::{Keys, Node, Step};
use crate::convergence::memory::Fact;
use crate::declaration::Kind;
use std::collections::BTreeMap;
use tfsdk::Value;

type Entries = BTreeMap<String, Value>;

impl Comparison<'_> {
    /// Whether the server still has a map entry that the write removed: any object, or a value as it was, however empty.
    pub(super) fn keeps_removed_key(&self, node: &Node<'_>, keys: &Keys) -> bool {
        let is_removed = matches!(node.parent, Some((_, Step::Key(_))))
            && node.config.is_null()
            && !node.prior.is_null()
            && !node.within.omitted;
        let is_as_before = || {
            let values = [node.prior, node.stored];
            node.prior == node.stored
                || self.memory.sent(&keys.old, node.kind, values).as_ref() == Some(node.prior)
        };
        is_removed
            && !node.stored.is_null()
            && (matches!(node.kind, Kind::Object(_)) || is_as_before())
            && !self.is_known_rewrite(node, keys)
            && !self.is_back_at_default(node, keys)
    }

    /// The stored map with its keys in the configured case (`x-id` as `X-Id`). `None` if no key changes, or no write
    /// has shown that the server changes case.
    pub(super) fn rekeyed(&self, node: &Node<'_>, keys: &Keys) -> Option<Value> {
        let (Kind::Map(_), Value::Map(stored)) = (node.kind, node.stored) else {
            return None;
        };
        let is_shown = self.is_learning() && !node.within.omitted;
        (is_shown || self.memory.has(&keys.old, Fact::FoldsKeys)).then_some(())?;
        // A removed key that the server keeps in its own spelling is not one that it has added.
        let known = [node.expected, node.prior].map(Value::as_map);
        let renamed = Vec::from_iter(stored.keys().map(|key| {
            let has =
                |map: &&Entries| map.contains_key(key) || spellings(map, key).next().is_some();
            let map = known.into_iter().flatten().find(has);
            map.and_then(|map| only_spelling(map, stored, key))
                .unwrap_or(key)
        }));
        let differs = !renamed.iter().copied().eq(stored.keys());
        differs.then(|| Value::map(renamed.into_iter().cloned().zip(stored.values().cloned())))
    }
}

/// The key of `map` that differs from the stored `key` only in case, unless either map has several such keys.
fn only_spelling<'a>(map: &'a Entries, stored: &Entries, key: &'a str) -> Option<&'a String> {
    if map.contains_key(key) {
        return None;
    }
    let mut found = spellings(map, key);
    let first = found.next()?;
    (found.next().is_none() && spellings(stored, key).count() == 1).then_some(first)
}

fn spellings<'a>(map: &'a Entries, key: &'a str) -> impl Iterator<Item = &'a String> {
    map.keys().filter(move |one| one.eq_ignore_ascii_case(key))
}
