//! Waits for an object that can still be read after its delete was accepted, where no wait is declared.

use super::consistency;
use super::steps::{INTERRUPTED, STILL_THERE};
use crate::client::deletions::Deleted;
use crate::declaration::Resource;
use crate::exchange::{Exchange, Retries};
use crate::failure::Failure;
use crate::resource::identity::evidence::Likeness;
use crate::resource::lookup::occupant;
use crate::resource::read;
use crate::schema::timeouts::LIMIT;
use crate::value::untyped;
use crate::wire;
use crate::wire::response::{Deletion, with_own_statuses};
use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};
use tfsdk::value::json::Json;
use tfsdk::{Diagnostics, Value};

/// The wait ends this long before the timeout, so that it can say what it has seen.
const MARGIN: Duration = Duration::from_millis(500);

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
    let deleted = exchange.client.deletions.of(declaration.type_name);
    // The delete has succeeded, so a failure of this read is ignored.
    let Ok(Some(seen)) = Box::pin(deletion(declaration, exchange, known)).await else {
        return Ok(());
    };
    Box::pin(poll_until_gone(
        declaration,
        exchange,
        known,
        &deleted,
        seen,
        diagnostics,
    ))
    .await
}

/// Reads how far the deletion has come; `None` if the object is gone.
async fn deletion(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
) -> Result<Option<Deletion>, Failure> {
    if !occupant::is_keyed(declaration) {
        return Ok(None);
    }
    let reader = exchange.capturing(Vec::new(), false);
    let limit = consistency::lag(declaration, exchange).min(time_left(exchange));
    let found = tokio::time::timeout(
        limit,
        Box::pin(read::fetch_with(declaration, &reader, known, "")),
    )
    .await;
    let found = found.map_err(|_| Failure::new("The read timed out.").transient())??;
    let Some(found) = found.filter(|found| !occupant::is_blank(declaration, found)) else {
        return Ok(None);
    };
    // The response may have a status that the document lacks.
    let mut object = reader.into_captured().json;
    let json = |value| untyped::json(value).unwrap_or_default();
    if object.is_null() || !item_is_read(declaration) {
        object = json(&found.value);
    }
    let id = wire::identity(declaration).pop().unwrap_or_default();
    let likeness = Likeness::of(declaration.attributes, id, known, &found.value);
    let own = |object: &Json| with_own_statuses(declaration.type_name, object);
    let (before, object) = (own(&json(known)), own(&object));
    // A new object has taken the id, or the delete has reset a setting.
    if Deletion::of(&object) == Deletion::Unmarked && likeness.is_another() {
        return Ok(None);
    }
    Ok(Some(Deletion::since(&before, &object)))
}

fn item_is_read(declaration: &'static Resource) -> bool {
    let read = declaration.binding.read.as_ref();
    read.is_some_and(|read| read.among.is_empty())
}

/// Polls until the object is gone. One without a sign of deletion (`Unmarked`) may be cached, a setting or
/// soft-deleted, so it only gets as long as reads may lag.
async fn poll_until_gone(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
    deleted: &Deleted,
    mut seen: Deletion,
    diagnostics: &mut Diagnostics,
) -> Result<(), Failure> {
    let (started, limit, lag) = (
        Instant::now(),
        time_left(exchange),
        consistency::lag(declaration, exchange),
    );
    let mut retries = Retries::new(exchange, Some(lag.min(limit)));
    let stays = || deleted.stays.load(Ordering::Relaxed);
    if seen == Deletion::Unmarked && declaration.binding.element.is_none() {
        let probe = || occupant::finds_any_id(declaration, exchange, known);
        if *deleted.is_always_there.get_or_init(probe).await {
            return Ok(());
        }
    }
    loop {
        match &seen {
            Deletion::Recorded => return Ok(()),
            Deletion::Failed(status) => {
                return Err(Failure::new(format!(
                    "The deletion was accepted, but the object has the status `{}`. {STILL_THERE}",
                    exchange.shown_text(status)
                )));
            }
            Deletion::Unmarked if stays() || started.elapsed() >= lag => {
                deleted.stays.store(true, Ordering::Relaxed);
                break;
            }
            Deletion::Unmarked => {}
            Deletion::Running(_) => _ = retries.extend(limit),
        }
        let may_go_on =
            retries.pause().await && !exchange.context.is_cancelled() && started.elapsed() < limit;
        match (may_go_on, &seen) {
            (true, _) => {}
            (false, Deletion::Running(sign)) => {
                return still_deleting(declaration, exchange, sign, diagnostics);
            }
            (false, _) => break,
        }
        match deletion(declaration, exchange, known).await {
            Ok(Some(next)) => seen = next,
            Err(failure) if failure.is_transient() || exchange.context.is_cancelled() => {}
            Ok(None) | Err(_) => return Ok(()),
        }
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
    if exchange.context.time_left().is_some() {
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

fn time_left(exchange: &Exchange<'_>) -> Duration {
    let left = exchange.context.time_left();
    left.map_or(LIMIT, |left| left.saturating_sub(MARGIN))
}
