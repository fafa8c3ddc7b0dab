//! Applies the keywords that a schema has beside its `$ref` to the referenced schema.

use super::{members, required};
use crate::openapi::schema::composition::{all_of, union};
use crate::openapi::schema::{Schema, Shape, own_keywords};
use crate::openapi::{Api, Dialect, Scalars};
use crate::source::{Position, Tree};
use std::mem::discriminant;

/// The keywords that restrict values.
const RESTRICTING: [&str; 26] = [
    "additionalProperties",
    "allOf",
    "anyOf",
    "const",
    "dependentRequired",
    "enum",
    "exclusiveMaximum",
    "exclusiveMinimum",
    "format",
    "items",
    "maxItems",
    "maxLength",
    "maxProperties",
    "maximum",
    "minItems",
    "minLength",
    "minProperties",
    "minimum",
    "multipleOf",
    "not",
    "oneOf",
    "pattern",
    "patternProperties",
    "properties",
    "type",
    "uniqueItems",
];

/// Changes `schema`, the target of the reference at `position`, by the reference's siblings. Since OpenAPI 3.1 all
/// apply. Earlier versions ignore them, but descriptions, flags and `required` are clearly intended, and are applied.
pub fn read(
    api: &Api,
    schema: &mut Schema,
    position: &Position,
    node: &Tree,
    stack: &mut Vec<Position>,
) {
    describe(schema, node);
    let members = node.members();
    let restricts = |name: &str| RESTRICTING.contains(&name);
    if api.dialect == Dialect::V31 && members.iter().any(|(name, _)| restricts(name)) {
        if stack.contains(position) {
            api.work.cuts.set(api.work.cuts.get() + 1);
            return;
        }
        stack.push(position.clone());
        let mut more = own_keywords(position, node);
        // `minItems` restricts arrays, and allows every object (JSON Schema, core 7.6.1).
        if union::is_guessed(&more, node) && is_other_type(&schema.shape, &more.shape) {
            more.shape = Shape::Any;
        }
        members::read(api, &mut more, node);
        all_of::all_of(api, &mut more, node, stack);
        union::read(api, &mut more, node, stack);
        stack.pop();
        all_of::combine(api, schema, more);
    }
    let mut wanted = required::Wanted::default();
    wanted.add(node);
    required::apply(schema, wanted.names);
}

/// Whether no value has both shapes.
fn is_other_type(target: &Shape, guessed: &Shape) -> bool {
    match (Scalars::of(target), Scalars::of(guessed)) {
        (Some(target), Some(guessed)) => target.and(guessed).shape().is_none(),
        _ if matches!(target, Shape::Any) => false,
        _ if let Shape::Union(choice) = target => {
            choice.of_objects() && !matches!(guessed, Shape::Object(_))
        }
        _ => discriminant(target) != discriminant(guessed),
    }
}

fn describe(schema: &mut Schema, node: &Tree) {
    let flag = |name: &str| node.get(name).and_then(Tree::as_bool);
    if let Some(description) = node.get("description").and_then(Tree::as_str) {
        schema.description = description.to_owned();
    }
    schema.nullable |= flag("nullable").or(flag("x-nullable")).unwrap_or(false);
    schema.read_only |= flag("readOnly").unwrap_or(false);
    schema.write_only |= flag("writeOnly").unwrap_or(false);
    schema.deprecated |= flag("deprecated").unwrap_or(false);
    if let Some(default) = node.get("default") {
        schema.default = Some(default.clone());
    }
}
