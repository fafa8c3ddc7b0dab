//! Sends updates and deletes with optimistic concurrency. The *version* is an ETag for `If-Match`, or a property such as
//! `revision` in the body. If the server rejects it, a read decides what happens:
//!
//! | The read shows | Result |
//! | --- | --- |
//! | A new version, and the arguments are as before or as planned | The write is repeated with that version |
//! | A new version, and someone else has changed `note` | An error that names `note` |
//! | The same version | The rejection had another cause, and stands |
//! | The planned changes, after an attempt whose response was lost | The write has succeeded |
//!
//! | Question | Module |
//! | --- | --- |
//! | Which ETag does the first attempt have? | `tag` |
//! | Has someone else changed an argument, or was the write applied? | `drift` |

mod drift;
mod tag;

pub(crate) use drift::{changed_by_others, is_applied};
pub(crate) use tag::renew_etag;

use crate::client::observe::Adaptation;
use crate::declaration::{IfMatch, Operation};
use crate::exchange::{Accepted, Refusal, Reply};
use crate::failure::Failure;
use crate::resource::preserve::unmanaged;
use crate::resource::read::Lookup;
use crate::resource::write::element::{self, Intent};
use crate::resource::write::{Write, echo};
use crate::value::at;
use crate::wire::response::Response;
use std::borrow::Cow;
use tfsdk::Value;

/// Parallel writes to an object's children can move its version several times in a row.
const MAX_RETRIES: usize = 5;

/// The outcome of reading the object after a rejected write.
enum Recovery {
    /// Only the version has changed. Holds the current object.
    Retry(Value),
    /// Nothing is left to do: the write was applied, or the object to delete is gone.
    Done(Reply),
    Failed(Failure),
}

/// Sends a write. Repeats it, up to [`MAX_RETRIES`] times, if it is rejected only because the version has changed.
pub(crate) async fn send_write(write: Write<'_>) -> Result<Reply, Failure> {
    tag::prepare(write).await?;
    let mut decision = Cow::Borrowed(write.decision);
    for _ in 0..MAX_RETRIES {
        let write = write.with(&decision);
        let (failure, refusal) = match send_once(write).await? {
            Reply::Refused(failure, refusal) => (failure, refusal),
            reply => return Ok(reply),
        };
        let sent_etag = write.resource.private.etag();
        let current = match Box::pin(recover(write, failure, refusal)).await {
            Recovery::Retry(current) => current,
            Recovery::Done(reply) => return Ok(reply),
            Recovery::Failed(failure) => {
                // Restore the ETag: the state lacks the changes of the newer version that was just read.
                write.resource.private.get().etag = sent_etag;
                return Ok(Reply::Refused(failure, refusal));
            }
        };
        write.exchange.adapt(Adaptation::NewVersion);
        write.exchange.concurrent_changes().set_newest(&current);
        // The unmanaged properties that the body sends back are as old as the rejected version.
        if write.exchange.pre_read().is_current() && !is_delete(write) {
            write.exchange.pre_read().expire();
            Box::pin(unmanaged::read_before_write(write)).await?;
        }
        // The read has stored a new ETag by itself. A version in the body comes from the decision.
        if let Some(IfMatch::Field(name)) = write.operation.if_match {
            decision.to_mut().assume(name, at(&current, name).clone());
        }
    }
    Box::pin(send_once(write.with(&decision))).await
}

/// Whether the request has a version, in its body or as an ETag.
pub(crate) fn is_conditional(write: Write<'_>) -> bool {
    match write.operation.if_match {
        None => false,
        Some(IfMatch::Field(name)) => !at(write.decision.content().prior, name).is_null(),
        Some(_) => write.resource.private.etag().is_some(),
    }
}

async fn send_once(write: Write<'_>) -> Result<Reply, Failure> {
    if is_delete(write) {
        element::send_or_edit_parent(write, Intent::Remove).await
    } else {
        echo::send_update_once(write).await
    }
}

fn is_delete(write: Write<'_>) -> bool {
    let delete = write.resource.declaration.binding.delete.as_ref();
    delete.is_some_and(|delete| std::ptr::eq(delete, write.operation))
}

/// Reads the object after a rejection, to see whether the write was applied after all or can be retried.
async fn recover(write: Write<'_>, failure: Failure, refusal: Refusal) -> Recovery {
    let (resource, exchange) = (write.resource, write.exchange);
    let (operation, arguments) = (write.operation, write.arguments);
    let content = write.decision.content();
    let may_be_stale = may_be_about_version(operation, &failure, refusal);
    // The client may have retried a request whose response was lost. If the first one was applied, the retry fails on
    // `If-Match`, or on a JSON Patch `remove` or `test`.
    let may_be_applied =
        !is_delete(write) && failure.retry().is_doubtful && refusal != Refusal::Fault;
    let can_read_help = may_be_stale || may_be_applied;
    if !can_read_help || resource.declaration.binding.read.is_none() {
        return Recovery::Failed(failure);
    }
    let sent_etag = resource.private.etag();
    let current = match drift::look_up(resource.declaration, exchange, arguments).await {
        Ok(Lookup::Found(current)) => current.value,
        Ok(absent) if is_delete(write) => {
            return Recovery::Done(Reply::Gone(failure.with_not_found(absent.not_found())));
        }
        Ok(_) => return Recovery::Failed(failure),
        Err(error) => {
            let sentence = format!("Reading the object again failed: {}", error.cause());
            return Recovery::Failed(failure.and(&sentence));
        }
    };
    if may_be_applied && is_applied(resource, operation, content, &current) {
        return Recovery::Done(no_content(operation));
    }
    if !may_be_stale || !has_new_version(write, &current, sent_etag) {
        return Recovery::Failed(failure);
    }
    match drift::describe_changes_of_others(resource, content, &current) {
        Some(changes) => Recovery::Failed(failure.and(&changes)),
        None => Recovery::Retry(current),
    }
}

fn may_be_about_version(operation: &Operation, failure: &Failure, refusal: Refusal) -> bool {
    let is_conflict = matches!(refusal, Refusal::Stale | Refusal::Conflict);
    match operation.if_match {
        None => false,
        Some(IfMatch::Field(_)) => is_conflict,
        // Not every server rejects an old ETag with 412.
        Some(_) => is_conflict || failure.is_invalid_request(),
    }
}

/// Whether the object has another version than the rejected request had. The read of `current` has put its ETag into
/// the private state.
fn has_new_version(write: Write<'_>, current: &Value, sent_etag: Option<String>) -> bool {
    if let Some(IfMatch::Field(name)) = write.operation.if_match {
        let version = at(current, name);
        return !version.is_null() && version != at(write.decision.content().prior, name);
    }
    let etag = write.resource.private.etag();
    etag.is_some() && etag != sent_etag
}

/// Stands in for the lost response of an applied write.
fn no_content(operation: &Operation) -> Reply {
    Reply::Accepted(Box::new(Accepted {
        path: String::new(),
        response: Response {
            status: 204,
            ..Response::default()
        },
        call: format!("the update of {}", operation.path),
    }))
}

/// Adds an explanation to a conflict if the request body contained a version.
pub(crate) fn explain_version_conflict(reply: Reply, operation: &Operation) -> Reply {
    let Some(IfMatch::Field(name)) = operation.if_match else {
        return reply;
    };
    let Reply::Refused(failure, refusal @ (Refusal::Conflict | Refusal::Stale)) = reply else {
        return reply;
    };
    let failure = failure.advise(&format!(
        "The update applies only to the version that Terraform last read (`{name}`), so \
         nothing was overwritten. If the object has changed since, run `terraform plan` \
         to review the changes, then apply again."
    ));
    Reply::Refused(failure, refusal)
}

#[cfg(test)]
mod tests;
