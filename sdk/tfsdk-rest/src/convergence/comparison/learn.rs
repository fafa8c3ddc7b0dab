//! Records what the comparison after a write has shown about the server (its defaults, rewrites and reorderings) in the
//! *memory*, the part of the private state that later reads and plans consult.

use super::Comparison;
use super::node::{Keys, Node, Role};
use super::rules::is_derived_link;
use crate::convergence::memory::Fact;
use crate::convergence::removal::is_flag_cleared_only_by_null;
use crate::declaration::{Equality, Kind, Presence};
use crate::value::{Resemblance, elements, is_zero};
use std::collections::BTreeMap;
use tfsdk::Value;

impl Comparison<'_> {
    /// Records the argument's default and whether it is configured. If the server chooses its value, sets `node.role`
    /// to `LeftToServer` and, except for an object or a derived link, clears `node.keys`.
    pub(super) fn learn_argument(&mut self, parent: &Node<'_>, node: &mut Node<'_>) {
        let attribute = node.attribute;
        self.learn_configured(node);
        let Some(keys) = node.keys.take() else {
            return;
        };
        self.learn_default(parent, node, &keys);
        self.learn_lowered(node, &keys);
        let is_computed = attribute.presence == Presence::OptionalComputed;
        let is_hidden =
            || node.prior.is_null() && self.memory.filled(&keys.old, node.kind).is_some();
        let is_left_to_server = node.config.is_null()
            && (is_computed && !is_hidden() || attribute.is_form() || parent.config.is_null());
        if is_left_to_server {
            node.role = Role::LeftToServer;
            let was_read =
                node.prior.is_null() || self.memory.has_read_subset(attribute, &keys.old);
            if node.equality == Equality::Subset && was_read {
                self.result.learned.mark(&keys.new, Fact::Read);
            }
            // The server may add these entries again once the map is configured.
            if is_computed && node.stored.as_map().is_some_and(|all| !all.is_empty()) {
                self.result.learned.mark(&keys.new, Fact::Unexplained);
            }
        }
        if !is_left_to_server || matches!(node.kind, Kind::Object(_)) || is_derived_link(node) {
            node.keys = Some(keys);
        }
        // Learn the defaults of the members now, for when the object is configured later.
        if node.expected.is_null() && matches!(node.stored, Value::Object(_)) {
            self.parts(&node.expecting_anything());
        }
    }

    /// Records that an optional and computed argument is configured, so that a plan notices its removal.
    pub(super) fn learn_configured(&mut self, node: &Node<'_>) {
        let is_computed = node.attribute.presence == Presence::OptionalComputed;
        if is_computed && node.attribute.is_reset() && !node.config.is_null() {
            self.learn(node, Fact::Configured);
        }
    }

    /// Records the stored value as the default if this write left the argument unset, or keeps the known default.
    fn learn_default(&mut self, parent: &Node<'_>, node: &Node<'_>, keys: &Keys) {
        if node.holds_secret() {
            return;
        }
        let attribute = node.attribute;
        // Where the server chooses a string, no other evidence shows that it may be empty.
        let is_value = !node.is_empty(node.stored)
            || attribute.presence == Presence::OptionalComputed && node.stored.as_str().is_some();
        let was_sent_back = !node.prior.is_null() && node.expected == node.prior;
        let was_left_open = !node.within.omitted
            && !was_sent_back
            && (parent.prior.is_null() || !node.prior.is_null());
        let is_chosen =
            node.config.is_null() && node.prior != node.stored && is_value && was_left_open;
        let is_needed = attribute.is_reset() || attribute.presence == Presence::Optional;
        let default = match is_chosen && is_needed {
            true => Some(node.stored.clone()),
            false => self.memory.value(&keys.old, Fact::Default, node.kind),
        };
        if let Some(default) =
            default.filter(|value| attribute.server_default().as_ref() != Some(value))
        {
            self.result.learned.set(&keys.new, Fact::Default, &default);
        }
    }

    /// Records that the server has lowered a flag which it had raised itself, until the flag is configured.
    fn learn_lowered(&mut self, node: &Node<'_>, keys: &Keys) {
        let raised = Value::Bool(true);
        let is_lowered = *node.expected == raised
            && *node.prior == raised
            && is_zero(node.stored)
            && self.memory.value(&keys.old, Fact::Default, node.kind) == Some(raised);
        if node.config.is_null() && (is_lowered || self.memory.has(&keys.old, Fact::Lowered)) {
            self.result.learned.mark(&keys.new, Fact::Lowered);
        }
    }

    /// Records that the server turned `sent` into `node.stored`, and whether it reordered a list.
    pub(super) fn learn_normalisation(&mut self, node: &Node<'_>, sent: &Value) {
        let Some(keys) = node.keys.as_ref().filter(|_| self.is_learning()) else {
            return;
        };
        if matches!(node.kind, Kind::List(_))
            && (!node.is_ordered() || is_reordered(sent, node.stored))
        {
            self.learn(node, Fact::Unordered);
        }
        // A write that repeats the pair proves no more than the first, unless it has tried to remove added elements.
        for (fact, lasts) in [(Fact::Similar, true), (Fact::Added, node.within.omitted)] {
            if lasts && self.memory.has(&keys.old, fact) && self.is_known_rewrite(node, keys) {
                self.learn(node, fact);
            }
        }
        let (learned, pair) = (&mut self.result.learned, [sent, node.stored]);
        learned.record(&keys.new, node.kind, pair, node.holds_secret());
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
        if let Some(keys) = node.keys.as_ref().filter(|_| self.is_learning())
            && (self.may_be_added_by_server(node, keys) || self.may_be_true_by_default(node, keys))
        {
            self.result.learned.mark(&keys.new, Fact::Unexplained);
        }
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
        let was_unknown = |keys: &Keys| {
            self.memory.is_imported()
                || self.memory.has_around(&keys.old, Fact::Unexplained)
                || self.memory.filled(&keys.old, entry.kind).is_some()
        };
        if !entry.config.is_null()
            && entry.config == entry.prior
            && entry.keys.as_ref().is_some_and(was_unknown)
        {
            self.learn(entry, Fact::Unexplained);
        }
    }

    pub(super) fn learn(&mut self, node: &Node<'_>, fact: Fact) {
        if let Some(keys) = node.keys.as_ref().filter(|_| self.is_learning()) {
            self.result.learned.mark(&keys.new, fact);
        }
    }
}

fn is_reordered(sent: &Value, stored: &Value) -> bool {
    let positions: BTreeMap<_, _> = elements(stored).iter().zip(0_usize..).collect();
    let kept = elements(sent).iter().filter_map(|one| positions.get(one));
    !kept.is_sorted()
}
