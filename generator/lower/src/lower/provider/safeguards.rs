//! Records the safeguards of each type: the behaviours of the runtime that some server does not suit.
//!
//! A resource's `safeguards` take precedence over `defaults.safeguards`. Without either, each is on.

use crate::lexicon::{has_phrase, sentences, upserts};
use crate::lower::reference::operation_index::Calls;
use crate::mapping::Mapping;
use crate::model::{Provider, Resource};
use crate::openapi::{self, Api};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::Safeguard;

/// All but [`Safeguard::ExistingOn200`], which needs evidence in the document.
const BY_DEFAULT: [Safeguard; 7] = [
    Safeguard::EmptyLists,
    Safeguard::Duplicates,
    Safeguard::RenewedSecrets,
    Safeguard::UnmanagedValues,
    Safeguard::ExistingObjects,
    Safeguard::Absence,
    Safeguard::KnownOutcomes,
];

pub fn decide((api, calls): (&Api, &Calls), mapping: &Mapping, provider: &mut Provider) {
    let stated_for_all = &mapping.provider.hooks.default_safeguards;
    let mut common = BTreeSet::from(BY_DEFAULT);
    apply(stated_for_all, &mut common);
    provider.record_safeguards(Safeguard::OTHER_TYPES, &common);

    let prefix = format!("{}_", provider.name);
    let mut by_name = Vec::new();
    for (type_name, resource) in &provider.resources {
        let mut stated = stated_for_all.clone();
        if let Some(entry) = mapping.resources.get(provider.entry_of(type_name)) {
            stated.extend(&entry.parts.safeguards);
        }
        let mut own = common.clone();
        apply(&stated, &mut own);
        if own.contains(&Safeguard::ExistingObjects)
            && !stated.contains_key(&Safeguard::ExistingOn200)
            && returns_existing_with_200(api, calls, resource)
        {
            own.insert(Safeguard::ExistingOn200);
        }
        let name = type_name.strip_prefix(&prefix).unwrap_or(type_name);
        by_name.push((name.to_owned(), own));
    }
    for (name, own) in by_name {
        provider.record_safeguards(&name, &own);
    }
}

fn apply(stated: &BTreeMap<Safeguard, bool>, safeguards: &mut BTreeSet<Safeguard>) {
    for (safeguard, is_on) in stated {
        if *is_on {
            safeguards.insert(*safeguard);
        } else {
            safeguards.remove(safeguard);
        }
    }
}

/// Whether the create has a 201, and the document says of its 200 that the object already exists. Both statuses alone
/// show nothing: some frameworks list them for every `POST`.
fn returns_existing_with_200(api: &Api, calls: &Calls, resource: &Resource) -> bool {
    let Some(create) = calls.of(api, &resource.operations.create) else {
        return false;
    };
    if !create.responses.iter().any(|one| one.status == "201") {
        return false;
    }
    let reports_existing = |text: &str| has_phrase(text, &upserts::REPORTS_EXISTING);
    let mut about_200 = sentences(&create.description).filter(|one| one.contains("200"));
    description_of_200(api, create).is_some_and(|text| reports_existing(&text))
        || about_200.any(reports_existing)
}

fn description_of_200(api: &Api, create: &openapi::Operation) -> Option<String> {
    let written = create.position.child("responses").child("200");
    let place = api.resolved(&written)?;
    let file = api.sources.file(place.file);
    let description = file.at(&place.pointer)?.get("description")?;
    description.as_str().map(str::to_owned)
}
