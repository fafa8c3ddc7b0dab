//! Narrows a request's "an id or the whole object" (a `oneOf`) to the id.
//!
//! | Rule | Responses have | It applies if |
//! | --- | --- | --- |
//! | [`preferred_key`] | The object with its id | The update takes only the id, or the object requires nothing else |
//! | [`preferred_key`] | Nothing | The update takes only the id, and the value is inside a list or a map |
//! | [`prefer_bare_ids`] | The object with an id of the same type | Every request takes the id or one kind of object |
//!
//! The `branches` of a union are its variants that are objects, and its `wholes` the others.

use super::leaves::{change_leaves, inner, leaf};
use crate::infer::keywords;
use crate::lower::field::Occurrence;
use crate::lower::field::conventions::{Row, Table, shape};
use crate::openapi::{Api, Property, Schema, Shape};
use crate::source::Position;
use std::rc::Rc;

/// The schema of the id in the union that is `sent`, if requests should have only that.
pub fn preferred_key(table: &Table<'_>, row: &Row, sent: &Schema) -> Option<Rc<Schema>> {
    let api = table.api;
    let choice = sent.choice()?;
    let key = api.schema(only_non_object(sent)?);
    if !shape::is_key(&key) || choice.branches.is_empty() {
        return None;
    }
    let update = row.field.bodies.update.as_ref();
    let update_takes_only_key =
        update.is_some_and(|update| leaf(api, &api.schema(&update.schema)).shape == key.shape);
    let is_preferred = match &row.read {
        Some(read) => {
            let is_object_redundant = only_requires_id(&choice.properties);
            is_object_with_id(api, &leaf(api, read))
                && (update_takes_only_key || is_object_redundant)
        }
        // Outside a collection, the id's variant is already a usable attribute.
        None => update_takes_only_key && is_collection(api, row),
    };
    is_preferred.then_some(key)
}

/// Whether the id can be read back from a response with this schema.
fn is_object_with_id(api: &Api, read: &Rc<Schema>) -> bool {
    keywords::choice(read).is_none() && shape::path_to_ids(api, read).is_some()
}

fn is_collection(api: &Api, row: &Row) -> bool {
    let sent = row.sent.as_ref();
    sent.is_some_and(|sent| inner(api, sent).is_some())
}

/// Whether an object with these properties has an id and requires nothing else, so that the bare id says as much.
fn only_requires_id(properties: &[Property]) -> bool {
    let is_id = |property: &Property| property.name == "id";
    properties.iter().any(is_id)
        && properties
            .iter()
            .all(|property| is_id(property) || !property.required)
}

pub fn narrow_to_key(api: &Api, row: &mut Row, key: &Schema) {
    change_leaves(api, row, "key", &|schema| {
        (schema.shape, schema.format) = (key.shape.clone(), key.format.clone());
    });
    row.note(
        "field.reference",
        "every request accepts the id of another object",
    );
}

/// Makes requests send only the id, if each of them takes "an id or one kind of object" and responses have an object
/// with an id of that type.
pub fn prefer_bare_ids(api: &Api, row: &mut Row) {
    let Some(read) = &row.read else { return };
    let (target, is_list) = (shape::element(api, read), shape::is_list(read));
    let Some(id) = shape::id_property(api, &target).map(|id| api.schema(&id.schema)) else {
        return;
    };
    let as_bare_ids = |request: &Occurrence| {
        let sent = api.schema(&request.schema);
        let value = shape::element(api, &sent);
        let scalar = only_non_object(&value)?;
        let has_one_object = value.choice()?.branches.len() == 1;
        if shape::is_list(&sent) != is_list
            || !has_one_object
            || api.schema(scalar).shape != id.shape
        {
            return None;
        }
        let bare = if is_list {
            Shape::Array(Some(scalar.clone()))
        } else {
            id.shape.clone()
        };
        Some(request.changed(api, "bare", |schema| schema.shape = bare))
    };
    if row
        .field
        .bodies
        .requests()
        .all(|request| as_bare_ids(request).is_some())
    {
        row.change_requests(api, as_bare_ids);
    }
}

/// The variant of a union that is no object, if it has exactly one.
pub fn only_non_object(schema: &Schema) -> Option<&Position> {
    match &schema.shape {
        Shape::Union(choice) if let [only] = &choice.wholes[..] => Some(&only.position),
        _ => None,
    }
}
