//! Proposes `type` for the properties that the provider cannot decode, because the document has their type wrong.
//!
//! ```text
//! document   size: {type: integer}
//! response   {"size": "large"}       size: {type: string}
//! ```

use crate::fix::derive::{Facts, Fix, Need};
use crate::plan::is_argument;
use gen_model::model::{Attribute, Kind};
use serde_json::Value as Json;
use std::collections::BTreeMap;

pub fn needs(facts: &Facts) -> Vec<Need> {
    let mut by_path = BTreeMap::new();
    for read in facts.table.reads() {
        let object = facts.object(read);
        // A misfit is a value that the provider cannot decode: its attribute, and where the object has it.
        for (path, pointer) in facts.reading(object).misfits {
            let Some(attribute) = facts.attribute(&path) else {
                continue;
            };
            let kind = match scalar_type(attribute, object, &pointer) {
                Some(kind) => kind,
                // An argument's type is that of requests, so JSON would only make it unusable.
                None if takes_scalars(attribute) => continue,
                None => "json",
            };
            let fix = Fix::attribute(
                &path,
                "type",
                kind,
                "responses have another type than the document",
            );
            by_path.insert(path, fix);
        }
    }
    by_path.into_values().map(Need::from).collect()
}

/// The mapping's type for the value at `pointer`, if that is a scalar and stands for the whole attribute.
fn scalar_type(attribute: &Attribute, object: &Json, pointer: &str) -> Option<&'static str> {
    let kind = &attribute.kind;
    let is_collection_of_scalars = kind.innermost() != kind && kind.object().is_none();
    let is_element = pointer
        .rsplit('/')
        .next()
        .is_some_and(|last| last.parse::<usize>().is_ok());
    if is_collection_of_scalars || is_element {
        return None;
    }
    match object.pointer(pointer)? {
        Json::String(_) => Some("string"),
        Json::Number(_) => Some("number"),
        Json::Bool(_) => Some("bool"),
        _ => None,
    }
}

fn takes_scalars(attribute: &Attribute) -> bool {
    is_argument(attribute)
        && matches!(
            attribute.kind.innermost(),
            Kind::String | Kind::Integer | Kind::Number | Kind::Boolean
        )
}
