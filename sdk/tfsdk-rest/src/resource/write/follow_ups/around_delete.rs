//! Sends the requests that the mapping declares before and after a delete.
//!
//! | When | Example | If it fails |
//! | --- | --- | --- |
//! | `before_delete` | `POST /disks/1/detach` | The object is not deleted |
//! | `delete` | `DELETE /trash/1` | The others are still sent, and the next apply repeats all |
//!
//! `known` is the prior state with the object's ids, and fills the URLs. `content` has the values for the bodies.

use super::{follow_ups, requests_around};
use crate::declaration::{Method, Step, When};
use crate::exchange::poll::WaitFailure;
use crate::exchange::{Exchange, Reply};
use crate::failure::Failure;
use crate::resource::switches::{self, Switching};
use crate::resource::waiting::await_follow_up;
use crate::resource::write::{self, Write, acceptance, current, reported_error};
use crate::resource::{RestResource, read};
use crate::wire::request::Content;
use tfsdk::Value;

/// Sends the requests that precede a delete. Returns the prior state with the values that switches have set, such as
/// `state = "stopped"` after `POST /servers/1/stop`.
pub(crate) async fn before_delete(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
    content: Content<'_>,
) -> Result<Value, Failure> {
    let decision = write::decision(resource.declaration, content);
    let mut switching = Switching::new(resource, exchange, &decision);
    for operation in requests_around(resource.declaration, When::BeforeDelete) {
        let write = Write::new(resource, exchange, operation, known, &decision);
        let outcome = match switches::switch_of(resource, operation) {
            Some(switch) => switching.prepare_delete(switch, &mut known.clone()).await,
            None => send_and_wait(write, When::BeforeDelete).await,
        };
        outcome.map_err(|failure| {
            failure.and(
                "This request must succeed before the deletion, so the object was not deleted.",
            )
        })?;
    }
    let mut state = content.prior.clone();
    switching.keep_in(&mut state);
    Ok(state)
}

/// Sends all requests that follow a delete, and returns the first failure.
pub(crate) async fn after_delete(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
    content: Content<'_>,
) -> Result<(), Failure> {
    let mut outcome = Ok(());
    for operation in follow_ups(resource, When::Delete) {
        let decision = write::decision(resource.declaration, content);
        let write = Write::new(resource, exchange, operation, known, &decision);
        let sent = send_and_wait(write, When::Delete).await;
        outcome = outcome.and(sent);
    }
    resource.private.get().is_half_deleted = outcome.is_err();
    outcome.map_err(|failure| {
        failure.and(
            "The object was deleted, but this follow-up request failed. The resource stays in the state, so that the \
             next apply sends it again. If you complete that step yourself, run `terraform state rm`.",
        )
    })
}

async fn send_and_wait(write: Write<'_>, when: When) -> Result<(), Failure> {
    let (resource, exchange, known) = (write.resource, write.exchange, write.arguments);
    let mut reply = current::send_with_current(write).await?;
    if !may_be_refused(write, when) {
        // A 200 with an error in its body is a refusal, unless reads of the object have that error too. No read can
        // show that such a request was applied.
        let is_applied = |_: &Value| false;
        reply = Box::pin(reported_error::refusal_unless(
            resource, exchange, known, reply, is_applied,
        ))
        .await;
    }
    let reply = Ok(reply);
    let has_more_batches = false;
    acceptance::record_write(write, &reply, has_more_batches);
    let accepted = match reply? {
        Reply::Gone(_) if is_404_success(write, when) => return Ok(()),
        Reply::Gone(failure) => return fail_unless_object_is_gone(write, failure).await,
        reply => reply.accepted()?,
    };
    let waited = await_follow_up(resource, exchange, Step::Delete, &accepted, known);
    waited.await.map_err(WaitFailure::failure)
}

/// `exact_writes: false` lets a request before the delete fail with a 404, or with an error in a 200.
fn may_be_refused(write: Write<'_>, when: When) -> bool {
    when == When::BeforeDelete && write.resource.declaration.binding.has_inexact_writes
}

/// Whether a 404 means that nothing is left to do. It does after the delete, for a `DELETE` request, and if the mapping
/// lists the request's `gone` statuses.
///
/// With such a list, a response is `Reply::Gone` only if the list has it, as `gone: [404]` has the 404.
fn is_404_success(write: Write<'_>, when: When) -> bool {
    may_be_refused(write, when)
        || when == When::Delete
        || write.operation.method == Method::Delete
        || !write.operation.gone.is_empty()
}

/// Judges any other 404 by a read. That of `POST /disks/1/backup` may be about the backup's vault and not about the
/// disk, which must then not be deleted without its backup.
async fn fail_unless_object_is_gone(write: Write<'_>, failure: Failure) -> Result<(), Failure> {
    let read = read::fetch_main(write.resource.declaration, write.exchange, write.arguments);
    match Box::pin(read).await? {
        None => Ok(()),
        Some(_) => Err(failure.for_maintainer(
            "if this response means that nothing is left to do, add 404 to the request's `gone` in the \
             mapping.",
        )),
    }
}
