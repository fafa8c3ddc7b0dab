//! Plans changes to arguments that are only sent as headers or cookies. Such an argument may merely describe the
//! request, like `From`, or select another object, like a tenant; only the second needs a replacement.

use crate::declaration::{Argument, Attribute, Operation, Plan, Resource, Sent};
use crate::failure::Failure;
use crate::hooks::Known;
use crate::resource::state::settle;
use crate::resource::{RestResource, read};
use crate::value::{member, put};
use crate::wire::identity;
use tfsdk::AttributePath;
use tfsdk::resource::{ModifyPlanRequest, ModifyPlanResponse};

/// Whether the read takes `attribute` as a header, and in no other way.
pub(crate) fn is_only_header(resource: &Resource, attribute: &Attribute) -> bool {
    let is_source = |(_, one): &(&str, Argument)| one.source() == Some(attribute.name);
    let is_header = |read: &Operation| {
        read.headers.iter().chain(read.cookies).any(is_source) && !read.query.iter().any(is_source)
    };
    (attribute.sent, attribute.returned) == (Sent::Never, false)
        && resource.binding.read.as_ref().is_some_and(is_header)
        && !identity(resource).contains(&attribute.name)
}

/// Withdraws a replacement for new header values if a read with them returns the same object.
pub(super) async fn avoid_replacement_for_headers(
    resource: &RestResource,
    request: &ModifyPlanRequest<'_>,
    response: &mut ModifyPlanResponse,
) -> Result<(), Failure> {
    let declaration = resource.declaration;
    let (attributes, prior) = (declaration.attributes, request.prior);
    let mut arguments = prior.clone();
    for path in &response.requires_replace {
        let attribute = attributes
            .iter()
            .find(|one| *path == AttributePath::root().attribute(one.name));
        let header = attribute.filter(|one| is_only_header(declaration, one));
        match header.map(|one| (one.name, member(&response.plan, one.name))) {
            Some((name, planned)) if planned.is_wholly_known() => {
                put(&mut arguments, name, planned.clone())
            }
            _ => return Ok(()),
        }
    }
    let Some(client) = resource.client.as_deref().filter(|_| arguments != *prior) else {
        return Ok(());
    };
    let exchange = resource.exchange(client, request.context, Known::nothing().prior(&arguments));
    match read::fetch(declaration, &exchange, &arguments).await {
        Ok(Some(mut found)) => {
            crate::resource::identity::keep_identity(declaration, &mut found.value, prior);
            let state = settle::refreshed(resource, prior, found.value);
            let mut stable = attributes
                .iter()
                .filter(|one| one.plan != Plan::ChangesOnUpdate);
            if stable.all(|one| member(&state, one.name) == member(prior, one.name)) {
                response.requires_replace.clear();
            }
            Ok(())
        }
        Err(failure) if failure.is_transient() => Err(failure
            .and("The provider cannot check whether the new header value selects another object.")),
        Ok(None) | Err(_) => Ok(()),
    }
}
