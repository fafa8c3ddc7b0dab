//! Waits for an object that can still be read after its delete was accepted, where no wait is declared. Otherwise the
//! objects that it uses could refuse their own deletion.
//!
//! | The read after the delete returns | [`Deletion`] | Result |
//! | --- | --- | --- |
//! | 404, or another object | none | Done |
//! | `{"status": "deleted"}` | `Recorded` | Done |
//! | `{"status": "closed"}`, which was `open` | `Changed` | Done. After a 202, it is first polled while reads may lag |
//! | `{"status": "closing"}`, which was `open` | `Changing` | Polls while reads may lag. Then done |
//! | `{"status": "deleting"}` | `Running` | Polls until the timeout |
//! | `{"status": "delete_failed"}` | `Failed` | An error |
//! | The object as it was | `Unmarked` | Polls while reads may lag. Then an error, unless the list lacks it |
//!
//! `known` is the state of the deleted object.

use super::consistency;
use super::deletion::{INTERRUPTED, STILL_THERE};
use super::deletion_status::{read_deletion, time_left};
use crate::client::deletions::Deleted;
use crate::declaration::Resource;
use crate::exchange::{Exchange, Retries};
use crate::failure::{Failure, Observation, Warning};
use crate::resource::lookup::in_list::{self, Listed};
use crate::resource::lookup::occupant;
use crate::schema::timeouts::LIMIT;
use crate::wire::response::Deletion;
use std::sync::atomic::Ordering;
use std::time::Instant;
use tfsdk::{Diagnostics, Value};

/// Reads the object after its delete, and waits while it is still there.
pub(crate) async fn await_lingering(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
    diagnostics: &mut Diagnostics,
) -> Result<(), Failure> {
    if exchange.context.is_cancelled() {
        return Ok(());
    }
    let learned = exchange.client.deletions.of(declaration.type_name);
    // The delete has succeeded, so a failure of this read is ignored.
    let Ok(Some(deletion)) = Box::pin(read_deletion(declaration, exchange, known)).await else {
        return Ok(());
    };
    Box::pin(poll_until_gone(
        declaration,
        exchange,
        known,
        &learned,
        deletion,
        diagnostics,
    ))
    .await
}

/// Polls as the table above says. `learned` is what earlier deletes of this resource type have found out in this run.
async fn poll_until_gone(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
    learned: &Deleted,
    mut deletion: Deletion,
    diagnostics: &mut Diagnostics,
) -> Result<(), Failure> {
    let started = Instant::now();
    let limit = time_left(exchange);
    let is_inspected = exchange.client.is_inspected();
    let mut lag = consistency::lag(declaration, exchange);
    // A 202 has said that the deletion takes a while.
    if exchange.ledger().is_processing() && !is_inspected {
        lag *= 4;
    }
    let mut retries = Retries::new(exchange, Some(lag.min(limit)));
    // If the API returns an object for any id, no read can show the deletion. That does not apply to an element of a
    // parent's list, which is found only while the list has it.
    if deletion == Deletion::Unmarked && declaration.binding.element.is_none() {
        let probe = || occupant::finds_any_id(declaration, exchange, known);
        if *learned.is_always_there.get_or_init(probe).await {
            return Ok(());
        }
    }
    loop {
        match &deletion {
            Deletion::Recorded => return Ok(()),
            Deletion::Changed if !exchange.ledger().is_processing() => return Ok(()),
            Deletion::Changed | Deletion::Changing if started.elapsed() >= lag => return Ok(()),
            Deletion::Changed | Deletion::Changing => {}
            Deletion::Failed(status) => {
                return Err(Failure::new(format!(
                    "The deletion was accepted, but the object has the status `{}`. {STILL_THERE}",
                    exchange.shown_text(status)
                )));
            }
            Deletion::Unmarked
                if learned.stays.load(Ordering::Relaxed) || started.elapsed() >= lag =>
            {
                break;
            }
            Deletion::Unmarked => {}
            // A deletion that is visibly in progress gets the whole timeout.
            Deletion::Running(_) => _ = retries.extend(limit),
        }
        let may_go_on =
            retries.pause().await && !exchange.context.is_cancelled() && started.elapsed() < limit;
        if !may_go_on {
            break;
        }
        match read_deletion(declaration, exchange, known).await {
            Ok(Some(next)) => deletion = next,
            Err(failure) if failure.is_transient() || exchange.context.is_cancelled() => {}
            // The API has accepted the delete, so a lasting error such as 403 ends the wait too.
            Ok(None) | Err(_) => return Ok(()),
        }
    }
    match &deletion {
        Deletion::Running(sign) => return Err(still_deleting(exchange, sign)),
        Deletion::Recorded | Deletion::Changed | Deletion::Changing => return Ok(()),
        Deletion::Failed(_) | Deletion::Unmarked => {}
    }
    if is_inspected {
        // The live test deletes many objects of one type, and reads each itself.
        learned.stays.store(true, Ordering::Relaxed);
        let summary = format!(
            "{} can still be read after its deletion",
            declaration.type_name
        );
        Warning::Waived.report(summary, STILL_READ, diagnostics);
        return Ok(());
    }
    if exchange.context.is_cancelled() && !exchange.context.is_overdue() {
        return Err(Failure::new(INTERRUPTED));
    }
    // A cache, or an archive that the list leaves out, may keep a deleted object readable.
    if Box::pin(in_list::listed(declaration, exchange, known)).await == Listed::No {
        return Ok(());
    }
    Err(Failure::new(STILL_READ)
        .and(STILL_THERE)
        .advise("If it is deleted all the same, remove it with `terraform state rm`.")
        .suggest_if(
            "the API only takes longer to delete",
            declaration.type_name,
            &Observation::NewObjectNotFound,
        )
        .also_for_maintainer(
            "If it keeps deleted objects, name the value that marks them in the resource's `soft_delete`.",
        ))
}

const STILL_READ: &str = "The API accepted the delete, but still returns the object, without a sign that it is \
    deleted or being deleted.";

/// The failure for a deletion that has not ended in time.
fn still_deleting(exchange: &Exchange<'_>, sign: &str) -> Failure {
    if exchange.context.is_cancelled() && !exchange.context.is_overdue() {
        return Failure::new(INTERRUPTED);
    }
    let (when, advice) = match exchange.context.time_left() {
        Some(_) => (
            "at the end of the timeout".to_owned(),
            "If it needs more time, raise `timeouts.delete`.",
        ),
        None => (
            format!("after {} minutes", LIMIT.as_secs() / 60),
            "Apply again when the deletion has ended.",
        ),
    };
    Failure::new(format!(
        "The deletion was accepted, but the object still shows `{}` {when}. {STILL_THERE} {advice}",
        exchange.shown_text(sign)
    ))
    .with_summary("Timed out")
}
