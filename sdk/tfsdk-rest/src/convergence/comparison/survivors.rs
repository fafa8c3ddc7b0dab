//! Recognises and grades *survivors*: values that the configuration lacks, and that the server still has after an update.
//!
//! ```text
//! prior state    labels = { team = "a", zone = "b" }
//! configured     labels = { team = "a" }
//! stored         {"team": "a", "zone": "b"}             zone is a survivor
//! ```
//!
//! A survivor is usually a failed removal, and so drift. But if it entered the state by an import, or appeared without
//! being sent, the server may have set it itself, and no update will remove it. [`Leniency::Survivors`] accepts those.
//!
//! A grade of `Equal` accepts the value, `Rearranged` accepts it with one warning, `Extended` takes it for elements
//! that the server has added, and `Different` is drift. A *missed write* is one whose result the provider has not seen:
//! the object was imported, or the response to the last update was lost.

use super::node::{Keys, Node, Step};
use super::spelling::includes;
use super::tolerance::WrittenValue;
use super::{Comparison, Leniency, stays};
use crate::convergence::memory::Fact;
use crate::declaration::{Clear, Equality, Kind};
use crate::value::{Resemblance, View, elements, equal, is_zero};
use tfsdk::Value;

impl Comparison<'_> {
    /// Grades the stored value as a survivor. Always `Different` unless the comparison accepts survivors.
    pub(super) fn grade_survivor(&self, node: &Node<'_>, keys: &Keys) -> Resemblance {
        if self.leniency != Some(Leniency::Survivors) {
            return Resemblance::Different;
        }
        let has_missed_write = self.memory.has_missed_write();
        // The request has certainly asked for the removal, so the value that remains is the server's.
        if has_missed_write && node.config.is_null() && is_clearable(node) {
            return Resemblance::Equal;
        }
        // An earlier write has noted that the server may have set this value, so the prior state is no evidence.
        if self.memory.has_around(&keys.old, Fact::Unexplained) {
            return grade_as_create(node);
        }
        if has_missed_write && !node.config.is_null() {
            // The state has the server's value, not the one last sent, so it is no evidence. The write always warns.
            return grade_as_create(node).min(Resemblance::Rearranged);
        }
        Resemblance::Different
    }

    /// Whether the server still has a map entry that the write has removed. An object counts whatever its content. Any
    /// other value counts if it is unchanged, even if it is empty.
    pub(super) fn keeps_removed_key(&self, node: &Node<'_>, keys: &Keys) -> bool {
        let is_removed_entry = matches!(node.parent, Some((_, Step::Key(_))))
            && node.config.is_null()
            && !node.prior.is_null()
            && !node.within.omitted;
        if !is_removed_entry || node.stored.is_null() {
            return false;
        }
        if self.is_known_rewrite(node, keys) || self.is_back_at_default(node, keys) {
            return false;
        }
        matches!(node.kind, Kind::Object(_))
            || node.stored == node.prior
            || (self.memory).has_rewrite(&keys.old, node.kind, [node.prior, node.stored])
    }

    /// Grades the stored objects of a list that pair with no configured one. `node.prior` has those that the write removed.
    pub(super) fn grade_extra_elements(&self, node: &Node<'_>, keys: &Keys) -> Resemblance {
        if self.is_known_rewrite(node, keys) {
            return Resemblance::Equal;
        }
        // These are the extra elements that earlier writes have accepted.
        let recorded = self.memory.value(&keys.old, Fact::Stored, node.kind);
        let recorded = recorded.unwrap_or_default();
        let kind = node.element_kind();
        // After an import, nothing shows that Terraform has set these elements.
        let accepts_survivors =
            self.leniency == Some(Leniency::Survivors) && self.memory.has_missed_write();
        let grade = |extra: &Value| {
            let is_recorded = (elements(&recorded).iter())
                .any(|known| equal(kind, Equality::Exact, known, extra, View::Returned));
            if is_recorded {
                return Resemblance::Equal;
            }
            // An element that resembles none of the removed ones is the server's addition.
            let is_survivor = (elements(node.prior).iter()).any(|removed| includes(extra, removed));
            if !is_survivor {
                Resemblance::Extended
            } else if accepts_survivors {
                Resemblance::Rearranged
            } else {
                Resemblance::Different
            }
        };
        let worst = elements(node.stored).iter().map(grade).min();
        worst.unwrap_or(Resemblance::Equal)
    }
}

/// Whether it is clear how to remove the value, so that one that remains is the server's: it is nullable, or a string
/// inside a collection.
fn is_clearable(node: &Node<'_>) -> bool {
    let is_string_in_collection = node.within.collection && node.stored.as_str().is_some();
    is_string_in_collection || node.attribute.clear == Clear::Null
}

/// Grades the write as if there were no prior state, so that a kept value passes for the server's default. Further
/// elements that the prior state showed are not news, so they need only one warning.
fn grade_as_create(node: &Node<'_>) -> Resemblance {
    let written = WrittenValue {
        sent_before: &Value::Null,
        ..WrittenValue::of(node, &Value::Null)
    };
    let is_in_terraform =
        |element| elements(node.config).contains(element) || elements(node.prior).contains(element);
    match written.grade(node.attribute, node.kind) {
        Resemblance::Extended if elements(node.stored).iter().all(is_in_terraform) => {
            Resemblance::Rearranged
        }
        grade => grade,
    }
}

/// Whether the server still has a removed attribute, although the stored value is not exactly the prior one: it may be
/// masked, or be a subset with further members.
pub(super) fn keeps_removed_attribute(node: &Node<'_>) -> bool {
    // The string `{}` is an empty JSON document.
    let was_set = !node.is_zero(node.prior) && node.prior.as_str() != Some("{}");
    let is_removed = was_set && node.config.is_null();
    is_removed
        && !node.is_zero(node.stored)
        && node.prior != node.stored
        && matches!(node.parent, Some((_, Step::Attribute)))
        && stays(node.attribute, node.prior, node.stored)
}

/// Whether the server has dropped a variant that has only its *tag* (discriminator), such as `{"type": "cash"}`, or has
/// kept such a variant after its removal. No attribute in it has a value, so other rules would take it for null.
pub(super) fn ignores_tag(node: &Node<'_>) -> bool {
    if !is_zero(node.config) || !is_zero(node.stored) {
        return false;
    }
    // The free function `is_zero` ignores a tag, but `Node::is_zero` counts it as a value.
    let has_configured_tag = !node.is_zero(node.config);
    let has_stored_tag = !node.is_zero(node.stored);
    let is_dropped = has_configured_tag && !has_stored_tag;
    let is_kept = node.config.is_null() && has_stored_tag && node.prior == node.stored;
    is_dropped || is_kept
}
