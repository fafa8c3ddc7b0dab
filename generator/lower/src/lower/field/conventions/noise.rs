//! Marks response fields as noise: collections of links, and expanded copies of other objects. Their useful parts, the
//! object's own URL and the other objects' ids, become fields of their own.
//!
//! `attribute::noise` removes the marked attributes once it is known which of them the mapping names.

use super::row::{self, Row};
use super::{Table, expanded, references};
use crate::lexicon::{self, envelopes};
use crate::lower::field::secrets;
use crate::model::Fact;
use crate::naming;
use crate::openapi::{Api, Schema, Shape};
use crate::source::Tree;
use std::collections::BTreeSet;

/// This many `…_url` properties in one object count as a link collection.
const MANY_LINKS: usize = 8;

/// The singular nouns of all collections whose items have a path: `team` for `/teams/{id}`.
pub fn collections(api: &Api) -> BTreeSet<String> {
    let mut segments = BTreeSet::new();
    for operation in &api.operations {
        let steps = operation.path.split('/');
        let pairs = steps.clone().zip(steps.skip(1));
        let listed = pairs.filter(|(own, next)| next.starts_with('{') && !own.starts_with('{'));
        segments.extend(listed.map(|(own, _)| own));
    }
    let names = segments.into_iter().flat_map(naming::attribute);
    names.map(|name| naming::singular(&name)).collect()
}

/// Whether the singular `name` ends like one of the `collections`, or like the role of a related object.
pub fn names_other_object(collections: &BTreeSet<String>, name: &str) -> bool {
    let mut ends = std::iter::successors(Some(name), |end| Some(end.split_once('_')?.1));
    ends.any(|end| collections.contains(end) || lexicon::references::ROLES.contains(&end))
}

/// Marks the response-only rows that are noise, and adds rows for their useful parts.
pub(super) fn mark(table: &mut Table<'_>) {
    let api = table.api;
    let links = table.select(|row| row.is_response_only() && row.name.ends_with("_url"));
    for at in table.select(Row::is_response_only) {
        let row = table.rows[at].clone();
        let because = if is_link_collection(&row) {
            let own = own_link(api, &row).filter(|_| table.site.is_root);
            keep_part(
                table,
                &row,
                own.map(|steps| ("self_link".to_owned(), steps)),
            );
            "it is a collection of links"
        } else if links.len() >= MANY_LINKS
            && links.binary_search(&at).is_ok()
            && is_link_to_others(&row)
        {
            "it is one of many links to related collections"
        } else if row.name == "managed_fields" && table.position("resource_version").is_some() {
            "it is the server's record of field managers"
        } else if let Some(ids) = ids_of_copy(table, &row) {
            let has_twin = expanded::twin_of(&row.name).is_some_and(|name| table.is_taken(name));
            keep_part(table, &row, Some(ids).filter(|_| !has_twin));
            "it is a copy of another object"
        } else {
            continue;
        };
        table.rows[at].note(Fact::Noise.rule(), because);
    }
}

/// Adds a field for a part of `row`, unless one has that part or name already.
fn keep_part(table: &mut Table<'_>, row: &Row, part: Option<(String, Vec<String>)>) {
    let Some((name, steps)) = part else { return };
    let mut kept = row.selection(table.api, &name, &steps);
    let is_read = table.rows.iter().any(|one| one.read_at == kept.read_at);
    // A path parameter may take another key than the id, and must keep the configured value.
    if !is_read && !table.is_taken(&name) && !table.site.parameters.item.contains(&name) {
        kept.note("field.kept", format!("it is read from `{}`", kept.source()));
        table.rows.push(kept);
    }
}

fn is_link_collection(row: &Row) -> bool {
    let is_structure = |one: &Schema| matches!(one.shape, Shape::Object(_) | Shape::Array(_));
    let is_named = row.name == "links" || row.read_at == ["_embedded"];
    is_named && row.read.as_deref().is_some_and(is_structure)
}

/// The steps to the object's own URL in a link collection.
pub fn own_link(api: &Api, row: &Row) -> Option<Vec<String>> {
    let own = row.read.as_ref().filter(|_| row.name == "links")?;
    let own = api.schema(&own.property("self")?.schema);
    match own.shape {
        Shape::String => Some(row::steps(&["self"])),
        _ => own.property("href").map(|_| row::steps(&["self", "href"])),
    }
}

fn is_link_to_others(row: &Row) -> bool {
    let stem = row.name.trim_end_matches("_url");
    let example = row.read.as_ref().and_then(|one| one.example.as_ref());
    let is_template = example
        .and_then(Tree::as_str)
        .is_some_and(|url| url.contains('{'));
    is_template || naming::singular(stem) != stem && !stem.ends_with("https")
}

/// The name of the ids and the steps to them, if the row is a copy of objects that have their own operations.
fn ids_of_copy(table: &Table<'_>, row: &Row) -> Option<(String, Vec<String>)> {
    let (api, site) = (table.api, table.site);
    let read = row.read.as_ref().filter(|_| site.is_root)?;
    let (steps, is_list) = references::id_steps(api, read)?;
    let object = row::element(api, read).0;
    let name = expanded::twin_of(&row.name).unwrap_or(&row.name);
    let noun = naming::singular(name);
    let schema = object.name().and_then(|name| naming::attribute(&name).ok());
    let names_other_object = |name: &str| names_other_object(site.collections, name);
    let is_copy = name != row.name
        && (table.is_taken(name) || site.parameters.item.iter().any(|one| one == name))
        || row.read_at[0] == "_embedded"
        || names_other_object(&noun)
        || schema.is_some_and(|name| names_other_object(&name));
    let is_own = envelopes::OWN_OBJECTS.contains(&name) || !is_list && site.noun.ends_with(name);
    // Credentials that come with the object are what its users need.
    let mut properties = object.properties().iter();
    let is_credential =
        properties.len() < 10 && properties.any(|one| secrets::is_secret_key(&one.name));
    (is_copy && !is_own && !is_credential).then(|| (references::id_name(name, is_list), steps))
}
