//! Builds the body of a request: the [`View`] of a [`Decision`] in its template, envelope and encoding.

use super::decision::Decision;
use super::exclusive::without_rivals;
use super::fillers::Fillers;
use super::json_patch::commands;
use super::rewrite;
use super::view::{View, kind};
use super::{
    Content, Others, Source, echo, encode, form, mask, multipart, scim, stated, version, whole,
};
use crate::declaration::{Body, Operation};
use crate::failure::Failure;
use crate::value::{member, pointer};
use crate::wire::keyed;
use bytes::Bytes;
use tfsdk::value::json::Json;
use tfsdk_conventions::placeholder;

pub(crate) fn is_further_read(operation: &Operation) -> bool {
    !operation.supplies.is_empty()
}

/// Whether the body is a merge patch (RFC 7396): an omitted member stays, and a null one is removed.
pub(crate) fn is_merge_patch(operation: &Operation) -> bool {
    Encoding::of(operation) == Encoding::MergePatch
}

/// Whether the body is a JSON Patch (RFC 6902).
pub(crate) fn is_json_patch(operation: &Operation) -> bool {
    kind(operation) == Body::JsonPatch
        || (kind(operation), Encoding::of(operation)) == (Body::Changed, Encoding::JsonPatch)
}

pub(crate) fn is_form(operation: &Operation) -> bool {
    matches!(
        Encoding::of(operation),
        Encoding::UrlEncoded | Encoding::Multipart
    )
}

/// Whether the body is JSON that may replace objects, and is no form, echo or single value.
pub(crate) fn is_json_object(operation: &Operation) -> bool {
    kind(operation) != Body::Echo && !is_form(operation) && operation.content.is_none()
}

/// The encoding of a body.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Encoding {
    Json,
    MergePatch,
    JsonPatch,
    UrlEncoded,
    Multipart,
}

impl Encoding {
    pub(super) fn of(operation: &Operation) -> Self {
        let essence = operation.media_type.split(';').next().unwrap_or("").trim();
        match essence.to_ascii_lowercase().as_str() {
            "application/merge-patch+json" => Encoding::MergePatch,
            "application/json-patch+json" => Encoding::JsonPatch,
            "application/x-www-form-urlencoded" => Encoding::UrlEncoded,
            "multipart/form-data" => Encoding::Multipart,
            _ => Encoding::Json,
        }
    }
}

/// The body and its media type.
pub(super) fn build(
    operation: &Operation,
    source: Source<'_>,
    decision: Option<&Decision>,
    others: Others<'_>,
) -> Result<Option<(Bytes, String)>, Failure> {
    if let Some(parent) = others.parent {
        return encoded(operation, pointer::wrap(operation.wraps, parent.clone())).map(Some);
    }
    let attributes = source.attributes;
    let is_read = decision.is_none();
    let is_stated = matches!(operation.body, Body::Only(_) | Body::Fixed(_));
    let of_read;
    let decision = match decision {
        _ if kind(operation) == Body::None => {
            let body = rewrite::body(operation, others, Fillers::default(), Json::Null)?;
            return (!body.is_null())
                .then(|| encoded(operation, body))
                .transpose();
        }
        Some(decision) => decision.without_unchanged_secrets(),
        None if is_stated => {
            of_read = Decision::of(attributes, Content::unchanged(source.arguments));
            of_read.without_unchanged_secrets()
        }
        None => return Ok(None),
    };
    let content = decision.content();
    let wanted = decision.root().wanted;
    let (form, known) = (Encoding::of(operation), [wanted, content.prior]);
    if let Some(whole) = operation.content {
        let body = whole::bytes(whole, member(wanted, whole.attribute()))?;
        return Ok(Some((body, operation.media_type.to_owned())));
    }
    if (kind(operation), form) == (Body::Changed, Encoding::JsonPatch) {
        let around = pointer::of(operation.wraps);
        let mut commands = commands(&decision, others, &around)?;
        version::put(&mut commands, operation, attributes, content, &around)?;
        let commands = rewrite::body(operation, others, Fillers::default(), commands)?;
        let body = commands.to_string().into();
        return Ok(Some((body, operation.media_type.to_owned())));
    }
    let mut json = without_rivals(unwrapped(operation, &decision, others)?, &decision);
    version::put(&mut json, operation, attributes, content, "")?;
    let fillers = rewrite::object(operation, &decision, others, &mut json)?;
    keyed::name_members(&mut json, keyed::of_requests(attributes), &known)?;
    let mut body = match stated::frame(operation) {
        Some(text) => template(operation, &decision, others, Some(&json)).filled(text)?,
        // The `wraps` of a further read is the place of its response.
        None if is_read && is_further_read(operation) => json,
        None => {
            let mut body = pointer::wrap(operation.wraps, json);
            keyed::name_members(&mut body, [operation.wraps.to_owned()], &known)?;
            body
        }
    };
    mask::put(&mut body, operation, &decision);
    for property in &decision.beside {
        property.add_to(&mut body, "", false);
    }
    let mut body = rewrite::body(operation, others, fillers, body)?;
    if operation.scim {
        scim::convert(&mut body, operation.wraps, &decision)?;
    }
    encoded(operation, body).map(Some)
}

/// The bytes of `body` in the encoding of `operation`, and their media type.
fn encoded(operation: &Operation, mut body: Json) -> Result<(Bytes, String), Failure> {
    form::flatten(&mut body, operation.parts);
    let stated = match operation.media_type {
        "" => "application/json",
        media_type => media_type,
    };
    Ok(match Encoding::of(operation) {
        Encoding::UrlEncoded => (
            form::url_encoded(&body, operation.parts, operation.brackets).into(),
            stated.to_owned(),
        ),
        Encoding::Multipart => multipart::write(&body, operation.parts)?,
        _ => (body.to_string().into(), stated.to_owned()),
    })
}

/// The JSON inside the envelope, or in the place of `"{*}"`.
pub(super) fn unwrapped(
    operation: &Operation,
    decision: &Decision,
    mut others: Others<'_>,
) -> Result<Json, Failure> {
    let (all, step, view) = (
        decision.attributes.iter(),
        decision.root(),
        View::of(operation),
    );
    let mut json = match (kind(operation), others.current) {
        (Body::Echo, Some(current)) => {
            let mut json = echo::of(decision, current)?;
            others.restore_orders(&mut json, "");
            return Ok(json);
        }
        (Body::Fixed(text), _) => return template(operation, decision, others, None).filled(text),
        (Body::JsonPatch, _) => return commands(decision, others, ""),
        (Body::Only(names), _) => {
            let mut json = Json::object();
            for attribute in all.filter(|one| names.contains(&one.name) && !decision.is_spared(one))
            {
                if let Some(own) = encode::member(attribute, step.of(attribute.name).known(), view)?
                {
                    encode::put(&mut json, attribute, own);
                }
            }
            json
        }
        _ => {
            let frame = stated::frame(operation).unwrap_or_default();
            let rest =
                all.filter(|one| !placeholder::in_template(frame).any(|name| name == one.name));
            others.blanks_omitted |= view == View::Whole;
            encode::object(rest, step, view, &decision.repeated_by(operation))?
        }
    };
    others.add_to(&mut json, "");
    Ok(json)
}

/// The part of the object that `operation` sends, with each attribute in its own place, and before any expression.
pub(crate) fn object_body(
    operation: &Operation,
    decision: &Decision,
    others: Others<'_>,
) -> Result<Json, Failure> {
    let decision = &*decision.without_unchanged_secrets();
    let has_own_shape = is_json_patch(operation) || matches!(operation.body, Body::Fixed(_));
    if !has_own_shape && kind(operation) != Body::None {
        return unwrapped(operation, decision, others);
    }
    let mut json = encode::object(
        decision.replaced_by(operation),
        decision.root(),
        View::Whole,
        &[],
    )?;
    let blanks_omitted = others.blanks_omitted || kind(operation) == Body::Full;
    Others {
        blanks_omitted,
        ..others
    }
    .add_to(&mut json, "");
    Ok(json)
}

fn template<'a>(
    operation: &Operation,
    decision: &'a Decision,
    others: Others<'a>,
    rest: Option<&'a Json>,
) -> stated::Values<'a> {
    stated::Values {
        attributes: decision.attributes,
        step: decision.root(),
        view: View::of(operation),
        others,
        rest,
        element: decision.element.as_deref(),
        decision,
    }
}

/// The JSON of an object that is an element of a parent: a new one, or `current` with the changes applied.
pub(crate) fn element_body(decision: &Decision, current: Option<&Json>) -> Result<Json, Failure> {
    let json = match current {
        None => encode::object(decision.attributes, decision.root(), View::Whole, &[]),
        Some(current) => echo::of(decision, current),
    };
    Ok(without_rivals(json?, decision))
}
