//! Waits after a create, an update or a delete (a *step*), as the resource's `waits` declare.
//!
//! ```text
//! POST /drinks  -> 202, Location: /tasks/9
//! GET /tasks/9  -> {"done": false}, …, {"done": true}            first the asynchronous operations
//! GET /drinks/7 -> {"status": "brewing"}, …, {"status": "ready"}  then the object's own status
//! ```
//!
//! [`Underway`] has the step and the URLs of its operations. If Terraform is interrupted, it is saved in the private
//! state. A wait's `sign` says what it watches. A parameter called `known` is a state whose ids address the object.
//!
//! | Question | Module |
//! | --- | --- |
//! | Which asynchronous operations has a request started? | `operations` |
//! | When have they ended? | `polling` |
//! | Which ids do their results give the object? | `results` |
//! | When is the object's own status final? | `status` |
//! | What does a create or an update leave in the state when its wait fails or is interrupted? | `steps` |
//! | What does the next run do with a saved wait? | `saved` |
//! | What does a delete wait for? | `deletion` |
//! | When is a deleted object gone, if no wait is declared? | `lingering`, `deletion_status` |
//! | How long are reads retried while replicas lag? | `consistency` |
//! | Is a write refused only because the API does not see a new object yet? | `references` |

pub(crate) mod consistency;
pub(crate) mod deletion;
mod deletion_status;
pub(crate) mod lingering;
mod operations;
mod polling;
pub(crate) mod references;
pub(crate) mod results;
pub(crate) mod saved;
mod status;
pub(crate) mod steps;

pub(super) use operations::{is_identified_by_operation, underway};
pub(super) use polling::wait_for_operations;

use super::{RestResource, identity};
use crate::declaration::{Resource, Step, Wait};
use crate::exchange::Exchange;
use crate::exchange::poll::WaitFailure;
use crate::private_state::Underway;
use crate::wire::response::Decoded;
use status::StatusWait;
use tfsdk::Value;
use tfsdk::value::json::Json;

/// The `before` of [`wait`] for a new object, and for a wait that an earlier request has started.
pub(super) const NO_EARLIER_STATE: &Value = &Value::Null;

/// What a successful wait has seen.
#[derive(Debug, Default)]
pub(crate) struct Done {
    /// The object as last read, if the wait read it.
    pub object: Option<Decoded>,
    /// The results of the finished operations: each is the object, its URL or its id.
    pub results: Vec<Json>,
    /// The last response of each operation.
    pub finished: Vec<Json>,
    /// Whether an operation has disappeared before it reported its end. Servers forget finished tasks, so that is no error.
    pub presumed: bool,
}

/// Waits for all of `underway`. `before` is the object's state before the step: after a delete, a failed status that
/// the object had already is no error.
pub(super) async fn wait(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    underway: &Underway,
    known: &Value,
    before: &Value,
) -> Result<Done, WaitFailure> {
    let (declaration, step) = (resource.declaration, underway.step);
    let mut known = known.clone();
    let mut done = wait_for_operations(resource, exchange, underway, &known).await?;
    results::take_ids(declaration, exchange, &mut known, &done.results);
    // Without an id the object cannot be polled. The caller searches for it, or reports an error.
    if underway.has_operations() && !identity::is_complete(declaration, &known) {
        return Ok(done);
    }
    // `Retry-After` delays only the first poll. If there were operations, that poll was theirs.
    let mut retry_after = if underway.has_operations() {
        None
    } else {
        underway.retry_after
    };
    for (_, wait) in waits(declaration, step).filter(|(_, wait)| !wait.is_of_operation()) {
        let status_wait = StatusWait::new(wait, step, before);
        done.object = status_wait
            .poll(resource, exchange, &known, retry_after.take())
            .await?;
    }
    Ok(done)
}

/// Whether the declaration or the response names something to wait for.
pub(super) fn is_waited_for(declaration: &'static Resource, underway: &Underway) -> bool {
    let mut waits = waits(declaration, underway.step);
    underway.has_operations() || waits.any(|(_, wait)| !wait.is_of_operation())
}

/// The declared waits after `step`, each with its index in the declaration.
fn waits(
    declaration: &'static Resource,
    step: Step,
) -> impl Iterator<Item = (usize, &'static Wait)> + use<> {
    let binding = declaration.binding;
    // Without an update operation, follow-up requests change the object, and the waits of the create apply.
    let fallback_step = match step {
        Step::Update if binding.update.is_none() => Step::Create,
        step => step,
    };
    let waits = binding.waits.iter().enumerate();
    waits.filter(move |(_, wait)| wait.is_after(step) || wait.is_after(fallback_step))
}
