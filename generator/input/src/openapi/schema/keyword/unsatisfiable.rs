//! Detects schemas that no value satisfies: `false`, `not: {}` and an empty `enum`.

use crate::openapi::Contradiction;
use crate::openapi::schema::Schema;
use crate::source::Tree;

/// Sets `schema.contradiction` if `node` is one of those.
pub fn read(schema: &mut Schema, node: &Tree) {
    let forbids = |inner: &Tree| match inner {
        Tree::Boolean(everything) => *everything,
        inner => inner.members().is_empty(),
    };
    let no_values = matches!(node.get("enum"), Some(Tree::Array(values)) if values.is_empty());
    let message = match node {
        Tree::Boolean(false) => "this schema is `false`, so no value is valid",
        _ if node.get("not").is_some_and(forbids) => {
            "this schema excludes everything, so no value is valid"
        }
        _ if no_values => "this `enum` is empty, so no value is valid",
        _ => return,
    };
    schema.contradiction = Some(Box::new(Contradiction {
        message,
        help: "allow at least one value, or remove the schema from the document",
        first: schema.position.clone(),
        second: schema.position.clone(),
    }));
}
