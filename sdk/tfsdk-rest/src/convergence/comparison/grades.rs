//! Grades a stored value that differs from the configured one after a write. The circumstances of the write decide
//! first, and otherwise `tolerance` compares the two values.
//!
//! ```text
//! circumstance                                 grade
//! the write did not send the value             Equal if the server accounts for it, and else Different
//! an earlier write has shown this rewrite      Equal
//! the response lacks a secret                  Equal, unless earlier responses had it
//! a list is known to be reordered              Rearranged
//! the server has kept a removed value          Different, whoever has set it
//! none of these                                that of the values, such as Equal for "Tea " and "Tea"
//! ```
//!
//! Grades are ordered from `Different` (drift) up to `Equal`, so `max` picks the better of two.
//!
//! The *memory* records how the server has rewritten earlier writes, and `keys.old` locates this value in it.

use super::Comparison;
use super::node::{Keys, Node, Role};
use super::significance::with_parsed_documents;
use super::spelling::{has_same_letters, includes};
use super::tolerance::WrittenValue;
use super::unapplied::{ignores_tag, keeps_removed_attribute};
use crate::convergence::is_unread;
use crate::convergence::memory::Fact;
use crate::declaration::Equality;
use crate::value::{Resemblance, View, elements, equal, is_empty};
use tfsdk::Value;

impl Comparison<'_> {
    /// The first rule that applies gives the grade.
    pub(super) fn grade_rewrite(&self, node: &Node<'_>, keys: &Keys) -> Resemblance {
        if node.within.omitted {
            return equal_or_different(self.is_unsent_value_explained(node, keys));
        }
        // These are the stored objects of a list that pair with no configured one.
        if node.role == Role::ExtraElements {
            return self.grade_extra_elements(node, keys);
        }
        if self.keeps_removed_key(node, keys) {
            return Resemblance::Different;
        }
        let is_accepted_rewrite = self.is_known_rewrite(node, keys) && !self.has_additions(keys);
        if is_accepted_rewrite
            || self.is_back_at_default(node, keys)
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
        // The server has ignored the change, but a comparison of the values alone would accept them. A tag is a
        // discriminator, as in the variant `{"type": "cash"}`, which has no other value to compare.
        if keeps_removed_attribute(node) || ignores_tag(node) {
            return Resemblance::Different;
        }
        self.grade_values(node, keys)
    }

    /// Grades the stored objects of a list that pair with no configured one. In this `node`, `stored` has only those,
    /// and `prior` has only the objects that the write removed.
    fn grade_extra_elements(&self, node: &Node<'_>, keys: &Keys) -> Resemblance {
        let mut accepted_before = Value::Null;
        if !self.has_additions(keys) {
            if self.is_known_rewrite(node, keys) {
                return Resemblance::Equal;
            }
            let recorded = self.memory.value(&keys.old, Fact::Stored, node.kind);
            accepted_before = recorded.unwrap_or_default();
        }
        let kind = node.element_kind();
        let grade = |extra: &Value| {
            let is_same = |known| equal(kind, Equality::Exact, known, extra, View::Returned);
            let resembles = |removed| includes(extra, removed);
            if elements(&accepted_before).iter().any(is_same) {
                Resemblance::Equal
            } else if elements(node.prior).iter().any(resembles) {
                Resemblance::Different
            } else {
                Resemblance::Extended
            }
        };
        let worst = elements(node.stored).iter().map(grade).min();
        worst.unwrap_or(Resemblance::Equal)
    }

    /// Whether the server itself accounts for a value that the write did not send. Any other may be someone else's change.
    fn is_unsent_value_explained(&self, node: &Node<'_>, keys: &Keys) -> bool {
        // A state from another provider has null for the server's 0.
        let is_unset = node.config.is_null() && node.prior.is_null() && node.is_zero(node.stored);
        is_unset
            || self.is_known_rewrite(node, keys)
            || self.is_back_at_default(node, keys)
            || self.was_in_filled_map(node)
            || self.is_derived_in_update(node)
    }

    /// Whether no earlier response has shown the value. One that was shown and is now missing has been lost.
    fn was_withheld_before(&self, node: &Node<'_>, keys: &Keys) -> bool {
        let is_first_write = node.prior.is_null();
        // The memory has a sent value only if the server then returned the same as now, which is nothing.
        let sent_before = || {
            self.memory
                .sent(&keys.old, node.kind, node.prior, node.stored)
        };
        is_first_write || sent_before().is_some()
    }

    /// Grades a list that has the configured elements in another order. `None` unless the server is known to reorder
    /// it, or the result of the last write is unknown, as after an import.
    fn grade_reordering(&self, node: &Node<'_>) -> Option<Resemblance> {
        let is_unordered = self.is_unordered(node);
        let may_be_reordered = is_unordered || self.memory.has_missed_write();
        if !may_be_reordered || !node.stored_has_elements_of(node.config) {
            return None;
        }
        if is_unordered && node.config == node.prior {
            return Some(Resemblance::Equal);
        }
        Some(Resemblance::Rearranged)
    }

    /// Grades by the values themselves, with those from before the write as evidence.
    fn grade_values(&self, node: &Node<'_>, keys: &Keys) -> Resemblance {
        let stored_before = self.stored_before(node, keys);
        let mut written = WrittenValue::of(node, &stored_before);
        // A list is always replaced whole, even by a partial update.
        written.may_merge =
            self.carried.is_partial() && !node.within.list && !self.was_intact(node);

        // Many servers list the unset keys of a document as null, which is no change.
        let without_nulls = self.without_added_nulls(node);
        if let Some(stored) = &without_nulls
            && !node.config.is_null()
        {
            written.stored = stored;
        }
        // After an import, the prior state has the server's spelling, so its return shows no ignored write.
        if self.memory.has_missed_write() && is_other_spelling(node) {
            (written.sent_before, written.stored_before) = (&Value::Null, &Value::Null);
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

fn is_other_spelling(node: &Node<'_>) -> bool {
    let [sent, stored] = [node.config, node.stored].map(with_parsed_documents);
    has_same_letters(&sent, &stored)
}

/// Whether the response may lack the value although the server has it.
fn may_be_withheld(node: &Node<'_>) -> bool {
    // A secret is often not returned.
    if node.within.secret && is_empty(node.stored) {
        return true;
    }
    // Not even a replacement would make a create-only value appear. `withheld` marks the other values that responses
    // may lack although the API has stored them.
    node.stored.is_null() && (node.within.create_only || node.within.withheld)
}

fn equal_or_different(is_accepted: bool) -> Resemblance {
    if is_accepted {
        Resemblance::Equal
    } else {
        Resemblance::Different
    }
}
