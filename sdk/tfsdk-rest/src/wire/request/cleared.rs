//! Chooses the JSON that a body has for an attribute that was removed from the configuration.

use super::{Transition, encode};
use crate::declaration::{Attribute, Clear, Kind, Validator};
use crate::value::pair;
use tfsdk::Value;
use tfsdk::value::json::Json;

/// The value in a partial body, if any. Few documents allow a null array, so it is `[]` unless it needs elements.
pub(super) fn partial(attribute: &Attribute) -> Option<Json> {
    let needs_elements = attribute
        .validators
        .iter()
        .any(|validator| matches!(validator, Validator::SizeAtLeast(least) if *least > 0));
    match (attribute.clear, &attribute.kind) {
        (Clear::ByBody, Kind::List(_) | Kind::Set(_)) if !needs_elements => {
            Some(Json::Array(Vec::new()))
        }
        (Clear::ByBody, _) => Some(Json::Null),
        _ => full(attribute),
    }
}

/// The value in a full body, which omits the attribute unless the declaration says otherwise.
pub(super) fn full(attribute: &Attribute) -> Option<Json> {
    match (attribute.clear, &attribute.kind) {
        (Clear::ByBody | Clear::Omit, _) => None,
        (Clear::Null | Clear::AlwaysNull, _) => Some(Json::Null),
        (Clear::Empty, Kind::List(_) | Kind::Set(_)) => Some(Json::Array(Vec::new())),
        (Clear::Empty, Kind::Map(_) | Kind::Object(_)) => Some(Json::object()),
        (Clear::Empty, Kind::String | Kind::Scalar(_)) => Some(Json::from("")),
        (Clear::Empty, _) => Some(Json::Null),
    }
}

/// Whether removing the attribute sends nothing.
pub(crate) fn is_silent(attribute: &Attribute, wanted: &Value) -> bool {
    wanted.is_null() && attribute.clear == Clear::Omit
}

/// Adds the clearing values of removed attributes to the full body `object`, at every depth.
pub(super) fn complete(object: &mut Json, attributes: &[Attribute], step: Transition<'_>) {
    for attribute in attributes {
        let part = step.of(attribute.name);
        if !encode::is_sendable(attribute, step.phase) || part.prior.is_null() {
            continue;
        }
        if part.wanted.is_null() {
            if let Some(cleared) = full(attribute) {
                encode::put(object, attribute, cleared);
            }
        } else if let Some(inner) =
            object.pointer_mut(&crate::value::pointer::in_request(attribute))
        {
            complete_inside(inner, &attribute.kind, part);
        }
    }
}

/// Like [`complete`], for the objects inside a value that is sent whole.
pub(super) fn complete_inside(json: &mut Json, kind: &Kind, step: Transition<'_>) {
    match (kind, json, step.wanted, step.prior) {
        (_, _, wanted, prior) if wanted == prior => {}
        (Kind::Object(members), json @ Json::Object(_), Value::Object(_), _) => {
            complete(json, members, step)
        }
        (Kind::Map(element), Json::Object(entries), Value::Map(wanted), Value::Map(prior)) => {
            for (key, entry) in entries {
                if let Some((wanted, prior)) = wanted.get(key).zip(prior.get(key)) {
                    complete_inside(
                        entry,
                        element,
                        Transition {
                            wanted,
                            prior,
                            ..step
                        },
                    );
                }
            }
        }
        (
            Kind::List(element @ Kind::Object(_)) | Kind::Set(element @ Kind::Object(_)),
            Json::Array(all),
            Value::List(wanted) | Value::Set(wanted),
            Value::List(prior) | Value::Set(prior),
        ) => {
            for ((json, wanted), partner) in all.iter_mut().zip(wanted).zip(pair(wanted, prior)) {
                if let Some(at) = partner {
                    complete_inside(
                        json,
                        element,
                        Transition {
                            wanted,
                            prior: &prior[at],
                            ..step
                        },
                    );
                }
            }
        }
        _ => {}
    }
}
