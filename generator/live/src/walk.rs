//! Follows a property path through a raw body.
//! `generator/tests/it/walkers.rs` compares it with the other walkers.

use serde_json::Value as Json;
use tfsdk_conventions::property_path::{EACH, PropertyPath, Walker};

const WALKER: Walker<Json> = Walker {
    elements: |json| json.as_array().map(Vec::as_slice),
    member: |json, name| json.get(name),
    members: |json| Some(json.as_object()?.values().collect()),
};

/// The values at `pointer`, as the provider finds them in a list. An array at the end stands for its elements.
pub fn each<'a>(json: &'a Json, pointer: &str) -> Vec<&'a Json> {
    let found = WALKER.each(json, PropertyPath::new(pointer).steps());
    let values = found.into_iter().flat_map(|value| match value {
        Json::Array(elements) => elements.as_slice(),
        Json::Null => &[],
        other => std::slice::from_ref(other),
    });
    values.collect()
}

/// The value at `keys`; null if there is none. An array with one element may stand for that element.
pub fn select(object: &Json, keys: &[String]) -> Json {
    match (keys.split_first(), object) {
        (None, _) => object.clone(),
        (Some((key, rest)), Json::Array(all)) if key == EACH => {
            all.iter().map(|one| select(one, rest)).collect()
        }
        (Some(_), Json::Array(all)) if all.len() == 1 => select(&all[0], keys),
        (Some((key, rest)), _) => object.get(key).map_or(Json::Null, |one| select(one, rest)),
    }
}
