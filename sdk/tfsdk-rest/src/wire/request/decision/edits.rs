//! The ways in which one attempt departs from what the plan has decided. Those that need the server's known behaviour
//! are in `convergence::edits`.

use super::{Decision, Element, Phase, Sides, is_explicit_null};
use crate::declaration::Attribute;
use crate::value::{at, collection, member, places, put, put_into};
use std::borrow::Cow;
use std::collections::BTreeSet;
use std::sync::{Arc, OnceLock};
use tfsdk::Value;

impl Decision {
    /// Only for named edits.
    pub(crate) fn plan_mut(&mut self) -> &mut Value {
        self.sides = Arc::default();
        Arc::make_mut(&mut self.plan)
    }

    fn prior_mut(&mut self) -> &mut Value {
        self.sides = Arc::default();
        Arc::make_mut(&mut self.prior)
    }

    /// The plan and the prior state. Only for named edits.
    pub(crate) fn sides_mut(&mut self) -> [&mut Value; 2] {
        self.sides = Arc::default();
        [&mut self.plan, &mut self.prior].map(Arc::make_mut)
    }

    /// Takes the object to have `value` at `address` before and after the request.
    pub(crate) fn hold(&mut self, address: &str, value: &Value) {
        for object in self.sides_mut() {
            put(object, address, value.clone());
        }
    }

    /// Leaves these top-level attributes out of a partial body that would have them although they are unchanged.
    pub(crate) fn spare(&mut self, names: Vec<&'static str>) {
        self.spared = names;
    }

    /// Sends the top-level attribute although it is unchanged.
    pub(crate) fn resend(&mut self, name: &str) {
        let stored = self.resent.get(name).unwrap_or(member(&self.prior, name));
        self.resend_over(name, stored.clone());
    }

    /// Sends the whole top-level attribute to an object that has `stored` for it.
    pub(crate) fn resend_over(&mut self, name: &str, stored: Value) {
        Arc::make_mut(&mut self.resent).insert(name.to_owned(), stored);
        put(self.prior_mut(), name, Value::Null);
    }

    /// What the object has before the request, also for the attributes that are sent again.
    pub(crate) fn object_before(&self) -> Value {
        let mut object = Value::clone(&self.prior);
        for (name, stored) in self.resent.iter() {
            if member(&object, name).is_null() {
                put(&mut object, name, stored.clone());
            }
        }
        object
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

    /// The same for a member of each element of a collection.
    pub(crate) fn doubt_in_elements(&mut self, address: &str) {
        places::replace(self.prior_mut(), address, |_| Value::unknown());
    }

    /// Removes the value at `address` wherever the plan has it as unknown.
    pub(crate) fn take_unknown_for_removal(&mut self, address: &str) {
        places::replace(self.plan_mut(), address, |planned| match planned {
            Value::Unknown(_) => Value::Null,
            known => known.clone(),
        });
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

    /// Sends `value` for a top-level attribute that the server has reset.
    pub(crate) fn undo_reset(&mut self, name: &str, value: Value) {
        put(self.plan_mut(), name, value);
    }

    /// Makes a JSON Patch add the objects and arrays at these pointers before the values inside them.
    pub(crate) fn add_parents(&mut self, pointers: &BTreeSet<String>) {
        self.missing_parents.clone_from(pointers);
    }

    /// Replaces the shared collection at `address` by one that also has the elements of others, in the plan and in the
    /// prior state. `None` leaves that side as it is.
    pub(crate) fn include_foreign(&mut self, address: &str, collections: [Option<Value>; 2]) {
        let attributes = self.attributes;
        for (object, collection) in self.sides_mut().into_iter().zip(collections) {
            if let Some(collection) = collection {
                put_into(attributes, object, address, collection);
            }
        }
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
        let stored = sent.iter().map(|attribute| {
            let value = member(&self.plan, attribute.name);
            let is_plain = value.is_wholly_known() && !is_explicit_null(value);
            (attribute.name, if is_plain { value } else { &Value::Null })
        });
        let waiting = wait
            .iter()
            .map(|attribute| (attribute.name, member(&self.prior, attribute.name)));
        let mut part = self.clone();
        for (name, value) in waiting.chain(stored) {
            put(Arc::make_mut(&mut part.config), name, value.clone());
            part.hold(name, value);
        }
        part
    }

    /// A copy in which the attribute at `address` neither has nor had a value.
    pub(crate) fn without(&self, address: &str) -> Self {
        self.replacing(address, |_| Value::Null)
    }

    /// A copy in which the attribute at `address` has and had the `new` value for each old one.
    pub(crate) fn replacing(&self, address: &str, new: fn(&Value) -> Value) -> Self {
        let mut copy = self.clone();
        for config in copy.aligned.iter_mut().chain([&mut copy.config]) {
            places::replace(Arc::make_mut(config), address, new);
        }
        for object in copy.sides_mut() {
            places::replace(object, address, new);
        }
        if let Some((element, (_, member))) = copy.element.as_mut().zip(address.split_once('.')) {
            let element = Arc::make_mut(element);
            element.decision = element.decision.replacing(member, new);
        }
        copy
    }

    /// The update that takes `object`, which this write has created, to the plan.
    pub(crate) fn completing(&self, object: Value) -> Self {
        Self {
            phase: Phase::Update,
            prior: Arc::new(object),
            resent: Arc::default(),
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
        if stated.peek().is_none() || self.repeats_secrets {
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
