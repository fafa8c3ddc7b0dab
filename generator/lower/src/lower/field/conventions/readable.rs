//! Keeps values of the server readable where an argument would hide them.
//!
//! | Case | Example | Result |
//! | --- | --- | --- |
//! | [`keep_object`] | Requests take `ipv4: 4`, and responses have `ipv4: {id, ip}` | A computed `ipv4` beside the argument `ipv4_id` |
//! | [`derive_addresses`] | Requests share the schema `{id, name, url}` with responses | The server may fill in an omitted `url` |

use super::row::WHOLE_VALUE;
use super::{Row, Table, noise, references, shape};
use crate::lexicon::{self, server_values};
use crate::lower::field::secrets;
use crate::naming;
use crate::openapi::{Api, Property, Schema, Shape};
use tfsdk_conventions::{id, is_listed};

/// A larger object is taken for a copy of one that exists independently.
const MOST_PROPERTIES: usize = 6;

/// Adds a computed field for a small object that responses have where requests send only its id, unless another
/// resource or data source could show its values. `original` is the field's row before it was reduced to the id.
pub fn keep_object(table: &mut Table<'_>, original: &Row) {
    let Some(object) = original
        .read
        .as_deref()
        .filter(|schema| shape::is_plain_object(schema))
    else {
        return;
    };
    // The name is free only if the argument has become `ipv4_id`. An object with its own path can be read there.
    if table.is_taken(&original.name) || has_own_path(table, original, object) {
        return;
    }
    let properties = object.properties();
    let has_secret = properties
        .iter()
        .any(|property| secrets::is_secret_key(&property.name));
    if properties.len() > MOST_PROPERTIES || has_secret {
        return;
    }
    if properties
        .iter()
        .any(|property| is_content(table.api, object, property))
    {
        // A copy of the row that is only in responses.
        let mut kept = original.selection(table.api, &original.name, WHOLE_VALUE);
        kept.note(
            "field.kept",
            "requests take only its id, and no other type has its values",
        );
        table.rows.push(kept);
    }
}

/// Whether a word in the name of the row or its schema is that of a collection of the API.
fn has_own_path(table: &Table<'_>, row: &Row, object: &Schema) -> bool {
    let schema = object.name().and_then(|name| naming::attribute(&name).ok());
    let mut names = lexicon::split(&schema.unwrap_or_default());
    names.push(naming::singular(&row.name));
    names
        .iter()
        .any(|name| noise::names_other_object(table.site.collections, name))
}

/// Whether the property is more than a key, a name or a link of the object.
fn is_content(api: &Api, object: &Schema, property: &Property) -> bool {
    let name = naming::attribute(&property.name).unwrap_or_default();
    !is_listed(&name, server_values::REFERENCE_LABELS)
        && !id::OF_REFERENCES.contains(&property.name.as_str())
        && !references::only_describes(&property.name, object, "id")
        && !api.schema(&property.schema).write_only
}

/// Lets the server fill in an optional URL or host address of a schema that requests share with responses, if that
/// schema does not even mark its `id` as read-only. Such a schema does not distinguish the server's values from the
/// user's, so a `url` without `readOnly` may still be the server's.
pub fn derive_addresses(table: &mut Table<'_>) {
    let api = table.api;
    let id = table
        .shapes
        .request()
        .and_then(|request| request.property("id"));
    let is_unmarked = id.is_some_and(|id| !shape::is_read_only(api, id));
    if !table.site.is_root || !is_unmarked {
        return;
    }
    // Requests share a row by a reference to the same schema, or by listing exactly the properties of the response.
    let is_mirrored = table.shapes.is_mirrored();
    let is_shared = |row: &Row| row.read.is_some() && (row.is_inherited() || is_mirrored);
    for at in
        table.select(|row| is_shared(row) && is_optional_address(row) && !table.has_entry(row))
    {
        let row = &mut table.rows[at];
        // An argument that responses mark as read-only becomes optional and computed; see `Usage::is_derived`.
        if let Some(read) = &mut row.field.bodies.read {
            *read = read.changed(api, "derived", |schema| schema.read_only = true);
        }
        row.refresh(api);
        let because = "requests share the schema of responses, so the server may fill it in";
        row.note("field.shared_schema", because);
    }
}

/// Whether it is an optional string without a default, such as `url` or `ip_address`.
fn is_optional_address(row: &Row) -> bool {
    let Some(schema) = &row.sent else {
        return false;
    };
    let words = Vec::from_iter(row.name.split('_'));
    let has_address_name = match words[..] {
        [.., kind, "address"] => is_listed(kind, server_values::ADDRESS_WORDS),
        [.., last] => is_listed(last, server_values::ADDRESS_WORDS),
        [] => false,
    };
    let is_address = has_address_name || is_listed(&schema.format, server_values::ADDRESS_WORDS);
    is_address && !row.is_required() && schema.shape == Shape::String && schema.default.is_none()
}
