//! Rewrites a draw's mapping and configurations in another spelling.

use serde_json::{Map, Value as Json, json};
use std::collections::BTreeSet;

/// The lists of objects in the sweeps: the entry of the resource, the attribute, and its key.
const LISTS: [(&str, &str, &str); 3] = [
    ("widget", "accounts", "name"),
    ("cluster", "pools", "name"),
    ("relay", "slots", "label"),
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Spelling {
    pub secrets: Secrets,
    pub lists: Lists,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Secrets {
    Stored,
    Twins,
    /// Every other element uses the twin.
    Mixed,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lists {
    AsDrawn,
    /// With `order: {key}`, and configured in the order of the keys.
    Keyed,
    Maps,
}

impl Spelling {
    /// Every spelling has the twins in its schema, so that the first run knows which secrets have one.
    pub fn mapping(self, document: &Json, drawn: &Json) -> Json {
        let mut mapping = drawn.clone();
        mapping["rules"] = {
            let mut rules = drawn["rules"].as_array().cloned().unwrap_or_default();
            rules.push(json!({"match": "*:**", "write_only": "twin"}));
            json!(rules)
        };
        let document = document.to_string();
        for (entry, list, key) in LISTS {
            let exists =
                drawn["resources"][entry].is_object() && document.contains(&format!("{list}\":"));
            if !exists || self.lists == Lists::AsDrawn {
                continue;
            }
            let line = &mut mapping["resources"][entry]["attributes"][list];
            line["order"] = json!({"key": key});
            if self.lists == Lists::Maps {
                line["type"] = json!("map");
            } else {
                line["type"] = json!("list");
            }
            line.as_object_mut().unwrap().remove("block");
        }
        mapping
    }

    /// `secrets` has the names of the arguments that have a twin.
    pub fn config(self, drawn: &Json, secrets: &BTreeSet<String>) -> Json {
        let mut config = drawn.clone();
        if self.secrets != Secrets::Stored {
            each_object(&mut config, "", &mut |owner, object| {
                let is_odd = owner.bytes().next().is_some_and(|byte| byte % 2 == 1);
                if self.secrets == Secrets::Twins || is_odd {
                    use_twins(object, secrets);
                }
            });
            ignore_twins_too(&mut config, secrets);
        }
        for (_, list, key) in LISTS {
            let Some(Json::Array(elements)) = config.get_mut(list) else {
                continue;
            };
            if self.lists != Lists::AsDrawn {
                elements.sort_by_key(|element| element[key].to_string());
            }
            if self.lists == Lists::Maps {
                config[list] = as_map(elements, key);
            }
        }
        config
    }
}

pub fn has_list(config: &Json) -> bool {
    LISTS.iter().any(|(_, list, _)| config[list].is_array())
}

/// Whether the lists of `state` are in the order of their keys.
pub fn is_sorted(state: &Json) -> bool {
    LISTS.iter().all(|(_, list, key)| {
        let elements = state[*list].as_array().into_iter().flatten();
        elements
            .map(|element| element[*key].to_string())
            .is_sorted()
    })
}

/// Visits the objects in `json`, each with its name, or else with the key under which it is.
pub fn each_object(
    json: &mut Json,
    key: &str,
    visit: &mut dyn FnMut(&str, &mut Map<String, Json>),
) {
    match json {
        Json::Array(elements) => {
            for element in elements {
                let name = element.get("name").or(element.get("label"));
                let name = name.and_then(Json::as_str).unwrap_or(key).to_owned();
                each_object(element, &name, visit);
            }
        }
        Json::Object(members) => {
            visit(key, members);
            for (name, member) in members {
                each_object(member, name, visit);
            }
        }
        _ => {}
    }
}

/// The version follows from the value, so a reverted configuration has its earlier version again.
fn use_twins(object: &mut Map<String, Json>, secrets: &BTreeSet<String>) {
    for secret in secrets {
        let Some(value) = object.remove(secret).filter(|value| !value.is_null()) else {
            continue;
        };
        let next = |sum: u64, byte: u8| (sum * 31 + u64::from(byte)) % 999_983;
        let version = value.to_string().bytes().fold(0, next);
        object.insert(format!("{secret}_wo"), value);
        object.insert(format!("{secret}_wo_version"), json!(version));
    }
}

fn ignore_twins_too(config: &mut Json, secrets: &BTreeSet<String>) {
    let Some(Json::Array(ignored)) = config.pointer_mut("/lifecycle/ignore_changes") else {
        return;
    };
    for address in ignored.clone().iter().filter_map(Json::as_str) {
        if secrets.contains(address.rsplit('.').next().unwrap()) {
            ignored.extend(["wo", "wo_version"].map(|suffix| json!(format!("{address}_{suffix}"))));
        }
    }
}

fn as_map(elements: &[Json], key: &str) -> Json {
    let entry = |element: &Json| {
        let mut entry = element.clone();
        let name = entry.as_object_mut().unwrap().remove(key).unwrap();
        (name.as_str().unwrap().to_owned(), entry)
    };
    elements.iter().map(entry).collect()
}
