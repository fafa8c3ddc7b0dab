//! Records what the comparison after a write has shown about the server in the memory, the part of the private state that
//! later reads and plans consult. Each write builds a new memory, so a fact that still holds must be recorded again.
//!
//! ```text
//! configured     {name: "Tea "}
//! stored         {"name": "Tea", "size": 3}
//! new memory     "/name": {"sent": "Tea ", "stored": "Tea"}
//!                "/size": {"default": 3, "sent": null, "stored": 3}
//! ```

use super::Comparison;
use super::node::{Keys, Node, Role};
use super::tolerance::WrittenValue;
use crate::convergence::memory::Fact;
use crate::convergence::removal::is_flag_cleared_only_by_null;
use crate::declaration::{Equality, Kind, Presence};
use crate::value::{Resemblance, elements, is_zero};
use std::collections::BTreeMap;
use tfsdk::Value;

impl Comparison<'_> {
    /// Records the facts about `node`, an attribute of the object `parent`, that do not depend on its verdict: its
    /// default, and whether it is configured. If the server may choose its value, also gives it the role
    /// `LeftToServer`.
    pub(super) fn learn_member(&mut self, parent: &Node<'_>, node: &mut Node<'_>) {
        self.learn_configured(node);
        if !node.attribute.returned || node.attribute.write_only {
            return;
        }
        let Some(keys) = node.keys.take() else {
            return;
        };
        self.learn_default(parent, node, &keys);
        self.learn_lowered(node, &keys);
        let is_left_to_server = self.is_left_to_server(parent, node, &keys);
        if is_left_to_server {
            node.role = Role::LeftToServer;
            self.learn_chosen(node, &keys);
        }
        // A value that the server chooses goes into the state as it is. Without keys, no rewrite is recorded for it. An
        // object needs its keys for the defaults of its members, and a link that repeats an id is recorded as filled
        // in.
        if !is_left_to_server || matches!(node.kind, Kind::Object(_)) || node.is_derived_link() {
            node.keys = Some(keys);
        }
        // Learn the defaults of the members, for when the object is configured later.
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
        if node.attribute.is_form() || parent.config.is_null() {
            return true;
        }
        // A value that the server has filled in is null in the state, and must stay so.
        let is_filled_in =
            || node.prior.is_null() && self.memory.filled(&keys.old, node.kind).is_some();
        node.attribute.presence == Presence::OptionalComputed && !is_filled_in()
    }

    /// Marks an unconfigured subset or map that the state gets as the server has it. If it is configured later, the
    /// update must not take the server's own members or entries for ones that the practitioner has removed.
    fn learn_chosen(&mut self, node: &Node<'_>, keys: &Keys) {
        let was_read =
            node.prior.is_null() || self.memory.has_read_subset(node.attribute, &keys.old);
        if node.equality == Equality::Subset && was_read {
            self.result.learned.mark(&keys.new, Fact::Read);
        }
        // The server may add these entries again once the map is configured.
        let has_entries = node.stored.as_map().is_some_and(|map| !map.is_empty());
        if node.attribute.presence == Presence::OptionalComputed && has_entries {
            self.result.learned.mark(&keys.new, Fact::Unexplained);
        }
    }

    /// Records that an optional and computed argument is configured, so that a plan notices its removal.
    fn learn_configured(&mut self, node: &Node<'_>) {
        let is_computed = node.attribute.presence == Presence::OptionalComputed;
        if is_computed && node.attribute.is_reset() && !node.config.is_null() {
            self.learn(node, Fact::Configured);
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
            self.memory.value(&keys.old, Fact::Default, node.kind)
        };
        // A default that the declaration has already needs no record.
        if let Some(default) = default
            && attribute.server_default().as_ref() != Some(&default)
        {
            self.result.learned.set(&keys.new, Fact::Default, &default);
        }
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

    /// Records that the server turned `sent` into `node.stored`, and whether it reordered a list.
    pub(super) fn learn_normalisation(&mut self, node: &Node<'_>, sent: &Value) {
        let Some(keys) = self.keys_to_learn(node) else {
            return;
        };
        let is_list = matches!(node.kind, Kind::List(_));
        if is_list && (!node.is_ordered() || is_reordered(sent, node.stored)) {
            self.learn(node, Fact::Unordered);
        }
        // A repeated rewrite is no more proven than the first, so its marks stay. Only `Added` ends when a write has
        // sent the list: the server has then shown that it insists on the added elements.
        self.keep_if_repeated(node, keys, Fact::Similar);
        if node.within.omitted {
            self.keep_if_repeated(node, keys, Fact::Added);
        }
        let learned = &mut self.result.learned;
        learned.record(
            &keys.new,
            node.kind,
            [sent, node.stored],
            node.holds_secret(),
        );
    }

    /// Copies `fact` to the new memory if the server has rewritten the value exactly as before.
    fn keep_if_repeated(&mut self, node: &Node<'_>, keys: &Keys, fact: Fact) {
        if self.memory.has(&keys.old, fact) && self.is_known_rewrite(node, keys) {
            self.learn(node, fact);
        }
    }

    /// Records that plans must go on showing a similar scalar, or added elements, unless the mapping accepts them.
    pub(super) fn learn_unproven(&mut self, node: &Node<'_>, resemblance: Resemblance) {
        match resemblance {
            _ if node.within.accepts_similar => {}
            Resemblance::Similar => self.learn(node, Fact::Similar),
            Resemblance::Extended => self.learn(node, Fact::Added),
            _ => {}
        }
    }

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
            return node.config.is_null() && node.role != Role::LeftToServer;
        }
        if matches!(node.kind, Kind::Json) && self.carried.is_partial() {
            let stored_before = self.stored_before(node, keys);
            let grade = WrittenValue::of(node, &stored_before).grade(node.attribute, node.kind);
            return grade != Resemblance::Different;
        }
        // Some servers show a mask also for a secret that is not set.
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
        if entry.config.is_null() || entry.config != entry.prior {
            return;
        }
        if self.memory.is_imported()
            || self.memory.has_around(&keys.old, Fact::Unexplained)
            || self.filled_value(entry).is_some()
        {
            self.learn(entry, Fact::Unexplained);
        }
    }

    pub(super) fn learn(&mut self, node: &Node<'_>, fact: Fact) {
        if let Some(keys) = self.keys_to_learn(node) {
            self.result.learned.mark(&keys.new, fact);
        }
    }

    /// `None` in a read, and where the memory does not apply.
    fn keys_to_learn<'n>(&self, node: &'n Node<'_>) -> Option<&'n Keys> {
        if !self.is_learning() {
            return None;
        }
        node.keys.as_ref()
    }
}

/// Whether the write left the argument unset, and the server chose a new value for it.
fn shows_default(parent: &Node<'_>, node: &Node<'_>) -> bool {
    if !node.config.is_null() || node.within.omitted || node.prior == node.stored {
        return false;
    }
    // Only a removal or a new object leaves the choice to the server.
    let was_left_open = if node.prior.is_null() {
        parent.prior.is_null()
    } else {
        node.expected != node.prior
    };
    // Where the server chooses a string, no other evidence shows that it may be empty.
    let is_chosen_string =
        node.attribute.presence == Presence::OptionalComputed && node.stored.as_str().is_some();
    let has_value = !node.is_empty(node.stored) || is_chosen_string;
    was_left_open && has_value
}

/// Whether the elements that both lists have are in another order in `stored`.
fn is_reordered(sent: &Value, stored: &Value) -> bool {
    let positions: BTreeMap<_, _> = elements(stored).iter().zip(0_usize..).collect();
    let stored_positions = (elements(sent).iter()).filter_map(|element| positions.get(element));
    !stored_positions.is_sorted()
}
