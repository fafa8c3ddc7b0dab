//! Locates the resource's object where no plain envelope has it: in pages, batches and undocumented responses.

use super::{json_pointer, places};
use crate::openapi::{Api, Operation, Property, Schema, Shape};
use crate::source::Position;
use crate::{infer, naming};
use std::collections::BTreeSet;

/// The JSON Pointer to the object in a write's response. Besides plain envelopes, it handles `{certificate: {…},
/// action: {…}}` where the read's `certificate` is a string: the object of that name must then be the resource itself.
pub fn of_write(
    api: &Api,
    response: &Position,
    object: &infer::Inside<'_>,
    read: &Schema,
) -> String {
    let found = infer::unwrap(api, response, object).0;
    if !found.is_empty() {
        return found;
    }
    let outer = api.schema(response);
    let is_object = |one: &&Property| {
        read.property(&one.name).is_none() && super::envelope::is_short_noun(api, one, object.noun)
    };
    if let Some(inner) = outer.properties().iter().find(is_object) {
        return json_pointer::normalize(&inner.name);
    }
    let known: Vec<_> = places::properties(read).collect();
    let shared = |schema: &Position| {
        let schema = api.schema(schema);
        known
            .iter()
            .filter(|one| schema.property(&one.name).is_some())
            .count()
    };
    let is_string = |name: &str| {
        known
            .iter()
            .any(|one| one.name == name && api.schema(&one.schema).shape == Shape::String)
    };
    infer::possible(api, response, object.noun)
        .filter(|inner| is_string(&inner.name) && shared(&inner.schema) > 2 * shared(response))
        .map_or(found, |inner| json_pointer::normalize(&inner.name))
}

/// The pointer to an element, where the response to a create is a page of objects. The runtime picks the planned one.
pub fn page(api: &Api, response: &Position, object: &Schema) -> Option<String> {
    let (list, element) = infer::elements(api, response)?;
    let is_page = api.schema(&element).position == object.position
        && json_pointer::schema_at(api, &element, &list).is_none()
        && api.schema(response).property("id").is_none();
    is_page.then(|| format!("{list}/0"))
}

/// The pointer to the first element, where `body` has nothing but a list of `object`s: `{items: [{…}]}`.
pub fn batch(api: &Api, body: &Position, object: &Position) -> Option<String> {
    let body = api.schema(body);
    let [only] = body.properties() else {
        return None;
    };
    let first = format!("{}/0", json_pointer::normalize(&only.name));
    let element = api.schema(&json_pointer::schema_at(api, &only.schema, "/0")?);
    let object = api.schema(object);
    (element.position == object.position && object.property(&only.name).is_none()).then_some(first)
}

/// Whether `answer` is the read's envelope without the object at `pointer`. Its `status` or `type` then describes the
/// request, even if attributes have those names.
pub fn is_empty_envelope(api: &Api, answer: &Position, read: &Operation, pointer: &str) -> bool {
    let Some(envelope) = read.success().filter(|_| !pointer.is_empty()) else {
        return false;
    };
    let sorted = |schema| BTreeSet::from_iter(json_pointer::names(api, schema, "/"));
    let mut siblings = sorted(envelope);
    siblings.remove(pointer) && !siblings.is_empty() && siblings == sorted(answer)
}

/// Of several arrays in a response, the one that is named like the collection.
pub fn named_array(api: &Api, list: &Operation, response: &Position) -> Option<(String, Position)> {
    let noun = |name: &str| Some(naming::singular(&naming::attribute(name).ok()?));
    let wanted = noun(infer::fixed_segments(&list.path).pop()?)?;
    let (outer, inner) =
        infer::payload(api, response).unwrap_or_else(|| (String::new(), response.clone()));
    let schema = api.schema(&inner);
    let named = schema
        .properties()
        .iter()
        .find(|one| noun(&one.name).as_ref() == Some(&wanted))?;
    match &api.schema(&named.schema).shape {
        Shape::Array(Some(element)) => Some((format!("{outer}/{}", named.name), element.clone())),
        _ => None,
    }
}

/// The schema to assume for a read whose response is undocumented: the create's response if that repeats some of the
/// request, otherwise the request.
pub fn assumed<'a>(api: &Api, create: &'a Operation, read: &Operation) -> Option<&'a Position> {
    let is_described =
        read.success().is_some() || read.whole_answer().is_some() || read.unsupported().is_some();
    if is_described || read.responses.iter().any(|one| one.status == "204") {
        return None;
    }
    let request = create
        .body()
        .filter(|body| body.whole.is_none())?
        .schema
        .as_ref()?;
    let sent = infer::flat(api, request);
    let repeats = |response: &&Position| {
        let response = infer::flat(api, response);
        sent.properties()
            .iter()
            .any(|one| response.property(&one.name).is_some())
    };
    create.success().filter(repeats).or(Some(request))
}
