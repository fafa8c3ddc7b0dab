//! Replaces the unknown values of a plan where no read can, because a state must have none. No IO.
//!
//! If an update fails, a planned `updated_at = (known after apply)` gets its prior value.

use crate::convergence::{Against, compare};
use crate::declaration::{Attribute, Resource};
use crate::value::{member, put};
use tfsdk::Value;

/// The plan, with prior values in place of unknown ones.
pub(crate) fn plan_or_prior(
    attributes: &'static [Attribute],
    plan: &Value,
    prior: &Value,
) -> Value {
    let mut state = plan.clone();
    fill_unknown(&mut state, prior);
    // Values may still be unknown, also nested ones. A comparison never returns such a value, so one of the state with
    // itself removes them.
    let stored = state.clone();
    compare(attributes, &state, &stored, Against::Plan).value
}

/// Gives each unknown attribute of `object` its value in `known`, unless that is null.
pub(crate) fn fill_unknown(object: &mut Value, known: &Value) {
    for (name, member) in object.as_object_mut().into_iter().flatten() {
        let value = known.attribute(name).unwrap_or(&Value::Null);
        if member.is_unknown() && !value.is_null() {
            *member = value.clone();
        }
    }
}

/// The plan, with the values of `known` for the unknown attributes that no read returns.
pub(crate) fn fill_unreturned(
    declaration: &'static Resource,
    plan: &Value,
    known: &Value,
) -> Value {
    let mut plan = plan.clone();
    for attribute in declaration
        .attributes
        .iter()
        .filter(|attribute| !attribute.returned)
    {
        let is_unknown = member(&plan, attribute.name).is_unknown();
        if is_unknown && let Some(value) = known.attribute(attribute.name) {
            put(&mut plan, attribute.name, value.clone());
        }
    }
    plan
}
