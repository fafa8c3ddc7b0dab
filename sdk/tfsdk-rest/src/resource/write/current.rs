//! Sends a request whose expression in the mapping may name `$current`: the object as the API has it now. That object is
//! read before each attempt.
//!
//! | The read finds | `$current` |
//! | --- | --- |
//! | `{"id": 1, "revision": 7}` | That JSON, before any hook or expression |
//! | Nothing, in a create | Null |
//! | Nothing, in any other write | The request is not sent, and the object counts as gone |

use super::Write;
use crate::exchange::{Reply, further_reads};
use crate::failure::{Failure, RETRY};
use crate::resource::identity;
use crate::resource::preserve::reads::{self, Awaited, ObjectRead};
use crate::resource::read::{self, Lookup};
use crate::wire::request::Phase;
use crate::wire::response;
use tfsdk::value::json::Json;

/// Sends `write` once. `echoed` is given only for `body: echo`: it is the object as just read, to which the body
/// applies the changes.
pub(crate) async fn send_with_current(
    write: Write<'_>,
    echoed: Option<&Json>,
) -> Result<Reply, Failure> {
    let (exchange, operation) = (write.exchange, write.operation);
    let (arguments, decision) = (write.arguments, write.decision);
    let mut current = None;
    if exchange.needs_current(operation, decision) {
        current = match Box::pin(read_current(write)).await? {
            Some(object) => Some(object),
            None if decision.phase == Phase::Create => Some(Json::Null),
            None => return Box::pin(unfound(write)).await,
        };
    }
    let current = current.as_ref();
    exchange
        .call_onto(operation, arguments, Some(decision), echoed, current)
        .await
}

/// The reply for an object that `read_current` has not found. The caller of a delete must check the origin of a 404, so
/// the read is repeated for its response.
async fn unfound(write: Write<'_>) -> Result<Reply, Failure> {
    let declaration = write.resource.declaration;
    let failure = Failure::new("The read before the request did not find the object.");
    if !identity::is_complete(declaration, write.arguments) {
        return Ok(Reply::Gone(failure));
    }
    match read::look_up(declaration, write.exchange, write.arguments).await? {
        Lookup::Found(_) => Err(failure.or_advise(RETRY)),
        absent => Ok(Reply::Gone(failure.with_not_found(absent.not_found()))),
    }
}

/// `None` if the object does not exist, or has no id yet.
async fn read_current(write: Write<'_>) -> Result<Option<Json>, Failure> {
    let (declaration, exchange) = (write.resource.declaration, write.exchange);
    if !identity::missing_identity(declaration, write.arguments).is_empty() {
        return Ok(None);
    }
    let read = Box::pin(reads::read_fresh(write, Awaited::Revision)).await?;
    let Some(ObjectRead { value, captured }) = read else {
        return Ok(None);
    };
    exchange.mask_secrets_of(&value);
    // `original` is the JSON before hooks and expressions, and is unset if the resource has none.
    let mut current = captured.original.unwrap_or(captured.json);
    // `$current` also gets the values of further reads, such as `GET /pets/1/owner`.
    let known = [write.arguments, &value];
    further_reads::complete_current(declaration, exchange, known, &mut current).await?;
    exchange.mask_secrets_of(&response::decode(exchange.attributes, &current, "").value);
    Ok(Some(current))
}
