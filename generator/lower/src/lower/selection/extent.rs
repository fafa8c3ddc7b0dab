//! Applies the mapping's `generate`, which selects all inferred types of a kind, only the listed ones, or none.

use crate::mapping::{Extent, Mapping};
use crate::model::{Fact, Provider, Skipped};
use crate::naming;
use std::collections::{BTreeMap, BTreeSet};

const RESOURCE: &str = "resource";

/// Removes the types that `generate` excludes. `split_names` are the resources for single variants of listed objects.
pub fn apply(provider: &mut Provider, mapping: &Mapping, split_names: &BTreeSet<String>) {
    let mut listed = of_resources(provider, mapping, split_names);
    let generate = mapping.generate;
    for (name, resource) in &mut provider.resources {
        if generate.list == Extent::None
            || generate.list == Extent::Listed && !listed.contains(name)
        {
            resource.operations.list = None;
            resource.reasons.retain(|one| !one.is(Fact::ListResource));
        }
    }
    let skipped = &mut provider.skipped;
    keep(
        &mut provider.resources,
        generate.resources,
        &listed,
        RESOURCE,
        skipped,
    );
    listed.extend(
        mapping
            .data_sources
            .keys()
            .map(|name| format!("{}_{name}", provider.name)),
    );
    keep(
        &mut provider.data_sources,
        generate.data_sources,
        &listed,
        "data source",
        skipped,
    );
}

/// The names that the types of listed resources may have.
fn of_resources(
    provider: &Provider,
    mapping: &Mapping,
    split_names: &BTreeSet<String>,
) -> BTreeSet<String> {
    mapping
        .resources
        .keys()
        .chain(split_names)
        .flat_map(|name| [name.clone(), naming::plural(name), format!("{name}_list")])
        .map(|name| format!("{}_{name}", provider.name))
        .collect()
}

/// With `data_sources: listed`, removes each inferred data source that will not be generated and has the name of an
/// entry of `data_sources`, so that the entry can use the name.
pub fn free_names(provider: &mut Provider, mapping: &Mapping, split_names: &BTreeSet<String>) {
    if mapping.generate.data_sources != Extent::Listed {
        return;
    }
    let listed = of_resources(provider, mapping, split_names);
    for name in mapping.data_sources.keys() {
        let type_name = format!("{}_{name}", provider.name);
        if !listed.contains(&type_name) {
            provider.data_sources.remove(&type_name);
        }
    }
}

/// Whether nothing is generated that the mapping does not list.
pub fn takes_only_listed(mapping: &Mapping) -> bool {
    let generate = mapping.generate;
    generate.resources != Extent::Auto && generate.data_sources != Extent::Auto
}

/// The type names of the resources that `generate` has kept out of the model.
pub fn excluded_resources(provider: &Provider) -> impl Iterator<Item = &String> {
    let reason = exclusion(RESOURCE);
    let skipped = provider.skipped.iter();
    skipped
        .filter(move |one| one.reason == reason)
        .map(|one| &one.subject)
}

/// The reason under `skipped`.
fn exclusion(what: &str) -> String {
    format!("the mapping's `generate` excludes this {what}")
}

fn keep<T>(
    all: &mut BTreeMap<String, T>,
    extent: Extent,
    listed: &BTreeSet<String>,
    what: &str,
    skipped: &mut Vec<Skipped>,
) {
    all.retain(|name, _| {
        let kept = match extent {
            Extent::Auto => true,
            Extent::Listed => listed.contains(name),
            Extent::None => false,
        };
        if !kept {
            skipped.push(Skipped {
                subject: name.clone(),
                reason: exclusion(what),
                deliberate: true,
            });
        }
        kept
    });
}
