//! After a write, decides whether a stored value that differs from the configured one is accepted as the server's rewrite
//! of it. The circumstances of the write decide first, and otherwise `tolerance` compares the two values.
//!
//! ```text
//! configured    stored               grade        result
//! "Tea "        "Tea"                Equal        recorded in the memory
//! "main"        "refs/heads/main"    Similar      recorded, with a warning
//! "Tea"         "Coffee"             Different    drift
//! ```
//!
//! Grades are ordered from `Different` up to `Equal`, so `min` picks the worse of two, and `max` the better. `Rearranged`
//! means "accepted with one warning", and `Extended` that a list has further elements. A *survivor* is a value that the
//! configuration lacks, and that the server still has. `Fact::Added` marks elements that the server has added to a list,
//! and that no write has tried to remove yet.

use super::Comparison;
use super::node::{Keys, Node, Role, Step};
use super::survivors::{ignores_tag, keeps_removed_attribute};
use super::tolerance::WrittenValue;
use super::verdict::Verdict;
use crate::convergence::is_unread;
use crate::convergence::memory::Fact;
use crate::declaration::{Equality, Kind};
use crate::value::{Resemblance, is_empty};
use tfsdk::Value;

impl Comparison<'_> {
    /// The verdict if the stored value is an acceptable rewrite of the configured one.
    pub(super) fn classify_written(&self, node: &Node<'_>, keys: &Keys) -> Option<Verdict> {
        // A subset has a rule of its own in `classify`.
        let is_subset = node.equality == Equality::Subset && !node.config.is_null();
        if !self.is_graded_whole(node, keys) || is_subset || node.stored_equals(node.config) {
            return None;
        }
        let grade = match self.grade_rewrite(node, keys) {
            Resemblance::Different => return None,
            // A mask such as `****1234` is no rewrite: `classify` goes on to find it the same as the secret.
            Resemblance::Similar | Resemblance::Rearranged if node.is_mask_of_expected() => {
                return None;
            }
            Resemblance::Equal if self.must_warn_of_addition(node, keys) => Resemblance::Rearranged,
            Resemblance::Equal => return Some(Verdict::Normalised(node.config.clone())),
            // Only a replacement could remove the elements, and it would end the same way.
            Resemblance::Extended if node.within.create_only => Resemblance::Rearranged,
            grade => grade,
        };
        Some(Verdict::Similar(node.config.clone(), grade))
    }

    /// Whether the value is graded as a whole, and not by its parts.
    fn is_graded_whole(&self, node: &Node<'_>, keys: &Keys) -> bool {
        match (node.kind, node.config, node.stored) {
            (Kind::Object(_), Value::Object(_), Value::Object(_)) => false,
            // A map is compared entry by entry, unless the memory explains all of it.
            (Kind::Map(_), _, Value::Map(_)) => {
                self.is_back_at_default(node, keys) || self.is_known_rewrite(node, keys)
            }
            _ => !node.configures_objects(),
        }
    }

    /// Whether an accepted value needs one warning all the same. That is so for added elements that this write has
    /// failed to remove, and for a key that the server has added to a configured map, unless an earlier write has
    /// warned of it.
    fn must_warn_of_addition(&self, node: &Node<'_>, keys: &Keys) -> bool {
        if self.memory.has(&keys.old, Fact::Added) {
            return !node.within.omitted;
        }
        let Some((map, Step::Key(_))) = node.parent else {
            return false;
        };
        let is_added_key =
            node.config.is_null() && !map.config.is_null() && node.role != Role::ExtraElements;
        if !is_added_key {
            return false;
        }
        if self.is_known_rewrite(node, keys) {
            // The server has added this key before. That write has warned, unless the map was not configured then. A
            // key that the prior state shows has come from a refresh, which does not warn either.
            return map.prior.is_null() || !node.prior.is_null();
        }
        // A removed key that the server keeps has a warning of its own.
        self.grade_survivor(node, keys) != Resemblance::Equal
    }

    /// The first rule that applies gives the grade.
    fn grade_rewrite(&self, node: &Node<'_>, keys: &Keys) -> Resemblance {
        if node.within.omitted {
            return equal_or_different(self.is_unsent_value_explained(node, keys));
        }
        if node.role == Role::ExtraElements {
            return self.grade_extra_elements(node, keys);
        }
        if self.keeps_removed_key(node, keys) {
            return self.grade_survivor(node, keys);
        }
        if self.is_back_at_default(node, keys)
            || self.is_known_rewrite(node, keys)
            || self.grade_survivor(node, keys) == Resemblance::Equal
            || is_imported_create_only_secret(node)
        {
            return Resemblance::Equal;
        }
        if may_be_withheld(node) {
            return equal_or_different(self.was_withheld_before(node, keys));
        }
        if let Some(grade) = self.grade_reordering(node) {
            return grade;
        }
        let survivor = self.grade_survivor(node, keys);
        // The server has ignored the change, but a comparison of the values alone would accept them.
        if keeps_removed_attribute(node) || ignores_tag(node) {
            return survivor;
        }
        self.grade_values(node, keys).max(survivor)
    }

    /// Whether the server itself accounts for a value that the write did not send. Any other may be someone else's change.
    fn is_unsent_value_explained(&self, node: &Node<'_>, keys: &Keys) -> bool {
        // A state from another provider has null for the server's 0.
        let is_unset = node.config.is_null() && node.prior.is_null() && node.is_zero(node.stored);
        is_unset
            || self.is_known_rewrite(node, keys)
            || self.is_back_at_default(node, keys)
            || self.was_in_filled_map(node)
            || self.is_derived_in_update(node, keys)
    }

    /// Whether no earlier response has shown the value. One that was shown and is now missing has been lost.
    fn was_withheld_before(&self, node: &Node<'_>, keys: &Keys) -> bool {
        let values = [node.prior, node.stored];
        node.prior.is_null() || self.memory.sent(&keys.old, node.kind, values).is_some()
    }

    /// Grades a list that has the configured elements in another order. `None` unless the server is known to reorder
    /// it, or the result of the last write is unknown, as after an import.
    fn grade_reordering(&self, node: &Node<'_>) -> Option<Resemblance> {
        let is_unordered = self.is_unordered(node);
        let may_be_reordered = is_unordered || self.memory.has_missed_write();
        if !may_be_reordered || !node.stored_has_elements_of(node.config) {
            return None;
        }
        // The earlier write of the same list has warned.
        if is_unordered && node.config == node.prior {
            return Some(Resemblance::Equal);
        }
        Some(Resemblance::Rearranged)
    }

    /// Grades by the values themselves, with those from before the write as evidence.
    fn grade_values(&self, node: &Node<'_>, keys: &Keys) -> Resemblance {
        let stored_before = self.stored_before(node, keys);
        let mut written = WrittenValue::of(node, &stored_before);
        written.may_merge = self.carried.is_partial() && !node.within.list;

        // Many servers list the unset keys of a document as null, which is no change.
        let without_nulls = self.without_added_nulls(node);
        if let Some(stored) = &without_nulls
            && !node.config.is_null()
        {
            written.stored = stored;
        }
        // The prior state shows the elements that the server added, which Terraform never sent.
        let recorded = self.memory.value(&keys.old, Fact::Sent, node.kind);
        if let Some(sent_before) = &recorded
            && self.memory.has(&keys.old, Fact::Added)
        {
            written.sent_before = sent_before;
        }
        written.grade(node.attribute, node.kind)
    }
}

/// The plan did not replace the object, so a create-only secret that differs from the state is one that the import could
/// not read.
fn is_imported_create_only_secret(node: &Node<'_>) -> bool {
    node.within.create_only
        && node.config != node.prior
        && !node.config.is_null()
        && is_unread(node.attribute, node.stored, node.config)
}

/// Whether the response may lack the value although the server has it.
fn may_be_withheld(node: &Node<'_>) -> bool {
    // A secret is often not returned.
    if node.within.secret && is_empty(node.stored) {
        return true;
    }
    // Not even a replacement would make a create-only value appear.
    node.stored.is_null() && (node.within.create_only || node.within.withheld)
}

fn equal_or_different(is_accepted: bool) -> Resemblance {
    if is_accepted {
        Resemblance::Equal
    } else {
        Resemblance::Different
    }
}
