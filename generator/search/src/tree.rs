//! Reads and writes JSON values by path.

use serde_json::{Map, Value as Json};
use std::collections::HashSet;

/// The step into the only element of a list.
pub const FIRST: &str = "0";

/// Property names and indexes.
pub type Steps = Vec<String>;

/// `steps` as a path.
pub fn steps(steps: &[&str]) -> Steps {
    steps.iter().map(|&step| step.to_owned()).collect()
}

/// The value at a path; null if there is none.
pub fn get<'a>(value: &'a Json, steps: &[String]) -> &'a Json {
    steps.iter().fold(value, |value, step| match value {
        Json::Array(_) => step.parse().map_or(&Json::Null, |at: usize| &value[at]),
        _ => &value[step],
    })
}

/// Sets the value at a path, creating the objects and one-element lists that lead to it.
pub fn put(target: &mut Json, steps: &[String], value: Json) {
    let Some((step, rest)) = steps.split_first() else {
        return *target = value;
    };
    match target {
        Json::Object(all) if step != FIRST || !all.is_empty() => {
            put(all.entry(step).or_insert(Json::Null), rest, value)
        }
        Json::Array(all) if step == FIRST => {
            all.resize(1, Json::Null);
            put(&mut all[0], rest, value);
        }
        _ => {
            *target = match step == FIRST {
                true => Json::Array(Vec::new()),
                false => Json::Object(Map::new()),
            };
            put(target, steps, value);
        }
    }
}

/// Removes the property at a path.
pub fn remove(target: &mut Json, steps: &[String]) {
    if let Some((last, parent)) = steps.split_last()
        && let Some(Json::Object(all)) = target.pointer_mut(&pointer(parent))
    {
        all.remove(last);
    }
}

/// All values that are neither objects nor lists, shallow ones first.
pub fn leaves(value: &Json) -> Vec<(Steps, &Json)> {
    let (mut all, mut next) = (vec![(Steps::new(), value)], 0);
    while let Some((steps, value)) = all.get(next).cloned() {
        let below = |step: String| [&steps[..], &[step]].concat();
        match value {
            Json::Object(members) => {
                all.extend(members.iter().map(|(key, one)| (below(key.clone()), one)));
            }
            Json::Array(elements) => {
                let indexed = elements.iter().enumerate();
                all.extend(indexed.map(|(at, one)| (below(at.to_string()), one)));
            }
            _ => {}
        }
        next += 1;
    }
    all.retain(|(_, one)| !one.is_object() && !one.is_array());
    all
}

/// The last property name of a path.
pub fn name(steps: &[String]) -> &str {
    let is_name = |step: &&String| step.parse::<usize>().is_err();
    steps.iter().rfind(is_name).map_or("", String::as_str)
}

/// A string or a number as text.
pub fn text(value: &Json) -> Option<String> {
    match value {
        Json::String(text) if !text.is_empty() => Some(text.clone()),
        Json::Number(number) => Some(number.to_string()),
        _ => None,
    }
}

/// Whether two strings or numbers are alike, apart from their type and letter case.
pub fn is_same(one: &Json, other: &Json) -> bool {
    let texts = text(one).zip(text(other));
    texts.is_some_and(|(one, other)| one.eq_ignore_ascii_case(&other))
}

/// A predicate for whether a value is among the leaves of `node`, as [`is_same`] compares them.
pub(crate) fn among(node: &Json) -> impl Fn(&Json) -> bool + use<> {
    let (mut open, mut texts) = (vec![node], HashSet::new());
    while let Some(value) = open.pop() {
        match value {
            Json::Object(members) => open.extend(members.values()),
            Json::Array(elements) => open.extend(elements),
            leaf => texts.extend(text(leaf).map(|text| text.to_ascii_lowercase())),
        }
    }
    move |value| text(value).is_some_and(|text| texts.contains(&text.to_ascii_lowercase()))
}

/// Whether `marker` appears anywhere, in any letter case.
pub fn mentions(value: &Json, marker: &str) -> bool {
    value.to_string().to_lowercase().contains(marker)
}

/// A path as a JSON pointer.
pub fn pointer<T: AsRef<str>>(steps: &[T]) -> String {
    gen_model::source::Pointer::of(steps).to_string()
}

/// A path in the mapping's syntax: with dots, or as a JSON Pointer if a step contains a dot or a slash.
pub fn spelled<T: AsRef<str>>(steps: &[T]) -> String {
    let all = Vec::from_iter(steps.iter().map(AsRef::as_ref));
    match all.iter().any(|step| step.contains(['.', '/'])) || all == [FIRST] {
        true => pointer(steps),
        false => all.join("."),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use proptest::test_runner::{Config, RngSeed};

    proptest! {
        #![proptest_config(Config { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..Config::default() })]

        #[test]
        fn what_is_put_is_found_by_each_kind_of_path(paths in prop::collection::vec(prop::collection::vec("0|[ab/~]{1,2}", 1..4), 1..5)) {
            let mut value = Json::Null;
            for (number, path) in paths.iter().enumerate() {
                put(&mut value, path, number.into());
                prop_assert_eq!(get(&value, path), &Json::from(number));
                prop_assert_eq!(value.pointer(&pointer(path)), Some(get(&value, path)));
                prop_assert!(leaves(&value).iter().any(|(steps, _)| steps == path));
            }
        }
    }
}
