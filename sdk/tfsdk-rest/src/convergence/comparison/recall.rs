//! Looks up what the memory, the record of the server's behaviour in earlier writes, has about one compared value.
//!
//! ```text
//! memory    "/name": {"sent": "Tea ", "stored": "Tea"}    is_known_rewrite, while both values are these
//!           "/size": {"default": 3}                       is_back_at_default, if size is removed and the server has 3
//!           "/tags": {"unordered": true}                  is_unordered
//! ```

use super::Comparison;
use super::node::{Keys, Node, Step};
use crate::convergence::memory::Fact;
use crate::value::member;
use tfsdk::Value;

impl Comparison<'_> {
    /// Whether an earlier write has shown that the server stores this for the configured value.
    pub(super) fn is_known_rewrite(&self, node: &Node<'_>, keys: &Keys) -> bool {
        self.memory
            .has_rewrite(&keys.old, node.kind, node.config, node.stored)
    }

    /// Whether the server has added elements to this list, which plans show as a diff.
    pub(super) fn has_additions(&self, keys: &Keys) -> bool {
        self.memory.has(&keys.old, Fact::Added)
    }

    /// Whether a removed value is back at the server's default.
    pub(super) fn is_back_at_default(&self, node: &Node<'_>, keys: &Keys) -> bool {
        let is_removed = node.config.is_null() && !node.prior.is_null();
        if !is_removed {
            return false;
        }
        let observed = self.memory.value(&keys.old, Fact::Default, node.kind);
        let default = observed.or_else(|| node.attribute.server_default());
        default.as_ref() == Some(node.stored)
    }

    /// Whether the server is known not to keep the order of this list.
    pub(super) fn is_unordered(&self, node: &Node<'_>) -> bool {
        let keys = node.keys.as_ref();
        !node.within.strict && keys.is_some_and(|keys| self.memory.has(&keys.old, Fact::Unordered))
    }

    /// The value that the server has filled in here, and that the state hides.
    pub(super) fn filled_value(&self, node: &Node<'_>) -> Option<Value> {
        self.memory.filled(&node.keys.as_ref()?.old, node.kind)
    }

    /// Whether the node is an unconfigured entry of a map that the server had filled in as a whole.
    pub(super) fn was_in_filled_map(&self, node: &Node<'_>) -> bool {
        let Some((map, Step::Key(key))) = node.parent else {
            return false;
        };
        let Some(filled) = self.filled_value(map) else {
            return false;
        };
        node.config.is_null() && member(&filled, key) == node.stored
    }

    /// What the server had before this write: its recorded rewrite of the prior state, or else the prior state itself.
    pub(super) fn stored_before(&self, node: &Node<'_>, keys: &Keys) -> Value {
        let recorded = |fact| self.memory.value(&keys.old, fact, node.kind);
        match recorded(Fact::Stored) {
            // Added elements are never accepted, so each write has to find them again.
            _ if self.has_additions(keys) => node.prior.clone(),
            Some(value) if recorded(Fact::Sent).as_ref() == Some(node.prior) => value,
            // The stored form of a secret, such as a hash or a mask, proves nothing about the write.
            _ if self.memory.has(&keys.old, Fact::Digest) => Value::Null,
            _ => node.prior.clone(),
        }
    }
}
