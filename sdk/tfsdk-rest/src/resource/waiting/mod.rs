//! Waits after a create, an update or a delete (a *step*), as the resource's `waits` declare or its status shows.
//!
//! ```text
//! POST /drinks  -> 202, Location: /tasks/9
//! GET /tasks/9  -> {"done": false}, …, {"done": true}            first the tasks
//! GET /drinks/7 -> {"status": "brewing"}, …, {"status": "ready"}  then the object's own status
//! ```
//!
//! [`Underway`] has the step and its tasks. It is in the private state until the outcome is
//! known. A wait's `sign` says what it watches. A parameter called `known` is a state whose ids address the object.
//!
//! | Question | Module |
//! | --- | --- |
//! | Which tasks has a request started, and when have they ended? | `tasks` |
//! | Which ids do their results give the object? | `results` |
//! | What does the object's own status say about a write or a delete? | `own_status` |
//! | How is it polled, by a declared wait or without one? | `status`, `settling` |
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
pub(crate) mod own_status;
pub(crate) mod references;
pub(crate) mod results;
pub(crate) mod saved;
pub(crate) mod settling;
mod status;
pub(crate) mod steps;
mod tasks;

pub(super) use tasks::{is_identified_by_task, underway, underway_after_follow_up};

use super::{RestResource, identity, read};
use crate::declaration::{Binding, Resource, Step, Wait};
use crate::exchange::poll::find::is_unannounced;
use crate::exchange::poll::{Finished, WaitFailure};
use crate::exchange::{Accepted, Exchange};
use crate::failure::{Failure, Warning};
use crate::private_state::Underway;
use crate::wire::response::{Decoded, Deletion};
use status::StatusWait;
use tfsdk::{Diagnostics, Value};

/// The `before` of [`wait`] for a new object, and for a wait that an earlier request has started.
pub(super) const NO_EARLIER_STATE: &Value = &Value::Null;

/// What a successful wait has seen.
#[derive(Debug, Default)]
pub(crate) struct Done {
    /// The object as last read, if the wait read it.
    pub object: Option<Decoded>,
    pub tasks: Finished,
}

/// Waits for all of `underway`, which stays in the private state if the write may still go on. `before` is the object's
/// state before the step: after a delete, a failed status that the object had already is no error.
pub(super) async fn wait(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    underway: &Underway,
    known: &Value,
    before: &Value,
) -> Result<Done, WaitFailure> {
    let has_status_wait = polls_object(resource.declaration, exchange, underway)
        || judges_status(resource.declaration, exchange, underway);
    if underway.tasks.is_empty() && underway.unknown.is_none() && !has_status_wait {
        return Ok(Done::default());
    }
    let mut underway = underway.clone();
    let waited = Box::pin(wait_in_turn(
        resource,
        exchange,
        &mut underway,
        known,
        before,
    ))
    .await;
    let may_go_on = match &waited {
        Ok(_) | Err(WaitFailure::Failed(..)) => false,
        Err(WaitFailure::Stopped) => true,
        // An object whose status is stuck must not hold up each later plan.
        Err(WaitFailure::Late(_) | WaitFailure::Fault(_)) => {
            !underway.tasks.is_empty() || underway.is_follow_up
        }
    };
    if !may_go_on {
        saved::clear(resource);
    }
    waited
}

async fn wait_in_turn(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    underway: &mut Underway,
    known: &Value,
    before: &Value,
) -> Result<Done, WaitFailure> {
    let declaration = resource.declaration;
    let tasks = tasks::wait_for_tasks(resource, exchange, underway, known).await?;
    let mut known = known.clone();
    results::take_ids(declaration, exchange, &mut known, &tasks.results);
    let mut done = Done {
        object: None,
        tasks,
    };
    // Without an id the object cannot be polled. The caller searches for it, or reports an error.
    if underway.has_tasks() && !identity::is_complete(declaration, &known) {
        return Ok(done);
    }
    if let Some(unknown) = underway.unknown.take() {
        settle_unknown(resource, exchange, underway, &known, unknown)
            .await
            .map_err(WaitFailure::Fault)?;
    }
    underway.has_finished = underway.has_tasks();
    underway.tasks.clear();
    if judges_status(declaration, exchange, underway) {
        done.object = Box::pin(settling::await_settled(
            resource, exchange, underway, &known,
        ))
        .await?;
    }
    for wait in status_waits(declaration, exchange.is_strict(), underway) {
        saved::save(resource, underway);
        let status_wait = StatusWait::new(wait, underway.step, before);
        done.object = status_wait
            .poll(resource, exchange, &known, underway.retry_after.take())
            .await?;
    }
    Ok(done)
}

/// Looks for other evidence of a task's outcome. Without any, `unknown` is an error, or a warning without the safeguard.
async fn settle_unknown(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    underway: &Underway,
    known: &Value,
    unknown: Failure,
) -> Result<(), Failure> {
    let (declaration, binding) = (resource.declaration, resource.declaration.binding);
    // An object whose update has failed may be as ready as it was before.
    let changes_existence = underway.is_main(Step::Create) || underway.is_main(Step::Delete);
    if changes_existence && polls_object(declaration, exchange, underway) {
        return Ok(());
    }
    if underway.is_main(Step::Delete) && binding.read.is_some() {
        // `lingering` then waits for a deletion that the object shows.
        if underway.tasks.is_empty() {
            let shown =
                Box::pin(deletion_status::read_deletion(declaration, exchange, known)).await?;
            if shown != Some(Deletion::Unmarked) {
                return Ok(());
            }
        }
        let is_gone = read::fetch(declaration, exchange, known).await?.is_none()
            || Box::pin(consistency::vanishes(declaration, exchange, known)).await;
        if is_gone {
            return Ok(());
        }
        if !underway
            .tasks
            .iter()
            .all(|task| is_unannounced(binding.waits, task))
        {
            return Err(unknown.and("The API still returns the object."));
        }
    }
    if exchange.is_strict() {
        return Err(unknown);
    }
    *resource.unknown_outcome.lock() = Some(unknown);
    Ok(())
}

/// Ends an RPC that has gone on after an unknown outcome.
pub(super) fn warn_of_unknown(resource: &RestResource, diagnostics: &mut Diagnostics) {
    if let Some(unknown) = resource.unknown_outcome.lock().take() {
        let summary = format!(
            "An operation on {} may not have succeeded",
            resource.declaration.type_name
        );
        Warning::Waived.report(summary, unknown.to_string(), diagnostics);
    }
}

/// Waits after an accepted request that is not the main one of `step`.
pub(super) async fn await_follow_up(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    step: Step,
    accepted: &Accepted,
    known: &Value,
) -> Result<(), WaitFailure> {
    let underway = underway_after_follow_up(resource, step, exchange, accepted, known);
    await_started(resource, exchange, &underway, known).await
}

/// After Ctrl-C, the polls of a create or a delete go on for a grace period, since an error there costs more.
pub(super) async fn await_started(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    underway: &Underway,
    known: &Value,
) -> Result<(), WaitFailure> {
    let confirming = (underway.step != Step::Update).then(|| exchange.confirming());
    let exchange = confirming.as_deref().unwrap_or(exchange);
    wait(resource, exchange, underway, known, NO_EARLIER_STATE)
        .await
        .map(drop)
}

/// Whether a write of `step` may be followed by polls of the object.
fn has_status_wait(declaration: &'static Resource, step: Step) -> bool {
    let is_strict = false;
    status_waits(declaration, is_strict, &Underway::after(step))
        .next()
        .is_some()
}

/// Whether the object's status is judged after an update, by a declared wait or without one.
pub(super) fn watches_status(declaration: &'static Resource) -> bool {
    has_status_wait(declaration, Step::Update) || settling::has_judged_status(declaration)
}

/// Whether `settling` follows this write. The requests around a delete must not be held up by a failed object.
fn judges_status(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    underway: &Underway,
) -> bool {
    underway.step != Step::Delete
        && settling::applies(declaration, exchange)
        && !polls_object(declaration, exchange, underway)
}

/// Whether the successful wait for a delete shows that the object is gone. A mere link may have led to the object.
pub(super) fn shows_deletion(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    underway: &Underway,
) -> bool {
    let waits = resource.declaration.binding.waits;
    let is_trusted = |task| !exchange.is_strict() || !is_unannounced(waits, task);
    underway.tasks.iter().any(is_trusted) || has_status_wait(resource.declaration, Step::Delete)
}

fn polls_object(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    underway: &Underway,
) -> bool {
    status_waits(declaration, exchange.is_strict(), underway)
        .next()
        .is_some()
}

/// The waits for the object itself that follow the tasks of `underway`.
fn status_waits(
    declaration: &'static Resource,
    is_strict: bool,
    underway: &Underway,
) -> impl Iterator<Item = &'static Wait> + use<> {
    let step = match underway.step {
        // The object is neither gone before its delete, nor there after it.
        Step::Delete if underway.is_follow_up => None,
        // Without the safeguard, the follow-up of a create counts as an update.
        Step::Create if underway.is_follow_up && !is_strict => Some(Step::Update),
        step => Some(step),
    };
    let binding = declaration.binding;
    let waits = binding.waits.iter().filter(|wait| !wait.polls_task());
    waits.filter(move |wait| step.is_some_and(|step| applies(binding, is_strict, wait, step)))
}

/// Without the safeguard, the waits of the create also serve the follow-ups of a resource that has no update operation.
fn applies(binding: &Binding, is_strict: bool, wait: &Wait, step: Step) -> bool {
    let has_waits_of_create = !is_strict && step == Step::Update && binding.update.is_none();
    wait.is_after(step) || has_waits_of_create && wait.is_after(Step::Create)
}
