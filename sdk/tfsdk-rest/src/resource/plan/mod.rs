//! Adjusts the plan that the framework has made from the configuration and the prior state, with what earlier writes have
//! recorded in the private state (the `record`). Its *memory* has how the server rewrites values, which arguments were
//! configured, and whether the object has been imported and not updated since (`is_imported`).
//!
//! For example, a configuration sets the create-only `password` of an imported object. The state has null there, because no
//! read returns it, so the framework plans a replacement. The record shows the import, and the replacement is withdrawn.
//!
//! | Question | Module |
//! | --- | --- |
//! | Does the object really change where the plan would replace it? | `replacement`, `real_changes` |
//! | Does the configuration only respell the state? | `canonical_forms` |
//! | Which values may the object have although the state lacks them? | `state_gaps` |
//! | Does an imported object already have a planned value? | `imported` |
//! | What happens to an argument that is no longer configured? | `removed_arguments` |
//! | Does a changed header or cookie need a replacement? | `headers` |
//! | Which attributes take their value from a provider argument, such as `project`? | `provider_defaults` |
//! | Has a write-only value changed? | `write_only_versions` |
//! | What should the user know that the plan does not show? | `warnings` |
//! | Has the object failed or expired? | `failed_status`, `half_made` |

pub(crate) mod canonical_forms;
pub(crate) mod failed_status;
pub(crate) mod half_made;
pub(crate) mod headers;
mod imported;
pub(crate) mod provider_defaults;
mod real_changes;
mod removed_arguments;
pub(crate) mod replacement;
mod state_gaps;
mod warnings;
pub(crate) mod write_only_versions;

pub(super) use warnings::warn_of_unapplied;

use super::{RestResource, import, members};
use crate::convergence::{is_unchanged_import, plan};
use crate::declaration::Resource;
use crate::failure::Failure;
use crate::private_state::Record;
use crate::value::at;
use tfsdk::Value;
use tfsdk::resource::{ModifyPlanRequest, ModifyPlanResponse};

/// Adjusts `response.plan` and `requires_replace` for an existing object, and adds the warnings.
pub(super) async fn plan_update(
    resource: &RestResource,
    record: &Record,
    request: &ModifyPlanRequest<'_>,
    response: &mut ModifyPlanResponse,
) -> Result<(), Failure> {
    let declaration = resource.declaration;

    // First, which arguments change.
    replacement::drop_needless(declaration, record, request, response);
    // Imported elements that the configuration leaves to others are no change.
    import::listed::plan_unlisted_imports(resource, record, request, response);
    removed_arguments::plan_resets(resource, record, request, response);
    if is_import_without_changes(declaration, record, request, &response.plan) {
        response.plan.clone_from(request.prior);
        response.requires_replace.clear();
    }

    // Then, what follows from that for the computed attributes.
    plan::predict_computed(
        declaration,
        request.config,
        request.prior,
        &mut response.plan,
    );
    plan::expect_new_element_ids(
        declaration,
        |list| members::has_members(declaration, list),
        request.prior,
        &mut response.plan,
    );
    if !response.requires_replace.is_empty() {
        // This check comes last, because it costs a read. Requests take the private state from `resource`.
        resource.private.get().clone_from(record);
        Box::pin(headers::avoid_replacement_for_headers(
            resource, request, response,
        ))
        .await?;
    }

    if !response.requires_replace.is_empty() {
        warnings::warn_of_unused_updates(resource, response);
    } else if response.plan != *request.prior && record.memory.is_imported() {
        warnings::warn_of_resets(declaration, request.config, request.prior, response);
    }
    Ok(())
}

/// Whether the first plan after an import differs from the state only in ways that no import can avoid, such as null
/// members in a JSON document. A configured write-only value is always a change, because no read can confirm it.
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
        && is_unchanged_import(declaration.attributes, request.config, request.prior, plan)
}
