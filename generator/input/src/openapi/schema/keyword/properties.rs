//! The keyword `properties`.

use crate::diagnostic::Severity;
use crate::openapi::{Api, Property, Schema, Shape, reference};
use crate::source::{Position, Tree};
use foldhash::HashSet;
use tfsdk_conventions::collections::OrderBy;

/// The properties in `node`, which is at `place`, sorted by name.
pub fn read(place: &Position, node: Option<&Tree>, required: &[String]) -> Vec<Property> {
    let required: HashSet<&str> = required.iter().map(String::as_str).collect();
    let members = node.map(Tree::members).unwrap_or_default().iter();
    let mut properties: Vec<Property> = members
        .map(|(name, _)| Property {
            name: name.to_string(),
            required: required.contains(name.as_ref()),
            schema: place.child(name),
        })
        .collect();
    properties.order_by(|a, b| a.name.cmp(&b.name));
    properties.dedup_by(|a, b| a.name == b.name);
    properties
}

/// Follows `properties: {$ref: …}`, which OpenAPI does not allow but bundlers resolve.
pub fn follow(api: &Api, schema: &mut Schema, node: &Tree) {
    let Shape::Object(object) = &mut schema.shape else {
        return;
    };
    if let Some((place, target)) = referenced(api, &schema.position, node) {
        object.properties = read(&place, Some(&target), &object.required);
    } else if matches!(&object.properties[..], [only] if only.name == "$ref")
        && let Err(failure) = reference::resolve(api, &schema.position.child("properties"))
        && failure.severity == Severity::Warning
    {
        object.properties.clear();
        let warning =
            reference::with_consequence(*failure, "read as an object with any properties");
        api.found.borrow_mut().push(warning);
    }
}

/// The target of such a reference in the schema `node`, if it is a map of schemas.
pub fn referenced(api: &Api, position: &Position, node: &Tree) -> Option<(Position, Tree)> {
    let properties = node
        .get("properties")
        .filter(|all| all.members().len() == 1)?;
    properties.get("$ref")?.as_str()?;
    let place = reference::resolve(api, &position.child("properties")).ok()?;
    let target = api.sources.file(place.file).at(&place.pointer)?.clone();
    let are_schemas = matches!(&target, Tree::Object(all) if all.iter().all(|(_, one)| matches!(one, Tree::Object(_))));
    are_schemas.then_some((place, target))
}
