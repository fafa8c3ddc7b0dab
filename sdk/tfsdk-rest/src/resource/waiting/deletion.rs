//! The waits around a delete: before it, for an operation that blocks it, and after it, until the object is gone.
//!
//! ```text
//! DELETE /drinks/7 -> 409
//! GET /drinks/7    -> {"status": "brewing"}, …, {"status": "ready"}    `await_blocking_operation`
//! DELETE /drinks/7 -> 202
//! GET /drinks/7    -> {"status": "deleting"}, …, 404                   `wait_gone`
//! ```

use super::status::{StatusWait, status_of};
use super::{NO_EARLIER_STATE, settling};
use crate::declaration::{Resource, Sign, Step, Wait, until_gone};
use crate::exchange::Exchange;
use crate::exchange::poll::WaitFailure;
use crate::exchange::poll::verdict::{Verdict, as_listed};
use crate::failure::Failure;
use crate::private_state::Underway;
use crate::resource::{RestResource, read, waiting};
use tfsdk::Value;

pub(super) const INTERRUPTED: &str = "The deletion was accepted and is still in progress, but Terraform was \
    interrupted. The object stays in the state. Apply again to finish the deletion.";

pub(super) const STILL_THERE: &str = "The object stays in the state, because it may still exist, and the \
    next apply deletes it again.";

pub(crate) enum Unblocked {
    /// The blocking operation was a deletion.
    ObjectGone,
    MayRetry,
}

/// After a delete was refused with a conflict, waits for the object's status to be final. One such as `brewing` may
/// show an operation that someone else has started. An operation that has failed no longer blocks the delete either.
///
/// # Errors
/// `refusal`, if no operation is in progress.
pub(crate) async fn await_blocking_operation(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    prior: &Value,
    refusal: Failure,
) -> Result<Unblocked, Failure> {
    let declaration = resource.declaration;
    let mut waits = declaration.binding.waits.iter();
    let declared =
        waits.find(|wait| matches!(wait.sign, Sign::Attribute(_)) && !wait.done.is_empty());
    let is_judged = settling::applies(declaration, exchange) && declaration.binding.read.is_some();
    if declared.is_none() && !is_judged {
        return Err(refusal);
    }
    let Some(current) = read::fetch(declaration, exchange, prior).await? else {
        return Ok(Unblocked::ObjectGone);
    };
    let waited = match declared {
        Some(wait) => {
            let is_final =
                |status: String| !matches!(as_listed(wait, &status, None), Verdict::Unknown(_));
            if status_of(wait, &current.value).is_none_or(is_final) {
                return Err(refusal);
            }
            // As after a create, any final status ends this wait. After a delete, it would wait for the object to be gone.
            let status_wait = StatusWait::new(wait, Step::Create, NO_EARLIER_STATE);
            status_wait.poll(resource, exchange, prior, None).await
        }
        None => {
            let waited = settling::await_earlier_work(resource, exchange, &current.value, prior);
            Box::pin(waited).await.ok_or(refusal)?
        }
    };
    match waited {
        Ok(_) | Err(WaitFailure::Failed(..)) => Ok(Unblocked::MayRetry),
        // The status could not be read, perhaps because the blocking operation has deleted the object.
        Err(WaitFailure::Fault(failure)) => {
            match read::fetch(declaration, exchange, prior).await? {
                None => Ok(Unblocked::ObjectGone),
                Some(_) => Err(failure),
            }
        }
        Err(error) => Err(error.failure()),
    }
}

/// Whether an earlier attempt of a delete, whose response was lost, may have started the task that now blocks it.
pub(crate) fn may_meet_own_task(declaration: &Resource, refusal: &Failure) -> bool {
    let binding = declaration.binding;
    let may_take_time = !binding.waits.is_empty() || !binding.timeouts.is_empty();
    let is_busy = refusal.may_be_busy() && !refusal.is_in_use();
    may_take_time && is_busy && refusal.retry().is_doubtful && binding.read.is_some()
}

/// Waits until the object is gone, since the task of the lost delete is not known.
pub(crate) async fn await_lost_delete(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
    refusal: &Failure,
) -> Result<(), Failure> {
    static GONE: Wait = until_gone();
    let status_wait = StatusWait::new(&GONE, Step::Delete, known);
    let waited = status_wait.poll(resource, exchange, known, None).await;
    waited.map(drop).map_err(|error| {
        let cause = format!(
            "An earlier attempt may have started the deletion, and then {}",
            refusal.cause()
        );
        error.failure().and(&cause).and(STILL_THERE)
    })
}

/// Runs the waits after an accepted delete. Any error leaves the object in the state.
pub(crate) async fn wait_gone(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    underway: &Underway,
    prior: &Value,
) -> Result<(), Failure> {
    let failure = match waiting::wait(resource, exchange, underway, prior, prior).await {
        Ok(_) => return Ok(()),
        Err(WaitFailure::Stopped) => return Err(Failure::new(INTERRUPTED)),
        Err(error @ WaitFailure::Failed(..)) => error.failure(),
        Err(error) => error.failure().and("The deletion was accepted."),
    };
    Err(failure.and(STILL_THERE))
}
