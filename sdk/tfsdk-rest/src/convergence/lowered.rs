//! Finds the unconfigured flags that the server has *lowered* (turned from true to false) during an update.
//!
//! ```text
//! request     {"email": "new@example.com", "verified": true}    verified is not configured, and only sent back
//! response    {"email": "new@example.com", "verified": false}
//! ```
//!
//! That looks like a server that has lost a value. But no repair may set such a flag again, since it may grant something.

use super::visit::{Traversal, descend_if};
use crate::declaration::{Attribute, Kind};
use crate::value::is_zero;
use crate::wire::request::{Content, Phase};
use std::collections::BTreeSet;
use tfsdk::Value;

/// Puts `replacement` in place of each unconfigured flag that is true in `object`, but off in `stored`. Returns their
/// addresses. `content` has the configuration, plan and prior state of the update, and `stored` is the object after it.
pub(crate) fn replace_lowered(
    attributes: &'static [Attribute],
    (content, stored): (Content<'_>, &Value),
    replacement: &Value,
    object: &mut Value,
) -> BTreeSet<String> {
    let mut lowered = BTreeSet::new();
    let is_flag = |attribute: &Attribute| matches!(attribute.kind, Kind::Boolean);
    if content.phase == Phase::Create || !Kind::Object(attributes).has(is_flag) {
        return lowered;
    }
    let raised_by_plan = raised_by_plan(attributes, content);
    let traversal = Traversal::new(attributes, [stored, content.config]);
    traversal.visit(object, |place, value, [stored, config]| {
        let attribute = place.attribute;
        let is_unconfigured =
            config.is_null() && attribute.is_argument() && attribute.provider_default().is_none();
        // A response without the object around the flag shows nothing about it.
        let is_off =
            attribute.returned && is_zero(stored) && !place.counterpart_of_parent().is_null();
        let is_lowered = *value == Value::Bool(true) && is_off;
        if is_lowered && is_unconfigured && !raised_by_plan.contains(&place.address()) {
            value.clone_from(replacement);
            lowered.insert(place.address());
        }
        descend_if(attribute.returned)
    });
    lowered
}

/// The addresses of the flags that the plan turns on. If one of those is off afterwards, the update has failed to set
/// it.
fn raised_by_plan(attributes: &'static [Attribute], content: Content<'_>) -> BTreeSet<String> {
    let mut raised = BTreeSet::new();
    let traversal = Traversal::new(attributes, [content.prior]);
    traversal.inspect(content.plan, |place, planned, [prior]| {
        if *planned == Value::Bool(true) && planned != prior {
            raised.insert(place.address());
        }
        descend_if(planned != prior)
    });
    raised
}
