//! Completes a state and its memory where no comparison after a successful write has done so, as after an update that has
//! failed halfway. The next update must still be able to remove what the server may have.
//!
//! ```text
//! prior subset    sent subset    state after the failure
//! {"a": 1}        {"b": 2}       {"a": 1, "b": 2}
//! ```

use super::memory::{Fact, Memory, NEW_ELEMENT};
use super::visit::{Then, Traversal, descend_if};
use crate::declaration::{Attribute, Equality, Presence};
use crate::value::equality::json_text;
use tfsdk::Value;

/// Adds to each subset (a document of which only the configured members count) in `state` the members that only `prior`
/// has, so that the next update can still remove them.
pub(crate) fn unite_subsets(attributes: &'static [Attribute], prior: &Value, state: &mut Value) {
    let traversal = Traversal::new(attributes, [prior]);
    traversal.visit(state, |place, value, [prior]| {
        let attribute = place.attribute;
        if attribute.sameness() == Equality::Subset && value != prior && !prior.is_null() {
            let united = json_text::united(&attribute.kind, value, prior);
            *value = united.unwrap_or_else(|| prior.clone());
        }
        descend_if(value != prior)
    });
}

/// Records which optional and computed arguments `config` sets, as a successful write does.
pub(crate) fn mark_configured(
    attributes: &'static [Attribute],
    config: &Value,
    prior: &Value,
    memory: &mut Memory,
) {
    let traversal = Traversal::new(attributes, [prior]);
    traversal.inspect(config, |place, config, _| {
        let attribute = place.attribute;
        let is_removable =
            attribute.presence == Presence::OptionalComputed && attribute.is_removable();
        // An element that the prior state lacks has no position in the memory.
        if is_removable && !config.is_null() && !place.key.starts_with(NEW_ELEMENT) {
            memory.mark(&place.key, Fact::Configured);
        }
        Then::Descend
    });
}
