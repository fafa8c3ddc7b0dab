//! Handles parent path parameters that responses expand into objects, such as `{owner}` and `owner: {login}`: reads the
//! parameter back from the object, and renames the object to `owner_details`.

use super::Table;
use super::expanded::Wanted;
use super::references;
use crate::openapi::{Api, Location, Method, Operation, Schema, Shape};
use crate::{infer, naming};
use std::rc::Rc;

/// The path parameters of a resource, in snake case.
#[derive(Debug, Default)]
pub struct PathParameters {
    /// Those that address the object.
    pub item: Vec<String>,
    /// Parents that only the create names, which an import can only get from the response.
    create_only: Vec<(String, Rc<Schema>)>,
    /// The segments below the object that take a `PUT`.
    pub subpaths: Vec<String>,
    /// The path of the object, without the names of its parameters.
    pub path: String,
}

impl PathParameters {
    pub fn of(api: &Api, create: &Operation, item: &Operation) -> Self {
        let snake = |name: &String| naming::attribute(name).ok();
        let own = infer::parameters(&item.path);
        let shared = infer::shared_parameters(&create.path, &item.path);
        let parents = infer::parameters(&create.path).into_iter().skip(shared);
        let parents = parents.filter(|name| !own.contains(name) && !create.path.ends_with('}'));
        let typed = parents.filter_map(|name| {
            let declared = create.parameter_in(Location::Path, &name);
            Some((snake(&name)?, api.schema(declared?.schema.as_ref()?)))
        });
        let prefix = format!("{}/", item.path.trim_end_matches('/'));
        let below =
            api.operations[api.operations.partition_point(|one| one.path < prefix)..].iter();
        let below = below.map_while(|one| Some((one.method, one.path.strip_prefix(&prefix)?)));
        let puts = below.filter(|(method, _)| *method == Method::Put);
        Self {
            subpaths: puts
                .filter_map(|(_, rest)| naming::attribute(rest).ok())
                .collect(),
            path: infer::key(&item.path),
            create_only: typed.collect(),
            item: own.iter().filter_map(snake).collect(),
        }
    }
}

/// Reads the parents that only the create's path has from responses, and renames the objects that have a parent's name.
pub fn bind(table: &mut Table<'_>) {
    let site = table.site;
    if !site.is_root {
        return;
    }
    for (name, schema) in &site.parameters.create_only {
        read_back(table, name, schema);
        free_name(table, name);
    }
    let parents = site.parameters.item.split_last();
    for name in parents.map_or(&[][..], |(_, parents)| parents) {
        free_name(table, name);
    }
}

/// Reads the parent `name` from responses, if its key is certain: a wrong one would replace an imported object.
fn read_back(table: &mut Table<'_>, name: &str, schema: &Rc<Schema>) {
    let api = table.api;
    let is_expanded = table.rows.iter().any(|row| is_object(table, row, name));
    let Some(wanted) = Wanted::of(api, name, schema) else {
        return;
    };
    let found = wanted.in_sibling(table, &table.index(super::expanded::stem_key));
    let Some((at, steps)) = found.filter(|_| is_expanded || !table.is_taken(name)) else {
        return;
    };
    let source = &table.rows[at];
    let id = source
        .read
        .as_ref()
        .and_then(|one| references::id_steps(api, one));
    let id = id.map(|(steps, _)| source.selection(api, name, &steps));
    let is_name = id.is_some_and(|id| id.read.is_some_and(|one| one.shape == Shape::Integer));
    if !wanted.keys.is_empty() || schema.shape == Shape::Integer || is_name {
        let mut row = source.selection(api, name, &steps);
        let because = format!("responses have this parent at `{}`", row.source());
        row.note("field.parent", because);
        table.rows.push(row);
    }
}

/// Renames a response object that has the name of a path parameter.
fn free_name(table: &mut Table<'_>, name: &str) {
    let other = format!("{name}_details");
    if !table.is_taken(&other)
        && let [at] = table.select(|row| is_object(table, row, name))[..]
    {
        let row = &mut table.rows[at];
        row.name = other;
        row.note("field.parent", format!("`{name}` is the path parameter"));
    }
}

fn is_object(table: &Table<'_>, row: &super::row::Row, name: &str) -> bool {
    row.name == name
        && row.is_response_only()
        && row
            .read
            .as_ref()
            .is_some_and(|one| !one.properties().is_empty())
        && !table
            .site
            .named
            .contains(&format!("{name}_in_path").as_str())
}
