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

/// The variants among `attributes` that the write drops, also inside a variant that stays, with their prior values.
fn former_variants<'a, 'v>(
    attributes: impl IntoIterator<Item = &'a Attribute>,
    step: Transition<'v>,
) -> Vec<(&'a Attribute, &'v Value)> {
    let mut former = Vec::new();
    for variant in attributes.into_iter().filter(|one| one.is_form()) {
        let part = step.of(variant.name);
        if part.is_removal(variant) {
            former.push((variant, part.prior));
        } else if !variant.whole && part.wanted.as_object().is_some() {
            former.extend(former_variants(variant.kind.members(), part));
        }
    }
    former
}

/// The sendable members of the variants among `attributes` that the write drops.
pub(super) fn of_former_variants<'a>(
    attributes: impl IntoIterator<Item = &'a Attribute>,
    step: Transition<'_>,
) -> Vec<&'a Attribute> {
    let mut sent = Vec::new();
    for (variant, prior) in former_variants(attributes, step) {
        if matches!(variant.kind, Kind::Object(_)) {
            let members = variant.kind.members();
            let own = members.iter().filter(|one| !one.is_form());
            sent.extend(own.filter(|one| one.is_shown() && is_sendable(one, step.phase)));
            sent.extend(of_former_variants(
                members,
                step.between(&Value::Null, prior),
            ));
        }
    }
    sent
}

/// The JSON of each variant among `attributes` that the write drops, with its discriminator.
pub(super) fn former_json<'a>(
    attributes: impl IntoIterator<Item = &'a Attribute>,
    step: Transition<'_>,
) -> impl Iterator<Item = Json> {
    let former = former_variants(attributes, step).into_iter();
    former.filter_map(move |(variant, prior)| encode::json(&variant.kind, prior, step.phase).ok())
}

/// Adds null to the partial body `json` for what is left of a `former` variant: its discriminator and, where the server
/// merges, the members of a property that the new variant has too.
pub(super) fn clear_former(json: &mut Json, former: &Json, view: View) {
    if view == View::Merge {
        add_nulls(json, former, former);
    } else if let (Json::Object(members), Json::Object(former)) = (json, former) {
        for name in former.keys() {
            members.entry(name.clone()).or_default();
        }
    }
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
                    let [planned, prior, stored] =
                        values.map(|value| member(value, attribute.name));
                    // The prior value of a write-only twin is known only from the server.
                    let is_withheld = attribute.has_twin() && prior.is_unknown();
                    let prior = if is_withheld { stored } else { prior };
                    *own = with_nulls(&attribute.kind, [planned, prior, stored]);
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
