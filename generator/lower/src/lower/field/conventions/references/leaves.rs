//! Reads and changes the *leaf* of a value: the schema inside all its lists and maps.
//!
//! ```text
//! value                              leaf
//! {id, type}                         {id, type}
//! a map of lists of {id, type}       {id, type}
//! ```

use crate::infer::keywords;
use crate::lower::field::Occurrence;
use crate::lower::field::conventions::Row;
use crate::openapi::{Additional, Api, Schema, Shape};
use std::rc::Rc;

/// Levels of lists and maps around a reference.
const DEEPEST: usize = 3;

/// The elements of an array or the values of a map.
pub fn inner(api: &Api, schema: &Rc<Schema>) -> Option<Rc<Schema>> {
    match &schema.shape {
        Shape::Array(element) => Some(api.schema(element.as_ref()?)),
        _ if schema.properties().is_empty() => keywords::map_value(api, schema),
        _ => None,
    }
}

pub fn leaf(api: &Api, schema: &Rc<Schema>) -> Rc<Schema> {
    let levels = std::iter::successors(Some(Rc::clone(schema)), |outer| inner(api, outer));
    levels.take(DEEPEST + 1).last().unwrap_or_default()
}

/// Changes the leaf in each request. `label` identifies the change.
pub fn change_leaves(api: &Api, row: &mut Row, label: &str, change: &dyn Fn(&mut Schema)) {
    row.change_requests(api, |request| {
        Some(with_changed_leaf(api, request, label, change, DEEPEST))
    });
}

fn with_changed_leaf(
    api: &Api,
    value: &Occurrence,
    label: &str,
    change: &dyn Fn(&mut Schema),
    depth: usize,
) -> Occurrence {
    value.changed(api, label, |schema| {
        let inner = match &mut schema.shape {
            Shape::Array(element) => element.as_mut(),
            Shape::Object(object) if object.properties.is_empty() => match &mut object.additional {
                Additional::Schema(value) => Some(value),
                _ => None,
            },
            _ => None,
        };
        match inner {
            Some(inner) if depth > 0 => {
                *inner =
                    with_changed_leaf(api, &Occurrence::element(inner), label, change, depth - 1)
                        .schema;
            }
            _ => change(schema),
        }
    })
}
