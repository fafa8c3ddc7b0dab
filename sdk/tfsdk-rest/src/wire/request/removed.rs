//! What a body has for a removed attribute, variant or key.

use super::decision::{Transition, is_sendable};
use super::view::View;
use super::{Phase, encode};
use crate::declaration::{Attribute, Clear, Kind, Validator};
use crate::value::{decode_quietly, member};
use tfsdk::Value;
use tfsdk::value::json::Json;

/// The value that clears `attribute`; `None` if the body omits it.
pub(super) fn value(attribute: &Attribute, view: View) -> Option<Json> {
    let mut validators = attribute.validators.iter();
    let needs_elements = validators.any(|one| matches!(one, Validator::SizeAtLeast(1..)));
    match (attribute.clear, attribute.kind, view) {
        (Clear::Omit, ..) | (Clear::ByBody, _, View::Whole) => None,
        // Few documents allow a null array.
        (Clear::ByBody, Kind::List(_) | Kind::Set(_), View::Top) if !needs_elements => {
            Some(Json::Array(Vec::new()))
        }
        (Clear::Empty, Kind::List(_) | Kind::Set(_), _) => Some(Json::Array(Vec::new())),
        (Clear::Empty, Kind::Map(_) | Kind::Object(_), _) => Some(Json::object()),
        (Clear::Empty, Kind::String | Kind::Scalar(_), _) => Some(Json::from("")),
        _ => Some(Json::Null),
    }
}

/// The sendable members of the variants among `attributes` that the write drops.
pub(super) fn of_former_variants<'a>(
    attributes: impl IntoIterator<Item = &'a Attribute>,
    step: Transition<'_>,
) -> Vec<&'a Attribute> {
    let former = attributes.into_iter().filter(|one| {
        let is_object = one.is_form() && matches!(one.kind, Kind::Object(_));
        is_object && step.of(one.name).is_removal(one)
    });
    let members = former.flat_map(|variant| variant.kind.members());
    let sent = members.filter(|one| one.is_shown() && is_sendable(one, step.phase));
    sent.collect()
}

/// For a server that merges updates: the planned value, with null for each key of a map or a JSON document that it
/// lacks, and that the prior and the server's value both have.
pub(crate) fn with_nulls(kind: &Kind, values: [&Value; 3]) -> Value {
    match (kind, values) {
        (Kind::Object(attributes), [Value::Object(planned), ..]) => {
            let mut members = planned.clone();
            let is_sent = |one: &&Attribute| is_sendable(one, Phase::Update);
            for attribute in attributes.iter().filter(is_sent) {
                if let Some(own) = members.get_mut(attribute.name) {
                    let values = values.map(|value| member(value, attribute.name));
                    *own = with_nulls(&attribute.kind, values);
                }
            }
            Value::Object(members)
        }
        (Kind::Map(element), [Value::Map(planned), Value::Map(prior), Value::Map(stored)]) => {
            let mut members = planned.clone();
            for (key, prior) in prior {
                if let Some(stored) = stored.get(key).filter(|stored| !stored.is_null()) {
                    let member = members.entry(key.clone()).or_default();
                    *member = with_nulls(element, [member, prior, stored]);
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
