//! Resumes a wait that an earlier run has left in the private state. The object may not even have an id yet:
//!
//! ```text
//! apply:   POST /drinks -> 202, Location: /tasks/9    Ctrl-C: the state has no id, and the private state has /tasks/9
//! refresh: GET /tasks/9 -> {"result": "/drinks/7"}    the state gets id = 7
//! ```
//!
//! A refresh, an update and a delete all begin so. A failure then has the result that it would have had at once, which
//! the wait's [`Recovery`] records.

use super::{NO_EARLIER_STATE, results};
use crate::convergence::forget_at;
use crate::declaration::{Resource, Step};
use crate::exchange::Exchange;
use crate::exchange::poll::WaitFailure;
use crate::failure::{Failure, Warning};
use crate::private_state::{Recovery, Underway};
use crate::resource::create::ORPHAN_ADVICE;
use crate::resource::write::{DESCEND, SKIP_MEMBERS};
use crate::resource::{RestResource, identity, lookup, waiting};
use crate::schema::timeouts::LIMIT;
use crate::value::{at, fill, put};
use crate::wire;
use crate::wire::request::{Decision, address};
use std::collections::BTreeSet;
use std::time::Duration;
use tfsdk::{Diagnostics, Value};

/// A resumed wait ends this long before the RPC's timeout, so that a refresh can still read the object.
const MARGIN: Duration = Duration::from_secs(2);

pub(super) fn save(resource: &RestResource, underway: &Underway) {
    resource.private.get().underway = Some(underway.clone());
}

pub(super) fn clear(resource: &RestResource) {
    resource.private.get().underway = None;
}

/// After an update that leaves a wait behind, records the changes of `decision` that no read shows, such as a password.
pub(crate) fn note_unreadable_changes(resource: &RestResource, decision: &Decision) {
    let addresses = unreadable_changes(resource, decision);
    if let Some(underway) = &mut resource.private.get().underway
        && !addresses.is_empty()
    {
        underway.recovery = Recovery::Resend(addresses);
    }
}

/// Fails if a write has started a task that cannot be polled, and no read shows all that it changes. `state` then loses
/// those values, so that the next plan sends them again.
pub(crate) fn check_unfollowed_task(
    resource: &RestResource,
    decision: &Decision,
    state: &mut Value,
) -> Result<(), Failure> {
    let Some(failure) = resource.unfollowed_task.lock().take() else {
        return Ok(());
    };
    let addresses = unreadable_changes(resource, decision);
    let Some(first) = addresses.first() else {
        return match resource.declaration.binding.read {
            Some(_) => Ok(()),
            None => Err(failure),
        };
    };
    if !state.is_null() {
        plan_again(resource, &addresses, state);
    }
    Err(failure.and(&format!(
        "No read shows whether the API has stored `{first}`."
    )))
}

fn unreadable_changes(resource: &RestResource, decision: &Decision) -> BTreeSet<String> {
    let mut addresses = BTreeSet::new();
    decision.walk(&mut |attribute, chain, step| {
        if !step.effect(attribute).is_change() {
            return SKIP_MEMBERS;
        }
        if attribute.returned && !attribute.sensitive && !attribute.write_only {
            return DESCEND;
        }
        addresses.insert(address(chain));
        SKIP_MEMBERS
    });
    // The next refresh finds the object by its keys.
    addresses.retain(|address| !wire::identity(resource.declaration).contains(&address.as_str()));
    addresses
}

/// How a resumed wait has ended.
enum Resumed {
    Succeeded,
    Failed(Failure),
    /// The create has failed, and the object with its id may be someone else's.
    NotCreated(Failure),
    Running(Failure),
    Unknown(Failure),
}

/// Waits for `underway`, and gives `state` and the private state what follows from its outcome.
async fn resume(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    underway: &Underway,
    state: &mut Value,
) -> Result<Resumed, Failure> {
    let declaration = resource.declaration;
    let left = exchange.context.time_left().unwrap_or(LIMIT);
    let wait = Box::pin(waiting::wait(
        resource,
        exchange,
        underway,
        state,
        NO_EARLIER_STATE,
    ));
    let waited = tokio::time::timeout(left.saturating_sub(MARGIN).max(left / 2), wait).await;
    let resumed = match waited {
        Ok(Ok(done)) => {
            results::take_or_guess_ids(declaration, exchange, state, &done.tasks).await;
            Resumed::Succeeded
        }
        Ok(Err(error @ WaitFailure::Stopped)) => return Err(error.failure()),
        Ok(Err(error)) if may_be_foreign(declaration, underway, &error) => {
            Resumed::NotCreated(error.failure())
        }
        Ok(Err(WaitFailure::Failed(failure, _))) => Resumed::Failed(failure),
        Ok(Err(WaitFailure::Fault(failure))) => Resumed::Unknown(failure),
        Ok(Err(WaitFailure::Late(failure))) => Resumed::Running(failure),
        Err(_) => Resumed::Running(Failure::new(format!(
            "An earlier operation on {} was still in progress at the timeout.{}",
            declaration.type_name,
            match declaration.binding.timeouts {
                [] => "",
                _ => " To wait longer, raise the limit in `timeouts`: that of `read` for a plan.",
            }
        ))),
    };
    let lacks_id = !identity::is_complete(declaration, state);
    let saved = resource.private.get().underway.clone();
    let has_saved_task = saved.is_some_and(|saved| !saved.tasks.is_empty());
    match (&resumed, &underway.recovery) {
        // Only the task can supply the id, so it stays saved. Otherwise the object would be lost.
        (Resumed::Running(failure) | Resumed::Unknown(failure), _) if lacks_id => {
            return Err(failure.clone().advise(&format!(
                "Only that operation can return the object's ID. If this error persists, remove the resource \
                 with `terraform state rm`. The object may exist: {ORPHAN_ADVICE}."
            )));
        }
        (Resumed::Running(_), _) if has_saved_task => return Ok(resumed),
        (Resumed::Failed(_), Recovery::Replace) => resource.private.get().is_half_made = true,
        (Resumed::Succeeded, _) => {}
        (_, Recovery::Resend(addresses)) => plan_again(resource, addresses, state),
        _ => {}
    }
    clear(resource);
    Ok(resumed)
}

/// Whether the task of a create has failed, and another object may have had the configured id.
pub(crate) fn may_be_foreign(
    declaration: &'static Resource,
    underway: &Underway,
    error: &WaitFailure,
) -> bool {
    // The second field would have the object if its own status, and not a task, had reported the failure.
    let WaitFailure::Failed(failure, None) = error else {
        return false;
    };
    let may_be_configured =
        identity::own_id_attribute(declaration).is_none_or(|id| id.is_argument());
    let is_taken = failure.is_conflict() && may_be_configured;
    underway.is_main(Step::Create) && (underway.recovery == Recovery::Forget || is_taken)
}

/// Takes the values at `addresses` out of `state`, so that the next plan has a diff whichever value is configured.
fn plan_again(resource: &RestResource, addresses: &BTreeSet<String>, state: &mut Value) {
    let declaration = resource.declaration;
    forget_at(declaration.attributes, addresses, state);
    let mut record = resource.private.get();
    record.unconfirmed.extend(addresses.iter().cloned());
    // A write-only value is in the state only by its version.
    for (secret, version) in declaration.binding.versions {
        if addresses.contains(*secret) && !at(state, version).is_null() {
            record.write_only.remove(*secret);
            put(state, version, Value::Null);
        }
    }
}

/// Returns `prior` as the saved wait leaves it; `None` if the resource must leave the state.
pub(crate) async fn resume_in_refresh(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    prior: &Value,
    diagnostics: &mut Diagnostics,
) -> Result<Option<Value>, Failure> {
    let (declaration, type_name) = (resource.declaration, resource.declaration.type_name);
    let mut known = prior.clone();
    let Some(underway) = resource.private.get().underway.clone() else {
        return Ok(Some(known));
    };
    match resume(resource, exchange, &underway, &mut known).await? {
        Resumed::Succeeded if identity::is_complete(declaration, &known) => {}
        Resumed::Succeeded => find_ids(declaration, exchange, &mut known, diagnostics).await?,
        Resumed::NotCreated(failure) => {
            let text = failure.advise("Terraform does not manage an existing object with this ID. Import it to manage it.");
            Warning::Gone.report(
                format!("{type_name} was not created"),
                text.to_string(),
                diagnostics,
            );
            return Ok(None);
        }
        Resumed::Running(failure) if may_be_tainted(resource, exchange) => {
            return Err(failure.advise(
                "The create has not finished, and Terraform would replace the tainted object without waiting for it. Plan \
                 again later. If the operation never ends, remove the resource with `terraform state rm`, and import the object.",
            ));
        }
        Resumed::Failed(failure) | Resumed::Running(failure) | Resumed::Unknown(failure) => {
            let text = failure.advise(
                "The provider refreshes the state from the API. Review the plan before you apply.",
            );
            Warning::Unfinished.report(
                format!("An earlier operation on {type_name} did not complete"),
                text.to_string(),
                diagnostics,
            );
        }
    }
    Ok(identity::is_complete(declaration, &known).then_some(known))
}

/// Whether the saved task is that of a create which has ended with an error. Terraform gives the delete of a tainted object
/// no private state, so only the refresh can hold it up.
fn may_be_tainted(resource: &RestResource, exchange: &Exchange<'_>) -> bool {
    let record = resource.private.get();
    let is_of_create = record
        .underway
        .as_ref()
        .is_some_and(|one| one.step == Step::Create);
    exchange.is_strict() && is_of_create && !record.created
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
        Warning::LeftBehind.report(
            format!("{} may exist outside Terraform", declaration.type_name),
            format!(
                "The create operation did not return the object's ID, so Terraform no longer manages the object: \
                 {ORPHAN_ADVICE}." ), diagnostics, );
    }
    Ok(())
}

/// Fails if the saved wait has not ended, or if its failure outdates the plan. `state` is the prior one.
pub(crate) async fn resume_before_update(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    state: &mut Value,
) -> Result<(), Failure> {
    let Some(underway) = resource.private.get().underway.clone() else {
        return Ok(());
    };
    match resume(resource, exchange, &underway, state).await? {
        Resumed::Running(failure) => Err(still_running(resource, exchange, failure)),
        Resumed::NotCreated(failure) => {
            // Only a refresh can take the resource out of the state.
            save(resource, &underway);
            Err(failure.advise("The object was not created. Plan again with a refresh."))
        }
        Resumed::Failed(failure) | Resumed::Unknown(failure) if underway.recovery != Recovery::Read => {
            Err(failure.advise("The plan was made without this result of an earlier run, so the provider did not send the update. Plan and apply again."))
        }
        _ => Ok(()),
    }
}

/// What is left to delete once the saved wait has ended. The value is the prior state with the object's ids.
pub(crate) enum Remaining {
    Object(Value),
    /// An earlier delete has succeeded, so only the requests after it are due.
    FollowUps(Value),
    /// A create has failed, and has left no object of Terraform's.
    Nothing,
}

pub(crate) async fn resume_before_delete(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    prior: &Value,
) -> Result<Remaining, Failure> {
    let mut known = prior.clone();
    let Some(underway) = resource.private.get().underway.clone() else {
        return Ok(Remaining::Object(known));
    };
    match resume(resource, exchange, &underway, &mut known).await? {
        Resumed::Running(failure) => Err(still_running(resource, exchange, failure)),
        Resumed::NotCreated(_) => Ok(Remaining::Nothing),
        Resumed::Failed(_) if !identity::is_complete(resource.declaration, &known) => {
            Ok(Remaining::Nothing)
        }
        Resumed::Succeeded if underway.is_main(Step::Delete) => Ok(Remaining::FollowUps(known)),
        _ => Ok(Remaining::Object(known)),
    }
}

/// Without the safeguard, a task that never ends holds up only one write.
fn still_running(resource: &RestResource, exchange: &Exchange<'_>, failure: Failure) -> Failure {
    if !exchange.is_strict() {
        clear(resource);
    }
    failure.advise(
        "An earlier operation on the object has not finished, so the provider did not send the request. Apply again \
         later. If the operation never ends, remove the resource with `terraform state rm`, and import the object.",
    )
}
