//! Derives from a plural data source a singular one that finds an object by its name. Used for catalogues (read-only
//! collections such as regions), and for resources that are read from a list.

use super::{plural, search};
use crate::diagnostic::{Code, Diagnostic, Sink};
use crate::infer::{catalogues, reason};
use crate::lower::attribute::construct;
use crate::lower::context::Subject;
use crate::lower::resource::list_resource;
use crate::mapping::{Lookups, Placed};
use crate::model::{
    AttributeMap, DataSource, Expressions, Fact, Lookup, Operation, Presence, Provider, Resource,
    Search,
};
use crate::model::{Kind, Validator};
use crate::naming;

/// Adds the singular data source. If a catalogue already has one that reads by id, lets it take a name instead.
pub fn add(subject: Subject<'_>, provider: &mut Provider, resource: Option<&Resource>) {
    let (mapping, proposal) = (subject.context.mapping, subject.proposal);
    let is_unwanted = mapping.data_sources.contains_key(&proposal.name)
        || proposal.is(Fact::ListedEverywhere)
        || proposal.is(Fact::Association)
        || plural::is_search(subject)
        || (subject.entry).is_some_and(|entry| matches!(entry.data_sources.one, Lookups::None));
    if is_unwanted {
        return;
    }
    let Some((mut found, by)) = from_list(subject, provider) else {
        return;
    };
    let type_name = subject.type_name(provider);
    match (provider.data_sources.get_mut(&type_name), resource) {
        (Some(source), None) => {
            search_before_read(source, &found, &by, false);
            if source.search.is_none() && search::own_lookups(subject).is_some() {
                let mut connected = source.clone();
                connect(&mut connected, &found, &by);
                search_before_read(&mut connected, &found, &by, true);
                if connected.search.is_some() {
                    *source = connected;
                }
            }
        }
        (Some(_), Some(_)) => {}
        (None, _) => {
            if let Some(resource) = resource {
                found.description.clone_from(&resource.description);
                found.soft_delete.clone_from(&resource.soft_delete);
            }
            for (index, name) in by.iter().enumerate() {
                let wire = found.attributes[name.as_str()].wire.clone();
                found.read.among.insert(wire, name.clone());
                if let Some(argument) = found.arguments.get_mut(name).filter(|_| by.len() > 1) {
                    argument.presence = Presence::Optional;
                    argument
                        .validators
                        .extend((index == 0).then(|| Validator::AtLeastOneOf(by[1..].to_vec())));
                }
            }
            provider.data_sources.insert(type_name, found);
        }
    }
}

/// A singular copy of the plural data source, and the names of its lookup attributes.
fn from_list(subject: Subject<'_>, provider: &Provider) -> Option<(DataSource, Vec<String>)> {
    let (proposal, noun) = (subject.proposal, &subject.proposal.noun);
    let list = subject.context.operation(proposal.list)?;
    let name = format!("{}_{}", provider.name, plural::plural_name(subject).ok()?);
    let all = provider.data_sources.get(&name)?;
    let (_, path) = crate::lower::reference::operation_index::spelled(list);
    if all.lookup == Lookup::One || all.read.path != path {
        return None;
    }
    let attributes = at_root(&all.attributes, noun)?;
    let is_plain = |name: &str| attributes.get(name).is_some_and(list_resource::is_plain);
    let inferred = catalogues::unique_name(noun, is_plain);
    let required = all.arguments.iter();
    let required = required.filter(|(_, one)| one.presence == Presence::Required);
    let mut arguments: AttributeMap = required
        .map(|(name, one)| (name.clone(), one.clone()))
        .collect();
    let stated = search::stated(subject).filter(|name| {
        let is_scalar = attributes
            .get(*name)
            .is_some_and(|one| search::is_comparable(one) && !matches!(one.kind, Kind::Map(_)));
        is_scalar && inferred.as_ref() != Some(*name) && !arguments.contains_key(*name)
    });
    let by = Vec::from_iter(inferred.iter().chain(stated).cloned());
    let is_ambiguous = arguments.iter().any(|(name, argument)| {
        by.contains(name)
            || attributes
                .get(name)
                .is_some_and(|own| own.kind != argument.kind)
    });
    arguments.extend(by.iter().map(|name| {
        (
            name.clone(),
            construct::argument(&attributes[name.as_str()]),
        )
    }));
    let read = narrowed(&all.read, &arguments).filter(|_| !is_ambiguous && !by.is_empty())?;
    let because = format!(
        "`{}` returns the `{}` of all objects",
        list.call(),
        by.join("`, `")
    );
    let one = DataSource {
        description: String::new(),
        lookup: Lookup::One,
        arguments,
        attributes: attributes.into(),
        read,
        jq: Expressions::new(),
        reasons: vec![reason("data_source.search.name", because)],
        ..all.clone()
    };
    Some((one, by))
}

/// The attributes of an element, without the names that Terraform reserves at the root.
fn at_root(element: &AttributeMap, noun: &str) -> Option<AttributeMap> {
    let renamed = element.iter().map(|(name, attribute)| {
        Some((
            naming::root_attribute(name, noun).ok()?.name,
            attribute.clone(),
        ))
    });
    let all: AttributeMap = renamed.collect::<Option<_>>()?;
    (all.len() == element.len()).then_some(all)
}

/// The list without the filters that are not among `arguments`.
fn narrowed(list: &Operation, arguments: &AttributeMap) -> Option<Operation> {
    let mut list = list.clone();
    for parameters in [&mut list.query, &mut list.headers, &mut list.cookies] {
        parameters.retain(|_, one| {
            one.attribute()
                .is_none_or(|name| arguments.contains_key(name))
        });
    }
    let is_complete = list.inputs().all(|name| arguments.contains_key(name));
    is_complete.then_some(list)
}

/// Prepares `source` for the lookups that the mapping asks for: its key is the `id` of the list's elements unless they
/// have it under its own name, and it gets an attribute for each parent of the list.
fn connect(source: &mut DataSource, list: &DataSource, by: &[String]) {
    let mut keys = source.read.path_parameters.values();
    let key = keys.find(|name| !list.arguments.contains_key(name.as_str()));
    if let Some(key) = key.filter(|key| !list.attributes.contains_key(key.as_str()))
        && let Some(id) = list.attributes.get("id")
        && let Some(attribute) = source.attributes.get_mut(key)
    {
        *attribute = id.clone();
    }
    for (name, parent) in list.arguments.iter().filter(|(name, _)| !by.contains(name)) {
        if !source.attributes.contains_key(name) {
            source.attributes.insert(name.clone(), parent.clone());
        }
    }
}

/// Reports the lookups of an entry without a resource that its data source does not have.
pub fn report_missing(subject: Subject<'_>, provider: &Provider, sink: &mut Sink) {
    let source = provider.data_sources.get(&subject.type_name(provider));
    for Placed { value, position } in search::own_lookups(subject).into_iter().flatten() {
        if source.is_some_and(|source| source.arguments.contains_key(value)) {
            continue;
        }
        let (name, list) = (
            &subject.proposal.name,
            subject.context.operation(subject.proposal.list),
        );
        let (why, help) = match list {
            Some(list) => (
                format!(
                    "`{}` does not return it as a scalar beside the id",
                    list.call()
                ),
                format!("`gen explain data.{name}` lists the attributes"),
            ),
            None => (
                "no operation is known to list these objects".to_owned(),
                "name that operation under `list` in this entry".to_owned(),
            ),
        };
        let message = format!("`{name}` cannot be looked up by `{value}`: {why}");
        let warning = Diagnostic::warning(Code::MappingKey, message).at(position, "");
        sink.push(warning.help(help));
    }
}

/// Lets `source` find its id by name in the list `found`. The list must return the read's key and name, and need no
/// other arguments than the read, unless `source` `is_connected` to it.
fn search_before_read(
    source: &mut DataSource,
    list: &DataSource,
    by: &[String],
    is_connected: bool,
) {
    let (mut found, mut by) = (list.clone(), by.to_vec());
    found.arguments.retain(|name, _| !by.contains(name));
    let own = source.read.path_parameters.values();
    let keys = Vec::from_iter(
        own.filter(|name| !found.arguments.contains_key(name.as_str()))
            .cloned(),
    );
    let [key] = &keys[..] else { return };
    let is_listed = |name: &String| {
        let both = source.attributes.get(name).zip(found.attributes.get(name));
        both.is_some_and(|(own, listed)| {
            search::is_comparable(own) && own.wire == listed.wire && own.kind == listed.kind
        })
    };
    by.retain(|name| is_listed(name) && !source.arguments.contains_key(name));
    let mut needed = found.arguments.keys();
    if source.lookup == Lookup::One
        && (is_listed(key)
            || is_connected && source.attributes.get(key) == found.attributes.get("id"))
        && list_resource::is_plain(&source.attributes[key.as_str()])
        && !by.is_empty()
        && (is_connected || needed.all(|name| source.arguments.contains_key(name)))
    {
        found.read.query.retain(|_, one| {
            one.attribute()
                .is_none_or(|name| by.contains(name) || found.arguments.contains_key(name))
        });
        search::add_arguments(source, key, &by);
        search::add_parents(source, &found.read, &by);
        source.reasons.extend(found.reasons);
        source.search = Some(Search {
            list: found.read,
            by,
        });
    }
}
