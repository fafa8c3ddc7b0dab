//! Parses an attribute's `replace` key in the mapping, which says which changes force a new resource.

use crate::mapping::read::Reader;
use crate::mapping::{AttributeMapping, keys};
use crate::model::Change;
use crate::source::{Position, Tree};

const CHANGE: &str = "`shrinks`, `grows`, `set`, `unset` or `{from: [VALUES], to: [VALUES]}`";

impl Reader<'_> {
    /// `true`, `false`, or `{when: [shrinks, {from: gold}]}`
    pub(crate) fn replace(&mut self, tree: &Tree, at: &Position, attribute: &mut AttributeMapping) {
        attribute.replace = Some(tree.as_bool() == Some(true));
        if tree.as_bool().is_some() {
            return;
        }
        if tree.members().is_empty() {
            return self.reject(at, tree, "`true`, `false` or `{when: CHANGES}`");
        }
        for (keys::ReplaceKey::When, value, place) in self.members(tree, at) {
            for (one, place) in one_or_more(value, &place) {
                attribute.replace_when.extend(self.change(one, &place));
            }
        }
    }

    fn change(&mut self, tree: &Tree, at: &Position) -> Option<Change> {
        match tree.as_str() {
            Some("shrinks") => Some(Change::Shrinks),
            Some("grows") => Some(Change::Grows),
            Some("set") => Some(Change::Set),
            Some("unset") => Some(Change::Unset),
            _ if !tree.members().is_empty() => Some(self.between(tree, at)),
            _ => {
                self.reject(at, tree, CHANGE);
                None
            }
        }
    }

    fn between(&mut self, tree: &Tree, at: &Position) -> Change {
        let (mut from, mut to) = (Vec::new(), Vec::new());
        for (key, value, place) in self.members::<keys::TransitionKey>(tree, at) {
            if value.as_str() == Some("any") {
                continue;
            }
            let values = match key {
                keys::TransitionKey::From => &mut from,
                keys::TransitionKey::To => &mut to,
            };
            for (one, place) in one_or_more(value, &place) {
                match one.scalar_text() {
                    Some(text) => values.push(text),
                    None => self.reject(&place, one, "a string, a number, a boolean or `any`"),
                }
            }
        }
        Change::Between { from, to }
    }
}

/// The elements of a non-empty list, or else the value itself.
pub(super) fn one_or_more<'t>(tree: &'t Tree, at: &Position) -> Vec<(&'t Tree, Position)> {
    match tree.elements() {
        [] => vec![(tree, at.clone())],
        _ => tree.elements_at(at).collect(),
    }
}
