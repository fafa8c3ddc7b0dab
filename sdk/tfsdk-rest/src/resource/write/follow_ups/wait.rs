//! Waits after an accepted request that is not the main one of its step.
//!
//! | The request belongs to | Waits for |
//! | --- | --- |
//! | A create or an update | The task in its response, such as `{"job": 7}`, and then the status that ends an update |
//! | A delete | Only that task, since the object may be gone |

use crate::declaration::{Resource, Step};
use crate::exchange::poll::WaitFailure;
use crate::exchange::{Accepted, Exchange};
use crate::private_state::Underway;
use crate::resource::{RestResource, waiting};
use tfsdk::Value;

/// Waits as the table above says. `step` is the RPC to which the `accepted` request belongs.
pub(crate) async fn await_follow_up(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    step: Step,
    accepted: &Accepted,
    known: &Value,
) -> Result<(), WaitFailure> {
    let underway = started_by(resource.declaration, step, exchange, accepted, known);
    await_started(resource, exchange, underway, known).await
}

/// The asynchronous operations (tasks) that the `accepted` request has started. The mapping declares waits for each
/// step, and none for a follow-up, so those of the `step` say where the response has the task.
pub(super) fn started_by(
    declaration: &'static Resource,
    step: Step,
    exchange: &Exchange<'_>,
    accepted: &Accepted,
    known: &Value,
) -> Underway {
    let as_declared_for = |step| waiting::underway(declaration, step, exchange, accepted, known);
    let mut underway = as_declared_for(step);
    if step == Step::Create && !underway.has_operations() {
        // A synchronous create declares no task, but its follow-up may return one as an update does.
        underway.operations = as_declared_for(Step::Update).operations;
    }
    underway
}

pub(super) async fn await_started(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    mut underway: Underway,
    known: &Value,
) -> Result<(), WaitFailure> {
    // After Ctrl-C, the next run resumes the wait of an update. No run resumes another wait, so that one uses a
    // `confirming` exchange, which goes on for a short grace period.
    let confirming = match underway.step {
        Step::Update => None,
        _ => Some(exchange.confirming()),
    };
    let exchange = confirming.as_deref().unwrap_or(exchange);
    if underway.step == Step::Delete {
        waiting::wait_for_operations(resource, exchange, &underway, known).await?;
    } else {
        // A follow-up is an update even after a create, so it ends with an update's status.
        underway.step = Step::Update;
        let no_earlier_state = &Value::Null;
        waiting::wait(resource, exchange, &underway, known, no_earlier_state).await?;
    }
    Ok(())
}
