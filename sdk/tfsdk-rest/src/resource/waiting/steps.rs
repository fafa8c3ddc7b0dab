//! Connects waits to the RPCs: decides what a create, update or delete leaves in the state when its wait fails or is
//! interrupted, and resumes a saved wait in the next run.

use super::{Done, status_of};
use crate::convergence::{Against, compare};
use crate::declaration::{Resource, Sign, Step};
use crate::exchange::Exchange;
use crate::exchange::poll::WaitFailure;
use crate::failure::Failure;
use crate::private_state::{Private, Underway};
use crate::resource::create::{ORPHAN_ADVICE, confirm};
use crate::resource::identity::evidence::{self, Source};
use crate::resource::identity::{self};
use crate::resource::state::settle;
use crate::resource::{RestResource, lookup, read, waiting};
use crate::schema::timeouts::LIMIT;
use crate::value::{fill, put};
use crate::wire;
use std::time::Duration;
use tfsdk::resource::{CreateResponse, DeleteRequest, ReadResponse, UpdateRequest, UpdateResponse};
use tfsdk::value::json::Json;
use tfsdk::{Diagnostics, Value};

const ACCEPTED: &str = "The update was accepted and may have been applied. The next plan shows \
    any remaining changes.";

pub(crate) const INTERRUPTED: &str = "The deletion was accepted and is still in progress, but Terraform was \
    interrupted. The object stays in the state. Apply again to finish the deletion.";

pub(crate) const STILL_THERE: &str = "The object stays in the state, because it may still exist, and the \
                 next apply deletes it again.";

/// Waits for a create whose id only the asynchronous operation returns, and returns the finished operations. If the
/// wait ends early, saves the object without an id, together with the operation, which the next run polls again.
pub(crate) async fn identified_by_operation(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    underway: &mut Underway,
    first: &mut Value,
    response: &mut CreateResponse,
) -> Result<Vec<Json>, Failure> {
    let confirming = exchange.confirming();
    match waiting::wait_for_operations(resource, &confirming, underway, first).await {
        Ok(done) => {
            waiting::take_ids_from_results(resource.declaration, exchange, first, &done.results);
            underway.operations.clear();
            underway.has_finished = true;
            Ok(done.finished)
        }
        Err(error) => {
            if !matches!(error, WaitFailure::Failed(..)) {
                resource.private.get().underway = Some(underway.clone());
                response.created(first.clone());
            }
            let failure = error.failure();
            Err(match response.state() {
                None => failure,
                Some(_) => failure
                    .and(
                        "The object's ID is not known yet. The operation is saved in the state: \
                     once a later run gets its result, that run replaces the object.",
                    )
                    .describing_state(),
            })
        }
    }
}

/// Saves a new object whose wait ended early. An interruption is no error: the next run resumes the wait.
pub(crate) fn keep_unfinished(
    resource: &RestResource,
    error: WaitFailure,
    underway: &Underway,
    first: &Value,
    response: &mut CreateResponse,
) -> Result<(), Failure> {
    let declaration = resource.declaration;
    match error {
        WaitFailure::Stopped => {
            resource.private.get().underway = Some(underway.clone());
            warn_of_interrupted_wait(declaration, "created", &mut response.diagnostics);
            Ok(())
        }
        WaitFailure::Failed(failure, object) => {
            if let Some(mut object) = object {
                fill(&mut object.value, &wire::identity(declaration), first);
                let attributes = declaration.attributes;
                let state = compare(attributes, first, &object.value, Against::State);
                response.created(state.value);
            }
            Err(failure)
        }
        WaitFailure::Late(failure) | WaitFailure::Fault(failure) => Err(failure),
    }
}

/// Waits after an update; `None` if interrupted. An error leaves the object as last read, or the prior state.
pub(crate) async fn wait_changed(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    underway: &Underway,
    request: &UpdateRequest<'_>,
    known: &Value,
    response: &mut UpdateResponse,
) -> Result<Option<Done>, Failure> {
    let declaration = resource.declaration;
    let waiting = waiting::wait(resource, exchange, underway, known, request.prior);
    let error = match waiting.await {
        Ok(done) => return Ok(Some(done)),
        Err(error) => error,
    };
    let (failure, object) = match error {
        WaitFailure::Stopped => {
            resource.private.get().underway = Some(underway.clone());
            warn_of_interrupted_wait(declaration, "updated", &mut response.diagnostics);
            return Ok(None);
        }
        WaitFailure::Failed(failure, object) => (failure, object),
        WaitFailure::Late(failure) | WaitFailure::Fault(failure) => (failure.and(ACCEPTED), None),
    };
    let object = match object {
        Some(object) => Some(*object),
        None => read::fetch(declaration, exchange, known)
            .await
            .unwrap_or_default(),
    };
    response.state = match object {
        Some(mut object) => {
            fill(&mut object.value, &wire::identity(declaration), known);
            settle::refreshed(resource, request.prior, object.value)
        }
        None if underway.has_operations() => request.prior.clone(),
        None => {
            // The change may have given the object another id.
            let mut state = request.prior.clone();
            for name in wire::identity(declaration) {
                if let Some(id) = crate::value::look_up(known, name) {
                    put(&mut state, name, id.clone());
                }
            }
            state
        }
    };
    Err(failure)
}

fn saved_wait(private: &Private) -> Option<Underway> {
    private.get().underway.clone()
}

fn warn_of_interrupted_wait(
    declaration: &'static Resource,
    done: &str,
    diagnostics: &mut Diagnostics,
) {
    let name = declaration.type_name;
    diagnostics.warning(
        format!("{name} is still being {done}"),
        "Terraform was interrupted, so the provider stopped waiting. The operation continues \
         in the API, and the next plan or apply waits for it to finish. Run Terraform again \
         to continue.",
    );
}

/// Resumes an earlier run's wait. Returns `prior` with the ids learned; `None` if the object was never created.
pub(crate) async fn resume_saved_wait(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    prior: &Value,
    response: &mut ReadResponse,
) -> Result<Option<Value>, Failure> {
    let declaration = resource.declaration;
    let mut known = prior.clone();
    let Some(underway) = saved_wait(&resource.private) else {
        return Ok(Some(known));
    };
    let resumed = resume(resource, exchange, &underway, prior).await;
    let failed = matches!(resumed, Err(WaitFailure::Failed(..)));
    match resumed {
        Ok(done) => {
            waiting::take_ids_from_results(declaration, exchange, &mut known, &done.results);
            take_from_finished(declaration, exchange, &done, &mut known).await;
        }
        Err(error) if underway.step == Step::Create && error.is_conflict() => {
            let summary = format!("{} was not created", declaration.type_name);
            let text = error.failure().advise(
                "Terraform does not manage the existing object with this ID. Import it \
                    to manage it.",
            );
            response.diagnostics.warning(summary, text.to_string());
            return Ok(None);
        }
        Err(error @ WaitFailure::Stopped) => return Err(error.failure()),
        // Without an id, dropping the operation would orphan the object.
        Err(WaitFailure::Late(failure) | WaitFailure::Fault(failure))
            if !identity::missing_identity(declaration, &known).is_empty() =>
        {
            return Err(failure.advise(&format!(
"Only that operation can return the object's ID. If this error persists, remove the resource \
 with `terraform state rm`. The object may exist: {ORPHAN_ADVICE}.")));
        }
        Err(error) => {
            let type_name = declaration.type_name;
            let summary = format!("An earlier operation on {type_name} did not complete");
            let text = error.failure().advise(
                "The provider refreshes the state from the API. \
                Review the plan before you apply.",
            );
            response.diagnostics.warning(summary, text.to_string());
        }
    }
    if !failed
        && !identity::missing_identity(declaration, &known).is_empty()
        && let Some(list) = declaration.binding.find
        && let Some(found) = lookup::find::find(declaration, exchange, list, &known).await?
    {
        fill(&mut known, &wire::identity(declaration), &found.value);
    }
    resource.private.get().underway = None;
    let is_found = identity::missing_identity(declaration, &known).is_empty();
    if !is_found && !failed {
        response.diagnostics.warning(format!("{} may exist outside Terraform", declaration.type_name), format!(
"The create operation did not return the object's ID, so Terraform no longer manages the object: \
 {ORPHAN_ADVICE}."));
    }
    Ok(is_found.then_some(known))
}

/// Waits like `wait`, but ends shortly before the read's timeout, at which the RPC would be dropped.
async fn resume(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    underway: &Underway,
    known: &Value,
) -> Result<Done, WaitFailure> {
    let left = exchange.context.time_left().unwrap_or(LIMIT);
    let limit = left.saturating_sub(Duration::from_secs(2));
    let waiting = waiting::wait(resource, exchange, underway, known, &Value::Null);
    match tokio::time::timeout(limit, waiting).await {
        Ok(outcome) => outcome,
        Err(_) => Err(WaitFailure::Late(Failure::new(format!(
            "An earlier operation on {} was still in progress when the read timed out.",
            resource.declaration.type_name
        )))),
    }
}

/// Fills in a missing id from any candidate in the responses of the finished operations.
async fn take_from_finished(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    done: &Done,
    known: &mut Value,
) {
    let is_missing = !identity::missing_identity(declaration, known).is_empty();
    let Some(mut evidence) = evidence::evidence(declaration).filter(|_| is_missing) else {
        return;
    };
    for operation in &done.finished {
        evidence.add_body(operation, "", Source::Hint);
    }
    if let Some(found) =
        confirm::first_confirmed(declaration, exchange, &evidence, known, known).await
    {
        *known = found.state;
    }
}

/// Before an update, waits until an operation that an earlier run has saved succeeds or fails.
pub(crate) async fn finish_saved_wait(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
) -> Result<(), Failure> {
    let Some(underway) = saved_wait(&resource.private) else {
        return Ok(());
    };
    match waiting::wait(resource, exchange, &underway, known, &Value::Null).await {
        Ok(_) | Err(WaitFailure::Failed(..)) => {
            resource.private.get().underway = None;
            Ok(())
        }
        Err(error) => Err(error.failure().advise(
            "An earlier operation on the object has \
            not finished, so the provider did not send the update. Apply again later.",
        )),
    }
}

/// The prior state with its ids, which may have to come from an unfinished create; `None` if that has failed.
pub(crate) async fn known_to_delete(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    request: &DeleteRequest<'_>,
) -> Result<Option<Value>, Failure> {
    let declaration = resource.declaration;
    let mut known = request.prior.clone();
    if identity::missing_identity(declaration, &known).is_empty() {
        return Ok(Some(known));
    }
    let Some(underway) = saved_wait(&resource.private) else {
        return Ok(Some(known));
    };
    match waiting::wait_for_operations(resource, exchange, &underway, &known).await {
        Ok(done) => {
            waiting::take_ids_from_results(declaration, exchange, &mut known, &done.results);
            take_from_finished(declaration, exchange, &done, &mut known).await;
        }
        Err(WaitFailure::Failed(..)) => return Ok(None),
        Err(error) => return Err(error.failure()),
    }
    Ok(Some(known))
}

/// After a delete was refused with a conflict, waits for the operation that blocks it. Returns true if the object
/// is gone by then, and false if the delete can be retried.
///
/// # Errors
/// `refusal`, if no operation is in progress.
pub(crate) async fn await_blocking_operation(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    request: &DeleteRequest<'_>,
    refusal: Failure,
) -> Result<bool, Failure> {
    let declaration = resource.declaration;
    if let Some(underway) = saved_wait(&resource.private) {
        let waited =
            waiting::wait(resource, exchange, &underway, request.prior, &Value::Null).await;
        return match waited {
            Ok(_) | Err(WaitFailure::Failed(..)) => Ok(false),
            Err(error) => Err(error.failure()),
        };
    }
    let waits = declaration.binding.waits.iter();
    let mut of_object = waits.filter(|wait| matches!(wait.sign, Sign::Attribute(_)));
    let Some(wait) = of_object.next() else {
        return Err(refusal);
    };
    let is_final = |state: &str| wait.done.contains(&state) || wait.fail.contains(&state);
    let Some(now) = read::fetch(declaration, exchange, request.prior).await? else {
        return Ok(true);
    };
    if status_of(wait, &now.value).is_none_or(|state| is_final(&state)) {
        return Err(refusal);
    }
    let underway = Underway::after(Step::Create);
    match waiting::wait(resource, exchange, &underway, request.prior, &Value::Null).await {
        Ok(_) | Err(WaitFailure::Failed(..)) => Ok(false),
        Err(WaitFailure::Fault(failure)) => {
            match read::fetch(declaration, exchange, request.prior).await? {
                None => Ok(true),
                Some(_) => Err(failure),
            }
        }
        Err(error) => Err(error.failure()),
    }
}

/// Waits until a deleted object is gone.
pub(crate) async fn wait_gone(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    underway: &Underway,
    prior: &Value,
) -> Result<(), Failure> {
    match waiting::wait(resource, exchange, underway, prior, prior).await { Ok(done) if done.presumed && read::fetch(resource.declaration, exchange, prior).await?.is_some() => Err(Failure::new(
"The deletion was accepted, but its operation reported no result and the API still returns the \
 object.").and(STILL_THERE)),
        Ok(_) => Ok(()),
        Err(WaitFailure::Stopped) => Err(Failure::new(INTERRUPTED)),
        Err(error @ WaitFailure::Failed(..)) => Err(error.failure().and(STILL_THERE)),
        Err(error) => {
            let failure = error.failure().and("The deletion was accepted.");
            Err(failure.and(STILL_THERE))
        }
    }
}
