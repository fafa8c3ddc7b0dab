//! Adds `x-mock-resources` to the mock API's document: a description of each resource. If the mapping corrects its places
//! or states, the mock follows it instead of its own guesses, as far as the document's schemas allow. Otherwise it is a
//! second opinion on a failure.
//!
//! `claims` lists what the mapping states, and `departures` where it overrules the document. `steps` and `elements`
//! describe the operations, and `places` the attributes.
//! `readiness` finds the states that end a wait for the result of an expression.

mod claims;
mod departures;
mod elements;
mod places;
mod readiness;
mod request;
mod steps;

use crate::mapping::Mapping;
use crate::model::{Presence, Provider, Resource, Sign};
use crate::{mock_moves, mock_steps};
use gen_review::findings::Entry;
use openapi_mock::description::{self, State};
use serde_json::{Map, Value, json};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::Template;
use tfsdk_conventions::collections::IntoMap;
use tfsdk_conventions::placeholder;

/// The descriptions, by type name.
#[derive(Default)]
pub struct Descriptions(Map<String, Value>);

impl Descriptions {
    pub fn of(mapping: &Mapping, model: &Provider) -> Self {
        Self::new(mapping, model, None)
    }

    /// Also describes the resources of which the mapping states nothing, unless one of `questions` explains a failure.
    pub fn for_tests(mapping: &Mapping, model: &Provider, questions: &[Entry]) -> Self {
        Self::new(mapping, model, Some(questions))
    }

    fn new(mapping: &Mapping, model: &Provider, questions: Option<&[Entry]>) -> Self {
        let described = model.resources.iter().filter_map(|(name, resource)| {
            let entry = mapping.resources.get(model.entry_of(name));
            let claims = claims::of(resource, entry, mapping).unwrap_or_default();
            let keeps_deleted = entry.is_some_and(|entry| entry.soft_delete.is_some());
            let mut description = match questions {
                _ if !claims.is_empty() => describe(resource, keeps_deleted),
                Some(questions) => guess(name, resource, questions),
                None => description::Resource::default(),
            };
            description.departures = departures::of(resource, entry, mapping, &claims);
            description.claims = claims;
            let is_empty = description == description::Resource::default();
            (!is_empty).then(|| (name.clone(), json!(description)))
        });
        Self(described.into_map())
    }

    /// Adds them to a bundled document.
    pub fn add_to_bundle(self, mut document: Value) -> Value {
        document[description::KEY] = self.0.into();
        document
    }

    /// Adds them to the text of `tests/openapi.json`.
    pub fn add_to_text(&self, document: String) -> String {
        mock_moves::append(document, description::KEY, &self.0)
    }
}

/// A fault that the document shows must not pass for a misunderstanding.
fn guess(name: &String, resource: &Resource, questions: &[Entry]) -> description::Resource {
    let mut guess = describe(resource, false);
    let own = questions.iter().filter(|one| one.resources.contains(name));
    for fault in own.filter(|one| one.may_fail_on_mock) {
        match fault.id.split('/').next() {
            Some("key.missing" | "create.edits") => guess.has_doubtful_create = true,
            // These show in an invalid request, on which the mock takes no second opinion.
            Some("input.unsent" | "input.optional") => {}
            _ => return description::Resource::default(),
        }
    }
    guess
}

fn describe(resource: &Resource, keeps_deleted: bool) -> description::Resource {
    if claims::unsupported(resource).is_some() {
        return description::Resource::default();
    }
    let slot = |address: &String| places::slot(resource, address);
    let marker = resource.soft_delete.as_ref().filter(|_| keeps_deleted);
    let soft_delete = marker.map(|marker| State {
        at: mock_steps::pointer(&marker.field),
        values: marker.values.clone(),
    });
    let mut unset = places::unset(&resource.attributes, "");
    let steps = steps::of(resource);
    // A new object has one of the values that requests switch between, and lacks those that they clear.
    let switched = Vec::from_iter(
        resource
            .switches()
            .flat_map(|(_, switch)| switch.sets.clone()),
    );
    for (address, _) in switched
        .iter()
        .filter(|(_, effect)| effect.constant().is_some())
    {
        let place = places::at(&resource.attributes, address, places::read);
        unset.retain(|at| !format!("{place}/").starts_with(&format!("{at}/")));
    }
    unset.extend(steps.iter().flat_map(|step| step.clears.clone()));
    let any_value = soft_delete.iter().filter(|marker| marker.values.is_empty());
    unset.extend(any_value.map(|marker| marker.at.clone()));
    description::Resource {
        claims: Vec::new(),
        departures: Vec::new(),
        has_doubtful_create: false,
        steps,
        identity: resource.import.iter().map(slot).collect(),
        generated: assigned_keys(resource).into_iter().map(slot).collect(),
        mirrors: mirrors(resource),
        placeholders: placeholders(resource),
        unset,
        soft_delete,
    }
}

/// The attributes that address an object, and that the server may assign.
fn assigned_keys(resource: &Resource) -> BTreeSet<&String> {
    let mut keys = places::keys(resource);
    keys.retain(|address| {
        let presence = resource.attributes.find(address).map(|one| one.presence);
        matches!(
            presence,
            Some(Presence::Computed | Presence::OptionalComputed)
        ) && places::slot(resource, address).starts_with('/')
    });
    keys
}

/// The properties that `where` compares with an attribute which is read elsewhere.
fn mirrors(resource: &Resource) -> BTreeMap<String, String> {
    let searches = resource.operations.read.iter().chain(&resource.find);
    let pairs = searches.flat_map(|search| &search.among);
    let pairs = pairs.map(|(at, address)| (places::pointer(at), places::slot(resource, address)));
    pairs.filter(|(at, slot)| at != slot).into_map()
}

fn placeholders(resource: &Resource) -> BTreeMap<String, String> {
    let operations = steps::operations(resource);
    let in_envelopes = operations.flat_map(|one| placeholder::in_pointer(&one.unwraps));
    let paths = resource
        .waiting
        .waits
        .iter()
        .filter_map(|wait| match &wait.sign {
            Sign::Path(path) => Some(path),
            _ => None,
        });
    let in_paths = paths.flat_map(|path| Template::new(path).parameters());
    in_envelopes
        .chain(in_paths)
        .filter(|address| resource.attributes.find(address).is_some())
        .map(|address| (address.to_owned(), places::slot(resource, address)))
        .into_map()
}
