//! JSON Pointers (RFC 6901) to the properties of attributes.

use crate::declaration::{Attribute, Wire};
use tfsdk::value::json::Json;
use tfsdk_conventions::PropertyPath;
pub(crate) use tfsdk_conventions::pointer::escape;

/// The pointer for `wire`, a property name or already a pointer; empty for the whole object.
pub(crate) fn of(wire: &str) -> String {
    PropertyPath::new(wire).to_pointer()
}

pub(crate) fn unescape(token: &str) -> String {
    tfsdk_conventions::pointer::unescape(token).into_owned()
}

/// The pointer to `attribute` in the response object that has it; empty for an inlined attribute, such as a variant.
pub(crate) fn of_attribute(attribute: &Attribute) -> String {
    if attribute.inline {
        return String::new();
    }
    of(match attribute.wire.in_response() {
        "" => attribute.name,
        wire => split_wire_form(wire).0,
    })
}

/// A document that has nothing but `json`, at `wire`. In a pointer, `0` is the only element of a list.
pub(crate) fn wrap(wire: &str, json: Json) -> Json {
    let mut outer = Json::Null;
    insert(
        &mut outer,
        &of(wire),
        json,
        PropertyPath::new(wire).is_pointer(),
    );
    outer
}

/// Puts `value` at `pointer`. With `has_indices`, a missing container is an array if the step into it is `0`.
pub(crate) fn insert(json: &mut Json, pointer: &str, value: Json, has_indices: bool) {
    for (at, _) in pointer.match_indices("/0").filter(|_| has_indices) {
        let is_step = matches!(pointer.as_bytes().get(at + 2), None | Some(b'/'));
        if is_step && json.pointer(&pointer[..at]).is_none_or(Json::is_null) {
            json.insert(&pointer[..at], Json::Array(Vec::new()));
        }
    }
    json.insert(pointer, value);
}

/// Removes the member of an object at `place`.
pub(crate) fn remove(object: &mut Json, place: &str) {
    let Some((around, last)) = place.rsplit_once('/') else {
        return;
    };
    let name = unescape(last);
    if let Some(members) = object.pointer_mut(around).and_then(Json::as_object_mut) {
        members.shift_remove(&name);
    }
}

/// Like [`remove`], where the step `*` is each element of an array or value of a map.
pub(crate) fn remove_each(json: &mut Json, place: &str) {
    let Some((outer, inner)) = place.split_once("/*/") else {
        return remove(json, place);
    };
    let inner = format!("/{inner}");
    match json.pointer_mut(outer) {
        Some(Json::Array(all)) => all.iter_mut().for_each(|one| remove_each(one, &inner)),
        Some(Json::Object(all)) => all.values_mut().for_each(|one| remove_each(one, &inner)),
        _ => {}
    }
}

/// Where a request body has `attribute`, in the shape of [`crate::value::projection::written`].
pub(crate) fn in_request(attribute: &Attribute) -> String {
    match attribute.wire {
        Wire::Same(place) if attribute.inline || place.is_empty() => of_attribute(attribute),
        Wire::Same(place) | Wire::Different(&[_, place]) => {
            of(split_projection(split_wire_form(place).0).0)
        }
    }
}

/// Splits `wire` before its first projection step, `*` or `{}` (see [`super::projection`]).
pub(crate) fn split_projection(wire: &str) -> (&str, &str) {
    PropertyPath::new(wire).split_projection()
}

/// The pointer without its last step `{as FORM}`, and that form.
pub(crate) fn split_wire_form(wire: &str) -> (&str, Option<&str>) {
    let parts = wire
        .strip_suffix('}')
        .and_then(|open| open.rsplit_once("/{as "));
    parts.map_or((wire, None), |(place, form)| (place, Some(form)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::declaration::string;

    #[test]
    fn objects_and_lists_of_one_are_put_around_a_body() {
        for (wire, wrapped) in [
            ("", "true"),
            ("a/b", r#"{"a/b":true}"#),
            ("0", r#"{"0":true}"#),
            ("/0", "[true]"),
            ("/sets/0/set", r#"{"sets":[{"set":true}]}"#),
        ] {
            assert_eq!(wrap(wire, Json::Bool(true)).to_string(), wrapped);
        }
    }

    #[test]
    fn names_become_pointers() {
        assert_eq!(of(""), "");
        assert_eq!(of("name"), "/name");
        assert_eq!(of("os.version"), "/os.version");
        assert_eq!(of("a~b"), "/a~0b");
        assert_eq!(of("/metadata/name"), "/metadata/name");
        assert_eq!(of_attribute(&string("name")), "/name");
        assert_eq!(of_attribute(&string("name").wire("Name")), "/Name");
    }
}
