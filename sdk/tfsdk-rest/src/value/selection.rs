//! Selects all values at a pointer that steps through lists, such as `/holders/*/card`.

use super::pointer::{EACH, unescape};
use tfsdk::value::json::Json;

/// The values at `pointer`. The step `*` is each element of an array or value of a map. A name below an array is that
/// member of each element.
pub(crate) fn each<'a>(json: &'a Json, pointer: &str) -> Vec<&'a Json> {
    let steps = pointer.split('/').skip(1);
    steps.fold(vec![json], |found, step| {
        let step = unescape(step);
        let inner = found.into_iter().flat_map(|json| below(json, &step));
        inner.collect()
    })
}

fn below<'a>(json: &'a Json, step: &str) -> Vec<&'a Json> {
    match (json, step.parse::<usize>()) {
        (Json::Array(elements), _) if step == EACH => elements.iter().collect(),
        (Json::Array(elements), Ok(index)) => Vec::from_iter(elements.get(index)),
        (Json::Array(elements), Err(_)) => {
            let inner = elements.iter().flat_map(|element| below(element, step));
            inner.collect()
        }
        (Json::Object(members), _) => match members.get(step) {
            Some(member) => vec![member],
            None if step == EACH => members.values().collect(),
            None => Vec::new(),
        },
        _ => Vec::new(),
    }
}

/// The parts of `pointer` before and after its first `*`.
pub(crate) fn split_at_each(pointer: &str) -> Option<(&str, &str)> {
    let mut parts = pointer.match_indices("/*");
    parts.find_map(|(at, step)| {
        let rest = &pointer[at + step.len()..];
        (rest.is_empty() || rest.starts_with('/')).then_some((&pointer[..at], rest))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pointers_step_through_arrays_and_maps() {
        let text =
            r#"{"a":[{"b":1},{},{"b":[2]},null],"m":{"x":{"b":3},"y":{"b":4}},"s":{"*":5,"t":6}}"#;
        let json = Json::parse(text).unwrap();
        for (pointer, expected) in [
            ("/a/*/b", "1 [2]"),
            ("/a/b", "1 [2]"),
            ("/a/*/b/*", "2"),
            ("/a/2/b/0", "2"),
            ("/a/9", ""),
            ("/m/*/b", "3 4"),
            ("/m/b", ""),
            ("/s/*", "5"),
        ] {
            let found = each(&json, pointer).into_iter().map(Json::to_string);
            assert_eq!(Vec::from_iter(found).join(" "), expected, "{pointer}");
        }
    }

    #[test]
    fn only_a_whole_step_splits_a_pointer() {
        assert_eq!(split_at_each("/a/*/b/*"), Some(("/a", "/b/*")));
        assert_eq!(split_at_each("/*x/*"), Some(("/*x", "")));
        assert_eq!(split_at_each("/a/*x"), None);
    }
}
