//! Recognises the changes that the server has not applied, although a comparison of the two values would accept them: it
//! takes most values where none was sent for the server's default.
//!
//! ```text
//! prior state           configured          stored
//! labels = {a = ""}     labels = {}         {"a": ""}           keeps_removed_key
//! token = "abcd1234"    no token            "****1234"          keeps_removed_attribute
//! cash = {}             no variant          {"type": "cash"}    ignores_tag
//! ```

use super::node::{Keys, Node, Step};
use super::{Comparison, stays};
use crate::declaration::Kind;
use crate::value::is_zero;

impl Comparison<'_> {
    /// Whether the server still has a map entry that the write has removed.
    pub(super) fn keeps_removed_key(&self, node: &Node<'_>, keys: &Keys) -> bool {
        let is_removed_entry = matches!(node.parent, Some((_, Step::Key(_))))
            && node.config.is_null()
            && !node.prior.is_null()
            && !node.within.omitted;
        if !is_removed_entry || node.stored.is_null() {
            return false;
        }
        // The server is known to give this value to a key that is not configured.
        if self.is_known_rewrite(node, keys) || self.is_back_at_default(node, keys) {
            return false;
        }
        // An object counts whatever its content. Any other value must be the prior one, perhaps as the server spells it.
        matches!(node.kind, Kind::Object(_))
            || node.stored == node.prior
            || (self.memory).has_rewrite(&keys.old, node.kind, node.prior, node.stored)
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
