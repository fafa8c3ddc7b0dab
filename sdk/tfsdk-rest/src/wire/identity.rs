//! Determines the attributes that address an object, such as `stand` and `id` for `/stands/{stand}/drinks/{id}`.

use super::request::{parameter_addresses, parameter_attribute, path};
use crate::declaration::{Attribute, Operation, Presence, Resource};

/// The attributes in the path of the read operation, or else of update or delete; the keys outside it; and those that distinguish
/// the object from the others of a list, where it is read in one. The declared key is the last.
pub(crate) fn identity(resource: &Resource) -> Vec<&'static str> {
    let binding = resource.binding;
    let operations = [&binding.read, &binding.update, &binding.delete];
    let Some(operation) = operations.into_iter().flatten().next() else {
        return Vec::new();
    };
    let attributes = resource.attributes;
    let named = |parameter| parameter_attribute(parameter, attributes, binding.path_parameters);
    let mut identity: Vec<_> = path::parameters(operation.path).filter_map(named).collect();
    let is_key = |name: &&str| {
        let attribute = attributes.iter().find(|attribute| attribute.name == *name);
        attribute.is_some_and(|attribute| {
            attribute.is_key() || is_assigned_parameter(resource, operation, attribute)
        })
    };
    let keys = path::parameters(binding.import_id).filter(is_key);
    for name in keys.chain(operation.among.iter().map(|(_, name)| *name)) {
        if !identity.contains(&name) {
            identity.push(name);
        }
    }
    // A parent in the query follows the path, but callers take the last for the object's own key.
    identity.sort_by_key(|name| *name == binding.key);
    identity
}

/// Whether `operation` selects the object by a value that the server assigns, as `GET /bucket?id=7` does.
fn is_assigned_parameter(
    resource: &Resource,
    operation: &Operation,
    attribute: &Attribute,
) -> bool {
    let path_parameters = resource.binding.path_parameters;
    attribute.presence == Presence::Computed
        && parameter_addresses(operation, resource.attributes, path_parameters)
            .any(|address| address == attribute.name)
}
