//! Encodes the values of a write as the JSON of a request body, in one [`View`].

use super::decision::{Transition, is_explicit_null, is_of_another_variant, is_sendable};
use super::view::View;
use super::{Phase, removed};
use crate::declaration::{Attribute, Clear, Equality, Kind};
use crate::failure::Failure;
use crate::value::{configured, pointer, projection, untyped, wire_form, withheld};
use tfsdk::Value;
use tfsdk::value::json::Json;

/// The JSON object of `attributes`. It has those in `repeated` even if they are unchanged or computed.
pub(super) fn object<'a>(
    attributes: impl IntoIterator<Item = &'a Attribute> + Clone,
    step: Transition<'_>,
    view: View,
    repeated: &[&str],
) -> Result<Json, Failure> {
    let mut json = Json::object();
    // Clear the former variant first: the new one may have the same properties.
    for property in removed::of_former_variants(attributes.clone(), step) {
        if view != View::Whole {
            let cleared = removed::value(property, View::Merge).unwrap_or_default();
            put(&mut json, property, cleared);
        }
    }
    for attribute in attributes.clone() {
        let (part, is_repeated) = (step.of(attribute.name), repeated.contains(&attribute.name));
        let is_unchosen = attribute.is_form() && part.wanted.is_null();
        if is_unchosen || withheld::is_unavailable(attribute, step.wanted) {
            continue;
        }
        let is_sent = is_sendable(attribute, step.phase);
        let found = if view != View::Whole && is_sent && part.effect(attribute).is_change() {
            member(attribute, part, view)?.or_else(|| removed::value(attribute, view))
        } else if part.wanted.is_null() && is_of_another_variant(attribute, step.wanted) {
            member(attribute, part, view)?.filter(|_| is_sent && view == View::Whole)
        } else if is_repeated || is_sent && view == View::Whole {
            let part = if is_repeated { part.known() } else { part };
            defaulted(attribute, part, View::Whole)?
        } else {
            None
        };
        if let Some(found) = found {
            put(&mut json, attribute, found);
        }
    }
    if view != View::Whole {
        for former in removed::former_json(attributes.clone(), step) {
            removed::clear_former(&mut json, &former, view);
        }
        if json.as_object().is_some_and(|all| !all.is_empty()) {
            complete_variant(&mut json, attributes, step, view)?;
        }
    }
    Ok(json)
}

/// Adds to a partial body the constants of its variant, by which the server picks the schema. The members of a variant
/// are properties of the object itself, so the removed ones are cleared like those.
fn complete_variant<'a>(
    json: &mut Json,
    attributes: impl IntoIterator<Item = &'a Attribute>,
    step: Transition<'_>,
    view: View,
) -> Result<(), Failure> {
    for variant in attributes {
        let (members, step) = (variant.kind.members(), step.of(variant.name));
        let is_chosen = variant.is_form() && !variant.whole && step.wanted.as_object().is_some();
        if !is_chosen || !is_sendable(variant, step.phase) {
            continue;
        }
        for one in members
            .iter()
            .filter(|one| !one.inline && is_sendable(one, step.phase))
        {
            let part = step.of(one.name);
            let found = if !one.is_shown() {
                defaulted(one, part, View::Whole)?
            } else if view == View::Top && part.is_removal(one) {
                removed::value(one, view)
            } else {
                None
            };
            if let Some(found) = found
                && json
                    .pointer(&pointer::in_request(one))
                    .is_none_or(Json::is_null)
            {
                put(json, one, found);
            }
        }
        complete_variant(json, members, step, view)?;
    }
    Ok(())
}

/// Inserts `member`, the JSON of `attribute`, into that of its parent object.
pub(super) fn put(object: &mut Json, attribute: &Attribute, member: Json) {
    match member {
        Json::Object(members) if attribute.inline && !attribute.whole => {
            for (name, member) in members {
                object.insert(&pointer::of(&name), member);
            }
        }
        member if attribute.whole => *object = member,
        _ if attribute.inline => {}
        member => {
            let member = projection::written(attribute, member);
            pointer::insert(object, &pointer::in_request(attribute), member, true);
        }
    }
}

/// Like [`member`], with the declaration's value for a constant or a default, which a plan may lack.
pub(super) fn defaulted(
    attribute: &Attribute,
    step: Transition<'_>,
    view: View,
) -> Result<Option<Json>, Failure> {
    if !step.wanted.is_null() || is_explicit_null(step.wanted) {
        return member(attribute, step, view);
    }
    let default = configured(attribute, &Value::Null);
    member(attribute, step.between(&default, step.prior), view)
}

/// The JSON of one attribute; `None` if the body omits it.
pub(super) fn member(
    attribute: &Attribute,
    step: Transition<'_>,
    view: View,
) -> Result<Option<Json>, Failure> {
    let value = step.wanted;
    if is_explicit_null(value) && attribute.write_only && attribute.clear == Clear::Empty {
        return Ok(removed::value(attribute, view));
    }
    if is_explicit_null(value) {
        return Ok(Some(Json::Null));
    }
    if step.is_removal(attribute) {
        return Ok(removed::value(attribute, view));
    }
    if value.is_null() || value.is_unknown() {
        // In an update, null would clear a value that only the API knows.
        let kept = step.phase == Phase::Update && (value.is_unknown() || attribute.write_only);
        return Ok((attribute.clear == Clear::AlwaysNull && !kept).then_some(Json::Null));
    }
    inside(&attribute.kind, step, view == View::Merge)
        .map(|json| wire_form::encode(attribute, json))
        .map_err(|what| {
            Failure::new(format!("The value of `{}` {what}.", attribute.name))
                .or_advise("Correct it in the configuration.")
        })
}

/// The JSON of `value`; the error completes the sentence "the value …".
pub(super) fn json(kind: &Kind, value: &Value, phase: Phase) -> Result<Json, String> {
    let step = Transition {
        phase,
        wanted: value,
        prior: &Value::Null,
    };
    inside(kind, step, false)
}

/// The JSON of a known `value` in an update.
pub(crate) fn encoded(kind: &Kind, value: &Value) -> Option<Json> {
    json(kind, value, Phase::Update).ok()
}

/// The whole wanted value or, if it `is_merged` into the prior one, the merge patch (RFC 7396) between both.
fn inside(kind: &Kind, step: Transition<'_>, is_merged: bool) -> Result<Json, String> {
    let is_merged = is_merged && !step.prior.is_null();
    let mut json = match (kind, step.wanted.undynamic()) {
        (_, Value::Null) => Json::Null,
        (_, Value::Unknown(_)) => return Err("is not known yet".to_owned()),
        (Kind::Json, Value::String(text)) => {
            Json::parse(text).map_err(|error| format!("is {error}"))?
        }
        (Kind::Scalar(of), Value::String(text)) => untyped::scalar(*of, text)?,
        (Kind::Dynamic, value) => untyped::json(value)?,
        (Kind::List(element), Value::List(_)) | (Kind::Set(element), Value::Set(_)) => {
            let all = step.elements(element).into_iter();
            let all = all.map(|one| inside(element, one, false));
            Json::Array(all.collect::<Result<_, _>>()?)
        }
        (Kind::Map(element), Value::Map(wanted)) => {
            let prior = step.prior.as_map().filter(|_| is_merged).into_iter();
            let gone = prior
                .flatten()
                .filter(|(key, _)| !wanted.contains_key(*key));
            let is_whole = !is_merged || step.prior.is_unknown();
            let entries = (wanted.iter())
                .filter(|(key, _)| is_whole || step.of(key).differs(element, Equality::Exact));
            let entry = |(key, _): (&String, _)| {
                Ok((key.clone(), inside(element, step.of(key), is_merged)?))
            };
            gone.chain(entries)
                .map(entry)
                .collect::<Result<_, String>>()?
        }
        (Kind::Object(members), Value::Object(_)) => {
            let view = if is_merged { View::Merge } else { View::Whole };
            let invalid =
                |failure: Failure| format!("is invalid: {}", failure.cause().trim_end_matches('.'));
            object(*members, step, view, &[]).map_err(invalid)?
        }
        (_, Value::String(text)) => Json::String(text.clone()),
        (_, Value::Number(number)) => Json::Number(number.clone()),
        (_, Value::Bool(value)) => Json::Bool(*value),
        (_, value) => return Err(format!("has the wrong type: {}", value_kind(value))),
    };
    if is_merged && matches!(kind, Kind::Json | Kind::Dynamic) {
        let prior = self::json(kind, step.prior, step.phase).unwrap_or_default();
        removed::add_nulls(&mut json, &prior, &prior);
    }
    Ok(json)
}

fn value_kind(value: &Value) -> &'static str {
    match value {
        Value::List(_) => "it is a list",
        Value::Set(_) => "it is a set",
        Value::Map(_) => "it is a map",
        Value::Object(_) => "it is an object",
        _ => "it is a scalar",
    }
}
