//! Computes the JSON of a partial update: the attributes that differ from the prior state, and values that clear the
//! removed ones.

use super::{Phase, Transition, cleared, encode, removed};
use crate::declaration::{Attribute, Equality, Kind};
use crate::failure::Failure;
use crate::value::changes::value_changed;
use crate::value::{changed, wire_form};
use tfsdk::Value;
use tfsdk::value::json::Json;

/// Whether only top-level attributes are compared, or also their members.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Depth {
    Top,
    Every,
}

/// The attributes that a partial update sends.
pub(super) fn changing<'a>(
    attributes: &'a [Attribute],
    step: Transition<'_>,
) -> Vec<&'a Attribute> {
    let changing = attributes.iter().filter(|attribute| {
        let part = step.of(attribute.name);
        let secret = attribute.write_only && !part.wanted.is_null();
        let differs = changed(attribute, part.wanted, part.prior)
            && !cleared::is_silent(attribute, part.wanted);
        encode::is_sendable(attribute, step.phase) && (secret || differs)
    });
    changing.collect()
}

pub(super) fn changes(
    attributes: &[Attribute],
    step: Transition<'_>,
    depth: Depth,
) -> Result<Json, Failure> {
    // Clear the former variant first: the new one may have the same properties.
    let mut json = cleared_variants(attributes, step);
    for (attribute, value) in changed_members(attributes, step, depth)? {
        if let Some(value) = value.or_else(|| cleared::partial(attribute)) {
            encode::put(&mut json, attribute, value);
        }
    }
    Ok(json)
}

/// A body with null for each property of the variants that the plan drops.
fn cleared_variants(attributes: &[Attribute], step: Transition<'_>) -> Json {
    let mut json = Json::object();
    for form in attributes.iter().filter(|attribute| attribute.is_form()) {
        let part = step.of(form.name);
        if part.wanted.is_null() && !part.prior.is_null() {
            clear_variant(form, step.phase, &mut json);
        }
    }
    json
}

/// The attributes that change, with what is sent for each; `None` for one that was removed.
pub(super) fn changed_members<'a>(
    attributes: &'a [Attribute],
    step: Transition<'_>,
    depth: Depth,
) -> Result<Vec<(&'a Attribute, Option<Json>)>, Failure> {
    let mut members = Vec::new();
    for attribute in attributes {
        if !encode::is_sendable(attribute, step.phase) {
            continue;
        }
        let part = step.of(attribute.name);
        if attribute.write_only {
            let member = encode::member(attribute, part.wanted, step.phase)?;
            members.extend(member.map(|member| (attribute, Some(member))));
            continue;
        }
        if !changed(attribute, part.wanted, part.prior)
            || cleared::is_silent(attribute, part.wanted)
        {
            continue;
        }
        if depth == Depth::Every && part.wanted.is_null() {
            // The rule of merge patches is null, for lists too.
            let cleared = cleared::full(attribute).unwrap_or(Json::Null);
            members.push((attribute, Some(cleared)));
        } else if depth == Depth::Every {
            let member = merge(&attribute.kind, attribute.sameness(), part).map_err(|failure| {
                Failure::new(format!("The value of `{}`: {failure}", attribute.name))
            })?;
            members.push((attribute, wire_form::encode(attribute, member)));
        } else {
            let mut member = encode::member(attribute, part.wanted, step.phase)?;
            if let Some(member) = &mut member {
                cleared::complete_inside(member, &attribute.kind, part);
            }
            members.push((attribute, member));
        }
    }
    Ok(members)
}

/// Adds a clearing value to `json` for each property of the variant `form`.
fn clear_variant(form: &Attribute, phase: Phase, json: &mut Json) {
    let Kind::Object(members) = form.kind else {
        return;
    };
    for member in members.iter().filter(|member| member.is_shown()) {
        if encode::is_sendable(member, phase) {
            let cleared = cleared::partial(member).unwrap_or(Json::Null);
            encode::put(json, member, cleared);
        }
    }
}

/// The merge patch (RFC 7396) that turns the prior value into the wanted one.
fn merge(kind: &Kind, equality: Equality, step: Transition<'_>) -> Result<Json, Failure> {
    match (kind, step.wanted, step.prior) {
        (Kind::Object(attributes), Value::Object(_), Value::Object(_)) => {
            changes(attributes, step, Depth::Every)
        }
        (Kind::Map(element), Value::Map(wanted), Value::Map(prior)) => {
            let removed = prior.keys().filter(|key| !wanted.contains_key(*key));
            let mut json: Vec<(&String, Json)> = removed.map(|key| (key, Json::Null)).collect();
            for (key, value) in wanted {
                let before = prior.get(key).unwrap_or(&Value::Null);
                if value_changed(element, Equality::Exact, value, before) {
                    let part = Transition {
                        wanted: value,
                        prior: before,
                        ..step
                    };
                    json.push((key, merge(element, equality, part)?));
                }
            }
            Ok(json.into_iter().collect())
        }
        (Kind::Json | Kind::Dynamic, wanted, prior) if equality != Equality::Subset => {
            let mut json = encode::json(kind, wanted, step.phase).map_err(Failure::new)?;
            let prior = encode::json(kind, prior, step.phase).unwrap_or_default();
            removed::add_nulls(&mut json, &prior, &prior);
            Ok(json)
        }
        (kind, value, _) => encode::json(kind, value, step.phase).map_err(Failure::new),
    }
}
