//! Remembers the values that a write has sent, and that responses omit although the document lists them. A refresh takes
//! them out of the state, since the server may have dropped them. Only the memory then knows which element had one.
//!
//! ```text
//! memory           "/rules/0/note": {"unshown": "old"}
//! state            rules = [{port = 80}, {port = 443}]
//! configuration    rules = [{port = 80}, {port = 443, note = "new"}]
//! ```
//!
//! The update clears the first `note`. With `default: server`, it sends "old" again.

use super::memory::{Fact, Memory};
use super::visit::{Place, Then, Traversal, descend_if};
use crate::declaration::{Attribute, Clear};
use crate::value::is_zero;
use crate::value::secrets::may_be_secret;
use crate::wire::request::{Content, Decision};
use std::collections::BTreeSet;
use tfsdk::Value;

/// Records in the new `memory` what `decision` has sent at the `unconfirmed` addresses, and what it has sent again.
pub(crate) fn note(
    decision: &Decision,
    unconfirmed: &BTreeSet<String>,
    state: &Value,
    memory: &mut Memory,
) {
    let traversal = Traversal::new(decision.attributes, [state, decision.content().plan]);
    traversal.inspect(state, |place, in_state, [_, sent]| {
        let attribute = place.attribute;
        if is_zero(sent) || !sent.is_wholly_known() || !attribute.returned {
            return Then::Descend;
        }
        let is_sent_again = in_state.is_null() && is_kept(place);
        if !is_sent_again && !unconfirmed.contains(&place.address()) {
            return Then::Descend;
        }
        let value = if is_secret(place) { &Value::Null } else { sent };
        memory.set(&place.key, Fact::Unshown, value);
        Then::Descend
    });
}

/// The addresses at which `memory` has the sent values of the object with the state `prior`.
pub(crate) fn addresses(
    attributes: &'static [Attribute],
    memory: &Memory,
    prior: &Value,
) -> BTreeSet<String> {
    let mut addresses = BTreeSet::new();
    if memory.has_anywhere(Fact::Unshown) {
        Traversal::new(attributes, [prior]).inspect(prior, |place, _, _| {
            if recorded(memory, place).is_some() {
                addresses.insert(place.address());
            }
            descend_if(memory.covers(&place.key))
        });
    }
    addresses
}

/// The state `prior` with each value that `decision` clears although the state lacks it, except for secrets.
pub(crate) fn with_removed(decision: &Decision, memory: &Memory, prior: &Value) -> Value {
    let mut held = prior.clone();
    if memory.has_anywhere(Fact::Unshown) {
        restore_removed(decision, memory, &mut held, |place| {
            recorded(memory, place).unwrap_or_default()
        });
    }
    held
}

impl Attribute {
    /// Whether removing the argument from the configuration makes an update clear it on the server. With `clear: omit`, no
    /// request does.
    pub(crate) fn is_cleared_on_removal(&self) -> bool {
        self.is_argument()
            && !self.keeps_last_value()
            && !self.write_only
            && self.clear != Clear::Omit
    }
}

impl Decision {
    /// Keeps the unconfigured values that are left to the server, so that a replacing request does not erase them.
    pub(crate) fn keep_unshown(&mut self, memory: &Memory) {
        if !memory.has_anywhere(Fact::Unshown) {
            return;
        }
        let (attributes, original) = (self.attributes, self.clone());
        let Content { config, prior, .. } = original.content();
        for object in self.sides_mut() {
            let traversal = Traversal::new(attributes, [prior, config]);
            traversal.visit(object, |place, value, [prior, config]| {
                let is_unset = value.is_null() || value.is_unknown();
                if is_unset
                    && prior.is_null()
                    && config.is_null()
                    && is_kept(place)
                    && !place.in_renamed_element
                    && let Some(sent) = recorded(memory, place)
                {
                    *value = sent;
                }
                descend_if(memory.covers(&place.key))
            });
        }
    }

    /// Clears the other unconfigured values. Returns whether there are any.
    pub(crate) fn clear_unshown(&mut self, memory: &Memory) -> bool {
        if !memory.has_anywhere(Fact::Unshown) {
            return false;
        }
        let original = self.clone();
        let [_, prior] = self.sides_mut();
        // No read can verify the removal, which an unknown prior value stands for.
        restore_removed(&original, memory, prior, |_| Value::unknown());
        prior != original.content().prior
    }
}

/// Sets each value in `prior` to its `former` one if the object may have it, and the plan of `decision` does not.
fn restore_removed(
    decision: &Decision,
    memory: &Memory,
    prior: &mut Value,
    former: impl Fn(&Place<'_>) -> Value,
) {
    let original = prior.clone();
    let traversal = Traversal::new(decision.attributes, [&original, decision.content().plan]);
    traversal.visit(prior, |place, value, [_, planned]| {
        if value.is_null()
            && planned.is_null()
            && memory.has(&place.key, Fact::Unshown)
            && place.attribute.is_cleared_on_removal()
            && !place.is_create_only
            // The plan lacks the value of a write-only twin also while it is configured.
            && !place.attribute.has_twin()
            && !decision.is_ignored(&place.address())
        {
            *value = former(place);
        }
        descend_if(memory.covers(&place.key) && !planned.is_null())
    });
}

/// The value that was sent at `place`, unless it is a secret.
pub(super) fn recorded(memory: &Memory, place: &Place<'_>) -> Option<Value> {
    let value = memory.value(&place.key, Fact::Unshown, &place.attribute.kind);
    value.filter(|value| !value.is_null())
}

/// Whether the object is to keep the value after its removal, and only does so if requests have it.
fn is_kept(place: &Place<'_>) -> bool {
    let attribute = place.attribute;
    attribute.keeps_last_value()
        && !attribute.is_kept_by_omission()
        && !place.is_create_only
        && !is_secret(place)
}

fn is_secret(place: &Place<'_>) -> bool {
    let attribute = place.attribute;
    place.holds_secret() || may_be_secret(attribute) || attribute.kind.has(may_be_secret)
}
