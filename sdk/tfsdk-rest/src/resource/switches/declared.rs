//! Looks up the switches of a resource, and the attributes that they set. No IO.
//!
//! ```text
//! POST /apps/{id}/activate    on create and update    sets status to ACTIVE
//! ```
//!
//! This request is a *switch*: it has a declared effect. `status` is a *switched* attribute, in a create and in an update.

use super::route::{Routes, Values};
use crate::declaration::{Attribute, Binding, Operation, Resource, Switch, Then, When};
use crate::resource::{RestResource, write};
use crate::value::{at, planned_at, put_into};
use crate::wire::request::Phase;
use std::collections::BTreeSet;
use tfsdk::Value;
use tfsdk_conventions::collections::IntoMap;

fn all(binding: &Binding) -> impl Iterator<Item = &'static Switch> + use<> {
    binding.then.iter().filter_map(|then| match then {
        Then::Switch(switch) => Some(switch),
        _ => None,
    })
}

/// The switches that may be sent at the lifecycle step `when`.
pub(super) fn routes(resource: &RestResource, when: When) -> Routes {
    let switches = all(resource.declaration.binding).filter(|switch| switch.when.covers(when));
    Routes {
        attributes: resource.declaration.attributes,
        switches: switches.collect(),
    }
}

pub(super) fn routes_in(resource: &RestResource, phase: Phase) -> Routes {
    let when = match phase {
        Phase::Create => When::Create,
        Phase::Update => When::Update,
    };
    routes(resource, when)
}

/// The index of `operation` in `binding.then`.
pub(super) fn position_of(declaration: &'static Resource, operation: &Operation) -> Option<usize> {
    let mut requests = declaration.binding.then.iter();
    requests.position(|then| std::ptr::eq(then.operation(), operation))
}

pub(crate) fn switch_of(resource: &RestResource, operation: &Operation) -> Option<&'static Switch> {
    all(resource.declaration.binding).find(|switch| std::ptr::eq(&switch.operation, operation))
}

/// The addresses of the values that a create or an update switches.
pub(super) fn switched_addresses(resource: &RestResource, phase: Phase) -> BTreeSet<&'static str> {
    let switches = routes_in(resource, phase).switches.into_iter();
    switches.flat_map(Switch::addresses).collect()
}

/// The value in `object` of each attribute that a switch sets or requires.
pub(crate) fn switched_values(binding: &Binding, object: &Value) -> Values {
    let named = all(binding).flat_map(|switch| switch.sets.iter().chain(switch.requires));
    let values = named.map(|(address, _)| (*address, planned_at(object, address).clone()));
    values.into_map()
}

/// Whether a switch sends the attribute at the end of `chain`, which lists the attributes from the top level down to it.
/// Either the switch sets the attribute, a parent or a member of it, or its request has the attribute as a further input.
pub(crate) fn belongs_to_switch(
    resource: &RestResource,
    chain: &[&Attribute],
    phase: Phase,
) -> bool {
    let overlaps = |address: &str| {
        let mut steps = address.split('.').zip(chain);
        steps.all(|(step, attribute)| step == attribute.name)
    };
    routes_in(resource, phase).switches.iter().any(|switch| {
        let operation = &switch.operation;
        // A switch changes an object that exists, so its request is an update even right after a create.
        switch.addresses().any(overlaps)
            || write::takes(resource.declaration, operation, chain, Phase::Update)
    })
}

/// Whether a switch of the update sets `address` to null.
pub(super) fn is_removable(resource: &RestResource, address: &str) -> bool {
    let routes = routes(resource, When::Update);
    routes.leading_to(address, &Value::Null).is_some()
}

/// For a dry run: `sample` with the constants that `operation` sets; `None` if that is not a switch.
pub(crate) fn sample_of_switch(
    resource: &RestResource,
    operation: &Operation,
    sample: &Value,
) -> Option<Value> {
    let (switch, mut values) = (switch_of(resource, operation)?, sample.clone());
    // Without a goal, the effects are only the constants.
    let no_goal = Values::new();
    for (address, value) in routes(resource, When::Update).effects(switch, &no_goal) {
        if !value.is_null() {
            put_switched(resource.declaration, &mut values, address, value);
        }
    }
    Some(values)
}

/// Sets `address` in `object`. An equal value is not written, so a null creates no objects around it.
pub(super) fn put_switched(
    declaration: &'static Resource,
    object: &mut Value,
    address: &str,
    value: Value,
) {
    if value != *at(object, address) {
        put_into(declaration.attributes, object, address, value);
    }
}
