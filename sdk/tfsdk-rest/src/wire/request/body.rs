//! Builds the body of a request from the plan. The two main styles are:
//!
//! - **Full** (`POST`, `PUT`): the planned value of every sendable attribute, whether configured, a default, or kept
//!   from the state. A server that replaces objects would otherwise reset unchanged values. Null and unknown values are
//!   omitted.
//! - **Changed** (`PATCH`): the attributes that differ from the prior state, with an empty array or null for removed
//!   ones. A changed object is sent whole, except in a merge patch (RFC 7396), which has only changes at every depth,
//!   and null for arrays too. Write-only values, whose changes cannot be detected, and the attributes in `always` are
//!   always sent.

use super::changes::{Depth, changes, changing};
use super::json_patch::commands;
use super::wanted::wanted;
use super::{Content, Phase, Transition};
use super::{cleared, echo, encode, form, mask, multipart, stated, version, whole};
use crate::declaration::{Attribute, Body, Method, Operation};
use crate::failure::Failure;
use crate::value::pointer;
use crate::wire::keyed;
use bytes::Bytes;
use std::borrow::Cow;
use tfsdk::Value;
use tfsdk::value::json::Json;
use tfsdk_conventions::placeholder::has_others;

impl<'a> Content<'a> {
    /// The `known` values, for a read that has a declared body.
    fn of_read(operation: &Operation, known: &'a Value) -> Option<Self> {
        matches!(operation.body, Body::Only(_) | Body::Fixed(_)).then_some(Self {
            phase: Phase::Update,
            config: known,
            plan: known,
            prior: known,
        })
    }
}

/// The style of the body of `operation`, with the method's default resolved.
pub(crate) fn kind(operation: &Operation) -> Body {
    match (operation.body, operation.method) {
        (Body::Fixed(text), Method::Patch) if has_others(text) => Body::Changed,
        (Body::Fixed(text), _) if has_others(text) => Body::Full,
        (Body::ByMethod, Method::Post | Method::Put) => Body::Full,
        (Body::ByMethod, Method::Patch) => Body::Changed,
        (Body::ByMethod, Method::Get | Method::Delete) => Body::None,
        (stated, _) => stated,
    }
}

/// Whether a `then` request is a further read, whose `always` lists the attributes that it returns.
pub(crate) fn is_further_read(operation: &Operation) -> bool {
    !operation.always.is_empty()
        && (operation.method == Method::Get
            || operation.method == Method::Post
                && matches!(kind(operation), Body::Fixed(_) | Body::None))
}

/// Whether the body of `operation` can contain `attribute`.
pub(crate) fn carries(operation: &Operation, attribute: &Attribute, phase: Phase) -> bool {
    match operation.body {
        Body::Only(names) => names.contains(&attribute.name),
        Body::Fixed(text) => {
            stated::mentions(text, attribute)
                || has_others(text) && encode::is_sendable(attribute, phase)
        }
        _ => encode::is_sendable(attribute, phase),
    }
}

/// The attributes that a partial body has although they are unchanged: those in `always`, and those that share a nested
/// JSON object with a changed one. Only JSON Patch and merge patch can change a part of an object.
pub(crate) fn sent_unchanged(
    operation: &Operation,
    attributes: &[Attribute],
    content: Content<'_>,
) -> Vec<&'static str> {
    let mut names = operation.always.to_vec();
    let is_patch = matches!(
        Encoding::of(operation.media_type),
        Encoding::MergePatch | Encoding::JsonPatch
    );
    if is_patch || kind(operation) != Body::Changed {
        return names;
    }
    let around = |attribute: &Attribute| {
        let place = pointer::in_request(attribute);
        Some(place.strip_prefix('/')?.split_once('/')?.0.to_owned())
    };
    let step = Transition {
        phase: content.phase,
        wanted: &wanted(attributes, content.config, content.plan),
        prior: content.prior,
    };
    let objects: Vec<_> = changing(attributes, step)
        .into_iter()
        .filter_map(around)
        .collect();
    let along = attributes.iter().filter(|attribute| {
        encode::is_sendable(attribute, step.phase)
            && around(attribute).is_some_and(|own| objects.contains(&own))
    });
    names.extend(along.map(|attribute| attribute.name));
    names
}

/// Whether the body is a merge patch (RFC 7396): an omitted member stays, and a null one is removed.
pub(crate) fn is_merge_patch(operation: &Operation) -> bool {
    Encoding::of(operation.media_type) == Encoding::MergePatch
}

/// Whether the body is the object as JSON, and not a form, a JSON Patch or a single value.
pub(crate) fn is_json_object(operation: &Operation) -> bool {
    matches!(kind(operation), Body::Full | Body::Changed)
        && matches!(
            Encoding::of(operation.media_type),
            Encoding::Json | Encoding::MergePatch
        )
        && operation.content.is_none()
}

/// Whether the media type of a partial body leaves open if nested objects are merged or replaced.
pub(crate) fn may_be_merged(operation: &Operation) -> bool {
    kind(operation) == Body::Changed
        && matches!(
            Encoding::of(operation.media_type),
            Encoding::Json | Encoding::UrlEncoded
        )
}

/// The encoding of a body.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Encoding {
    Json,
    MergePatch,
    JsonPatch,
    UrlEncoded,
    Multipart,
}

impl Encoding {
    fn of(media_type: &str) -> Self {
        let essence = media_type.split(';').next().unwrap_or("").trim();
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
    attributes: &[Attribute],
    content: Option<Content<'_>>,
    arguments: &Value,
    current: Option<&Json>,
) -> Result<Option<(Bytes, String)>, Failure> {
    let is_read = content.is_none();
    let Some(content) = content.or_else(|| Content::of_read(operation, arguments)) else {
        return Ok(None);
    };
    let form = Encoding::of(operation.media_type);
    let wanted = wanted(attributes, content.config, content.plan);
    if let (Some(whole), false) = (operation.content, kind(operation) == Body::None) {
        let value = wanted.attribute(whole.attribute()).unwrap_or(&Value::Null);
        let body = whole::bytes(whole, value)?;
        return Ok(Some((body, operation.media_type.to_owned())));
    }
    let step = Transition {
        phase: content.phase,
        wanted: &wanted,
        prior: content.prior,
    };
    let (all, frame) = (attributes, stated::frame(operation));
    let attributes = &*frame.map_or(Cow::Borrowed(all), |text| stated::others(text, all).into());
    let mut json = match kind(operation) {
        Body::None | Body::ByMethod => return Ok(None),
        Body::Echo if let Some(current) = current => {
            let mut json = current.clone();
            echo::merge(&mut json, attributes, step)?;
            json
        }
        Body::Full | Body::Echo => {
            let mut json = encode::object(attributes, &wanted, content.phase)?;
            cleared::complete(&mut json, attributes, step);
            stated::complete(&mut json, operation.always, attributes, step)?;
            json
        }
        Body::Only(names) => stated::only(names, attributes, step, operation.method)?,
        Body::Fixed(text) => stated::filled(text, all, step, operation.method, None)?,
        Body::JsonPatch => commands(attributes, step, "")?,
        Body::Changed if form == Encoding::JsonPatch => {
            let around = pointer::of(operation.wraps);
            let mut commands = commands(attributes, step, &around)?;
            version::put(&mut commands, operation, attributes, content, &around)?;
            return Ok(Some((
                Bytes::from(commands.to_string()),
                operation.media_type.to_owned(),
            )));
        }
        Body::Changed => {
            let depth = match form {
                Encoding::MergePatch => Depth::Every,
                _ => Depth::Top,
            };
            let mut json = changes(attributes, step, depth)?;
            let along = sent_unchanged(operation, attributes, content);
            stated::complete(&mut json, &along, attributes, step)?;
            json
        }
    };
    version::put(&mut json, operation, all, content, "")?;
    keyed::name_members(
        &mut json,
        keyed::of_requests(attributes),
        &[&wanted, content.prior],
    )?;
    let mut body = match frame {
        Some(text) => stated::filled(text, all, step, operation.method, Some(&json))?,
        // The `wraps` of a further read is the place of its response.
        None if is_read && is_further_read(operation) => json,
        None => {
            let mut body = pointer::wrap(operation.wraps, json);
            keyed::name_members(
                &mut body,
                [operation.wraps.to_owned()],
                &[&wanted, content.prior],
            )?;
            body
        }
    };
    mask::put(&mut body, operation, all, step);
    form::flatten(&mut body, operation.parts);
    let stated = match operation.media_type {
        "" => "application/json",
        media_type => media_type,
    };
    let (bytes, media_type) = match form {
        Encoding::UrlEncoded => (
            form::url_encoded(&body, operation.brackets).into(),
            stated.to_owned(),
        ),
        Encoding::Multipart => multipart::write(&body, operation.parts)?,
        _ => (body.to_string().into(), stated.to_owned()),
    };
    Ok(Some((bytes, media_type)))
}

/// The JSON of an object that is an element of a parent: a new one, or `current` with the changes applied.
pub(crate) fn element_body(
    attributes: &[Attribute],
    content: Content<'_>,
    current: Option<&Json>,
) -> Result<Json, Failure> {
    let wanted = wanted(attributes, content.config, content.plan);
    let step = Transition {
        phase: content.phase,
        wanted: &wanted,
        prior: content.prior,
    };
    match current {
        None => {
            let mut json = encode::object(attributes, &wanted, content.phase)?;
            cleared::complete(&mut json, attributes, step);
            Ok(json)
        }
        Some(current) => {
            let mut json = current.clone();
            echo::merge(&mut json, attributes, step)?;
            Ok(json)
        }
    }
}
