//! Takes the ids that the API assigns from the parts of a response outside the object. The operation's `told` is the
//! mapping's `id` key, which says where the id is.
//!
//! | `told` | Response | Id |
//! | --- | --- | --- |
//! | `None` | `Location: /drinks/7` | 7, unless the body has one |
//! | `Header("X-Id")` | `X-Id: 7`, or a URL | 7, even if the body has one |
//! | `Answer("/ref")` | `{"ref": 7}`, or `{"ref": "/drinks/7"}` | 7 |
//! | `Answer("")` | the plain text `7` | 7 |
//!
//! `id_candidates` also collects every other value of the response that may be the id, for `identify` to try.

use super::creation::Creation;
use crate::declaration::{Operation, Resource, Told};
use crate::exchange::{Accepted, Exchange};
use crate::resource::identity;
use crate::resource::identity::evidence::{self, Evidence, Source};
use crate::resource::lookup::occupant;
use crate::value::plain_text::one_line;
use crate::value::{declared, from_text, look_up, nothing, planned_at, pointer, put, put_into};
use crate::wire::location::{self, last_segment};
use crate::wire::request::{parameter_attribute, path};
use crate::wire::response::parse_quietly;
use tfsdk::Value;

/// An id attribute whose name ends like this holds a whole link.
const LINK_NAMES: [&str; 5] = ["href", "link", "path", "uri", "url"];

/// Fills in the ids of `object` that are unknown in `plan`.
pub(super) fn add_returned_ids(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    operation: &'static Operation,
    accepted: &Accepted,
    plan: &Value,
    object: &mut Value,
) {
    let unknown_id_name =
        identity::own_id(declaration).filter(|name| planned_at(plan, name).is_unknown());
    match operation.told {
        None => {
            if let Some(location) = &accepted.response.location {
                fill_from_location(declaration, object, location, plan);
            }
        }
        Some(Told::Header(header)) => {
            let Some(Ok(text)) = accepted
                .response
                .headers
                .get(*header)
                .map(|value| value.to_str())
            else {
                return;
            };
            // The mapping says that the header has the id, so an `id` in the body is something else.
            if let Some(id_name) = unknown_id_name {
                put(object, id_name, Value::Null);
            }
            fill_from_location(declaration, object, text, plan);
            // The header may be the bare id, or a URL that does not fit the object's path.
            if let Some((id_name, segment)) = unknown_id_name.zip(last_segment(text)) {
                fill_if_null(declaration, object, id_name, &segment);
            }
        }
        Some(Told::Answer(at)) => {
            let text = match exchange.json(operation, accepted, declaration.attributes) {
                Ok(json) => json.and_then(|json| json.pointer(&pointer::of(at))?.scalar_text()),
                // The body is not JSON, and may be the id as plain text.
                Err(_) if at.is_empty() => single_word(&accepted.response.body),
                Err(_) => None,
            };
            if let Some((id_name, text)) = unknown_id_name.zip(text) {
                let id = id_from_text(declaration, id_name, at, text);
                fill_if_null(declaration, object, id_name, &id);
            }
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

/// Every value of the create's response that may be the id. `None` if the request determined the id, or there is no read.
pub(super) fn id_candidates(creation: &Creation<'_>) -> Option<Evidence> {
    let declaration = creation.declaration;
    if declaration.binding.read.is_none() || occupant::is_created_in_place(declaration) {
        return None;
    }
    let mut evidence = evidence::evidence(declaration)?;
    let response = &creation.accepted.response;
    let mapped_header = match creation.operation.told {
        Some(Told::Header(name)) => Some(*name),
        _ => None,
    };
    for header in mapped_header
        .into_iter()
        .chain(["Location", "Content-Location"])
    {
        if let Some(url) = response.header(header) {
            evidence.add_link(&url, &format!("header:{header}"));
        }
    }
    // If the mapping's expression has failed on the body, a read can still confirm an id of the original.
    let unconverted = || parse_quietly(response.unconverted.as_ref()?);
    if let Some(json) = parse_quietly(&response.body).or_else(unconverted) {
        // A 202 usually returns a task, whose `id` is not that of the object.
        let is_task = response.status == 202;
        let source_of_id = if is_task { Source::Hint } else { Source::Id };
        evidence.add_body(&json, creation.operation.unwraps, source_of_id);
    }
    Some(evidence)
}

/// The value for the attribute `id_name`, from the `text` at the pointer `at` of the response: `7` from a link such as
/// `/drinks/7`, or else all of `text`.
fn id_from_text(declaration: &'static Resource, id_name: &str, at: &str, text: String) -> String {
    let Some(attribute) = declared(declaration.attributes, id_name) else {
        return text;
    };
    let is_own_property = pointer::of(at).ends_with(&pointer::of_attribute(attribute));
    // If reads return this property too, the state keeps the whole link, as they do.
    if is_own_property && attribute.returned {
        return text;
    }
    if let Some(id) = evidence::evidence(declaration).and_then(|evidence| evidence.id_in(&text)) {
        return id;
    }
    // The link does not fit the object's path. Its last segment is the id, unless the id is itself a link: it has a
    // name such as `href`, or fills a parameter such as `{name+}`, which may contain slashes.
    let ids_are_links = LINK_NAMES.iter().any(|word| attribute.name.ends_with(word))
        || identity::item_path(declaration).is_some_and(|path| path.contains("+}"));
    if is_own_property || ids_are_links || !path::is_link(&text) {
        return text;
    }
    last_segment(&text).unwrap_or(text)
}

/// Matches the URL `location` against the object's path, and fills in the ids that are unknown in `plan`.
fn fill_from_location(
    declaration: &'static Resource,
    object: &mut Value,
    location: &str,
    plan: &Value,
) {
    let attributes = declaration.attributes;
    let path_parameters = declaration.binding.path_parameters;
    let Some(template) = identity::item_path(declaration) else {
        return;
    };
    for (parameter, text) in location::parameters(template, location) {
        let name = parameter_attribute(&parameter, attributes, path_parameters);
        if let Some(name) = name.filter(|name| planned_at(plan, name).is_unknown()) {
            fill_if_null(declaration, object, name, &text);
        }
    }
}

fn fill_if_null(declaration: &'static Resource, object: &mut Value, name: &str, text: &str) {
    if let Some(attribute) = declared(declaration.attributes, name)
        && look_up(object, name).is_none_or(Value::is_null)
    {
        let value = from_text(&attribute.kind, text);
        put_into(declaration.attributes, object, name, value);
    }
}

/// The body as text, if it is a single word.
fn single_word(body: &[u8]) -> Option<String> {
    let text = tfsdk_conventions::text::decode(body).ok()?;
    let text = text.trim();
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
