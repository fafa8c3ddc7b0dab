//! Adjusts the plan that the framework has made from the configuration and the prior state, with what earlier writes have
//! recorded in the private state (the `record`, of which the *memory* is a part).
//!
//! For example, a configuration sets the create-only `password` of an imported object. The state has null there, because no
//! read returns it, so the framework plans a replacement. The record shows the import, and the replacement is withdrawn.
//!
//! | Question | Module |
//! | --- | --- |
//! | Does the object really change where the plan would replace it? | `replacement` |
//! | Does an imported object already have a planned value? | `imported` |
//! | Does a changed header or cookie need a replacement? | `headers` |
//! | Which attributes take their value from a provider argument, such as `project`? | `provider_defaults` |
//! | Has a write-only value changed? | `write_only_versions` |
//! | What should the user know that the plan does not show? | `warnings` |
//! | Has the object failed or expired? | `failed_status` |

pub(crate) mod failed_status;
pub(crate) mod headers;
mod imported;
pub(crate) mod provider_defaults;
pub(crate) mod replacement;
mod warnings;
pub(crate) mod write_only_versions;

pub(super) use warnings::warn_of_unapplied;

use super::{RestResource, import, switches};
use crate::convergence::{is_unchanged_import, plan};
use crate::declaration::Resource;
use crate::failure::Failure;
use crate::private_state::Record;
use crate::value::{at, put};
use tfsdk::resource::{ModifyPlanRequest, ModifyPlanResponse};
use tfsdk::{AttributePath, Value};

/// Adjusts `response.plan` and `requires_replace` for an existing object, and adds the warnings.
pub(super) async fn plan_update(
    resource: &RestResource,
    record: &Record,
    request: &ModifyPlanRequest<'_>,
    response: &mut ModifyPlanResponse,
) -> Result<(), Failure> {
    let declaration = resource.declaration;
    let config_and_prior = [request.config, request.prior];
    replacement::drop_needless(declaration, record, request, response);
    import::listed::plan_unlisted_imports(resource, record, request, response);
    plan_removed_arguments(resource, record, request, response);
    if is_import_without_changes(declaration, record, request, &response.plan) {
        response.plan.clone_from(request.prior);
        response.requires_replace.clear();
    }
    plan::predict_computed(declaration, config_and_prior, &mut response.plan);
    if !response.requires_replace.is_empty() {
        // The check may read the object, and requests take the private state from `resource`.
        resource.private.get().clone_from(record);
        Box::pin(headers::avoid_replacement_for_headers(
            resource, request, response,
        ))
        .await?;
    }

    if !response.requires_replace.is_empty() {
        warnings::warn_of_unused_updates(resource, response);
    } else if response.plan != *request.prior && record.memory.is_imported() {
        warnings::warn_of_resets(declaration, config_and_prior, response);
    }
    Ok(())
}

/// An argument that is no longer configured is reset by an update, or by a replacement if only a create can set it.
fn plan_removed_arguments(
    resource: &RestResource,
    record: &Record,
    request: &ModifyPlanRequest<'_>,
    response: &mut ModifyPlanResponse,
) {
    let (attributes, memory) = (resource.declaration.attributes, &record.memory);
    let config_and_prior = [request.config, request.prior];
    // A switched value is set by a request of its own, such as `POST /drinks/7/enable`. Its removal has its own rule.
    let before_resets = switches::switched_values(&resource.options, &response.plan);
    plan::reset_removed(attributes, memory, config_and_prior, &mut response.plan);
    switches::plan::plan_switched_removals(resource, &before_resets, &mut response.plan);
    for name in plan::removed_create_only(attributes, memory, config_and_prior) {
        put(&mut response.plan, name, Value::unknown());
        response
            .requires_replace
            .push(AttributePath::root().attribute(name));
    }
}

/// Whether the first plan after an import has nothing to send. A configured write-only value must be sent.
fn is_import_without_changes(
    declaration: &Resource,
    record: &Record,
    request: &ModifyPlanRequest<'_>,
    plan: &Value,
) -> bool {
    // `versions` pairs each write-only attribute with its version attribute.
    let mut versions = declaration.binding.versions.iter();
    record.memory.is_imported()
        && versions.all(|(secret, _)| at(request.config, secret).is_null())
        && is_unchanged_import(
            declaration.attributes,
            [request.config, request.prior],
            plan,
        )
}
