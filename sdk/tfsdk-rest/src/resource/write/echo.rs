//! Sends one attempt of an update. With a [`Body::Echo`], that is a read-modify-write: the body is the object as the
//! API returns it, with the planned changes applied.

use super::element::{self, Intent};
use super::{Write, current};
use crate::declaration::Resource;
use crate::declaration::{Body, Kind, Operation};
use crate::exchange::{Accepted, Exchange, Reply};
use crate::failure::Failure;
use crate::resource::concurrency::etag::explain_version_conflict;
use crate::resource::concurrency::shared_object;
use crate::resource::members::{self, in_parent};
use crate::resource::ownership::shared_collections;
use crate::resource::preserve::unmanaged::{self, unread};
use crate::resource::preserve::{before, read_first, unchanged};
use crate::resource::state::settle;
use crate::resource::waiting::consistency;
use crate::value::{at, changed, pointer};
use crate::wire;
use crate::wire::request::{Decision, Effect, Masks, address, kind};
use crate::wire::response;
use tfsdk::Value;
use tfsdk::value::json::Json;

/// Sends the update, after reading the values that it must send back unchanged.
pub(crate) async fn send_update_once(write: Write<'_>) -> Result<Reply, Failure> {
    let resource = write.resource;
    let declaration = resource.declaration;
    let (exchange, update, arguments) = (write.exchange, write.operation, write.arguments);
    // Keep the ETag from the plan: this read may find a newer version, on which the body is not based.
    let planned = resource.private.etag();
    let completed = shared_collections::with_foreign(write).await;
    if planned.is_some() {
        resource.private.get().etag = planned;
    }
    let completed = completed?;
    let write = write.with(completed.as_ref().unwrap_or(write.decision));
    if declaration.binding.element.is_some() {
        return element::send_as(write, Intent::Put).await;
    }
    let read = match (kind(update), &declaration.binding.read) {
        (Body::Echo, Some(read)) => read,
        _ => {
            let mut decision = read_first::keeping_changes_of_others(write);
            unchanged::narrow_json_patch(write, &mut decision).await;
            let reply = current::send_onto(write.with(&decision), None).await?;
            return Ok(explain_version_conflict(reply, update));
        }
    };
    let attributes = declaration.attributes;
    let mut retries = consistency::read_retries(declaration, exchange);
    let mut current = loop {
        let accepted = match exchange.call(read, arguments, None).await? {
            gone @ Reply::Gone(_) => return Ok(gone),
            reply => reply.accepted().map_err(unread)?,
        };
        let current = object_to_echo(declaration, exchange, read, &accepted)?;
        let stored = response::decode(attributes, &current, "").value;
        if !before::awaits_newer_read(declaration, exchange, &stored, &mut retries).await {
            break current;
        }
    };
    exchange.catch_up(&shared_object::recent_edits(write), &mut current);
    exchange.note_json_before_write(&current)?;
    let current = exchange.writable(&current)?;
    let current = &shared_object::without_secrets_of_elements(write, current);
    let stored = response::decode(attributes, current, "").value;
    exchange.mask_secrets_of(&stored);
    read_first::note_changes_of_others(write, &stored);
    let decision = decision_for_echo(write);
    let masks = Masks::of(attributes, decision.content(), &stored);
    let mut echoed = unmanaged::unmasked(exchange, &masks, current);
    for list in in_parent::lists_in_update(declaration) {
        if let Some(elements) =
            in_parent::list_to_send_back(resource, exchange, &decision, &list, current)
        {
            echoed.insert(&pointer::of_attribute(list.attribute), elements);
        }
    }
    let reply = current::send_onto(write.with(&decision), Some(&echoed)).await?;
    Ok(explain_version_conflict(reply, update))
}

fn object_to_echo(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    read: &'static Operation,
    accepted: &Accepted,
) -> Result<Json, Failure> {
    let json = exchange.json(read, accepted, declaration.attributes)?;
    let current = json
        .as_ref()
        .and_then(|json| response::unwrap(json, read.unwraps));
    let Some(current @ Json::Object(_)) = current else {
        return Err(Failure::new(format!(
            "{} returned no object, and the provider needs the current object to build the \
             update. Nothing was changed. Report this to the provider's maintainer.",
            accepted.call
        )));
    };
    Ok(current.clone())
}

/// The decision for a body that starts from the last read. It sets the configured values in which that read differs,
/// because reads lag.
pub(super) fn decision_for_echo(write: Write<'_>) -> Decision {
    let declaration = write.resource.declaration;
    let mut decision = read_first::keeping_changes_of_others(write);
    let state = write.exchange.concurrent_changes().prior().clone();
    let read = write.exchange.pre_read().latest();
    let (Some(read), false) = (read, state.is_null()) else {
        return decision;
    };
    let current = settle::refreshed(write.resource, &state, read.value.clone());
    let (config, identity) = (decision.content().config, wire::identity(declaration));
    let mut outdated = Vec::new();
    decision.walk(&mut |attribute, chain, step| {
        if matches!(attribute.kind, Kind::Object(_)) {
            return true;
        }
        let address = address(chain);
        let is_own = !at(config, &address).is_null()
            && !decision.is_ignored(&address)
            && !identity.contains(&address.as_str())
            && !shared_collections::is_shared(declaration, chain[0])
            && !members::has_members(declaration, chain[0]);
        let differs = |known| changed(attribute, known, at(&current, &address));
        if is_own
            && step.effect(attribute) == Effect::Keep
            && differs(step.wanted)
            && differs(at(&state, &address))
        {
            outdated.push(address);
        }
        false
    });
    for address in &outdated {
        decision.assume(address, Value::Null);
    }
    decision
}
