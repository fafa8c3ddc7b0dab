//! Addresses the values of the server, a configuration and a plan alike, as in `relays.main.slots.a.weight`.

use serde_json::{Value as Json, json};
use std::collections::BTreeMap;

/// The relay that every draw manages.
pub const MAIN: &str = "relays.main";

/// The values by their paths, without the empty ones. A list of strings is one value.
#[derive(Default)]
pub struct Values(BTreeMap<String, Json>);

impl Values {
    pub fn of(root: &Json) -> Self {
        let mut values = Self::default();
        for (name, member) in root.as_object().into_iter().flatten() {
            values.add(name.clone(), member);
        }
        values
    }

    fn add(&mut self, path: String, json: &Json) {
        match json {
            Json::Object(members) => {
                for (name, member) in members {
                    self.add(format!("{path}.{name}"), member);
                }
            }
            Json::Array(elements) if elements.iter().all(Json::is_object) => {
                for element in elements {
                    self.add(format!("{path}.{}", label(element)), element);
                }
            }
            _ if json.is_null() || json == "" => {}
            _ => {
                let duplicate = self.0.insert(path.clone(), json.clone());
                assert_eq!(duplicate, None, "two elements have {path}");
            }
        }
    }

    pub fn get(&self, path: &str) -> &Json {
        self.0.get(path).unwrap_or(&Json::Null)
    }

    pub fn has(&self, path: &str) -> bool {
        self.0.contains_key(path)
    }

    /// Whether the innermost relay or slot around `path` exists.
    pub fn has_holder_of(&self, path: &str) -> bool {
        let depth = if is_in_slot(path) { 4 } else { 2 };
        let holder = Vec::from_iter(path.split('.').take(depth)).join(".");
        self.has(&format!("{holder}.label"))
    }

    pub fn paths(&self) -> impl Iterator<Item = &str> {
        self.0.keys().map(String::as_str)
    }
}

/// The key of a relay or a slot.
pub fn label(element: &Json) -> &str {
    element["label"].as_str().unwrap_or_default()
}

pub fn last_name(path: &str) -> &str {
    path.rsplit('.').next().unwrap_or(path)
}

/// The top-level attribute of a relay that has `path`.
pub fn argument(path: &str) -> &str {
    path.split('.').nth(2).unwrap_or(path)
}

pub fn is_in_slot(path: &str) -> bool {
    argument(path) == "slots"
}

pub fn in_main(path: &str) -> String {
    format!("{MAIN}.{path}")
}

pub fn find<'a>(root: &'a mut Json, path: &str) -> Option<&'a mut Json> {
    path.split('.').try_fold(root, |json, step| match json {
        Json::Array(elements) => elements.iter_mut().find(|element| label(element) == step),
        _ => json.get_mut(step),
    })
}

/// Sets a property or an element if its parent exists. Null removes it.
pub fn set(root: &mut Json, path: &str, mut value: Json) {
    let (parent, name) = path.rsplit_once('.').expect("a nested path");
    match find(root, parent) {
        Some(Json::Array(elements)) if value.is_null() => {
            elements.retain(|element| label(element) != name);
        }
        Some(Json::Array(elements)) => {
            value["label"] = json!(name);
            match elements.iter().position(|element| label(element) == name) {
                Some(index) => elements[index] = value,
                None => elements.push(value),
            }
        }
        Some(Json::Object(members)) if value.is_null() => drop(members.remove(name)),
        Some(object) => object[name] = value,
        None => {}
    }
}
