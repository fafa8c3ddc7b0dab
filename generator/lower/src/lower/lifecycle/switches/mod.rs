//! Lowers the `sets` and `requires` of follow-up requests. Nothing infers them.
//!
//! This file resolves what the mapping states, `request` binds its bodies, `argument` makes the switched attributes configurable, and `validate`
//! reports the statements that cannot hold once the overrides are applied.

mod argument;
mod request;
mod validate;

pub use argument::with_outer;
pub(super) use request::add_to_switch;
pub use validate::report;

use crate::diagnostic::Sink;
use crate::lower::attribute::address;
use crate::lower::context::Subject;
use crate::lower::decided::{self, Aspect};
use crate::lower::field::per_body::Shapes;
use crate::lower::overrides::renaming;
use crate::lower::reference::lookup::{self, unmatched};
use crate::mapping::{Placed, ResourceMapping, ThenMapping};
use crate::model::{
    AttributeMap, Presence, Resource, Sent, Sign, Switch, Switched, Then, ThenRole,
};
use crate::openapi::Operation;
use std::borrow::Cow;
use std::collections::BTreeSet;
use tfsdk_conventions::collections::IntoMap;

/// The address before `rename` of the attribute that a key of `sets` or `requires` means.
fn resolve(entry: &ResourceMapping, attributes: &AttributeMap, path: &str) -> Option<String> {
    address::resolve(attributes, renaming::original(entry, attributes, path))
}

/// The addresses that the requests of a create or an update set. A path without an attribute stays as it is written.
fn addresses(entry: &ResourceMapping, attributes: &AttributeMap) -> BTreeSet<String> {
    let requests = entry.then.iter().filter(|then| !then.when.is_of_deletion());
    let effects = requests
        .filter_map(|then| entry.switch_of(then))
        .flat_map(|switch| &switch.sets);
    let resolved =
        effects.map(|(path, _)| resolve(entry, attributes, path).unwrap_or_else(|| path.clone()));
    resolved.collect()
}

/// Records the effects of the resource's requests, and makes the attributes that they set arguments.
pub fn lower(subject: Subject<'_>, shapes: &Shapes, resource: &mut Resource, sink: &mut Sink) {
    let Some(entry) = subject
        .entry
        .filter(|entry| !entry.parts.switches.is_empty())
    else {
        return;
    };
    let switched = addresses(entry, &resource.attributes);
    // The mapping's requests come first, in its order.
    let count = resource.operations.then.len();
    let requests = entry.then.iter().take(count).enumerate();
    for (index, stated) in requests.clone() {
        let then = &resource.operations.then[index];
        let mut switch = as_stated(entry, stated, &resource.attributes, sink);
        if !then.when.is_of_deletion() {
            add_sent_values(then, resource, &switched, &mut switch);
        }
        if !switch.sets.is_empty() {
            resource.operations.then[index].role = ThenRole::Switch(switch);
        }
    }
    for (index, stated) in requests {
        let states_requirements = entry
            .switch_of(stated)
            .is_some_and(|one| one.requires.is_some());
        if !states_requirements
            && let Some(mut switch) = resource.operations.then[index].switch().cloned()
        {
            require_removal(resource, &mut switch);
            resource.operations.then[index].role = ThenRole::Switch(switch);
        }
    }
    for address in BTreeSet::from_iter(resource.switched_addresses()) {
        if resource.is_switched(&address) {
            argument::make(subject.context.api, shapes, &address, resource);
        }
    }
}

fn as_stated(
    entry: &ResourceMapping,
    then: &ThenMapping,
    attributes: &AttributeMap,
    sink: &mut Sink,
) -> Switch {
    let mut switch = Switch::default();
    let Some(stated) = entry.switch_of(then) else {
        return switch;
    };
    let mut resolved = |(path, value): &(String, Placed<Switched>)| {
        let found = resolve(entry, attributes, path);
        if found.is_none() {
            let message = format!("there is no attribute `{path}` outside of lists and maps");
            unmatched(
                sink,
                &value.position,
                message,
                path,
                address::scalars(attributes),
            );
        }
        Some((found?, value.value.clone()))
    };
    switch.sets = stated.sets.iter().filter_map(&mut resolved).into_map();
    for (address, value) in stated.requires.iter().flatten().filter_map(resolved) {
        switch.requires.entry(address).or_default().push(value);
    }
    switch
}

/// A request that sends a `switched` value sets it, also without `sets`, and so each further value in its body that reads
/// show and the update lacks.
fn add_sent_values(
    then: &Then,
    resource: &Resource,
    switched: &BTreeSet<String>,
    switch: &mut Switch,
) {
    if switch.sets.is_empty() {
        let sent = then
            .call
            .inputs()
            .filter(|address| switched.contains(*address));
        switch
            .sets
            .extend(sent.map(|address| (address.to_owned(), Switched::Configured)));
    }
    if !switch
        .sets
        .values()
        .any(|effect| *effect == Switched::Configured)
    {
        return;
    }
    for address in then.carried() {
        let is_value = resource.attributes.get(address).is_some_and(|attribute| {
            attribute.is_readable()
                && attribute.presence.is_argument()
                && matches!(attribute.sent, Sent::OnCreate | Sent::Never)
        });
        let is_key = resource.import.iter().any(|key| key == address);
        let is_stated = switch
            .sets
            .keys()
            .any(|own| address::is_within(own, address));
        if is_value && !is_key && !is_stated {
            switch.sets.insert(address.to_owned(), Switched::Configured);
        }
    }
}

/// The default of `requires`: a value that can be removed is removed before another is sent.
fn require_removal(resource: &Resource, switch: &mut Switch) {
    for (address, effect) in &switch.sets {
        if *effect == Switched::Configured && argument::is_removable(resource, address) {
            switch
                .requires
                .insert(address.clone(), vec![Switched::Null]);
        }
    }
}

/// Keeps a switched attribute out of the create if neither the document nor a read has it: it only names the switches' effect.
pub(super) fn withhold_invented(resource: &mut Resource) {
    for address in &resource.switched_addresses() {
        if resource.is_switched(address)
            && let Some(attribute) = resource.attributes.find_mut(address)
            && decided::on_attribute(attribute, Aspect::Existence)
            && !attribute.is_readable()
        {
            attribute.sent = Sent::Never;
        }
    }
}

/// The operations under `then` that change an object with switches. Each must have finished before the next is sent.
pub(super) fn operations(subject: Subject<'_>) -> Vec<&Operation> {
    let api = subject.context.api;
    let entry = subject
        .entry
        .filter(|entry| !entry.parts.switches.is_empty());
    let requests = entry.into_iter().flat_map(|entry| &entry.then);
    let indices = requests.filter_map(|then| lookup::index(api, then.operation.named()?));
    indices.map(|index| &api.operations[index]).collect()
}

/// The attributes for the inference of waits, in which a status that only switches set is still the server's.
pub(super) fn before_switches<'a>(
    attributes: &'a AttributeMap,
    switched: &[String],
) -> Cow<'a, AttributeMap> {
    let mut attributes = Cow::Borrowed(attributes);
    for address in switched {
        for address in with_outer(address) {
            if let Some(attribute) = attributes.to_mut().find_mut(address)
                && attribute.sent == Sent::Never
            {
                attribute.presence = Presence::Computed;
            }
        }
    }
    attributes
}

/// Lets a wait for a switched attribute end at each value that a switch sets, since the object stays there.
pub(super) fn complete_waits(resource: &mut Resource) {
    let requests = resource.operations.then.iter();
    let switches = Vec::from_iter(requests.filter_map(Then::switch));
    for wait in &mut resource.waiting.waits {
        let Sign::Attribute(address) = &wait.sign else {
            continue;
        };
        for value in switches
            .iter()
            .filter_map(|switch| switch.sets.get(address)?.constant())
        {
            if !wait.done.is_empty() && wait.done.iter().all(|state| state != value) {
                wait.fail.retain(|state| state != value);
                wait.done.push(value.to_owned());
            }
        }
    }
}
