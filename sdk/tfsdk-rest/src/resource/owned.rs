//! Lists, sets and maps of which only the configured elements are Terraform's: the others are not
//! seen on reads, and sent back as they are on writes.

use super::{RestResource, system_keys};
use crate::declaration::{Attribute, Body, Kind, Operation};
use crate::exchange::Exchange;
use crate::failure::Failure;
use crate::value::{at, changed, collection, declared, elements, identifying, put, put_into};
use crate::wire::request::{Content, Phase, carries, kind, sent_unchanged};
use std::collections::BTreeSet;
use tfsdk::Value;

/// The plan and the prior state of an update with what is not Terraform's in both.
pub(super) struct Completed {
    pub plan: Value,
    pub prior: Value,
}

impl RestResource {
    /// With their addresses, which may lead into objects.
    fn owned(&self) -> impl Iterator<Item = (&'static str, &'static Attribute)> {
        let (attributes, listed) = (
            self.declaration.attributes,
            self.declaration.binding.owns_listed,
        );
        let shared = system_keys::maps(attributes).filter(|name| !listed.contains(name));
        let names = listed.iter().copied().chain(shared);
        names.filter_map(move |name| Some((name, declared(attributes, name)?)))
    }

    /// What `stored` has of Terraform's and of others, at the address `name`.
    fn split(
        &self,
        (name, attribute): (&str, &Attribute),
        known: &[&Value],
        stored: &Value,
    ) -> (Value, Value) {
        match self.declaration.binding.owns_listed.contains(&name) {
            true => parted(attribute, known, stored),
            false => system_keys::split(known, stored),
        }
    }

    /// Takes out of an answer what is not Terraform's.
    pub(super) fn take_foreign(&self, expected: &Value, answer: &mut Value) {
        for (name, attribute) in self.owned() {
            let own = self
                .split((name, attribute), &[at(expected, name)], at(answer, name))
                .0;
            put(answer, name, own);
        }
    }

    /// What an update has to send back is read first; `None` where it sends nothing of the kind, or
    /// the object is gone.
    pub(super) async fn completed(
        &self,
        exchange: &Exchange<'_>,
        update: &'static Operation,
        arguments: &Value,
        content: Content<'_>,
    ) -> Result<Option<Completed>, Failure> {
        let partial = matches!(kind(update), Body::Changed | Body::JsonPatch);
        let attributes = self.declaration.attributes;
        // What is around it travels as a whole.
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
            .owned()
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
        let mut completed = Completed {
            plan: content.plan.clone(),
            prior: content.prior.clone(),
        };
        for (name, attribute) in due {
            let (plan, prior) = (at(content.plan, name), at(content.prior, name));
            let foreign = self
                .split((name, attribute), &[plan, prior], at(&current.value, name))
                .1;
            for (object, own) in [(&mut completed.plan, plan), (&mut completed.prior, prior)] {
                let all = joined(own.clone(), &foreign);
                if !all.is_null() {
                    put_into(attributes, object, name, all);
                }
            }
        }
        Ok(Some(completed))
    }
}

/// What an answer has of Terraform's, as `known` has it, and what it has of others.
fn parted(attribute: &Attribute, known: &[&Value], answered: &Value) -> (Value, Value) {
    match (attribute.kind, answered) {
        (Kind::Map(_), Value::Map(members)) => {
            let is_own = |name: &String| {
                let mut known = known.iter().filter_map(|value| value.as_map());
                known.any(|members| members.contains_key(name))
            };
            let (own, foreign) = members
                .clone()
                .into_iter()
                .partition(|(name, _)| is_own(name));
            (value_of(known, Value::Map(own)), Value::Map(foreign))
        }
        (Kind::List(element), Value::List(all)) | (Kind::Set(element), Value::Set(all)) => {
            let (own, foreign) = elements_of(attribute, element, known, all);
            let [own, foreign] = [own, foreign].map(|part| collection(&attribute.kind, part));
            (value_of(known, own), foreign)
        }
        (_, answered) => (answered.clone(), Value::Null),
    }
}

/// Where nothing is configured, nothing is Terraform's.
fn value_of(known: &[&Value], own: Value) -> Value {
    match known.iter().all(|value| value.is_null()) {
        true => Value::Null,
        false => own,
    }
}

fn elements_of(
    attribute: &Attribute,
    element: &Kind,
    known: &[&Value],
    answered: &[Value],
) -> (Vec<Value>, Vec<Value>) {
    let sign = |value: &Value| identifying(attribute, element, value);
    let own: BTreeSet<Value> = known
        .iter()
        .flat_map(|value| elements(value))
        .map(sign)
        .collect();
    let all = answered.iter().cloned();
    all.partition(|value| own.contains(&sign(value)))
}

/// `own` and behind it `foreign`.
fn joined(own: Value, foreign: &Value) -> Value {
    match (own, foreign) {
        (Value::Null, Value::List(elements) | Value::Set(elements)) if elements.is_empty() => {
            Value::Null
        }
        (Value::Null, Value::Map(members)) if members.is_empty() => Value::Null,
        (Value::Null, foreign) => foreign.clone(),
        (Value::Map(mut own), Value::Map(foreign)) => {
            own.extend(foreign.clone());
            Value::Map(own)
        }
        (Value::List(own), Value::List(foreign)) => {
            Value::list(own.into_iter().chain(foreign.clone()))
        }
        (Value::Set(own), Value::Set(foreign)) => {
            Value::set(own.into_iter().chain(foreign.clone()))
        }
        (own, _) => own,
    }
}
