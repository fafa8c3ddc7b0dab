//! Warns of what a plan does not show, or shows without its reason.
//!
//! | Case | Example |
//! | --- | --- |
//! | A create-only argument was removed, and stays in the API | `image` is no longer configured |
//! | The API has stored a *substitute* for the value in the state | `size` is 10, but the API has 16 |
//! | A replacement might be avoidable | The provider does not use `PATCH /drinks/{id}` |
//! | The first apply after an import resets values | The object has a `color`, and the configuration has none |
//!
//! `record` is the private state, in which earlier writes have noted the create-only values and the substitutes.

use crate::convergence::{create_only, substitutes, unconfigured_changes};
use crate::declaration::{Attribute, Resource};
use crate::failure::{FOR_MAINTAINER, Warning};
use crate::private_state::Record;
use crate::resource::RestResource;
use crate::value::places;
use crate::value::plain_text::one_line;
use crate::value::secrets::may_be_secret;
use tfsdk::Value;
use tfsdk::resource::{ModifyPlanRequest, ModifyPlanResponse};

/// Warns of what the server has in place of the configuration, although the plan shows no diff.
pub(crate) fn warn_of_unapplied(
    declaration: &'static Resource,
    record: &Record,
    request: &ModifyPlanRequest<'_>,
    response: &mut ModifyPlanResponse,
) {
    let (attributes, prior) = (declaration.attributes, request.prior);
    for address in create_only::removed(attributes, &record.create_only, request.config, prior) {
        Warning::StateOnly.report(
            "A removed value stays in the API",
            format!(
                "`{address}` is no longer configured, but only a create can set it, so the object keeps its value. \
                 Configure it again, or replace the object with `terraform apply -replace`."
            ),
            &mut response.diagnostics,
        );
    }
    for address in substitutes::recorded(attributes, &record.memory, prior, &response.plan) {
        Warning::Unfinished.report(
            "The API did not store a value as configured",
            format!(
                "The API has stored another value for `{address}` than the state has, and plans show no diff for it. \
                 Configure the API's value, which keeps the object, or another value that the API keeps."
            ),
            &mut response.diagnostics,
        );
    }
}

/// Warns of a replacement if the OpenAPI document has operations that might update the object, but that the provider
/// does not use.
pub(super) fn warn_of_unused_updates(resource: &RestResource, response: &mut ModifyPlanResponse) {
    let Some(operations) = resource.declaration.binding.unused_updates else {
        return;
    };
    Warning::PlannedLoss.report(
        format!("{} may not need to be replaced", resource.declaration.type_name),
        format!(
            "The plan destroys the object, although the API may be able to update it: the provider does not use {}. To \
             keep the object, make the change outside Terraform first.\n\n{FOR_MAINTAINER} `gen coverage` gives the \
             reason. Name the operation under `update` or `then` in the mapping, or list it under `ignore`.",
            one_line(operations, 300)
        ),
        &mut response.diagnostics,
    );
}

/// Warns if the plan resets unconfigured values of an imported object. An import cannot tell defaults from values that
/// someone has set.
pub(super) fn warn_of_resets(
    declaration: &'static Resource,
    config: &Value,
    prior: &Value,
    response: &mut ModifyPlanResponse,
) {
    let attributes = declaration.attributes;
    let mut names = Vec::from_iter(unconfigured_changes(
        attributes,
        config,
        prior,
        &response.plan,
    ));
    // In a shared collection (`own: listed`), an update leaves the unconfigured elements alone.
    names.retain(|address| !declaration.binding.owns_listed.contains(&address.as_str()));
    if names.is_empty() {
        return;
    }
    // Secrets go into the summary: Terraform shows only one of the warnings with the same summary, and a plan does not
    // show a secret.
    let mut secrets = names.clone();
    secrets.retain(|address| is_or_holds_secret(&places::chain(attributes, address)));
    let mut summary = "The plan resets values of an imported object".to_owned();
    if !secrets.is_empty() {
        summary += &format!(", and erases `{}`", secrets.join("`, `"));
    }
    Warning::PlannedLoss.report(
        summary,
        format!(
            "The configuration does not set `{}`, so the apply resets what the object has there. These may be the \
             API's own defaults. To keep a value, configure it or add it to `ignore_changes`.",
            names.join("`, `")
        ),
        &mut response.diagnostics,
    );
}

fn is_or_holds_secret(chain: &[&Attribute]) -> bool {
    let holds_secret = chain
        .last()
        .is_some_and(|last| last.kind.has(may_be_secret));
    holds_secret || chain.iter().any(|link| may_be_secret(link))
}
