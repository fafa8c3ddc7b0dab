//! Retries reads for eventually consistent APIs, whose replicas lag behind a create, an update or a delete.
//!
//! ```text
//! POST /drinks  -> 201 {"id": 7}
//! GET /drinks/7 -> 404, 404, 200
//! ```
//!
//! The mapping's `consistency` may set for how long such reads are retried (`read_retry`; otherwise three times), and how
//! many equal responses in a row end a read-back (`alike`). Other times are multiples of the client's first pause between
//! retries, which is normally half a second. `known` is a state or a plan whose ids address the object.

use crate::declaration::{Operation, Resource};
use crate::exchange::{Exchange, Retries};
use crate::failure::Failure;
use crate::resource::identity::instances;
use crate::resource::lookup::in_list::{self, Listed};
use crate::resource::{RestResource, lookup, read};
use crate::wire::response::Decoded;
use std::time::{Duration, Instant};
use tfsdk::Value;

/// How long reads may differ before the last one is taken as it is.
const MAX_TIME_TO_AGREE: Duration = Duration::from_secs(60);

pub(crate) fn read_retries<'a>(
    declaration: &'static Resource,
    exchange: &'a Exchange<'a>,
) -> Retries<'a> {
    let consistency = declaration.binding.consistency;
    Retries::new(exchange, consistency.map(|mapped| mapped.read_retry))
}

/// The retries of a read that contradicts a write, before the apply fails: four, or more after a 202.
pub(crate) fn retries_before_error<'a>(
    declaration: &'static Resource,
    exchange: &'a Exchange<'a>,
) -> Retries<'a> {
    let mut retries = read_retries(declaration, exchange).once_more();
    if exchange.ledger().is_processing() {
        retries.extend(lag(declaration, exchange) * 4);
    }
    retries
}

/// How long after a create the object may not be found: 15 seconds, unless the mapping allows more.
pub(crate) fn lag(declaration: &'static Resource, exchange: &Exchange<'_>) -> Duration {
    let consistency = declaration.binding.consistency;
    let mapped = consistency.map_or(Duration::ZERO, |consistency| consistency.read_retry);
    mapped.max(exchange.client.first_pause() * 30)
}

/// How long a status is polled that may be work, and may as well last: a minute, unless the mapping allows more.
pub(crate) fn patience(declaration: &'static Resource, exchange: &Exchange<'_>) -> Duration {
    lag(declaration, exchange) * 4
}

/// How much of [`lag`] is left for an object that no refresh has found since its create. `None` for any other object.
pub(crate) fn lag_left(resource: &RestResource, exchange: &Exchange<'_>) -> Option<Duration> {
    let created = instances::unread_since(&resource.private)?;
    lag(resource.declaration, exchange).checked_sub(created.elapsed().ok()?)
}

/// Reads an object that was just created, and retries while it is not found.
pub(crate) async fn fetch_new(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
) -> Result<Option<Decoded>, Failure> {
    let mut retries = read_retries(declaration, exchange);
    loop {
        let found = read::fetch(declaration, exchange, known).await?;
        if found.is_some() || !pause_for_new(declaration, exchange, &mut retries, known).await {
            return Ok(found);
        }
    }
}

/// Like `fetch_new`, but searches `list` for the values of `plan`. Ignores the object `except`, which existed before.
pub(crate) async fn find_new(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    list: &'static Operation,
    plan: &Value,
    except: Option<&Value>,
) -> Result<Option<Decoded>, Failure> {
    let mut retries = read_retries(declaration, exchange);
    loop {
        let found = lookup::find::search(declaration, &exchange.confirming(), list, plan, except)
            .await?
            .found();
        if found.is_some() || !pause_for_new(declaration, exchange, &mut retries, plan).await {
            return Ok(found);
        }
    }
}

/// Pauses before a new object is read again; false if no retry is left.
pub(crate) async fn pause_for_new(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    retries: &mut Retries<'_>,
    known: &Value,
) -> bool {
    if retries.pause().await {
        return true;
    }
    // An object that the list has certainly exists, so it gets more time. The limit can be raised only once.
    let is_extended = retries.extend(lag(declaration, exchange) * 4);
    if !is_extended {
        return false;
    }
    let listed = Box::pin(in_list::listed(declaration, exchange, known)).await;
    listed == Listed::Yes && retries.pause().await
}

/// Whether an object that was just read disappears, as it does after a delete that reads lag behind.
pub(crate) async fn vanishes(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
) -> bool {
    let mut retries = read_retries(declaration, exchange);
    while retries.pause().await {
        if matches!(read::fetch(declaration, exchange, known).await, Ok(None)) {
            return true;
        }
    }
    false
}

/// Whether the mapping requires several equal reads in a row, so that a write's response is not enough.
pub(crate) fn reads_must_agree(declaration: &'static Resource) -> bool {
    let consistency = declaration.binding.consistency;
    consistency.is_some_and(|consistency| consistency.alike > 1)
}

/// Reads until as many responses in a row are equal as the mapping requires.
pub(crate) async fn read_until_stable(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
    mut last: Decoded,
) -> Result<Decoded, Failure> {
    let Some(consistency) = declaration.binding.consistency else {
        return Ok(last);
    };
    let started = Instant::now();
    let mut equal_in_a_row = 1;
    while equal_in_a_row < consistency.alike
        && started.elapsed() < MAX_TIME_TO_AGREE
        && !exchange.read_context().is_cancelled()
    {
        let (client, context) = (exchange.client, exchange.read_context());
        client.pause_for(context, client.first_pause()).await;
        match read::fetch(declaration, exchange, known).await? {
            Some(next) if next.value == last.value => equal_in_a_row += 1,
            Some(next) => {
                equal_in_a_row = 1;
                last = next;
            }
            // This replica does not have the object yet.
            None => equal_in_a_row = 0,
        }
    }
    Ok(last)
}
