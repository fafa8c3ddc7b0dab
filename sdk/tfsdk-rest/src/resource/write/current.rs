//! Reads the object for an expression that names `$current`, before each attempt of a write.

use super::Write;
use crate::exchange::{Reply, further_reads};
use crate::failure::Failure;
use crate::resource::identity;
use crate::resource::preserve::unmanaged::{self, Awaited};
use crate::wire::request::Phase;
use crate::wire::response;
use tfsdk::value::json::Json;

/// Sends the request as it is decided. An echo is built on top of `object`.
pub(crate) async fn send_onto(write: Write<'_>, object: Option<&Json>) -> Result<Reply, Failure> {
    let (exchange, operation, decision) = (write.exchange, write.operation, write.decision);
    let mut current = None;
    if exchange.needs_current(operation, decision) {
        current = match Box::pin(read_current(write)).await? {
            None if decision.phase == Phase::Create => Some(Json::Null),
            None => return Ok(Reply::Gone(Failure::new(MISSING))),
            found => found,
        };
    }
    let (arguments, current) = (write.arguments, current.as_ref());
    (exchange.call_onto(operation, arguments, Some(decision), object, current)).await
}

/// The object before any hook or expression has changed it; `None` if it does not exist, or has no id yet.
async fn read_current(write: Write<'_>) -> Result<Option<Json>, Failure> {
    let declaration = write.resource.declaration;
    let exchange = write.exchange;
    if !identity::missing_identity(declaration, write.arguments).is_empty() {
        return Ok(None);
    }
    let Some((value, captured)) = Box::pin(unmanaged::read_fresh(write, Awaited::Revision)).await?
    else {
        return Ok(None);
    };
    exchange.mask_secrets_of(&value);
    let mut current = captured.original.unwrap_or(captured.json);
    further_reads::complete_current(
        declaration,
        exchange,
        [write.arguments, &value],
        &mut current,
    )
    .await?;
    exchange.mask_secrets_of(&response::decode(exchange.attributes, &current, "").value);
    Ok(Some(current))
}

const MISSING: &str = "The read before the request did not find the object.";
