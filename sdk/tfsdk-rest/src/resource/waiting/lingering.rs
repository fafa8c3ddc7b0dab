//! Waits for an object that can still be read after its delete was accepted, where no wait is declared. Otherwise the
//! objects that it uses could refuse their own deletion.
//!
//! | The read after the delete returns | [`Deletion`] | Result |
//! | --- | --- | --- |
//! | 404, or another object | none | Done |
//! | `{"status": "deleted"}` | `Recorded` | Done |
//! | `{"status": "deleting"}` | `Running` | Polls until the timeout |
//! | `{"status": "delete_failed"}` | `Failed` | An error |
//! | The object as it was | `Unmarked` | It may be cached, a setting or soft-deleted: polls while reads may lag, then warns |
//!
//! `known` is the state of the deleted object.

use super::consistency;
use super::deletion::{INTERRUPTED, STILL_THERE};
use super::deletion_status::{read_deletion, time_left};
use crate::client::deletions::Deleted;
use crate::declaration::Resource;
use crate::exchange::{Exchange, Retries};
use crate::failure::Failure;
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

/// Polls as the table above says. `learned` is what earlier deletes of this resource type have found out in this run,
/// so that only the first one waits in vain.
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
    let lag = consistency::lag(declaration, exchange);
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
            Deletion::Failed(status) => {
                return Err(Failure::new(format!(
                    "The deletion was accepted, but the object has the status `{}`. {STILL_THERE}",
                    exchange.shown_text(status)
                )));
            }
            // Once one object has outlasted the lag, the others of its type are not waited for.
            Deletion::Unmarked
                if learned.stays.load(Ordering::Relaxed) || started.elapsed() >= lag =>
            {
                learned.stays.store(true, Ordering::Relaxed);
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
    if let Deletion::Running(sign) = &deletion {
        return still_deleting(declaration, exchange, sign, diagnostics);
    }
    diagnostics.warning(
        format!("{} can still be read after its deletion", declaration.type_name),
        "The API accepted the delete, but still returns the object, without a sign that it is deleted or being \
         deleted. It was removed from the state. Check in the API that it goes away. Until then, the objects that \
         it uses may refuse their deletion: if they do, apply again later.",
    );
    Ok(())
}

/// Reports a deletion that has not ended in time. That is an error only if the user can raise a timeout: otherwise
/// an error could block the destroy for good.
fn still_deleting(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    sign: &str,
    diagnostics: &mut Diagnostics,
) -> Result<(), Failure> {
    if exchange.context.is_cancelled() && !exchange.context.is_overdue() {
        return Err(Failure::new(INTERRUPTED));
    }
    let late = format!(
        "The deletion was accepted, but the object still shows `{}`",
        exchange.shown_text(sign)
    );
    let has_timeout = exchange.context.time_left().is_some();
    if has_timeout {
        return Err(Failure::new(format!(
            "{late} at the end of the timeout. {STILL_THERE} If it needs more time, raise `timeouts.delete`."
        ))
        .with_summary("Timed out"));
    }
    diagnostics.warning(
        format!("{} is still being deleted", declaration.type_name),
        format!(
            "{late} after {} minutes. It was removed from the state. Check in the API that the deletion ends.",
            LIMIT.as_secs() / 60
        ),
    );
    Ok(())
}
