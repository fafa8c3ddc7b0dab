//! Sends the *further reads* of a resource: requests for attributes that the main read lacks, such as `GET
//! /teams/{id}/members`. Their results are merged into the object.

use super::elements::{Elements, Found};
use super::{Exchange, Reply};
use crate::declaration::{Operation, Resource};
use crate::failure::Failure;
use crate::value::{Misfit, pointer, put};
use crate::wire::request::is_further_read;
use crate::wire::response::{self, Decoded};
use tfsdk::value::json::Json;
use tfsdk::{Step, Value};

/// The attributes that `operation` reads, if it is a further read.
pub(crate) fn supplied(operation: &Operation) -> &'static [&'static str] {
    match is_further_read(operation) {
        true => operation.always,
        false => &[],
    }
}

pub(crate) fn of(resource: &Resource) -> impl Iterator<Item = &'static Operation> + use<> {
    let operations = resource.binding.then.iter().map(|then| &then.operation);
    operations.filter(|operation| !supplied(operation).is_empty())
}

/// Sends each further read, and merges its attributes into `object`, which the main read returned for `known`.
pub(crate) async fn complete(
    resource: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
    object: &mut Decoded,
) -> Result<(), Failure> {
    for read in of(resource) {
        let arguments = arguments(resource, known, &object.value);
        let arguments = exchange.without_unset_scopes(&arguments).into_owned();
        let plain = Exchange::new(
            exchange.client,
            exchange.context,
            resource.attributes,
            resource.binding.path_parameters,
            &[&arguments],
        )
        .with_hooks_of_parts(resource, exchange);
        let mut json = fetch(&plain, read, &arguments).await?;
        if let Some(transforms) = plain.transforms {
            transforms.decode(&mut json, &|name| supplied(read).contains(&name))?;
        }
        exchange.capture_part(&json, supplied(read));
        let part = response::decode(resource.attributes, &json, "");
        merge(object, part, supplied(read));
    }
    Ok(())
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

/// The response as a part of the object. Only the main read decides whether the object exists, so
/// "not found" means that this part is not set.
async fn fetch(
    exchange: &Exchange<'_>,
    read: &'static Operation,
    arguments: &Value,
) -> Result<Json, Failure> {
    let (place, found) = match read.wraps.strip_suffix("/*") {
        Some(place) => (place, list(exchange, read, arguments).await?),
        None => (read.wraps, value(exchange, read, arguments).await?),
    };
    let mut object = Json::object();
    match found {
        Some(json) if place.is_empty() => object = json,
        Some(json) => {
            object.insert(&pointer::of(place), json);
        }
        None => {}
    }
    Ok(object)
}

async fn list(
    exchange: &Exchange<'_>,
    read: &'static Operation,
    arguments: &Value,
) -> Result<Option<Json>, Failure> {
    let (mut elements, mut all) = (Elements::new(exchange, read, arguments, None)?, Vec::new());
    loop {
        match elements.next().await? {
            Found::Element(element) => all.push(element.json),
            Found::Gone(_) => return Ok(None),
            // A partial list would plan to add what is already there.
            Found::End => match elements.unread() {
                Some(unread) => return Err(Failure::new(unread)),
                None => return Ok(Some(Json::Array(all))),
            },
        }
    }
}

async fn value(
    exchange: &Exchange<'_>,
    read: &'static Operation,
    arguments: &Value,
) -> Result<Option<Json>, Failure> {
    let accepted = match exchange.call(read, arguments, None).await? {
        Reply::Gone(_) => return Ok(None),
        reply => reply.accepted()?,
    };
    let Some(json) = exchange.json(read, &accepted, exchange.attributes)? else {
        return Ok(None);
    };
    let found = response::unwrap(&json, read.unwraps);
    let has_attribute = |found: &Json| {
        let lacks = response::decode(exchange.attributes, found, "").lacks;
        supplied(read).iter().any(|name| !lacks.contains(name))
    };
    let is_unusable = found.is_none_or(|found| read.wraps.is_empty() && !has_attribute(found));
    let is_no_object = read.wraps.is_empty() && found.is_some_and(|one| one.as_object().is_none());
    match is_no_object || is_unusable && response::reports_error(&json) {
        true => Err(exchange.error_in_success(&accepted, "the expected object")),
        false => Ok(found.cloned()),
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
