//! Sends one attempt of an update, by one of three routes: the resource is an `element` of a parent, the body is built
//! from the decision alone, or it is an *echo* (`body: echo` in the mapping). An echo is a read-modify-write: the
//! object as the API returns it, with the planned changes applied.
//!
//! ```text
//! plan         name = "a" -> "b"
//! GET /pets/1  {"name": "a", "owner": "ann", "token": "****"}
//! PUT /pets/1  {"name": "b", "owner": "ann"}                    a mask is never sent back
//! ```

use super::echo_decision::decision_for_echo;
use super::element::{self, Intent};
use super::{Write, current};
use crate::declaration::{Body, Operation};
use crate::exchange::{Accepted, Reply, further_reads};
use crate::failure::Failure;
use crate::resource::concurrency::etag::explain_version_conflict;
use crate::resource::concurrency::shared_object;
use crate::resource::members::in_parent;
use crate::resource::ownership::shared_collections;
use crate::resource::preserve::reads::unread;
use crate::resource::preserve::{before, masks, read_first, unchanged};
use crate::resource::waiting::consistency;
use crate::value::pointer;
use crate::wire::request::{Decision, kind};
use crate::wire::response;
use tfsdk::value::json::Json;

/// Sends the update, after reading the values that it must send back unchanged.
pub(crate) async fn send_update_once(write: Write<'_>) -> Result<Reply, Failure> {
    let binding = write.resource.declaration.binding;
    let decision_with_foreign_elements = with_foreign_elements(write).await?;
    let write = write.with(
        decision_with_foreign_elements
            .as_ref()
            .unwrap_or(write.decision),
    );
    if binding.element.is_some() {
        return element::send_or_edit_parent(write, Intent::Put).await;
    }
    match (kind(write.operation), &binding.read) {
        (Body::Echo, Some(read)) => read_and_echo(write, read).await,
        _ => {
            let mut decision = read_first::keeping_changes_of_others(write);
            // A JSON Patch may need a read, so that it can change `/tags/a` without replacing all of `/tags`.
            unchanged::narrow_json_patch(write, &mut decision).await;
            // If an expression of the mapping names `$current`, this reads the object for it first.
            let no_echo = None;
            let reply = current::send_with_current(write.with(&decision), no_echo).await?;
            Ok(explain_version_conflict(reply, write.operation))
        }
    }
}

/// The decision with the elements that others have added to shared collections (`own: listed`), which takes a read.
/// `None` if `write` sends no such collection.
async fn with_foreign_elements(write: Write<'_>) -> Result<Option<Decision>, Failure> {
    // Keep the ETag from the plan: this read may find a newer version, on which the body is not based.
    let planned_etag = write.resource.private.etag();
    let decision = shared_collections::decision_with_foreign_elements(write).await;
    if planned_etag.is_some() {
        write.resource.private.get().etag = planned_etag;
    }
    decision
}

/// Reads the object, again while it has an older revision than the state or lacks a member, and echoes it.
async fn read_and_echo(write: Write<'_>, read: &'static Operation) -> Result<Reply, Failure> {
    let (declaration, exchange) = (write.resource.declaration, write.exchange);
    let mut retries = consistency::read_retries(declaration, exchange);
    let object = loop {
        let accepted = match exchange.call(read, write.arguments, None).await? {
            gone @ Reply::Gone(_) => return Ok(gone),
            reply => reply.accepted().map_err(unread)?,
        };
        let object = object_in_response(write, read, &accepted)?;
        let stored = response::decode(declaration.attributes, &object, "").value;
        if before::awaits_newer_read(declaration, exchange, &stored, &mut retries).await {
            continue;
        }
        if !lacks_members(write, &object) || !retries.pause().await {
            break object;
        }
    };
    echo(write, object).await
}

/// Whether an echo of `object` would delete an element under `members` that the plan keeps.
fn lacks_members(write: Write<'_>, object: &Json) -> bool {
    let declaration = write.resource.declaration;
    let mut lists = in_parent::lists_in_update(declaration);
    for name in further_reads::of(declaration).flat_map(further_reads::supplied) {
        lists.retain(|list| list.attribute.name != *name);
    }
    if lists.is_empty() {
        return false;
    }
    // An expression may convert the elements' keys.
    let converted = write.exchange.after_hooks(object).ok().flatten();
    let object = converted.as_ref().unwrap_or(object);
    let stored = response::decode(declaration.attributes, object, "").value;
    in_parent::lacks_elements(write, &stored)
}

fn object_in_response(
    write: Write<'_>,
    read: &'static Operation,
    accepted: &Accepted,
) -> Result<Json, Failure> {
    let json = write
        .exchange
        .json(read, accepted, write.resource.declaration.attributes)?;
    match json
        .as_ref()
        .and_then(|json| response::unwrap(json, read.unwraps))
    {
        Some(object @ Json::Object(_)) => Ok(object.clone()),
        _ => Err(Failure::new(format!(
            "{} returned no object, and the provider needs the current object to build the \
             update. Nothing was changed. Report this to the provider's maintainer.",
            accepted.call
        ))),
    }
}

/// Sends `object` back with the changes.
async fn echo(write: Write<'_>, mut object: Json) -> Result<Reply, Failure> {
    let (resource, exchange) = (write.resource, write.exchange);
    let attributes = resource.declaration.attributes;
    // The read may lag behind what other resources of this run have written to the object.
    exchange.catch_up(&shared_object::recent_edits(write), &mut object);
    exchange.note_json_before_write(&object)?;
    // The hooks and expressions for responses convert the object, and those for requests will convert the body back.
    let converted = exchange.writable(&object)?;
    let object = shared_object::without_secrets_of_elements(write, converted);
    let stored = response::decode(attributes, &object, "").value;
    // This hides secrets in messages and logs. The `masks` below are the server's own, such as `****`.
    exchange.mask_secrets_of(&stored);
    read_first::note_changes_of_others(write, &stored);

    let decision = decision_for_echo(write);
    let masks = masks::of_read(write.with(&decision), &stored);
    let mut body = masks::unmasked(exchange, &masks, &object);
    // A list under `members` is changed by requests of its own, so the body must keep its current elements.
    for list in in_parent::lists_in_update(resource.declaration) {
        let elements = in_parent::list_to_send_back(resource, exchange, &decision, &list, &object);
        if let Some(elements) = elements {
            body.insert(&pointer::of_attribute(list.attribute), elements);
        }
    }
    let reply = current::send_with_current(write.with(&decision), Some(&body)).await?;
    Ok(explain_version_conflict(reply, write.operation))
}
