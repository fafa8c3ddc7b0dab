//! What creates and updates share: one request with its decision, and the operations that can carry an attribute.
//! `check` reports the changes that none carries, and `acceptance` ends each request.

mod acceptance;
mod check;
mod masked_entries;

pub(super) use check::warn_of_fixed;

use super::RestResource;
use crate::declaration::{Attribute, Body, Kind, Operation, Sent, When};
use crate::exchange::Exchange;
use crate::exchange::ledger::Entry;
use crate::value::{at, configured, put, with_defaults};
use crate::wire::request::{Content, Decision, Phase, carries, carries_nested, kind};
use crate::wire::request::{address, parameter_addresses};
use tfsdk::Value;
use tfsdk_conventions::placeholder::Side;

/// One request that changes an object, before it is built.
#[derive(Clone, Copy)]
pub(super) struct Write<'a> {
    pub exchange: &'a Exchange<'a>,
    pub operation: &'static Operation,
    /// The values for the path, query and headers.
    pub arguments: &'a Value,
    pub decision: &'a Decision,
}

impl<'a> Write<'a> {
    pub(super) fn new(
        exchange: &'a Exchange<'a>,
        operation: &'static Operation,
        arguments: &'a Value,
        decision: &'a Decision,
    ) -> Self {
        Self {
            exchange,
            operation,
            arguments,
            decision,
        }
    }

    pub(super) fn with(self, decision: &'a Decision) -> Self {
        Self { decision, ..self }
    }
}

/// A request that a write must send after its main one.
pub(super) struct FollowUp {
    pub operation: &'static Operation,
    /// The top-level attributes that it changes, or the address of a switched value.
    pub names: Vec<&'static str>,
}

impl RestResource {
    /// The decision of a write that the private state cannot affect, such as a create or a delete.
    pub(super) fn decision(&self, content: Content<'_>) -> Decision {
        Decision::of(self.declaration.attributes, content)
    }

    /// The requests that complete a new object: an update with the arguments that only it takes, and each `then`.
    pub(super) fn create_follow_ups(&self, config: &Value) -> Vec<FollowUp> {
        let binding = self.declaration.binding;
        let is_set = |one: &&Attribute| one.is_shown() && !configured(one, config).is_null();
        let follow_ups = self.follow_ups(When::Create).filter_map(|operation| {
            let decision = self.decision(Content::of_arguments(config));
            let set = self
                .set_by(operation)
                .filter(|one| is_set(one) && self.has_changed_part(operation, one, &decision));
            let names = Vec::from_iter(set.map(|one| one.name));
            let is_due = !names.is_empty() || self.set_by(operation).next().is_none();
            is_due.then_some(FollowUp { operation, names })
        });
        let mut all = Vec::from_iter(follow_ups);
        let is_update_only = |one: &Attribute| one.sent == Sent::OnUpdate && one.is_shown();
        let mut names = Vec::new();
        let path = binding.create.as_ref().map_or("", |create| create.path);
        let attributes = self.declaration.attributes;
        if Kind::Object(attributes).has(|one| one.sent == Sent::OnUpdate) {
            self.decision(Content::of_arguments(config))
                .walk(&mut |one, chain, step| {
                    // A read shows any other nested value, which a repair then sends.
                    let is_late = is_update_only(one)
                    && (chain.len() == 1 || is_unread(chain))
                    && (!step.wanted.is_null() || chain.len() == 1 && is_set(&one))
                    // The create has set the name in its path, and an update would rename the object to it.
                    && !path.contains(&format!("{{{}}}", one.name))
                    && !self.has_members(chain[0])
                    && !all.iter().any(|then| carries_nested(then.operation, chain, Phase::Update));
                    names.extend(is_late.then_some(chain[0].name));
                    !is_late
                });
        }
        names.dedup();
        if let Some(operation) = binding.update.as_ref().filter(|_| !names.is_empty()) {
            all.insert(0, FollowUp { operation, names });
        }
        let defaulted = with_defaults(attributes, config);
        self.add_switches(Content::of_arguments(&defaulted), false, &mut all);
        all
    }

    /// Gives the attributes of `pending` requests their `prior` values in `state`, and so the versions of write-only
    /// values. The next plan then shows what is still to be sent.
    pub(super) fn undo(&self, pending: &[FollowUp], prior: &Value, state: &mut Value) {
        for name in pending.iter().flat_map(|one| &one.names) {
            let versions = self.declaration.binding.versions.iter();
            let version =
                versions.filter_map(|(secret, version)| (secret == name).then_some(version));
            for name in version.chain([name]) {
                if !prior.is_null() || !self.identity().contains(name) {
                    put(state, name, at(prior, name).clone());
                }
            }
        }
    }

    /// The attributes that the body of a follow-up request can have.
    pub(super) fn in_body(&self, then: &Operation) -> impl Iterator<Item = &'static Attribute> {
        let all = self.declaration.attributes.iter();
        all.filter(|one| carries(then, one, Phase::Update))
    }

    /// The attributes that a follow-up request sets, in its body or as parameters. One that sends no value completes the
    /// main request, and so stands for the attributes of that.
    pub(super) fn set_by(
        &self,
        then: &Operation,
    ) -> impl Iterator<Item = &'static Attribute> + use<> {
        let attributes = self.declaration.attributes.iter();
        let mut set =
            Vec::from_iter(attributes.filter(|attribute| self.sets_by_parameter(then, attribute)));
        if kind(then) != Body::None {
            set.retain(|attribute| !carries(then, attribute, Phase::Update));
            set.extend(self.in_body(then));
        } else if set.is_empty() {
            set.extend(self.in_body(then));
        }
        set.into_iter()
    }

    /// Whether a parameter of `operation` has the new value of a key, or of an argument that no update's body has.
    pub(super) fn sets_by_parameter(&self, operation: &Operation, attribute: &Attribute) -> bool {
        let binding = self.declaration.binding;
        let mut addressing = binding
            .read
            .iter()
            .chain(&binding.update)
            .chain(&binding.delete);
        let is_value = attribute.is_argument()
            && attribute.returned
            && !attribute.replaces
            && matches!(attribute.sent, Sent::OnCreate | Sent::Never)
            && !self.identity().contains(&attribute.name)
            && !addressing.any(|other| self.is_parameter(other, &[attribute]));
        self.parameters(operation).any(|address| {
            Side::New.of(address) == Some(attribute.name) || is_value && address == attribute.name
        })
    }

    /// Whether `operation` can send the last of `chain`, in its body or as a parameter.
    pub(super) fn takes(&self, operation: &Operation, chain: &[&Attribute], phase: Phase) -> bool {
        let is_content = operation
            .content
            .is_some_and(|one| one.attribute() == chain[0].name);
        kind(operation) != Body::None && (is_content || carries_nested(operation, chain, phase))
            || self.is_parameter(operation, chain)
    }

    /// Whether the request of `entry` had the last of `chain`.
    pub(super) fn had(&self, entry: &Entry, chain: &[&Attribute]) -> bool {
        let is_dropped = |depth| {
            entry
                .decision
                .rewritten
                .dropped
                .contains(&address(&chain[..=depth]))
        };
        self.takes(entry.operation, chain, entry.decision.phase)
            && entry.has(chain[0])
            && !(0..chain.len()).any(is_dropped)
            || self.is_parameter(entry.operation, chain)
    }

    /// Whether a parameter of `operation` has the last of `chain`, a part of it, or something around it.
    pub(super) fn is_parameter(&self, operation: &Operation, chain: &[&Attribute]) -> bool {
        self.parameters(operation).any(|address| {
            let mut steps = address.split('.').zip(chain);
            steps.all(|(step, attribute)| step == attribute.name)
        })
    }

    /// The addresses of the values in the path, query, headers and cookies of `operation`.
    pub(super) fn parameters(&self, operation: &Operation) -> impl Iterator<Item = &'static str> {
        let (attributes, binding) = (self.declaration.attributes, self.declaration.binding);
        parameter_addresses(operation, attributes, binding.path_parameters)
    }
}

/// Whether no read shows the last of `chain`.
fn is_unread(chain: &[&Attribute]) -> bool {
    chain.iter().any(|one| !one.returned || one.write_only)
}
