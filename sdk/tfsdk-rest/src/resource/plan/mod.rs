//! Adjusts the plan for an existing object with what earlier writes have recorded in its private state (the *memory*),
//! and warns of replacements, resets and values that the API did not store.
//!
//! | Question | Module |
//! | --- | --- |
//! | Does the object really change where the plan would replace it? | `replacement` |
//! | Does a changed header or cookie need a replacement? | `headers` |
//! | Which attributes take their value from a provider argument, such as `project`? | `provider_defaults` |
//! | Has a write-only value changed? | `write_only_versions` |
//! | Has the object failed or expired? | `failed_status` |

pub(crate) mod failed_status;
pub(crate) mod headers;
pub(crate) mod provider_defaults;
pub(crate) mod replacement;
pub(crate) mod write_only_versions;

use super::state::settle::UNTIL_RESPELLED;
use super::{RestResource, import, switches};
use crate::convergence::observations::Case;
use crate::convergence::substitutes::{self, Substitute};
use crate::convergence::{Memory, create_only, is_unchanged_import, plan, unconfigured_changes};
use crate::declaration::{Attribute, Equality, Resource};
use crate::failure::{FOR_MAINTAINER, Failure, paragraph};
use crate::private_state::Record;
use crate::value::changes::value_changed;
use crate::value::plain_text::one_line;
use crate::value::secrets::{Secrets, may_be_secret};
use crate::value::{at, places, put};
use tfsdk::resource::{ModifyPlanRequest, ModifyPlanResponse};
use tfsdk::{AttributePath, Diagnostics, Value};

/// Adjusts `response.plan` and `requires_replace` for an existing object, and adds the warnings.
pub(super) async fn plan_update(
    resource: &RestResource,
    record: &Record,
    request: &ModifyPlanRequest<'_>,
    response: &mut ModifyPlanResponse,
) -> Result<(), Failure> {
    let declaration = resource.declaration;
    let (attributes, memory) = (declaration.attributes, &record.memory);
    let objects = [request.config, request.prior];
    replacement::drop_needless(declaration, record, request, response);
    import::listed::plan_unlisted_imports(resource, record, request, response);
    let before_resets = switches::switched_values(&resource.options, &response.plan);
    plan::reset_removed(attributes, memory, objects, &mut response.plan);
    switches::plan::plan_switched_removals(resource, &before_resets, &mut response.plan);
    for name in plan::removed_create_only(attributes, memory, objects) {
        put(&mut response.plan, name, Value::unknown());
        response
            .requires_replace
            .push(AttributePath::root().attribute(name));
    }
    // A write-only value makes the first plan after an import an update.
    let mut versions = declaration.binding.versions.iter();
    if memory.is_imported()
        && versions.all(|(secret, _)| at(request.config, secret).is_null())
        && is_unchanged_import(attributes, objects, &response.plan)
    {
        response.plan.clone_from(request.prior);
        response.requires_replace.clear();
    }
    plan::predict_computed(declaration, objects, &mut response.plan);
    if !response.requires_replace.is_empty() {
        resource.private.get().clone_from(record);
        Box::pin(headers::avoid_replacement_for_headers(
            resource, request, response,
        ))
        .await?;
    }
    if !response.requires_replace.is_empty() {
        warn_of_unused_updates(resource, response);
        return Ok(());
    }
    if response.plan != *request.prior {
        warn_of_resets(declaration, memory, objects, response);
    }
    Ok(())
}

fn warn_of_unused_updates(resource: &RestResource, response: &mut ModifyPlanResponse) {
    let Some(operations) = resource.options.unused_updates else {
        return;
    };
    response.diagnostics.warning(
        format!("{} may not need to be replaced", resource.declaration.type_name),
        format!(
            "The plan destroys the object, although the API may be able to update it: the provider does not use {}. To \
             keep the object, make the change outside Terraform first.\n\n{FOR_MAINTAINER} `gen coverage` gives the \
             reason. Name the operation under `update` or `then` in the mapping, or list it under `ignore`.",
            one_line(operations, 300)
        ),
    );
}

/// Warns of what the server has in place of the configuration, although the plan shows no diff.
pub(super) fn warn_of_unapplied(
    declaration: &'static Resource,
    record: &Record,
    request: &ModifyPlanRequest<'_>,
    response: &mut ModifyPlanResponse,
) {
    let (attributes, prior) = (declaration.attributes, request.prior);
    for address in create_only::removed(attributes, &record.create_only, [request.config, prior]) {
        response.diagnostics.warning(
            "A removed value stays in the API",
            format!(
                "`{address}` is no longer configured, but only a create can set it, so the object keeps its value. \
                 Configure it again, or replace the object with `terraform apply -replace`."
            ),
        );
    }
    for one in substitutes::recorded(attributes, &record.memory, [prior, &response.plan]) {
        if !value_changed(one.kind, Equality::Exact, &one.other, &one.configured) {
            warn_of_substitute(declaration, &one, prior, &mut response.diagnostics);
        }
    }
}

fn warn_of_substitute(
    declaration: &'static Resource,
    substitute: &Substitute,
    prior: &Value,
    diagnostics: &mut Diagnostics,
) {
    let (address, key) = &substitute.address;
    let secrets = Secrets::of(declaration.attributes);
    let case = Case {
        resource: declaration,
        secrets: &secrets,
        path: &write_only_versions::path(address),
        objects: [&Value::Null, prior, &Value::Null],
        response: None,
    };
    let stored = substitute.stored.as_ref();
    let observation = stored.and_then(|one| case.of_substitute(one));
    let values = stored.map_or_else(
        || "has another value in the API than in the state".to_owned(),
        |stored| {
            let [configured, stored] = secrets.shown_pair([&substitute.configured, stored], 200);
            format!("is {configured} in the state, but the API has stored {stored}")
        },
    );
    let (summary, action) = match substitute.is_similar {
        true => ("The API stored a similar value", UNTIL_RESPELLED),
        false => (
            "The API did not store a value as configured",
            "Only a create can set it, and a replacement would end the same way. Configure the API's value, which \
             keeps the object, or another value that the API accepts.",
        ),
    };
    let entry = key
        .as_ref()
        .map(|key| format!("[{:?}]", secrets.shown(key, 80).as_str()));
    let advice = paragraph(declaration.type_name, observation.as_ref());
    diagnostics.warning(
        summary,
        format!(
            "`{address}{}` {values}. {action}{advice}",
            entry.unwrap_or_default()
        ),
    );
}

/// Warns if the plan resets unconfigured values after an import, which cannot tell defaults from values someone
/// set.
fn warn_of_resets(
    declaration: &'static Resource,
    memory: &Memory,
    objects: [&Value; 2],
    response: &mut ModifyPlanResponse,
) {
    if !memory.is_imported() {
        return;
    }
    let attributes = declaration.attributes;
    let mut names = Vec::from_iter(unconfigured_changes(attributes, objects, &response.plan));
    // No update resets the elements of others.
    names.retain(|address| !declaration.binding.owns_listed.contains(&address.as_str()));
    // Terraform shows only one of the warnings with the same summary, and a plan does not show a secret.
    let mut secrets = names.clone();
    secrets.retain(|address| is_or_holds_secret(&places::chain(attributes, address)));
    let mut summary = "The plan resets values of an imported object".to_owned();
    if !secrets.is_empty() {
        summary += &format!(", and erases `{}`", secrets.join("`, `"));
    }
    if !names.is_empty() {
        response.diagnostics.warning(
            summary,
            format!(
                "The configuration does not set `{}`, so the apply resets what the object has there. These may be the \
                 API's own defaults. To keep a value, configure it or add it to `ignore_changes`.",
                names.join("`, `")
            ),
        );
    }
}

fn is_or_holds_secret(chain: &[&Attribute]) -> bool {
    let holds_secret = chain
        .last()
        .is_some_and(|last| last.kind.has(may_be_secret));
    holds_secret || chain.iter().any(|link| may_be_secret(link))
}
