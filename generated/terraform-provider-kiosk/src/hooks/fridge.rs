//! Hooks of `kiosk_fridge`. This file is yours: `gen provider` wrote it once and never touches it again.
//!
//! `crate::keys::fridge` has the keys of the attributes.

use tfsdk_rest::hooks::{AttributePlan, Known, Object, Outcome, Outgoing, Value};

/// Before objects are listed.
pub fn before_list(call: &mut Outgoing, known: Known<'_>) -> Outcome {
    let _ = (call, known);
    Ok(())
}

/// The API reserves the name `door`.
pub fn validate_compartments_name(value: &Value, _: Object<'_>) -> Outcome {
    match value.as_str() {
        Some("door") => Err("The door is not a compartment. Choose another name.".to_owned()),
        _ => Ok(()),
    }
}

/// A fridge cannot leave the `lab` domain.
pub fn plan_hostname(plan: &mut AttributePlan<'_>) -> Outcome {
    let is_in_lab = |name: &Value| name.as_str().is_some_and(|name| name.ends_with(".lab"));
    if is_in_lab(plan.prior()) && !is_in_lab(plan.plan()) {
        plan.replace();
    }
    Ok(())
}
