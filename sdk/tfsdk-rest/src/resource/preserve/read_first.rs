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
//! A request that replaces more than the plan changes is not sent without that read.

use super::contested::{is_left_to_server, record_contested};
use super::reads::{self, Awaited};
use super::{before, unchanged, unmanaged};
use crate::convergence::Theirs;
use crate::declaration::{Attribute, Body, Kind};
use crate::exchange::{Retries, further_reads};
use crate::failure::{Failure, Stop};
use crate::resource::state::settle;
use crate::resource::wrappers::default_values::IgnoredEntries;
use crate::resource::write::{Write, check};
use crate::value::{member, put};
use crate::wire::request::{Decision, Phase, View, kind};
use tfsdk::Value;

/// Reads the object once before `write`, the first request of an update. Fails if `write` replaces values, and the read fails
/// or finds nothing.
pub(crate) async fn read_first(write: Write<'_>) -> Result<(), Failure> {
    let exchange = write.exchange;
    // Reads may not find an object that was just created.
    let mut retries = Retries::new(exchange, Some(exchange.patience().unwrap_or_default()));
    loop {
        // This reads only if the body must send unmanaged properties back. `read_baseline` reads otherwise.
        unmanaged::read_before_write(write).await?;
        let read = read_baseline(write).await;
        if !replaces_values(write) {
            return Ok(());
        }
        read?;
        let (was_tried, can_read) = (
            exchange.pre_read().was_tried(),
            write.resource.declaration.binding.read.is_some(),
        );
        let is_missing = was_tried && can_read && exchange.pre_read().latest().is_none();
        // Settings that were never written may not exist yet.
        if !is_missing || write.decision.phase == Phase::Create {
            return Ok(());
        }
        if !retries.pause().await {
            let failure = check::unsent(write, "the read before it did not find the object");
            return Err(failure.stopping(Stop::StaleRead).or_advise(
                "If the object no longer exists, plan and apply again to recreate it.",
            ));
        }
        exchange.pre_read().start_over();
    }
}

/// Like `read_first`, for a write that has waited since.
pub(crate) async fn read_again(write: Write<'_>) -> Result<(), Failure> {
    write.exchange.pre_read().start_over();
    if !write.exchange.ledger().has_written() {
        write.exchange.concurrent_changes().start_over();
    }
    read_first(write).await
}

/// Reads the object that this RPC has created, before `write` updates it. `None` if that fails.
pub(crate) async fn read_new_object(write: Write<'_>) -> Option<Value> {
    unmanaged::read_before_write(write).await.ok()?;
    read_baseline(write).await.ok()?;
    let read = write.exchange.pre_read().latest()?;
    Some(read.value.clone())
}

/// Reads the object, unless that has been tried or `write` will do it.
pub(crate) async fn read_baseline(write: Write<'_>) -> Result<(), Failure> {
    let was_tried = write.exchange.pre_read().was_tried();
    if was_tried || reads_with_each_attempt(write) {
        return Ok(());
    }
    // A read that lags is repeated only if the write relies on it. A mere comparison is not worth that wait.
    // `read_fresh` retries while the revision is older than the state's. `read_caught_up` reads once, and applies the
    // edits of this run that the read lacks.
    let found = if replaces_values(write) {
        Box::pin(reads::read_fresh(write, Awaited::Revision)).await
    } else {
        reads::read_caught_up(write).await
    };
    if let Some(read) = found? {
        write.exchange.mask_secrets_of(&read.value);
        note_changes_of_others(write, &read.value);
    }
    Ok(())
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

/// Whether `write` overwrites more than the values that the plan changes, such as the elements that others have added.
pub(crate) fn replaces_values(write: Write<'_>) -> bool {
    let (declaration, operation) = (write.resource.declaration, write.operation);
    let has_unchanged = |attribute: &&Attribute| {
        let is_needed = !attribute.is_shown()
            || attribute.replaces
            || operation.always.contains(&attribute.name);
        !is_needed && !write.decision.effect(attribute).is_change()
    };
    let has_parts = |attribute: &&Attribute| match View::of(operation) {
        View::Merge => is_list(attribute) || attribute.kind.has(is_list),
        _ => attribute.kind.element().is_some(),
    };
    let replaced = write.decision.replaced_by(operation);
    kind(operation) == Body::Echo
        || declaration.binding.element.is_some()
        || unmanaged::may_erase_unmanaged(write)
        || needs_hidden_parts(write)
        || replaced
            .iter()
            .any(|one| has_unchanged(one) || has_parts(one))
}

fn is_list(attribute: &Attribute) -> bool {
    matches!(attribute.kind, Kind::List(_) | Kind::Set(_))
}

/// Compares `stored`, which was read for `write`, with the prior state. Only the first read of an RPC is compared.
pub(crate) fn note_changes_of_others(write: Write<'_>, stored: &Value) {
    let (resource, exchange, decision) = (write.resource, write.exchange, write.decision);
    let (attributes, content) = (resource.declaration.attributes, decision.content());
    exchange.concurrent_changes().set_newest(stored);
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
    record_contested(exchange, left_to_server, &prior, &refreshed);
    let is_ignored = |address: &str| decision.is_ignored(address);
    let unconfigured = Theirs::find(attributes, content.config, &prior, refreshed, is_ignored);
    if let Some(changes) = unconfigured {
        exchange.concurrent_changes().record_unconfigured(changes);
    }
}

/// The decision of `write`, with the unconfigured values and the ignored entries of others in place of the planned ones.
pub(crate) fn keeping_changes_of_others(write: Write<'_>) -> Decision {
    let mut decision = write.decision.clone();
    if let Some(changes) = write.exchange.concurrent_changes().unconfigured() {
        decision.keep_theirs(changes);
    }
    let newest = write.exchange.concurrent_changes().newest().clone();
    let content = write.decision.content();
    let ignored = IgnoredEntries::of(write.resource, content.plan, content.prior).shown_by(&newest);
    if !ignored.is_empty() {
        for object in decision.sides_mut() {
            ignored.copy(&newest, object);
        }
    }
    decision
}
