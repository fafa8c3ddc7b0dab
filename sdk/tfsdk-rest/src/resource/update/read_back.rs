//! Gets the object after an update. The last response saves a read if it is complete and final.
//!
//! | The response to the update | Then |
//! | --- | --- |
//! | Has all that a read has | It is the object |
//! | Is empty, lacks attributes, or has some that reads lack | The object is read until it shows the update |
//! | Has the old values, and the resource has a status to wait for | The same |

use super::progress::Progress;
use super::{moved, shown};
use crate::declaration::{Kind, Presence, Resource, Sent};
use crate::exchange::poll::WaitFailure;
use crate::failure::Failure;
use crate::resource::state::settle::{self, Written};
use crate::resource::waiting::consistency;
use crate::resource::write::acceptance;
use crate::resource::{identity, read};
use crate::value::{elements, is_zero, member};
use crate::wire;
use crate::wire::response::Decoded;
use tfsdk::Value;

/// The object after the update. `None` if the resource has no read, and no response had the object. `state` changes
/// only with an error: it then gets the new id, or the object as a failed wait has found it.
pub(super) async fn updated_object(
    written: Written<'_>,
    progress: Progress,
    state: &mut Value,
) -> Result<Option<Decoded>, Failure> {
    let (declaration, exchange) = (written.resource.declaration, written.exchange);
    // The read may lag behind a main request or a follow-up. The requests for members have confirmed their own results,
    // so after those only the status may still change.
    let may_change_status =
        acceptance::awaits_status(declaration) && exchange.ledger().has_written();
    let may_lag = progress.main.is_some() || progress.has_follow_ups || may_change_status;
    let has_final_response = progress
        .returned
        .as_ref()
        .is_some_and(|returned| is_final(written, returned));
    if has_final_response || declaration.binding.read.is_none() {
        return Ok(progress.returned);
    }
    match read::fetch(declaration, exchange, written.known).await? {
        Some(found) if may_lag => read_until_settled(written, found, state).await.map(Some),
        Some(found) => Ok(Some(found)),
        None => Err(explain_missing(written, state).await),
    }
}

/// Whether the `returned` object can take the place of a read.
fn is_final(written: Written<'_>, returned: &Decoded) -> bool {
    let declaration = written.resource.declaration;
    let has_all_attributes = returned.lacks.is_empty();
    let is_like_read = has_all_attributes
        && !lacks_parent(declaration, &returned.value)
        && !has_more_than_reads(
            &Kind::Object(declaration.attributes),
            written.content.plan,
            &returned.value,
        );
    if !is_like_read {
        return false;
    }
    // An asynchronous update may return the object as it was before.
    let may_be_early =
        acceptance::awaits_status(declaration) && shown::lacks_update(written, &returned.value);
    !may_be_early
}

/// Whether the response lacks a required argument that no body has and that reads return, such as the `project` to
/// which the object belongs.
fn lacks_parent(declaration: &'static Resource, returned: &Value) -> bool {
    declaration.attributes.iter().any(|attribute| {
        attribute.returned
            && attribute.presence == Presence::Required
            && attribute.sent == Sent::Never
            && !wire::identity(declaration).contains(&attribute.name)
            && member(returned, attribute.name).is_null()
    })
}

/// Whether `returned` has a computed value that is planned as null. The plan has null because the last read lacked the
/// value. If the state took it from this response, the next refresh would show its loss as drift.
fn has_more_than_reads(kind: &Kind, planned: &Value, returned: &Value) -> bool {
    match (kind, planned) {
        (Kind::Object(attributes), Value::Object(_)) => attributes.iter().any(|attribute| {
            let (planned, returned) = (
                member(planned, attribute.name),
                member(returned, attribute.name),
            );
            if planned.is_null() {
                attribute.may_be_computed() && attribute.returned && !is_zero(returned)
            } else {
                has_more_than_reads(&attribute.kind, planned, returned)
            }
        }),
        (Kind::Map(value), Value::Map(entries)) => entries
            .iter()
            .any(|(key, planned)| has_more_than_reads(value, planned, member(returned, key))),
        (Kind::List(element) | Kind::Set(element), _) => {
            let mut pairs = elements(planned).iter().zip(elements(returned));
            pairs.any(|(planned, returned)| has_more_than_reads(element, planned, returned))
        }
        _ => false,
    }
}

/// Reads again until the object shows the update, and then until it stops changing.
async fn read_until_settled(
    written: Written<'_>,
    found: Decoded,
    state: &mut Value,
) -> Result<Decoded, Failure> {
    let (resource, exchange, known) = (written.resource, written.exchange, written.known);
    let lacks_update = |stored: &Value| shown::lacks_update(written, stored);
    match Box::pin(acceptance::read_until_shown(
        resource,
        exchange,
        known,
        found,
        lacks_update,
    ))
    .await
    {
        Ok(found) => {
            consistency::read_until_stable(resource.declaration, exchange, known, found).await
        }
        // The object has reached a failed status. The state gets it as it is, so that the next plan shows what is
        // missing.
        Err(WaitFailure::Failed(failure, Some(mut failed_object))) => {
            identity::keep_identity(resource.declaration, &mut failed_object.value, known);
            *state = settle::refreshed(resource, written.content.prior, failed_object.value);
            Err(failure)
        }
        Err(error) => Err(error.failure()),
    }
}

/// The error for an object that the read does not find. If it has moved to another id, `state` gets that.
async fn explain_missing(written: Written<'_>, state: &mut Value) -> Failure {
    let (declaration, exchange, known) = (
        written.resource.declaration,
        written.exchange,
        written.known,
    );
    // Without a prior state, only the list is searched, and no id is guessed from a new name.
    let prior = None;
    if let Some(moved) = Box::pin(moved::find_moved(declaration, exchange, known, prior)).await
        && let Err(id_changed) =
            moved::check_changed_ids(declaration, exchange, known, &moved, state).await
    {
        return id_changed;
    }
    Failure::new(
        "The update was accepted, but the API now reports that the object does not exist. Plan and apply again to \
         recreate it. If the update has given it a new ID, run `terraform state rm` and import that ID instead.",
    )
}
