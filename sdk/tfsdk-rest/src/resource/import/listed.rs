//! Handles the import of a collection that is both *create-only* (a change replaces the object) and *shared* (`own:
//! listed` in the mapping: Terraform manages only the configured elements).
//!
//! An import usually takes no element of a shared collection into the state. Here it takes all, because a configuration
//! without them would replace the object by one with the server's defaults. The first plan and the first update then
//! give up the *unlisted* elements, which the configuration does not name:
//!
//! ```text
//! imported state    zones = ["a", "b"]
//! configuration     zones = ["a"]         no replacement: "b" is left to others
//!                   zones = ["a", "c"]    a replacement
//! ```

use crate::convergence::plan::changes_only_computed;
use crate::failure::Warning;
use crate::private_state::Record;
use crate::resource::RestResource;
use crate::resource::ownership::shared_collections;
use crate::resource::state::settle;
use crate::value::{at, is_empty, places, put};
use tfsdk::resource::{ModifyPlanRequest, ModifyPlanResponse};
use tfsdk::{AttributePath, Value};

/// In the first read: the part of the server's object `stored` that goes into the state. It has all elements of the
/// create-only shared collections.
pub(crate) fn imported_part(resource: &RestResource, prior: &Value, stored: Value) -> Value {
    let mut part = settle::managed_part(resource, prior, stored.clone());
    for address in create_only_collections(resource) {
        let elements = at(&stored, address);
        if !is_empty(elements) {
            put(&mut part, address, elements.clone());
        }
    }
    part
}

/// In the first plan: withdraws the replacement for imported elements that the configuration leaves to others. Warns
/// if the configuration lacks the whole collection.
pub(crate) fn plan_unlisted_imports(
    resource: &RestResource,
    record: &Record,
    request: &ModifyPlanRequest<'_>,
    response: &mut ModifyPlanResponse,
) {
    if !record.memory.is_imported() {
        return;
    }
    let (config, prior) = (request.config, request.prior);
    // This is the plan as it would be if the configuration listed all imported elements.
    let mut with_imported_elements = response.plan.clone();
    for address in collections_without_additions(resource, &response.plan, prior) {
        response
            .requires_replace
            .retain(|path| !is_at_or_below(path, address));
        if !at(config, address).is_null() {
            put(
                &mut with_imported_elements,
                address,
                at(prior, address).clone(),
            );
        } else if !is_empty(at(prior, address)) {
            Warning::PlannedLoss.report(
                format!("A replacement would not keep `{address}`"),
                format!(
                    "The imported object has `{address}`, which only a create can set and the configuration lacks. \
                     Configure it with the value that this plan shows."
                ),
                &mut response.diagnostics,
            );
        }
    }
    let attributes = resource.declaration.attributes;
    // If the unlisted elements are the only difference between the plan and the state, no update is needed either.
    if with_imported_elements != response.plan
        && changes_only_computed(attributes, &record.memory, prior, &with_imported_elements)
    {
        response.plan.clone_from(prior);
    }
}

/// In the first update: `prior` without the elements that are left to others, so that no request removes them.
pub(crate) fn without_unlisted_imports(
    resource: &RestResource,
    plan: &Value,
    prior: &Value,
) -> Value {
    let mut listed = prior.clone();
    if resource.memory().is_imported() {
        for address in collections_without_additions(resource, plan, prior) {
            put(&mut listed, address, at(plan, address).clone());
        }
    }
    listed
}

/// The addresses of the create-only shared collections.
fn create_only_collections(resource: &RestResource) -> Vec<&'static str> {
    let declaration = resource.declaration;
    let is_create_only = |address: &&str| {
        let chain = places::chain(declaration.attributes, address);
        chain.iter().any(|attribute| attribute.replaces)
    };
    declaration
        .binding
        .owns_listed
        .iter()
        .copied()
        .filter(is_create_only)
        .collect()
}

/// The create-only shared collections in which the imported `prior` has every element of `plan`.
fn collections_without_additions(
    resource: &RestResource,
    plan: &Value,
    prior: &Value,
) -> Vec<&'static str> {
    let mut collections = create_only_collections(resource);
    collections.retain(|address| {
        let can_compare = at(plan, address).is_wholly_known() && !at(prior, address).is_null();
        if !can_compare {
            return false;
        }
        let additions =
            shared_collections::without_elements_of(resource.declaration, address, plan, prior);
        is_empty(&additions)
    });
    collections
}

fn is_at_or_below(path: &AttributePath, address: &str) -> bool {
    let path = path.to_string();
    path.strip_prefix(address)
        .is_some_and(|rest| rest.is_empty() || rest.starts_with(['.', '[']))
}
