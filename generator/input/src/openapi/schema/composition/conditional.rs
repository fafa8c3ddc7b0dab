//! Adds to an object the properties that it has only under a condition: in `then`, `else` and `dependentSchemas`. They
//! are optional, and the condition is not validated.

use super::all_of;
use crate::openapi::schema::{Object, Property, Schema, Shape, read as schema};
use crate::openapi::{Api, JoinKind};
use crate::source::{Position, Tree};
use std::collections::HashSet;
use tfsdk_conventions::collections::OrderBy;

/// Adds to `target` the conditional properties that it lacks. Does nothing for an inline `allOf` member: its conditions
/// are read with the enclosing schema, where all properties are known.
pub fn read(api: &Api, target: &mut Schema, node: &Tree, stack: &mut Vec<Position>) {
    let Some(here) = stack.last().cloned() else {
        return;
    };
    let outer = stack
        .len()
        .checked_sub(2)
        .and_then(|index| stack.get(index));
    let is_member = outer.is_some_and(|outer| {
        here.file == outer.file && here.pointer.parent() == outer.child("allOf").pointer
    });
    if is_member {
        return;
    }
    let mut places = Vec::new();
    collect(&here, node, &mut places);
    if places.is_empty() {
        return;
    }
    let mut found: Vec<Property> = Vec::new();
    for place in places {
        found.extend(schema(api, &place, stack).properties().iter().cloned());
    }
    let object = match &mut target.shape {
        Shape::Object(object) => object,
        shape @ Shape::Any if !found.is_empty() => {
            *shape = Shape::Object(Object::default());
            let Shape::Object(object) = shape else { return };
            object
        }
        _ => return,
    };
    let of_variants = object.choice.iter().flat_map(|choice| &choice.properties);
    let known = object.properties.iter().chain(of_variants);
    let known: HashSet<&str> = known.map(|property| property.name.as_str()).collect();
    found.retain(|property| !known.contains(property.name.as_str()));
    let mut found = all_of::merge_by_name(api, JoinKind::One, found);
    let required: HashSet<&String> = object.required.iter().collect();
    for property in &mut found {
        property.required = required.contains(&property.name);
    }
    object.properties.extend(found);
    object.properties.order_by(|a, b| a.name.cmp(&b.name));
}

/// The schemas that hold under a condition, also those of the members of `allOf` that are written here.
fn collect(place: &Position, node: &Tree, places: &mut Vec<Position>) {
    if node.get("if").is_some() {
        let branches = ["then", "else"].into_iter();
        let branches = branches.filter(|branch| node.get(branch).is_some());
        places.extend(branches.map(|branch| place.child(branch)));
    }
    for keyword in ["dependentSchemas", "dependencies"] {
        let members = node.get(keyword).map(Tree::members).unwrap_or_default();
        let schemas = members
            .iter()
            .filter(|(_, member)| !member.members().is_empty());
        places.extend(schemas.map(|(name, _)| place.child(keyword).child(name)));
    }
    let members = node.list("allOf");
    for (index, member) in members.iter().enumerate() {
        if member.get("$ref").is_none() {
            collect(
                &place.child("allOf").child(&index.to_string()),
                member,
                places,
            );
        }
    }
}
