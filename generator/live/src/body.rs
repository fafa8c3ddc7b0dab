//! Inspects and compares raw JSON bodies for the live test, without using the provider's schema.

pub use crate::walk::each;
use gen_search::tree;
pub use gen_search::tree::{mentions, text};
use serde_json::Value as Json;
use tfsdk_conventions::PropertyPath;
pub use tfsdk_conventions::fold as normalised;

const MAX_DEPTH: usize = 6;

/// A property of a JSON object at any depth, with the keys that lead to it.
#[derive(Clone, Debug)]
pub struct Member<'a> {
    pub keys: Vec<&'a str>,
    pub value: &'a Json,
}

impl Member<'_> {
    /// Its own key, [`normalised`].
    pub fn key(&self) -> String {
        normalised(self.keys.last().unwrap_or(&""))
    }

    pub fn pointer(&self) -> String {
        tree::pointer(&self.keys)
    }
}

/// All members outside arrays, shallow ones first.
pub fn members(body: &Json) -> Vec<Member<'_>> {
    let root = match body.as_array().map(Vec::as_slice) {
        Some([only]) => only,
        _ => body,
    };
    let mut all = vec![Member {
        keys: Vec::new(),
        value: root,
    }];
    let mut next = 0;
    while let Some(parent) = all.get(next).cloned() {
        let children = parent
            .value
            .as_object()
            .filter(|_| parent.keys.len() < MAX_DEPTH);
        all.extend(children.into_iter().flatten().map(|(key, value)| Member {
            keys: [&parent.keys[..], &[key.as_str()]].concat(),
            value,
        }));
        next += 1;
    }
    all.split_off(1)
}

/// The elements of the arrays in a list response.
pub fn elements(body: &Json) -> Vec<&Json> {
    match body {
        Json::Array(all) => all.iter().collect(),
        _ => {
            let arrays = members(body)
                .into_iter()
                .filter_map(|one| one.value.as_array());
            arrays.flatten().collect()
        }
    }
}

/// Splits a value's JSON text into [`normalised`] words.
pub fn words(value: &Json) -> Vec<String> {
    let text = value.to_string();
    text.split(|c: char| !c.is_alphanumeric() && c != '_')
        .map(normalised)
        .collect()
}

pub fn is_empty(value: &Json) -> bool {
    match value {
        Json::Null | Json::Bool(false) => true,
        Json::String(text) => text.is_empty(),
        Json::Number(number) => number.as_f64() == Some(0.0),
        Json::Array(all) => all.is_empty(),
        Json::Object(all) => all.is_empty(),
        Json::Bool(true) => false,
    }
}

/// Whether it is empty, or an object with only such members.
pub fn is_blank(value: &Json) -> bool {
    match value {
        Json::Object(all) => all.values().all(is_blank),
        _ => is_empty(value),
    }
}

/// All strings in a value, at any depth.
pub fn texts(value: &Json) -> Vec<&str> {
    match value {
        Json::String(text) => vec![text],
        Json::Array(all) => all.iter().flat_map(texts).collect(),
        Json::Object(all) => all.values().flat_map(texts).collect(),
        _ => Vec::new(),
    }
}

/// Whether an error says that a value cannot be changed.
pub fn says_immutable(error: &Json) -> bool {
    let message = normalised(&error.to_string());
    let phrases = [
        "immutable",
        "readonly",
        "notbechanged",
        "notbemodified",
        "notchange",
    ];
    phrases.iter().any(|phrase| message.contains(phrase))
}

/// Whether the object itself contains `marker`, a test object's unique text. A list of children does not count.
pub fn is_marked(object: &Json, marker: &str) -> bool {
    let strings = members(object)
        .into_iter()
        .map(|one| one.value)
        .chain([object]);
    strings
        .filter(|one| one.is_string())
        .any(|one| mentions(one, marker))
}

/// Whether `stored` represents `sent`, allowing for expansion, order, letter case and added members.
pub fn covers(stored: &Json, sent: &Json) -> bool {
    match (stored, sent) {
        _ if stored == sent || sent.is_null() => true,
        // JSON attributes are strings, and the string `{}` or `0` is not empty although its value is.
        (_, Json::String(text))
            if !stored.is_string() && is_json_where(text, |sent| covers(stored, sent)) =>
        {
            true
        }
        (Json::String(text), _)
            if !sent.is_string() && is_json_where(text, |stored| covers(stored, sent)) =>
        {
            true
        }
        (Json::String(stored), Json::String(sent))
            if is_json_where(stored, |stored| {
                stored.is_object() && is_json_where(sent, |sent| sent == stored)
            }) =>
        {
            true
        }
        _ if is_empty(stored) || is_empty(sent) => is_empty(stored) && is_empty(sent),
        (Json::Array(stored), Json::Array(sent)) => sent
            .iter()
            .all(|one| stored.iter().any(|other| covers(other, one))),
        (Json::Object(stored), Json::Object(sent)) => {
            let pairs: Vec<_> = sent
                .iter()
                .filter_map(|(key, one)| {
                    let other = stored
                        .iter()
                        .find(|(own, _)| normalised(own) == normalised(key))?;
                    Some((other.1, one))
                })
                .collect();
            !pairs.is_empty() && pairs.into_iter().all(|(other, one)| covers(other, one))
        }
        (Json::Object(expanded), _) => expanded.values().any(|one| covers(one, sent)),
        (Json::Number(stored), Json::Bool(true)) => stored.as_u64() == Some(1),
        (Json::Number(stored), Json::Number(sent)) => stored.as_f64() == sent.as_f64(),
        (Json::String(stored), Json::String(sent)) if sent.ends_with("T00:00:00Z") => {
            stored.starts_with(sent.trim_end_matches('Z'))
        }
        _ => lowercase_text(stored) == lowercase_text(sent),
    }
}

fn is_json_where(text: &str, check: impl FnOnce(&Json) -> bool) -> bool {
    serde_json::from_str(text).is_ok_and(|value| check(&value))
}

fn lowercase_text(value: &Json) -> String {
    text(value)
        .unwrap_or_else(|| value.to_string())
        .to_lowercase()
}

/// The value in a configuration or state at an attribute path such as `metadata.name`; null if there is none.
pub fn get<'a>(object: &'a Json, path: &str) -> &'a Json {
    path.split('.').fold(object, |value, name| &value[name])
}

/// Whether `path` is `outer`, or the path of something inside it.
pub fn is_within(path: &str, outer: &str) -> bool {
    let rest = path.strip_prefix(outer);
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
}

/// Whether one of the paths is within the other.
pub fn is_related(one: &str, other: &str) -> bool {
    is_within(one, other) || is_within(other, one)
}

/// The top-level attribute of an attribute path.
pub fn root(path: &str) -> &str {
    path.split('.').next().unwrap_or(path)
}

/// The paths of the objects around the attribute at `path`: `a` and `a.b` for `a.b.c`.
pub fn parents(path: &str) -> impl Iterator<Item = &str> {
    path.match_indices('.').map(|(end, _)| &path[..end])
}

/// Sets the value at an attribute path. Null removes it, and the objects that it leaves empty.
pub fn set(object: &mut Json, path: &str, value: Json) {
    if !object.is_object() {
        *object = Json::Object(serde_json::Map::new());
    }
    let (name, rest) = path.split_once('.').unwrap_or((path, ""));
    let is_removal = value.is_null();
    match rest {
        "" => object[name] = value,
        _ => set(&mut object[name], rest, value),
    }
    if is_removal
        && is_empty(&object[name])
        && let Some(all) = object.as_object_mut()
    {
        all.remove(name);
    }
}

/// Converts an operation's envelope to a JSON pointer. The runtime also accepts a bare property name.
pub fn as_pointer(unwraps: &str) -> String {
    PropertyPath::new(unwraps).to_pointer()
}

/// Whether a property path picks an element of a list by its position, as `aliases.0` does.
pub fn has_index<T: AsRef<str>>(steps: impl IntoIterator<Item = T>) -> bool {
    steps
        .into_iter()
        .any(|step| step.as_ref().parse::<usize>().is_ok())
}

/// Whether an envelope leads through a list or the object's own name, where the test does not look for values.
pub fn is_opaque(envelope: &str) -> bool {
    let mut steps = envelope.split('/').skip(1).enumerate();
    steps.any(|(at, step)| is_name_step(step) || at > 0 && step == tree::FIRST)
}

/// Whether a step of an envelope stands for the object's own name.
pub fn is_name_step(step: &str) -> bool {
    step == "*" || step.starts_with('{')
}

#[cfg(test)]
mod tests {
    use super::covers;
    use serde_json::json;

    #[test]
    fn json_text_is_compared_by_its_value() {
        let values = [
            json!({}),
            json!([]),
            json!(0),
            json!(false),
            json!({"a": 1}),
        ];
        for value in values {
            let text = json!(value.to_string());
            assert!(covers(&value, &text) && covers(&text, &value), "{value}");
        }
        assert!(!covers(&json!({}), &json!(r#"{"a":1}"#)));
        assert!(!covers(&json!({"a": 1}), &json!("{}")));
        assert!(!covers(&json!(0), &json!("1")));
    }
}
