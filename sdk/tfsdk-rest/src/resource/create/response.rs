//! Extracts the new object and its id from the response to a create: from the body, a returned list, or a header.

use crate::declaration::{Attribute, Operation, Resource, Told};
use crate::exchange::{Accepted, Exchange};
use crate::failure::Failure;
use crate::resource::identity::{self, evidence};
use crate::value::plain_text::one_line;
use crate::value::wire_form;
use crate::value::{
    View, declared, equal, from_text, look_up, member, nothing, planned_at, pointer, put, put_into,
};
use crate::wire;
use crate::wire::location::{self, last_segment};
use crate::wire::request::{parameter_attribute, path};
use crate::wire::response::{self, Decoded};
use tfsdk::Value;
use tfsdk::value::json::Json;

/// Decodes the object in the response; `None` if the body is empty or is declared to contain only the id.
pub(super) fn object_in_response(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    create: &'static Operation,
    accepted: &Accepted,
    plan: &Value,
) -> Result<Option<Decoded>, Failure> {
    if matches!(create.told, Some(Told::Answer(_))) {
        return Ok(None);
    }
    let Some(json) = exchange.json(create, accepted, declaration.attributes)? else {
        return Ok(None);
    };
    let (list, rest) = match create.unwraps.find("/0") {
        Some(at) if matches!(create.unwraps[at + 2..].chars().next(), None | Some('/')) => {
            (&create.unwraps[..at], &create.unwraps[at + 2..])
        }
        _ => (create.unwraps, ""),
    };
    let Some(Json::Array(elements)) = response::unwrap(&json, list) else {
        let mut object = exchange.object_in(create, accepted, &json)?;
        // This response may omit any property, so an omitted one does not imply its zero value.
        for name in &object.lacks {
            if declared(declaration.attributes, name).is_some_and(wire_form::has_omitted_value) {
                put(&mut object.value, name, Value::Null);
            }
        }
        return Ok(Some(object));
    };
    let objects = elements.iter().enumerate().filter_map(|(index, element)| {
        let object = element.pointer(rest)?;
        object.as_object()?;
        let base = format!("{}/{index}{rest}", pointer::of(list));
        Some(exchange.decoded(declaration.attributes, object, &base))
    });
    let mut objects: Vec<Decoded> = objects.collect::<Result<_, Failure>>()?;
    if objects.len() > 1 {
        objects.retain(|object| agrees_with_plan(declaration, plan, &object.value));
    }
    match (objects.len(), objects.pop()) {
        (1, object) => Ok(object),
        (found, _) => Err(Failure::new(format!(
            "{} returned a list of {} elements, of which {} the planned values. Report this \
             to the provider's maintainer.",
            accepted.call,
            elements.len(),
            match found {
                0 => "none has",
                _ => "several have",
            }
        ))),
    }
}

/// Whether no value of a returned object contradicts the plan.
fn agrees_with_plan(declaration: &'static Resource, plan: &Value, object: &Value) -> bool {
    declaration.attributes.iter().all(|attribute| {
        let (planned, returned) = (member(plan, attribute.name), member(object, attribute.name));
        let is_open = !planned.is_wholly_known() || planned.is_null() || returned.is_null();
        let equality = attribute.sameness();
        is_open || equal(&attribute.kind, equality, planned, returned, View::Returned)
    })
}

/// Fills in the ids of `object` from `Location`, or from the header or property that `create.told` names.
pub(super) fn add_returned_ids(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    create: &'static Operation,
    accepted: &Accepted,
    plan: &Value,
    object: &mut Value,
) {
    match create.told {
        None => {
            if let Some(location) = &accepted.response.location {
                fill_from_location(declaration, object, location, plan);
            }
        }
        Some(Told::Header(name)) => {
            let header = accepted.response.headers.get(*name);
            if let Some(text) = header.and_then(|value| value.to_str().ok()) {
                clear_own_id(declaration, object, plan);
                fill_from_location(declaration, object, text, plan);
                if let Some(last) = last_segment(text) {
                    fill_own_id(declaration, object, &last, plan);
                }
            }
        }
        Some(Told::Answer(at)) => {
            let attributes = declaration.attributes;
            let json = exchange.json(create, accepted, attributes);
            let told = match json {
                Ok(json) => json.and_then(|json| json.pointer(&pointer::of(at))?.scalar_text()),
                // An id as plain text.
                Err(_) => single_word(&accepted.response.body).filter(|_| at.is_empty()),
            };
            if let Some(told) = told {
                let in_link = id_in_link(declaration, at, &told);
                fill_own_id(declaration, object, &in_link.unwrap_or(told), plan);
            }
        }
    }
}

/// The id in `text`, the value at `at` in the response. `None` if it is no link, or if ids are links themselves.
fn id_in_link(declaration: &'static Resource, at: &str, text: &str) -> Option<String> {
    const LINKS: [&str; 5] = ["href", "link", "path", "uri", "url"];
    let id = declared(declaration.attributes, wire::identity(declaration).pop()?)?;
    let evidence = evidence::evidence(declaration);
    let in_path = evidence.as_ref().and_then(|evidence| evidence.id_in(text));
    let is_own_place = pointer::of(at).ends_with(&pointer::of_attribute(id));
    if is_own_place {
        return in_path.filter(|_| !id.returned);
    }
    let takes_links = LINKS.iter().any(|word| id.name.ends_with(word))
        || identity::item_path(declaration).is_some_and(|path| path.contains("+}"));
    in_path.or_else(|| last_segment(text).filter(|_| path::is_link(text) && !takes_links))
}

/// Adds to `object` the values that only the create returns, such as a secret key. Also searches the envelope.
pub(super) fn add_shown_once(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    create: &'static Operation,
    accepted: &Accepted,
    plan: &Value,
    object: &mut Value,
) {
    let (attributes, identity) = (declaration.attributes, wire::identity(declaration));
    let missing = Vec::from_iter(attributes.iter().filter(|one| {
        (!one.returned || one.sensitive)
            && is_unknown_in(plan, one.name)
            && !identity.contains(&one.name)
            && member(object, one.name).is_null()
    }));
    let is_needed = !missing.is_empty() && declaration.binding.element.is_none();
    let Some(Ok(Some(json))) = is_needed.then(|| exchange.json(create, accepted, attributes))
    else {
        return;
    };
    let inner = pointer::of(create.unwraps);
    // Of several elements, the first may be another object.
    let is_certain = |at: &&str| {
        let mut lists = at
            .match_indices("/0")
            .map(|(end, _)| json.pointer(&at[..end]));
        lists.all(|list| !matches!(list, Some(Json::Array(all)) if all.len() > 1))
    };
    let outer = inner.rmatch_indices('/').map(|(end, _)| &inner[..end]);
    let levels = [inner.as_str()].into_iter().chain(outer).filter(is_certain);
    let levels = Vec::from_iter(levels.filter_map(|at| json.pointer(at)));
    for attribute in missing {
        let mut values = levels.iter().map(|level| {
            let decoded = response::decode(std::slice::from_ref(attribute), level, "");
            member(&decoded.value, attribute.name).clone()
        });
        if let Some(value) = values.find(|value| !value.is_null()) {
            put(object, attribute.name, value);
        }
    }
}

/// An object with only the ids that the response to an update has outside the object, such as in a header.
pub(crate) fn returned_ids(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    update: &'static Operation,
    accepted: &Accepted,
    plan: &Value,
) -> Value {
    let mut object = nothing(declaration.attributes);
    add_returned_ids(declaration, exchange, update, accepted, plan, &mut object);
    object
}

/// Clears the id that was decoded from the body, because the mapping says that the id is elsewhere.
fn clear_own_id(declaration: &'static Resource, object: &mut Value, plan: &Value) {
    if let Some(name) = wire::identity(declaration)
        .pop()
        .filter(|id| is_unknown_in(plan, id))
    {
        put(object, name, Value::Null);
    }
}

/// Sets the object's own id, which is the last of its ids, if the server assigns it.
fn fill_own_id(declaration: &'static Resource, object: &mut Value, text: &str, plan: &Value) {
    let identity = wire::identity(declaration);
    if let Some(name) = identity.last().filter(|name| is_unknown_in(plan, name)) {
        fill_with(declaration, object, name, text);
    }
}

fn fill_from_location(
    declaration: &'static Resource,
    object: &mut Value,
    location: &str,
    plan: &Value,
) {
    let attributes = declaration.attributes;
    let declared = declaration.binding.path_parameters;
    let Some(template) = identity::item_path(declaration) else {
        return;
    };
    for (parameter, text) in location::parameters(template, location) {
        let name = parameter_attribute(&parameter, attributes, declared);
        if let Some(name) = name.filter(|name| is_unknown_in(plan, name)) {
            fill_with(declaration, object, name, &text);
        }
    }
}

fn fill_with(declaration: &'static Resource, object: &mut Value, name: &str, text: &str) {
    let attribute: Option<&Attribute> = declared(declaration.attributes, name);
    let free = look_up(object, name).is_none_or(Value::is_null);
    if let Some(attribute) = attribute.filter(|_| free) {
        let value = from_text(&attribute.kind, text);
        put_into(declaration.attributes, object, name, value);
    }
}

pub(super) fn is_unknown_in(plan: &Value, name: &str) -> bool {
    planned_at(plan, name).is_unknown()
}

/// The body as text, if it is a single word.
fn single_word(body: &[u8]) -> Option<String> {
    let text = std::str::from_utf8(body).ok()?.trim();
    let single = !text.is_empty() && !text.contains(char::is_whitespace);
    (single && one_line(text, 200) == text).then(|| text.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn headers_end_with_the_id() {
        for (text, id) in [
            ("7", Some("7")),
            ("https://api.example.com/a%20b/?x=/y", Some("a b")),
            ("/things/7/", Some("7")),
            ("/", None),
            ("", None),
        ] {
            assert_eq!(last_segment(text).as_deref(), id, "{text}");
        }
    }

    #[test]
    fn a_word_may_be_an_id() {
        assert_eq!(single_word(b" ab-7\n").as_deref(), Some("ab-7"));
        assert_eq!(single_word(b"<html> no"), None);
        assert_eq!(single_word(b"\xff"), None);
        assert_eq!(single_word(b""), None);
    }
}
