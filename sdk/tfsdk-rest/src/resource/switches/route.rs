//! Finds the shortest sequence of switches from the current values to a goal, by a breadth-first search. No IO.
//!
//! ```text
//! stop      sets status to STOPPED
//! resize    sets size to the configured value, requires status = STOPPED
//! start     sets status to RUNNING
//!
//! current: RUNNING, size 1    goal: RUNNING, size 2    route: stop, resize, start
//! ```

use crate::declaration::{Attribute, Switch, Switched};
use crate::value::{View, declared, equal, from_text, is_zero};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk::Value;
use tfsdk_conventions::collections::IntoMap;

/// Values by the dotted addresses of their attributes.
pub(crate) type Values = BTreeMap<&'static str, Value>;

/// Bounds the search in a declaration whose switches tie many attributes together.
const MAX_STATES: usize = 2000;

/// The switches that one lifecycle step may send. Among equally short routes, the one whose switches are declared first wins.
pub(crate) struct Routes {
    pub attributes: &'static [Attribute],
    pub switches: Vec<&'static Switch>,
}

impl Routes {
    /// The value of a constant `effect`, in the type of the attribute; null for any other effect.
    pub(crate) fn constant(&self, address: &str, effect: Switched) -> Value {
        match (effect, declared(self.attributes, address)) {
            (Switched::To(text), Some(attribute)) => from_text(&attribute.kind, text),
            _ => Value::Null,
        }
    }

    /// Whether reads return the attribute at `address`.
    pub(crate) fn is_read(&self, address: &str) -> bool {
        declared(self.attributes, address).is_some_and(|attribute| attribute.returned)
    }

    /// Whether both mean the same. Responses omit `false`, and have `""` or 0 for a missing reference.
    pub(crate) fn is_same(&self, address: &str, left: &Value, right: &Value) -> bool {
        let Some(attribute) = declared(self.attributes, address) else {
            return false;
        };
        if left.is_null() || right.is_null() {
            let are_both_empty = attribute.returned && is_zero(left) && is_zero(right);
            return left == right || are_both_empty;
        }
        equal(
            &attribute.kind,
            attribute.sameness(),
            left,
            right,
            View::Configured,
        )
    }

    /// Whether `values` has `value` at `address`.
    pub(crate) fn has(&self, values: &Values, address: &str, value: &Value) -> bool {
        self.is_same(address, value, values.get(address).unwrap_or(&Value::Null))
    }

    /// The first switch that gives `address` the `wanted` value.
    pub(crate) fn leading_to(&self, address: &str, wanted: &Value) -> Option<&'static Switch> {
        let mut switches = self.switches.iter().copied();
        switches.find(|switch| match switch.effect_on(address) {
            None => false,
            Some(Switched::Configured) => !wanted.is_null(),
            // `is_same` takes `false` or 0 for null, but setting such a constant removes nothing.
            Some(Switched::To(_)) if wanted.is_null() => false,
            Some(effect) => self.is_same(address, wanted, &self.constant(address, effect)),
        })
    }

    /// The switches that set `address` to any value.
    pub(crate) fn setting(&self, address: &str) -> impl Iterator<Item = &'static Switch> {
        let switches = self.switches.iter().copied();
        switches.filter(move |switch| switch.effect_on(address).is_some())
    }

    /// The addresses of `switch`, and all that a route to them may depend on or change.
    pub(crate) fn involved(&self, switch: &Switch) -> BTreeSet<&'static str> {
        let (mut involved, mut unvisited) = (BTreeSet::new(), Vec::from_iter(switch.addresses()));
        while let Some(address) = unvisited.pop() {
            if !involved.insert(address) {
                continue;
            }
            for setter in self.setting(address) {
                let related = setter.sets.iter().chain(setter.requires);
                unvisited.extend(related.map(|(address, _)| *address));
            }
        }
        involved
    }

    /// The values that `switch` sets: its constants, and those of `goal` where it sends the configured value.
    pub(crate) fn effects(&self, switch: &Switch, goal: &Values) -> Values {
        let effects = switch
            .sets
            .iter()
            .filter_map(|&(address, effect)| match effect {
                Switched::Configured => {
                    let sent = goal.get(address).filter(|value| !value.is_null())?;
                    Some((address, sent.clone()))
                }
                constant => Some((address, self.constant(address, constant))),
            });
        effects.into_map()
    }

    /// The shortest route, or `None`. It has no switch that only sets attributes outside of `goal`.
    pub(crate) fn find(&self, current: &Values, goal: &Values) -> Option<Vec<&'static Switch>> {
        let mut usable = self.switches.clone();
        usable.retain(|switch| is_useful_for(switch, goal));
        // Each combination of values found so far, with the route to it. It is also the queue of the search.
        let mut reached = vec![(current.clone(), Vec::new())];
        for index in 0..MAX_STATES {
            let (values, route) = reached.get(index)?.clone();
            let is_goal = goal
                .iter()
                .all(|(address, wanted)| self.has(&values, address, wanted));
            if is_goal {
                return Some(route);
            }
            for switch in usable.iter().filter(|switch| self.allows(switch, &values)) {
                let mut next = values.clone();
                next.extend(self.effects(switch, goal));
                if reached.iter().all(|(known, _)| *known != next) {
                    reached.push((next, [route.as_slice(), &[*switch]].concat()));
                }
            }
        }
        None
    }

    /// Whether `values` meet the requirements of `switch`. Several requirements for one address are alternatives, such as
    /// `status` is `STOPPED` or `FAILED`. If neither a read nor the state has the value, the server checks the requirement.
    fn allows(&self, switch: &Switch, values: &Values) -> bool {
        switch.requires.iter().all(|(address, _)| {
            let is_unknown = !self.is_read(address) && self.has(values, address, &Value::Null);
            let mut allowed = switch
                .requires
                .iter()
                .filter(|(required, _)| required == address);
            is_unknown
                || allowed
                    .any(|(_, value)| self.has(values, address, &self.constant(address, *value)))
        })
    }
}

/// Whether `switch` sets an attribute of `goal`, and has a value to send if it needs one.
fn is_useful_for(switch: &Switch, goal: &Values) -> bool {
    let takes_value = |address: &&str| switch.effect_on(address) == Some(Switched::Configured);
    let inputs = Vec::from_iter(switch.addresses().filter(takes_value));
    if inputs.is_empty() {
        return switch.addresses().any(|address| goal.contains_key(address));
    }
    let mut values = inputs.iter().filter_map(|address| goal.get(address));
    values.any(|value| !value.is_null())
}
