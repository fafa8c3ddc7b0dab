//! Decides whether a 403 that the mapping lists under `gone` means a deleted object, or a loss of access.

use super::{Existence, proxy};
use crate::exchange::Exchange;
use crate::failure::Failure;
use crate::resource::RestResource;
use crate::resource::lookup::in_list::{self, Listed};
use tfsdk::Value;

/// Returns `Gone`, unless the list still has the object or all related requests are denied too.
pub(super) async fn verify_denial(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    denial: Failure,
    known: &Value,
    listed: Listed,
) -> Result<Existence, Failure> {
    let reason = match listed {
        Listed::Yes => "The API's list still has the object",
        Listed::Unknown if is_all_denied(resource, exchange, known).await => {
            "The list and the paths above the object are denied too"
        }
        Listed::No | Listed::Unknown => return Ok(Existence::Gone),
    };
    Err(denial.and(&format!("{reason}, so it does not count as deleted.")))
}

/// Whether the list and all paths above the object fail, at least one with 401 or 403. After the deletion of a
/// parent, some higher path still succeeds.
async fn is_all_denied(resource: &RestResource, exchange: &Exchange<'_>, known: &Value) -> bool {
    let read = resource.declaration.binding.read.as_ref();
    let Some(read) = read.filter(|_| in_list::collection(resource.declaration).is_some()) else {
        return false;
    };
    let Ok(item) = exchange.request(read, known, None) else {
        return false;
    };
    let mut is_denied = false;
    for probe in proxy::probes(resource, exchange, read, &item, known) {
        match exchange.response(&probe).await {
            Ok(response) if response.is_success() => return false,
            Ok(response) => is_denied |= matches!(response.status, 401 | 403),
            Err(_) => {}
        }
    }
    is_denied
}
