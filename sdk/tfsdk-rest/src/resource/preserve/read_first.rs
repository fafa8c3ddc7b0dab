//! Reads the object before an update: to send back the properties that the update would erase, and to distinguish the
//! changes that someone else has made since the plan from those that the server makes in the update.

use super::before;
use super::unmanaged::{self, Awaited};
use crate::convergence::Theirs;
use crate::declaration::{Attribute, Body, IfMatch, Kind};
use crate::exchange::{Exchange, further_reads};
use crate::failure::Failure;
use crate::resource::RestResource;
use crate::resource::ownership::shared_collections;
use crate::resource::state::settle;
use crate::resource::write::Write;
use crate::value::{at, changed, is_empty_for, member, put};
use crate::wire::request::{Decision, View, kind};
use tfsdk::Value;

/// Reads the object once before `write`, the first request of an update. A failed read stops only a write whose body
/// is built from it.
pub(crate) async fn read_first(write: Write<'_>) -> Result<(), Failure> {
    if is_guarded(write) {
        write.exchange.concurrent_changes().mark_guarded();
    }
    unmanaged::read_before_write(write).await?;
    let is_converted = write
        .exchange
        .may_lose_hidden_parts(write.operation, write.decision);
    if is_converted || !is_guarded(write) {
        read_baseline(write).await;
        let was_tried = write.exchange.pre_read().was_tried();
        let has_failed = was_tried && write.exchange.pre_read().baseline().is_none();
        if has_failed && replaces_collection(write) {
            write.exchange.concurrent_changes().mark_unread();
        }
    }
    Ok(())
}

/// Reads the object that this RPC has created, before `write` updates it. `None` if that fails.
pub(crate) async fn read_new_object(write: Write<'_>) -> Option<Value> {
    unmanaged::read_before_write(write).await.ok()?;
    read_baseline(write).await;
    let read = write.exchange.pre_read().latest()?;
    Some(read.value.clone())
}

/// Reads the object as evidence and for what a `from` hides, unless that has been tried or `write` will do it.
pub(crate) async fn read_baseline(write: Write<'_>) {
    let was_tried = write.exchange.pre_read().was_tried();
    if was_tried || reads_with_each_attempt(write) {
        return;
    }
    let feeds_body = write
        .exchange
        .may_lose_hidden_parts(write.operation, write.decision);
    let found = match feeds_body {
        true => Box::pin(unmanaged::read_fresh(write, Awaited::Revision)).await,
        false => unmanaged::read_caught_up(write).await,
    };
    if let Ok(Some((current, _))) = found {
        write.exchange.mask_secrets_of(&current);
        note_changes_of_others(write, &current);
    }
}

fn reads_with_each_attempt(write: Write<'_>) -> bool {
    let declaration = write.resource.declaration;
    declaration.binding.element.is_some()
        || kind(write.operation) == Body::Echo
        || !shared_collections::shared_in(declaration, write.operation, write.decision).is_empty()
}

/// Whether `write` is partial, and fails unless the object is still as the plan found it.
fn is_guarded(write: Write<'_>) -> bool {
    let has_version = match write.operation.if_match {
        None => false,
        Some(IfMatch::Field(name)) => !at(write.decision.content().prior, name).is_null(),
        Some(_) => write.resource.private.etag().is_some(),
    };
    has_version && View::of(write.operation) != View::Whole
}

/// Records the unconfigured values that someone else has changed since the plan. `current` was read for `write`.
pub(crate) fn note_changes_of_others(write: Write<'_>, current: &Value) {
    let declaration = write.resource.declaration;
    let (exchange, decision) = (write.exchange, write.decision);
    let Some(prior) = exchange.concurrent_changes().take_unchecked_prior() else {
        return;
    };
    // After a write, the server itself may have changed them.
    if exchange.ledger().has_written() {
        return;
    }
    exchange.mask_secrets_of(current);
    if before::predates_state(declaration, exchange, current) {
        return;
    }
    let mut current = settle::refreshed(write.resource, &prior, current.clone());
    // The read may lack these without anyone having cleared them.
    for name in further_reads::of(declaration).flat_map(further_reads::supplied) {
        if member(&current, name).is_null() {
            put(&mut current, name, member(&prior, name).clone());
        }
    }
    // Their values must not be learned as the server's defaults.
    let sides = [decision.content().plan, decision.content().prior];
    let attributes = declaration.attributes.iter();
    let open = attributes.filter(|attribute| leaves_to_server(attribute, sides, true));
    record_contested(exchange, open, &prior, current.clone());
    let objects = [decision.content().config, &prior];
    let is_ignored = |address: &str| decision.is_ignored(address);
    if let Some(theirs) = Theirs::find(declaration.attributes, objects, current, is_ignored) {
        exchange.concurrent_changes().record_unconfigured(theirs);
    }
}

/// The decision of `write` with those values in place of the planned ones.
pub(crate) fn keeping_changes_of_others(write: Write<'_>) -> Decision {
    let mut decision = write.decision.clone();
    if let Some(theirs) = write.exchange.concurrent_changes().unconfigured() {
        decision.keep_theirs(theirs);
    }
    decision
}

/// Records which of `attributes` someone else has changed since the plan. `current` was read before their
/// own requests.
pub(crate) fn mark_contested(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    attributes: impl IntoIterator<Item = &'static Attribute>,
    prior: &Value,
    current: Value,
) {
    let attributes = Vec::from_iter(attributes);
    for attribute in &attributes {
        let value = member(&current, attribute.name).clone();
        exchange
            .concurrent_changes()
            .record_late_read(attribute.name, value);
    }
    record_contested(
        exchange,
        attributes,
        prior,
        settle::refreshed(resource, prior, current),
    );
}

/// Whether `write` would remove the elements that someone has added to a collection since the plan.
fn replaces_collection(write: Write<'_>) -> bool {
    let replaced = write.decision.replaced_by(write.operation);
    replaced
        .iter()
        .any(|attribute| attribute.kind.element().is_some())
}

/// `current` is the state that a refresh would give now.
fn record_contested(
    exchange: &Exchange<'_>,
    attributes: impl IntoIterator<Item = &'static Attribute>,
    prior: &Value,
    current: Value,
) {
    let contested = attributes.into_iter().filter(|attribute| {
        let [current, prior] = [&current, prior].map(|object| member(object, attribute.name));
        !is_empty_for(attribute, current) && changed(attribute, current, prior)
    });
    let names = contested.map(|attribute| attribute.name).collect();
    exchange
        .concurrent_changes()
        .record_contested(names, current);
}

/// Whether the plan removes the value of `attribute` or of a member, or sets an object without all its members.
fn leaves_to_server(attribute: &Attribute, objects: [&Value; 2], has_existed: bool) -> bool {
    let [plan, prior] = objects.map(|object| member(object, attribute.name));
    attribute.is_argument()
        && attribute.returned
        && match (attribute.kind, plan) {
            (Kind::Object(members), Value::Object(_)) => members
                .iter()
                .any(|one| leaves_to_server(one, [plan, prior], !prior.is_null())),
            _ if attribute.is_form() => false,
            _ if !has_existed => plan.is_null() || plan.is_unknown(),
            _ => plan.is_null() && !prior.is_null(),
        }
}
