//! Reports lost arguments if an update has ended without the comparison of `unplanned`: it has failed or was
//! interrupted. The evidence is the last response, which may have an empty `color` although that is not configured.

use super::unplanned::{report_each, resets};
use crate::convergence::losses::Evidence;
use crate::convergence::unconfigured;
use crate::exchange::Exchange;
use crate::resource::RestResource;
use crate::resource::preserve::before;
use crate::resource::state::settle;
use crate::value::{member, projection};
use crate::wire::request::Content;
use crate::wire::response;
use tfsdk::Diagnostics;

/// Names the unconfigured values that the last response shows as changed.
pub(crate) fn report_resets(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    content: Content<'_>,
    diagnostics: &mut Diagnostics,
) {
    let (declaration, attributes) = (resource.declaration, resource.declaration.attributes);
    if exchange.concurrent_changes().is_reported() {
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
        &resets(resource, exchange, Evidence::MayBeReset),
    );
    report_each(exchange, content.phase, changes, diagnostics);
}
