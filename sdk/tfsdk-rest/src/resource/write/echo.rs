//! Sends one attempt of an update, by one of three routes: the resource is an `element` of a parent, the body is built
//! from the decision alone, or it is an *echo* (`body: echo` in the mapping). An echo is a read-modify-write: the
//! object as the API returns it, with the planned changes applied.
//!
//! ```text
//! plan         name = "a" -> "b"
//! GET /pets/1  {"name": "a", "owner": "ann"}
//! PUT /pets/1  {"name": "b", "owner": "ann"}
//! ```

use super::element::{self, Intent};
use super::{Write, current};
use crate::declaration::{Body, Operation};
use crate::exchange::{Accepted, Reply, further_reads};
use crate::failure::{Failure, UNUSABLE_RESPONSE};
use crate::resource::concurrency::etag::explain_version_conflict;
use crate::resource::concurrency::shared_object;
use crate::resource::members::in_parent;
use crate::resource::ownership::shared_collections;
use crate::resource::preserve::reads::{WITHOUT_MEMBER, unread};
use crate::resource::preserve::{before, masks, read_first, unchanged};
use crate::resource::read::is_no_object;
use crate::resource::waiting::consistency;
use crate::value::pointer;
use crate::wire::request::{Decision, Phase, kind};
use crate::wire::response;
use tfsdk::value::json::Json;

/// What the body of one attempt is built from.
pub(crate) enum Prepared {
    /// `echoed` is the object as just read, for an echo.
    Body {
        decision: Box<Decision>,
        echoed: Option<Json>,
    },
    /// The read has not found the object.
    Gone(Reply),
}

/// Sends an update or the first write of a singleton, after reading the values that it must send back unchanged.
pub(crate) async fn send_update_once(write: Write<'_>) -> Result<Reply, Failure> {
    if write.resource.declaration.binding.element.is_some() {
        let decision = with_foreign_elements(write).await?;
        let write = write.with(decision.as_ref().unwrap_or(write.decision));
        return element::send_or_edit_parent(write, Intent::Put).await;
    }
    match prepare(write).await? {
        Prepared::Body { decision, echoed } => {
            let reply = current::send_checked(write.with(&decision), echoed.as_ref()).await?;
            Ok(explain_version_conflict(reply, write.operation))
        }
        Prepared::Gone(reply) => Ok(reply),
    }
}

/// Adds to the decision of `write` what belongs to others.
pub(crate) async fn prepare(write: Write<'_>) -> Result<Prepared, Failure> {
    // Settings that were never written may not exist yet.
    let is_new =
        write.decision.phase == Phase::Create && write.exchange.pre_read().baseline().is_none();
    if is_new {
        return Ok(Prepared::Body {
            decision: Box::new(write.decision.clone()),
            echoed: None,
        });
    }
    let with_foreign = with_foreign_elements(write).await?;
    if with_foreign.is_none() && unchanged::sends_shared_collection(write) {
        return Box::pin(current::unfound(write)).await.map(Prepared::Gone);
    }
    let write = write.with(with_foreign.as_ref().unwrap_or(write.decision));
    if let (Body::Echo, Some(read)) = (
        kind(write.operation),
        &write.resource.declaration.binding.read,
    ) {
        return read_to_echo(write, read).await;
    }
    let mut decision = read_first::keeping_changes_of_others(write);
    // A JSON Patch may need a read, so that it can change `/tags/a` without replacing all of `/tags`.
    unchanged::narrow_json_patch(write, &mut decision).await;
    Ok(Prepared::Body {
        decision: Box::new(decision),
        echoed: None,
    })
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

/// Reads the object, again while it has an older revision than the state or lacks a member.
async fn read_to_echo(write: Write<'_>, read: &'static Operation) -> Result<Prepared, Failure> {
    let (declaration, exchange) = (write.resource.declaration, write.exchange);
    let mut retries = consistency::read_retries(declaration, exchange);
    let object = loop {
        let accepted = match exchange.call(read, write.arguments, None).await? {
            gone @ Reply::Gone(_) => return Ok(Prepared::Gone(gone)),
            reply => reply.accepted().map_err(unread)?,
        };
        let object = object_in_response(write, read, &accepted)?;
        let converted = exchange.after_hooks(&object).ok().flatten();
        let shown = response::decode(
            declaration.attributes,
            converted.as_ref().unwrap_or(&object),
            "",
        );
        if is_no_object(declaration, exchange, write.arguments, &shown) {
            return Err(unread(exchange.error_in_success(&accepted, "the object")));
        }
        let stored = response::decode(declaration.attributes, &object, "").value;
        if before::awaits_newer_read(declaration, exchange, &stored, &mut retries).await? {
            continue;
        }
        if !lacks_members(write, &object) {
            break object;
        }
        if !retries.pause().await {
            return Err(before::lagging(declaration, WITHOUT_MEMBER));
        }
    };
    echo(write, object)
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
        ))
        .introduced_by(UNUSABLE_RESPONSE)),
    }
}

/// Prepares `object` to be sent back.
fn echo(write: Write<'_>, mut object: Json) -> Result<Prepared, Failure> {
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

    let decision = read_first::keeping_changes_of_others(write);
    let mut masks = masks::of_read(write.with(&decision), &stored);
    masks.is_echo = true;
    let mut body = masks.strip(&object);
    // A list under `members` is changed by requests of its own, so the body must keep its current elements.
    for list in in_parent::lists_in_update(resource.declaration) {
        let elements = in_parent::list_to_send_back(resource, &decision, &list, &object);
        if let Some(elements) = elements {
            body.insert(&pointer::of_attribute(list.attribute), elements);
        }
    }
    Ok(Prepared::Body {
        decision: Box::new(decision),
        echoed: Some(body),
    })
}
