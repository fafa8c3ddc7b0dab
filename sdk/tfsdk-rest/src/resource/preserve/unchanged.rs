//! Keeps a request from sending what the plan does not change, although its body could have it: that would overwrite a
//! change that someone else has made since the plan. Such a value is *spared*.
//!
//! | Body | Leaves out |
//! | --- | --- |
//! | A `PATCH` that lists its attributes (`Only`) | The unchanged arguments |
//! | A `PATCH` template (`Fixed`) | The unchanged arguments that someone else has changed |
//! | An object of a `PATCH` that several arguments share (`Changed`) | Nothing, because the server may replace the object. It has the value that someone else has set |
//! | A JSON Patch | The unchanged entries and members |
//! | A follow-up for a nested member | Everything, if only its siblings change |
//!
//! For example, with `body: [name, size]`, a plan that changes `name` sends `{"name": "b"}`. `exact_writes: false` turns
//! the first two rows off, so that it sends `size` too.

use super::{before, read_first};
use crate::declaration::{Attribute, Body, Kind, Operation, Resource};
use crate::resource::ownership::shared_collections;
use crate::resource::write::{self, DESCEND, SKIP_MEMBERS, Write};
use crate::resource::{RestResource, switches};
use crate::value::member;
use crate::wire;
use crate::wire::request::{Decision, Phase, View, carries_nested, is_json_patch, kind};
use std::sync::Arc;
use tfsdk_conventions::placeholder;

/// Takes the unchanged arguments out of a `PATCH`: the first three rows of the table above.
pub(crate) fn spare_unchanged(write: Write<'_>, decision: &mut Decision) {
    let names = attributes_to_spare(write.with(decision));
    if !names.is_empty() && kind(write.operation) == Body::Changed {
        // If a changed argument shares an object with these, the body has them although they are spared. `hold` gives
        // them the values that were just read, in place of the planned ones.
        let before = before::before_writes(write.resource, write.exchange);
        for name in &names {
            decision.hold(name, member(&before.state, name));
        }
    }
    decision.spare(names);
}

/// Whether the body replaces a shared collection (`own: listed`), also after its unchanged arguments are taken out.
pub(crate) fn sends_shared_collection(write: Write<'_>) -> bool {
    let (declaration, operation) = (write.resource.declaration, write.operation);
    let has_any = |decision: &Decision| {
        !shared_collections::shared_in(declaration, operation, decision).is_empty()
    };
    if !has_any(write.decision) {
        return false;
    }
    let mut decision = write.decision.clone();
    decision.spare(attributes_to_spare(write));
    has_any(&decision)
}

/// The unchanged top-level arguments that the body would have, and can do without.
fn attributes_to_spare(write: Write<'_>) -> Vec<&'static str> {
    let (resource, exchange) = (write.resource, write.exchange);
    let (operation, decision) = (write.operation, write.decision);
    if !body_can_omit_values(write) {
        return Vec::new();
    }
    let overwritten_by_body = decision.replaced_by(operation);
    let (changed, mut unchanged): (Vec<_>, Vec<_>) = overwritten_by_body
        .into_iter()
        .partition(|attribute| decision.effect(attribute).is_change());
    unchanged.retain(|attribute| is_optional_in_body(resource.declaration, operation, attribute));
    // Without a change, the body would be empty.
    if changed.is_empty() || unchanged.is_empty() {
        return Vec::new();
    }
    // A body that lists its attributes loses all unchanged ones. Any other loses only the values that someone
    // else has changed.
    if !matches!(kind(operation), Body::Only(_)) {
        let before = before::before_writes(resource, exchange);
        unchanged.retain(|attribute| before.has_drifted(attribute.name));
    }
    unchanged.iter().map(|attribute| attribute.name).collect()
}

/// Whether this is a partial body whose properties the provider may choose. It may not if an expression builds the
/// whole body, or if the request is a switch, such as a `PATCH` that sets `status`.
fn body_can_omit_values(write: Write<'_>) -> bool {
    let (resource, exchange, operation) = (write.resource, write.exchange, write.operation);
    let is_stated_by_mapping = matches!(kind(operation), Body::Only(_) | Body::Fixed(_));
    if is_stated_by_mapping && resource.declaration.binding.has_inexact_writes {
        return false;
    }
    let is_built_by_expression = exchange
        .transforms
        .is_some_and(|transforms| transforms.rewrites_whole(operation));
    View::of(operation) == View::Top
        && !is_built_by_expression
        && switches::switch_of(resource, operation).is_none()
}

/// Whether the body may lack `attribute`. Constants, create-only values, keys and the properties that the document
/// requires always stay.
fn is_optional_in_body(
    declaration: &'static Resource,
    operation: &Operation,
    attribute: &Attribute,
) -> bool {
    let is_constant = !attribute.is_shown();
    attribute.is_argument()
        && !is_constant
        && !attribute.replaces
        && !operation.always.contains(&attribute.name)
        && !wire::identity(declaration).contains(&attribute.name)
}

/// Gives `decision` the newest JSON of the object, so that a JSON Patch can change `/tags/a` in place of all `/tags`.
pub(crate) async fn narrow_json_patch(write: Write<'_>, decision: &mut Decision) {
    let exchange = write.exchange;
    if !is_json_patch(write.operation) {
        return;
    }
    let changes_map_or_object = decision
        .changes()
        .any(|attribute| matches!(attribute.kind, Kind::Map(_) | Kind::Object(_)));
    let has_expression = exchange
        .transforms
        .is_some_and(|transforms| transforms.rewrites(write.operation));
    // A hook or an expression may expect the whole value.
    if !changes_map_or_object || has_expression {
        return;
    }
    // Without a read, the patch replaces the whole value, which `read_first` has allowed.
    _ = Box::pin(read_first::read_baseline(write)).await;
    let read = exchange
        .pre_read()
        .latest()
        .map(|read| read.captured.json.clone());
    // The response to an earlier write of this RPC is newer than the read.
    decision.stored = exchange.written_json().or(read).map(Arc::new);
}

/// Whether `follow_up` has a changed part of the top-level `attribute`, given that some part changes. The template
/// `{"cpu": "{limits.cpu}"}` has none if only `limits.memory` changes.
pub(crate) fn has_changed_part(
    resource: &RestResource,
    follow_up: &Operation,
    attribute: &Attribute,
    decision: &Decision,
) -> bool {
    if !has_only_some_members(resource.declaration, follow_up, attribute) {
        return true;
    }
    let mut has_change = false;
    // `chain` leads from a top-level attribute to `part`. `transition` has the prior and the wanted value of `part`.
    decision.walk(&mut |part, chain, transition| {
        let is_sent =
            chain[0].name == attribute.name && carries_nested(follow_up, chain, Phase::Update);
        if !is_sent || !transition.effect(part).is_change() {
            return SKIP_MEMBERS;
        }
        // The change of an object that stays may be in a member that is not sent.
        if matches!(part.kind, Kind::Object(_)) && transition.wanted.as_object().is_some() {
            return DESCEND;
        }
        has_change = true;
        SKIP_MEMBERS
    });
    has_change
}

/// Whether the follow-up's template names only members of the object `attribute`, as `{limits.cpu}`, and never all of
/// it.
fn has_only_some_members(
    declaration: &'static Resource,
    follow_up: &Operation,
    attribute: &Attribute,
) -> bool {
    let (Body::Fixed(template), Kind::Object(_)) = (follow_up.body, attribute.kind) else {
        return false;
    };
    let has_whole = placeholder::in_template(template).any(|address| address == attribute.name);
    !has_whole && !write::is_parameter(declaration, follow_up, &[attribute])
}
