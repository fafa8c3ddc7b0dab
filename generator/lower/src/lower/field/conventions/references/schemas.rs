//! Corrects the request schemas of references, where they demand more or less than the reference needs.
//!
//! | Requests have | Correction |
//! | --- | --- |
//! | A required `id` and `type`, which are read-only | Both are writable |
//! | An id or the whole object | Only the id, where `id_or_object` prefers it |
//! | An integer, in an API whose ids are strings | An integer or a string |
//!
//! A reference may be inside lists and maps. The *leaf* is the schema inside all of those.

use super::id_or_object::{narrow_to_key, only_non_object, preferred_key};
use super::leaves::{change_leaves, leaf};
use crate::lower::field::Occurrence;
use crate::lower::field::conventions::{Row, Table, shape};
use crate::openapi::{Api, Scalars, Schema, Shape};

/// Applies one of the three corrections to each request field that has no entry in the mapping.
pub fn correct(table: &mut Table<'_>) {
    let api = table.api;
    let has_string_ids = table.own_id().is_some_and(|id| id.shape == Shape::String);
    for at in table.select(|row| !table.has_entry(row)) {
        let Some(sent) = table.rows[at].sent.as_ref().map(|sent| leaf(api, sent)) else {
            continue;
        };
        match sent.shape {
            Shape::Object(_) if needs_read_only_keys(table, &sent) => {
                make_keys_writable(api, &mut table.rows[at])
            }
            Shape::Union(_) => {
                if let Some(key) = preferred_key(table, &table.rows[at], &sent) {
                    narrow_to_key(api, &mut table.rows[at], &key);
                }
            }
            Shape::Integer if has_string_ids && is_string_id(table, &table.rows[at]) => {
                accept_strings(api, &mut table.rows[at]);
            }
            _ => {}
        }
    }
}

/// Whether the object requires `id` and `type`, and the target's schema marks all but the id as read-only.
fn needs_read_only_keys(table: &Table<'_>, object: &Schema) -> bool {
    let required = |name| object.property(name).filter(|property| property.required);
    // Nothing of such an object could be set but its id, although requests must have the `type` too.
    if required("id").is_none() || required("type").is_none() {
        return false;
    }
    let mut others = object
        .properties()
        .iter()
        .filter(|property| property.name != "id");
    others.all(|property| shape::is_read_only(table.api, property))
}

fn make_keys_writable(api: &Api, row: &mut Row) {
    change_leaves(api, row, "typed reference", &|reference| {
        let Shape::Object(object) = &mut reference.shape else {
            return;
        };
        let properties = object.properties.iter_mut();
        for key in properties.filter(|property| matches!(property.name.as_str(), "id" | "type")) {
            let writable =
                Occurrence::from(&*key).changed(api, "key", |schema| schema.read_only = false);
            key.schema = writable.schema;
        }
    });
    row.note("field.reference", "requests require its `id` and `type`");
}

/// Whether an integer of requests is an id that responses have as a string, or as "a string or the object".
fn is_string_id(table: &Table<'_>, row: &Row) -> bool {
    let (Some(sent), Some(read)) = (&row.sent, &row.read) else {
        return false;
    };
    let mut returned = leaf(table.api, read);
    let mut is_expandable = false;
    if let Some(scalar) = only_non_object(&returned) {
        let mut properties = returned
            .choice()
            .into_iter()
            .flat_map(|choice| &choice.properties);
        is_expandable = properties.any(|property| property.name == "id");
        returned = table.api.schema(scalar);
    }
    if returned.shape != Shape::String {
        return false;
    }
    // No integer is a UUID, so the request's schema is wrong.
    if returned.format == "uuid" {
        return true;
    }
    let mut words = row
        .name
        .split('_')
        .chain(sent.description.split([' ', '.', ',']));
    let is_called_id =
        words.any(|word| word.eq_ignore_ascii_case("id") || word.eq_ignore_ascii_case("ids"));
    is_expandable || is_called_id
}

fn accept_strings(api: &Api, row: &mut Row) {
    change_leaves(api, row, "any id", &|schema| {
        schema.shape = Shape::Scalar(Scalars {
            text: true,
            integer: true,
            ..Scalars::default()
        });
        (schema.minimum, schema.maximum) = (None, None);
        schema.format.clear();
    });
    row.note(
        "field.reference",
        "requests call it an integer, but responses have strings as ids",
    );
}
