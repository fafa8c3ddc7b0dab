//! Follows a property path through schemas. The step `*` selects each element of an array or value of a map:
//! `roles.*.id` is a list of ids.

use super::Occurrence;
use crate::infer;
use crate::openapi::{Additional, Api, Schema, Shape};
use tfsdk_conventions::placeholder;

/// The step for each element of an array.
pub const EACH: &str = "*";

/// The value at `path` in the object `body`.
pub fn in_body(api: &Api, body: &Schema, path: &[String]) -> Option<Occurrence> {
    let (first, rest) = path.split_first()?;
    follow(api, &body.property(first)?.into(), rest)
}

/// The value at `steps` in `whole`. It is required if every step is.
pub fn follow(api: &Api, whole: &Occurrence, steps: &[String]) -> Option<Occurrence> {
    let Some((step, rest)) = steps.split_first() else {
        return Some(whole.clone());
    };
    let outer = api.schema(&whole.schema);
    let element = match &outer.shape {
        Shape::Array(Some(element)) => element,
        Shape::Object(map)
            if let Additional::Schema(value) = &map.additional
                && map.properties.is_empty() =>
        {
            value
        }
        _ => {
            let object = infer::flat(api, &whole.schema);
            let mut inner = follow(api, &object.property(step)?.into(), rest)?;
            inner.required &= whole.required && !outer.nullable;
            return Some(inner);
        }
    };
    let element = Occurrence {
        required: true,
        schema: element.clone(),
    };
    let is_array = matches!(outer.shape, Shape::Array(_));
    if is_array && step.parse::<usize>().is_ok()
        || !is_array && placeholder::address(step).is_some()
    {
        return Some(Occurrence {
            required: false,
            ..follow(api, &element, rest)?
        });
    }
    let selected = follow(api, &element, rest).filter(|_| step == EACH)?;
    Some(whole.changed(api, &format!("{steps:?}"), |list| {
        match &mut list.shape {
            Shape::Object(map) => map.additional = Additional::Schema(selected.schema),
            array => *array = Shape::Array(Some(selected.schema)),
        }
        (list.example, list.default) = (None, None);
    }))
}

/// The path of the array whose elements `path` goes through, or all of it.
pub fn before_each(path: &[String]) -> &[String] {
    let each = path.iter().skip(1).position(|step| step == EACH);
    &path[..each.map_or(path.len(), |at| at + 1)]
}
