//! Checks that an object is gone when the response to a destroy's request leaves that in doubt.
//!
//! | `DELETE /drinks/7` returns | The destroy fails if |
//! | --- | --- |
//! | 404 | The 404 may come from a proxy, or the read or the list still has the object |
//! | 403, which the mapping lists under `gone` | The list still has the object, or all related requests are denied |
//! | `200 {"error": "in use"}` | The read still has the object |

use super::{denial, proxy};
use crate::declaration::Resource;
use crate::exchange::{Accepted, Exchange};
use crate::failure::Failure;
use crate::resource::lookup::in_list::{self, Listed};
use crate::resource::lookup::occupant;
use crate::resource::write::Write;
use crate::wire::response::{parse_quietly, reports_error};
use tfsdk::{Diagnostics, Value};

/// Checks that the object is gone after `write`, a delete or a reset, got a response that means "not found".
/// `gone` is the error for that response.
pub(crate) async fn confirm_deleted(
    write: Write<'_>,
    gone: Failure,
    diagnostics: &mut Diagnostics,
) -> Result<(), Failure> {
    let resource = write.resource;
    let declaration = resource.declaration;
    let (exchange, operation, known) = (write.exchange, write.operation, write.arguments);
    if gone.is_forbidden() {
        let listed = in_list::listed(declaration, exchange, known).await;
        return Box::pin(denial::check_mapped_403(
            resource, exchange, gone, known, listed,
        ))
        .await;
    }
    // A response that the mapping identifies as the API's own needs no check.
    let Some(missing) = gone.not_found() else {
        return Ok(());
    };
    if proxy::is_suspect(resource, &missing) {
        proxy::reach_api(resource, exchange, operation, &missing, known).await?;
    }
    // A singleton stays readable, so a read proves nothing.
    if !occupant::is_keyed(declaration) {
        proxy::check_web_page(resource, exchange, operation, &missing, diagnostics)?;
        return Ok(());
    }
    // Some APIs return 404 for a missing permission.
    match occupant::occupant(declaration, exchange, known).await {
        Ok(Some(_)) => {
            return Err(gone.advise(
                "The object can still be read, so it stays in the state. Check that the \
             credentials have permission to delete it. If reads lag behind deletions, apply \
             again later.",
            ));
        }
        Err(failure) if exchange.context.is_cancelled() => return Err(failure),
        // The read does not show the object, so the list decides.
        Ok(None) | Err(_) => {}
    }
    match in_list::listed(declaration, exchange, known).await {
        Listed::Yes => Err(gone.advise(
            "The API's list still has the object, so it stays in the state. Apply again later. If the object is \
             really gone, remove it with `terraform state rm`.",
        )),
        Listed::Unknown => {
            proxy::check_web_page(resource, exchange, operation, &missing, diagnostics)?;
            Ok(())
        }
        Listed::No => Ok(()),
    }
}

/// Fails if a delete reports an error in a successful response, and the object is still there.
pub(crate) async fn check_reported_error(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    accepted: &Accepted,
    known: &Value,
) -> Result<(), Failure> {
    let response = &accepted.response;
    let has_error = parse_quietly(response.report()).is_some_and(|body| reports_error(&body));
    // After a 202, and for a singleton, a read finds the object in any case.
    let can_check = response.status != 202 && occupant::is_keyed(declaration);
    if !has_error || !can_check {
        return Ok(());
    }
    let Ok(Some(_)) = occupant::occupant(declaration, exchange, known).await else {
        return Ok(());
    };
    let message = exchange
        .explanation(response)
        .map_or_else(String::new, |message| format!(": {message}"));
    Err(Failure::new(format!(
        "{} returned {} with an error{message}. The object still exists, so it stays in the \
         state. Resolve the cause that the API reports, then apply again.",
        accepted.call,
        response.status_text()
    ))
    .in_use(exchange.says_in_use(response)))
}
