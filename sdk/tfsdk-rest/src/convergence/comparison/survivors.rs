//! Grades *survivors*: values that the configuration lacks, and that the server still has after an update.
//!
//! ```text
//! prior state    labels = { team = "a", zone = "b" }
//! configured     labels = { team = "a" }
//! stored         {"team": "a", "zone": "b"}             zone is a survivor
//! ```
//!
//! If Terraform has set `zone`, its removal has failed, and the grade is `Different` (drift). But if `zone` came from an
//! import, the server may have set it itself, and no update will remove it. So after the repairs, a second comparison
//! with [`Leniency::Survivors`] accepts it.
//!
//! A *missed write* is one whose result the provider has not seen: the object was imported, or the response to the last
//! update was lost. The prior state then comes from a read, and does not show what Terraform has sent.
//!
//! The grades here, from worst to best as `min` orders them: `Different` is drift, `Extended` shows the further
//! elements in the next plan, `Rearranged` accepts the value with one warning, and `Equal` accepts it.

use super::node::{Keys, Node};
use super::spelling::includes;
use super::tolerance::WrittenValue;
use super::{Comparison, Leniency};
use crate::convergence::memory::Fact;
use crate::declaration::{Clear, Equality};
use crate::value::{Resemblance, View, elements, equal};
use tfsdk::Value;

impl Comparison<'_> {
    /// Grades a stored value that may be, or contain, a survivor. `Different` unless the comparison accepts survivors.
    pub(super) fn grade_survivor(&self, node: &Node<'_>, keys: &Keys) -> Resemblance {
        if self.leniency != Some(Leniency::Survivors) {
            return Resemblance::Different;
        }
        let has_missed_write = self.memory.has_missed_write();
        let is_removed_whole = node.config.is_null();
        // The server has kept the value despite a valid removal, so it counts as the server's own.
        if has_missed_write && is_removed_whole && has_sure_removal(node) {
            return Resemblance::Equal;
        }
        // An earlier write has noted that the server may have set this value, or one around it. `keys.old` is the
        // value's key in the memory from before this write.
        if self.memory.has_around(&keys.old, Fact::Unexplained) {
            return grade_as_create(node);
        }
        // Survivors inside a configured value, such as further elements of a list, get at least one warning.
        if has_missed_write && !is_removed_whole {
            return grade_as_create(node).min(Resemblance::Rearranged);
        }
        Resemblance::Different
    }

    /// Grades the *extra* objects of a list: the stored ones that pair with no configured one. In this `node`, `stored`
    /// has only those, and `prior` has only the objects that the write removed.
    pub(super) fn grade_extra_elements(&self, node: &Node<'_>, keys: &Keys) -> Resemblance {
        if self.is_known_rewrite(node, keys) {
            return Resemblance::Equal;
        }
        let accepted_before = self.memory.value(&keys.old, Fact::Stored, node.kind);
        let accepted_before = accepted_before.unwrap_or_default();
        let kind = node.element_kind();
        // After an import, nothing shows that Terraform has set these elements.
        let accepts_survivors =
            self.leniency == Some(Leniency::Survivors) && self.memory.has_missed_write();
        let grade = |extra: &Value| {
            let was_accepted = (elements(&accepted_before).iter())
                .any(|known| equal(kind, Equality::Exact, known, extra, View::Returned));
            if was_accepted {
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

/// Whether the request has surely asked for the removal: by null for a nullable property, or by a map or a list element
/// without the string. Any other value may have stayed only because the provider has guessed the wrong way to clear it.
fn has_sure_removal(node: &Node<'_>) -> bool {
    let is_string_in_collection = node.within.collection && node.stored.as_str().is_some();
    is_string_in_collection || node.attribute.clear == Clear::Null
}

/// Grades the write as if there were no prior state, so that a kept value passes for the server's default.
fn grade_as_create(node: &Node<'_>) -> Resemblance {
    let written = WrittenValue {
        sent_before: &Value::Null,
        ..WrittenValue::of(node, &Value::Null)
    };
    let is_in_terraform =
        |element| elements(node.config).contains(element) || elements(node.prior).contains(element);
    match written.grade(node.attribute, node.kind) {
        // `Extended` would show the further elements in the next plan, but this write has just failed to remove them.
        Resemblance::Extended if elements(node.stored).iter().all(is_in_terraform) => {
            Resemblance::Rearranged
        }
        grade => grade,
    }
}
