//! Decides whether a 403 for a read or a delete means a deleted object, or a loss of access. Many APIs return 403 in
//! place of 404, so as not to reveal which ids exist. The mapping's `gone` lists the responses that mean a deleted
//! object.
//!
//! | The resource's list | The mapping lists 403 under `gone` | It does not |
//! | --- | --- | --- |
//! | Has the object | Error | Error |
//! | Lacks it | Gone | Gone |
//! | Cannot be read, or there is none | Gone, unless all related requests are denied | Error, unless the parent is gone |
//!
//! `check_mapped_403` implements the middle column, and `sign_of_absence` the right one.

use super::{endpoint, parent, proxy};
use crate::exchange::Exchange;
use crate::failure::Failure;
use crate::resource::RestResource;
use crate::resource::lookup::in_list::{self, Listed};
use tfsdk::Value;

/// For a 403 that the mapping lists under `gone`. Fails with `denial` if the object may still exist.
pub(super) async fn check_mapped_403(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    denial: Failure,
    known: &Value,
    listed: Listed,
) -> Result<(), Failure> {
    let reason = match listed {
        Listed::Yes => "The API's list still has the object",
        Listed::Unknown if is_all_denied(resource, exchange, known).await => {
            "The list and the paths above the object are denied too"
        }
        Listed::No | Listed::Unknown => return Ok(()),
    };
    Err(denial.and(&format!("{reason}, so it does not count as deleted.")))
}

/// Whether `failure` is a 403 that the mapping does not list, but that the API returns in place of a 404.
pub(crate) async fn means_gone(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    failure: &Failure,
    known: &Value,
) -> bool {
    if !may_hide_absence(resource, failure) {
        return false;
    }
    let listed = in_list::listed(resource.declaration, exchange, known).await;
    sign_of_absence(resource, exchange, known, listed)
        .await
        .is_some()
}

/// Whether `failure` is a 403 that could stand for a 404. If the provider's endpoint has changed, the credentials may
/// just be invalid there, so the 403 says nothing about the object.
pub(super) fn may_hide_absence(resource: &RestResource, failure: &Failure) -> bool {
    failure.is_forbidden() && !endpoint::has_changed(resource)
}

/// The evidence that an object whose read returned 403 does not exist, as the start of a message.
pub(super) async fn sign_of_absence(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
    listed: Listed,
) -> Option<String> {
    match listed {
        Listed::Yes => None,
        Listed::No => Some("The API's list lacks the object".to_owned()),
        Listed::Unknown => {
            let read = parent::gone_parent(resource, exchange, known).await?;
            Some(format!("{read} does not find the parent of the object"))
        }
    }
}

/// Whether the credentials have lost all access: the list and all paths above the object fail, at least one with 401 or
/// 403. If only a parent had been deleted, some higher path would still succeed.
async fn is_all_denied(resource: &RestResource, exchange: &Exchange<'_>, known: &Value) -> bool {
    let declaration = resource.declaration;
    let Some(read) = &declaration.binding.read else {
        return false;
    };
    if in_list::collection(declaration).is_none() {
        return false;
    }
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
