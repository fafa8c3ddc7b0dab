//! Converts the entries of a map, or a list of keys, to the elements of a list, and back.

use super::pointer;
use crate::declaration::Operation;
use tfsdk::value::json::Json;

/// The property that each scalar of the list becomes, if `read` returns a list of keys.
pub(crate) fn bare_key(read: &Operation) -> Option<&'static str> {
    read.entries
        .filter(|place| matches!(read.among, [(property, _)] if property == place))
}

/// Turns the map in the response to `read` into a list, if it is declared to have one.
pub(crate) fn as_list(response: &mut Json, read: &Operation) {
    if let Some(place) = bare_key(read)
        && let Some(Json::Array(keys)) = response.pointer_mut(&pointer::of(read.unwraps))
    {
        let mut seen = std::collections::BTreeSet::new();
        keys.retain(|key| seen.insert(key.to_string()));
        keys.iter_mut()
            .for_each(|key| *key = element(std::mem::take(key), place));
    } else if let (Some(place), [(property, _)]) = (read.entries, read.among)
        && let Some(map) = response.pointer_mut(&pointer::of(read.unwraps))
        && let Json::Object(members) = map
    {
        let entries = std::mem::take(members).into_iter();
        let elements = entries
            .filter(|(_, value)| !value.is_null())
            .map(|(key, value)| {
                let mut element = element(value, place);
                element.insert(&pointer::of(property), Json::String(key));
                element
            });
        *map = Json::Array(elements.collect());
    }
}

/// An element that has `value` at `place`.
pub(crate) fn element(value: Json, place: &str) -> Json {
    let mut element = Json::Null;
    element.insert(&pointer::of(place), value);
    element
}

/// Adds null to `now` for each member that only `before` has: a merge patch keeps the members that it omits.
pub(crate) fn mark_removed(now: &mut Json, before: &Json) {
    if let (Json::Object(now), Json::Object(before)) = (now, before) {
        for (name, member) in before {
            mark_removed(now.entry(name.clone()).or_default(), member);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::declaration::get;

    #[test]
    fn entries_become_elements() {
        for (place, map, list) in [
            ("", r#"{"a/b":{"n":1},"c":null}"#, r#"[{"n":1,"k":"a/b"}]"#),
            ("v", r#"{"a":1}"#, r#"[{"v":1,"k":"a"}]"#),
        ] {
            let mut json = Json::parse(map).unwrap();
            as_list(&mut json, &get("/").among(&[("k", "k")]).entries(place));
            assert_eq!(json.to_string(), list);
        }
    }
}
