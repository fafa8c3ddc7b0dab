//! Records in the memory how the server has rewritten a value, once the comparison after a write has accepted that.
//!
//! ```text
//! sent      stored               new memory
//! "Tea "    "Tea"                {"sent": "Tea ", "stored": "Tea"}
//! [443]     [22, 443]            {"sent": [443], "stored": [22, 443], "added": true}
//! ```
//!
//! Each write builds a new memory (`result.learned`), so a fact that still holds must be copied from the old one.

use super::Comparison;
use super::node::{Keys, Node};
use crate::convergence::memory::Fact;
use crate::declaration::Kind;
use crate::value::{Resemblance, elements};
use std::collections::BTreeMap;
use tfsdk::Value;

impl Comparison<'_> {
    /// Records that the server turned `sent` into `node.stored`, and whether it reordered a list.
    pub(super) fn learn_normalisation(&mut self, node: &Node<'_>, sent: &Value) {
        let Some(keys) = self.keys_to_learn(node) else {
            return;
        };
        let is_list = matches!(node.kind, Kind::List(_));
        if is_list && (!node.is_ordered() || is_reordered(sent, node.stored)) {
            self.learn(node, Fact::Unordered);
        }
        // A repeated rewrite is no more proven than the first, so its marks stay.
        self.keep_if_repeated(node, keys, Fact::Similar);
        self.keep_if_repeated(node, keys, Fact::Substituted);
        self.keep_if_repeated(node, keys, Fact::Added);
        let learned = &mut self.result.learned;
        learned.record(&keys.new, node.kind, sent, node.stored, node.holds_secret());
    }

    /// Copies `fact` to the new memory if the server has rewritten the value exactly as before.
    fn keep_if_repeated(&mut self, node: &Node<'_>, keys: &Keys, fact: Fact) {
        if self.memory.has(&keys.old, fact) && self.is_known_rewrite(node, keys) {
            self.learn(node, fact);
        }
    }

    /// Records that the next plan must show added elements, unless the mapping accepts them. In a create-only list, only
    /// a replacement could remove them, and it would end the same way.
    pub(super) fn learn_added(&mut self, node: &Node<'_>, resemblance: Resemblance) {
        let can_remove = !node.within.accepts_similar && !node.within.create_only;
        if resemblance == Resemblance::Extended && can_remove {
            self.learn(node, Fact::Added);
        }
    }

    pub(super) fn learn(&mut self, node: &Node<'_>, fact: Fact) {
        if let Some(keys) = self.keys_to_learn(node) {
            self.result.learned.mark(&keys.new, fact);
        }
    }

    /// `None` in a read, and where the memory does not apply.
    pub(super) fn keys_to_learn<'n>(&self, node: &'n Node<'_>) -> Option<&'n Keys> {
        if !self.is_learning {
            return None;
        }
        node.keys.as_ref()
    }
}

/// Whether the elements that both lists have are in another order in `stored`.
fn is_reordered(sent: &Value, stored: &Value) -> bool {
    let positions: BTreeMap<_, _> = elements(stored).iter().zip(0_usize..).collect();
    let stored_positions = (elements(sent).iter()).filter_map(|element| positions.get(element));
    !stored_positions.is_sorted()
}
