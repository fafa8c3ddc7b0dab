//! Pointers that convert between an attribute's value and the shape that the API gives it.
//!
//! Beyond RFC 6901, a step can be `*`, each element of an array or value of a map: `/roles/*/id`. In requests it can also be `{}` or
//! `{type=people}`: an object that exists only with a value, and may have one constant member.

use super::pointer::{self, split_projection};
use super::selection::{next, select};
use crate::declaration::{Attribute, Wire};
use std::borrow::Cow;
use tfsdk::value::json::Json;
use tfsdk_conventions::property_path::{EACH, constant_member};

/// Whether `json` can be the object: a JSON object, or the array that an attribute is all of.
pub(crate) fn is_object(attributes: &[Attribute], json: &Json) -> bool {
    let is_whole = |one: &Attribute| matches!(split_projection(one.wire.in_response()), ("", steps) if !steps.is_empty());
    match json {
        Json::Array(_) => attributes.iter().any(is_whole),
        other => other.as_object().is_some(),
    }
}

/// The value of `attribute` in the response `object`.
pub(crate) fn read<'a>(attribute: &Attribute, object: &'a Json) -> Option<Cow<'a, Json>> {
    let place = pointer::of_attribute(attribute);
    if attribute.inline || !attribute.wire.in_response().starts_with('/') {
        return object.pointer(&place).map(Cow::Borrowed);
    }
    select(object, &place, &attribute.kind)
        .or_else(|| unexpanded(attribute, &place, object).map(Cow::Borrowed))
}

/// The response to a write often has the shape of the request, with an id where a read has the object.
fn unexpanded<'a>(attribute: &Attribute, read: &str, object: &'a Json) -> Option<&'a Json> {
    let Wire::Different(_) = attribute.wire else {
        return None;
    };
    let sent = pointer::in_request(attribute);
    let found = object.pointer(&sent)?;
    let is_expanded = read.strip_prefix(&sent).and_then(next).is_some();
    match found {
        Json::Object(_) => None,
        Json::Array(_) => (read == "/*").then_some(found),
        _ => is_expanded.then_some(found),
    }
}

/// Converts `value` to the shape that requests have at [`pointer::in_request`].
pub(crate) fn written(attribute: &Attribute, value: Json) -> Json {
    let (Wire::Same(wire) | Wire::Different(&[_, wire])) = attribute.wire;
    match split_projection(pointer::split_wire_form(wire).0).1 {
        "" => value,
        _ if value.as_str() == Some("") => Json::Null,
        steps => build(value, steps),
    }
}

fn build(value: Json, steps: &str) -> Json {
    let Some((step, rest)) = next(steps).filter(|_| !value.is_null()) else {
        return value;
    };
    match (value, constant_member(step)) {
        (Json::Array(elements), _) if step == EACH => {
            Json::Array(elements.into_iter().map(|one| build(one, rest)).collect())
        }
        (value, Some(constant)) => {
            let mut object = build(value, rest);
            if let Some((name, text)) = constant.split_once('=') {
                object.insert(&format!("/{name}"), Json::String(pointer::unescape(text)));
            }
            object
        }
        (value, None) => Json::from_iter([(pointer::unescape(step), build(value, rest))]),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::declaration::{Kind, string};

    fn json(text: &str) -> Json {
        Json::parse(text).unwrap()
    }

    #[test]
    fn values_are_selected_from_expanded_and_unexpanded_responses() {
        let (one, many) = (&["/a/id", "/a"], &["/a/*/id", "/a"]);
        for (places, response, found) in [
            (one, r#"{"a":{"id":4}}"#, Some("4")),
            (one, r#"{"a":4}"#, Some("4")),
            (one, r#"{"a":null}"#, Some("null")),
            (one, r#"{"a":{"name":"x"}}"#, None),
            (one, "{}", None),
            (many, r#"{"a":[{"id":4},{"id":9}]}"#, Some("[4,9]")),
            (many, r#"{"a":{"id":4}}"#, Some("[4]")),
            (many, r#"{"a":[4,9]}"#, Some("[4,9]")),
            (many, r#"{"a":[{"name":"x"}]}"#, None),
            (&["/*", "/a"], "[1]", Some("[1]")),
            (&["/*", "/a"], r#"{"a":[1]}"#, Some("[1]")),
        ] {
            let (attribute, body) = (string("a").read_and_sent_at(places), json(response));
            let selected = read(&attribute, &body).map(|one| one.to_string());
            assert_eq!(selected.as_deref(), found, "{response}");
        }
    }

    #[test]
    fn ids_are_selected_from_the_values_of_a_map() {
        static IDS: Kind = Kind::List(&Kind::String);
        let attribute = crate::declaration::map("a", &IDS).read_and_sent_at(&["/a/*/*/id", "/a"]);
        for response in [r#"{"a":{"k":[{"id":"x"}]}}"#, r#"{"a":{"k":["x"]}}"#] {
            let body = json(response);
            let selected = read(&attribute, &body).map(|one| one.to_string());
            assert_eq!(selected.as_deref(), Some(r#"{"k":["x"]}"#));
        }
    }

    #[test]
    fn references_are_built_around_values_but_not_around_null() {
        for (wire, value, place, sent) in [
            ("/a/{}/id", "4", "/a", r#"{"id":4}"#),
            ("/a/{}/id", "null", "/a", "null"),
            ("/a/*/{t=x~1y}/id", "[4]", "/a", r#"[{"id":4,"t":"x/y"}]"#),
            ("/a/*/id", "[]", "/a", "[]"),
            ("/*", "[4]", "", "[4]"),
            ("*", "[4]", "/*", "[4]"),
            ("/a/{b}", "4", "/a/{b}", "4"),
        ] {
            let attribute = string("a").wire(wire);
            assert_eq!(pointer::in_request(&attribute), place);
            assert_eq!(written(&attribute, json(value)).to_string(), sent);
        }
    }
}
