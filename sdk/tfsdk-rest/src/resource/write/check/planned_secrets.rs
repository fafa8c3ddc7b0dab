//! Fails a plan whose apply would stop for a secret. It reads the object, and builds and checks each request as the apply
//! does. Any other failure is left to the apply. So are the destroy of an `element` and a create that replaces none, since the
//! same apply may first remove the sibling that has the secret.
//!
//! ```text
//! configuration: accounts = [{name = "ann", password = "s3"}]
//! read:          [{"name": "ann"}, {"name": "eve"}]
//! apply:         PUT [{"name": "ann", "password": "s3"}, {"name": "eve"}]    eve may lose her password
//! ```

use super::imported_secrets::check_imported_secrets;
use super::lost_secrets::{History, check_object, is_tracked};
use crate::convergence::ignored::Ignored;
use crate::declaration::{Attribute, Kind, OnDestroy, Operation};
use crate::failure::{Failure, Stop};
use crate::hooks::{Known, Transforms};
use crate::resource::members::{self, adoption};
use crate::resource::ownership::shared_collections;
use crate::resource::plan::write_only_versions;
use crate::resource::preserve::read_first;
use crate::resource::update::decide;
use crate::resource::write::echo::{self, Prepared};
use crate::resource::write::{self, DESCEND, SKIP_MEMBERS, Write, current, element};
use crate::resource::{RestResource, delete, identity, import};
use crate::value::secrets::mask;
use crate::value::{embedded, is_empty, pointer, untyped};
use crate::wire::request::losses::{Origin, is_set_apart, may_keep_unshown_value};
use crate::wire::request::{Content, Decision, View};
use tfsdk::Value;
use tfsdk::resource::{ModifyPlanRequest, ModifyPlanResponse};

/// Checks the write that leads from `request` to the plan of `response`.
pub(crate) async fn check_planned_secrets(
    resource: &RestResource,
    request: &ModifyPlanRequest<'_>,
    response: &ModifyPlanResponse,
) -> Result<(), Failure> {
    let (declaration, config, plan) = (resource.declaration, request.config, &response.plan);
    // Terraform plans again during the apply, when the unknown values are known.
    if plan == request.prior || !config.is_wholly_known() {
        return Ok(());
    }
    let is_element = declaration.binding.element.is_some();
    let is_replacement = !response.requires_replace.is_empty();
    // The create of a replacement gets a plan of its own, which does not say which element goes first.
    let is_left_to_later = if is_element {
        plan.is_null()
    } else {
        is_replacement
    };
    if is_left_to_later {
        return Ok(());
    }
    let (prior, replaced) = match is_replacement {
        true => (&Value::Null, request.prior),
        false => (
            &import::listed::without_unlisted_imports(resource, plan, request.prior),
            &Value::Null,
        ),
    };
    let is_update = !plan.is_null() && !prior.is_null();
    if is_update {
        check_imported_secrets(resource, Content::update(config, plan, prior))?;
    }
    let Some((decision, operations)) = planned_write(resource, config, plan, prior) else {
        return Ok(());
    };
    let content = decision.content();
    let arguments = &match prior {
        Value::Null => plan.clone(),
        _ => decide::update_arguments(declaration, content),
    };
    let can_be_read = identity::missing_identity(declaration, arguments).is_empty();
    let Some(client) = resource.client().ok().filter(|_| can_be_read) else {
        return Ok(());
    };
    let known = Known::nothing()
        .config(content.config)
        .plan(content.plan)
        .prior(prior);
    let new_exchange = || {
        let mut exchange = resource
            .exchange(client, request.context, known)
            .keeping_originals();
        // Such a hook may have effects.
        exchange.transforms = exchange.transforms.map(Transforms::without_before_hooks);
        exchange.concurrent_changes().check_against(prior.clone());
        exchange
    };
    for operation in operations {
        let exchange = &new_exchange();
        let write = Write::new(resource, exchange, operation, arguments, &decision);
        if may_lack_secret(write) {
            only_for_secret(Box::pin(rehearse(write, replaced)).await)?;
        }
    }
    if is_update && let Some(read) = &declaration.binding.read {
        let exchange = &new_exchange();
        let write = Write::new(resource, exchange, read, arguments, &decision);
        only_for_secret(Box::pin(members::check_planned_members(write)).await)?;
    }
    Ok(())
}

fn only_for_secret(result: Result<(), Failure>) -> Result<(), Failure> {
    match result {
        Err(failure) if failure.stop() == Some(Stop::Secret) => Err(failure),
        _ => Ok(()),
    }
}

async fn rehearse(write: Write<'_>, replaced: &Value) -> Result<(), Failure> {
    read_first::read_first(write).await?;
    let mut decision = write.decision.clone();
    decision.omit_masks(write.decision.content().config);
    let write = write.with(&decision);
    if write.resource.declaration.binding.element.is_some() {
        return element::rehearse(write, replaced).await;
    }
    let Prepared::Body { decision, echoed } = echo::prepare(write).await? else {
        return Ok(());
    };
    let write = write.with(&decision);
    // What an expression makes of `$current` is certain only in the apply.
    if write
        .exchange
        .needs_current(write.operation, write.decision)
    {
        return check_object(write, echoed.as_ref());
    }
    current::build_checked(write, echoed.as_ref())
        .await
        .map(drop)
}

/// `None` unless the apply writes an object that exists: by an update, a reset in place of a delete, or the create of an
/// element or of an object that always exists.
fn planned_write(
    resource: &RestResource,
    config: &Value,
    plan: &Value,
    prior: &Value,
) -> Option<(Decision, Vec<&'static Operation>)> {
    let (declaration, binding) = (resource.declaration, resource.declaration.binding);
    if prior.is_null() {
        let decision = write::decision(declaration, Content::create(config, plan));
        let writes_existing = adoption::always_exists(declaration) || binding.element.is_some();
        return writes_existing.then(|| (decision, Vec::from_iter(&binding.create)));
    }
    let decision = if plan.is_null() {
        let OnDestroy::Reset(values) = binding.on_destroy else {
            return None;
        };
        let reset = delete::with_values(declaration, prior, values);
        write::decision(declaration, Content::update(&reset, &reset, prior))
    } else {
        let unchanged = &write_only_versions::unchanged(declaration, plan, prior);
        let content = Content {
            unchanged,
            ..Content::update(config, plan, prior)
        };
        decide::decide(resource, content, Ignored::new())
    };
    let operations = decide::update_requests(resource, &decision)
        .operations()
        .collect();
    Some((decision, operations))
}

/// Whether the request is worth a read: it replaces elements of others, a mask, or a secret that Terraform does not send.
fn may_lack_secret(write: Write<'_>) -> bool {
    let (resource, operation, decision) = (write.resource, write.operation, write.decision);
    let object = Kind::Object(decision.attributes);
    // Only the read shows which other elements there are.
    if resource.declaration.binding.element.is_some() && object.has(is_tracked) {
        return true;
    }
    if rewrites_secret(write) {
        return true;
    }
    if View::of(operation) == View::Whole && object.has(is_set_apart) {
        return true;
    }
    let history = History::of(write);
    if !history.unconfirmed.is_empty() && object.has(may_keep_unshown_value) {
        return true;
    }
    let is_set_up_by_others = history.origin != Origin::Terraform;
    let shared = shared_collections::shared_in(resource.declaration, operation, decision);
    let mut may_lack = shared
        .iter()
        .any(|(_, one)| is_tracked(one) || one.kind.has(is_tracked));
    let replaced = decision.replaced_by(operation);
    // A body with `/smtp/host` replaces `/smtp/password` too.
    let object_of = |one: &Attribute| {
        let place = pointer::in_request(one);
        place
            .rsplit_once('/')
            .map(|parts| parts.0.to_owned())
            .filter(|object| !object.is_empty())
    };
    let objects = Vec::from_iter(replaced.iter().filter_map(|one| object_of(one)));
    decision
        .without_unchanged_secrets()
        .walk(&mut |attribute, chain, step| {
            let is_beside = object_of(chain[0]).is_some_and(|object| objects.contains(&object));
            if !is_beside && !replaced.iter().any(|one| one.name == chain[0].name)
                || attribute.is_kept_by_omission()
            {
                return SKIP_MEMBERS;
            }
            let is_replaced = View::of(operation) == View::Whole || chain.len() > 1 || is_beside;
            let is_unset = is_empty(step.wanted) || step.wanted.is_unknown();
            let texts = embedded::strings(&untyped::json(step.prior).unwrap_or_default());
            let is_unimported = is_set_up_by_others && write::is_unreadable(chain);
            may_lack |= is_replaced
                && is_unset
                && (is_tracked(attribute) || attribute.kind.has(is_tracked) || is_unimported);
            may_lack |= texts.iter().any(|text| {
                mask::is_stand_in(text) || mask::is_digest(text) && is_tracked(attribute)
            });
            DESCEND
        });
    may_lack
}

/// Whether the request replaces a secret, and passes an expression. Only its finished body shows whether it has that secret.
fn rewrites_secret(write: Write<'_>) -> bool {
    let (operation, transforms) = (write.operation, write.exchange.transforms);
    let has_secret = |one: &Attribute| match View::of(operation) {
        View::Whole => is_tracked(one) || one.kind.has(is_tracked),
        View::Top | View::Merge => one.kind.has(is_tracked),
    };
    transforms.is_some_and(|all| all.rewrites(operation))
        && write
            .decision
            .replaced_by(operation)
            .into_iter()
            .any(has_secret)
}
