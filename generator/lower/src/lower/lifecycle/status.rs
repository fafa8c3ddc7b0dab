//! Reads an object's lifecycle from the documented values of its status: which end a wait, which are failures, and
//! which mean that the object is gone.

use crate::fit::body::Body;
use crate::infer::wording;
use crate::lexicon;
use crate::lexicon::states::{self, State, States};
use crate::lower::decided::{self, Aspect};
use crate::lower::field::steps_of;
use crate::model::{Attribute, AttributeMap, Direction, Fact, Kind, Presence};
use crate::naming;
use crate::openapi::{Api, Operation, Schema};
use std::rc::Rc;
use tfsdk_conventions::collections::OrderBy;
use tfsdk_conventions::{id, is_listed};

/// An attribute with the state of the object itself, and not of a payment or a backup.
pub struct Status {
    pub address: String,
    pub states: States,
}

/// The values at which a wait ends.
pub struct Outcomes {
    /// One that shows a new object to be busy.
    pub busy: String,
    pub done: Vec<String>,
    pub fail: Vec<String>,
}

/// The statuses of the resource `name`, at the top or one object down, the plainest first.
pub fn find(api: &Api, name: &str, read: &Schema, attributes: &AttributeMap) -> Vec<Status> {
    let mut all = Vec::new();
    for (address, chain) in server_strings(attributes) {
        if !shows_status(api, name, &address, &chain) {
            continue;
        }
        let object = Body::of([Rc::new(read.clone())]);
        let place = chain
            .iter()
            .fold(object, |body, one| body.at(api, &one.wire));
        let states = States::of(&place.schemas);
        all.push(Status { address, states });
    }
    all.order_by_key(|one| {
        (
            one.address.split(['.', '_']).count(),
            one.address != "status",
        )
    });
    all
}

/// Whether an attribute at `address` would be the status of the resource `name`.
pub fn is_status(api: &Api, name: &str, address: &str) -> bool {
    let last = address.rsplit(['.', '_']).next().unwrap_or_default();
    is_listed(last, lexicon::states::STATUS_NOUNS) && states::is_own(api, name, address)
}

/// The address that the property at `path` has without a mapping.
pub fn address_of(path: &[String]) -> String {
    let names: Vec<_> = path
        .iter()
        .map(|step| naming::attribute(step).unwrap_or_default())
        .collect();
    names.join(".")
}

/// By its name, or by that of its property: a `rename` or a `from` does not change what the values mean.
fn shows_status(api: &Api, name: &str, address: &str, chain: &[&Attribute]) -> bool {
    let is_computed = chain
        .last()
        .is_some_and(|own| own.presence == Presence::Computed);
    if is_computed && is_status(api, name, address) {
        return true;
    }
    let is_mapped = chain
        .iter()
        .any(|own| decided::on_attribute(own, Aspect::Source));
    let path: Vec<_> = chain.iter().flat_map(|own| steps_of(&own.wire)).collect();
    is_mapped
        && !chain.iter().any(|own| is_converted(own))
        && is_status(api, name, &address_of(&path))
}

fn is_converted(attribute: &Attribute) -> bool {
    let [read_as, _] = attribute.encodings();
    read_as.is_some() || attribute.expression(Direction::FromResponse).is_some()
}

/// The addresses of the strings whose property only the server sets, each with the attributes that lead to it.
fn server_strings(attributes: &AttributeMap) -> Vec<(String, Vec<&Attribute>)> {
    let is_wanted = |own: &Attribute| {
        // Such as `power: {from: status}`.
        let is_sent_elsewhere =
            own.is(Fact::MappedFrom) && own.request_path() != steps_of(&own.wire);
        let is_of_server = own.presence == Presence::Computed || is_sent_elsewhere;
        own.kind == Kind::String && is_of_server && own.is_readable()
    };
    let mut all = Vec::new();
    for (name, outer) in attributes {
        if is_wanted(outer) {
            all.push((name.clone(), vec![outer]));
        }
        let Kind::Object(members) = &outer.kind else {
            continue;
        };
        let is_other_object = id::OPAQUE.iter().any(|key| members.contains_key(*key));
        // An optional object stays null unless it is configured.
        if is_other_object || outer.inline || outer.presence == Presence::Optional {
            continue;
        }
        for (inner, member) in members.iter().filter(|(_, one)| is_wanted(one)) {
            all.push((format!("{name}.{inner}"), vec![outer, member]));
        }
    }
    all
}

impl Status {
    /// `None` unless a new object is certain to be busy for a while.
    pub fn outcomes(
        &self,
        api: &Api,
        create: &Operation,
        delete: Option<&Operation>,
    ) -> Option<Outcomes> {
        let states = &self.states;
        let mut busy = vec![State::Creating];
        let mut done = vec![State::Ready, State::Finished, State::Awaiting, State::Other];
        if wording::has_status(create, "202") {
            busy.extend([State::Working, State::Pending, State::Changing]);
        } else if states.are_technical() && !states.has(State::Awaiting) {
            busy.extend([State::Working, State::Pending]);
        } else {
            done.push(State::Pending);
        }
        let endings = states.endings(api, delete);
        let values = |wanted: &[State], ended: &[&str]| {
            Vec::from_iter(
                states
                    .those_and(wanted, ended)
                    .into_iter()
                    .map(str::to_owned),
            )
        };
        let outcomes = Outcomes {
            busy: busy
                .iter()
                .flat_map(|state| values(&[*state], &[]))
                .next()?,
            done: values(&done, &endings.resting),
            fail: values(&[State::Failed], &endings.failed),
        };
        (!outcomes.done.is_empty()).then_some(outcomes)
    }
}
