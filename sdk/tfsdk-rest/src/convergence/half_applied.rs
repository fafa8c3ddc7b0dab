//! Completes a state and its memory where no comparison after a successful write has done so, as after an update that has
//! failed halfway. The next update must still be able to remove what the server may have.
//!
//! ```text
//! prior subset    sent subset    state after the failure
//! {"a": 1}        {"b": 2}       {"a": 1, "b": 2}
//! ```

use super::memory::{Fact, Memory, NEW_ELEMENT, attribute_key, entry_key};
use super::visit::{Then, Traversal, descend_if};
use crate::declaration::{Attribute, Equality, Presence};
use crate::value::declared;
use crate::value::equality::json_text;
use crate::wire::request::Content;
use tfsdk::{AttributePath, Step, Value};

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

/// After the server has kept a value at `path`, records the removed optional and computed argument around it as still
/// configured. Terraform would otherwise take that value for the server's choice, and plan nothing.
pub(crate) fn mark_unremoved(
    mut attributes: &'static [Attribute],
    content: Content<'_>,
    path: &AttributePath,
    memory: &mut Memory,
) {
    let (mut key, mut outer) = (String::new(), AttributePath::root());
    for step in path.steps() {
        outer.push(step.clone());
        match step {
            Step::Attribute(name) => {
                let Some(attribute) = declared(attributes, name) else {
                    return;
                };
                (key, attributes) = (attribute_key(&key, attribute), attribute.kind.members());
                let is_removed = content.config.get(&outer).is_none_or(Value::is_null)
                    && content.plan.get(&outer) != content.prior.get(&outer);
                if is_removed
                    && attribute.presence == Presence::OptionalComputed
                    && attribute.is_removable()
                {
                    return memory.mark(&key, Fact::Configured);
                }
            }
            Step::Key(name) => key = entry_key(&key, name),
            Step::Index(index) => key = entry_key(&key, &index.to_string()),
            Step::Element(_) => return,
        }
    }
}
