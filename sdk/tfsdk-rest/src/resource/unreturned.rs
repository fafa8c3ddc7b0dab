//! Attributes that answers never have. Null in the state means "not set" of an object that Terraform has
//! created, and "nobody knows" of one that it has imported.

use crate::declaration::Resource;
use tfsdk::Value;

/// Whether the private state must record that what the configuration of a new object leaves out is not set.
pub(super) fn needs_record(resource: &Resource, config: &Value) -> bool {
    let is_nested = resource
        .attributes
        .iter()
        .any(|one| one.kind.has(|inner| !inner.returned));
    is_nested || unset(resource, config).next().is_some()
}

fn unset(resource: &Resource, object: &Value) -> impl Iterator<Item = &'static str> {
    let unreturned = resource.attributes.iter().filter(|one| !one.returned);
    let names = unreturned.map(|one| one.name);
    names.filter(|name| object.attribute(name).is_none_or(Value::is_null))
}
