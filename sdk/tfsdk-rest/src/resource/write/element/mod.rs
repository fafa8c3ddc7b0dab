//! Writes a resource that is one element of a list or map in a parent object: reads the parent, changes the element, and
//! writes the parent back. The other elements (*siblings*) and the parent's other properties are preserved.
//!
//! ```text
//! GET /firewalls/1  {"name": "a", "rules": [{"port": 22}]}
//! PUT /firewalls/1  {"name": "a", "rules": [{"port": 22}, {"port": 443}]}    creates the rule with the key 443
//! ```
//!
//! | Question | Module |
//! | --- | --- |
//! | Where is the collection, and which parent does the write start from? | `parent` |
//! | How is the element added, replaced or removed in that JSON? | `edit` |
//! | May the write erase a secret? | `secrets` |
//! | How does the next write of this run learn of the change, if its read lags? | `record` |
//! | What has the write done to the rest of the parent, and to the siblings? | `neighbours` |

mod edit;
pub(crate) mod neighbours;
mod parent;
mod record;
mod secrets;

use super::check;
use super::delayed::{self, Restarts};
use super::{Write, current};
use crate::client::observe::Adaptation;
use crate::client::watch::{Event, Watched};
use crate::declaration::Method;
use crate::exchange::{Guarded, Omission, Refusal, Reply};
use crate::failure::Failure;
use crate::resource::concurrency::shared_object;
use crate::resource::waiting::consistency;
use crate::value::entries;
use crate::wire::request::{Phase, is_merge_patch};
use edit::Edited;
use neighbours::ParentWrite;
use parent::{Collection, Parent};
use std::collections::BTreeSet;
use tfsdk::Value;
use tfsdk::value::json::Json;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Intent {
    /// Create or update the element.
    Put,
    Remove,
}

/// Sends the request or, if the resource is an element, applies `intent` to its parent.
pub(crate) async fn send_or_edit_parent(
    write: Write<'_>,
    intent: Intent,
) -> Result<Reply, Failure> {
    let binding = write.resource.declaration.binding;
    match (binding.element, &binding.read) {
        (None, _) => current::send_with_current(write).await,
        (Some(element), Some(read)) => {
            write_element(write, Collection { read, element }, intent).await
        }
        (Some(_), None) => Err(Failure::new(
            "The resource has no operation to read its parent object. This is a bug in the \
             provider; report it to the provider's maintainer.",
        )),
    }
}

/// Builds and checks the write of an element, and sends only its read. A create is checked only if it replaces an element:
/// the one with the state `replaced`, or else one with the same key. A stop in the apply would come after that was destroyed.
pub(crate) async fn rehearse(write: Write<'_>, replaced: &Value) -> Result<(), Failure> {
    let binding = write.resource.declaration.binding;
    let (Some(element), Some(read)) = (binding.element, &binding.read) else {
        return Ok(());
    };
    let reply = write.exchange.call(read, write.arguments, None).await?;
    let mut parent = Parent::from_reply(write, Collection { read, element }, reply)?;
    if write.decision.phase == Phase::Create {
        let arguments = if replaced.is_null() {
            write.arguments
        } else {
            replaced
        };
        let has_removed = remove_in_rehearsal(Write { arguments, ..write }, &mut parent)?;
        if !has_removed && replaced.is_null() {
            return Ok(());
        }
    }
    let is_repeat = false;
    let Edited::Parent(edited) = edit::apply(write, &parent, Intent::Put, is_repeat)? else {
        return Ok(());
    };
    let body = body_of(write, &parent, &edited, &BTreeSet::new());
    secrets::check_parent(write, &parent, &edited, &body)
}

/// Makes `parent` what a read will return once the element of `write` is destroyed. Returns whether it had that element.
fn remove_in_rehearsal(write: Write<'_>, parent: &mut Parent) -> Result<bool, Failure> {
    let may_exist = true;
    let Edited::Parent(edited) = edit::apply(write, parent, Intent::Remove, may_exist)? else {
        return Ok(false);
    };
    let [before, after] =
        [&parent.without_masks, &edited].map(|json| parent.collection.elements(json).len());
    parent.with_masks = secrets::without_own_element(parent, &edited);
    parent.without_masks = edited;
    Ok(after < before)
}

/// Reads, edits and writes the parent. Starts over from the read after a conflict (once), and after each rejection of
/// the parent's other properties.
async fn write_element(
    write: Write<'_>,
    collection: Collection,
    intent: Intent,
) -> Result<Reply, Failure> {
    let (resource, exchange) = (write.resource, write.exchange);
    let (operation, arguments) = (write.operation, write.arguments);
    let _turn = shared_object::take_turn(resource, exchange, arguments).await?;
    let mut pauses = consistency::read_retries(resource.declaration, exchange);
    let mut has_retried_conflict = false;
    // The parent's properties that the server has refused to take back.
    let mut omitted = BTreeSet::new();
    let mut restarts = Restarts::of(write);
    loop {
        let parent = match exchange.call(collection.read, arguments, None).await? {
            // Without its parent, the element is gone too.
            gone @ Reply::Gone(_) if intent == Intent::Remove => return Ok(gone),
            reply => Parent::from_reply(write, collection, reply)?,
        };
        let edited = match edit::apply(write, &parent, intent, restarts.is_doubtful)? {
            Edited::Parent(edited) => edited,
            Edited::ElementMissing(failure) => return Ok(Reply::Gone(failure)),
        };
        let body = body_of(write, &parent, &edited, &omitted);
        if intent == Intent::Put {
            check::check_changes_of_others(write)?;
        }
        secrets::check_parent(write, &parent, &edited, &body)?;
        let reply = match Box::pin(send_parent(write, &parent, &body)).await {
            Err(failure) if restarts.allow(&failure).await => {
                if !exchange.ledger().has_written() {
                    exchange.concurrent_changes().start_over();
                }
                continue;
            }
            Err(failure) => return restarts.conclude(Err(failure.without_restart())),
            Ok(reply) => reply,
        };
        match reply {
            Reply::Refused(failure, Refusal::Conflict | Refusal::Stale) => {
                // If the read lagged behind a write of this run, it had an old ETag too. Such a conflict is no sign of
                // another client, and does not use up the one retry.
                let awaits_read = parent.was_stale && pauses.pause().await;
                if !awaits_read {
                    if has_retried_conflict {
                        return Err(explain_second_conflict(failure, &parent));
                    }
                    has_retried_conflict = true;
                }
                exchange.adapt(Adaptation::NewVersion);
            }
            // The server may reject a property that was sent back, such as `id`. Only a `PATCH` may omit it.
            Reply::Refused(failure, Refusal::Other)
                if operation.method == Method::Patch && failure.is_invalid_request() =>
            {
                let mut others = collection.other_properties(&edited);
                let omission = Omission::after(failure.rejection(), exchange);
                others.retain(|name| !omitted.contains(name));
                let mut named = others.clone();
                named.retain(|name| {
                    failure.rejection().mentions(name) && omission.allows_top_level(name)
                });
                if named.is_empty() {
                    let others = Guarded::named(others, failure.rejection());
                    let reply = Reply::Refused(failure, Refusal::Other);
                    return restarts.conclude(Ok(super::rejection::with_body_advice(
                        write, reply, &others,
                    )));
                }
                omitted.extend(named);
                has_retried_conflict = false;
                exchange.adapt(Adaptation::DropNamedProperty);
            }
            Reply::Accepted(accepted) => {
                let returned = collection.parent_after_write(&accepted);
                let returned = returned.as_ref();

                record::record_edit(write, &parent, &edited, returned);
                let written = ParentWrite {
                    parent: &parent,
                    edited: &edited,
                };
                Box::pin(neighbours::note_losses(write, &written, returned)).await;
                return Ok(Reply::Accepted(accepted));
            }
            reply @ Reply::Refused(_, Refusal::Fault) => return Ok(reply),
            reply => return restarts.conclude(Ok(reply)),
        }
    }
}

/// The `edited` parent without the `omitted` properties. A merge patch also gets null for each removed key.
fn body_of(write: Write<'_>, parent: &Parent, edited: &Json, omitted: &BTreeSet<String>) -> Json {
    let mut body = edited.clone();
    parent.collection.place_moved_values(&mut body);
    if is_merge_patch(write.operation) {
        entries::mark_removed(&mut body, &parent.without_masks);
    }
    if let Json::Object(properties) = &mut body {
        properties.retain(|name, _| !omitted.contains(name));
    }
    body
}

/// Sends `body` with the parent's ETag as `If-Match`, unless that is weak (RFC 9110, 13.1.1). Fails if the parent changes
/// while the request waits for a retry.
async fn send_parent(write: Write<'_>, parent: &Parent, body: &Json) -> Result<Reply, Failure> {
    let mut request = write
        .exchange
        .request_for_parent(write.operation, write.arguments, body)?;
    request
        .headers
        .retain(|(name, _)| *name != http::header::IF_MATCH);
    if let Some(etag) = parent.read.response.etag()
        && etag.starts_with('"')
        && let Ok(value) = http::HeaderValue::from_bytes(etag.as_bytes())
    {
        request.headers.push((http::header::IF_MATCH, value));
    }
    let mut sending = Watched::new(write.exchange.send(&request));
    loop {
        let is_doubtful = match sending.next().await {
            Event::Finished(reply) => return reply,
            Event::Repeating { is_doubtful } => is_doubtful,
        };
        let current = neighbours::read_again(write, parent).await;
        if current.is_none_or(|current| current != parent.with_masks) {
            return Err(delayed::with_doubt(delayed::outdated(write), is_doubtful));
        }
    }
}

fn explain_second_conflict(failure: Failure, parent: &Parent) -> Failure {
    failure.and(&format!(
        "The provider tried twice to update the parent object {}, and another client changed it \
         each time.",
        parent.read.call.trim_start_matches("GET ")
    ))
}
