//! Polls the asynchronous operations that a request has started, one after the other.

use super::Done;
use super::operations::{request_of, wait_of};
use crate::exchange::Exchange;
use crate::exchange::poll::{Task, WaitFailure, at, track, waiter};
use crate::private_state::Underway;
use crate::resource::RestResource;
use crate::resource::plan::provider_defaults;
use tfsdk::Value;

/// Polls each asynchronous operation of `underway` until it ends, and returns their results.
pub(crate) async fn wait_for_operations(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    underway: &Underway,
    known: &Value,
) -> Result<Done, WaitFailure> {
    let declaration = resource.declaration;
    let mut done = Done::default();
    let mut retry_after = underway.retry_after;
    let Some(call) = request_of(declaration, underway.step) else {
        return Ok(done);
    };
    for (index, address) in &underway.operations {
        let Some(wait) = wait_of(declaration, *index) else {
            continue;
        };
        let what = format!("the operation on {} to finish", declaration.type_name);
        let waiter = waiter(what, wait, exchange, retry_after.take());
        let task = Task {
            call,
            address,
            scopes: provider_defaults::scopes(resource),
            arguments: known,
        };
        let progress = None;
        let last_response = track(exchange, waiter, wait, task, progress).await?;
        // Without a last response, the operation has disappeared before it reported its end.
        done.presumed |= last_response.is_none();
        if let Some(last_response) = &last_response
            && let Some(result) = at(last_response, wait.result).into_iter().next()
            && !result.is_null()
        {
            done.results.push(result.clone());
        }
        done.finished.extend(last_response);
    }
    Ok(done)
}
