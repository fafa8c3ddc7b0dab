//! Resumes a wait that an interrupted run has saved in the private state. The object may not even have an id yet:
//!
//! ```text
//! apply:   POST /drinks -> 202, Location: /tasks/9    Ctrl-C: the state has no id, and the private state has /tasks/9
//! refresh: GET /tasks/9 -> {"result": "/drinks/7"}    the state gets id = 7
//! ```
//!
//! A wait can end without success in four ways: Terraform is interrupted again (`Stopped`), the API reports a failure
//! (`Failed`), time runs out (`Late`), or the status cannot be read (`Fault`).

use super::{Done, NO_EARLIER_STATE, results};
use crate::declaration::{Resource, Step};
use crate::exchange::Exchange;
use crate::exchange::poll::WaitFailure;
use crate::failure::Failure;
use crate::private_state::Underway;
use crate::resource::create::ORPHAN_ADVICE;
use crate::resource::{RestResource, identity, lookup, waiting};
use crate::schema::timeouts::LIMIT;
use crate::value::fill;
use crate::wire;
use std::time::Duration;
use tfsdk::{Diagnostics, Value};

/// A resumed wait ends this long before the read's timeout, at which the RPC would be dropped.
const MARGIN: Duration = Duration::from_secs(2);

pub(super) fn save(resource: &RestResource, underway: &Underway) {
    resource.private.get().underway = Some(underway.clone());
}

pub(super) fn load(resource: &RestResource) -> Option<Underway> {
    resource.private.get().underway.clone()
}

pub(super) fn clear(resource: &RestResource) {
    resource.private.get().underway = None;
}

/// Returns `prior` with the ids that the wait has given; `None` if the resource must leave the state.
pub(crate) async fn resume_in_refresh(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    prior: &Value,
    diagnostics: &mut Diagnostics,
) -> Result<Option<Value>, Failure> {
    let declaration = resource.declaration;
    let mut known = prior.clone();
    let Some(underway) = load(resource) else {
        return Ok(Some(known));
    };
    let resumed = wait_within_timeout(resource, exchange, &underway, prior).await;
    let has_failed = matches!(resumed, Err(WaitFailure::Failed(..)));
    match resumed {
        Ok(done) => results::take_or_guess_ids(declaration, exchange, &mut known, &done).await,
        // The create has failed because the name was taken, so the object with this id is somebody else's.
        Err(error) if underway.step == Step::Create && error.is_conflict() => {
            let summary = format!("{} was not created", declaration.type_name);
            let text = error.failure().advise(
                "Terraform does not manage the existing object with this ID. Import it \
                 to manage it.",
            );
            diagnostics.warning(summary, text.to_string());
            return Ok(None);
        }
        Err(error @ WaitFailure::Stopped) => return Err(error.failure()),
        // Only the operation can supply the id, so the refresh fails and the wait stays saved. Otherwise the object
        // would be lost.
        Err(WaitFailure::Late(failure) | WaitFailure::Fault(failure))
            if !identity::is_complete(declaration, &known) =>
        {
            return Err(failure.advise(&format!(
                "Only that operation can return the object's ID. If this error persists, remove the resource \
                 with `terraform state rm`. The object may exist: {ORPHAN_ADVICE}."
            )));
        }
        Err(error) => {
            let type_name = declaration.type_name;
            let summary = format!("An earlier operation on {type_name} did not complete");
            let text = error.failure().advise(
                "The provider refreshes the state from the API. Review the plan before you apply.",
            );
            diagnostics.warning(summary, text.to_string());
        }
    }
    // A create that has failed has left no object to search for.
    if !has_failed && !identity::is_complete(declaration, &known) {
        find_ids(declaration, exchange, &mut known, diagnostics).await?;
    }
    clear(resource);
    Ok(identity::is_complete(declaration, &known).then_some(known))
}

async fn wait_within_timeout(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    underway: &Underway,
    known: &Value,
) -> Result<Done, WaitFailure> {
    let limit = exchange
        .context
        .time_left()
        .unwrap_or(LIMIT)
        .saturating_sub(MARGIN);
    let waiting = waiting::wait(resource, exchange, underway, known, NO_EARLIER_STATE);
    match tokio::time::timeout(limit, waiting).await {
        Ok(outcome) => outcome,
        Err(_) => Err(WaitFailure::Late(Failure::new(format!(
            "An earlier operation on {} was still in progress when the read timed out.",
            resource.declaration.type_name
        )))),
    }
}

/// For a create that has ended without giving the id: searches with `find`, and warns if that does not give it either.
async fn find_ids(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &mut Value,
    diagnostics: &mut Diagnostics,
) -> Result<(), Failure> {
    if let Some(list) = declaration.binding.find
        && let Some(found) = lookup::find::find(declaration, exchange, list, known).await?
    {
        fill(known, &wire::identity(declaration), &found.value);
    }
    if !identity::is_complete(declaration, known) {
        diagnostics.warning(
            format!("{} may exist outside Terraform", declaration.type_name),
            format!(
                "The create operation did not return the object's ID, so Terraform no longer manages the object: \
                 {ORPHAN_ADVICE}."
            ),
        );
    }
    Ok(())
}

/// `prior` with its ids, which may have to come from an unfinished create. `None` if that create has failed, so that
/// there is nothing to delete.
pub(crate) async fn with_ids_for_delete(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    prior: &Value,
) -> Result<Option<Value>, Failure> {
    let declaration = resource.declaration;
    let mut known = prior.clone();
    if !identity::is_complete(declaration, prior)
        && let Some(underway) = load(resource)
    {
        match waiting::wait_for_operations(resource, exchange, &underway, prior).await {
            Ok(done) => results::take_or_guess_ids(declaration, exchange, &mut known, &done).await,
            Err(WaitFailure::Failed(..)) => return Ok(None),
            Err(error) => return Err(error.failure()),
        }
    }
    Ok(Some(known))
}
