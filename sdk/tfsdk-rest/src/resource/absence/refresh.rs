//! Reads an object in a refresh, and picks the check for each way in which that can fail.
//!
//! | The read returns | Check |
//! | --- | --- |
//! | 404, or a list without the object | `not_found` |
//! | 403, which the mapping lists under `gone` | Gone, unless there is evidence against it |
//! | Any other 403 | An error, unless the object's parent is gone |
//! | An empty body | An error, with a suggestion for the mapping if the list lacks the object |

use super::shared_walk::SharedWalk;
use super::{Existence, denial, not_found};
use crate::declaration::Resource;
use crate::exchange::{Exchange, gone_with};
use crate::failure::{Failure, Observation};
use crate::resource::lookup::in_list::Listed;
use crate::resource::read::{self, Lookup};
use crate::resource::{RestResource, import};
use tfsdk::{Diagnostics, Value};
use tfsdk_conventions::suggestion;

/// Reads the object whose ids are in the state `known`. The mapping's `gone` lists the responses that mean a deleted
/// object.
pub(crate) async fn fetch_unless_gone(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
    diagnostics: &mut Diagnostics,
) -> Result<Existence, Failure> {
    let declaration = resource.declaration;
    match look_up_in_session(declaration, exchange, known).await {
        Ok(Lookup::Found(found)) => Ok(Existence::Read(found)),
        Ok(Lookup::Denied(failure)) => {
            let listed = Box::pin(listed(declaration, exchange, known)).await;
            Box::pin(denial::check_mapped_403(
                resource, exchange, failure, known, listed,
            ))
            .await?;
            Ok(Existence::Gone)
        }
        Ok(lookup @ (Lookup::Absent | Lookup::NotFound(_))) => {
            Box::pin(not_found::verify_absence(
                resource,
                exchange,
                &lookup,
                known,
                diagnostics,
            ))
            .await
        }
        // An import has no object to remove from the state, so it reports the 403 as it is.
        Err(failure)
            if !import::is_first_read(resource) && denial::may_hide_absence(resource, &failure) =>
        {
            let listed = Box::pin(listed(declaration, exchange, known)).await;
            let object = (known, listed);
            Box::pin(denial::check_403(
                resource,
                exchange,
                failure,
                object,
                diagnostics,
            ))
            .await?;
            Ok(Existence::Gone)
        }
        Err(failure) => {
            Err(Box::pin(explain_empty_read(declaration, exchange, known, failure)).await)
        }
    }
}

/// An API may answer an expired session with an empty list, so it takes a new session to believe a success without the object.
async fn look_up_in_session(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
) -> Result<Lookup, Failure> {
    let lookup = read::look_up(declaration, exchange, known).await?;
    let is_empty_success = match &lookup {
        Lookup::Absent => true,
        Lookup::NotFound(missing) => missing.as_ref().is_some_and(|one| one.is_success),
        Lookup::Found(_) | Lookup::Denied(_) => false,
    };
    // An expired cookie makes the client anonymous, and that may get a 404.
    let may_be_hidden =
        matches!(lookup, Lookup::NotFound(_)) && exchange.client.reception().is_some();
    if !(is_empty_success || may_be_hidden) || !exchange.doubts_session() {
        return Ok(lookup);
    }
    exchange.client.discard_sessions();
    Box::pin(read::look_up(declaration, exchange, known)).await
}

/// If the read has returned an empty body and the list lacks the object, suggests adding that response to the mapping's
/// `gone`. Without the list's evidence, the empty body could be a fault of the server.
async fn explain_empty_read(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
    failure: Failure,
) -> Failure {
    let read = declaration.binding.read.as_ref();
    match read.zip(failure.empty_status()) {
        Some((read, status)) if listed(declaration, exchange, known).await == Listed::No => {
            let gone = gone_with(read, status, suggestion::Value::Null);
            let observation = Observation::EmptyWhenUnlisted(gone);
            failure.suggest(declaration.type_name, Some(observation))
        }
        _ => failure,
    }
}

async fn listed(declaration: &'static Resource, exchange: &Exchange<'_>, known: &Value) -> Listed {
    let shared = SharedWalk::of(declaration, exchange, known);
    shared.listing(declaration, exchange, known).await.listed
}
