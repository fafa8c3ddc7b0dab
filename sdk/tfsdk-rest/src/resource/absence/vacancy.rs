//! Reads the object with a planned id before its create, which may overwrite it. As in a refresh, a response that need
//! not come from the API does not show that the id is free.
//!
//! ```text
//! GET /hives/north -> 404 "no upstream for this route"
//! GET /hives       -> 200 […]                             the API responds again
//! GET /hives/north -> 200 {"keeper": "ann"}               so the create is not sent
//! ```

use super::proxy;
use crate::exchange::Exchange;
use crate::exchange::origin::Wording;
use crate::failure::{Failure, NotFound};
use crate::resource::RestResource;
use crate::resource::identity::instances;
use crate::resource::lookup::in_list::{self, Listed};
use crate::resource::read::{self, Lookup};
use crate::resource::waiting::consistency;
use crate::wire::response::Decoded;
use tfsdk::Value;

/// The object that has the id of `plan`; `None` if there is none.
pub(crate) async fn fetch_before_create(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    plan: &Value,
) -> Result<Option<Decoded>, Failure> {
    let declaration = resource.declaration;
    match read::look_up(declaration, exchange, plan).await? {
        Lookup::Found(found) => Ok(Some(found)),
        // The read may lag behind the create of another resource.
        _ if instances::is_created_in_this_run(declaration, exchange.client, plan) => {
            Box::pin(consistency::fetch_new(declaration, exchange, plan)).await
        }
        Lookup::Denied(denial) => match in_list::listed(declaration, exchange, plan).await {
            Listed::Yes => Err(listed_after(denial)),
            Listed::No | Listed::Unknown => Ok(None),
        },
        Lookup::NotFound(Some(missing)) if !Wording::of(&missing).is_like_an_api() => {
            Box::pin(rule_out_proxy(resource, exchange, &missing, plan)).await
        }
        Lookup::NotFound(_) | Lookup::Absent => Ok(None),
    }
}

async fn rule_out_proxy(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    missing: &NotFound,
    plan: &Value,
) -> Result<Option<Decoded>, Failure> {
    let declaration = resource.declaration;
    let Some(operation) = &declaration.binding.read else {
        return Ok(None);
    };
    let listed = in_list::listed(declaration, exchange, plan).await;
    let probed = match listed {
        Listed::No => return Ok(None),
        Listed::Yes => Ok(()),
        Listed::Unknown => proxy::probe(resource, exchange, operation, missing, plan).await,
    };
    // The route may have come back since the first read.
    if let Some(found) = read::fetch(declaration, exchange, plan).await? {
        return Ok(Some(found));
    }
    let response = format!("{} returned {}", missing.call, missing.returned());
    match probed {
        _ if listed == Listed::Yes => Err(listed_after(Failure::new(response))),
        // Small APIs return one plain text for every path, so only the signs of a gateway stop the create.
        Err(tried) if Wording::of(missing).is_like_a_gateway() => Err(Failure::new(format!(
            "{response}{tried}, and the provider cannot confirm that the response came from the API. Nothing was \
             created, because the request could overwrite an existing object. Check the provider's `{}` and any \
             proxy in front of the API, then apply again.",
            missing.endpoint
        ))
        .for_maintainer(proxy::OWN_404_ADVICE)
        .conflicting(true)),
        _ => Ok(None),
    }
}

fn listed_after(failure: Failure) -> Failure {
    failure
        .advise(
            "But the API's list has the object, so nothing was created. Import it to manage it, or delete it first.",
        )
        .conflicting(true)
}
