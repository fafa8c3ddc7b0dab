//! Destroys a resource as the mapping's `on_destroy` says.
//!
//! | `on_destroy` | Effect | Module |
//! | --- | --- | --- |
//! | `Delete` | `DELETE /drinks/7`, and a wait until the object is gone | `send`; before it `cascade`, which looks for `children` |
//! | `Reset` | An update to fixed values, such as `PATCH /settings {"theme": "default"}` | `reset`, `reset_check` |
//! | `Forget` | No request. The object only leaves the state | here |
//! | `Error` | The plan fails | here |
//!
//! Under `create_before_destroy`, the new instance (the *successor*) may have taken over the same object. Then only the
//! elements of shared collections that it does not want are removed (see `identity::instances`).

mod cascade;
mod children;
mod reset;
mod reset_check;
mod send;

pub(super) use cascade::note_initial_children;
pub(super) use reset::with_values;

use super::RestResource;
use super::concurrency::lock;
use super::identity::instances;
use crate::declaration::{OnDestroy, Resource};
use crate::failure::{Failure, Warning};
use crate::value::put;
use tfsdk::Value;
use tfsdk::resource::{DeleteRequest, DeleteResponse};

pub(super) async fn delete_object(
    resource: &RestResource,
    request: DeleteRequest<'_>,
    response: &mut DeleteResponse,
) -> Result<(), Failure> {
    let declaration = resource.declaration;
    let (binding, diagnostics) = (declaration.binding, &mut response.diagnostics);
    check_destroy_allowed(declaration, request.prior)?;
    let _locks = lock::lock(declaration, request.context, &[request.prior]).await?;

    // After a takeover, this is the state with only the shared elements that are still to be removed.
    let mut left_behind = None;
    if binding.on_destroy != OnDestroy::Forget
        && let Some(successor) = instances::taken_over(resource, request.prior)
    {
        left_behind = instances::left_behind(declaration, request.prior, &successor);
        if left_behind.is_none() {
            instances::warn_of_takeover(declaration, diagnostics);
            return Ok(());
        }
    }
    let prior = left_behind.as_ref().unwrap_or(request.prior);
    let request = DeleteRequest { prior, ..request };

    match (binding.on_destroy, &binding.delete) {
        (OnDestroy::Delete, Some(delete)) => {
            send::delete(resource, delete, &request, diagnostics).await
        }
        (OnDestroy::Reset(values), _) => {
            let mut values = values.to_vec();
            // Only the shared collections (`owns_listed`) are reset. All other values belong to the successor.
            if left_behind.is_some() {
                values.retain(|(name, _)| binding.owns_listed.contains(name));
            }
            reset::reset(resource, &request, &values, diagnostics).await
        }
        (OnDestroy::Forget, _) => {
            let type_name = declaration.type_name;
            Warning::LeftBehind.report(
                format!("{type_name} was removed from the state, not deleted"),
                "The provider does not delete objects of this resource type. The object \
                 still exists in the API, and Terraform no longer manages it. If you no \
                 longer need it, remove it outside Terraform.",
                diagnostics,
            );
            Ok(())
        }
        (OnDestroy::Delete, None) | (OnDestroy::Error, _) => Err(Failure::new(
            "The API cannot delete objects of this resource type. To stop managing the \
             object, remove it from the state with `terraform state rm`.",
        )),
    }
}

/// Fails if `on_destroy` or the deletion protection attribute forbids the destroy.
pub(super) fn check_destroy_allowed(
    declaration: &'static Resource,
    prior: &Value,
) -> Result<(), Failure> {
    let binding = declaration.binding;
    if binding.on_destroy == OnDestroy::Error {
        return Err(Failure::new(
            "The provider does not destroy objects of this resource type. To stop managing \
             the object and leave it in the API, use a `removed` block with `lifecycle { \
             destroy = false }`, or run `terraform state rm`.",
        ));
    }
    // `protected_by` names an attribute such as `deletion_protection`, or is empty.
    let name = binding.protected_by;
    // Only an explicit false ends the protection: after an import, the value may be null.
    if name.is_empty() || prior.attribute(name) == Some(&Value::Bool(false)) {
        return Ok(());
    }
    Err(Failure::of_attribute(
        name,
        format!(
            "The object is protected from deletion. Set `{name} = false` and apply that \
             change before you destroy or replace it."
        ),
    ))
}

/// Turns deletion protection on for an imported object, as it is for a created one.
pub(super) fn protect(declaration: &'static Resource, state: &mut Value) {
    let name = declaration.binding.protected_by;
    if !name.is_empty() && state.as_object().is_some() {
        put(state, name, Value::Bool(true));
    }
}

/// Completes the sentence "Terraform now manages it, and …".
pub(super) fn describe_destroy(declaration: &'static Resource) -> &'static str {
    let binding = declaration.binding;
    match (binding.on_destroy, &binding.delete) {
        (OnDestroy::Delete, Some(_)) => "destroying the resource deletes the object",
        (OnDestroy::Forget, _) => "destroying the resource only removes it from the state",
        (OnDestroy::Reset(_), _) => "destroying the resource resets some of its values",
        (OnDestroy::Delete | OnDestroy::Error, _) => "the provider refuses to destroy it",
    }
}
