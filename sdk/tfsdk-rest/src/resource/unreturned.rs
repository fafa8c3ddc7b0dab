//! Decides whether the private state must record that Terraform created the object. Null in an attribute that no
//! response contains means "not set" after a create, but "unknown" after an import.

use crate::declaration::Resource;
use tfsdk::Value;

/// Whether the resource has such an attribute that is nested, or that `config` leaves unset.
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
