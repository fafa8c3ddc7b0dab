//! Keeps plans from changing values that Terraform has found on the server, and that nobody has asked it to manage.
//!
//! ```text
//! after an     the server has, unconfigured    the memory records it as
//! import       enabled = true                  the default, so that no plan turns it off
//! adoption     colour = "blue"                 filled in, and the state has null
//! upgrade      a value for a new argument      filled in, or the default if one is enforced
//! ```
//!
//! A *reset* argument returns to its default when it is not configured, and is *enforced* if every plan does that. So
//! these functions either record the server's value as the default, or hide it: the state gets null, and the memory the
//! value.

use crate::convergence::memory::{Fact, Memory};
use crate::convergence::visit::{Then, Traversal, descend_if};
use crate::declaration::{Attribute, Presence, Resource};
use tfsdk::Value;

/// Records an imported value as the argument's default, so that plans do not reset it while it is not configured. That
/// is done where the mapping asks for it, and for a boolean without a documented default that the server may have
/// turned on: one that is declared so, or any of a singleton, which Terraform never creates.
pub(crate) fn record_imported_defaults(
    resource: &Resource,
    is_singleton: bool,
    memory: &mut Memory,
    state: &Value,
) {
    let traversal = Traversal::new(resource.attributes, [state]);
    traversal.inspect(state, |place, value, _| {
        let attribute = place.attribute;
        let is_flag_without_default =
            matches!(value, Value::Bool(_)) && attribute.server_default().is_none();
        let may_be_default =
            is_flag_without_default && (is_singleton || attribute.is_possibly_true_by_default());
        let is_declared_kept =
            attribute.is_kept_after_import() && !value.is_null() && !place.holds_secret();
        let would_be_reset = attribute.is_reset()
            && attribute.presence == Presence::OptionalComputed
            && !memory.has(&place.key, Fact::Default);
        if would_be_reset && (may_be_default || is_declared_kept) {
            memory.set(&place.key, Fact::Default, value);
        }
        descend_if(attribute.is_argument())
    });
}

/// Moves the values of an adopted object that `plan` lacks from `state` to a new memory: the plan to create the object
/// did not show their removal.
pub(crate) fn hide_unconfigured(
    attributes: &'static [Attribute],
    plan: &Value,
    state: &mut Value,
) -> Memory {
    let mut memory = Memory::default();
    let stored = state.clone();
    let traversal = Traversal::new(attributes, [&stored, plan]);
    traversal.visit(state, |place, value, [_, planned]| {
        if place.attribute.is_reset() && planned.is_null() && !value.is_null() {
            memory.hide(place, value);
        }
        descend_if(planned.as_object().is_some())
    });
    memory
}

/// Keeps plans from changing the arguments at `added`, which the provider version that wrote `prior` did not have.
pub(crate) fn hide_added(
    attributes: &'static [Attribute],
    added: &[String],
    memory: &mut Memory,
    prior: &Value,
    state: &mut Value,
) {
    let traversal = Traversal::new(attributes, [prior]);
    traversal.visit(state, |place, value, [prior]| {
        let attribute = place.attribute;
        if !attribute.is_argument() {
            return Then::Skip;
        }
        // An older argument may have new members.
        if value.is_null() || !added.contains(&place.address()) {
            return descend_if(!prior.is_null());
        }
        let is_planned_null =
            attribute.presence == Presence::Optional && attribute.provider_default().is_none();
        // A plan would show the value as removed. A variant of a `oneOf` stays, since it says what the object is.
        if is_planned_null && !attribute.is_form() {
            memory.hide(place, value);
        } else if attribute.is_enforced() && !place.holds_secret() {
            memory.set(&place.key, Fact::Default, value);
        }
        Then::Skip
    });
}
