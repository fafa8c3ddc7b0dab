//! The values to send: the plan, with the configuration's write-only values.

use super::encode::{is_explicit_null, write_only_inside};
use crate::declaration::{Attribute, Kind};
use crate::value::configured;
use tfsdk::Value;
use tfsdk::collect::IntoMap as _;

/// The plan with the configuration's write-only values, which plans never have. Unknown values stay unknown.
pub(crate) fn wanted(attributes: &[Attribute], config: &Value, plan: &Value) -> Value {
    Value::object(attributes.iter().map(|attribute| {
        let planned = plan.attribute(attribute.name).unwrap_or(&Value::Null);
        let configured = configured(attribute, config);
        let value = if attribute.write_only {
            configured.into_owned()
        } else if planned.is_null() && !is_explicit_null(planned) {
            config
                .attribute(attribute.name)
                .cloned()
                .unwrap_or_default()
        } else if planned.is_unknown() {
            match configured.is_null() {
                true => planned.clone(),
                false => configured.into_owned(),
            }
        } else {
            completed(&attribute.kind, &configured, planned)
        };
        (attribute.name, value)
    }))
}

/// A planned value with the write-only ones inside. Sets cannot hold any.
fn completed(kind: &Kind, config: &Value, plan: &Value) -> Value {
    if !write_only_inside(kind) {
        return plan.clone();
    }
    match (kind, config, plan) {
        (Kind::Object(attributes), Value::Object(_), Value::Object(_)) => {
            wanted(attributes, config, plan)
        }
        (Kind::List(element), Value::List(configs), Value::List(plans))
            if configs.len() == plans.len() =>
        {
            let both = configs.iter().zip(plans);
            Value::list(both.map(|(config, plan)| completed(element, config, plan)))
        }
        (Kind::Map(element), Value::Map(configs), Value::Map(plans)) => {
            let completed = |(key, plan): (&String, &Value)| {
                let config = configs.get(key).unwrap_or(&Value::Null);
                (key.clone(), completed(element, config, plan))
            };
            Value::Map(plans.iter().map(completed).into_map())
        }
        _ => plan.clone(),
    }
}
