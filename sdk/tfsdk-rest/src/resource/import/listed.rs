//! Imports a create-only collection with `own: listed`. All its elements go into the state, because a configuration
//! without them would replace the object by one with the server's defaults. The first plan accepts any part of them.

use crate::convergence::plan::is_idle;
use crate::private_state::Record;
use crate::resource::RestResource;
use crate::resource::ownership::shared_collections;
use crate::resource::state::settle;
use crate::value::{at, is_empty, places, put};
use tfsdk::Value;
use tfsdk::resource::{ModifyPlanRequest, ModifyPlanResponse};

/// The addresses of those collections.
fn create_only_listed(resource: &RestResource) -> impl Iterator<Item = &'static str> {
    resource
        .declaration
        .binding
        .owns_listed
        .iter()
        .copied()
        .filter(|address| {
            let chain = places::chain(resource.declaration.attributes, address);
            resource.options.has_exact_writes && chain.iter().any(|attribute| attribute.replaces)
        })
}

/// Like `managed_part`, with all elements of those collections.
pub(crate) fn imported_part(resource: &RestResource, prior: &Value, stored: Value) -> Value {
    let mut part = settle::managed_part(resource.declaration, prior, stored.clone());
    for address in create_only_listed(resource).filter(|address| !is_empty(at(&stored, address))) {
        put(&mut part, address, at(&stored, address).clone());
    }
    part
}

/// Those of which `plan` has no element that the imported `prior` lacks.
fn accepted_imports(resource: &RestResource, plan: &Value, prior: &Value) -> Vec<&'static str> {
    let mut all = Vec::from_iter(create_only_listed(resource));
    all.retain(|address| {
        let is_open = !at(plan, address).is_wholly_known() || at(prior, address).is_null();
        !is_open
            && is_empty(&shared_collections::without_elements_of(
                resource.declaration,
                address,
                plan,
                prior,
            ))
    });
    all
}

/// Withdraws the replacement for the imported elements that the configuration leaves to others.
pub(crate) fn plan_unlisted_imports(
    resource: &RestResource,
    record: &Record,
    request: &ModifyPlanRequest<'_>,
    response: &mut ModifyPlanResponse,
) {
    if !record.memory.is_imported() {
        return;
    }
    let mut unchanged = response.plan.clone();
    for address in accepted_imports(resource, &response.plan, request.prior) {
        response.requires_replace.retain(|path| {
            let path = path.to_string();
            let rest = path.strip_prefix(address);
            !rest.is_some_and(|rest| rest.is_empty() || rest.starts_with(['.', '[']))
        });
        if !at(request.config, address).is_null() {
            put(&mut unchanged, address, at(request.prior, address).clone());
        } else if !is_empty(at(request.prior, address)) {
            response.diagnostics.warning(
                format!("A replacement would not keep `{address}`"),
                format!(
                    "The imported object has `{address}`, which only a create can set and the configuration lacks. \
                     Configure it with the value that this plan shows."
                ),
            );
        }
    }
    let attributes = resource.declaration.attributes;
    if unchanged != response.plan && is_idle(attributes, &record.memory, request.prior, &unchanged)
    {
        response.plan.clone_from(request.prior);
    }
}

/// `prior` without those elements, which the update only takes out of the state.
pub(crate) fn without_unlisted_imports(
    resource: &RestResource,
    plan: &Value,
    prior: &Value,
) -> Value {
    let mut listed = prior.clone();
    if resource.memory().is_imported() {
        for address in accepted_imports(resource, plan, prior) {
            put(&mut listed, address, at(plan, address).clone());
        }
    }
    listed
}
