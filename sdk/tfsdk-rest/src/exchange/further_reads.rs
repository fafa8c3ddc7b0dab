//! Sends the *further reads* of a resource: requests for attributes that the main read lacks, such as `GET
//! /teams/{id}/members`. Their results are merged into the object.

use super::elements::{Elements, Found};
use super::origin::Wording;
use super::{Exchange, Reply};
use crate::declaration::{Operation, Resource, Safeguard, SoftDelete, Then};
use crate::failure::Failure;
use crate::hooks::Transforms;
use crate::value::{Misfit, declared, is_zero, member, pointer, put};
use crate::wire::response::{self, Decoded};
use tfsdk::value::json::Json;
use tfsdk::{Step, Value};

/// The attributes that `operation` reads, if it is a further read.
pub(crate) fn supplied(operation: &Operation) -> &'static [&'static str] {
    operation.supplies
}

pub(crate) fn of(resource: &Resource) -> impl Iterator<Item = &'static Operation> + use<> {
    resource.binding.then.iter().filter_map(|then| match then {
        Then::Read(read) => Some(read),
        _ => None,
    })
}

/// What the further reads show about the object.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[must_use]
pub(crate) enum Outcome {
    Exists,
    /// One of them has the mark of `soft_delete`, or the expression derives it from them.
    Deleted,
}

/// Whether the further reads decide more than their own attributes: the object's existence, or an expression's result.
pub(crate) fn affect_others(resource: &Resource, exchange: &Exchange<'_>) -> bool {
    of(resource).any(|read| mark_in(resource, read).is_some() || has_expression(exchange))
}

pub(crate) fn has_expression(exchange: &Exchange<'_>) -> bool {
    exchange
        .transforms
        .is_some_and(Transforms::takes_further_reads)
}

/// The exchange for the main read and for [`complete`], if that needs the main read's JSON and `exchange` keeps none.
pub(crate) fn reader<'a>(
    resource: &Resource,
    exchange: &Exchange<'a>,
) -> Option<Box<Exchange<'a>>> {
    let needs_json = of(resource).next().is_some() && has_expression(exchange);
    (needs_json && exchange.capture.is_none()).then(|| exchange.capturing(Vec::new(), false))
}

/// The mark of a deleted object, if it is in an attribute that `read` returns.
fn mark_in(resource: &Resource, read: &Operation) -> Option<&'static SoftDelete> {
    let mark = resource.binding.soft_delete?;
    let place = format!("{}/", pointer::of(mark.field));
    let mut attributes = supplied(read)
        .iter()
        .filter_map(|name| declared(resource.attributes, name));
    let is_inside =
        attributes.any(|attribute| place.starts_with(&(pointer::of_attribute(attribute) + "/")));
    is_inside.then_some(mark)
}

/// Sends each further read, and merges its attributes into `object`, which the main read returned for `known`.
pub(crate) async fn complete(
    resource: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
    object: &mut Decoded,
) -> Result<Outcome, Failure> {
    let mut parts = Vec::new();
    for read in of(resource) {
        let (mut json, transforms) = send(resource, exchange, read, [known, &object.value]).await?;
        if mark_in(resource, read).is_some_and(|mark| response::is_deleted(mark, &json)) {
            return Ok(Outcome::Deleted);
        }
        if has_expression(exchange) {
            parts.push(json.clone());
        }
        let original = json.clone();
        if let Some(transforms) = transforms {
            transforms.decode(&mut json, &|name| supplied(read).contains(&name))?;
        }
        exchange.capture_part([&original, &json], supplied(read));
        let part = response::decode(resource.attributes, &json, "");
        merge(object, part, supplied(read));
    }
    if parts.is_empty() {
        return Ok(Outcome::Exists);
    }
    transform_whole(resource, exchange, &parts, object)
}

/// Runs the object's expression again, with the properties that only the `parts` have, and takes the attributes for which
/// that gives another result. An attribute of a further read stays if the result lacks it.
fn transform_whole(
    resource: &Resource,
    exchange: &Exchange<'_>,
    parts: &[Json],
    object: &mut Decoded,
) -> Result<Outcome, Failure> {
    let Some((transforms, main)) = exchange
        .transforms_of_reads()
        .zip(exchange.captured_original())
    else {
        return Ok(Outcome::Exists);
    };
    let mut whole = main.clone();
    for (name, value) in parts.iter().filter_map(Json::as_object).flatten() {
        if whole.get(name).is_none_or(Json::is_null) {
            whole.insert(&format!("/{}", pointer::escape(name)), value.clone());
        }
    }
    let alone = response::decode(resource.attributes, &transforms.object(main)?, "");
    let whole = transforms.object(whole)?;
    let mark = resource.binding.soft_delete;
    if mark.is_some_and(|mark| response::is_deleted(mark, &whole)) {
        return Ok(Outcome::Deleted);
    }
    let together = response::decode(resource.attributes, &whole, "");
    let mut names = Vec::from_iter(resource.attributes.iter().map(|attribute| attribute.name));
    names.retain(|name| {
        let value = member(&together.value, name);
        !value.is_null() && value != member(&alone.value, name)
    });
    merge(object, together, &names);
    Ok(Outcome::Exists)
}

/// Adds to `current`, the value of `$current`, the properties of further reads that an expression names. It gets no
/// others, because an expression may send all of it back.
pub(crate) async fn complete_current(
    resource: &'static Resource,
    exchange: &Exchange<'_>,
    objects: [&Value; 2],
    current: &mut Json,
) -> Result<(), Failure> {
    let is_named = |property: &&str| {
        exchange
            .transforms
            .is_some_and(|all| all.may_take_from_current(property))
    };
    for read in of(resource) {
        let attributes = supplied(read)
            .iter()
            .filter_map(|name| declared(resource.attributes, name));
        let places = Vec::from_iter(attributes.map(pointer::of_attribute));
        let properties = places.iter().filter_map(|place| place.split('/').nth(1));
        let named = Vec::from_iter(
            properties
                .filter(is_named)
                .map(|property| format!("/{property}")),
        );
        if named.is_empty() {
            continue;
        }
        let (part, _) = send(resource, exchange, read, objects).await?;
        exchange.mask_secrets_of(&response::decode(resource.attributes, &part, "").value);
        for place in named {
            if let Some(value) = part.pointer(&place) {
                current.insert(&place, value.clone());
            }
        }
    }
    Ok(())
}

/// What one further read returns for the object `known`, without the conversions of its attributes.
pub(crate) async fn part(
    resource: &'static Resource,
    exchange: &Exchange<'_>,
    read: &'static Operation,
    known: &Value,
) -> Result<Json, Failure> {
    Ok(send(resource, exchange, read, [known, known]).await?.0)
}

/// Sends one further read. Returns its part of the object, and the conversions for that.
async fn send<'a>(
    resource: &'static Resource,
    exchange: &Exchange<'a>,
    read: &'static Operation,
    [known, returned]: [&Value; 2],
) -> Result<(Json, Option<Transforms<'a>>), Failure> {
    let arguments = arguments(resource, known, returned);
    let arguments = exchange.without_unset_scopes(&arguments).into_owned();
    let plain = Exchange::new(
        exchange.client,
        exchange.context,
        resource.attributes,
        resource.binding.path_parameters,
        &[&arguments],
    )
    .with_hooks_of_parts(resource, exchange);
    let is_in_state = supplied(read)
        .iter()
        .any(|name| !is_zero(member(exchange.prior, name)));
    let is_expected =
        is_in_state && !exchange.ledger().has_written() && exchange.has(Safeguard::Absence);
    let json = match fetch(&plain, read, &arguments).await? {
        Part::Unset(failure) if is_expected && is_of_gateway(&failure) => {
            return Err(doubtful_404(failure));
        }
        Part::Unset(_) | Part::Empty => Json::object(),
        Part::Found(json) => in_object(read, json),
    };
    Ok((json, plain.transforms))
}

/// A further read may need an attribute that only the main response has. A scope is that of the main read.
fn arguments(resource: &Resource, known: &Value, returned: &Value) -> Value {
    let mut arguments = returned.clone();
    let read = resource.binding.read.iter();
    for (_, argument) in read.flat_map(|read| read.query.iter().chain(read.headers)) {
        let mut scopes = resource.binding.from_provider.iter();
        if let Some((name, _)) = scopes.find(|(name, _)| argument.source() == Some(name)) {
            put(&mut arguments, name, Value::Null);
        }
    }
    for (name, value) in known.as_object().into_iter().flatten() {
        if !value.is_null() && !value.is_unknown() {
            put(&mut arguments, name, value.clone());
        }
    }
    arguments
}

/// What a further read has returned.
enum Part {
    Found(Json),
    Empty,
    /// "Not found". Only the main read decides whether the object exists, so this means that the part is not set.
    Unset(Failure),
}

async fn fetch(
    exchange: &Exchange<'_>,
    read: &'static Operation,
    arguments: &Value,
) -> Result<Part, Failure> {
    match read.wraps.ends_with("/*") {
        true => list(exchange, read, arguments).await,
        false => value(exchange, read, arguments).await,
    }
}

/// An object that has `json` in the place of the part.
fn in_object(read: &Operation, json: Json) -> Json {
    let place = read.wraps.strip_suffix("/*").unwrap_or(read.wraps);
    if place.is_empty() {
        return json;
    }
    let mut object = Json::object();
    object.insert(&pointer::of(place), json);
    object
}

fn is_of_gateway(failure: &Failure) -> bool {
    failure
        .not_found()
        .is_some_and(|missing| Wording::of(&missing).is_like_a_gateway())
}

/// If the part counted as unset, the next update would replace whatever it has.
fn doubtful_404(failure: Failure) -> Failure {
    failure
        .and("That response may come from a gateway and not from the API, so the state keeps the values that it would have.")
        .advise("Run Terraform again later, and check any proxy in front of the API.")
        .for_maintainer(
            "if the API itself returns this for a part that is not set, add an entry with its `status` and a phrase of its \
             `body` to that request's `gone`.",
        )
}

async fn list(
    exchange: &Exchange<'_>,
    read: &'static Operation,
    arguments: &Value,
) -> Result<Part, Failure> {
    let (mut elements, mut all) = (Elements::new(exchange, read, arguments, None)?, Vec::new());
    loop {
        match elements.next().await? {
            Found::Element(element) => all.push(element.json),
            Found::Gone(failure) => return Ok(Part::Unset(failure)),
            // A partial list would plan to add what is already there.
            Found::End => match elements.unread() {
                Some(unread) => return Err(Failure::new(unread)),
                None => return Ok(Part::Found(Json::Array(all))),
            },
        }
    }
}

async fn value(
    exchange: &Exchange<'_>,
    read: &'static Operation,
    arguments: &Value,
) -> Result<Part, Failure> {
    let accepted = match exchange.call(read, arguments, None).await? {
        Reply::Gone(failure) => return Ok(Part::Unset(failure)),
        reply => reply.accepted()?,
    };
    let Some(json) = exchange.json(read, &accepted, exchange.attributes)? else {
        return Ok(Part::Empty);
    };
    let found = response::unwrap(&json, read.unwraps);
    let has_attribute = |found: &Json| {
        let lacks = response::decode(exchange.attributes, found, "").lacks;
        supplied(read).iter().any(|name| !lacks.contains(name))
    };
    let is_unusable = found.is_none_or(|found| read.wraps.is_empty() && !has_attribute(found));
    let is_no_object = read.wraps.is_empty() && found.is_some_and(|one| one.as_object().is_none());
    let is_report = response::reports_error(&json)
        || response::is_notice(&json) && !response::parent_omits_collection(read, &json);
    match is_no_object || is_unusable && is_report {
        true => Err(exchange.error_in_success(&accepted, "the expected object")),
        false => Ok(found.cloned().map_or(Part::Empty, Part::Found)),
    }
}

fn merge(object: &mut Decoded, mut part: Decoded, names: &[&'static str]) {
    let is_supplied = |misfit: &Misfit| matches!(misfit.path.steps(), [Step::Attribute(name), ..] if names.iter().any(|one| name == one));
    object.misfits.retain(|misfit| !is_supplied(misfit));
    part.misfits.retain(is_supplied);
    object.misfits.append(&mut part.misfits);
    object.lacks.retain(|name| !names.contains(name));
    for name in names {
        let value = part.value.attribute(name).cloned().unwrap_or_default();
        put(&mut object.value, name, value);
    }
}
