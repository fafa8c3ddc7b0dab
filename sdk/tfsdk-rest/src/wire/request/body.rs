//! Builds the body of a request from the plan. The two main styles are:
//!
//! - **Full** (`POST`, `PUT`): the planned value of every sendable attribute, whether configured, a default, or kept
//!   from the state. A server that replaces objects would otherwise reset unchanged values. Null and unknown values are
//!   omitted.
//! - **Changed** (`PATCH`): the attributes that differ from the prior state, with an empty array or null for removed
//!   ones. A changed object is sent whole, except in a merge patch (RFC 7396), which has only changes at every depth,
//!   and null for arrays too. Write-only values, whose changes cannot be detected, and the attributes in `always` are
//!   always sent.

use super::json_patch::commands;
use super::wanted::wanted;
use super::{cleared, echo, encode, form, mask, multipart, removed, stated, version, whole};
use crate::declaration::{Attribute, Body, Equality, Kind, Method, Operation};
use crate::failure::Failure;
use crate::value::changes::value_changed;
use crate::value::wire_form;
use crate::value::{changed, pointer};
use crate::wire::keyed;
use bytes::Bytes;
use std::borrow::Cow;
use tfsdk::Value;
use tfsdk::value::json::Json;
use tfsdk_conventions::placeholder::has_others;

/// Whether the request creates or updates an object.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Phase {
    Create,
    Update,
}

/// The values from which a body is built.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Content<'a> {
    pub phase: Phase,
    pub config: &'a Value,
    pub plan: &'a Value,
    /// Null for a create.
    pub prior: &'a Value,
}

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

/// Whether `operation`, one of a resource's `then` requests, is a further read. Its `always` then lists the attributes
/// that it returns.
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

/// Whether only top-level attributes are compared, or also their members.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Depth {
    Top,
    Every,
}

/// The wanted and the prior value of an object or attribute.
#[derive(Clone, Copy, Debug)]
pub(super) struct Transition<'a> {
    pub phase: Phase,
    pub wanted: &'a Value,
    pub prior: &'a Value,
}

fn changes(attributes: &[Attribute], step: Transition<'_>, depth: Depth) -> Result<Json, Failure> {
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

impl<'a> Transition<'a> {
    pub(super) fn of(&self, name: &str) -> Transition<'a> {
        const NULL: &Value = &Value::Null;
        Transition {
            phase: self.phase,
            wanted: self.wanted.attribute(name).unwrap_or(NULL),
            prior: self.prior.attribute(name).unwrap_or(NULL),
        }
    }
}
