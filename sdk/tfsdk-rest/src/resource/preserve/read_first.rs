//! Reads the object before an update, and records what someone else has changed since the plan. Without that read, their
//! change would look like one that the server has made in the update.
//!
//! | Attribute | Prior state | Read | Recorded as |
//! | --- | --- | --- | --- |
//! | `owner`, not configured | `"ann"` | `"bob"` | *Unconfigured*: the requests keep `"bob"` |
//! | `color`, which the plan removes | `"red"` | `"blue"` | *Contested*: `"blue"` is not learned as the server's default |
//!
//! Otherwise, if the server ignored that removal, the `"blue"` in its response would look like its default.
//!
//! A partial update with `If-Match` is *guarded*: it fails after any such change, and so needs no read.

use super::contested::{is_left_to_server, record_contested};
use super::reads::{self, Awaited};
use super::{before, unchanged, unmanaged};
use crate::convergence::Theirs;
use crate::declaration::{Body, IfMatch};
use crate::exchange::further_reads;
use crate::failure::Failure;
use crate::resource::state::settle;
use crate::resource::write::Write;
use crate::value::{at, member, put};
use crate::wire::request::{Decision, View, kind};
use tfsdk::Value;

/// Reads the object once before `write`, the first request of an update. A failed read stops only a write whose body
/// is built from it.
pub(crate) async fn read_first(write: Write<'_>) -> Result<(), Failure> {
    let exchange = write.exchange;
    if is_guarded(write) {
        exchange.concurrent_changes().mark_guarded();
    }
    // This reads only if the body must send unmanaged properties back. `read_baseline` reads otherwise.
    unmanaged::read_before_write(write).await?;
    // A guarded update needs no read to notice the changes of others, but its body may still be built from one.
    if !needs_hidden_parts(write) && is_guarded(write) {
        return Ok(());
    }
    read_baseline(write).await;
    let was_tried = exchange.pre_read().was_tried();
    let has_failed = was_tried && exchange.pre_read().baseline().is_none();
    // The update goes on, and `side_effects::unchecked` warns that it may have removed the elements of others.
    if has_failed && replaces_collection(write) {
        exchange.concurrent_changes().mark_unread();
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

/// Reads the object, unless that has been tried or `write` will do it. Ignores a failure.
pub(crate) async fn read_baseline(write: Write<'_>) {
    let was_tried = write.exchange.pre_read().was_tried();
    if was_tried || reads_with_each_attempt(write) {
        return;
    }
    // A read that lags is repeated only if the body is built from it. A mere comparison is not worth that wait.
    // `read_fresh` retries while the revision is older than the state's. `read_caught_up` reads once, and applies the
    // edits of this run that the read lacks.
    let found = if needs_hidden_parts(write) {
        Box::pin(reads::read_fresh(write, Awaited::Revision)).await
    } else {
        reads::read_caught_up(write).await
    };
    if let Ok(Some(read)) = found {
        write.exchange.mask_secrets_of(&read.value);
        note_changes_of_others(write, &read.value);
    }
}

/// Whether the body must send back a part of a value that the mapping's `from` expression hides from the state, such as
/// each member's `role` if the attribute has only their names.
fn needs_hidden_parts(write: Write<'_>) -> bool {
    write
        .exchange
        .may_lose_hidden_parts(write.operation, write.decision)
}

/// Whether each attempt reads the object itself: for an element, an echo, or a shared collection (`own: listed`).
fn reads_with_each_attempt(write: Write<'_>) -> bool {
    let declaration = write.resource.declaration;
    declaration.binding.element.is_some()
        || kind(write.operation) == Body::Echo
        || unchanged::sends_shared_collection(write)
}

/// Whether `write` is a partial update with a version, in the body or as an ETag.
fn is_guarded(write: Write<'_>) -> bool {
    let has_version = match write.operation.if_match {
        None => false,
        Some(IfMatch::Field(name)) => !at(write.decision.content().prior, name).is_null(),
        Some(_) => write.resource.private.etag().is_some(),
    };
    has_version && View::of(write.operation) != View::Whole
}

/// Whether `write` would remove the elements that someone has added to a collection since the plan.
fn replaces_collection(write: Write<'_>) -> bool {
    let replaced = write.decision.replaced_by(write.operation);
    replaced
        .iter()
        .any(|attribute| attribute.kind.element().is_some())
}

/// Compares `stored`, which was read for `write`, with the prior state. Only the first read of an RPC is compared.
pub(crate) fn note_changes_of_others(write: Write<'_>, stored: &Value) {
    let (resource, exchange, decision) = (write.resource, write.exchange, write.decision);
    let (attributes, content) = (resource.declaration.attributes, decision.content());
    // `None` if there is no prior state, or if an earlier read has been compared with it.
    let Some(prior) = exchange.concurrent_changes().take_unchecked_prior() else {
        return;
    };
    // After a write, the server itself may have made the changes.
    if exchange.ledger().has_written() {
        return;
    }
    exchange.mask_secrets_of(stored);
    // The old values of a read that lags are no changes of others.
    if before::predates_state(resource.declaration, exchange, stored) {
        return;
    }
    let mut refreshed = settle::refreshed(resource, &prior, stored.clone());
    // The main read lacks the attributes of further reads, which does not mean that someone has cleared them.
    for name in further_reads::of(resource.declaration).flat_map(further_reads::supplied) {
        if member(&refreshed, name).is_null() {
            put(&mut refreshed, name, member(&prior, name).clone());
        }
    }
    let left_to_server = attributes
        .iter()
        .filter(|attribute| is_left_to_server(attribute, content.plan, Some(content.prior)));
    record_contested(exchange, left_to_server, &prior, refreshed.clone());
    let is_ignored = |address: &str| decision.is_ignored(address);
    let unconfigured = Theirs::find(attributes, content.config, &prior, refreshed, is_ignored);
    if let Some(changes) = unconfigured {
        exchange.concurrent_changes().record_unconfigured(changes);
    }
}

/// The decision of `write`, with the unconfigured values of others in place of the planned ones.
pub(crate) fn keeping_changes_of_others(write: Write<'_>) -> Decision {
    let mut decision = write.decision.clone();
    if let Some(changes) = write.exchange.concurrent_changes().unconfigured() {
        decision.keep_theirs(changes);
    }
    decision
}
