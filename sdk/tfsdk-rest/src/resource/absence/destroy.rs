//! Checks that an object is gone when the response to a destroy's request leaves that in doubt.
//!
//! | `DELETE /drinks/7` returns | The destroy fails if |
//! | --- | --- |
//! | 404 | The 404 may come from a proxy, the client has no access, the read or the list still has the object, or its id may be the parent's |
//! | 403, which the mapping lists under `gone` | The list still has the object, or all related requests are denied |
//! | `200 {"error": "in use"}` | No read shows that the object is gone |

use super::{access, anonymous, denial, proxy};
use crate::declaration::Resource;
use crate::exchange::{Accepted, Exchange};
use crate::failure::Failure;
use crate::resource::identity::parent_id;
use crate::resource::lookup::in_list::{self, Listed};
use crate::resource::lookup::occupant;
use crate::resource::write::Write;
use crate::wire::response::{decode, is_error_body, parse_quietly, reports_error};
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
    Box::pin(anonymous::rule_out(resource, exchange, known)).await?;
    if gone.is_forbidden() {
        let listed = in_list::listed(declaration, exchange, known).await;
        return Box::pin(denial::check_mapped_403(
            resource, exchange, gone, known, listed,
        ))
        .await;
    }
    if parent_id::shared_with_parent(declaration, known).is_some() {
        return Err(gone.advise(
            "The state has the ID of the object's parent as its own, so the object may still exist. Look it up in the \
             API and delete it there, then remove it from the state with `terraform state rm`.",
        ));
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
            Box::pin(access::check_list(resource, exchange, known)).await?;
            proxy::check_web_page(resource, exchange, operation, &missing, diagnostics)?;
            Ok(())
        }
        Listed::No => Ok(()),
    }
}

/// Fails if a delete reports an error in a successful response, and no read shows that the object is gone.
pub(crate) async fn check_reported_error(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    accepted: &Accepted,
    known: &Value,
) -> Result<(), Failure> {
    let response = &accepted.response;
    let has_error = parse_quietly(response.report()).is_some_and(|body| reports_error(&body));
    // After a 202, a read finds the object in any case.
    if !has_error || response.status == 202 {
        return Ok(());
    }
    let what = if occupant::is_keyed(declaration) {
        match occupant::occupant(declaration, exchange, known).await {
            Ok(None) => return Ok(()),
            Ok(Some(_)) => "still exists",
            Err(_) => "could not be read afterwards",
        }
    } else if is_refusal(declaration, exchange, accepted) {
        "may not have been deleted"
    } else {
        return Ok(());
    };
    let message = exchange
        .explanation(response)
        .map_or_else(String::new, |message| format!(": {message}"));
    Err(Failure::new(format!(
        "{} returned {} with an error{message}. The object {what}, so it stays in the \
         state. Resolve the cause that the API reports, then apply again.",
        accepted.call,
        response.status_text()
    ))
    .introduced_by("The API refused the deletion.")
    .in_use(exchange.says_in_use(response)))
}

/// Decides by the response alone, for a singleton or a resource without a read. Its error may be a property of the
/// deleted object, or say that nothing was left to delete.
fn is_refusal(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    accepted: &Accepted,
) -> bool {
    let (attributes, response) = (declaration.attributes, &accepted.response);
    let json = parse_quietly(response.report()).unwrap_or_default();
    let failure = exchange.refusal_in_success(accepted);
    is_error_body(attributes, &decode(attributes, &json, ""), response)
        && !failure.rejection().reports_absence()
}
