//! Decides whether a value that the server has stored is the expected one (from the plan or state), a harmless rewrite
//! of it, or drift. A new rule on drift belongs in `classify`, or in `rewrites` if only a write can show it.
//!
//! ```text
//! after a write of "Tea "    stored "Tea "    Same
//! after a write of "Tea "    stored "Tea"     Normalised, which the memory records
//! in a later read            stored "Tea"     Normalised, because the memory has it
//! in a later read            stored "tea"     Drift, because no write has shown this rewrite
//! ```
//!
//! The *memory* is in the private state. It has the facts about a value under the key `keys.old`, and a node without
//! `keys`, such as a computed attribute, has none. Only the comparison after a write adds facts (`is_learning`).
//! `within.strict` marks a value that the mapping compares exactly, and all its parts.

use super::node::{Keys, Node, Role};
use super::{Against, Comparison};
use crate::convergence::memory::Fact;
use crate::declaration::{Equality, Kind};
use crate::value::equality::json_text;
use crate::value::{Resemblance, enum_members, is_empty};
use tfsdk::Value;

pub(super) enum Verdict {
    /// The values mean the same, so the expected spelling stays.
    Same,
    /// The stored value is the server's spelling of this sent value.
    Normalised(Value),
    /// Like `Normalised`, but nothing proves that both mean the same, so the write reports it by its grade.
    Similar(Value, Resemblance),
    /// The stored map, with its keys in the letter case of the configuration.
    Rekeyed(Value),
    /// Only this part of the stored document counts.
    Subset(Value),
    /// The expected value is unknown, so the stored one is taken.
    Chosen,
    /// The members or elements are compared one by one.
    ByParts,
    /// The server has another value.
    Drift,
}

impl Comparison<'_> {
    /// Returns the verdict on one pair of values, without recording anything. The first rule that applies decides.
    pub(super) fn classify(&self, node: &Node<'_>) -> Verdict {
        if let Some(verdict) = self.classify_as_rewrite(node) {
            return verdict;
        }
        if let Some(verdict) = self.classify_as_subset(node) {
            return verdict;
        }
        if let Some(part) = self.without_added_nulls(node) {
            return Verdict::Subset(part);
        }
        if node.expected.is_unknown() {
            return Verdict::Chosen;
        }
        // A map key that only one side has is a difference even if its value is empty.
        if node.role == Role::OneSidedEntry {
            return Verdict::Drift;
        }
        // The parts may have facts in the memory, so they are visited even if the whole is equal.
        if node.has_parts() && node.keys.is_some() && node.has_keyed_parts() {
            return Verdict::ByParts;
        }
        if self.is_same(node) {
            Verdict::Same
        } else if node.has_parts() {
            Verdict::ByParts
        } else {
            Verdict::Drift
        }
    }

    /// The verdict if the server rewrote the sent value. A write grades the rewrite; a read looks it up in the memory.
    fn classify_as_rewrite(&self, node: &Node<'_>) -> Option<Verdict> {
        // An unconfigured `owner_url` that only repeats `owner_id` stays null in the state.
        if !node.within.strict && !node.stored.is_null() && node.is_derived_link() {
            return Some(Verdict::Normalised(Value::Null));
        }
        // Any value is right for such an argument, so there is no rewrite.
        if node.role == Role::LeftToServer {
            return None;
        }
        let keys = node.keys.as_ref()?;
        // A substitute is a value that the server has stored in place of a create-only one. No update can correct it.
        let is_substituted = self.memory.has(&keys.old, Fact::Substituted);
        // An exact comparison accepts no rewrite, except that a response may omit the value, or have a substitute.
        if node.within.strict && !is_empty(node.stored) && !is_substituted {
            return None;
        }
        if let Some(stored) = self.rekeyed(node, keys) {
            return Some(Verdict::Rekeyed(stored));
        }
        if !self.is_learning {
            return self.recorded_rewrite(node, keys).map(Verdict::Normalised);
        }
        if is_substituted && self.is_known_rewrite(node, keys) {
            return Some(Verdict::Normalised(node.config.clone()));
        }
        self.classify_written(node, keys)
    }

    /// In a read: the sent value for which the memory has the stored one.
    fn recorded_rewrite(&self, node: &Node<'_>, keys: &Keys) -> Option<Value> {
        // The facts of elements are kept by position. If the state equals the stored value, a rewrite that is recorded
        // at this position belongs to an element that is gone.
        if node.within.list && node.expected == node.stored {
            return None;
        }
        // Elements that the server has added to a list stay visible as drift.
        if self.has_additions(keys) {
            return None;
        }
        let state = match node.expected {
            Value::Unknown(_) => &Value::Null,
            state => state,
        };
        self.memory.sent(&keys.old, node.kind, state, node.stored)
    }

    /// The verdict on a document of which only the configured members count, such as `{"a": 1}` in `{"a": 1, "b": 2}`.
    fn classify_as_subset(&self, node: &Node<'_>) -> Option<Verdict> {
        if node.equality != Equality::Subset || node.role == Role::OneSidedEntry {
            return None;
        }
        let part = json_text::stated_part(node.kind, node.expected, node.stored)?;
        // A member that only the prior state and the server have is a failed removal. That does not hold if the prior
        // state came from a read, as after an import: it then has the server's own members too, which no write removes.
        let prior_is_read = match &node.keys {
            Some(keys) => self.memory.has_read_subset(node.attribute, &keys.old),
            None => self.memory.is_imported(),
        };
        let values = [node.expected, node.prior, node.stored];
        if !prior_is_read && json_text::keeps_removed(node.kind, values) {
            return Some(Verdict::Drift);
        }
        Some(Verdict::Subset(part))
    }

    /// The stored document without the null members that the expected one lacks, if it has any: `{"a": 1}` for
    /// `{"a": 1, "b": null}`.
    pub(super) fn without_added_nulls(&self, node: &Node<'_>) -> Option<Value> {
        let is_document = matches!(node.kind, Kind::Json | Kind::Dynamic);
        if !is_document || !node.attribute.is_argument() || node.expected == node.stored {
            return None;
        }
        if self.against == Against::Plan && !node.expected.is_wholly_known() {
            return None;
        }
        json_text::without_added_nulls(node.kind, node.expected, node.stored)
    }

    /// Whether the two values mean the same, so that there is no rewrite to record.
    fn is_same(&self, node: &Node<'_>) -> bool {
        if node.expected.is_wholly_known() && node.stored_equals(node.expected) {
            return true;
        }
        if self.is_unordered(node) && node.stored_has_elements_of(node.expected) {
            return true;
        }
        node.is_mask_of_expected() || is_same_enum_member(node)
    }
}

/// Whether the response has the expected member of an enum in another letter case, such as `ACTIVE` for `active`.
fn is_same_enum_member(node: &Node<'_>) -> bool {
    let (Some(expected), Some(stored)) = (node.expected.as_str(), node.stored.as_str()) else {
        return false;
    };
    let members = enum_members(node.attribute);
    !node.within.strict
        && members.contains(&expected)
        && !members.contains(&stored)
        && expected.eq_ignore_ascii_case(stored)
}
