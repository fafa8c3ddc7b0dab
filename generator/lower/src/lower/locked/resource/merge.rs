//! Merges a resource of the previous model (the lock) with the newly inferred one for the same operations: its key,
//! requests, attributes, soft delete and timeouts.

use super::{Attempt, then};
use crate::infer::{self, json_pointer};
use crate::lexicon::{split, states};
use crate::lower::locked::attribute::{Merge, hidden, moved_properties};
use crate::lower::locked::entry::Changed;
use crate::lower::locked::fit::Followed;
use crate::lower::locked::index::is_same_call;
use crate::lower::locked::place::Place;
use crate::lower::locked::request::bind;
use crate::mapping::ResourceMapping;
use crate::model::{Attribute, Fact, Operation, Presence, Resource, Sent, Sign, SoftDelete};
use crate::openapi::Api;
use std::collections::{BTreeMap, BTreeSet};

/// Returns the inferred `resource` with the decisions of the locked one, except those that a `changed` mapping key
/// makes. `deferred` has the attribute entries that are applied afterwards. `None` if a new operation needs an argument
/// that existing configurations lack.
pub fn merged(
    attempt: Attempt<'_>,
    mut resource: Resource,
    changed: &Changed,
    followed: &Followed,
    deferred: &ResourceMapping,
) -> Option<Resource> {
    let (old, subject) = (attempt.old, attempt.subject);
    let place = Place::of_resource(subject.context.api, &attempt.locked.index, &resource);
    let mapping_changes_key = changed.reshapes()
        || changed.has(&["id"])
        || changed.has(&["read"]) && has_other_match(old, &resource);
    let keeps_key = !mapping_changes_key && keeps_key(old, &resource, &place);
    let (mapping, name) = (subject.context.mapping, &subject.proposal.name);
    let hides = |address: &str| hidden(mapping, subject.entry, name, address);
    let mut merge = Merge {
        changed: Some(changed),
        opened: opened(old, &resource, changed, mapping_changes_key),
        moved: moved_properties(&old.attributes, &resource.attributes),
        had_update: old.operations.update.is_some(),
        has_update: resource.operations.update.is_some(),
        deferred: deferred.attributes.keys().cloned().collect(),
        hides: Some(&hides),
        followed: followed.attributes.clone(),
        ..Merge::default()
    };
    // The requests are restored twice: on a copy, to learn which attributes must stay, and again after the attributes
    // have their final names.
    let mut restored = resource.clone();
    restore_requests(attempt, &mut restored, changed, keeps_key);
    note_inputs(&resource, &restored, &mut merge);
    if keeps_key {
        let others = old
            .import
            .iter()
            .filter(|name| is_other_key(old, &resource, name));
        merge.fixed.extend(others.cloned());
    }
    let keeps_further = !changed.reshapes() && !changed.has(&["then", "members"]);
    let further = keeps_further.then(|| then::decide(attempt, &resource, &mut merge));
    resource.attributes = merge.attributes(&old.attributes, &resource.attributes, &place);
    rename(&mut resource, &merge);
    restore_requests(attempt, &mut resource, changed, keeps_key);
    further
        .into_iter()
        .for_each(|further| further.apply(&mut resource));
    if !changed.has(&["soft_delete"]) {
        keep_soft_delete(old, name, &mut resource, &place);
    }
    if !changed.has(&["timeouts", "wait", "defaults.timeouts"]) {
        for (step, seconds) in &old.waiting.timeouts {
            resource.waiting.timeouts.entry(*step).or_insert(*seconds);
        }
    }
    settle(&mut resource);
    (mapping_changes_key || !needs_new_argument(old, &resource)).then_some(resource)
}

/// Whether the two find their object in a list by other properties.
fn has_other_match(old: &Resource, new: &Resource) -> bool {
    let [old, new] = [old, new].map(|one| one.operations.read.as_ref().map(|read| &read.among));
    old != new
}

/// The attributes that a changed mapping key decides, before and after the change.
fn opened(
    old: &Resource,
    new: &Resource,
    changed: &Changed,
    mapping_changes_key: bool,
) -> BTreeSet<String> {
    let mut opened = BTreeSet::new();
    for one in [old, new] {
        if mapping_changes_key {
            opened.extend(one.import.iter().cloned());
        }
        if changed.has(&["provider.parameters"]) {
            opened.extend(one.from_provider.keys().cloned());
        }
        if changed.has(&["then", "members"]) {
            opened.extend(then::switched(one));
            opened.extend(
                one.operations
                    .then
                    .iter()
                    .flat_map(then::attributes)
                    .map(str::to_owned),
            );
        }
    }
    opened
}

/// Records in `merge` which attributes the `restored` operations need, and which only the `inferred` ones do.
fn note_inputs(inferred: &Resource, restored: &Resource, merge: &mut Merge<'_>) {
    let [before, after] = [inferred, restored].map(inputs);
    merge.fixed = names(after.difference(&before));
    merge.withheld = &names(before.iter()) - &names(after.iter());
    merge.withheld.retain(|address| {
        inferred
            .attributes
            .find(address)
            .is_some_and(is_only_parameter)
    });
    let of_create = restored.operations.create.path_parameters.values();
    merge.needed = of_create
        .filter(|name| before.contains(&(0, (*name).clone())))
        .cloned()
        .collect();
}

/// Whether the locked id can stay. A path parameter has another name only if it asks for another key.
fn keeps_key(old: &Resource, new: &Resource, place: &Place<'_>) -> bool {
    let pairs = std::iter::zip(old.operations.steps(), new.operations.steps());
    let mut addressing = pairs.skip(1).filter_map(|(old, new)| Some((old?, new)));
    let has_paths = addressing.all(|(old, new)| {
        new.is_none_or(|new| {
            infer::key(&old.path) == infer::key(&new.path)
                && infer::parameters(&old.path) == infer::parameters(&new.path)
        })
    });
    let has_attribute = |name: &String| {
        place
            .find(&old.attributes, name)
            .is_some_and(|(one, place)| {
                place.exists()
                    || one.is(Fact::PathParameter)
                    || is_only_parameter(one)
                    || !is_other_key(old, new, name)
            })
    };
    has_paths && old.import.iter().all(has_attribute)
}

/// Whether the locked key `name` is no key of `new`, or is a string path parameter whose type or presence has changed.
fn is_other_key(old: &Resource, new: &Resource, name: &String) -> bool {
    let both = old.attributes.find(name).zip(new.attributes.find(name));
    !new.import.contains(name)
        || both.is_none_or(|(old, new)| {
            old.is(Fact::PathParameter)
                && old.kind.is_text()
                && (&old.kind, old.presence) != (&new.kind, new.presence)
        })
}

fn is_only_parameter(attribute: &Attribute) -> bool {
    attribute.sent == Sent::Never && attribute.presence != Presence::Computed
}

fn restore_requests(
    attempt: Attempt<'_>,
    resource: &mut Resource,
    changed: &Changed,
    keeps_key: bool,
) {
    let old = attempt.old;
    let locked = Vec::from_iter(old.operations.steps().into_iter().flatten());
    for (step, call) in resource.operations.steps_mut().into_iter().enumerate() {
        let Some(call) = call else { continue };
        if let Some(request) = attempt.request(step, call) {
            if !changed.has_request(step) {
                request.restore(call, &resource.attributes);
            }
            if keeps_key {
                let Operation {
                    among,
                    entries,
                    told,
                    ..
                } = request.locked.clone();
                (call.among, call.entries, call.told) = (among, entries, told);
            }
        }
        if keeps_key {
            bind(call, &locked);
        }
    }
    if !keeps_key {
        return;
    }
    for further in &mut resource.operations.then {
        bind(&mut further.call, &locked);
    }
    let exists = |call: &&Operation| !attempt.locked.index.all(call).is_empty();
    let find = old.find.as_ref().filter(exists);
    if !changed.has(&["find"]) && (resource.import != old.import || resource.find.is_none()) {
        resource.find = find.cloned();
    }
    resource.import.clone_from(&old.import);
}

/// The attributes that the create, the read, the update and the delete name, each with the number of its step.
fn inputs(resource: &Resource) -> BTreeSet<(usize, String)> {
    let calls = resource.operations.steps().into_iter().enumerate();
    let all = calls
        .filter_map(|(step, call)| Some((step, call?)))
        .flat_map(|(step, call)| {
            let names = call.inputs().chain(call.among.values().map(String::as_str));
            names.map(move |name| (step, name.to_owned()))
        });
    all.collect()
}

fn names<'a>(inputs: impl Iterator<Item = &'a (usize, String)>) -> BTreeSet<String> {
    inputs.map(|(_, name)| name.clone()).collect()
}

fn rename(resource: &mut Resource, merge: &Merge<'_>) {
    if merge.renames.is_empty() {
        return;
    }
    let renamed = |name: &str| merge.renamed(name);
    resource.rename_switched(&renamed);
    let further = resource.operations.then.iter_mut().map(|one| &mut one.call);
    further
        .chain(&mut resource.find)
        .for_each(|call| call.rename_attributes(&renamed));
    let calls = resource.operations.steps_mut().into_iter().flatten();
    calls.for_each(|call| call.rename_attributes(&renamed));
    let awaited = resource
        .waiting
        .waits
        .iter_mut()
        .filter_map(|wait| match &mut wait.sign {
            Sign::Attribute(name) => Some(name),
            _ => None,
        });
    for name in awaited
        .chain(&mut resource.import)
        .chain(&mut resource.owns_listed)
    {
        *name = renamed(name);
    }
    fn keys<T>(all: &mut BTreeMap<String, T>, renamed: &dyn Fn(&str) -> String) {
        *all = std::mem::take(all)
            .into_iter()
            .map(|(name, one)| (renamed(&name), one))
            .collect();
    }
    keys(&mut resource.from_provider, &renamed);
    keys(&mut resource.versions, &renamed);
    keys(&mut resource.state.blocks, &renamed);
}

fn keep_soft_delete(old: &Resource, name: &str, resource: &mut Resource, place: &Place<'_>) {
    let Some(locked) = &old.soft_delete else {
        resource.soft_delete = None;
        return;
    };
    let is_same_field = resource
        .soft_delete
        .as_ref()
        .is_some_and(|one| one.field == locked.field);
    if !is_same_field
        && place.read.at(place.api, &locked.field).exists()
        && is_certain_mark(place.api, name, locked)
    {
        resource.soft_delete = Some(locked.clone());
    }
}

/// Whether it marks a deleted object although inference does not find it. Any other state may be that of a living
/// object, which an apply would create again and a destroy would leave behind.
fn is_certain_mark(api: &Api, name: &str, mark: &SoftDelete) -> bool {
    let steps = json_pointer::steps(&mark.field);
    let address = Vec::from_iter(steps.iter().map(|step| split(step).join("_"))).join(".");
    mark.values.is_empty()
        || mark.values.iter().all(|value| states::means_deleted(value))
            && states::is_own(api, name, &address)
}

/// Removes references to dropped attributes. Without an update, makes the remaining arguments force replacement.
fn settle(resource: &mut Resource) {
    let attributes = resource.attributes.clone();
    let exists = |name: &String| attributes.find(name).is_some();
    let calls = resource.operations.steps_mut().into_iter().flatten();
    calls.for_each(|call| call.always.retain(exists));
    let waits = &mut resource.waiting.waits;
    waits.retain(|wait| !matches!(&wait.sign, Sign::Attribute(name) if !name.starts_with('/') && !exists(name)));
    if resource.operations.update.is_some() {
        return;
    }
    let mut carried = then::updated(&resource.operations.then);
    carried.extend(then::switched(resource));
    for (name, attribute) in attributes.iter() {
        let is_argument = attribute.presence.is_argument();
        let is_fixed =
            attribute.sent != Sent::Never && !attribute.write_only && !carried.contains(name);
        if is_argument && is_fixed && !attribute.replaces && !attribute.is_mapped() {
            resource
                .attributes
                .find_mut(name)
                .into_iter()
                .for_each(|one| one.replaces = true);
        }
    }
}

/// Whether an operation that the lock lacks is the reason for a new required argument.
fn needs_new_argument(old: &Resource, new: &Resource) -> bool {
    let pairs = std::iter::zip(old.operations.steps(), new.operations.steps());
    let mut gained = pairs.filter_map(|(old, new)| new.filter(|_| old.is_none()));
    let is_shared = |call: &Operation| is_same_call(call, &new.operations.create);
    gained.any(|call| {
        !is_shared(call)
            && call
                .path_parameters
                .values()
                .any(|name| old.attributes.find(name).is_none() && !new.import.contains(name))
    })
}
