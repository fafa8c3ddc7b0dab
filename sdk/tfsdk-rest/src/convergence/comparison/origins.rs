//! After a write, marks the values that the server may have set itself, with `Fact::Unexplained`. If a later write
//! cannot remove such a value, `survivors` accepts it. Without the mark, it would be drift in every plan.
//!
//! ```text
//! the write                          the server then has
//! does not send `colour`             "blue"
//! sends the document {"a": 1}        {"a": 1, "b": 2}, after a PATCH
//! removes a password                 "****"
//! sends null for a flag              true, and its default is unknown
//! repeats an imported map entry      that entry
//! ```

use super::Comparison;
use super::node::{Keys, Node, Role};
use super::tolerance::WrittenValue;
use crate::convergence::memory::Fact;
use crate::convergence::removal::is_flag_cleared_only_by_null;
use crate::declaration::Kind;
use crate::value::Resemblance;
use tfsdk::Value;

impl Comparison<'_> {
    /// Marks drift that the server may have caused itself, so that the next write accepts it if it cannot be removed.
    pub(super) fn learn_unexplained(&mut self, node: &Node<'_>) {
        let Some(keys) = self.keys_to_learn(node) else {
            return;
        };
        if self.may_be_added_by_server(node, keys) || self.may_be_true_by_default(node, keys) {
            self.learn(node, Fact::Unexplained);
        }
    }

    /// Whether the drift consists only of values that the write did not send, such as a further key in a document.
    fn may_be_added_by_server(&self, node: &Node<'_>, keys: &Keys) -> bool {
        if node.within.omitted {
            // A value that is left to the server is accepted anyway, and needs no mark.
            return node.config.is_null() && node.role != Role::LeftToServer;
        }
        if matches!(node.kind, Kind::Json) && self.carried.is_partial() {
            // A partial update takes a new member of a document for drift, since it may be someone else's. This grades
            // the document without that rule, to see whether it has any other difference.
            let stored_before = self.stored_before(node, keys);
            let grade = WrittenValue::of(node, &stored_before).grade(node.attribute, node.kind);
            return grade != Resemblance::Different;
        }
        // Some servers show a mask also for a secret that is not set. But a map key that stays is a failed removal.
        let stored_before = &Value::Null;
        let has_mask_for_removed_secret = WrittenValue::of(node, stored_before).keeps_secret();
        !self.keeps_removed_key(node, keys) && has_mask_for_removed_secret
    }

    /// Whether a removed flag has stayed true after null was sent, and its default is unknown.
    fn may_be_true_by_default(&self, node: &Node<'_>, keys: &Keys) -> bool {
        let has_stayed = node.expected.is_null() && *node.stored == Value::Bool(true);
        let is_default_known =
            self.memory.has(&keys.old, Fact::Default) || node.attribute.server_default().is_some();
        has_stayed && !is_default_known && is_flag_cleared_only_by_null(node.attribute)
    }

    /// Marks a configured map entry that first came from an import or a refresh: it may still be the server's own.
    pub(super) fn learn_unknown_origin(&mut self, entry: &Node<'_>) {
        let Some(keys) = self.keys_to_learn(entry) else {
            return;
        };
        // A value that this write changes is Terraform's.
        if entry.config.is_null() || entry.config != entry.prior {
            return;
        }
        let was_found_on_server = self.memory.is_imported()
            || self.memory.has_around(&keys.old, Fact::Unexplained)
            || self.filled_value(entry).is_some();
        if was_found_on_server {
            self.learn(entry, Fact::Unexplained);
        }
    }
}
