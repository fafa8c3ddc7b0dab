//! Marks response fields as *noise*, computed values that are of no use in Terraform, and gives their useful parts
//! fields of their own.
//!
//! | Noise | Example | Part that is kept |
//! | --- | --- | --- |
//! | A collection of links | `links: {self, next}` | `self_link` |
//! | One of many links to other collections | `forks_url` | |
//! | A copy of another object | `owner: {id, name, email}` | `owner_id` |
//!
//! `attribute::noise` removes the marked attributes once it is known which of them the mapping names.

use super::expanded::names::stem_of_copy;
use super::{Row, Table, references, shape};
use crate::lexicon::{self, envelopes};
use crate::lower::field::secrets;
use crate::model::Fact;
use crate::naming;
use crate::openapi::{Api, Schema, Shape};
use crate::source::Tree;
use std::collections::BTreeSet;

/// This many `…_url` properties in one object count as a link collection.
const MANY_LINKS: usize = 8;

/// A larger object that has a secret is more than a credential.
const MOST_PROPERTIES_OF_CREDENTIAL: usize = 9;

/// The singular nouns of all collections whose items have a path: `team` for `/teams/{id}`.
pub fn collections(api: &Api) -> BTreeSet<String> {
    let mut segments = BTreeSet::new();
    for operation in &api.operations {
        let steps = operation.path.split('/');
        let pairs = steps.clone().zip(steps.skip(1));
        let listed =
            pairs.filter(|(segment, next)| next.starts_with('{') && !segment.starts_with('{'));
        segments.extend(listed.map(|(segment, _)| segment));
    }
    let names = segments.into_iter().flat_map(naming::attribute);
    names.map(|name| naming::singular(&name)).collect()
}

/// Whether the singular `name` ends like one of the `collections`, as `parent_team` does, or like the role of a related
/// object, such as `author`.
pub fn names_other_object(collections: &BTreeSet<String>, name: &str) -> bool {
    let mut ends = std::iter::successors(Some(name), |end| Some(end.split_once('_')?.1));
    ends.any(|end| collections.contains(end) || lexicon::references::ROLES.contains(&end))
}

/// Marks the response-only rows that are noise, and adds rows for their useful parts.
pub(super) fn mark(table: &mut Table<'_>) {
    let is_link = |row: &Row| row.is_response_only() && row.name.ends_with("_url");
    let has_many_links = table.select(is_link).len() >= MANY_LINKS;
    for at in table.select(Row::is_response_only) {
        let row = table.rows[at].clone();
        let because = if is_link_collection(&row) {
            if table.site.is_root
                && let Some(steps) = path_to_own_link(table.api, &row)
            {
                keep_part(table, &row, "self_link", &steps);
            }
            "it is a collection of links"
        } else if has_many_links && is_link(&row) && is_link_to_others(&row) {
            "it is one of many links to related collections"
        } else if is_kubernetes_managed_fields(table, &row) {
            "it is the server's record of field managers"
        } else if is_copy(table, &row) {
            keep_ids(table, &row);
            "it is a copy of another object"
        } else {
            continue;
        };
        table.rows[at].note(Fact::Noise.rule(), because);
    }
}

fn is_kubernetes_managed_fields(table: &Table<'_>, row: &Row) -> bool {
    row.name == "managed_fields" && table.position("resource_version").is_some()
}

/// Whether it is `links`, or the `_embedded` of a HAL response.
fn is_link_collection(row: &Row) -> bool {
    let is_structure = |schema: &Schema| matches!(schema.shape, Shape::Object(_) | Shape::Array(_));
    let has_usual_name = row.name == "links" || row.read_at == ["_embedded"];
    has_usual_name && row.read.as_deref().is_some_and(is_structure)
}

/// The steps to the object's own URL, if the row is a link collection that has it.
pub(super) fn path_to_own_link(api: &Api, row: &Row) -> Option<Vec<String>> {
    if row.name != "links" {
        return None;
    }
    let link = api.schema(&row.read.as_ref()?.property("self")?.schema);
    if link.shape == Shape::String {
        return Some(vec!["self".to_owned()]);
    }
    link.property("href")?;
    Some(vec!["self".to_owned(), "href".to_owned()])
}

/// Whether the link is a URL template or has a plural name, as `forks_url` has.
fn is_link_to_others(row: &Row) -> bool {
    let stem = row.name.trim_end_matches("_url");
    let example = row.read.as_ref().and_then(|schema| schema.example.as_ref());
    let is_template = example
        .and_then(Tree::as_str)
        .is_some_and(|url| url.contains('{'));
    // The `s` of `clone_https_url` is no plural.
    let is_plural = naming::singular(stem) != stem && !stem.ends_with("https");
    is_template || is_plural
}

/// Whether a row of the resource itself repeats objects that have ids and their own operations.
fn is_copy(table: &Table<'_>, row: &Row) -> bool {
    let (api, site) = (table.api, table.site);
    let Some(read) = &row.read else { return false };
    if !site.is_root || shape::path_to_ids(api, read).is_none() {
        return false;
    }
    let object = shape::element(api, read);
    let name = stem_of_copy(&row.name).unwrap_or(&row.name);
    let is_named_after_resource = !shape::is_list(read) && site.noun.ends_with(name);
    // An object such as `team` in a team, `spec` or `metadata` has the resource's own values.
    if is_named_after_resource || envelopes::OWN_OBJECTS.contains(&name) || is_credential(&object) {
        return false;
    }
    // `owner_details` is a copy if the resource also has a field or a path parameter `owner`.
    let has_original = |stem: &str| table.is_taken(stem) || site.parameters.has(stem);
    let schema_name = object.name().and_then(|name| naming::attribute(&name).ok());
    stem_of_copy(&row.name).is_some_and(has_original)
        || row.read_at[0] == "_embedded"
        || names_other_object(site.collections, &naming::singular(name))
        || schema_name.is_some_and(|name| names_other_object(site.collections, &name))
}

/// Whether it is a small object with a secret. That is no noise, because users need the credentials that come with an
/// object.
fn is_credential(object: &Schema) -> bool {
    let properties = object.properties();
    properties.len() <= MOST_PROPERTIES_OF_CREDENTIAL
        && properties
            .iter()
            .any(|property| secrets::is_secret_key(&property.name))
}

/// Adds `owner_id` for the copy `owner` or `owner_details`, unless the latter has an `owner` beside it.
fn keep_ids(table: &mut Table<'_>, copy: &Row) {
    let stem = stem_of_copy(&copy.name);
    if !stem.is_some_and(|stem| table.is_taken(stem))
        && let Some(read) = &copy.read
        && let Some(steps) = shape::path_to_ids(table.api, read)
    {
        let name = references::id_name(stem.unwrap_or(&copy.name), shape::is_list(read));
        keep_part(table, copy, &name, &steps);
    }
}

/// Adds a field for the value at `steps` in `row`, unless one has that value or name already.
fn keep_part(table: &mut Table<'_>, row: &Row, name: &str, steps: &[String]) {
    let mut part = row.selection(table.api, name, steps);
    let is_read = table.rows.iter().any(|other| other.read_at == part.read_at);
    // A path parameter may take another key than the id, and must keep the configured value.
    let is_parameter = table.site.parameters.has(name);
    if !is_read && !table.is_taken(name) && !is_parameter {
        part.note("field.kept", format!("it is read from `{}`", part.source()));
        table.rows.push(part);
    }
}
