//! Gives each object a key, so that two resource instances that manage the same object can be recognised.

use crate::declaration::{Attribute, Body, Method, Operation, Presence, Resource};
use crate::resource::write;
use crate::value::{at, untyped};
use crate::wire;
use crate::wire::request::Phase;
use tfsdk::Value;
use tfsdk::value::json::Json;

/// The type and the values by which requests address the object, such as `kiosk_drink ["north",7]`.
pub(crate) fn object_key(declaration: &'static Resource, state: &Value) -> String {
    let binding = declaration.binding;
    let mut names = wire::identity(declaration);
    let get_read = binding
        .read
        .as_ref()
        .filter(|read| read.method == Method::Get);
    if let Some(read) = get_read {
        names.extend(write::parameters(declaration, read));
    }
    // Without a `GET`, and for shared collections, the arguments by which the read or the delete selects the object
    // count too.
    if get_read.is_none() || !binding.owns_listed.is_empty() {
        let keys = declaration
            .attributes
            .iter()
            .filter(|attribute| chooses_object(declaration, attribute));
        names.extend(keys.map(|attribute| attribute.name));
    }
    let values = names
        .iter()
        .map(|name| untyped::json(at(state, name)).unwrap_or_default());
    format!("{} {}", declaration.type_name, Json::from_iter(values))
}

/// Whether the read or the delete selects the object by `attribute`. An optional argument, such as `force`, does not.
fn chooses_object(declaration: &'static Resource, attribute: &Attribute) -> bool {
    let binding = declaration.binding;
    let may_be_key = attribute.presence == Presence::Required || attribute.replaces;
    let mut operations = binding.read.iter().chain(&binding.delete);
    may_be_key
        && !binding.owns_listed.contains(&attribute.name)
        && operations.any(|operation| has_parameter_for(declaration, operation, attribute))
}

/// Whether `operation` takes the top-level `attribute` as a parameter, or in a body that has only named attributes,
/// such as `{"id": "{id}"}`. A body with the whole object does not count.
pub(super) fn has_parameter_for(
    declaration: &'static Resource,
    operation: &Operation,
    attribute: &Attribute,
) -> bool {
    if write::is_parameter(declaration, operation, &[attribute]) {
        return true;
    }
    matches!(operation.body, Body::Only(_) | Body::Fixed(_))
        && write::takes(declaration, operation, &[attribute], Phase::Update)
}
