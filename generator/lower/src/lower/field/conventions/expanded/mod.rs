//! Reads back the ids and names that requests send as scalars and responses expand into objects.
//!
//! ```text
//! request                    response                            read from
//! "editors": [4]             "editors": [{"id": 4}]              editors.*.id
//! "owner_id": 7              "owner": {"id": 7}                  owner.id
//! "parts": {"front": [4]}    "parts": {"front": [{"id": 4}]}     parts.*.*.id
//! ```
//!
//! `wanted` finds the row that has the value, `path` the way into it, and `key` the property at its end. `names` splits a
//! name such as `owner_id` into its *stem* `owner` and a suffix.

mod key;
pub mod names;
mod path;
mod wanted;

pub use wanted::{Source, Wanted};

use super::{Row, Table, readable, references, shape};
use crate::infer::keywords;
use crate::lower::field::compatibility;
use crate::lower::field::projection::EACH;
use crate::openapi::{Api, Property, Schema, Shape};
use std::cell::OnceCell;
use std::rc::Rc;
use tfsdk_conventions::id;

/// Makes each request field that responses do not return as it is read its value from inside an expanded object.
pub fn read_back(table: &mut Table<'_>) {
    let api = table.api;
    // The index is built only if a row needs a sibling.
    let by_stem = OnceCell::new();
    for at in table.select(|row| needs_source(api, row)) {
        correct_to_list(api, &mut table.rows[at]);
        let original = table.rows[at].clone();
        let Some(wanted) = Wanted::of_row(api, &original) else {
            continue;
        };
        // The value is in the response property of the same name, or else in a sibling with the same stem.
        if let Some(steps) = wanted.path_in(api, &original) {
            read_from_itself(table, at, &wanted, steps);
            // The row now has only the id. A computed attribute may keep the rest of the object.
            if table.site.shows_server_values {
                readable::keep_object(table, &original);
            }
        } else if let Some(source) =
            wanted.in_sibling(table, by_stem.get_or_init(|| table.index(names::stem_key)))
        {
            read_from_sibling(table, at, source);
        }
    }
    table.remove_merged();
}

/// Whether requests have the row, and responses lack it or have it in a type that cannot be converted.
fn needs_source(api: &Api, row: &Row) -> bool {
    let Some(sent) = &row.sent else {
        return false;
    };
    // An update that takes another shape omits the value, so reading it back would plan a replacement.
    if let Some(update) = &row.field.bodies.update
        && compatibility::are_incompatible(api, sent, &api.schema(&update.schema))
    {
        return false;
    }
    row.read
        .as_ref()
        .is_none_or(|read| !compatibility::agree(api, sent, read))
}

/// Corrects the response schema to a list where requests send a list of ids and responses describe a single object.
/// Schema generators often confuse to-many with to-one.
fn correct_to_list(api: &Api, row: &mut Row) {
    let Some(returned) = &row.read else { return };
    let is_array =
        |property: &Property| matches!(api.schema(&property.schema).shape, Shape::Array(_));
    let sends_list = Wanted::of_row(api, row).is_some_and(|wanted| wanted.is_list);
    if !sends_list || shape::is_list(returned) || shape::id_property(api, returned).is_none() {
        return;
    }
    // An object with an array may be a page of the list.
    if !returned.properties().iter().any(is_array)
        && let Some(read) = &mut row.field.bodies.read
    {
        let element = Some(read.schema.clone());
        let copy_label = "many";
        *read = read.changed(api, copy_label, |list| list.shape = Shape::Array(element));
        row.refresh(api);
    }
}

/// `rack: 4` is read from `rack.id`. The attribute then holds an id, and is named so.
fn read_from_itself(table: &mut Table<'_>, at: usize, wanted: &Wanted<'_>, steps: Vec<String>) {
    let source = table.rows[at].clone();
    let steps = without_recursion(table, &source, steps);
    let reads_id = steps
        .last()
        .is_some_and(|key| id::OF_REFERENCES.contains(&key.as_str()));
    // A name such as `rack_id` already says so. A list such as `editors` keeps its name.
    if reads_id && !wanted.name.names_key() && !wanted.is_list {
        name_as_id(table, at);
    }
    read_from(table.api, &mut table.rows[at], &source, &steps);
}

/// `owner_id` is read from `owner.id`. If responses have the bare value as `owner: 7`, that row would repeat it and is
/// removed.
fn read_from_sibling(table: &mut Table<'_>, at: usize, source: Source) {
    let sibling = table.rows[source.at].clone();
    let steps = without_recursion(table, &sibling, source.steps);
    let is_bare_value = steps.is_empty();
    table.rows[source.at].is_merged = is_bare_value && table.may_merge(&sibling);
    read_from(table.api, &mut table.rows[at], &sibling, &steps);
}

/// In a recursive schema, the `parent` inside `parent` is no wrapper: `parent.parent.parent.id` becomes `parent.id`.
fn without_recursion(table: &Table<'_>, source: &Row, mut steps: Vec<String>) -> Vec<String> {
    if table.site.reduces_references
        && let Some(property) = source.read_at.last()
        && steps.iter().take_while(|step| *step == property).count() > 1
    {
        steps.retain(|step| step != property);
    }
    steps
}

/// `rack` becomes `rack_id`, unless the mapping or a path parameter has either name.
fn name_as_id(table: &mut Table<'_>, at: usize) {
    let (row, site) = (&table.rows[at], table.site);
    let name = references::single_id_name(&row.name);
    let is_parameter =
        site.parameters.item.contains(&row.name) || site.parameters.item.contains(&name);
    if !table.has_entry(row) && !table.is_taken(&name) && !is_parameter {
        table.rows[at].name = name;
    }
}

fn read_from(api: &Api, row: &mut Row, source: &Row, steps: &[String]) {
    row.read_from(api, source, steps);
    // The document calls it `writeOnly` because responses have it elsewhere. That must not make it an unread secret.
    row.change_requests(api, |request| {
        if !api.schema(&request.schema).write_only {
            return Some(request.clone());
        }
        let copy_label = "returned";
        Some(request.changed(api, copy_label, |schema| schema.write_only = false))
    });
    explain(row);
}

fn explain(row: &mut Row) {
    let because = format!("responses have it at `{}`", row.source());
    row.note("field.expanded", because);
}

/// Like [`read_back`], for the values of a map.
pub fn read_back_maps(table: &mut Table<'_>) {
    let api = table.api;
    for row in &mut table.rows {
        if let Some(sent) = map_values(api, row.sent.as_ref())
            && let Some(read) = map_values(api, row.read.as_ref())
            && !compatibility::agree(api, &sent, &read)
            && let Some(wanted) = Wanted::of(api, &row.name, &sent)
            && let Some(mut steps) = path::find(api, &wanted, &read.position)
        {
            steps.insert(0, EACH.to_owned());
            row.read_from(api, &row.clone(), &steps);
            explain(row);
        }
    }
}

fn map_values(api: &Api, schema: Option<&Rc<Schema>>) -> Option<Rc<Schema>> {
    let map = schema.filter(|schema| schema.properties().is_empty())?;
    keywords::map_value(api, map)
}
