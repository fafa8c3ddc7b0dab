//! Plans changes to arguments that are only sent as headers or cookies. Such an argument may merely describe the
//! request, or select another object. A read with the new value shows which:
//!
//! ```text
//! GET /drinks/7, From: bob@example.com -> the same object    no replacement
//! GET /drinks/7, X-Tenant: south       -> 404, or another    a replacement
//! ```

use crate::declaration::{Argument, Attribute, Plan, Resource, Sent};
use crate::failure::Failure;
use crate::hooks::Known;
use crate::resource::state::settle;
use crate::resource::{RestResource, identity, read};
use crate::value::{member, put};
use crate::wire;
use tfsdk::resource::{ModifyPlanRequest, ModifyPlanResponse};
use tfsdk::{AttributePath, Value};

/// Withdraws a replacement for new header values if a read with them returns the same object.
pub(super) async fn avoid_replacement_for_headers(
    resource: &RestResource,
    request: &ModifyPlanRequest<'_>,
    response: &mut ModifyPlanResponse,
) -> Result<(), Failure> {
    let (declaration, prior) = (resource.declaration, request.prior);
    let Some(client) = resource.client.as_deref() else {
        return Ok(());
    };
    let Some(arguments) = with_new_headers(declaration, prior, response) else {
        return Ok(());
    };
    let exchange = resource.exchange(client, request.context, Known::nothing().prior(&arguments));
    match read::fetch(declaration, &exchange, &arguments).await {
        Ok(Some(found)) => {
            if is_same_object(resource, prior, found.value) {
                response.requires_replace.clear();
            }
            Ok(())
        }
        // An outage must not decide that an object is destroyed.
        Err(failure) if failure.is_transient() => Err(failure
            .and("The provider cannot check whether the new header value selects another object.")),
        Ok(None) | Err(_) => Ok(()),
    }
}

/// `prior` with the planned headers. `None` unless changed, known headers are the only reason for the replacement.
fn with_new_headers(
    declaration: &Resource,
    prior: &Value,
    response: &ModifyPlanResponse,
) -> Option<Value> {
    let mut arguments = prior.clone();
    for path in &response.requires_replace {
        let mut attributes = declaration.attributes.iter();
        let attribute = attributes
            .find(|attribute| *path == AttributePath::root().attribute(attribute.name))?;
        let planned = member(&response.plan, attribute.name);
        if !is_only_header(declaration, attribute) || !planned.is_wholly_known() {
            return None;
        }
        put(&mut arguments, attribute.name, planned.clone());
    }
    (arguments != *prior).then_some(arguments)
}

/// Whether a refresh with `found` would leave `prior` as it is, apart from attributes that change by themselves, such
/// as `updated_at`.
fn is_same_object(resource: &RestResource, prior: &Value, mut found: Value) -> bool {
    identity::keep_identity(resource.declaration, &mut found, prior);
    let state = settle::refreshed(resource, prior, found);
    let attributes = resource.declaration.attributes.iter();
    let mut stable = attributes.filter(|attribute| attribute.plan != Plan::ChangesOnUpdate);
    stable.all(|attribute| member(&state, attribute.name) == member(prior, attribute.name))
}

/// Whether the read takes `attribute` as a header or cookie, and no body, query or path has it.
pub(crate) fn is_only_header(resource: &Resource, attribute: &Attribute) -> bool {
    let Some(read) = &resource.binding.read else {
        return false;
    };
    let is_source = |(_, argument): &(&str, Argument)| argument.source() == Some(attribute.name);
    let is_in_body = attribute.sent != Sent::Never || attribute.returned;
    !is_in_body
        && read.headers.iter().chain(read.cookies).any(is_source)
        && !read.query.iter().any(is_source)
        && !wire::identity(resource).contains(&attribute.name)
}
