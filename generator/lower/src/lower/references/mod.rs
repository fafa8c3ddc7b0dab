//! Decides the model's references: which attribute holds the key of which resource. This runs after the lock, when names
//! are final, and changes no schema and no request.
//!
//! The mapping takes precedence over the overrides of the tests, those over a parent in the path, and that over names and
//! schemas. `stated` and `schemas` record their results as facts, so [`decide`] needs only the model.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Which attributes are looked at? | `sites` |
//! | What do the mapping and the overrides state? | `stated` |
//! | Which resource has the schema of a referenced object? | `schemas` |
//! | Which resource does a name suggest? | `nearby`, `distant`, `nouns` |
//! | Which resource has such a key? | `keys` |
//! | Does another type fit as well? | `namesakes` |
//! | What follows from all that evidence? | `inferred` |
//! | Which types must be lowered to know the references of a few? | `mentions` |
//!
//! Pages, both tests, `gen import` and cascades all read the result.

mod distant;
mod inferred;
mod keys;
mod mentions;
mod namesakes;
mod nearby;
mod nouns;
mod schemas;
mod sites;
mod stated;

pub use mentions::Mentions;
pub(super) use stated::record as record_statements;

use crate::model::reference::Subject;
use crate::model::{AttributeMap, DataSource, Lookup, Provider, Reason, References, Resource};
use crate::naming;
use crate::openapi::Api;
use inferred::Finder;
use sites::Site;
use std::collections::BTreeMap;

pub(super) fn add(api: &Api, provider: &mut Provider) {
    schemas::add(api, provider, None);
    decide(provider);
}

/// Like [`add`] after one resource has been lowered again. It spares the types that do not refer to that.
pub fn renew(api: &Api, provider: &mut Provider, type_name: &str) {
    schemas::add(api, provider, Some(type_name));
    let finder = Finder::new(provider);
    let mut renewed = Vec::new();
    for (name, resource) in &provider.resources {
        let mut known = provider.references.get(name).into_iter().flatten();
        if name == type_name || known.any(|(_, reference)| reference.resource == type_name) {
            renewed.push((name.clone(), of_resource(&finder, name, resource)));
        }
    }
    provider.references.extend(renewed);
    provider.references.retain(|_, found| !found.is_empty());
}

/// Replaces the references of all types.
pub fn decide(provider: &mut Provider) {
    provider.references = of_all_types(provider);
}

fn of_all_types(provider: &Provider) -> BTreeMap<String, References> {
    let finder = Finder::new(provider);
    let mut all = BTreeMap::new();
    for (name, resource) in &provider.resources {
        all.insert(name.clone(), of_resource(&finder, name, resource));
    }
    let mut others = Vec::new();
    for (name, source) in &provider.data_sources {
        others.push((name, of_data_source(&finder, name, source, &all)));
    }
    for (name, action) in &provider.actions {
        let subject = Subject::of_action(name, action);
        others.push((name, of_call(&finder, &subject, &action.reasons)));
    }
    for (name, ephemeral) in &provider.ephemeral {
        let subject = Subject::of_ephemeral(name, ephemeral);
        others.push((name, of_call(&finder, &subject, &ephemeral.reasons)));
    }
    for (name, mut found) in others {
        // A type with the name of a resource shares its references, and what the mapping denies there.
        if let Some(resource) = provider.resources.get(name) {
            found.retain(|address, _| resource.attributes.find(address).is_none());
        }
        all.entry(name.clone()).or_default().extend(found);
    }
    all.retain(|_, found| !found.is_empty());
    all
}

fn of_resource(finder: &Finder<'_>, type_name: &str, resource: &Resource) -> References {
    let mut found = finder.of_resource(type_name, resource);
    finder.add_parents(&Subject::of_resource(type_name, resource), &mut found);
    let attributes = &resource.attributes;
    stated::apply(finder.provider, attributes, &resource.reasons, &mut found);
    found
}

/// An action or an ephemeral resource.
fn of_call(finder: &Finder<'_>, subject: &Subject<'_>, reasons: &[Reason]) -> References {
    let mut found = of_other(finder, subject.type_name, subject.attributes);
    finder.add_parents(subject, &mut found);
    stated::apply(finder.provider, subject.attributes, reasons, &mut found);
    found
}

/// The outputs that it shares with its resource are looked up there, so they are not repeated.
fn of_data_source(
    finder: &Finder<'_>,
    type_name: &str,
    source: &DataSource,
    of_resources: &BTreeMap<String, References>,
) -> References {
    let provider = finder.provider;
    let resource = resource_of(provider, type_name, source);
    let owner = resource.map_or(type_name, |(name, _)| name);
    let mut found = of_other(finder, owner, &source.attributes);
    found.extend(of_other(finder, owner, &source.arguments));
    if let Some((_, resource)) = resource {
        found.retain(|address, _| resource.attributes.find(address).is_none());
    }
    finder.add_parents(&Subject::of_data_source(type_name, source), &mut found);
    if let Some((name, resource)) = resource {
        found.retain(|address, _| !resource.denies_reference(address));
        for (address, reference) in of_resources.get(name).into_iter().flatten() {
            if resource.states_reference(address) && source.arguments.contains_key(address) {
                found.insert(address.clone(), reference.clone());
            }
        }
    }
    stated::apply(provider, &source.attributes, &source.reasons, &mut found);
    stated::apply(provider, &source.arguments, &source.reasons, &mut found);
    found
}

fn of_other(finder: &Finder<'_>, owner: &str, attributes: &AttributeMap) -> References {
    let mut found = References::new();
    for site in Site::all(attributes) {
        if let Some(reference) = finder.of_other(owner, &site) {
            found.insert(site.address, reference);
        }
    }
    found
}

/// `acme_pet` for the data sources `acme_pet`, `acme_pets` and `acme_pet_list`.
fn resource_of<'a>(
    provider: &'a Provider,
    type_name: &str,
    source: &DataSource,
) -> Option<(&'a str, &'a Resource)> {
    let name = match source.lookup {
        Lookup::One => type_name.to_owned(),
        Lookup::Many(_) => naming::singular(type_name.trim_end_matches("_list")),
    };
    let (name, resource) = provider.resources.get_key_value(&name)?;
    Some((name.as_str(), resource))
}
