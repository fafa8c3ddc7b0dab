//! Decides whether the private state must record that Terraform created the object. Null in an attribute that no
//! response contains means "not set" after a create, but "unknown" after an import.

use crate::declaration::Resource;
use tfsdk::Value;

/// Whether the resource has such an attribute that is nested, or that `config` leaves unset.
pub(super) fn needs_record(resource: &Resource, config: &Value) -> bool {
    let attributes = resource.attributes;
    let is_nested = attributes.iter().any(|one| one.kind.has(|it| !it.returned));
    let mut unreturned = attributes.iter().filter(|one| !one.returned);
    is_nested || unreturned.any(|one| config.attribute(one.name).is_none_or(Value::is_null))
}
