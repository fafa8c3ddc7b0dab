//! Finds a create-only value that the server has dropped. Many responses have null for such a value although it was used, so
//! that alone is no error. It is one if the list shows the value for another object, such as the one that this replaces:
//!
//! ```text
//! POST /disks {"vault": "v1"}  ->  {"id": 2, "vault": null}
//! GET  /disks                  ->  [{"id": 1, "vault": "v1"}, {"id": 2, "vault": null}]    fails, so disk 1 can stay
//! ```

use super::creation::Creation;
use crate::declaration::Kind;
use crate::failure::{Failure, Observation, Trait};
use crate::resource::lookup::in_list;
use crate::resource::write::{DESCEND, SKIP_MEMBERS};
use crate::value::secrets::may_be_secret;
use crate::value::{at, is_zero, pointer};
use crate::wire::request::address;
use std::ops::ControlFlow;
use tfsdk::Value;
use tfsdk::value::json::Json;

/// Most lists need no second request for these.
const MOST_COMPARED: usize = 20;

/// `state` is that of the new object.
pub(super) async fn check_none_dropped(
    creation: &Creation<'_>,
    state: &Value,
) -> Result<(), Failure> {
    let nulls = returned_as_null(creation);
    // The live test compares each argument itself.
    if nulls.is_empty() || creation.exchange.client.is_inspected() {
        return Ok(());
    }
    let (mut dropped, mut compared) = (None, 0);
    in_list::each_listed(
        creation.declaration,
        creation.exchange,
        state,
        |other, _| {
            dropped = nulls.iter().find(|address| !is_zero(at(&other, address)));
            compared += 1;
            match dropped.is_some() || compared == MOST_COMPARED {
                true => ControlFlow::Break(()),
                false => ControlFlow::Continue(()),
            }
        },
    )
    .await;
    let Some(address) = dropped else {
        return Ok(());
    };
    let failure = Failure::new(format!(
        "The API returns null for `{address}`, where a value was planned, although it lists that value for other objects."
    ))
    .or_advise("Check whether the new object has the value, and configure one that the API keeps.");
    Err(failure.suggest_if(
        "the API applies this value, but its responses do not always show that",
        creation.declaration.type_name,
        &Observation::Attribute(address.clone(), Trait::NeverShown),
    ))
}

/// The addresses of the configured create-only values, outside collections, for which the last response has null.
fn returned_as_null(creation: &Creation<'_>) -> Vec<String> {
    let response = creation.exchange.written_json().unwrap_or_default();
    let mut addresses = Vec::new();
    creation.decision.walk(&mut |attribute, chain, step| {
        let is_shown =
            attribute.returned && !attribute.may_be_withheld() && !may_be_secret(attribute);
        if !is_shown || is_zero(step.wanted) || step.wanted.is_unknown() {
            return SKIP_MEMBERS;
        }
        let place = String::from_iter(chain.iter().map(|one| pointer::of_attribute(one)));
        let is_create_only = chain.iter().any(|one| one.replaces);
        if is_create_only && response.pointer(&place) == Some(&Json::Null) {
            addresses.push(address(chain));
            return SKIP_MEMBERS;
        }
        match attribute.kind {
            Kind::Object(_) => DESCEND,
            _ => SKIP_MEMBERS,
        }
    });
    addresses
}
