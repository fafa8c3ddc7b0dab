//! Builds, checks and sends one request. If an expression in the mapping names `$current`, the object is read first.
//!
//! | The read finds | `$current` |
//! | --- | --- |
//! | `{"id": 1, "revision": 7}` | That JSON, before any hook or expression |
//! | Nothing, in a create | Null |
//! | Nothing, in any other write | The request is not sent, and the object counts as gone |

use super::{Write, check, delayed};
use crate::exchange::{Reply, further_reads};
use crate::failure::{Failure, RETRY};
use crate::resource::identity;
use crate::resource::preserve::reads::{self, Awaited, ObjectRead};
use crate::resource::read::{self, Lookup};
use crate::wire::request::{Phase, Request};
use crate::wire::response;
use tfsdk::value::json::Json;

/// Sends a request that replaces nothing of the object: its create, its delete, or the request for a member.
pub(crate) async fn send_with_current(write: Write<'_>) -> Result<Reply, Failure> {
    let Some(current) = current_for(write).await? else {
        return Box::pin(unfound(write)).await;
    };
    let request = build(write, None, current.as_ref())?;
    write.exchange.send_built(write.operation, request).await
}

/// Sends a request for an existing object, unless it may erase a secret or undo someone's change. `echoed` is given only
/// for `body: echo`: it is the object as just read, to which the body applies the changes.
pub(crate) async fn send_checked(
    write: Write<'_>,
    echoed: Option<&Json>,
) -> Result<Reply, Failure> {
    match build_checked(write, echoed).await? {
        Some(request) => Box::pin(delayed::send_while_current(write, request)).await,
        None => Box::pin(unfound(write)).await,
    }
}

/// The request of [`send_checked`]. `None` if the object is gone.
pub(super) async fn build_checked(
    write: Write<'_>,
    echoed: Option<&Json>,
) -> Result<Option<Request>, Failure> {
    let Some(current) = current_for(write).await? else {
        return Ok(None);
    };
    check::check_changes_of_others(write)?;
    check::check_object(write, echoed)?;
    let request = build(write, echoed, current.as_ref())?;
    let depends_on = |address: &str| {
        let sources = [echoed, current.as_ref()];
        (write.exchange).depends_on(
            write.operation,
            write.arguments,
            write.decision,
            sources,
            address,
        )
    };
    check::check_added_values(write, &request, depends_on)?;
    check::check_rewritten(write, &request)?;
    Ok(Some(request))
}

fn build(
    write: Write<'_>,
    echoed: Option<&Json>,
    current: Option<&Json>,
) -> Result<Request, Failure> {
    (write.exchange).build_onto(
        write.operation,
        write.arguments,
        Some(write.decision),
        echoed,
        current,
    )
}

/// The value of `$current`, if an expression needs one. `None` if the object is gone.
async fn current_for(write: Write<'_>) -> Result<Option<Option<Json>>, Failure> {
    if !write
        .exchange
        .needs_current(write.operation, write.decision)
    {
        return Ok(Some(None));
    }
    let current = Box::pin(read_current(write)).await?;
    let of_new_object = (write.decision.phase == Phase::Create).then_some(Json::Null);
    Ok(current.or(of_new_object).map(Some))
}

/// The reply for an object that the read before the write has not found. The caller of a delete must check the origin of a 404, so
/// the read is repeated for its response.
pub(super) async fn unfound(write: Write<'_>) -> Result<Reply, Failure> {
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
