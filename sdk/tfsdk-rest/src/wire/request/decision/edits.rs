//! The ways in which one attempt departs from what the plan has decided.

use super::{Decision, Element, Phase, Sides, is_explicit_null};
use crate::declaration::Attribute;
use crate::value::{at, collection, member, put};
use std::borrow::Cow;
use std::collections::BTreeSet;
use std::sync::{Arc, OnceLock};
use tfsdk::Value;

impl Decision {
    fn plan_mut(&mut self) -> &mut Value {
        self.sides = Arc::default();
        Arc::make_mut(&mut self.plan)
    }

    fn prior_mut(&mut self) -> &mut Value {
        self.sides = Arc::default();
        Arc::make_mut(&mut self.prior)
    }

    /// Sends the top-level attribute although it is unchanged.
    pub(crate) fn resend(&mut self, name: &str) {
        put(self.prior_mut(), name, Value::Null);
    }

    /// Takes the object to have `value` at `address`, whatever the state says.
    pub(crate) fn assume(&mut self, address: &str, value: Value) {
        put(self.prior_mut(), address, value);
    }

    /// Sends the value at `address`, or its removal, because the object may have any value there.
    pub(crate) fn doubt(&mut self, address: &str) {
        self.assume(address, Value::unknown());
        self.unchanged.retain(|(secret, _)| *secret != address);
    }

    /// Clears the removed parts of the attribute at `address` by sending `how`.
    pub(crate) fn clear(&mut self, address: &str, how: Value) {
        put(self.plan_mut(), address, how);
    }

    /// A copy that clears all removed values as the object `how` does.
    pub(crate) fn clearing(&self, how: Value) -> Self {
        let mut copy = self.clone();
        if how != *self.plan {
            copy.plan = Arc::new(how);
            copy.sides = Arc::default();
        }
        copy
    }

    /// Lets `add` put values into the request that the plan leaves to the server, but that the server needs.
    pub(crate) fn send_back(&mut self, add: impl FnOnce(&mut Value)) {
        add(self.plan_mut());
    }

    /// Makes a JSON Patch add the objects and arrays at these pointers before the values inside them.
    pub(crate) fn add_parents(&mut self, pointers: &BTreeSet<String>) {
        self.missing_parents.clone_from(pointers);
    }

    /// Lets `edit` change both the wanted and the prior object, so that a request has other values but no further change.
    pub(crate) fn adjust(&mut self, mut edit: impl FnMut(&mut Value)) {
        edit(self.plan_mut());
        edit(self.prior_mut());
    }

    /// Announces that the planned list at `address` gets elements of others at these ascending `places`, so that each
    /// configured write-only value stays with its element.
    pub(crate) fn make_room(&mut self, address: &str, places: &[usize]) {
        let config = self.aligned.get_or_insert_with(|| self.config.clone());
        if let Value::List(mut all) = at(config, address).clone() {
            for place in places {
                all.insert(all.len().min(*place), Value::Null);
            }
            put(Arc::make_mut(config), address, Value::List(all));
            self.sides = Arc::default();
        }
    }

    /// Drops the changes that one request cannot have: those that were `sent` before it, and those that `wait`.
    pub(crate) fn only(&self, sent: &[&Attribute], wait: &[&Attribute]) -> Self {
        let stored = sent.iter().map(|one| {
            let value = member(&self.plan, one.name);
            let is_plain = value.is_wholly_known() && !is_explicit_null(value);
            (one.name, if is_plain { value } else { &Value::Null })
        });
        let waiting = wait
            .iter()
            .map(|one| (one.name, member(&self.prior, one.name)));
        let mut part = self.clone();
        for (name, value) in waiting.chain(stored) {
            put(Arc::make_mut(&mut part.config), name, value.clone());
            part.adjust(|object| put(object, name, value.clone()));
        }
        part
    }

    /// A copy in which the attribute at `address` neither has nor had a value.
    pub(crate) fn without(&self, address: &str) -> Self {
        let mut copy = self.clone();
        for config in copy.aligned.iter_mut().chain([&mut copy.config]) {
            put(Arc::make_mut(config), address, Value::Null);
        }
        copy.adjust(|object| put(object, address, Value::Null));
        copy
    }

    /// The update that takes `object`, which this write has created, to the plan.
    pub(crate) fn completing(&self, object: Value) -> Self {
        Self {
            phase: Phase::Update,
            prior: Arc::new(object),
            sides: Arc::default(),
            ..self.clone()
        }
    }

    /// An update that keeps `object` as it is, until further edits say what to send.
    pub(crate) fn keeping(&self, object: Value) -> Self {
        let mut decision = self.completing(object);
        decision.plan = decision.prior.clone();
        decision
    }

    /// The request that adds or removes one `element` of a set of the object `known`.
    pub(crate) fn of_element(&self, known: &Value, set: &Attribute, element: &Value) -> Self {
        let mut plan = known.clone();
        put(
            &mut plan,
            set.name,
            collection(&set.kind, vec![element.clone()]),
        );
        let mut decision = self.completing(Value::Null);
        decision.plan = Arc::new(plan);
        decision
    }

    /// The request for one `element` of a list of objects, which the object `known` has.
    pub(crate) fn of_object(&self, known: &Value, element: Element) -> Self {
        let mut decision = self.completing(Value::Null);
        decision.plan = Arc::new(known.clone());
        decision.element = Some(Arc::new(element));
        decision
    }

    /// Without the write-only values whose version the user sets and has not changed. Those have no digest, so they may
    /// differ from the ones that were sent, as ephemeral ones do.
    pub(crate) fn without_unchanged_secrets(&self) -> Cow<'_, Self> {
        let unchanged = self.unchanged.iter();
        let mut stated = unchanged
            .filter(|(_, version)| !at(&self.config, version).is_null())
            .peekable();
        if stated.peek().is_none() {
            return Cow::Borrowed(self);
        }
        let mut sides: Sides = self.sides().clone();
        for (secret, _) in stated {
            put(&mut sides.wanted, secret, Value::Null);
        }
        Cow::Owned(Self {
            sides: Arc::new(OnceLock::from(sides)),
            ..self.clone()
        })
    }
}
