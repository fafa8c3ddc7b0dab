//! Chooses the values that an update sends to clear removed arguments: null, an empty value, a default, or none.
//!
//! OpenAPI documents rarely say how a value is cleared. So the first request uses the likeliest way, and a second one
//! the other way if the server rejects the first or keeps the value. Neither sends a value that the plan did not show:
//! an empty value may stand for null, but 0 never does.
//!
//! ```text
//! note is removed    PUT {"name": "Tea"}                 the response still has the note
//!                    PUT {"name": "Tea", "note": ""}
//! ```
//!
//! | Question | Module |
//! | --- | --- |
//! | Which requests are tried, in which order? | `attempts` |
//! | Which value does each have for one removed argument? | `first_choice`, `second_choice`, and the `fallbacks` after a rejection. `choices` has their types |
//! | What is an argument's empty value? | `empty` |
//!
//! This file has the steps around those requests: [`mark`] finds the removals before them, [`null_members`] and
//! [`echoed_zeros`] serve further attempts, and [`without_removed`] keeps removed secrets out of the new state.

mod attempts;
mod choices;
mod empty;
mod fallbacks;
mod first_choice;
mod second_choice;

pub(crate) use attempts::Removal;
pub(super) use empty::tries_empty;

use super::memory::{Fact, Memory};
use super::visit::{Traversal, descend_if};
use crate::declaration::Attribute;
use crate::value::{is_zero_for, member, put};
use crate::wire::request::explicit_null;
use std::borrow::Cow;
use tfsdk::Value;

/// Sets to null each unknown value in `plan` that stands for a removed optional and computed argument. The plan leaves
/// such a value to the server, but a request needs null to clear it. The memory shows that the last apply configured
/// it.
pub(crate) fn mark(
    attributes: &'static [Attribute],
    memory: &Memory,
    prior: &Value,
    plan: &mut Value,
) {
    let traversal = Traversal::new(attributes, [prior]);
    traversal.visit(plan, |place, planned, _| {
        // Nothing is removed from a new element that takes the place of another.
        if planned.is_unknown()
            && !place.in_renamed_element
            && memory.has(&place.key, Fact::Configured)
        {
            *planned = Value::Null;
        }
        descend_if(memory.covers(&place.key) && !planned.is_wholly_known())
    });
}

/// `state` without the secrets and objects that `plan` removes. Their secrets must not be copied from `state` into the
/// new one. `prior` gives the elements their positions in the memory.
pub(crate) fn without_removed<'a>(
    attributes: &'static [Attribute],
    memory: &Memory,
    [prior, plan]: [&Value; 2],
    state: &'a Value,
) -> Cow<'a, Value> {
    if plan.is_wholly_known() || !memory.has_anywhere(Fact::Configured) {
        return Cow::Borrowed(state);
    }
    let mut state = state.clone();
    let traversal = Traversal::new(attributes, [prior, plan]);
    traversal.visit(&mut state, |place, value, [_, planned]| {
        let attribute = place.attribute;
        let may_have_secret =
            attribute.is_cleared_when_removed() || !attribute.kind.members().is_empty();
        if may_have_secret && planned.is_unknown() && memory.has(&place.key, Fact::Configured) {
            *value = Value::Null;
        }
        descend_if(!planned.is_wholly_known())
    });
    Cow::Owned(state)
}

/// Where `request` has an emptied object in place of one that `plan` removes, sets those members to null that a merging
/// server would otherwise keep.
pub(crate) fn null_members(
    attributes: &'static [Attribute],
    prior: &Value,
    plan: &Value,
    request: &mut Value,
) {
    let traversal = Traversal::new(attributes, [prior, plan]);
    traversal.visit(request, |place, sent, [prior, planned]| {
        let is_removed = planned.is_null() && !prior.is_null();
        if is_removed && sent.as_object().is_some() {
            for inner in place.attribute.kind.members() {
                // No state has a write-only value, so the server may have one.
                let was_set = inner.write_only || !is_zero_for(inner, member(prior, inner.name));
                if was_set && clears_nothing(inner, member(sent, inner.name)) {
                    put(sent, inner.name, explicit_null());
                }
            }
        }
        descend_if(sent != prior)
    });
}

/// Whether a server that merges keeps its value for `sent`: an omitted value, an empty document, or a map whose keys no
/// read shows.
fn clears_nothing(attribute: &Attribute, sent: &Value) -> bool {
    let is_unreturned_map = !attribute.returned && sent.as_map().is_some();
    sent.is_null() || sent.as_str() == Some("{}") || is_unreturned_map
}
