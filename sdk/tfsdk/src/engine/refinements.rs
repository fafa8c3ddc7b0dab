//! Attaches refinements (not null, known prefix) to the unknown values of a plan, so that Terraform can evaluate
//! expressions such as `id == null` while it plans.

use super::{pairing, tree};
use crate::Value;
use crate::schema::Attribute;
use crate::schema::members::{Member, Members, Nesting};
use crate::value::Refinement;
use tfsdk_conventions::collections::IntoMap;

/// The planned value for an unknown config value.
pub(super) fn configured(attribute: Option<&Attribute>, config: &Value) -> Value {
    match config {
        // If it turns out null, a default or a computed value takes its place.
        Value::Unknown(known)
            if !known.not_null && attribute.is_some_and(Attribute::is_computed) =>
        {
            Value::unknown()
        }
        // Apply may keep a semantically equal prior value, so only `not_null` still holds.
        Value::Unknown(known) if attribute.is_some_and(|a| a.equality.is_some()) => {
            Value::from(Refinement {
                not_null: known.not_null,
                ..Refinement::default()
            })
        }
        config => config.clone(),
    }
}

/// Adds the refinements of the schema and the config to each unknown value, including those set by `modify_plan`.
pub(super) fn refine(members: Members<'_>, config: &Value, plan: Value) -> Value {
    if plan.is_wholly_known() || config.is_unknown() {
        return plan;
    }
    let Value::Object(mut object) = plan else {
        return plan;
    };
    for (name, member) in members.iter() {
        if let Some(value) = object.get_mut(name) {
            let config = tree::member(config, name);
            *value = refine_member(member, config, std::mem::take(value));
        }
    }
    Value::Object(object)
}

fn refine_member(member: Member<'_>, config: &Value, plan: Value) -> Value {
    let attribute = member.attribute();
    if let Value::Unknown(own) = &plan {
        let promised = match (attribute, config) {
            (_, Value::Unknown(_)) => configured(attribute, config),
            (Some(attribute), _) if attribute.is_computed() => tree::unknown_for(attribute),
            _ => return plan,
        };
        return match &promised {
            Value::Unknown(promised) => Value::from(own.merge(promised)),
            _ => plan,
        };
    }
    let Some((nesting, inside)) = member.nested() else {
        return plan;
    };
    match (nesting, plan) {
        (Nesting::Single | Nesting::Group, plan) => refine(inside, config, plan),
        (_, Value::Map(entries)) => {
            let configured = tree::entries(config);
            let refined = entries.into_iter().map(|(key, plan)| {
                let config = configured.and_then(|entries| entries.get(&key));
                let plan = refine(inside, config.unwrap_or(&tree::NULL), plan);
                (key, plan)
            });
            Value::Map(refined.into_map())
        }
        (_, Value::List(elements)) => {
            let config = tree::elements(config);
            let refined = elements.into_iter().enumerate().map(|(place, plan)| {
                refine(inside, config.get(place).unwrap_or(&tree::NULL), plan)
            });
            Value::List(refined.collect())
        }
        (_, Value::Set(elements)) => {
            let config = tree::elements(config);
            let mut of_plan = vec![None; elements.len()];
            let found = pairing::of_planned(inside, member.keys(), config, &elements);
            for (config, found) in config.iter().zip(found) {
                if let Some(place) = found {
                    of_plan[place] = Some(config);
                }
            }
            let refined = elements.into_iter().zip(of_plan);
            Value::set(refined.map(|(plan, config)| match config {
                Some(config) => refine(inside, config, plan),
                None => plan,
            }))
        }
        (_, plan) => plan,
    }
}
