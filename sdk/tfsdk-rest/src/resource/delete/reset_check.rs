//! Reads an object after a destroy has reset it, and fails for the values that the API has accepted but not changed.

use crate::declaration::Attribute;
use crate::exchange::Exchange;
use crate::exchange::poll::WaitFailure;
use crate::failure::{Failure, Warning};
use crate::resource::update::shown;
use crate::resource::write::acceptance;
use crate::resource::{RestResource, read};
use crate::value::at;
use crate::wire::request::Decision;
use tfsdk::{Diagnostics, Value};

/// The object after the reset; `None` if no request was needed, or it cannot be read.
pub(super) async fn read_back(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    decision: &Decision,
    diagnostics: &mut Diagnostics,
) -> Result<Option<Value>, Failure> {
    let content = decision.content();
    if !exchange.ledger().has_written() {
        return Ok(None);
    }
    let Ok(Some(found)) = read::fetch(resource.declaration, exchange, content.prior).await else {
        return Ok(None);
    };
    let unreset = |stored: &Value| unreset_attributes(resource, decision, stored);
    // Reads may lag behind the write, so they are repeated while they show old values.
    let once_reset_shows =
        acceptance::read_until_shown(resource, exchange, content.prior, found, |stored| {
            !unreset(stored).is_empty()
        });
    let after = match once_reset_shows.await {
        Ok(found) => found.value,
        Err(WaitFailure::Failed(failure, _)) => return Err(failure),
        Err(_) => return Ok(None),
    };
    let names = Vec::from_iter(unreset(&after).iter().map(|attribute| attribute.name));
    let Some(first) = names.first() else {
        return Ok(Some(after));
    };
    let names = names.join("`, `");
    let what = format!("The API accepted the reset, but still returns the old value of `{names}`.");
    if exchange.client.is_inspected() {
        Warning::Waived.report(
            format!("The destroy has not reset `{names}`"),
            what,
            diagnostics,
        );
        return Ok(Some(after));
    }
    Err(Failure::of_attribute(first, what)
        .advise(
            "The resource stays in the state. Reset the value outside Terraform and apply again, or keep it with \
             `terraform state rm`.",
        )
        .for_maintainer(
            "if the API cannot store that value, correct or remove it under the resource's `on_destroy.reset`.",
        ))
}

/// The attributes that the reset should have changed, and that `stored` shows unchanged.
fn unreset_attributes(
    resource: &RestResource,
    decision: &Decision,
    stored: &Value,
) -> Vec<&'static Attribute> {
    let mut unreset = shown::ignored_changes(resource, decision, stored);
    unreset.retain(|attribute| {
        // The server may choose the same value again, and a mask is the same for any secret.
        let is_left_to_server =
            attribute.may_be_computed() && at(decision.content().plan, attribute.name).is_null();
        !is_left_to_server && !attribute.sensitive
    });
    unreset
}
