//! Sets the values that have operations of their own, such as a `status` with `…/activate` and `…/deactivate`. A *switch*
//! is a follow-up request with a declared effect.
//!
//! This file decides which values a write wants. `route` finds the switches that lead there from what the server has,
//! `send` sends them like any other write, and `plan` has their part of a plan.

pub(crate) mod plan;
mod route;
mod send;

pub(crate) use send::Switching;

use super::RestResource;
use super::options::Options;
use super::write::{self, FollowUp};
use crate::declaration::Resource;
use crate::declaration::{Attribute, Operation, Switch, When};
use crate::value::{at, declared, places, planned_at, pointer, put_into};
use crate::wire::request::kept::{Kept, Reason};
use crate::wire::request::{Content, Decision, Phase};
use route::{Routes, Values};
use std::borrow::Cow;
use std::collections::BTreeSet;
use tfsdk::Value;
use tfsdk::value::json::Json;

fn routes(resource: &RestResource, when: When) -> Routes {
    let requests = resource.declaration.binding.then;
    let switches = resource.options.switches.iter().filter(|switch| {
        let request = requests.get(switch.then);
        request.is_some_and(|request| request.when.covers(when))
    });
    Routes {
        attributes: resource.declaration.attributes,
        switches: switches.collect(),
    }
}

fn routes_in(resource: &RestResource, phase: Phase) -> Routes {
    routes(
        resource,
        match phase {
            Phase::Create => When::Create,
            Phase::Update => When::Update,
        },
    )
}

/// The operation of one of the `routes`.
fn operation_of(declaration: &'static Resource, switch: &Switch) -> &'static Operation {
    &declaration.binding.then[switch.then].operation
}

fn position_of(declaration: &'static Resource, operation: &Operation) -> Option<usize> {
    let mut requests = declaration.binding.then.iter();
    requests.position(|then| std::ptr::eq(&then.operation, operation))
}

pub(super) fn switch_of(resource: &RestResource, operation: &Operation) -> Option<&'static Switch> {
    let mut switches = resource.options.switches.iter();
    switches.find(|switch| Some(switch.then) == position_of(resource.declaration, operation))
}

/// The addresses of the values that a create or an update switches.
fn switched(resource: &RestResource, phase: Phase) -> BTreeSet<&'static str> {
    let switches = routes_in(resource, phase).switches.into_iter();
    switches.flat_map(Switch::addresses).collect()
}

/// What `object` has for each attribute that a switch sets or requires.
pub(super) fn switched_values(options: &Options, object: &Value) -> Values {
    let switches = options.switches.iter();
    let named = switches.flat_map(|switch| switch.sets.iter().chain(switch.requires));
    let values = named.map(|(address, _)| (*address, planned_at(object, address).clone()));
    values.collect()
}

/// Whether a switch sets the last of `chain` or a part of it, or has it as an option.
pub(super) fn belongs_to_switch(
    resource: &RestResource,
    chain: &[&Attribute],
    phase: Phase,
) -> bool {
    let overlaps = |address: &str| {
        let mut steps = address.split('.').zip(chain);
        steps.all(|(step, attribute)| step == attribute.name)
    };
    routes_in(resource, phase).switches.iter().any(|switch| {
        switch.addresses().any(overlaps)
            || write::takes(
                resource.declaration,
                operation_of(resource.declaration, switch),
                chain,
                Phase::Update,
            )
    })
}

/// The switched values that the configuration asks for, with null for those that the plan removes.
fn wanted_values(resource: &RestResource, content: Content<'_>) -> Values {
    let wanted = switched(resource, content.phase)
        .into_iter()
        .filter_map(|address| {
            let attribute = declared(resource.declaration.attributes, address)?;
            let planned = planned_at(content.plan, address);
            let is_wanted = if planned.is_null() {
                is_removable(resource, address) && !at(content.prior, address).is_null()
            } else {
                !at(content.config, address).is_null() || attribute.provider_default().is_some()
            };
            (is_wanted && !planned.is_unknown()).then(|| (address, planned.clone()))
        });
    wanted.collect()
}

fn is_removable(resource: &RestResource, address: &str) -> bool {
    let routes = routes(resource, When::Update);
    routes.leading_to(address, &Value::Null).is_some()
}

/// Adds, in the declaration's order, the switch for each value that changes. A value that stays gets its switch without
/// `names` if the write `has_others`, since those requests may reset it.
pub(super) fn add_switches(
    resource: &RestResource,
    content: Content<'_>,
    has_others: bool,
    due: &mut Vec<FollowUp>,
) {
    let routes = routes_in(resource, content.phase);
    for (address, wanted) in wanted_values(resource, content) {
        let is_change = wanted != *at(content.prior, address);
        // A new object may have a value to which no switch leads.
        let switch = routes.leading_to(address, &wanted);
        let switch = switch.or_else(|| routes.setting(address).next());
        if let Some(switch) = switch
            && (is_change || has_others)
        {
            due.push(FollowUp {
                operation: operation_of(resource.declaration, switch),
                names: Vec::from_iter(is_change.then_some(address)),
            });
        }
    }
    due.sort_by_key(|follow_up| position_of(resource.declaration, follow_up.operation));
}

/// `decision` without the changes that only switches can make.
pub(super) fn without_switched<'a>(
    resource: &RestResource,
    decision: &'a Decision,
) -> Cow<'a, Decision> {
    let addresses = switched(resource, Phase::Update).into_iter();
    addresses.fold(Cow::Borrowed(decision), |rest, address| {
        Cow::Owned(rest.without(address))
    })
}

/// The switched values that the update's body has too, as the object `json` has them.
pub(super) fn switched_to_send_back(resource: &RestResource, json: &Json) -> Vec<Kept> {
    let kept = switched(resource, Phase::Update)
        .into_iter()
        .filter_map(|address| {
            let chain = places::chain(resource.declaration.attributes, address);
            let read = String::from_iter(chain.iter().copied().map(pointer::of_attribute));
            let sent = String::from_iter(chain.iter().copied().map(pointer::in_request));
            let stored = json.pointer(&read)?.clone();
            let is_sent_back = chain.last()?.is_sent_back();
            is_sent_back.then(|| Kept::new(sent, stored, Reason::Unset))
        });
    kept.collect()
}

/// `sample` with the constants that `operation` sets; `None` if that is no switch.
pub(super) fn sample_of_switch(
    resource: &RestResource,
    operation: &Operation,
    sample: &Value,
) -> Option<Value> {
    let (switch, mut values) = (switch_of(resource, operation)?, sample.clone());
    for (address, value) in routes(resource, When::Update).effects(switch, &Values::new()) {
        if !value.is_null() {
            put_switched(resource.declaration, &mut values, address, value);
        }
    }
    Some(values)
}

fn put_switched(declaration: &'static Resource, object: &mut Value, address: &str, value: Value) {
    if value != *at(object, address) {
        put_into(declaration.attributes, object, address, value);
    }
}
