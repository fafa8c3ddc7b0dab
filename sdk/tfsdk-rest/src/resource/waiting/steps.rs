//! Decides what a create or an update leaves in the state when its wait ends early.
//!
//! | The wait ends because | Create | Update |
//! | --- | --- | --- |
//! | Terraform is interrupted (`Stopped`) | A warning | The same |
//! | The API reports a failure (`Failed`) | An error, and the object is tainted | An error, with the object as last read |
//! | Time runs out (`Late`), or the outcome is unknown (`Fault`) | An error, and the object is tainted | An error, with the object as a new read shows it |
//!
//! If the object has no id yet, the create fails in all these cases. Unless the API has reported a failure, the next run
//! resumes the wait (see `saved`).

use super::{Done, results, saved, tasks};
use crate::convergence::{Against, compare};
use crate::declaration::Resource;
use crate::exchange::Exchange;
use crate::exchange::poll::WaitFailure;
use crate::failure::{Failure, Warning};
use crate::private_state::Underway;
use crate::resource::state::settle;
use crate::resource::{RestResource, read, waiting};
use crate::value::{fill, look_up, put};
use crate::wire;
use tfsdk::resource::{CreateResponse, UpdateRequest, UpdateResponse};
use tfsdk::value::json::Json;
use tfsdk::{Diagnostics, Value};

const ACCEPTED: &str = "The update was accepted and may have been applied. The next plan shows \
    any remaining changes.";

/// Waits for a create whose id only its task returns, and puts that id into `state`. Returns the last
/// response of each task.
pub(crate) async fn identified_by_task(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    underway: &mut Underway,
    state: &mut Value,
    response: &mut CreateResponse,
) -> Result<Vec<Json>, Failure> {
    // After Ctrl-C, this exchange goes on polling for a grace period, because the id may be about to arrive.
    let confirming = exchange.confirming();
    let error = match tasks::wait_for_tasks(resource, &confirming, underway, state).await {
        Ok(finished) => {
            results::take_ids(resource.declaration, exchange, state, &finished.results);
            underway.tasks.clear();
            underway.has_finished = true;
            saved::clear(resource);
            return Ok(finished.bodies);
        }
        Err(error @ WaitFailure::Failed(..)) => return Err(error.failure()),
        Err(error) => error,
    };
    // The task may still succeed, so the object is saved without an id, and the next run polls again.
    response.created(state.clone());
    let failure = error.failure().and(
        "The object's ID is not known yet. The operation is saved in the state: \
         once a later run gets its result, that run replaces the object.",
    );
    Err(failure.describing_state())
}

/// Handles the `error` of a wait for a new object whose `state` is already saved. Returns `Ok` only after an interrupt,
/// which must not taint the object.
pub(crate) fn keep_unfinished(
    resource: &RestResource,
    error: WaitFailure,
    state: &Value,
    response: &mut CreateResponse,
) -> Result<(), Failure> {
    let declaration = resource.declaration;
    match error {
        WaitFailure::Stopped => {
            warn_of_interrupted_wait(declaration, "created", &mut response.diagnostics);
            Ok(())
        }
        WaitFailure::Failed(failure, object) => {
            // If the object's own status has reported the failure, the state gets the values of that read.
            if let Some(mut object) = object {
                fill(&mut object.value, &wire::identity(declaration), state);
                let attributes = declaration.attributes;
                let failed = compare(attributes, state, &object.value, Against::State);
                response.created(failed.value);
            }
            Err(failure)
        }
        WaitFailure::Late(failure) | WaitFailure::Fault(failure) => Err(failure),
    }
}

/// Waits after an update; `None` if interrupted. `known` has the object's ids after the update.
pub(crate) async fn wait_after_update(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    underway: &Underway,
    request: &UpdateRequest<'_>,
    known: &Value,
    response: &mut UpdateResponse,
) -> Result<Option<Done>, Failure> {
    let (declaration, prior) = (resource.declaration, request.prior);
    let (failure, last_read) = match waiting::wait(resource, exchange, underway, known, prior).await
    {
        Ok(done) => return Ok(Some(done)),
        Err(WaitFailure::Stopped) => {
            warn_of_interrupted_wait(declaration, "updated", &mut response.diagnostics);
            return Ok(None);
        }
        Err(WaitFailure::Failed(failure, last_read)) => (failure, last_read),
        Err(WaitFailure::Late(failure) | WaitFailure::Fault(failure)) => {
            (failure.and(ACCEPTED), None)
        }
    };
    let object = match last_read {
        Some(object) => Some(*object),
        None => read::fetch(declaration, exchange, known)
            .await
            .unwrap_or(None),
    };
    response.state = match object {
        Some(mut object) => {
            fill(&mut object.value, &wire::identity(declaration), known);
            settle::refreshed(resource, prior, object.value)
        }
        // The object cannot be read, and nothing shows that the asynchronous update has changed it.
        None if underway.has_tasks() => prior.clone(),
        // The update has been applied, and may have given the object another id.
        None => with_ids_of(declaration, prior, known),
    };
    Err(failure)
}

fn with_ids_of(declaration: &'static Resource, prior: &Value, known: &Value) -> Value {
    let mut state = prior.clone();
    for name in wire::identity(declaration) {
        if let Some(id) = look_up(known, name) {
            put(&mut state, name, id.clone());
        }
    }
    state
}

/// `done` is `created` or `updated`.
fn warn_of_interrupted_wait(
    declaration: &'static Resource,
    done: &str,
    diagnostics: &mut Diagnostics,
) {
    let name = declaration.type_name;
    Warning::Interrupted.report(
        format!("{name} is still being {done}"),
        "Terraform was interrupted, so the provider stopped waiting. The operation continues \
         in the API, and the next plan or apply waits for it to finish. Run Terraform again \
         to continue.",
        diagnostics,
    );
}
