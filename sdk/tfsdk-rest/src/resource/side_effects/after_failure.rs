//! Warns of unplanned changes if an update has ended without the comparison of `unplanned`: it has failed or was
//! interrupted, or the resource has no read.
//!
//! | Function | Evidence | Example |
//! | --- | --- | --- |
//! | `warn_of_rounded` | One more read | 1500 MB have become 1000, and the attribute says 1 GB for both |
//! | `warn_of_reset` | The last response | It has another `color`, which is not configured |

use super::unplanned::{hidden_by_conversions, warn_of_each};
use crate::convergence::unconfigured;
use crate::exchange::Exchange;
use crate::resource::preserve::before;
use crate::resource::state::settle;
use crate::resource::{RestResource, read};
use crate::value::{member, projection};
use crate::wire::request::Content;
use crate::wire::response;
use tfsdk::{Diagnostics, Value};

/// Reads the object, and warns of the changes that a conversion would hide from every later plan. That needs a resource
/// with expressions or hooks (`transforms`), and a baseline to compare with.
pub(crate) async fn warn_of_rounded(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
    diagnostics: &mut Diagnostics,
) {
    let has_baseline = exchange.pre_read().baseline().is_some();
    if exchange.transforms.is_none() || !has_baseline || was_compared(exchange) {
        return;
    }
    // The state does not get this read, so it must not get its ETag.
    let etag = resource.private.etag();
    let read = read::fetch_main(resource.declaration, exchange, known).await;
    resource.private.get().etag = etag;
    // The exchange keeps the JSON of that read, and `hidden_by_conversions` takes it from there.
    if let Ok(Some(_)) = read {
        warn_of_each(
            hidden_by_conversions(resource.declaration, exchange),
            diagnostics,
        );
    }
}

/// Names the unconfigured values that the last response shows as changed.
pub(crate) fn warn_of_reset(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    content: Content<'_>,
    diagnostics: &mut Diagnostics,
) {
    let (declaration, attributes) = (resource.declaration, resource.declaration.attributes);
    if was_compared(exchange) {
        return;
    }
    let Some(json) = exchange.written_json() else {
        return;
    };
    let before = before::before_writes(resource, exchange);
    let mut arguments = Vec::from_iter(before::readable_arguments(declaration));
    // A response that omits an argument says nothing about it, and a planned change is no side effect.
    arguments.retain(|argument| {
        let is_in_response = !before::is_from_further_read(declaration, argument)
            && projection::read(argument, &json).is_some();
        is_in_response
            && member(content.plan, argument.name) == member(content.prior, argument.name)
    });
    let returned = response::decode(attributes, &json, "").value;
    let after = settle::managed_part(resource, content.prior, returned);
    let changes = unconfigured::find(
        attributes,
        &arguments,
        content.config,
        &before.stored,
        &after,
    );
    warn_of_each(changes, diagnostics);
}

/// Whether the update has come as far as `unplanned`, which has then given these warnings.
fn was_compared(exchange: &Exchange<'_>) -> bool {
    exchange.concurrent_changes().is_reported()
}
