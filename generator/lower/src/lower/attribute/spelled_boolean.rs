//! Reads a property as a boolean if its `enum` has `true` and `false`, and otherwise only strings that spell them, such
//! as `"yes"` and `"0"`.

use crate::lexicon::values::BOOLEAN_SPELLINGS;
use crate::lower::field::{Field, Occurrence};
use crate::openapi::{Api, Schema, Shape};
use crate::source::Tree;
use tfsdk_conventions::is_listed;

/// The field with such schemas replaced; `None` if it has none.
pub fn corrected(api: &Api, field: &Field) -> Option<Field> {
    let is_spelled = |one: &Occurrence| is_boolean(&api.schema(&one.schema));
    if !field.bodies.all().any(is_spelled) {
        return None;
    }
    let correct = |one: &Occurrence| match is_spelled(one) {
        true => Some(one.changed(api, "boolean", make_boolean)),
        false => Some(one.clone()),
    };
    Some(Field {
        bodies: field.bodies.by_direction(correct, correct),
        ..field.clone()
    })
}

fn is_boolean(schema: &Schema) -> bool {
    let is_spelling = |value: &Tree| {
        let text = value.to_json().trim_matches('"').to_lowercase();
        is_listed(&text, BOOLEAN_SPELLINGS)
    };
    let has = |value| schema.values.contains(&Tree::Boolean(value));
    matches!(schema.shape, Shape::Scalar(_))
        && has(true)
        && has(false)
        && schema.values.iter().all(is_spelling)
}

fn make_boolean(schema: &mut Schema) {
    schema.shape = Shape::Boolean;
    schema.values.clear();
    for value in [&mut schema.default, &mut schema.example] {
        value.take_if(|value| !matches!(value, Tree::Boolean(_)));
    }
}
