//! Handles the path parameters of a resource's parents, where responses expand the parent into an object.
//!
//! ```text
//! create      POST /owners/{owner}/repos
//! read        GET /repos/{id}              returns "owner": {"id": 7, "login": "ann"}
//! fields      owner, read from `owner.login`, so that an import learns it
//!             owner_details, the object
//! ```

use super::expanded::{Source, Wanted, names};
use super::{Row, Table, shape};
use crate::openapi::{Api, Location, Method, Operation, Schema, Shape};
use crate::{infer, naming};
use std::rc::Rc;

/// The path parameters of a resource, in snake case.
#[derive(Debug, Default)]
pub struct PathParameters {
    /// Those that address the object.
    pub item: Vec<String>,
    /// Parents that only the create names, which an import can only get from the response.
    create_only: Vec<Parent>,
    /// The segments below the object that take a `PUT`: `settings` for `PUT /repos/{id}/settings`. A wrapper with such
    /// a name is not flattened.
    pub subpaths: Vec<String>,
    /// The path of the object, without the names of its parameters.
    pub path: String,
}

#[derive(Debug)]
struct Parent {
    name: String,
    schema: Rc<Schema>,
}

impl PathParameters {
    /// `item` is an operation on the path of one object.
    pub fn of(api: &Api, create: &Operation, item: &Operation) -> Self {
        Self {
            item: infer::parameters(&item.path)
                .iter()
                .flat_map(|name| naming::attribute(name))
                .collect(),
            create_only: create_only_parents(api, create, item),
            subpaths: subpaths(api, item),
            path: infer::key(&item.path),
        }
    }

    /// Whether the object's path has a parameter with this name.
    pub(super) fn has(&self, name: &str) -> bool {
        self.item.iter().any(|parameter| parameter == name)
    }
}

/// The parameters of the create's path that the item's path has neither at the same position nor under the same name.
fn create_only_parents(api: &Api, create: &Operation, item: &Operation) -> Vec<Parent> {
    // A create such as `PUT /repos/{name}` addresses the object itself.
    if create.path.ends_with('}') {
        return Vec::new();
    }
    let of_item = infer::parameters(&item.path);
    let shared = infer::shared_parameters(&create.path, &item.path);
    let names = infer::parameters(&create.path).into_iter().skip(shared);
    let parent = |name: String| {
        let declared = create.parameter_in(Location::Path, &name)?;
        Some(Parent {
            name: naming::attribute(&name).ok()?,
            schema: api.schema(declared.schema.as_ref()?),
        })
    };
    names
        .filter(|name| !of_item.contains(name))
        .filter_map(parent)
        .collect()
}

fn subpaths(api: &Api, item: &Operation) -> Vec<String> {
    let prefix = format!("{}/", item.path.trim_end_matches('/'));
    // The operations are sorted by path.
    let first = api
        .operations
        .partition_point(|operation| operation.path < prefix);
    api.operations[first..]
        .iter()
        .take_while(|operation| operation.path.starts_with(&prefix))
        .filter(|operation| operation.method == Method::Put)
        .flat_map(|operation| naming::attribute(&operation.path[prefix.len()..]))
        .collect()
}

/// Reads the parents that only the create's path has from responses, and renames the objects that have a parent's name.
pub fn bind(table: &mut Table<'_>) {
    let site = table.site;
    if !site.is_root {
        return;
    }
    for parent in &site.parameters.create_only {
        read_back(table, parent);
        free_name(table, &parent.name);
    }
    if let Some((_own_key, parents)) = site.parameters.item.split_last() {
        for name in parents {
            free_name(table, name);
        }
    }
}

/// Reads the parent from responses, if its key is certain: a wrong one would replace an imported object.
fn read_back(table: &mut Table<'_>, Parent { name, schema }: &Parent) {
    let api = table.api;
    let Some(wanted) = Wanted::of(api, name, schema) else {
        return;
    };
    // For `owner_id`, `at` is the index of the response-only row `owner`, and `steps` is `["id"]`.
    let rows_by_stem = table.index(names::stem_key);
    let Some(Source { at, steps }) = wanted.in_sibling(table, &rows_by_stem) else {
        return;
    };
    // `free_name` will rename an object with the parent's name. Any other field keeps the name.
    let will_be_freed = table
        .rows
        .iter()
        .any(|row| is_parent_object(table, row, name));
    if table.is_taken(name) && !will_be_freed {
        return;
    }
    let source = &table.rows[at];
    // The key is certain if the parameter's name says which it is, as `owner_id` does, or if it is an integer. A string
    // is certain only if the parent's id is an integer, so that the string must be a name.
    let cannot_be_id = has_integer_id(api, source);
    if wanted.name.names_key() || schema.shape == Shape::Integer || cannot_be_id {
        let mut row = source.selection(api, name, &steps);
        row.note(
            "field.parent",
            format!("responses have this parent at `{}`", row.source()),
        );
        table.rows.push(row);
    }
}

fn has_integer_id(api: &Api, parent: &Row) -> bool {
    let Some(steps) = parent
        .read
        .as_ref()
        .and_then(|read| shape::path_to_ids(api, read))
    else {
        return false;
    };
    let id = parent.selection(api, "id", &steps);
    id.read.is_some_and(|schema| schema.shape == Shape::Integer)
}

/// Renames a response object that has the name of a path parameter.
fn free_name(table: &mut Table<'_>, name: &str) {
    let new_name = format!("{name}_details");
    if !table.is_taken(&new_name)
        && let [at] = table.select(|row| is_parent_object(table, row, name))[..]
    {
        let row = &mut table.rows[at];
        row.name = new_name;
        row.note("field.parent", format!("`{name}` is the path parameter"));
    }
}

/// Whether the row is a response-only object that must leave its name to the path parameter `name`.
fn is_parent_object(table: &Table<'_>, row: &Row, name: &str) -> bool {
    if row.name != name || !row.is_response_only() {
        return false;
    }
    // If the object keeps its name, the parameter becomes `owner_in_path`. A mapping that has an entry for that
    // attribute relies on this, so the object is not renamed.
    let parameter_has_other_name = table
        .site
        .with_entry
        .contains(&format!("{name}_in_path").as_str());
    !parameter_has_other_name
        && row
            .read
            .as_ref()
            .is_some_and(|schema| !schema.properties().is_empty())
}
