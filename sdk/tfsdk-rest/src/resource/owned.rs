//! Handles collections that Terraform shares with others (`owns_listed`, and maps with system keys). Only the
//! configured elements are managed. The *foreign* ones are hidden on reads, and sent back unchanged on writes.

use super::{RestResource, system_keys};
use crate::declaration::{Attribute, Body, Kind, Operation};
use crate::exchange::Exchange;
use crate::failure::Failure;
use crate::value::{at, changed, collection, declared, elements, identifying, put, put_into};
use crate::wire::request::{Content, Phase, carries, kind, sent_unchanged};
use std::collections::BTreeSet;
use tfsdk::Value;

/// The plan and the prior state of an update, both with the foreign elements added.
pub(super) struct WithForeign {
    pub plan: Value,
    pub prior: Value,
}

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

    /// Removes the foreign elements from `found`, an object that was read.
    pub(super) fn take_foreign(&self, expected: &Value, found: &mut Value) {
        for (name, attribute) in self.shared_collections() {
            let managed = self
                .split((name, attribute), &[at(expected, name)], at(found, name))
                .0;
            put(found, name, managed);
        }
    }

    /// Reads the foreign elements to send back; `None` if the update has no shared collection, or the object is gone.
    pub(super) async fn with_foreign(
        &self,
        exchange: &Exchange<'_>,
        update: &'static Operation,
        arguments: &Value,
        content: Content<'_>,
    ) -> Result<Option<WithForeign>, Failure> {
        let partial = matches!(kind(update), Body::Changed | Body::JsonPatch);
        let attributes = self.declaration.attributes;
        // A nested collection is sent whenever its top-level attribute is.
        let is_sent = |outer: &Attribute| {
            carries(update, outer, Phase::Update)
                && (!partial
                    || changed(
                        outer,
                        at(content.plan, outer.name),
                        at(content.prior, outer.name),
                    )
                    || sent_unchanged(update, attributes, content).contains(&outer.name))
        };
        let outermost = |name: &str| declared(attributes, name.split('.').next()?);
        let due: Vec<_> = self
            .shared_collections()
            .filter(|(name, _)| outermost(name).is_some_and(is_sent))
            .collect();
        if due.is_empty() {
            return Ok(None);
        }
        let found = self.fetch(exchange, arguments).await.map_err(|failure| {
            failure.and(
                "The provider must read the object before updating it. Nothing was \
                changed.",
            )
        })?;
        let Some(current) = found else {
            return Ok(None);
        };
        let mut completed = WithForeign {
            plan: content.plan.clone(),
            prior: content.prior.clone(),
        };
        for (name, attribute) in due {
            let (plan, prior) = (at(content.plan, name), at(content.prior, name));
            let foreign = self
                .split((name, attribute), &[plan, prior], at(&current.value, name))
                .1;
            for (object, managed) in [(&mut completed.plan, plan), (&mut completed.prior, prior)] {
                let all = joined(managed.clone(), &foreign);
                if !all.is_null() {
                    put_into(attributes, object, name, all);
                }
            }
        }
        Ok(Some(completed))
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
