//! Builds a minimal valid example for a JSON string attribute whose schema is a union that rejects the usual `{}`.

use super::values;
use crate::model::{Kind, Literal};
use crate::openapi::{Api, Schema, Shape};
use crate::source::Tree;

/// How many schemas are tried, which also ends recursion.
const MOST_STEPS: usize = 40;

/// A small valid value, for JSON text or a list of it.
pub fn example(api: &Api, schema: &Schema, kind: &Kind) -> Option<Literal> {
    let of_union = |schema: &Schema| {
        let found = matches!(schema.shape, Shape::Union(_))
            .then(|| value(api, schema, &mut { MOST_STEPS }))?;
        found.filter(|value| !value.members().is_empty())
    };
    let example = match (kind, &schema.shape) {
        (Kind::Json, _) => of_union(schema)?,
        (Kind::List(element), Shape::Array(Some(place))) if **element == Kind::Json => {
            Tree::Array(vec![of_union(&api.schema(place))?])
        }
        _ => return None,
    };
    values::literal(&example, kind)
}

fn value(api: &Api, schema: &Schema, steps: &mut usize) -> Option<Tree> {
    *steps = steps.checked_sub(1)?;
    let found = match &schema.shape {
        _ if let Some(first) = schema.values.first() => first.clone(),
        Shape::Any | Shape::String | Shape::Scalar(_) => Tree::String("example".into()),
        Shape::Boolean => Tree::Boolean(true),
        Shape::Integer | Shape::Number => {
            Tree::Number(schema.minimum.as_deref().unwrap_or("1").into())
        }
        Shape::Array(_) => Tree::Array(Vec::new()),
        Shape::Object(object) => {
            let required = object
                .properties
                .iter()
                .filter(|one| one.required && !api.schema(&one.schema).read_only);
            let members = required.map(|one| {
                Some((
                    one.name.as_str().into(),
                    value(api, &api.schema(&one.schema), steps)?,
                ))
            });
            Tree::Object(members.collect::<Option<_>>()?)
        }
        Shape::Union(choice) => {
            let objects = choice.branches.iter().map(|one| &one.position);
            let mut all = objects.chain(choice.wholes.iter().rev().map(|one| &one.position));
            all.find_map(|place| value(api, &api.schema(place), steps))?
        }
    };
    values::fault(api, &found, schema)
        .is_none()
        .then_some(found)
}
