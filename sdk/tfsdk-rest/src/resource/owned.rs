//! Handles collections that Terraform shares with others (`owns_listed`, and maps with system keys). Only the
//! configured elements are managed. The *foreign* ones are hidden on reads, and sent back unchanged on writes.

use super::keeping::unread;
use super::{RestResource, system_keys};
use crate::convergence::typed;
use crate::declaration::{Attribute, Kind, Operation};
use crate::exchange::Exchange;
use crate::failure::Failure;
use crate::value::{
    at, collection, declared, elements, identifying, is_empty, put, put_into, untyped,
};
use crate::wire::request::{Content, Masks, Phase, View, is_json_object, unseen_secrets};
use std::collections::BTreeSet;
use tfsdk::Value;
use tfsdk::value::json::Json;

impl RestResource {
    /// The shared collections with their dotted addresses.
    fn shared_collections(&self) -> impl Iterator<Item = (&'static str, &'static Attribute)> {
        let (attributes, listed) = (
            self.declaration.attributes,
            self.declaration.binding.owns_listed,
        );
        let shared = system_keys::maps(attributes).filter(|name| !listed.contains(name));
        let names = listed.iter().copied().chain(shared);
        names.filter_map(move |name| Some((name, declared(attributes, name)?)))
    }

    /// Splits the collection `stored` into its managed and its foreign elements.
    fn split(
        &self,
        (name, attribute): (&str, &Attribute),
        known: &[&Value],
        stored: &Value,
    ) -> (Value, Value) {
        match self.declaration.binding.owns_listed.contains(&name) {
            true => partition_elements(attribute, known, stored),
            false => system_keys::split(known, stored),
        }
    }

    /// Removes the foreign elements from `found`, an object that was read: those that none of `own` has.
    pub(super) fn take_foreign(&self, own: &[&Value], found: &mut Value) {
        for (name, attribute) in self.shared_collections() {
            let own = Vec::from_iter(own.iter().map(|object| at(object, name)));
            let (managed, _) = self.split((name, attribute), &own, at(found, name));
            put(found, name, managed);
        }
    }

    /// The shared collections that `update` replaces. A nested one is sent whenever its top-level attribute is.
    pub(super) fn shared_in(
        &self,
        update: &Operation,
        content: Content<'_>,
    ) -> Vec<(&'static str, &'static Attribute)> {
        let mut all = Vec::from_iter(self.shared_collections());
        if !all.is_empty() {
            let replaced = self.decision(content).replaced_by(update);
            all.retain(|(name, _)| {
                replaced
                    .iter()
                    .any(|one| name.split('.').next() == Some(one.name))
            });
        }
        all
    }

    /// The plan and the prior state with the foreign elements, as they are read now; `None` if the request has no shared
    /// collection, or the object is gone.
    pub(super) async fn with_foreign(
        &self,
        exchange: &Exchange<'_>,
        update: &'static Operation,
        arguments: &Value,
        content: Content<'_>,
    ) -> Result<Option<[Value; 2]>, Failure> {
        let (attributes, due) = (self.declaration.attributes, self.shared_in(update, content));
        if due.is_empty() {
            return Ok(None);
        }
        exchange.writes().object = Some(Json::Null);
        let found = self.fetch(exchange, arguments).await.map_err(unread)?;
        let json = exchange.writes().object.take().unwrap_or_default();
        let Some(current) = found else {
            return Ok(None);
        };
        exchange.mask_secrets_of(&current.value);
        let mut masks = Masks::of(attributes, content, &current.value);
        masks.is_foreign = true;
        let [mut new, mut old] = [content.plan.clone(), content.prior.clone()];
        for (name, attribute) in due {
            let (plan, prior) = (at(content.plan, name), at(content.prior, name));
            let stored = at(&current.value, name);
            let (own, foreign) = self.split((name, attribute), &[plan, prior], stored);
            let is_resent = View::of(update) != View::Merge || foreign.as_map().is_none();
            if is_resent && !is_empty(&foreign) {
                let all = untyped::json(&joined(own, &foreign)).unwrap_or_default();
                exchange
                    .writes()
                    .erased
                    .extend(unseen_secrets(attribute.kind.members(), &all));
            }
            let foreign =
                masks.strip_value(&untyped::json(&foreign).unwrap_or_default(), attribute);
            let foreign = typed(&attribute.kind, &foreign);
            for (object, managed) in [(&mut new, plan), (&mut old, prior)] {
                let all = joined(managed.clone(), &foreign);
                if !all.is_null() {
                    put_into(attributes, object, name, all);
                }
            }
        }
        self.unmasked(exchange, &masks, &json);
        if content.phase == Phase::Update
            && is_json_object(update)
            && !exchange.writes().has_accepted(update)
        {
            // The foreign elements have undocumented members too, and they move those of a set.
            self.keep_unmanaged(exchange, content.changing(&new, &old), &json);
        }
        Ok(Some([new, old]))
    }
}

/// Splits `stored` into the elements that one of `known` has, and the rest.
fn partition_elements(attribute: &Attribute, known: &[&Value], stored: &Value) -> (Value, Value) {
    match (attribute.kind, stored) {
        (Kind::Map(_), Value::Map(members)) => {
            let is_own = |name: &String| {
                let mut known = known.iter().filter_map(|value| value.as_map());
                known.any(|members| members.contains_key(name))
            };
            let (managed, foreign) = members
                .clone()
                .into_iter()
                .partition(|(name, _)| is_own(name));
            (
                unless_unconfigured(known, Value::Map(managed)),
                Value::Map(foreign),
            )
        }
        (Kind::List(element), Value::List(all)) | (Kind::Set(element), Value::Set(all)) => {
            let key = |value: &Value| identifying(attribute, element, value);
            let keys = BTreeSet::from_iter(known.iter().flat_map(|one| elements(one)).map(key));
            let (managed, foreign) = all
                .iter()
                .cloned()
                .partition(|one| keys.contains(&key(one)));
            let [managed, foreign] =
                [managed, foreign].map(|part| collection(&attribute.kind, part));
            (unless_unconfigured(known, managed), foreign)
        }
        (_, stored) => (stored.clone(), Value::Null),
    }
}

/// Null if the collection is not configured, else `managed`.
fn unless_unconfigured(known: &[&Value], managed: Value) -> Value {
    match known.iter().all(|value| value.is_null()) {
        true => Value::Null,
        false => managed,
    }
}

fn joined(managed: Value, foreign: &Value) -> Value {
    match (managed, foreign) {
        (Value::Null, Value::List(elements) | Value::Set(elements)) if elements.is_empty() => {
            Value::Null
        }
        (Value::Null, Value::Map(members)) if members.is_empty() => Value::Null,
        (Value::Null, foreign) => foreign.clone(),
        (Value::Map(mut managed), Value::Map(foreign)) => {
            managed.extend(foreign.clone());
            Value::Map(managed)
        }
        (Value::List(managed), Value::List(foreign)) => {
            Value::list(managed.into_iter().chain(foreign.clone()))
        }
        (Value::Set(managed), Value::Set(foreign)) => {
            Value::set(managed.into_iter().chain(foreign.clone()))
        }
        (managed, _) => managed,
    }
}
