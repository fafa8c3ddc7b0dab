//! Keeps an object that may only be missing because the client has no access. Many APIs hide a private object behind a 404.
//!
//! | Beside the 404 | The object |
//! | --- | --- |
//! | The provider has no credentials, and had some when it last saw the object | Stays |
//! | The list returns 401 | Stays |
//! | The list returns 403 | Stays, unless its parent is gone or the safeguard `absence` is off |

use super::{parent, proxy};
use crate::declaration::Safeguard;
use crate::exchange::Exchange;
use crate::failure::Failure;
use crate::resource::{RestResource, import};
use tfsdk::Value;

const STAYS: &str =
    "The API may hide the object from a client without access, so it stays in the state.";
const OTHERWISE: &str = "If the object was deleted, remove it with `terraform state rm`.";

/// Fails if the object was last seen with credentials, and the provider has none now.
pub(super) fn check_credentials(
    resource: &RestResource,
    exchange: &Exchange<'_>,
) -> Result<(), Failure> {
    let read = resource.declaration.binding.read.as_ref();
    let is_public = read.is_some_and(|read| read.anonymous);
    if is_public || !resource.private.get().authenticated || exchange.client.has_credentials() {
        return Ok(());
    }
    let advice = exchange.client.credentials_advice();
    Err(Failure::new(
        "The object was not found, but the provider has no credentials, and had some before.",
    )
    .and(STAYS)
    .advise(&format!("{advice} {OTHERWISE}")))
}

/// Fails if the list, which has shown nothing about the object, is denied to this client.
pub(super) async fn check_list(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
) -> Result<(), Failure> {
    if import::is_first_read(resource) {
        return Ok(());
    }
    let Some(request) = proxy::list_request(resource.declaration, exchange, known) else {
        return Ok(());
    };
    let Ok(response) = exchange.response(&request).await else {
        return Ok(());
    };
    let is_denied = match response.status {
        401 => true,
        403 => {
            exchange.has(Safeguard::Absence)
                && parent::gone_parent(resource, exchange, known)
                    .await
                    .is_none()
        }
        _ => false,
    };
    if !is_denied {
        return Ok(());
    }
    let advice = if exchange.client.has_credentials() {
        "Check that the provider's credentials are valid, and may list these objects.".to_owned()
    } else {
        exchange.client.credentials_advice()
    };
    let cause = format!(
        "The object was not found, but {} returned {}.",
        exchange.describe(&request),
        response.status_text()
    );
    Err(Failure::new(cause)
        .and(STAYS)
        .advise(&format!("{advice} {OTHERWISE}")))
}
