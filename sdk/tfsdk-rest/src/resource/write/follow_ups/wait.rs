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

/// The asynchronous operations that the `accepted` request has started.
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
        // If the create itself returns no task, only the waits of an update say where a response has one.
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
    // Only an update can resume its wait in the next run. Any other goes on for a moment after Ctrl-C.
    let confirming = match underway.step {
        Step::Update => None,
        _ => Some(exchange.confirming()),
    };
    let exchange = confirming.as_deref().unwrap_or(exchange);
    if underway.step == Step::Delete {
        waiting::wait_for_operations(resource, exchange, &underway, known).await?;
    } else {
        underway.step = Step::Update;
        waiting::wait(resource, exchange, &underway, known, &Value::Null).await?;
    }
    Ok(())
}
