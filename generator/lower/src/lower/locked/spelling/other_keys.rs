//! Stops a regeneration if a resource's path now asks for another key, until the mapping says what becomes of the
//! stored one: with `id` for the object's own key, or with `upgrades`.
//!
//! ```text
//! error: `/users/{username}` takes `username` in place of `id`, so the stored `id` of `user` may no longer find its object
//! ```
//!
//! The paths are compared after `paths` has undone harmless renames. The error does not appear if the entry has an
//! upgrade to a newer schema version, or if it has an `id` and states already hold that attribute.

use super::paths;
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer;
use crate::lower::locked::index::is_same_call;
use crate::lower::locked::role::{self, Role};
use crate::lower::locked::{Previous, without_prefix};
use crate::mapping::Mapping;
use crate::model::{Provider, Reason, Resource};
use crate::openapi::Api;
use tfsdk_conventions::suggestion::{Suggestion, Value};

/// A path parameter that asks for another key than in the lock.
struct OtherKey<'a> {
    path: &'a str,
    locked_parameter: String,
    parameter: String,
    /// The attribute that fills the parameter in the lock.
    locked_attribute: &'a String,
    /// The attribute that fills it in the new resource.
    attribute: &'a String,
    /// Whether it is the object's own key and states already have the new attribute, so that they need no upgrade.
    is_settled_by_id: bool,
}

pub fn report(
    api: &Api,
    mapping: &Mapping,
    previous: Previous<'_>,
    provider: &Provider,
    sink: &mut Sink,
) {
    for (type_name, locked) in &previous.model.resources {
        let Some(resource) = provider.resources.get(type_name) else {
            continue;
        };
        // The resources that were split from one `oneOf` share an entry.
        let split_entry = resource.reasons.iter().find_map(Reason::split_entry);
        let name = split_entry.unwrap_or(without_prefix(&previous.model.name, type_name));
        let mut keys = find(api, previous.model, locked, resource);
        if let Some(entry) = mapping.resources.get(name) {
            let has_new_upgrade = entry
                .state
                .upgrades
                .keys()
                .any(|version| *version > locked.schema_version);
            if has_new_upgrade {
                continue;
            }
            if entry.identity.id.is_some() {
                keys.retain(|key| !key.is_settled_by_id);
            }
        }
        if !keys.is_empty() {
            sink.push(error(name, locked, &keys));
        }
    }
}

/// The other keys in the read, update and delete, once for each locked attribute.
fn find<'a>(
    api: &Api,
    previous: &Provider,
    locked: &'a Resource,
    resource: &'a Resource,
) -> Vec<OtherKey<'a>> {
    let mut keys: Vec<OtherKey<'_>> = Vec::new();
    for (role, locked_call) in role::calls(&locked.operations) {
        let Some(call) = role::call(&resource.operations, role) else {
            continue;
        };
        let has_renamed_parameters =
            locked_call.path != call.path && is_same_call(locked_call, call);
        // The create does not address a stored object.
        if role == Role::Create || !has_renamed_parameters {
            continue;
        }
        for position in
            paths::other_keys(api, previous, locked_call, &locked.attributes, &call.path)
        {
            let locked_parameter = infer::parameters(&locked_call.path).swap_remove(position);
            let parameter = infer::parameters(&call.path).swap_remove(position);
            if let Some(locked_attribute) = locked_call.path_parameters.get(&locked_parameter)
                && let Some(attribute) = call.path_parameters.get(&parameter)
                && keys
                    .iter()
                    .all(|key| key.locked_attribute != locked_attribute)
            {
                let is_own_key = locked.key() == Some(locked_attribute);
                keys.push(OtherKey {
                    path: &call.path,
                    locked_parameter,
                    parameter,
                    locked_attribute,
                    attribute,
                    is_settled_by_id: is_own_key && locked.attributes.find(attribute).is_some(),
                });
            }
        }
    }
    keys
}

fn error(name: &str, locked: &Resource, keys: &[OtherKey<'_>]) -> Diagnostic {
    let need_upgrade = Vec::from_iter(keys.iter().filter(|key| !key.is_settled_by_id));
    let (key, help) = match need_upgrade.first() {
        Some(key) => (*key, help_with_upgrade(name, locked, &need_upgrade)),
        None => (&keys[0], help_with_id(name, &keys[0])),
    };
    let OtherKey {
        path,
        parameter,
        locked_parameter,
        locked_attribute,
        ..
    } = key;
    let message = format!(
        "`{path}` takes `{parameter}` in place of `{locked_parameter}`, so the stored `{locked_attribute}` of `{name}` may no longer find its object"
    );
    Diagnostic::error(Code::UpgradeUnderivable, message).help(help)
}

fn help_with_id(name: &str, key: &OtherKey<'_>) -> String {
    let line = |attribute: &str| Suggestion::resource(name).set("id", attribute);
    let keep = line(key.locked_attribute);
    if key.attribute == key.locked_attribute {
        return format!(
            "write {keep} if the API still takes that value, or name the attribute that it takes there"
        );
    }
    let change = line(key.attribute);
    format!("write {change} to use that attribute, or {keep} if the API still takes the old value")
}

fn help_with_upgrade(name: &str, locked: &Resource, keys: &[&OtherKey<'_>]) -> String {
    let line = |migration: &str, value: Value| {
        let upgrade = (
            locked.schema_version.to_string(),
            Value::object([(migration, value)]),
        );
        Suggestion::resource(name).set("upgrades", Value::object([upgrade]))
    };
    let moves = keys
        .iter()
        .map(|key| (key.locked_attribute, key.attribute.as_str().into()));
    let drops = keys.iter().map(|key| key.locked_attribute.as_str());
    format!(
        "write {} if the API still takes the old value, or {} to discard it, after which users must import their objects again",
        line("move", Value::object(moves)),
        line("drop", Value::list(drops)),
    )
}
