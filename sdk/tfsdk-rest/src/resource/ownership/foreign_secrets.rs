//! Warns in a plan if its apply must send back the elements of others (`own: listed`) without their secrets, which
//! reads omit or mask. Afterwards, it would be too late to save them.

use super::shared_collections;
use crate::declaration::Resource;
use crate::declaration::{Attribute, OnDestroy, Operation};
use crate::hooks::Known;
use crate::resource::members::adoption;
use crate::resource::update::decide;
use crate::resource::{RestResource, delete, identity, read, write};
use crate::value::secrets::may_be_secret;
use crate::value::{at, declared, is_empty, untyped};
use crate::wire::request::{Content, Decision, Masks, View, unseen_secrets};
use std::collections::BTreeSet;
use tfsdk::Value;
use tfsdk::resource::{ModifyPlanRequest, ModifyPlanResponse};

/// Reads the object if the plan writes a shared collection that can hold secrets.
pub(crate) async fn warn_of_foreign_secrets(
    resource: &RestResource,
    request: &ModifyPlanRequest<'_>,
    response: &mut ModifyPlanResponse,
) {
    let declaration = resource.declaration;
    let (attributes, binding) = (declaration.attributes, declaration.binding);
    let mut listed = (binding.owns_listed.iter()).filter_map(|one| declared(attributes, one));
    if !listed.any(holds_secrets) || !response.requires_replace.is_empty() {
        return;
    }
    let Some((decision, operations)) = planned_writes(resource, request, &response.plan) else {
        return;
    };
    let mut due = Vec::new();
    for operation in operations {
        let shared = shared_collections::shared_in(declaration, operation, &decision).into_iter();
        let shared = shared.filter(|(_, attribute)| holds_secrets(attribute));
        due.extend(shared.map(|collection| (operation, collection)));
    }
    let content = decision.content();
    let known = match content.prior.is_null() {
        true => content.plan,
        false => content.prior,
    };
    let has_ids = identity::missing_identity(declaration, known).is_empty();
    let (Ok(client), true) = (resource.client(), has_ids && !due.is_empty()) else {
        return;
    };
    let values = Known::nothing().prior(known);
    let exchange = resource.exchange(client, request.context, values);
    // The apply reads the object again, and reports a failure.
    let Ok(Some(current)) = read::fetch(declaration, &exchange, known).await else {
        return;
    };
    let mut secrets = BTreeSet::new();
    for (operation, collection) in due {
        secrets.extend(unsendable(
            declaration,
            operation,
            collection,
            content,
            &current.value,
        ));
    }
    if !secrets.is_empty() {
        let names = exchange.shown_text(&Vec::from_iter(secrets).join("`, `"));
        response.diagnostics.warning(
            format!("The apply may erase secrets of others: `{names}`"),
            format!(
                "The request sends back elements that Terraform does not manage, without `{names}`, which the API does \
                 not show. If the API does not keep an omitted secret, those elements lose it or are deleted. \
                 To be safe, add them to the configuration first."
            ),
        );
    }
}

/// The decision of the apply and its operations, if those write an object that exists.
fn planned_writes(
    resource: &RestResource,
    request: &ModifyPlanRequest<'_>,
    plan: &Value,
) -> Option<(Decision, Vec<&'static Operation>)> {
    let declaration = resource.declaration;
    let (binding, prior) = (declaration.binding, request.prior);
    let decision = match binding.on_destroy {
        _ if plan == prior => return None,
        _ if prior.is_null() => {
            let decision = write::decision(declaration, Content::create(request.config, plan));
            return adoption::always_exists(declaration)
                .then(|| (decision, Vec::from_iter(&binding.create)));
        }
        OnDestroy::Reset(values) if plan.is_null() => {
            let reset = delete::with_values(declaration, prior, values);
            write::decision(declaration, Content::update(&reset, &reset, prior))
        }
        _ if plan.is_null() => return None,
        _ => decide::decide(
            resource,
            Content::update(request.config, plan, prior),
            Default::default(),
        ),
    };
    let operations = decide::update_requests(resource, &decision)
        .operations()
        .collect();
    Some((decision, operations))
}

/// The paths of the secrets that the foreign elements of `current` lack when `operation` sends them back.
fn unsendable(
    declaration: &'static Resource,
    operation: &Operation,
    (name, attribute): (&str, &'static Attribute),
    content: Content<'_>,
    current: &Value,
) -> Vec<String> {
    let (own, stored) = (
        [content.plan, content.prior].map(|object| at(object, name)),
        at(current, name),
    );
    let (_, foreign) = shared_collections::split(declaration, (name, attribute), &own, stored);
    if !resends_foreign(operation, &foreign) {
        return Vec::new();
    }
    let mut masks = Masks::of(declaration.attributes, content, current);
    masks.is_foreign = true;
    let [all, foreign] = [stored, &foreign].map(|one| untyped::json(one).unwrap_or_default());
    let mut secrets = unseen_secrets(attribute.kind.members(), &all, name);
    let masked = masks.masked_in(&foreign, attribute).into_iter();
    secrets.extend(masked.map(|path| format!("{name}/{path}")));
    secrets
}

/// Whether `operation` has the `foreign` elements of a collection that it changes. A merge patch omits those of a map.
pub(super) fn resends_foreign(operation: &Operation, foreign: &Value) -> bool {
    !is_empty(foreign) && (View::of(operation) != View::Merge || foreign.as_map().is_none())
}

fn holds_secrets(attribute: &Attribute) -> bool {
    may_be_secret(attribute) || attribute.kind.has(may_be_secret)
}
