//! Pairs properties that requests and responses name or nest differently, so that they become one field: `owner_id` in
//! the request and `owner.id` in the response.
//!
//! Each submodule handles one API convention: it rewrites the rows (fields) of a [`Table`] and records a reason.
//! [`apply`] has their order. A property that the mapping names keeps its name and structure, unless its entry
//! has `inferred: keep`. `assembly::side_effects` reports where that matters.

mod expanded;
mod index;
mod json_api;
mod key_references;
mod keys;
mod lone_wrapper;
pub mod noise;
mod parents;
mod readable;
mod references;
mod row;
mod sections;
pub mod server_owned;
mod server_values;
mod spelling;
pub mod targets;
mod untyped;

use self::index::Index;
use self::row::Row;
use super::Fields;
use super::per_body::Shapes;
use crate::lexicon::nouns;
use crate::openapi::{Api, Schema};
use std::collections::BTreeSet;

pub use self::parents::PathParameters;
pub use self::references::{describes_target, id_name, only_describes};
pub use self::sections::is_section_name;

/// Where an object is, and what the mapping specifies for its attributes.
pub struct Site<'a> {
    pub is_root: bool,
    pub flattens_wrapper: bool,
    /// Whether a rule may change the type of an attribute that would also work unchanged.
    pub may_reshape: bool,
    /// See [`Rule::PublishableAttributes`](crate::mapping::version::Rule).
    pub is_publishable: bool,
    /// See [`Rule::ServerValues`](crate::mapping::version::Rule).
    pub withholds_server_values: bool,
    /// See [`Rule::KeyReferences`](crate::mapping::version::Rule).
    pub reduces_references: bool,
    /// See [`Rule::RequiredInputs`](crate::mapping::version::Rule).
    pub notes_required_inputs: bool,
    /// See [`Rule::ReadableValues`](crate::mapping::version::Rule).
    pub shows_server_values: bool,
    pub targets: &'a targets::Targets,
    /// Attributes that an entry, a rule or a placeholder spells out.
    pub mentioned: Vec<&'a str>,
    /// Those whose members the mapping depends on.
    pub structured: Vec<&'a str>,
    /// The noun of the resource.
    pub noun: &'a str,
    pub parameters: &'a PathParameters,
    /// See [`noise::collections`].
    pub collections: &'a BTreeSet<String>,
    /// Attributes that have an entry, or contain one that has.
    pub named: Vec<&'a str>,
    /// The addresses of those entries, from this object on.
    pub entries: Vec<&'a str>,
    /// Those of them that decide how the attribute is read.
    pub read_as_stated: Vec<&'a str>,
    /// Attributes that the mapping makes arguments, although their entry turns off no convention.
    pub arguments: Vec<&'a str>,
    /// Attributes whose entry has `from` or `to`.
    pub placed: Vec<&'a str>,
    /// Properties that `from` names.
    pub chosen: Vec<&'a str>,
}

/// The fields of one object, while the rules rewrite them.
struct Table<'a> {
    api: &'a Api,
    site: &'a Site<'a>,
    shapes: &'a Shapes,
    rows: Vec<Row>,
    /// The rows of properties that `from` names, which no rule changes.
    chosen: Vec<Row>,
    /// Properties without a field, and why.
    dropped: Vec<(String, String)>,
}

/// The fields of an object, and the properties that have none with the reason.
pub fn apply(api: &Api, shapes: &Shapes, site: &Site<'_>) -> (Fields, Vec<(String, String)>) {
    let fields = Fields::of(shapes);
    let is_json_api = site.is_root && json_api::is_resource_object(shapes);
    if shapes.request().is_none() && !is_json_api {
        return (fields, Vec::new());
    }
    let rows = fields.0.into_iter().map(|field| Row::new(api, field));
    let (chosen, rows) = rows.partition(|row| site.chosen.contains(&row.source().as_str()));
    let mut table = Table {
        api,
        site,
        shapes,
        rows,
        chosen,
        dropped: Vec::new(),
    };
    if is_json_api {
        json_api::flatten(&mut table);
    }
    if shapes.request().is_some() {
        keys::correct_references(&mut table);
        server_owned::withhold(&mut table);
        sections::lift_embedded(&mut table);
        references::collapse(&mut table);
        spelling::pair(&mut table);
        sections::unwrap_requests(&mut table);
        expanded::project(&mut table);
        sections::read_from_sections(&mut table);
        expanded::project_maps(&mut table);
        untyped::assume(&mut table);
        parents::bind(&mut table);
        lone_wrapper::flatten(&mut table);
        if site.withholds_server_values {
            server_values::withhold(&mut table);
        }
        if site.reduces_references {
            key_references::reduce(&mut table);
        }
        if site.shows_server_values {
            readable::derive_addresses(&mut table);
        }
        noise::mark(&mut table);
    }
    let rows = table.rows.into_iter().chain(table.chosen);
    let mut fields: Vec<_> = rows.map(Row::into_field).collect();
    fields.sort_by(|left, right| left.wire.cmp(&right.wire));
    (Fields(fields), table.dropped)
}

impl Table<'_> {
    fn position(&self, name: &str) -> Option<usize> {
        self.rows.iter().position(|row| row.name == name)
    }

    /// The schema of the object's own id in responses.
    fn own_id(&self) -> Option<&Schema> {
        self.rows[self.position("id")?].read.as_deref()
    }

    fn is_taken(&self, name: &str) -> bool {
        let mut rows = self.rows.iter().chain(&self.chosen);
        rows.any(|row| row.name == name) || self.site.placed.contains(&name)
    }

    /// Whether the mapping has an entry for the row.
    fn is_named(&self, row: &Row) -> bool {
        self.site.named.contains(&row.name.as_str())
    }

    /// Whether the mapping prevents that the row is taken out of requests.
    fn stays_argument(&self, row: &Row) -> bool {
        self.is_named(row) || self.site.arguments.contains(&row.name.as_str())
    }

    /// Whether the mapping decides how the row or one of its members is read.
    fn is_read_as_stated(&self, row: &Row) -> bool {
        let mut addresses = self.site.read_as_stated.iter();
        addresses.any(|address| address.split('.').next() == Some(&row.name))
    }

    fn is_mentioned(&self, row: &Row) -> bool {
        self.is_named(row) || self.site.mentioned.contains(&row.name.as_str())
    }

    /// Whether only responses have the row, and a rule may merge it into another.
    fn is_spare(&self, row: &Row) -> bool {
        row.is_response_only() && !self.is_named(row)
    }

    fn select(&self, test: impl Fn(&Row) -> bool) -> Vec<usize> {
        let all = 0..self.rows.len();
        all.filter(|at| test(&self.rows[*at])).collect()
    }

    /// The rows by a key of their present name.
    fn index(&self, key: fn(&str) -> String) -> Index {
        Index::new(self.rows.iter().map(|row| key(&row.name)).enumerate())
    }

    fn remove_merged(&mut self) {
        self.rows.retain(|row| !row.is_merged);
    }
}

/// What all names have in common for which [`is_same_noun`] holds.
fn noun_key(name: &str) -> String {
    let noun = crate::naming::singular(name);
    let abbreviation = nouns::FIELD_ABBREVIATIONS
        .iter()
        .find(|(_, long)| *long == noun);
    abbreviation.map_or(noun, |(short, _)| (*short).to_owned())
}

/// Whether `short` is `name` or its usual abbreviation, in singular or plural.
fn is_same_noun(short: &str, name: &str) -> bool {
    let starts_alike = short.bytes().next() == name.bytes().next();
    starts_alike && {
        let [short, name] = [short, name].map(crate::naming::singular);
        short == name || nouns::FIELD_ABBREVIATIONS.contains(&(short.as_str(), name.as_str()))
    }
}
