//! Lets a resource's singular data source find the object in the list by another attribute than its id (`name`).

use crate::diagnostic::Sink;
use crate::infer::catalogues;
use crate::lower::attribute::construct;
use crate::lower::context::Subject;
use crate::lower::reference::lookup::unmatched;
use crate::lower::resource::list_resource;
use crate::mapping::Lookups;
use crate::mapping::version::Rule;
use crate::model::{
    Argument, DataSource, Operation, Presence, Reason, Resource, Search, Validator,
};

/// Adds lookup arguments to `source`, if the resource has a list operation: the attributes that the mapping names, or
/// else a unique name. Reports those that the list does not return.
pub fn add(subject: Subject<'_>, resource: &Resource, source: &mut DataSource, sink: &mut Sink) {
    let (context, proposal, entry) = (subject.context, subject.proposal, subject.entry);
    let wanted = entry.and_then(|entry| match &entry.data_sources.one {
        Lookups::By(names) => Some(names),
        _ => None,
    });
    let listing = list_resource::find(context, proposal, entry, resource);
    let key = source.read.path_parameters.values().filter(|name| {
        let fills_list = |listing: &list_resource::Listing| {
            listing
                .call
                .path_parameters
                .values()
                .any(|other| other == *name)
        };
        !listing.as_ref().is_some_and(fills_list)
    });
    let keys: Vec<String> = key.cloned().collect();
    let listed_attributes: Vec<String> = match &listing {
        Some(listing) => resource
            .attributes
            .iter()
            .filter(|(_, attribute)| list_resource::is_plain(attribute))
            .filter(|(_, attribute)| list_resource::has(context.api, &listing.element, attribute))
            .map(|(name, _)| name.clone())
            .collect(),
        None => Vec::new(),
    };
    let mut by = Vec::new();
    for name in wanted.into_iter().flatten() {
        if keys.contains(&name.value) {
            continue;
        }
        match listed_attributes.contains(&name.value) {
            true => by.push(name.value.clone()),
            false => {
                let message = format!(
                    "no list operation returns the `{}` of `{}`",
                    name.value, proposal.name
                );
                let known = [keys.clone(), listed_attributes.clone()].concat();
                unmatched(sink, &name.position, message, &name.value, known);
            }
        }
    }
    let has = |name: &str| listed_attributes.iter().any(|other| other == name);
    let default_lookup = match context.mapping.follows(Rule::ChosenDataSources) {
        true => catalogues::unique_name(&proposal.noun, has),
        false => has("name").then(|| "name".to_owned()),
    };
    by.extend(default_lookup.filter(|name| wanted.is_none() && !keys.contains(name)));
    let (Some(listing), [key], false) = (listing, keys.as_slice(), by.is_empty()) else {
        return;
    };
    by.sort();
    by.dedup();
    let mut call = listing.call;
    // Keep only the filters for the lookup attributes.
    call.query.retain(|_, argument| match argument {
        Argument::Attribute(name) => by.contains(name),
        _ => true,
    });
    source.reasons.push(Reason {
        rule: match wanted {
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
    add_parents(source, &call, &by);
    source.search = Some(Search { list: call, by });
}

/// Makes the id and the lookup attributes optional arguments, of which exactly one is set.
pub fn add_arguments(source: &mut DataSource, key: &String, by: &[String]) {
    let all = [std::slice::from_ref(key), by].concat();
    for name in &all {
        let Some(attribute) = source.attributes.get(name) else {
            continue;
        };
        let mut argument = construct::argument(attribute);
        argument.presence = Presence::Optional;
        source.arguments.insert(name.clone(), argument);
    }
    if let Some(argument) = source.arguments.get_mut(key) {
        argument.validators = vec![Validator::ExactlyOneOf(by.to_vec())];
    }
}

/// The list may be below a parent that the read does not name. A lookup then needs that parent too.
fn add_parents(source: &mut DataSource, list: &Operation, by: &[String]) {
    let missing = list
        .inputs()
        .filter(|name| !source.arguments.contains_key(*name));
    let missing = Vec::from_iter(missing.map(str::to_owned));
    for name in &missing {
        if let Some(attribute) = source.attributes.get(name) {
            let mut argument = construct::argument(attribute);
            argument.presence = Presence::Optional;
            source.arguments.insert(name.clone(), argument);
        }
    }
    for name in by.iter().filter(|_| !missing.is_empty()) {
        if let Some(argument) = source.arguments.get_mut(name) {
            argument
                .validators
                .push(Validator::Requires(missing.clone()));
        }
    }
}
