//! One row on a resource's sheet for each of its data sources: how it finds objects, and what only it shows.

use super::Document;
use crate::decisions::{Definition, Managed, Unmanaged, missing_pagination};
use crate::lexicon::has_phrase;
use crate::row::{Label, Row, Weight};
use crate::spelling::{first_words, series, words};
use gen_input::openapi::Location;
use gen_model::model::{Attribute, AttributeMap, DataSource, Kind, Lookup, Operation, Presence};
use std::collections::HashSet;
use tfsdk_conventions::collections::OrderBy;
use tfsdk_conventions::{fold, is_listed, secret};

/// The data source's own sheet has the others.
const MOST_NAMES: usize = 6;

pub fn rows(document: &Document<'_>, managed: Managed<'_>) -> Vec<Row> {
    let resource = managed.resource;
    let mut rows = Vec::new();
    for unmanaged in readers(managed) {
        let Definition::DataSource(source) = unmanaged.definition else {
            continue;
        };
        let (finds, mut details) = match source.lookup {
            Lookup::One => {
                let further = further_lookups(document, source, resource.operations.list.as_ref());
                (lookups(source), Vec::from_iter(further))
            }
            Lookup::Many(_) => (filters(source), list_details(document, source)),
        };
        let mut surplus = Surplus::default();
        surplus.add("", &source.attributes, &resource.attributes);
        details.extend(surplus.details());
        let name = unmanaged.name();
        let mut row = Row::new(Label::Data, &name, &format!("{name} {finds}"));
        let is_read_by_import_id = source.search.is_none()
            && matches!(source.lookup, Lookup::One)
            && source
                .arguments
                .keys()
                .all(|key| resource.import.contains(key));
        if is_read_by_import_id && details.is_empty() {
            row.weight = Weight::Minor;
        }
        if matches!(source.lookup, Lookup::Many(_)) && details.is_empty() {
            row.weight = Weight::Minor;
        }
        rows.push(row.with_details(details));
    }
    rows
}

/// Its own data sources, and those that read its objects under another name, and so lack its settings.
fn readers(managed: Managed<'_>) -> Vec<Unmanaged<'_>> {
    let (model, operations) = (managed.model, &managed.resource.operations);
    let mut readers = managed.data_sources();
    for (type_name, source) in &model.data_sources {
        let mut reads = operations.read.iter().chain(&operations.list);
        let has_same_objects =
            reads.any(|call| call.path == source.read.path && call.unwraps == source.read.unwraps);
        let is_known = readers
            .iter()
            .any(|known| known.type_name == type_name.as_str());
        if has_same_objects && !is_known && !model.resources.contains_key(type_name) {
            let definition = Definition::DataSource(source);
            readers.push(Unmanaged {
                model,
                type_name,
                definition,
            });
        }
    }
    readers
}

/// `finds one object by stand and id, or by name`
fn lookups(source: &DataSource) -> String {
    let is_input = |name: &&String| {
        source.read.inputs().any(|input| input == name.as_str())
            || source.read.among.values().any(|input| input == *name)
    };
    let keys = series(
        &Vec::from_iter(source.arguments.keys().filter(is_input)),
        "and",
    );
    match &source.search {
        Some(search) => format!("finds one object by {keys}, or by {}", words(&search.by)),
        None if keys.is_empty() => "reads the object, and has no argument".to_owned(),
        None => format!("finds one object by {keys}"),
    }
}

fn filters(source: &DataSource) -> String {
    if source.arguments.is_empty() {
        return "lists the objects, without a filter".to_owned();
    }
    format!(
        "lists the objects by {}",
        first_words(source.arguments.keys(), MOST_NAMES)
    )
}

fn list_details(document: &Document<'_>, source: &DataSource) -> Vec<String> {
    let call = &source.read;
    let mut unsent = query_parameters(document, call);
    unsent.retain(|name| !call.query.contains_key(*name) && !document.is_everywhere(name));
    let mut details = Vec::from_iter(missing_pagination(source));
    if details.is_empty() {
        // It reads all pages, so their size does not matter.
        unsent.retain(|name| !has_phrase(name, &["page", "limit", "offset"]));
    }
    if !unsent.is_empty() {
        details.push(format!(
            "does not offer the API's parameters {}",
            first_words(unsent, MOST_NAMES)
        ));
    }
    details
}

/// Sorted, and without those of its pagination.
fn query_parameters<'a>(document: &Document<'a>, call: &Operation) -> Vec<&'a str> {
    let documented = document.operation(call).into_iter();
    let parameters = documented.flat_map(|operation| operation.parameters_in(Location::Query));
    let mut names = Vec::from_iter(parameters.map(|parameter| parameter.name.as_str()));
    names.retain(|name| !call.pages_by(name));
    names.sort_unstable();
    names
}

/// Names the attributes that the list can filter by, and that are no arguments. `list` serves if the data source reads none.
pub fn further_lookups(
    document: &Document<'_>,
    source: &DataSource,
    list: Option<&Operation>,
) -> Option<String> {
    let list = match &source.search {
        Some(search) => &search.list,
        None if !source.read.among.is_empty() => &source.read,
        None => list?,
    };
    let filters = Vec::from_iter(query_parameters(document, list).into_iter().map(fold));
    let usable = source.attributes.iter().filter(|(name, attribute)| {
        let property = fold(&attribute.wire);
        matches!(
            attribute.kind,
            Kind::String | Kind::Integer | Kind::Scalar(_)
        ) && is_shown(attribute)
            && !source.arguments.contains_key(name.as_str())
            && filters.iter().any(|filter| filters_by(filter, &property))
    });
    let mut usable = Vec::from_iter(usable);
    // A string that a create requires is the likeliest to be unique.
    usable.order_by_key(|(_, attribute)| {
        (
            attribute.presence != Presence::Required,
            attribute.kind != Kind::String,
        )
    });
    let names = first_words(usable.into_iter().map(|(name, _)| name), MOST_NAMES);
    (!names.is_empty()).then(|| format!("the API could also find it by {names}"))
}

/// As `slug`, `filter[slug]` and `slug__eq` do. Both names are folded.
fn filters_by(parameter: &str, property: &str) -> bool {
    let bare = parameter.strip_prefix("filter").unwrap_or(parameter);
    let operator = bare.strip_prefix(property);
    !property.is_empty()
        && operator.is_some_and(|operator| operator.is_empty() || is_listed(operator, "eq exact"))
}

fn is_shown(attribute: &Attribute) -> bool {
    attribute.is_readable() && !attribute.sensitive && attribute.presence != Presence::Constant
}

/// The addresses of the values that a data source shows and its resource does not.
#[derive(Default)]
struct Surplus {
    sensitive_in_resource: Vec<String>,
    absent_from_resource: Vec<String>,
    /// Many attributes may share one pair of objects.
    compared: HashSet<(usize, usize)>,
}

impl Surplus {
    fn add(&mut self, prefix: &str, source: &AttributeMap, resource: &AttributeMap) {
        for (name, attribute) in source.iter().filter(|(_, attribute)| is_shown(attribute)) {
            let address = format!("{prefix}{name}");
            let has_same_property =
                |other: &&Attribute| !other.wire.is_empty() && other.wire == attribute.wire;
            let namesake = resource.get(name.as_str());
            let Some(other) = namesake.or_else(|| resource.values().find(has_same_property)) else {
                self.absent_from_resource.push(address);
                continue;
            };
            if other.sensitive || other.write_only {
                self.sensitive_in_resource.push(address);
            } else if let Some((own, others)) = attribute.kind.object().zip(other.kind.object()) {
                let pair = (own.identity(), others.identity());
                if pair.0 != pair.1 && self.compared.insert(pair) {
                    self.add(&format!("{address}."), own, others);
                }
            }
        }
    }

    fn details(mut self) -> Vec<String> {
        let mut details = Vec::new();
        if !self.sensitive_in_resource.is_empty() {
            details.push(format!(
                "shows {}, which is sensitive in the resource",
                words(&self.sensitive_in_resource)
            ));
        }
        if !self.absent_from_resource.is_empty() {
            self.absent_from_resource
                .sort_by_cached_key(|address| !secret::is_conceivable(address));
            details.push(format!(
                "unlike the resource, it has {}",
                first_words(&self.absent_from_resource, MOST_NAMES)
            ));
        }
        details
    }
}
