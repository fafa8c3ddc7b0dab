//! The first step of an update: decides what happens to each attribute, which operations carry that, and in which ways a
//! request can express it. Nothing here sends a request.

use super::unconfirmed;
use crate::client::observe::Adaptation;
use crate::convergence::ignored::Ignored;
use crate::convergence::removal::{self, Removal};
use crate::convergence::{Followers, Memory, keep_open_secrets, own_part};
use crate::declaration::{Attribute, Body, Operation, Resource, When};
use crate::exchange::Exchange;
use crate::resource::plan::replacement::is_already_stored;
use crate::resource::plan::write_only_versions;
use crate::resource::preserve::{before, unchanged};
use crate::resource::write::{self, FollowUp, Write, follow_ups};
use crate::resource::{RestResource, switches};
use crate::value::{is_zero, member, put};
use crate::wire;
use crate::wire::request::{Content, Decision, Phase, carries, explicit_null, kind};
use tfsdk::Value;

/// The requests of an update.
pub(crate) struct Requests {
    pub main: Option<&'static Operation>,
    pub follow_ups: Vec<FollowUp>,
}

impl Requests {
    pub(crate) fn operations(&self) -> impl Iterator<Item = &'static Operation> {
        let follow_ups = self.follow_ups.iter().map(|one| one.operation);
        self.main.into_iter().chain(follow_ups)
    }
}

/// One way to send a write, with its departures from the planned request.
pub(crate) struct Way {
    pub decision: Decision,
    pub adaptations: Vec<Adaptation>,
}

impl Way {
    pub(crate) fn new(decision: Decision, adaptations: impl Into<Vec<Adaptation>>) -> Self {
        Self {
            decision,
            adaptations: adaptations.into(),
        }
    }
}

/// The decision from which all requests of an update are built. It removes each argument that the plan returns to
/// the server's choice, leaves alone what belongs to others, and takes the server to have what it is known to have.
pub(crate) fn decide(resource: &RestResource, planned: Content<'_>, ignored: Ignored) -> Decision {
    let (attributes, memory) = (resource.declaration.attributes, resource.memory());
    let mut marked = planned.plan.clone();
    removal::mark(attributes, &memory, planned.prior, &mut marked);
    let mut plan = marked.clone();
    keep_open_secrets(attributes, planned.prior, &mut plan);
    let mut prior = planned.prior.clone();
    own_part(attributes, &memory, planned.plan, &mut prior);
    let objects = [planned.plan, planned.prior];
    for attribute in attributes {
        let [new, old] = objects.map(|object| member(object, attribute.name));
        if attribute.replaces
            && new != old
            && is_already_stored(resource.declaration, &memory, attribute.name, objects)
        {
            put(&mut prior, attribute.name, new.clone());
        }
    }
    let mut decision = Decision::between(attributes, planned, plan, prior, ignored);
    decision.record_removals(planned.plan, &marked);
    decision.spares_secrets = resource.options.has_exact_writes;
    for secret in write_only_versions::removed_secrets(resource, planned) {
        if !decision.is_ignored(secret) {
            decision.clear(secret, explicit_null());
        }
    }
    decision
}

/// Adds the values that an earlier request may have changed, although the state does not show that.
/// Returns whether there are any.
pub(crate) fn add_unconfirmed(resource: &RestResource, decision: &mut Decision) -> bool {
    let mut values = unconfirmed::unconfirmed(resource, decision);
    values.retain(|value| value.can_be_sent && !decision.is_ignored(&value.address));
    for value in &values {
        decision.doubt(&value.address);
    }
    !values.is_empty()
}

/// The operations that carry a change. A `then` without attributes in its body follows every main request.
pub(crate) fn update_requests(resource: &RestResource, decision: &Decision) -> Requests {
    let declaration = resource.declaration;
    let changes = Vec::from_iter(switches::without_switched(resource, decision).changes());
    let is_key = |attribute: &Attribute| wire::identity(declaration).contains(&attribute.name);
    let is_in_parameter = |operation: &Operation, attribute: &Attribute| {
        write::is_parameter(declaration, operation, &[attribute])
            && (!is_key(attribute) || write::sets_by_parameter(declaration, operation, attribute))
    };
    let update = declaration.binding.update.as_ref();
    let main = update.filter(|update| {
        changes.iter().any(|attribute| {
            carries(update, attribute, Phase::Update) || is_in_parameter(update, attribute)
        })
    });
    let mut follow_ups = Vec::new();
    for operation in follow_ups::follow_ups(resource, When::Update) {
        let set =
            Vec::from_iter(write::set_by(declaration, operation).map(|attribute| attribute.name));
        let mut taken = changes.clone();
        taken.retain(|attribute| {
            set.contains(&attribute.name)
                && unchanged::has_changed_part(resource, operation, attribute, decision)
                || is_in_parameter(operation, attribute)
        });
        if !taken.is_empty() || main.is_some() && set.is_empty() {
            // A new key holds once the request that has it is accepted.
            let has_body = kind(operation) != Body::None;
            taken.retain(|attribute| {
                has_body || !is_key(attribute) || is_in_parameter(operation, attribute)
            });
            let names = taken.iter().map(|attribute| attribute.name).collect();
            follow_ups.push(FollowUp { operation, names });
        }
    }
    let has_others = main.is_some() || !follow_ups.is_empty();
    switches::add_switches(resource, decision.content(), has_others, &mut follow_ups);
    Requests { main, follow_ups }
}

/// The values for path, query and header parameters: the prior identity, and otherwise the plan.
pub(crate) fn update_arguments(declaration: &'static Resource, content: Content<'_>) -> Value {
    let mut arguments = content.prior.clone();
    let identity = wire::identity(declaration);
    for attribute in declaration.attributes {
        let planned = content.plan.attribute(attribute.name);
        let planned = planned.filter(|value| !value.is_unknown());
        if let Some(planned) = planned.filter(|_| !identity.contains(&attribute.name)) {
            put(&mut arguments, attribute.name, planned.clone());
        }
    }
    arguments
}

/// The ways to send a planned write, in the order in which they are tried. Documents rarely say how a value is
/// cleared, or whether the server needs the values that it has chosen itself.
pub(crate) fn ways_to_send(write: Write<'_>) -> Vec<Way> {
    let declaration = write.resource.declaration;
    let (update, content) = (write.operation, write.decision.content());
    let (attributes, memory) = (declaration.attributes, write.resource.memory());
    let Way {
        decision: mut completed,
        mut adaptations,
    } = with_servers_values(write, &memory);
    unchanged::spare_unchanged(write, &mut completed);
    let plan = completed.content().plan;
    let removal = removal_by(declaration, update, &memory, content.prior);
    let mut first = completed.clearing(removal.first(plan));
    if update.mask.is_some() {
        keep_changes(&completed, &mut first);
    }
    if memory.has_values() {
        let documented =
            removal_by(declaration, update, &Memory::default(), content.prior).first(plan);
        if differs_in_body(update, &first, &documented) {
            adaptations.push(Adaptation::ObservedDefault);
        }
    }
    let other_removals = removal.after_rejection(plan).into_iter();
    let clearing = |how| Way::new(completed.clearing(how), [Adaptation::ClearRejected]);
    let mut ways = Vec::from_iter(other_removals.map(clearing));
    let zeros = removal::echoed_zeros(attributes, first.content());
    if kind(update) == Body::Full && !zeros.is_empty() {
        let mut without_zeros = first.clone();
        for name in zeros {
            without_zeros.omit(name);
        }
        ways.push(Way::new(without_zeros, [Adaptation::DropZeros]));
    }
    let followers = followers(declaration, &memory, content);
    if followers.names().next().is_some() {
        // The server may require the slug.
        let mut with_slugs = first.clone();
        with_slugs.send_slugs(&followers);
        ways.push(Way::new(with_slugs, [Adaptation::ResendDerived]));
    }
    // Another attempt must change this request, and not another of the same update.
    ways.retain(|way| {
        let differs = |attribute: &Attribute| {
            member(way.decision.content().plan, attribute.name)
                != member(first.content().plan, attribute.name)
        };
        write::in_body(declaration, update).any(differs)
    });
    let unsparing = first.unsparing();
    if unsparing.sent_by(update) != first.sent_by(update)
        || unsparing.secrets_sent_by(update) != first.secrets_sent_by(update)
    {
        ways.push(Way::new(unsparing, [Adaptation::AllArguments]));
    }
    ways.insert(0, Way::new(first, adaptations));
    ways
}

/// The decision with the unconfigured values that the server has filled in, and that a request must not erase.
fn with_servers_values(write: Write<'_>, memory: &Memory) -> Way {
    let (update, content) = (write.operation, write.decision.content());
    let mut way = Way::new(write.decision.clone(), []);
    if memory.has_values() {
        way.decision.keep_filled(memory, content.prior);
        if differs_in_body(update, &way.decision, content.plan) {
            way.adaptations.push(Adaptation::KeepFilled);
        }
    }
    way.decision.send_versions(content.prior);
    if memory.blanks_omitted() && write.exchange.is_main(update) {
        let repeated = unchanged_to_repeat(write, way.decision.content());
        if !repeated.is_empty() && kind(update) != Body::Full {
            way.adaptations.push(Adaptation::RepeatUnchanged);
        }
        for name in repeated {
            way.decision.resend(name);
        }
        if kind(update) == Body::Changed {
            repeat_theirs(write.resource, write.exchange, content, &mut way.decision);
        }
    }
    way
}

/// Sends the unconfigured values that someone else has set since the plan, for a server that resets what a body omits.
pub(crate) fn repeat_theirs(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    content: Content<'_>,
    decision: &mut Decision,
) {
    let theirs = exchange.concurrent_changes().unconfigured().cloned();
    let Some(theirs) = theirs else {
        return;
    };
    let before = before::before_writes(resource, exchange);
    for name in theirs.names() {
        let [config, plan, prior, found] =
            [content.config, content.plan, content.prior, &before.state]
                .map(|object| member(object, name));
        if config.is_null() && plan == prior && !found.is_null() {
            decision.undo_reset(name, found.clone());
            decision.doubt(name);
        }
    }
}

/// The unchanged attributes for a server that has reset omitted ones before. That record may be wrong, so a
/// configured value that someone else has changed is left out. If the server does reset it, a repair follows.
fn unchanged_to_repeat(write: Write<'_>, content: Content<'_>) -> Vec<&'static str> {
    let before = before::before_writes(write.resource, write.exchange);
    let mut names = attributes_to_resend(write.resource.declaration, content, true);
    names.retain(|name| {
        let is_contested = before.has_drifted(name) && !member(content.config, name).is_null();
        !is_contested && member(content.plan, name) == member(content.prior, name)
    });
    names
}

/// The attributes that a partial update repeats for a server that needs the whole object.
pub(crate) fn attributes_to_resend(
    declaration: &'static Resource,
    content: Content<'_>,
    blanks_omitted: bool,
) -> Vec<&'static str> {
    let identity = wire::identity(declaration);
    let resent = declaration.attributes.iter().filter(|one| {
        let has_value =
            !member(content.config, one.name).is_null() || !is_zero(member(content.plan, one.name));
        one.is_argument()
            && has_value
            && !one.replaces
            && (one.returned || blanks_omitted)
            && !identity.contains(&one.name)
    });
    resent.map(|one| one.name).collect()
}

pub(crate) fn followers<'a>(
    declaration: &'static Resource,
    memory: &'a Memory,
    content: Content<'a>,
) -> Followers<'a> {
    let objects = [content.config, content.prior];
    Followers::of(declaration.attributes, memory, objects)
}

pub(crate) fn removal_by<'a>(
    declaration: &'static Resource,
    update: &'a Operation,
    memory: &'a Memory,
    prior: &'a Value,
) -> Removal<'a> {
    Removal {
        attributes: declaration.attributes,
        update,
        memory,
        prior,
    }
}

/// Sends a removed argument also if it had the value that clears it, such as `false`. The update mask could otherwise be
/// empty, which some APIs take to mean every property.
fn keep_changes(planned: &Decision, attempt: &mut Decision) {
    for attribute in planned.changes() {
        if !attempt.effect(attribute).is_change() {
            attempt.resend(attribute.name);
        }
    }
}

/// Whether the body of `update` has another value under `decision` than `plan` has.
fn differs_in_body(update: &Operation, decision: &Decision, plan: &Value) -> bool {
    let decided = decision.content().plan;
    let differs = |name: &&str| member(decided, name) != member(plan, name);
    decided != plan && decision.sent_by(update).iter().any(differs)
}
