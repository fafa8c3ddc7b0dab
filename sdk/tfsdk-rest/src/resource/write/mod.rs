//! Sends one request that changes an object, for a create, an update or a delete. This file has that request ([`Write`]),
//! and says which operations can carry an attribute.
//!
//! | Question | Module |
//! | --- | --- |
//! | Does some request carry each planned change? | `check` |
//! | Would the update replace a map entry that Terraform knows only by its mask? | `masked_entries` |
//! | In which ways is a request tried, until the server accepts one? | `attempts` |
//! | What does the next attempt drop or add? | `rejection` |
//! | How is a body built on top of the object that a read returns? | `echo` |
//! | Which object does an expression see as `$current`? | `current` |
//! | How is a resource written that is one element of its parent? | `element` |
//! | Which requests does the mapping declare under `then`? | `follow_ups` |
//! | Is a successful response really a refusal? | `reported_error` |
//! | Which advice fits a refused change of the variant, or a refused delete? | `refusals` |
//! | How does every write end? | `acceptance` |

pub(crate) mod acceptance;
pub(crate) mod attempts;
pub(crate) mod check;
pub(crate) mod current;
pub(crate) mod echo;
pub(crate) mod element;
pub(crate) mod follow_ups;
mod masked_entries;
pub(crate) mod refusals;
pub(crate) mod rejection;
pub(crate) mod reported_error;

pub(crate) use check::warn_of_fixed;

use super::preserve::unchanged;
use super::{RestResource, members, switches};
use crate::declaration::Resource;
use crate::declaration::{Attribute, Body, Kind, Operation, Sent, When};
use crate::exchange::Exchange;
use crate::exchange::ledger::Entry;
use crate::value::{at, configured, put, with_defaults};
use crate::wire;
use crate::wire::request::{Content, Decision, Phase, carries, carries_nested, kind};
use crate::wire::request::{address, parameter_addresses};
use tfsdk::Value;
use tfsdk_conventions::placeholder::Side;

/// One request that changes an object, before it is built.
#[derive(Clone, Copy)]
pub(crate) struct Write<'a> {
    pub resource: &'a RestResource,
    pub exchange: &'a Exchange<'a>,
    pub operation: &'static Operation,
    /// The values for the path, query and headers.
    pub arguments: &'a Value,
    pub decision: &'a Decision,
}

impl<'a> Write<'a> {
    pub(crate) fn new(
        resource: &'a RestResource,
        exchange: &'a Exchange<'a>,
        operation: &'static Operation,
        arguments: &'a Value,
        decision: &'a Decision,
    ) -> Self {
        Self {
            resource,
            exchange,
            operation,
            arguments,
            decision,
        }
    }

    pub(crate) fn with(self, decision: &'a Decision) -> Self {
        Self { decision, ..self }
    }
}

/// A request that a write must send after its main one.
pub(crate) struct FollowUp {
    pub operation: &'static Operation,
    /// The top-level attributes that it changes, or the address of a switched value.
    pub names: Vec<&'static str>,
}

/// The decision of a write that the private state cannot affect, such as a create or a delete.
pub(super) fn decision(declaration: &'static Resource, content: Content<'_>) -> Decision {
    Decision::of(declaration.attributes, content)
}

/// The requests that complete a new object: an update with the arguments that only it takes, and each `then`.
pub(super) fn create_follow_ups(resource: &RestResource, config: &Value) -> Vec<FollowUp> {
    let declaration = resource.declaration;
    let binding = declaration.binding;
    let is_set = |one: &&Attribute| one.is_shown() && !configured(one, config).is_null();
    let follow_ups = follow_ups::follow_ups(resource, When::Create).filter_map(|operation| {
        let decision = decision(declaration, Content::of_arguments(config));
        let set = set_by(declaration, operation).filter(|one| {
            is_set(one) && unchanged::has_changed_part(resource, operation, one, &decision)
        });
        let names = Vec::from_iter(set.map(|one| one.name));
        let is_due = !names.is_empty() || set_by(declaration, operation).next().is_none();
        is_due.then_some(FollowUp { operation, names })
    });
    let mut all = Vec::from_iter(follow_ups);
    let is_update_only = |one: &Attribute| one.sent == Sent::OnUpdate && one.is_shown();
    let mut names = Vec::new();
    let path = binding.create.as_ref().map_or("", |create| create.path);
    let attributes = declaration.attributes;
    if Kind::Object(attributes).has(|one| one.sent == Sent::OnUpdate) {
        decision(declaration, Content::of_arguments(config)).walk(&mut |one, chain, step| {
            // A read shows any other nested value, which a repair then sends.
            let is_late = is_update_only(one)
                && (chain.len() == 1 || is_unread(chain))
                && (!step.wanted.is_null() || chain.len() == 1 && is_set(&one))
                // The create has set the name in its path, and an update would rename the object to it.
                && !path.contains(&format!("{{{}}}", one.name))
                && !members::has_members(declaration, chain[0])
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
    switches::add_switches(resource, Content::of_arguments(&defaulted), false, &mut all);
    all
}

/// Gives the attributes of `pending` requests their `prior` values in `state`, and so the versions of write-only
/// values. The next plan then shows what is still to be sent.
pub(super) fn undo(
    declaration: &'static Resource,
    pending: &[FollowUp],
    prior: &Value,
    state: &mut Value,
) {
    for name in pending.iter().flat_map(|one| &one.names) {
        let versions = declaration.binding.versions.iter();
        let version = versions.filter_map(|(secret, version)| (secret == name).then_some(version));
        for name in version.chain([name]) {
            if !prior.is_null() || !wire::identity(declaration).contains(name) {
                put(state, name, at(prior, name).clone());
            }
        }
    }
}

/// The attributes that the body of a follow-up request can have.
pub(super) fn in_body(
    declaration: &'static Resource,
    then: &Operation,
) -> impl Iterator<Item = &'static Attribute> {
    let all = declaration.attributes.iter();
    all.filter(|one| carries(then, one, Phase::Update))
}

/// The attributes that a follow-up request sets, in its body or as parameters. One that sends no value completes the
/// main request, and so stands for the attributes of that.
pub(super) fn set_by(
    declaration: &'static Resource,
    then: &Operation,
) -> impl Iterator<Item = &'static Attribute> + use<> {
    let attributes = declaration.attributes.iter();
    let mut set = Vec::from_iter(
        attributes.filter(|attribute| sets_by_parameter(declaration, then, attribute)),
    );
    if kind(then) != Body::None {
        set.retain(|attribute| !carries(then, attribute, Phase::Update));
        set.extend(in_body(declaration, then));
    } else if set.is_empty() {
        set.extend(in_body(declaration, then));
    }
    set.into_iter()
}

/// Whether a parameter of `operation` has the new value of a key, or of an argument that no update's body has.
pub(super) fn sets_by_parameter(
    declaration: &'static Resource,
    operation: &Operation,
    attribute: &Attribute,
) -> bool {
    let binding = declaration.binding;
    let mut addressing = binding
        .read
        .iter()
        .chain(&binding.update)
        .chain(&binding.delete);
    let is_value = attribute.is_argument()
        && attribute.returned
        && !attribute.replaces
        && matches!(attribute.sent, Sent::OnCreate | Sent::Never)
        && !wire::identity(declaration).contains(&attribute.name)
        && !addressing.any(|other| is_parameter(declaration, other, &[attribute]));
    parameters(declaration, operation).any(|address| {
        Side::New.of(address) == Some(attribute.name) || is_value && address == attribute.name
    })
}

/// Whether `operation` can send the last of `chain`, in its body or as a parameter.
pub(super) fn takes(
    declaration: &'static Resource,
    operation: &Operation,
    chain: &[&Attribute],
    phase: Phase,
) -> bool {
    let is_content = operation
        .content
        .is_some_and(|one| one.attribute() == chain[0].name);
    kind(operation) != Body::None && (is_content || carries_nested(operation, chain, phase))
        || is_parameter(declaration, operation, chain)
}

/// Whether the request of `entry` had the last of `chain`.
pub(super) fn had(declaration: &'static Resource, entry: &Entry, chain: &[&Attribute]) -> bool {
    let is_dropped = |depth| {
        entry
            .decision
            .rewritten
            .dropped
            .contains(&address(&chain[..=depth]))
    };
    takes(declaration, entry.operation, chain, entry.decision.phase)
        && entry.has(chain[0])
        && !(0..chain.len()).any(is_dropped)
        || is_parameter(declaration, entry.operation, chain)
}

/// Whether a parameter of `operation` has the last of `chain`, a part of it, or something around it.
pub(super) fn is_parameter(
    declaration: &'static Resource,
    operation: &Operation,
    chain: &[&Attribute],
) -> bool {
    parameters(declaration, operation).any(|address| {
        let mut steps = address.split('.').zip(chain);
        steps.all(|(step, attribute)| step == attribute.name)
    })
}

/// The addresses of the values in the path, query, headers and cookies of `operation`.
pub(super) fn parameters(
    declaration: &'static Resource,
    operation: &Operation,
) -> impl Iterator<Item = &'static str> {
    let (attributes, binding) = (declaration.attributes, declaration.binding);
    parameter_addresses(operation, attributes, binding.path_parameters)
}

/// Whether no read shows the last of `chain`.
fn is_unread(chain: &[&Attribute]) -> bool {
    chain.iter().any(|one| !one.returned || one.write_only)
}
