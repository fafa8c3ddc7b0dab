//! Collapses request objects that only carry the id of another object.
//!
//! ```text
//! request                                    field        sent at
//! "rack": {"id": 4}                          rack_id      rack.{}.id
//! "tags": [{"id": 1, "type": "tag"}]         tag_ids      tags.*.{type=tag}.id
//! ```
//!
//! The step in braces tells the runtime to wrap each id in an object, with those constants. A [`Row`] is one field, with
//! its schema and path in requests (`sent`, `sent_at`) and in responses (`read`, `read_at`).
//!
//! | Question | Module |
//! | --- | --- |
//! | Which request schemas are corrected first? | `schemas`, `id_or_object`, `leaves` |
//! | Which objects are references? | `recognition` |
//! | Which of their properties only describe the target? | `descriptive` |

mod descriptive;
mod id_or_object;
mod leaves;
mod recognition;
pub mod schemas;

pub use descriptive::{describes_target, only_describes};
pub use recognition::{Reference, Style};

use super::row::WHOLE_VALUE;
use super::{Row, Table, noise, shape};
use crate::lower::field::{compatibility, projection};
use crate::naming;
use crate::openapi::{Api, Schema};

/// Rewrites each reference that has no entry in the mapping to send and read only ids.
pub fn collapse(table: &mut Table<'_>) {
    let (api, site) = (table.api, table.site);
    for at in table.select(|row| row.sent.is_some() && !table.has_entry(row)) {
        id_or_object::prefer_bare_ids(api, &mut table.rows[at]);
        // A field that is named after another type of object, such as `team`, is a reference even with an optional
        // name or link.
        let noun = naming::singular(&table.rows[at].name);
        let style = match noise::names_other_object(site.collections, &noun) {
            true => Style::Described,
            false => Style::Plain,
        };
        let row = &table.rows[at];
        let Some(reference) = Reference::of(api, row, style) else {
            continue;
        };
        let name = id_name(&row.name, reference.is_list);
        match table.position(&name) {
            // Responses already have `rack_id`, so the id is read from there.
            Some(namesake) if table.may_merge(&table.rows[namesake]) => {
                let source = table.rows[namesake].clone();
                reduce_to_ids(api, &mut table.rows[at], style);
                table.rows[at].read_from(api, &source, WHOLE_VALUE);
                table.rows[namesake].is_merged = true;
            }
            // Another field has the name `rack_id`, so the reference stays an object.
            _ if name != row.name && table.is_taken(&name) => {}
            _ => reduce_to_ids(api, &mut table.rows[at], style),
        }
    }
    table.remove_merged();
}

/// `owner_id` for `owner`, `tag_ids` for `tags`.
pub fn id_name(name: &str, is_list: bool) -> String {
    if name.ends_with("_id") || name.ends_with("_ids") {
        name.to_owned()
    } else if is_list {
        format!("{}_ids", naming::singular(name))
    } else {
        format!("{name}_id")
    }
}

/// [`id_name`] for a value that is not a list.
pub fn single_id_name(name: &str) -> String {
    let is_list = false;
    id_name(name, is_list)
}

/// Rewrites the row to send and read only ids, if it is a reference or a response-only object with an id.
pub fn reduce_to_ids(api: &Api, row: &mut Row, style: Style) {
    let path_to_ids = row
        .read
        .as_ref()
        .and_then(|read| shape::path_to_ids(api, read));
    let reference = Reference::of(api, row, style);
    let is_list = match &reference {
        Some(reference) => reference.is_list,
        // A JSON:API relationship that only responses have.
        None if row.sent.is_none() && path_to_ids.is_some() => {
            row.read.as_deref().is_some_and(shape::is_list)
        }
        None => return,
    };
    if let Some(reference) = &reference {
        send_ids(api, row, reference);
    }
    // Responses have the ids inside objects, or bare, or in a form that cannot be read back.
    if let Some(steps) = path_to_ids {
        row.read_from(api, &row.clone(), &steps);
    } else if !is_returned_as_sent(api, row) {
        row.field.bodies.read = None;
        row.refresh(api);
    }
    row.name = id_name(&row.name, is_list);
    row.note("field.reference", "it refers to other objects by id");
}

fn is_returned_as_sent(api: &Api, row: &Row) -> bool {
    match (&row.sent, &row.read) {
        (Some(sent), Some(read)) => compatibility::agree(api, sent, read),
        _ => false,
    }
}

/// Gives the row the type of the ids in requests, and the path at which they are wrapped.
pub fn send_ids(api: &Api, row: &mut Row, reference: &Reference) {
    let path_to_ids = shape::path_in_each(reference.is_list, &[&reference.key]);
    row.change_requests(api, |request| {
        // The id takes the place of its wrapper object, so it gets that object's flags and description.
        let wrapper = api.schema(&request.schema);
        let ids = api.schema(&projection::follow(api, request, &path_to_ids)?.schema);
        // The id is read-only in its own object, but not as a reference.
        let schema_label = "id";
        Some(request.changed(api, schema_label, |schema| {
            *schema = Schema {
                read_only: wrapper.read_only,
                write_only: false,
                create_only: wrapper.create_only,
                nullable: wrapper.nullable,
                deprecated: wrapper.deprecated,
                default: None,
                description: wrapper.description.clone(),
                ..Schema::clone(&ids)
            };
        }))
    });
    let wrapping_step = format!("{{{}}}", reference.constant);
    row.sent_at.extend(shape::path_in_each(
        reference.is_list,
        &[&wrapping_step, &reference.key],
    ));
}
