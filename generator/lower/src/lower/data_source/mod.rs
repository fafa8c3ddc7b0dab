//! Builds data sources: a singular one reads one object by id or name, and a plural one lists a collection.
//! `infer::catalogues` and `selection::opt_in` choose which are generated.

pub mod by_name;
mod listed;
pub mod named_sources;
mod plural;
mod required_body;
mod search;
mod singular;

pub use search::report_unused_lookups;

use crate::check::placeholder_path::selected;
use crate::diagnostic::Sink;
use crate::infer::reason;
use crate::lower::attribute::{address, construct};
use crate::lower::context::Subject;
use crate::lower::lifecycle::hooks;
use crate::lower::suspicion;

use crate::mapping::Lookups;
use crate::model::{
    Attribute, AttributeMap, Attributes, DataSource, Fact, Kind, Lookup, Operation, Presence,
    Provider, Resource, Returned,
};
use crate::naming;
use std::collections::BTreeMap;

/// Adds the data source of one object of a resource, with its lookups.
pub fn of_one(subject: Subject<'_>, provider: &mut Provider, resource: &Resource, sink: &mut Sink) {
    if subject
        .entry
        .is_some_and(|entry| matches!(entry.data_sources.one, Lookups::None))
    {
        return;
    }
    // Here the plural data source already has this name.
    if subject.proposal.is(Fact::WholeSet) {
        return;
    }
    let type_name = subject.type_name(provider);
    add_from_read(provider, &type_name, resource);
    if let Some(source) = provider.data_sources.get_mut(&type_name) {
        add_omitted(subject, source, resource);
        read_children(&mut source.attributes);
        search::add(subject, resource, source, sink);
    }
}

/// Reads the values that the resource leaves to its children.
fn read_children(attributes: &mut Attributes) {
    let is_left = |one: &Attribute| one.is(Fact::ChangedByChildren);
    let has_any = |one: &Attribute| is_left(one) || one.kind.contains(is_left);
    // A change would copy the objects that are shared with the resource.
    if !attributes.values().any(has_any) {
        return;
    }
    for attribute in attributes.values_mut() {
        if is_left(attribute) {
            attribute.returned = Returned::Always;
            attribute
                .reasons
                .retain(|one| !one.is(Fact::ChangedByChildren));
        }
        if let Kind::Object(members) = &mut attribute.kind {
            read_children(members);
        }
    }
}

/// Adds the counters and copies that the resource leaves to its data source.
fn add_omitted(subject: Subject<'_>, source: &mut DataSource, resource: &Resource) {
    let omitted = &subject.context.objects.only_in_data_source;
    let omitted = omitted.borrow_mut().remove(&subject.proposal.name);
    let Some(omitted) = omitted.filter(|omitted| !omitted.is_empty()) else {
        return;
    };
    for (name, attribute) in omitted {
        // The lock may have given the name or the property to another attribute.
        let mut others = source.attributes.iter();
        if others.all(|(other_name, other)| (*other_name == name) == (other.wire == attribute.wire))
        {
            source.attributes.insert(name, attribute);
        }
    }
    suspicion::hide_in_data_source(subject, &subject.proposal.name, source, Some(resource));
    subject.context.share(&mut source.attributes);
}

fn add_from_read(provider: &mut Provider, type_name: &str, resource: &Resource) {
    // An object that is read from a list is covered by the plural data source.
    let read = resource.operations.read.as_ref();
    let Some(read) = read.filter(|read| read.among.is_empty() || resource.element.is_some()) else {
        return;
    };
    let mut read = read.clone();
    let mut arguments: AttributeMap = resource
        .import
        .iter()
        .filter_map(|name| {
            Some((
                name.clone(),
                construct::argument(resource.attributes.get(name)?),
            ))
        })
        .collect();
    lift_nested_ids(&mut read, &resource.attributes, &mut arguments);
    for name in read.inputs() {
        if let (Some(attribute), false) =
            (resource.attributes.get(name), arguments.contains_key(name))
        {
            let value = Attribute {
                presence: Presence::Optional,
                ..construct::argument(attribute)
            };
            arguments.insert(name.to_owned(), value);
        }
    }
    let one = DataSource {
        description: resource.description.clone(),
        lookup: Lookup::One,
        arguments,
        attributes: resource.attributes.clone(),
        read,
        from_provider: BTreeMap::new(),
        search: None,
        hooks_of: hooks::of_data_source(type_name, Some(resource)),
        soft_delete: resource.soft_delete.clone(),
        jq: BTreeMap::new(),
        reasons: vec![reason(
            "data_source.resource",
            "it uses the read operation of the resource",
        )],
    };
    provider.data_sources.insert(type_name.to_owned(), one);
}

/// Adds the data sources of a proposal that is not a resource, or records why there are none.
pub fn without_resource(subject: Subject<'_>, provider: &mut Provider, sink: &mut Sink) {
    let (skip_reasons, proposal) = (subject.context.skip_reasons, subject.proposal);
    if !skip_reasons.is_opt_in(proposal.list) {
        add_list(subject, provider, None, sink);
    }
    if let Some(read) = proposal
        .read
        .filter(|_| !skip_reasons.is_opt_in(proposal.read))
        && let Err(because) = singular::add(subject, read, provider, sink)
    {
        skip_reasons.note(Some(read), &because);
    }
    by_name::add(subject, provider, None);
    by_name::report_missing(subject, provider, sink);
}

/// Adds the data source of the proposal's list, or records why there is none.
pub fn add_list(
    subject: Subject<'_>,
    provider: &mut Provider,
    resource: Option<&Resource>,
    sink: &mut Sink,
) {
    if let Err(because) = plural::add(subject, provider, resource, sink) {
        subject
            .context
            .skip_reasons
            .note(subject.proposal.list, &because);
    }
}

/// Gives a data source top-level arguments for nested ids: `metadata.name` becomes `name`.
pub fn lift_nested_ids(read: &mut Operation, known: &AttributeMap, arguments: &mut AttributeMap) {
    let flat = |name: &str| match name.rsplit_once('.') {
        Some((_, last)) if !known.contains_key(last) && naming::is_legal(last) => last.to_owned(),
        _ => name
            .replace(".*", "")
            .replace(['.', '-'], "_")
            .to_lowercase(),
    };
    for name in read.inputs().filter(|name| name.contains('.')) {
        let part = || {
            let (kind, wire) = (selected(name, known).ok()?, flat(name));
            let sensitive = known.get(name.split('.').next()?)?.sensitive;
            Some(Attribute {
                kind,
                wire,
                sensitive,
                ..Attribute::default()
            })
        };
        let found = address::find_id(known, name).cloned().or_else(part);
        arguments.extend(found.map(|one| (flat(name), construct::argument(&one))));
    }
    read.rename_attributes(&flat);
}
