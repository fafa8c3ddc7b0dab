//! Hooks of `harbour_crane`: the API stores names with a prefix.

use crate::keys::crane::ID;
use tfsdk_rest::hooks::{AttributePlan, Json, Known, Object, Outcome, Outgoing, Value};

pub fn before_read(call: &mut Outgoing, known: Known<'_>) -> Outcome {
    call.query("crane", &known.prior.get(ID).known_or_default());
    Ok(())
}

pub fn encode_name(value: &mut Json) -> Outcome {
    *value = Json::from(format!("crane:{}", value.as_str().unwrap_or_default()));
    Ok(())
}

pub fn decode_name(value: &mut Json) -> Outcome {
    if let Some(name) = value.as_str().and_then(|name| name.strip_prefix("crane:")) {
        *value = Json::from(name.to_owned());
    }
    Ok(())
}

pub fn validate_boom_hoist_tonnes(value: &Value, _: Object<'_>) -> Outcome {
    match value.as_i64() {
        Some(1001..) => Err("A hoist lifts at most 1000 tonnes.".to_owned()),
        _ => Ok(()),
    }
}

/// Letter case is no change.
pub fn plan_boom_paint(plan: &mut AttributePlan<'_>) -> Outcome {
    let paints = plan.plan().as_str().zip(plan.prior().as_str());
    if paints.is_some_and(|(planned, prior)| planned.eq_ignore_ascii_case(prior)) {
        plan.keep_prior();
    }
    Ok(())
}
