//! Removes from a plan the attributes that belong to another variant of a discriminated `oneOf` than the planned one.

use crate::declaration::{Attribute, Kind, Validator};
use crate::schema::is_valid;
use crate::value::member;
use crate::wire::request::is_of_another_variant;
use tfsdk::Value;

/// Nulls the unconfigured attributes of other variants in `plan`, which would keep their prior values and be sent.
pub(crate) fn drop_other_variants(attributes: &[Attribute], config: &Value, plan: &mut Value) {
    let others = attributes
        .iter()
        .filter(|one| is_of_another_variant(one, plan) && has_known_variant(attributes, one, plan));
    let others = Vec::from_iter(others.map(|one| one.name));
    let Some(members) = plan.as_object_mut() else {
        return;
    };
    for attribute in attributes {
        let configured = config.attribute(attribute.name).unwrap_or(&Value::Null);
        let Some(planned) = members.get_mut(attribute.name) else {
            continue;
        };
        if others.contains(&attribute.name) && configured.is_null() {
            *planned = Value::Null;
        } else {
            drop_in_nested(&attribute.kind, configured, planned);
        }
    }
}

fn drop_in_nested(kind: &Kind, config: &Value, plan: &mut Value) {
    match (kind, config, plan) {
        (Kind::Object(attributes), config @ Value::Object(_), plan @ Value::Object(_)) => {
            drop_other_variants(attributes, config, plan);
        }
        (Kind::List(element), Value::List(configs), Value::List(plans)) => {
            for (config, plan) in configs.iter().zip(plans) {
                drop_in_nested(element, config, plan);
            }
        }
        (Kind::Map(element), Value::Map(configs), Value::Map(plans)) => {
            for (key, plan) in plans {
                drop_in_nested(element, configs.get(key).unwrap_or(&Value::Null), plan);
            }
        }
        _ => {}
    }
}

/// Whether the planned discriminator value is a documented one. An undocumented variant may have any attribute.
fn has_known_variant(siblings: &[Attribute], attribute: &Attribute, plan: &Value) -> bool {
    attribute.validators.iter().all(|rule| match rule {
        Validator::OnlyWith(name, _) => (siblings.iter().filter(|one| one.name == *name))
            .all(|discriminator| is_valid(discriminator, member(plan, name))),
        _ => true,
    })
}
