//! After a write, decides whether a stored value that differs from the configured one is accepted as the server's rewrite
//! of it. `grades` gives the grade, which this file turns into a verdict.
//!
//! ```text
//! configured    stored               grade        verdict
//! "Tea "        "Tea"                Equal        Normalised: recorded in the memory
//! "main"        "refs/heads/main"    Similar      Similar: an error, unless the mapping accepts it
//! [443]         [22, 443]            Extended     Similar: a warning, and the next plan shows the added element
//! "Tea"         "Coffee"             Different    none
//! ```

use super::Comparison;
use super::node::{Keys, Node};
use super::verdict::Verdict;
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
        match self.grade_rewrite(node, keys) {
            Resemblance::Different => None,
            // A mask such as `****1234` is no rewrite: `classify` goes on to find it the same as the secret.
            Resemblance::Similar | Resemblance::Rearranged if node.is_mask_of_expected() => None,
            Resemblance::Equal => Some(Verdict::Normalised(node.config.clone())),
            grade => Some(Verdict::Similar(node.config.clone(), grade)),
        }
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
}
