//! The steps of `PlanResourceChange`. The framework has proposed a plan; these steps adjust it, and then warn of whatever the
//! apply could not do.
//!
//! | Prior state | Plan | Steps |
//! | --- | --- | --- |
//! | an object | null | A destroy: it must be allowed |
//! | null | an object | A create: provider defaults, write-only versions, members and hooks |
//! | an object | an object | An update: those too, the changes and replacements, and the checks of its requests |
//!
//! `record` is the object's private state. A *variant* is one alternative of a `oneOf`, which is an attribute of its own.

use crate::convergence::plan::{
    changes_only_computed, expect_dependent_outputs, omit_unconfigured_members,
};
use crate::convergence::{ignored, variants};
use crate::declaration::Resource;
use crate::hooks;
use crate::private_state::Record;
use crate::resource::plan::{
    self, canonical_forms, failed_status, provider_defaults, write_only_versions,
};
use crate::resource::state::applied;
use crate::resource::{RestResource, delete, members, switches, write};
use tfsdk::resource::{ModifyPlanRequest, ModifyPlanResponse};

pub(super) async fn run(
    resource: &RestResource,
    request: &ModifyPlanRequest<'_>,
    response: &mut ModifyPlanResponse,
) {
    let declaration = resource.declaration;
    let is_destroy = response.plan.is_null();
    let is_update = !is_destroy && !request.prior.is_null();
    let mut record = if is_destroy {
        Record::default()
    } else {
        Record::load(&response.private)
    };
    if is_destroy && let Err(failure) = delete::check_destroy_allowed(declaration, request.prior) {
        failure.report(resource.cannot("destroy"), &mut response.diagnostics);
    }
    if is_update {
        // An earlier release may have saved less about the last applied configuration than the steps below need.
        applied::recall_applied(declaration, &mut record, request.config, request.prior);
    }

    if is_update && canonical_forms::is_only_respelled(resource, &record, request, &response.plan) {
        Box::pin(plan_respelled(resource, &record, request, response)).await;
    } else {
        adjust_plan(resource, &record, request, response).await;
    }

    // The checks build the apply's requests, which take the private state from `resource`.
    *resource.private.get() = Record::load(&response.private);
    check_requests(resource, request, response).await;
    resource.private.get().clone_from(&record);
    if is_update && response.requires_replace.is_empty() {
        check_update(resource, &record, request, response);
        save_outline(declaration, &record, request, response);
    }
}

/// Plans no changes for a configuration that only respells the state, unless the steps find one all the same, such as a
/// new write-only value.
async fn plan_respelled(
    resource: &RestResource,
    record: &Record,
    request: &ModifyPlanRequest<'_>,
    response: &mut ModifyPlanResponse,
) {
    let mut unchanged = ModifyPlanResponse {
        plan: request.prior.clone(),
        private: response.private.clone(),
        ..ModifyPlanResponse::default()
    };
    adjust_plan(resource, record, request, &mut unchanged).await;
    if unchanged.plan != *request.prior || !unchanged.requires_replace.is_empty() {
        return adjust_plan(resource, record, request, response).await;
    }
    response.plan = unchanged.plan;
    response.private = unchanged.private;
    response.requires_replace.clear();
    response.diagnostics.extend(unchanged.diagnostics);
}

async fn adjust_plan(
    resource: &RestResource,
    record: &Record,
    request: &ModifyPlanRequest<'_>,
    response: &mut ModifyPlanResponse,
) {
    let declaration = resource.declaration;
    let (attributes, config) = (declaration.attributes, request.config);
    let is_update = !request.prior.is_null() && !response.plan.is_null();
    // The proposed plan may have values of variants that the configuration does not choose, such as their defaults.
    let had_other_variants = variants::drop_other_variants(attributes, config, &mut response.plan);
    omit_unconfigured_members(attributes, config, request.prior, &mut response.plan);
    if is_update && let Err(failure) = plan::plan_update(resource, record, request, response).await
    {
        failure.report(resource.cannot("plan"), &mut response.diagnostics);
    }
    // Scopes are the attributes that default to a provider argument, such as `project`.
    if let Err(failure) = provider_defaults::plan_scopes(resource, record, request, response) {
        failure.report(resource.cannot("plan"), &mut response.diagnostics);
    }
    write_only_versions::plan_versions(resource, record, request, response);
    members::plan::plan_members(declaration, record, request, response);

    // The steps above may have filled in values of other variants again.
    variants::drop_other_variants(attributes, config, &mut response.plan);
    // Scopes and versions are arguments too, and were not planned yet when `plan_update` looked.
    if is_update && response.plan != *request.prior {
        expect_dependent_outputs(declaration, config, request.prior, &mut response.plan);
    }
    // The framework takes the default of another variant for a change. Without it, there may be nothing to update.
    if had_other_variants
        && config.is_wholly_known()
        && changes_only_computed(attributes, &record.memory, request.prior, &response.plan)
    {
        response.plan.clone_from(request.prior);
    }
    if is_update && record.needs_replacement() {
        plan::half_made::plan_replacement(declaration, record, request.prior, response);
    }
    if let Err(failure) = hooks::planned(declaration, request, response) {
        failure.report(resource.cannot("plan"), &mut response.diagnostics);
    }
}

/// Fails the plan if the apply would stop before a request.
async fn check_requests(
    resource: &RestResource,
    request: &ModifyPlanRequest<'_>,
    response: &mut ModifyPlanResponse,
) {
    let is_replacement = !response.requires_replace.is_empty();
    if !is_replacement {
        let values = [request.config, request.prior, &response.plan];
        hooks::check_planned_constraints(resource.declaration, values, &mut response.diagnostics);
    }
    let checked = write::check::check_planned_secrets(resource, request, response);
    if let Err(failure) = Box::pin(checked).await {
        resource.report("plan", failure, &mut response.diagnostics);
    } else if !is_replacement
        && let Err(failure) =
            write::check::check_required_members(resource, request, &response.plan)
    {
        failure.report("Missing required attribute", &mut response.diagnostics);
    }
}

/// Repeats the warnings of the last apply, and reports the changes that no request can make.
fn check_update(
    resource: &RestResource,
    record: &Record,
    request: &ModifyPlanRequest<'_>,
    response: &mut ModifyPlanResponse,
) {
    let declaration = resource.declaration;
    plan::warn_of_unapplied(declaration, record, request, response);
    write::follow_ups::unfinished::warn_of_unfinished_update(record, &mut response.diagnostics);
    failed_status::warn_of_failed_status(declaration, request.prior, &mut response.diagnostics);
    // An unconfirmed value is one that an earlier request may have changed without a read showing it.
    let has_changes = response.plan != *request.prior;
    if has_changes || !record.unconfirmed.is_empty() {
        // These checks decide on the apply's requests, which take the private state from `resource`.
        resource.private.get().clone_from(record);
        write::check::check_planned_update(resource, request, response);
        switches::plan::check_planned_switches(resource, request, response);
    }
}

/// Saves which arguments the configuration of a planned update has (its *outline*). Terraform applies `ignore_changes`
/// only to the configuration that the plan gets, so the apply recognises it by comparing with its own.
fn save_outline(
    declaration: &'static Resource,
    record: &Record,
    request: &ModifyPlanRequest<'_>,
    response: &mut ModifyPlanResponse,
) {
    if response.plan == *request.prior {
        return;
    }
    let planned = Record {
        planned: Some(ignored::outline(declaration.attributes, request.config)),
        ..record.clone()
    };
    planned.save(record, &mut response.private);
}
