//! Chooses the follow-up requests (`then`) of a merged resource. A locked one stays while it works, and a newly inferred
//! one is adopted only if it cannot affect an unchanged configuration.
//!
//! | New request | Adopted |
//! | --- | --- |
//! | `PUT /teams/{id}/quota` after a create, for the new attribute `quota` | Yes: no configuration sets it yet |
//! | `PUT /teams/{id}/labels` after a create, for the locked attribute `labels` | No: `labels` is sent as before |
//! | `POST /teams/{id}/rename` in an update | Yes: it is only sent for a change |
//!
//! A *switch* is a follow-up request whose effect on attributes the mapping states with `sets`.

use super::attempt::Attempt;
use crate::lower::lifecycle::switches::with_outer;
use crate::lower::locked::attribute::{Hidden, RequestNeeds, TypeMapping};
use crate::lower::locked::index::is_same_call;
use crate::model::{Argument, Operation, Resource, Then, When};
use std::collections::BTreeSet;

pub struct Choice {
    /// For each inferred request, whether it is adopted.
    adopted: Vec<bool>,
    /// The locked requests that stay although inference lacks them.
    retained: Vec<Then>,
}

/// Chooses the requests, and adds to `needs` the attributes that must stay unchanged or be left out.
pub fn choose(
    attempt: Attempt<'_>,
    inferred: &Resource,
    mapping: TypeMapping<'_>,
    needs: &mut RequestNeeds,
) -> Choice {
    let locked = attempt.locked;
    let mut adopted = Vec::new();
    for request in &inferred.operations.then {
        let (existing, new): (Vec<_>, Vec<_>) =
            attributes(request).partition(|address| locked.attributes.find(address).is_some());
        let has_only_new_attributes = existing.is_empty() && !new.is_empty();
        let is_adopted = has_request(locked, request)
            || request.switch().is_some()
            || request.when == When::Update
            || has_only_new_attributes;
        // Without the request, its locked attributes must be sent as before, and its new ones have no use.
        if !is_adopted {
            needs
                .unchanged
                .extend(existing.into_iter().map(str::to_owned));
            needs.unused.extend(new.into_iter().map(str::to_owned));
        }
        adopted.push(is_adopted);
    }

    let retained = locked
        .operations
        .then
        .iter()
        .filter(|request| is_retained(attempt, request, inferred, mapping));
    let retained = Vec::from_iter(retained.cloned());
    needs
        .unchanged
        .extend(retained.iter().flat_map(attributes).map(str::to_owned));
    Choice { adopted, retained }
}

fn has_request(resource: &Resource, request: &Then) -> bool {
    let mut requests = resource.operations.then.iter();
    requests.any(|other| other.when == request.when && is_same_call(&other.call, &request.call))
}

/// Whether only inference has dropped the locked `request`, and nothing else does its work.
fn is_retained(
    attempt: Attempt<'_>,
    request: &Then,
    inferred: &Resource,
    mapping: TypeMapping<'_>,
) -> bool {
    let is_removed_by_api = attempt.lock.index.all(&request.call).is_empty();
    // Only the mapping defines switches, so a locked one that inference lacks has lost its line.
    let is_removed_by_mapping = request.switch().is_some()
        || attributes(request).any(|address| mapping.hidden(address) == Hidden::Attribute);
    let is_updatable = |address| {
        inferred
            .attributes
            .find(address)
            .is_some_and(|attribute| !attribute.replaces)
    };
    // The inferred resource can update all of the request's attributes in another way.
    let is_superseded = request.when == When::Update && attributes(request).all(is_updatable);
    !has_request(inferred, request)
        && !is_removed_by_api
        && !is_removed_by_mapping
        && !is_superseded
}

impl Choice {
    /// Gives the `merged` resource the chosen requests, as far as it has their attributes.
    pub fn apply(self, merged: &mut Resource) {
        let has_attributes = |request: &Then| {
            attributes(request).all(|address| merged.attributes.find(address).is_some())
        };
        let mut adopted = self.adopted.into_iter();
        let requests = &mut merged.operations.then;
        requests.retain(|request| adopted.next().unwrap_or(true) && has_attributes(request));
        requests.extend(self.retained.into_iter().filter(has_attributes));
    }
}

/// The attributes that the request has in its body, changes one element of, or returns. Those that only address the
/// object are not among them.
pub fn attributes(request: &Then) -> impl Iterator<Item = &str> {
    let supplied = request.supplied().iter().map(String::as_str);
    request
        .carried()
        .into_iter()
        .chain(request.edited())
        .chain(supplied)
}

/// The root attributes that the resource's follow-up requests update.
pub fn updated(resource: &Resource) -> BTreeSet<String> {
    let requests = resource.operations.then.iter();
    let updating = requests.filter(|request| request.when.is_after_update());
    let roots = updating
        .flat_map(|request| attributes(request).chain(set_by_query(resource, request)))
        .filter_map(|address| address.split('.').next());
    roots.map(str::to_owned).collect()
}

/// The `stage` of `PUT /orders/{id}/stage?stage=…`. A parameter that the read has too only locates the object.
fn set_by_query<'a>(resource: &'a Resource, request: &'a Then) -> impl Iterator<Item = &'a str> {
    let locating = Vec::from_iter(
        resource
            .operations
            .read
            .iter()
            .flat_map(Operation::parameters),
    );
    let in_query = request.call.query.values().filter_map(Argument::attribute);
    in_query
        .map(String::as_str)
        .filter(move |address| !locating.contains(address))
}

/// The attributes that the resource's switches set, and the objects around them.
pub fn switched(resource: &Resource) -> BTreeSet<String> {
    let addresses = resource.switched_addresses();
    let all = addresses.iter().flat_map(|address| with_outer(address));
    all.map(str::to_owned).collect()
}
