//! Lets a resource's singular data source find the object in the list by other attributes than its id, such as `name`.

use crate::diagnostic::Sink;
use crate::infer::catalogues;
use crate::lower::attribute::construct;
use crate::lower::context::Subject;
use crate::lower::provider::path_defaults;
use crate::lower::reference::lookup::unmatched;
use crate::lower::resource::list_resource::{self, Listing};
use crate::mapping::{Lookups, Mapping, Placed};
use crate::model::{
    Argument, Attribute, AttributeMap, DataSource, Kind, Operation, Presence, Provider, Reason,
    Resource, Search, Style, Validator,
};
use crate::naming::fold;
use crate::openapi::{self, Location};
use std::collections::BTreeSet;

/// Adds lookup arguments to `source`, if the resource has a list operation: the attributes that the mapping names, or
/// else a unique name. Reports those that the list does not return.
pub fn add(subject: Subject<'_>, resource: &Resource, source: &mut DataSource, sink: &mut Sink) {
    let (context, proposal) = (subject.context, subject.proposal);
    let listing = list_resource::find(context, proposal, subject.entry, resource);
    let by = chosen(subject, resource, &source.read, listing.as_ref(), sink);
    let Some(Listing { mut call, .. }) = listing.filter(|_| !by.is_empty()) else {
        return;
    };
    let in_path = source.read.path_parameters.values();
    let keys = in_path.filter(|name| !call.path_parameters.values().any(|other| other == *name));
    let [key] = &Vec::from_iter(keys.cloned())[..] else {
        return;
    };
    let scope = Vec::from_iter(path_defaults::scope(resource).map(|(name, _)| name));
    // Keep only the filters for the lookup attributes.
    call.query.retain(|_, argument| match argument {
        Argument::Attribute(name) => by.contains(name) || scope.contains(&&*name),
        _ => true,
    });
    if let Some(list) = context.operation(proposal.list) {
        add_filters(list, &resource.attributes, &by, &mut call);
    }
    source.reasons.push(Reason {
        rule: match own_lookups(subject) {
            Some(_) => "data_source.search.mapping".to_owned(),
            None => "data_source.search.name".to_owned(),
        },
        because: format!(
            "`GET {}` returns the `{}` of all objects",
            call.path,
            by.join("`, `")
        ),
    });
    add_arguments(source, key, &by);
    for name in scope {
        if !source.arguments.contains_key(name) {
            add_optional(source, name);
        }
    }
    add_parents(source, &call, &by);
    source.search = Some(Search { list: call, by });
}

pub fn own_lookups(subject: Subject<'_>) -> Option<&[Placed<String>]> {
    match &subject.entry?.data_sources.one {
        Lookups::By(names) => Some(names),
        _ => None,
    }
}

/// The attributes that the type's entry names for lookups, or else `defaults`.
pub fn stated(subject: Subject<'_>) -> impl Iterator<Item = &String> {
    let all = own_lookups(subject).unwrap_or(subject.context.mapping.default_lookups());
    all.iter().map(|one| &one.value)
}

/// Whether it is a scalar or a map of strings that responses show, and no secret.
pub fn is_comparable(attribute: &Attribute) -> bool {
    let is_other = matches!(attribute.kind, Kind::Scalar(_))
        || attribute.kind == Kind::Map(Box::new(Kind::String));
    list_resource::is_plain(attribute)
        || is_other && attribute.is_readable() && !attribute.is_known_secret()
}

/// The sorted lookup attributes, without those that the path of the `read` has.
fn chosen(
    subject: Subject<'_>,
    resource: &Resource,
    read: &Operation,
    listing: Option<&Listing>,
    sink: &mut Sink,
) -> Vec<String> {
    let (context, proposal) = (subject.context, subject.proposal);
    let in_path = Vec::from_iter(read.path_parameters.values());
    let listed = resource.attributes.iter().filter(|(_, one)| {
        is_comparable(one)
            && listing.is_some_and(|listing| list_resource::has(context.api, &listing.element, one))
    });
    let listed = Vec::from_iter(listed.map(|(name, _)| name));
    let known = [&in_path[..], &listed].concat();
    for Placed { value, position } in own_lookups(subject).into_iter().flatten() {
        if !known.contains(&value) {
            let message = format!(
                "no list operation returns the `{value}` of `{}`",
                proposal.name
            );
            unmatched(
                sink,
                position,
                message,
                value,
                known.iter().copied().cloned().collect(),
            );
        }
    }
    let has = |name: &str| {
        listed.iter().any(|one| *one == name) && list_resource::is_plain(&resource.attributes[name])
    };
    let inferred = match own_lookups(subject) {
        Some(_) => None,
        None => catalogues::unique_name(&proposal.noun, has),
    };
    let all = stated(subject)
        .chain(&inferred)
        .filter(|name| listed.contains(name) && !in_path.contains(name));
    BTreeSet::from_iter(all.cloned()).into_iter().collect()
}

/// Adds the filters that are spelled otherwise than their attributes: `filter[name]`, `name__eq`, `labelSelector`.
fn add_filters(
    list: &openapi::Operation,
    attributes: &AttributeMap,
    by: &[String],
    call: &mut Operation,
) {
    for name in by {
        let (own, is_map) = (
            fold(name),
            matches!(attributes[name.as_str()].kind, Kind::Map(_)),
        );
        let fits = |parameter: &&openapi::Parameter| {
            let called = fold(&parameter.name);
            let rest = called
                .strip_prefix("filter")
                .unwrap_or(&called)
                .strip_prefix(&own);
            match parameter.style {
                Some(Style::Members) => is_map && rest == Some(""),
                _ if is_map => own == "labels" && called == "labelselector",
                _ => {
                    matches!(rest, Some("" | "eq" | "exact"))
                        && !parameter.name.contains(['!', '<', '>', '~'])
                }
            }
        };
        let mut free = list.parameters.iter().filter(|one| {
            let pages = call.pages_by(&one.name);
            one.location == Location::Query && !pages && !call.query.contains_key(&one.name)
        });
        if let Some(filter) = free
            .find(fits)
            .filter(|_| call.inputs().all(|one| one != name))
        {
            let style = filter.style.filter(|style| *style == Style::Members);
            call.query
                .insert(filter.name.clone(), Argument::of(name.clone(), style));
        }
    }
}

/// Makes the id and the lookup attributes optional arguments: either the id is set, or any of the others.
pub fn add_arguments(source: &mut DataSource, key: &String, by: &[String]) {
    by.iter()
        .chain([key])
        .for_each(|name| add_optional(source, name));
    if let Some(argument) = source.arguments.get_mut(key) {
        argument.validators = match by {
            [_] => vec![Validator::ExactlyOneOf(by.to_vec())],
            _ => vec![
                Validator::AtLeastOneOf(by.to_vec()),
                Validator::ConflictsWith(by.to_vec()),
            ],
        };
    }
}

fn add_optional(source: &mut DataSource, name: &str) {
    if let Some(attribute) = source.attributes.get(name) {
        let mut argument = construct::argument(attribute);
        argument.presence = Presence::Optional;
        source.arguments.insert(name.to_owned(), argument);
    }
}

/// The list may be below a parent that the read does not name. A lookup then needs that parent too.
pub fn add_parents(source: &mut DataSource, list: &Operation, by: &[String]) {
    let missing = list
        .inputs()
        .filter(|name| !source.arguments.contains_key(*name));
    let missing = Vec::from_iter(missing.map(str::to_owned));
    missing.iter().for_each(|name| add_optional(source, name));
    for name in by.iter().filter(|_| !missing.is_empty()) {
        if let Some(argument) = source.arguments.get_mut(name) {
            argument
                .validators
                .push(Validator::Requires(missing.clone()));
        }
    }
}

/// Reports the lookups in `defaults` that no data source has.
pub fn report_unused_lookups(provider: &Provider, mapping: &Mapping, sink: &mut Sink) {
    let singular = || {
        provider
            .data_sources
            .values()
            .filter(|one| one.lookup == crate::model::Lookup::One)
    };
    for Placed { value, position } in mapping.default_lookups() {
        if !singular().any(|one| one.arguments.contains_key(value)) {
            let known = singular()
                .flat_map(|one| one.attributes.keys())
                .filter(|name| *name != value);
            let message = format!(
                "no data source has a list that returns `{value}` as a scalar or a map of strings"
            );
            unmatched(
                sink,
                position,
                message,
                value,
                BTreeSet::from_iter(known.cloned()).into_iter().collect(),
            );
        }
    }
}
