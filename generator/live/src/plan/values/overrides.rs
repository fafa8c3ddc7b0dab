//! Merging the values of the overrides file into a generated configuration.

use super::require;
use gen_model::model::{AttributeMap, Kind, Validator};
use serde_json::{Map, Value as Json};

/// `given` with keys such as `metadata.name` as nested objects.
pub fn nested(given: &Json) -> Json {
    let mut all = Json::Null;
    for (path, value) in given.as_object().into_iter().flatten() {
        *path.split('.').fold(&mut all, |object, name| {
            if !object.is_object() {
                *object = Json::Object(Map::new());
            }
            &mut object[name]
        }) = value.clone();
    }
    all
}

/// Whether `given` has a value, or null, for the attribute at `path` or for all of an object around it.
pub fn decides(given: &Json, path: &str) -> bool {
    let (name, rest) = path.split_once('.').unwrap_or((path, ""));
    given
        .get(name)
        .is_some_and(|value| rest.is_empty() || !value.is_object() || decides(value, rest))
}

/// Leaves the attributes that still need a sample beside `given`.
pub fn leave_open(attributes: &mut AttributeMap, given: &Json) {
    for (name, value) in given.as_object().into_iter().flatten() {
        let Some(attribute) = attributes.get(name).cloned() else {
            continue;
        };
        let rivals = attribute.validators.iter().filter_map(|check| match check {
            Validator::ConflictsWith(others) | Validator::ExactlyOneOf(others) => Some(others),
            _ => None,
        });
        let rivals: Vec<_> = rivals.flatten().filter(|_| !value.is_null()).collect();
        attributes.retain(|other, _| other == name || !rivals.contains(&other));
        match attributes.get_mut(name).map(|one| &mut one.kind) {
            Some(Kind::Object(members)) if value.is_object() => {
                leave_open(members, value);
                require(attributes, name);
            }
            _ => attributes.retain(|other, _| other != name),
        }
    }
}

/// Objects are merged by key, null removes a key, and any other value replaces the one in `config`.
pub fn merge(config: &mut Json, given: &Json) {
    let Json::Object(changes) = given else {
        return given.clone_into(config);
    };
    if !config.is_object() {
        *config = Json::Object(Map::new());
    }
    for (name, value) in changes {
        match (value, config.as_object_mut()) {
            (Json::Null, Some(all)) => drop(all.remove(name)),
            _ => merge(&mut config[name], value),
        }
    }
}
