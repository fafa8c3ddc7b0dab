//! Recognises updates whose body is a JSON Patch (a list of `op` and `path` commands), whatever their media type.

use super::flat;
use crate::openapi::{Api, Method, Operation, Schema, Shape};

/// The body property that holds the patch commands; empty if the body itself is the list. `shared` tests whether the
/// create takes a property too, which rules out a patch.
pub fn commands(api: &Api, update: &Operation, shared: impl Fn(&str) -> bool) -> Option<String> {
    if let Some(property) = scim_operations(api, update) {
        return Some(property);
    }
    if update.commands().is_some() {
        return Some(String::new());
    }
    let schema = api.schema(update.body()?.schema.as_ref()?);
    if lists_commands(api, &schema) {
        return Some(String::new());
    }
    let properties = schema.properties();
    if properties.iter().any(|property| shared(&property.name)) {
        return None;
    }
    let mut lists = properties
        .iter()
        .filter(|property| lists_commands(api, &api.schema(&property.schema)));
    lists.next().map(|property| property.name.clone())
}

/// The property `Operations`, if the body is SCIM's `PatchOp` (RFC 7644, 3.5.2).
pub fn scim_operations(api: &Api, update: &Operation) -> Option<String> {
    let media = update.body()?;
    let body = flat(api, media.schema.as_ref()?);
    let mut properties = body.properties().iter();
    let operations =
        properties.find(|property| property.name.eq_ignore_ascii_case("operations"))?;
    let is_scim = body.property("schemas").is_some() || media.essence() == "application/scim+json";
    let is_list = matches!(api.schema(&operations.schema).shape, Shape::Array(_));
    (update.method == Method::Patch && is_scim && is_list).then(|| operations.name.clone())
}

fn lists_commands(api: &Api, schema: &Schema) -> bool {
    let Shape::Array(Some(element)) = &schema.shape else {
        return false;
    };
    let element = flat(api, element);
    ["op", "path"]
        .iter()
        .all(|name| element.property(name).is_some())
}
