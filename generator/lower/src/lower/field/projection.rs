//! Follows a property path through schemas.
//!
//! | Path | Step into the array or map | Result |
//! | --- | --- | --- |
//! | `owner.id` | | The id |
//! | `roles.*.id` | Each element or value | A list or map of ids |
//! | `roles.0.id` | One element | An id, which may be missing |
//! | `limits.{region}` | The value whose key an attribute has | That value, which may be missing |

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

/// The value at `steps` in `whole`. It is required if every step is. `None` if the schemas have no such path.
pub fn follow(api: &Api, whole: &Occurrence, steps: &[String]) -> Option<Occurrence> {
    let Some((step, rest)) = steps.split_first() else {
        return Some(whole.clone());
    };
    let outer = api.schema(&whole.schema);
    // In an array or a map, a step selects one element or all of them. In any other schema, it names a property.
    let (element, selects_one) = match &outer.shape {
        Shape::Array(Some(element)) => (element, step.parse::<usize>().is_ok()),
        Shape::Object(map)
            if let Additional::Schema(value) = &map.additional
                && map.properties.is_empty() =>
        {
            (value, placeholder::address(step).is_some())
        }
        _ => {
            let object = infer::flat(api, &whole.schema);
            let mut member = follow(api, &object.property(step)?.into(), rest)?;
            member.required &= whole.required && !outer.nullable;
            return Some(member);
        }
    };
    let in_element = follow(api, &Occurrence::element(element), rest)?;
    if selects_one {
        return Some(Occurrence {
            required: false,
            ..in_element
        });
    }
    if step != EACH {
        return None;
    }
    // The result is the same collection with the selected part of each element. Its example and default showed whole
    // elements.
    Some(whole.changed(api, &format!("{steps:?}"), |collection| {
        match &mut collection.shape {
            Shape::Object(map) => map.additional = Additional::Schema(in_element.schema),
            array => *array = Shape::Array(Some(in_element.schema)),
        }
        (collection.example, collection.default) = (None, None);
    }))
}

/// The path of the array whose elements `path` goes through, or all of it: `roles` for `roles.*.id`.
pub fn before_each(path: &[String]) -> &[String] {
    // The first step is always a property, even if its name is `*`.
    let each = path.iter().skip(1).position(|step| step == EACH);
    &path[..each.map_or(path.len(), |at| at + 1)]
}
