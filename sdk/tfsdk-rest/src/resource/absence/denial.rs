//! Decides whether a 403 for a read or a delete means a deleted object, or a loss of access. Many APIs return 403 in
//! place of 404, so as not to reveal which ids exist. The mapping's `gone` lists the responses that mean a deleted
//! object.
//!
//! | The resource's list | The mapping lists 403 under `gone` | It does not |
//! | --- | --- | --- |
//! | Has the object | Error | Error |
//! | Lacks it | Gone | Error, unless the parent is gone. A list shows only what the credentials may see |
//! | Cannot be read, or there is none | Gone, unless all related requests are denied | Error, unless the parent is gone |
//!
//! `check_mapped_403` implements the middle column, and `check_403` the right one.

use super::{access, endpoint, parent, proxy};
use crate::declaration::Resource;
use crate::exchange::{Exchange, gone_with_status};
use crate::failure::{Failure, Observation, Warning};
use crate::resource::lookup::in_list::{self, Listed};
use crate::resource::{RestResource, identity};
use tfsdk::{Diagnostics, Value};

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

/// For a 403 to a refresh that the mapping does not list. Fails with `denial` if the object may still exist.
pub(super) async fn check_403(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    denial: Failure,
    (known, listed): (&Value, Listed),
    diagnostics: &mut Diagnostics,
) -> Result<(), Failure> {
    let declaration = resource.declaration;
    if listed == Listed::Yes {
        return Err(denial);
    }
    // The live test has deleted the object itself, and proposes the line.
    if listed == Listed::No && exchange.client.is_inspected() {
        let detail = format!(
            "{} The API's list lacks the object{}, so it was removed from the state.",
            denial.cause(),
            identity::shown_ids(declaration, exchange, known)
        );
        Warning::Waived.report(
            format!("{} counts as deleted", declaration.type_name),
            detail,
            diagnostics,
        );
        return Ok(());
    }
    let Some(read) = parent::gone_parent(resource, exchange, known).await else {
        let denial = denial.and(
            "The object stays in the state, because the credentials may only have lost access to it. If it was deleted, \
             remove it with `terraform state rm`.",
        );
        return Err(suggest_gone(declaration, denial));
    };
    exchange.log(&format!(
        "{read} does not find the parent, so the object is gone too"
    ));
    Ok(())
}

/// Adds the line by which the status of `refusal` means a missing object.
pub(crate) fn suggest_gone(declaration: &'static Resource, refusal: Failure) -> Failure {
    let Some((read, status)) = declaration.binding.read.as_ref().zip(refusal.status()) else {
        return refusal;
    };
    let condition = format!("the API returns {status} for an object that does not exist");
    let line = Observation::RefusedWhenMissing(gone_with_status(read, status));
    refusal.suggest_if(&condition, declaration.type_name, &line)
}

/// Whether `failure`, from a read after an accepted delete, is a 403 that stands for a 404.
pub(crate) async fn means_gone(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    failure: &Failure,
    known: &Value,
) -> bool {
    if !may_hide_absence(resource, failure) {
        return false;
    }
    match in_list::listed(resource.declaration, exchange, known).await {
        Listed::Yes => false,
        Listed::No => true,
        Listed::Unknown => (parent::gone_parent(resource, exchange, known).await).is_some(),
    }
}

/// Whether `failure` is a 403 for an object that has gone with its parent.
pub(crate) async fn has_gone_parent(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    failure: &Failure,
    known: &Value,
) -> bool {
    may_hide_absence(resource, failure)
        && access::check_credentials(resource, exchange).is_ok()
        && in_list::listed(resource.declaration, exchange, known).await != Listed::Yes
        && (parent::gone_parent(resource, exchange, known).await).is_some()
}

/// Whether `failure` is a 403 that could stand for a 404. If the provider's endpoint has changed, the credentials may
/// just be invalid there, so the 403 says nothing about the object.
pub(super) fn may_hide_absence(resource: &RestResource, failure: &Failure) -> bool {
    failure.is_forbidden() && !endpoint::has_changed(resource)
}

/// Whether the credentials have lost all access: the list and all paths above the object fail, at least one with 403,
/// or a 401 comes first. If only a parent had been deleted, some higher path would still succeed.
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
            Ok(response) if response.status == 401 => return true,
            Ok(response) => is_denied |= response.status == 403,
            Err(_) => {}
        }
    }
    is_denied
}
