//! Decides which data sources are opt-in: generated only if the mapping lists them. That is all of them, except those
//! of resources, of catalogues (read-only collections such as regions) and of `infer::lookups`.

use super::draft_names;
use crate::infer::{self, Proposal, catalogues, lookups};
use crate::lower::previous::Pinned;
use crate::lower::reference::{lookup, operation_index};
use crate::mapping::{Extent, Lookups, Mapping};
use crate::model::Provider;
use crate::openapi::{Api, Shape};
use std::collections::BTreeSet;

/// Turns reads that return a wrapped collection into list operations, unless the mapping lists them or the previous
/// model has them as singular data sources.
pub fn find_lists(api: &Api, mapping: &Mapping, pinned: &Pinned, proposals: &mut [Proposal]) {
    for proposal in proposals {
        let is_list = match mapping.resources.get(&proposal.name) {
            None => true,
            // Only a list has objects to look up.
            Some(entry) => {
                matches!(entry.data_sources.one, Lookups::By(_))
                    && entry.calls().next().is_none()
                    && mapping.generate.data_sources != Extent::Listed
            }
        };
        if is_list && !pinned.was_single(proposal.read) {
            catalogues::as_list(api, proposal);
        }
    }
}

/// For each proposal, whether its data sources are opt-in.
pub fn find(api: &Api, mapping: &Mapping, proposals: &[Proposal]) -> Vec<bool> {
    if !applies(mapping) {
        return vec![false; proposals.len()];
    }
    let is_managed =
        |one: &Proposal| infer::is_resource(one) || mapping.resources.contains_key(&one.name);
    let mut is_wanted = catalogues::find(api, proposals);

    for (is_wanted, is_lookup) in is_wanted.iter_mut().zip(lookups::find(api, proposals)) {
        *is_wanted |= is_lookup;
    }
    let all = proposals.iter().zip(is_wanted);
    all.map(|(one, is_wanted)| !is_wanted && !is_managed(one))
        .collect()
}

fn applies(mapping: &Mapping) -> bool {
    mapping.generate.data_sources == Extent::Auto
}

/// The entries of `data_sources` that would add to `provider`: a name, and the index of its operation.
pub fn entries(api: &Api, mapping: &Mapping, provider: &Provider) -> Vec<(String, usize)> {
    if !applies(mapping) {
        return Vec::new();
    }
    let called = operation_index::called(provider);
    let is_open = |index: usize| {
        let operation = &api.operations[index];
        let mut ignored = mapping.ignore.iter();
        !called.contains(&operation_index::spelled(operation))
            && !ignored.any(|entry| lookup::means(&entry.value, operation))
            && has_attributes(api, index)
    };
    let prefix = format!("{}_", provider.name);
    let known = provider.data_sources.keys();
    let known = known.filter_map(|name| name.strip_prefix(&prefix));
    let mut taken = BTreeSet::from_iter(known.map(str::to_owned));
    let mut entries = Vec::new();
    for mut proposal in draft_names::propose(api, mapping, &provider.name) {
        catalogues::as_list(api, &mut proposal);
        let many = infer::plural(api, &proposal, &proposal.name);
        for (index, mut name) in [(proposal.read, proposal.name), (proposal.list, many)] {
            let Some(index) = index.filter(|index| is_open(*index)) else {
                continue;
            };
            while !taken.insert(name.clone()) {
                name.push_str("_list");
            }
            entries.push((name, index));
        }
    }
    entries
}

fn has_attributes(api: &Api, read: usize) -> bool {
    api.operations[read].success().is_some_and(|response| {
        let element = infer::elements(api, response).map(|(_, element)| element);
        let object = infer::flat(api, element.as_ref().unwrap_or(response));
        match &object.shape {
            Shape::Object(object) => !object.properties.is_empty(),
            shape => element.is_some() && infer::is_single(shape),
        }
    })
}
