//! Reads an object's lifecycle from the documented values of its status: which end a wait, which are failures, and
//! which mean that the object is gone.

use crate::fit::body::Body;
use crate::infer::wording;
use crate::lexicon;
use crate::lexicon::states::{self, State, States};
use crate::model::{Attribute, AttributeMap, Kind, Presence};
use crate::openapi::{Api, Operation, Schema};
use std::rc::Rc;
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
    for (address, chain) in computed_strings(attributes) {
        let last = address.rsplit(['.', '_']).next().unwrap_or_default();
        if !is_listed(last, lexicon::states::STATUS_NOUNS) || !states::is_own(api, name, &address) {
            continue;
        }
        let object = Body::of([Rc::new(read.clone())]);
        let place = chain
            .iter()
            .fold(object, |body, one| body.at(api, &one.wire));
        let states = States::of(&place.schemas);
        all.push(Status { address, states });
    }
    all.sort_by_key(|one| {
        (
            one.address.split(['.', '_']).count(),
            one.address != "status",
        )
    });
    all
}

/// Their addresses, each with the attributes that lead to it.
fn computed_strings(attributes: &AttributeMap) -> Vec<(String, Vec<&Attribute>)> {
    let is_wanted = |one: &Attribute| {
        one.kind == Kind::String && one.presence == Presence::Computed && one.is_readable()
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
