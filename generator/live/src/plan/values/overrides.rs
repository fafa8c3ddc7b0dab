//! Merges the values of the live test's `--overrides` file into a generated configuration.

use super::require;
use gen_model::model::{AttributeMap, Kind, Resource};
use serde_json::{Map, Value as Json};
use tfsdk_conventions::collections::OrderBy;
use tfsdk_conventions::fold;

/// Renames a resource's overrides to its current arguments. A mapping line may have merged a path parameter with a
/// property, or taken the arguments out of their envelope.
pub fn for_resource(overrides: &Json, resource: &Resource) -> Json {
    let mut overrides = overrides.clone();
    for step in ["create", "update"] {
        let Some(given) = overrides.get_mut(step).and_then(Json::as_object_mut) else {
            continue;
        };
        let mut remaining = Vec::from_iter(std::mem::take(given));
        // A value under the present name wins.
        remaining.order_by_key(|(name, _)| resource.attributes.find(name).is_some());
        while let Some((name, value)) = remaining.pop() {
            let (root, rest) = name.split_once('.').unwrap_or((&name, ""));
            let is_envelope =
                (resource.operations.create.wraps.split('/')).any(|key| fold(key) == fold(root));
            match (current_name(resource, &name), value) {
                (None, value) if is_envelope && !rest.is_empty() => {
                    remaining.push((rest.to_owned(), value))
                }
                (None, Json::Object(members)) if is_envelope => remaining.extend(members),
                (new, mut value) => {
                    let name = new.unwrap_or(&name);
                    encode_argument(&resource.attributes, name, &mut value);
                    given.entry(name).or_insert(value);
                }
            }
        }
    }
    overrides
}

/// Writes the plain values in `value` as JSON text, wherever the argument takes that.
pub fn encode_json(kind: &Kind, value: &mut Json) {
    match (kind, value) {
        (Kind::Object(members), Json::Object(all)) => all
            .iter_mut()
            .for_each(|(name, member)| encode_argument(members, name, member)),
        (Kind::Map(element), Json::Object(all)) => {
            all.values_mut().for_each(|one| encode_json(element, one))
        }
        (Kind::List(element) | Kind::Set(element), Json::Array(all)) => {
            all.iter_mut().for_each(|one| encode_json(element, one))
        }
        // With a placeholder, JSON text may not be valid yet.
        (Kind::Json, Json::String(text)) if text.contains('{') || text.parse::<Json>().is_ok() => {}
        (Kind::Json, value) => *value = value.to_string().into(),
        _ => {}
    }
}

/// Null leaves an argument out.
fn encode_argument(attributes: &AttributeMap, path: &str, value: &mut Json) {
    if let Some(attribute) = attributes.find(path).filter(|_| !value.is_null()) {
        attribute.write_as_lists(value);
        encode_json(&attribute.kind, value);
    }
}

/// The attribute of this name, or the one that has the parameter or the property of this name.
fn current_name<'a>(resource: &'a Resource, name: &'a str) -> Option<&'a str> {
    if resource.attributes.find(name).is_some() {
        return Some(name);
    }
    let create = resource.operations.create.path_parameters.iter();
    let documented = resource
        .attributes
        .iter()
        .map(|(own, one)| (one.request_property(), own));
    let mut all = create
        .map(|(parameter, own)| (parameter.clone(), own))
        .chain(documented);
    all.find(|(spelled, _)| fold(spelled) == fold(name))
        .map(|(_, own)| own.as_str())
}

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

/// Removes the attributes that `given` supplies or conflicts with, so that only those which need a sample remain.
pub fn remove_given(attributes: &mut AttributeMap, given: &Json) {
    for (name, value) in given.as_object().into_iter().flatten() {
        let rivals = super::conflicting_attributes(attributes, name);
        attributes.retain(|other, _| value.is_null() || !rivals.contains(other));
        match attributes.get_mut(name).map(|one| &mut one.kind) {
            Some(Kind::Object(members)) if value.is_object() => {
                remove_given(members, value);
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
