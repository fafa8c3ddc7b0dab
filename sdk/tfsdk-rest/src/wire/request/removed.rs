//! Adds a null for each key that was removed from a map or from free-form JSON, for servers that merge updates.

use super::{Phase, encode};
use crate::declaration::{Attribute, Equality, Kind};
use crate::value::decode_quietly;
use tfsdk::Value;
use tfsdk::value::json::Json;

/// The planned value, with null for each key that it lacks and the prior and the server's value both have.
pub(crate) fn with_nulls(attribute: &Attribute, values: [&Value; 3]) -> Value {
    // After an import, the state of a subset also has keys that Terraform does not manage.
    if attribute.sameness() == Equality::Subset {
        return values[0].clone();
    }
    of_kind(&attribute.kind, values)
}

fn of_kind(kind: &Kind, values: [&Value; 3]) -> Value {
    match (kind, values) {
        (Kind::Object(attributes), [Value::Object(planned), ..]) => {
            let mut members = planned.clone();
            for attribute in attributes
                .iter()
                .filter(|one| encode::is_sendable(one, Phase::Update))
            {
                if let Some(member) = members.get_mut(attribute.name) {
                    let own =
                        values.map(|value| value.attribute(attribute.name).unwrap_or(&Value::Null));
                    *member = with_nulls(attribute, own);
                }
            }
            Value::Object(members)
        }
        (Kind::Map(element), [Value::Map(planned), Value::Map(prior), Value::Map(stored)]) => {
            let mut members = planned.clone();
            for (key, prior) in prior {
                if let Some(stored) = stored.get(key).filter(|stored| !stored.is_null()) {
                    let member = members.entry(key.clone()).or_default();
                    *member = of_kind(element, [member, prior, stored]);
                }
            }
            Value::Map(members)
        }
        (Kind::Json | Kind::Dynamic, [planned, ..]) => {
            if let [Ok(mut json), Ok(prior), Ok(stored)] =
                values.map(|value| encode::json(kind, value, Phase::Update))
                && add_nulls(&mut json, &prior, &stored)
            {
                return decode_quietly(kind, &json);
            }
            planned.clone()
        }
        (_, [planned, ..]) => planned.clone(),
    }
}

/// Adds null to `planned` for each key that only `prior` and `stored` have. Returns whether there was any.
pub(super) fn add_nulls(planned: &mut Json, prior: &Json, stored: &Json) -> bool {
    let (Json::Object(planned), Json::Object(prior)) = (planned, prior) else {
        return false;
    };
    let mut added = false;
    for (key, prior) in prior {
        if let Some(stored) = stored.get(key).filter(|stored| !stored.is_null()) {
            added |= !planned.contains_key(key);
            added |= add_nulls(planned.entry(key.clone()).or_default(), prior, stored);
        }
    }
    added
}
