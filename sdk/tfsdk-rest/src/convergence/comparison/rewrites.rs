//! After a write, decides whether a stored value that differs from the configured one is accepted as the server's rewrite
//! of it, and whether that needs a warning. `grades` gives the grade, which this file turns into a verdict.
//!
//! ```text
//! configured    stored               grade        verdict
//! "Tea "        "Tea"                Equal        Normalised: recorded in the memory
//! "main"        "refs/heads/main"    Similar      Similar: an error, unless the mapping accepts it
//! [443]         [22, 443]            Extended     Similar: a warning, and the next plan shows the added element
//! "Tea"         "Coffee"             Different    none
//! ```
//!
//! The grade `Rearranged` stands for "accepted with one warning", also where no order has changed.

use super::Comparison;
use super::node::{Keys, Node, Role, Step};
use super::verdict::Verdict;
use crate::convergence::memory::Fact;
use crate::declaration::{Equality, Kind};
use crate::value::Resemblance;
use tfsdk::Value;

impl Comparison<'_> {
    /// The verdict if the stored value is an acceptable rewrite. With `None`, the other rules of `classify` decide.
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
            // An update cannot have changed it, so this is the spelling that an import has read.
            Resemblance::Similar if node.within.create_only && !node.prior.is_null() => {
                Resemblance::Rearranged
            }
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
            // A list of objects is compared element by element.
            _ => !node.configures_objects(),
        }
    }

    /// Whether an accepted value needs one warning all the same, because the server has more than is configured.
    fn must_warn_of_addition(&self, node: &Node<'_>, keys: &Keys) -> bool {
        // The plan showed the removal of elements that the server had added. If the write has sent the list, the server
        // insists on them, and plans hide them from here on.
        if self.memory.has(&keys.old, Fact::Added) {
            return !node.within.omitted;
        }
        self.must_warn_of_added_key(node, keys)
    }

    /// Whether `entry` is a key that the server has added to a configured map, and that no other warning covers.
    fn must_warn_of_added_key(&self, entry: &Node<'_>, keys: &Keys) -> bool {
        let Some((map, Step::Key(_))) = entry.parent else {
            return false;
        };
        // In a map of lists, the node of a list's extra elements has no configuration either, although its key has.
        let is_unconfigured_key = entry.config.is_null() && entry.role != Role::ExtraElements;
        if !is_unconfigured_key || map.config.is_null() {
            return false;
        }
        if self.is_known_rewrite(entry, keys) {
            // The write that first saw the key has warned, except in these two cases.
            let is_newly_configured_map = map.prior.is_null();
            let came_from_refresh = !entry.prior.is_null();
            return is_newly_configured_map || came_from_refresh;
        }
        // A removed key that the server keeps (a *survivor*) has a warning of its own.
        let is_accepted_survivor = self.grade_survivor(entry, keys) == Resemblance::Equal;
        !is_accepted_survivor
    }
}
