//! Sets the values that have operations of their own, such as a `status` with `…/activate` and `…/deactivate`. A *switch*
//! is a follow-up request with a declared effect.
//!
//! This file decides which values a write wants. `route` finds the switches that lead there from what the server has,
//! `send` sends them like any other write, and `plan` has their part of a plan.

mod plan;
mod route;
mod send;

pub(super) use send::Switching;

use super::RestResource;
use super::write::FollowUp;
use crate::declaration::{Attribute, Operation, Switch, When};
use crate::value::{at, declared, places, planned_at, pointer, put_into};
use crate::wire::request::kept::{Kept, Reason};
use crate::wire::request::{Content, Decision, Phase};
use route::{Routes, Values};
use std::borrow::Cow;
use std::collections::BTreeSet;
use tfsdk::Value;
use tfsdk::value::json::Json;

impl RestResource {
    fn routes(&self, when: When) -> Routes {
        let requests = self.declaration.binding.then;
        let switches = self.options.switches.iter().filter(|switch| {
            let request = requests.get(switch.then);
            request.is_some_and(|request| request.when.covers(when))
        });
        Routes {
            attributes: self.declaration.attributes,
            switches: switches.collect(),
        }
    }

    fn routes_in(&self, phase: Phase) -> Routes {
        self.routes(match phase {
            Phase::Create => When::Create,
            Phase::Update => When::Update,
        })
    }

    /// The operation of one of the `routes`.
    fn operation_of(&self, switch: &Switch) -> &'static Operation {
        &self.declaration.binding.then[switch.then].operation
    }

    fn position_of(&self, operation: &Operation) -> Option<usize> {
        let mut requests = self.declaration.binding.then.iter();
        requests.position(|then| std::ptr::eq(&then.operation, operation))
    }

    pub(super) fn switch_of(&self, operation: &Operation) -> Option<&'static Switch> {
        let mut switches = self.options.switches.iter();
        switches.find(|switch| Some(switch.then) == self.position_of(operation))
    }

    /// The addresses of the values that a create or an update switches.
    fn switched(&self, phase: Phase) -> BTreeSet<&'static str> {
        let switches = self.routes_in(phase).switches.into_iter();
        switches.flat_map(Switch::addresses).collect()
    }

    /// What `object` has for each attribute that a switch sets or requires.
    pub(super) fn switched_values(&self, object: &Value) -> Values {
        let switches = self.options.switches.iter();
        let named = switches.flat_map(|switch| switch.sets.iter().chain(switch.requires));
        let values = named.map(|(address, _)| (*address, planned_at(object, address).clone()));
        values.collect()
    }

    /// Whether a switch sets the last of `chain` or a part of it, or has it as an option.
    pub(super) fn belongs_to_switch(&self, chain: &[&Attribute], phase: Phase) -> bool {
        let overlaps = |address: &str| {
            let mut steps = address.split('.').zip(chain);
            steps.all(|(step, attribute)| step == attribute.name)
        };
        self.routes_in(phase).switches.iter().any(|switch| {
            switch.addresses().any(overlaps)
                || self.takes(self.operation_of(switch), chain, Phase::Update)
        })
    }

    /// The switched values that the configuration asks for, with null for those that the plan removes.
    fn wanted_values(&self, content: Content<'_>) -> Values {
        let wanted = self
            .switched(content.phase)
            .into_iter()
            .filter_map(|address| {
                let attribute = declared(self.declaration.attributes, address)?;
                let planned = planned_at(content.plan, address);
                let is_wanted = if planned.is_null() {
                    self.is_removable(address) && !at(content.prior, address).is_null()
                } else {
                    !at(content.config, address).is_null() || attribute.provider_default().is_some()
                };
                (is_wanted && !planned.is_unknown()).then(|| (address, planned.clone()))
            });
        wanted.collect()
    }

    fn is_removable(&self, address: &str) -> bool {
        let routes = self.routes(When::Update);
        routes.leading_to(address, &Value::Null).is_some()
    }

    /// Adds, in the declaration's order, the switch for each value that changes. A value that stays gets its switch without
    /// `names` if the write `has_others`, since those requests may reset it.
    pub(super) fn add_switches(
        &self,
        content: Content<'_>,
        has_others: bool,
        due: &mut Vec<FollowUp>,
    ) {
        let routes = self.routes_in(content.phase);
        for (address, wanted) in self.wanted_values(content) {
            let is_change = wanted != *at(content.prior, address);
            // A new object may have a value to which no switch leads.
            let switch = routes.leading_to(address, &wanted);
            let switch = switch.or_else(|| routes.setting(address).next());
            if let Some(switch) = switch
                && (is_change || has_others)
            {
                due.push(FollowUp {
                    operation: self.operation_of(switch),
                    names: Vec::from_iter(is_change.then_some(address)),
                });
            }
        }
        due.sort_by_key(|follow_up| self.position_of(follow_up.operation));
    }

    /// `decision` without the changes that only switches can make.
    pub(super) fn without_switched<'a>(&self, decision: &'a Decision) -> Cow<'a, Decision> {
        let addresses = self.switched(Phase::Update).into_iter();
        addresses.fold(Cow::Borrowed(decision), |rest, address| {
            Cow::Owned(rest.without(address))
        })
    }

    /// The switched values that the update's body has too, as the object `json` has them.
    pub(super) fn switched_to_send_back(&self, json: &Json) -> Vec<Kept> {
        let kept = self
            .switched(Phase::Update)
            .into_iter()
            .filter_map(|address| {
                let chain = places::chain(self.declaration.attributes, address);
                let read = String::from_iter(chain.iter().copied().map(pointer::of_attribute));
                let sent = String::from_iter(chain.iter().copied().map(pointer::in_request));
                let stored = json.pointer(&read)?.clone();
                let is_sent_back = chain.last()?.is_sent_back();
                is_sent_back.then(|| Kept::new(sent, stored, Reason::Unset))
            });
        kept.collect()
    }

    /// `sample` with the constants that `operation` sets; `None` if that is no switch.
    pub(super) fn sample_of_switch(&self, operation: &Operation, sample: &Value) -> Option<Value> {
        let (switch, mut values) = (self.switch_of(operation)?, sample.clone());
        for (address, value) in self.routes(When::Update).effects(switch, &Values::new()) {
            if !value.is_null() {
                self.put_switched(&mut values, address, value);
            }
        }
        Some(values)
    }

    fn put_switched(&self, object: &mut Value, address: &str, value: Value) {
        if value != *at(object, address) {
            put_into(self.declaration.attributes, object, address, value);
        }
    }
}
