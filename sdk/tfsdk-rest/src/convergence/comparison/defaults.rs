//! After a write, records what the server does with an argument that is not configured, so that later plans can handle
//! its removal. This runs for each attribute of an object, before its verdict.
//!
//! ```text
//! configured    stored    fact          later
//! nothing       3         Default       removing the argument plans and sends 3
//! 5             5         Configured    a plan notices the removal, although the argument is optional and computed
//! nothing       false     Lowered       no plan turns the flag on again, although its default is true
//! ```
//!
//! An argument *resets* (`is_reset`) if its removal from the configuration restores the server's default.
//!
//! Each write builds a new memory, in which a value is at `keys.new`. Facts that still hold are copied from `keys.old`.

use super::Comparison;
use super::node::{Keys, Node, Role};
use crate::convergence::memory::Fact;
use crate::declaration::{Attribute, Equality, Kind, Presence};
use crate::value::{aliases, is_zero, member};
use tfsdk::Value;

impl Comparison<'_> {
    /// Records the facts about `node`, one of the `attributes` of the object `parent`. If the server may choose its
    /// value, also marks `node` so that the comparison accepts any.
    pub(super) fn learn_member(
        &mut self,
        attributes: &[Attribute],
        parent: &Node<'_>,
        node: &mut Node<'_>,
    ) {
        self.learn_configured(node);
        let follows_other_name = is_set_by_other_name(attributes, parent, node);
        // A name that users have given up for the other one is not removed: the server fills it in from now on.
        if node.expected.is_null() && follows_other_name {
            node.prior = &Value::Null;
        }
        if !node.attribute.returned || node.attribute.write_only {
            return;
        }
        let Some(keys) = &node.keys else {
            return;
        };
        if !follows_other_name {
            self.learn_default(parent, node, keys);
        }
        self.learn_removed(node, keys);
        self.learn_lowered(node, keys);
        if self.is_left_to_server(parent, node, keys) {
            self.learn_chosen(node, keys);
            leave_to_server(node);
        }
        // An unconfigured object is compared only to learn the defaults of its members, for when it is configured.
        if node.expected.is_null() && matches!(node.stored, Value::Object(_)) {
            self.parts(&node.expecting_anything());
        }
    }

    /// Whether the argument is unconfigured, and any value that the server chooses for it is right.
    fn is_left_to_server(&self, parent: &Node<'_>, node: &Node<'_>, keys: &Keys) -> bool {
        if !node.config.is_null() {
            return false;
        }
        // The server decides on an unconfigured variant, and on all members of an unconfigured object.
        let is_variant = node.attribute.is_form();
        if is_variant || parent.config.is_null() {
            return true;
        }
        // The plan has promised null, so whatever the server has counts as filled in.
        if node.attribute.is_null_at_first() && node.expected.is_null() && node.prior.is_null() {
            return false;
        }
        // A value that the server has filled in is null in the state, and must stay so.
        let is_filled_in =
            || node.prior.is_null() && self.memory.filled(&keys.old, node.kind).is_some();
        node.attribute.presence == Presence::OptionalComputed && !is_filled_in()
    }

    /// Marks an unconfigured subset that the state gets as the server has it. If it is configured later, the
    /// update must not take the server's own members for ones that the practitioner has removed.
    /// A *subset* is a JSON document of which only the configured members count.
    fn learn_chosen(&mut self, node: &Node<'_>, keys: &Keys) {
        // Unless the state's value was configured earlier, it has come from the server.
        let was_read =
            node.prior.is_null() || self.memory.has_read_subset(node.attribute, &keys.old);
        if node.equality == Equality::Subset && was_read {
            self.result.learned.mark(&keys.new, Fact::Read);
        }
    }

    /// Records that an optional and computed argument is configured, so that a plan notices its removal.
    fn learn_configured(&mut self, node: &Node<'_>) {
        let is_computed = node.attribute.presence == Presence::OptionalComputed;
        if is_computed && node.attribute.is_removable() && !node.config.is_null() {
            self.learn(node, Fact::Configured);
        }
    }

    /// Records what this write's removal has left, or keeps that record until the argument is configured again.
    fn learn_removed(&mut self, node: &Node<'_>, keys: &Keys) {
        let is_recorded = node.attribute.is_kept_unconfigured()
            && node.kind.members().is_empty()
            && !node.holds_secret();
        if !is_recorded || !node.config.is_null() {
            return;
        }
        let left = if self.memory.has(&keys.old, Fact::Configured) {
            Some(node.stored.clone())
        } else {
            self.memory.value(&keys.old, Fact::Removed, node.kind)
        };
        if let Some(left) = left {
            self.result.learned.set(&keys.new, Fact::Removed, &left);
        }
    }

    /// Records the stored value as the default if this write shows it, or keeps the known default.
    fn learn_default(&mut self, parent: &Node<'_>, node: &Node<'_>, keys: &Keys) {
        if node.holds_secret() {
            return;
        }
        let attribute = node.attribute;
        // Only the removal of such an argument can lead back to a default.
        let is_needed = attribute.is_reset() || attribute.presence == Presence::Optional;
        let default = if is_needed && shows_default(parent, node) {
            Some(node.stored.clone())
        } else {
            let known = self.memory.value(&keys.old, Fact::Default, node.kind);
            known.filter(|default| !self.follows_updates(node, keys, default))
        };
        // A default that the declaration has already needs no record.
        if let Some(default) = default
            && attribute.server_default().as_ref() != Some(&default)
        {
            self.result.learned.set(&keys.new, Fact::Default, &default);
        }
    }

    /// Whether this update has moved the unconfigured value elsewhere than to its supposed `default`. The server then
    /// derives it, as it does a `word_count`, and its first value was no default.
    fn follows_updates(&self, node: &Node<'_>, keys: &Keys, default: &Value) -> bool {
        let is_left_alone = node.config.is_null() && node.expected == node.prior;
        let is_scalar = matches!(node.stored, Value::String(_) | Value::Number(_));
        let has_moved = is_scalar
            && !is_zero(node.stored)
            && node.stored != default
            && *node.stored != self.stored_before(node, keys);
        is_left_alone && has_moved && self.was_intact(node)
    }

    /// Records that the server has turned off an unconfigured flag whose default is true, so that plans do not turn it
    /// on again. The fact lasts until the flag is configured.
    fn learn_lowered(&mut self, node: &Node<'_>, keys: &Keys) {
        if !node.config.is_null() {
            return;
        }
        let raised = Value::Bool(true);
        let is_lowered = *node.expected == raised
            && *node.prior == raised
            && is_zero(node.stored)
            && self.memory.value(&keys.old, Fact::Default, node.kind) == Some(raised);
        if is_lowered || self.memory.has(&keys.old, Fact::Lowered) {
            self.result.learned.mark(&keys.new, Fact::Lowered);
        }
    }
}

/// Makes the state take the value as the server has it. Without memory keys, no rewrite is recorded for it.
fn leave_to_server(node: &mut Node<'_>) {
    node.role = Role::LeftToServer;
    // Two values keep their keys. An object has the defaults of its members below its key. And a URL that only repeats
    // a sibling's id, such as `/teams/7` beside `team_id = 7`, is recorded as filled in.
    let needs_keys = matches!(node.kind, Kind::Object(_)) || node.is_derived_link();
    if !needs_keys {
        node.keys = None;
    }
}

/// Whether users configure the setting of `node` only under its other name, as `token_policies` by its alias `policies`.
/// The root's `kind` has no members, so `siblings` cannot come from `parent`.
fn is_set_by_other_name(siblings: &[Attribute], parent: &Node<'_>, node: &Node<'_>) -> bool {
    let is_configured = |other: &Attribute| !member(parent.config, other.name).is_null();
    node.config.is_null()
        && aliases::other_names(siblings, node.attribute, parent.prior).any(is_configured)
}

/// Whether the write left the argument unset, and the server chose a new value for it.
fn shows_default(parent: &Node<'_>, node: &Node<'_>) -> bool {
    let is_outside_write = node.within.omitted;
    if !node.config.is_null() || is_outside_write || node.prior == node.stored {
        return false;
    }
    // Only a new object or a removal leaves the choice to the server.
    let is_in_new_object = node.prior.is_null() && parent.prior.is_null();
    let is_removed = !node.prior.is_null() && node.expected != node.prior;
    // An empty value is no default, except for `""` in an optional and computed string. A removal avoids `""` for such
    // a string, unless it is the recorded default.
    let is_chosen_string =
        node.attribute.presence == Presence::OptionalComputed && node.stored.as_str().is_some();
    let has_value = !node.is_empty(node.stored) || is_chosen_string;
    (is_in_new_object || is_removed) && has_value
}
