//! Reads an object after its delete was accepted, and says how far the deletion has come. `known` is its state before the
//! delete. `lingering` polls with this.

use super::{consistency, own_status};
use crate::declaration::Resource;
use crate::exchange::Exchange;
use crate::failure::Failure;
use crate::resource::identity::likeness::Likeness;
use crate::resource::lookup::occupant;
use crate::resource::{identity, read};
use crate::schema::timeouts::LIMIT;
use crate::value::untyped;
use crate::wire::response::{Deletion, with_own_statuses};
use std::time::Duration;
use tfsdk::Value;
use tfsdk::value::json::Json;

/// The wait ends this long before the timeout, so that it can say what it has seen.
const MARGIN: Duration = Duration::from_millis(500);

/// `None` if there is nothing to wait for: the object is gone, or is a singleton, which stays readable.
pub(super) async fn read_deletion(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
) -> Result<Option<Deletion>, Failure> {
    if !occupant::is_keyed(declaration) {
        return Ok(None);
    }
    // This exchange keeps the raw JSON of the main read, unedited.
    let (edits, with_further_reads) = (Vec::new(), false);
    let reader = exchange.capturing(edits, with_further_reads);
    let limit = consistency::lag(declaration, exchange).min(time_left(exchange));
    let read = Box::pin(read::fetch_with(
        declaration,
        &reader,
        known,
        read::NO_ATTRIBUTE,
    ));
    let Ok(found) = tokio::time::timeout(limit, read).await else {
        return Err(Failure::new("The read timed out.").transient());
    };
    let Some(found) = found?.filter(|found| !occupant::is_blank(declaration, found)) else {
        return Ok(None);
    };
    // The raw response is preferred, because it may have a status for which there is no attribute.
    let mut raw = reader.into_captured().json;
    if raw.is_null() || !reads_single_object(declaration) {
        raw = untyped::json(&found.value).unwrap_or_default();
    }
    let id = identity::own_id(declaration).unwrap_or_default();
    let likeness = Likeness::of(declaration.attributes, id, known, &found.value);
    // A new object has taken the id, or the delete has reset a setting.
    if Deletion::of(&with_own_statuses(declaration.type_name, &raw)) == Deletion::Unmarked
        && likeness.is_another()
    {
        return Ok(None);
    }
    Ok(Some(deletion_of(
        declaration,
        exchange,
        known,
        (&found.value, &raw),
    )))
}

/// The progress that `object`, whose JSON is `raw`, shows: by the words for a deletion, or else by a change.
pub(super) fn deletion_of(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
    (object, raw): (&Value, &Json),
) -> Deletion {
    // The statuses of other things, such as `backup_status`, say nothing about this deletion.
    let before = with_own_statuses(
        declaration.type_name,
        &untyped::json(known).unwrap_or_default(),
    );
    let stated = Deletion::since(&before, &with_own_statuses(declaration.type_name, raw));
    if stated != Deletion::Unmarked {
        return stated;
    }
    match own_status::change_by_delete(declaration, known, object) {
        // Another request of this destroy, such as one that switches the object off, may have caused the change.
        Deletion::Changed | Deletion::Changing if exchange.ledger().has_written() => {
            Deletion::Unmarked
        }
        changed => changed,
    }
}

fn reads_single_object(declaration: &'static Resource) -> bool {
    let read = declaration.binding.read.as_ref();
    read.is_some_and(|read| read.among.is_empty())
}

/// The time for which a deletion may still be waited for.
pub(super) fn time_left(exchange: &Exchange<'_>) -> Duration {
    let left = exchange.context.time_left();
    left.map_or(LIMIT, |left| left.saturating_sub(MARGIN))
}
