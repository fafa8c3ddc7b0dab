//! Keeps a request from sending what the plan does not change, although its body could have it.
//!
//! | Body | Leaves out | Needs `exact_writes` |
//! | --- | --- | --- |
//! | A `PATCH` that lists its attributes | The unchanged arguments | Yes |
//! | A `PATCH` template | The unchanged arguments that someone else has changed | Yes |
//! | An object of a `PATCH` that several arguments share | Nothing, because the server may replace the object. It has the value that someone else has set | No |
//! | A JSON Patch | The unchanged entries and members | Yes |
//! | A follow-up request for a nested member | Everything, if only its siblings change | Yes |

use super::{before, read_first};
use crate::declaration::{Attribute, Body, Kind, Operation, Resource};
use crate::resource::write::{self, Write};
use crate::resource::{RestResource, switches};
use crate::value::member;
use crate::wire;
use crate::wire::request::{Decision, Phase, View, carries_nested, is_json_patch, kind};
use std::sync::Arc;
use tfsdk_conventions::placeholder;

/// Keeps the body of `write` from overwriting the attributes that the plan does not change.
pub(crate) fn spare_unchanged(write: Write<'_>, decision: &mut Decision) {
    let names = to_spare(write.with(decision));
    if !names.is_empty() && kind(write.operation) == Body::Changed {
        let before = before::before_writes(write.resource, write.exchange);
        for name in &names {
            decision.hold(name, member(&before.state, name));
        }
    }
    decision.spare(names);
}

/// The unchanged top-level attributes for which the body of `write` lacks the planned value.
fn to_spare(write: Write<'_>) -> Vec<&'static str> {
    let resource = write.resource;
    let (operation, decision) = (write.operation, write.decision);
    let is_stated = matches!(kind(operation), Body::Only(_) | Body::Fixed(_));
    let is_rewritten = write
        .exchange
        .transforms
        .is_some_and(|all| all.rewrites_whole(operation));
    if View::of(operation) != View::Top
        || is_rewritten
        || switches::switch_of(resource, operation).is_some()
    {
        return Vec::new();
    }
    if is_stated && !resource.options.has_exact_writes {
        return Vec::new();
    }
    let (changed, mut unchanged): (Vec<_>, Vec<_>) = decision
        .replaced_by(operation)
        .into_iter()
        .partition(|attribute| decision.effect(attribute).is_change());
    unchanged.retain(|attribute| can_spare(resource.declaration, operation, attribute));
    if changed.is_empty() || unchanged.is_empty() {
        return Vec::new();
    }
    if !matches!(kind(operation), Body::Only(_)) {
        let (before, config) = (
            before::before_writes(resource, write.exchange),
            decision.content().config,
        );
        unchanged.retain(|attribute| {
            before.has_drifted(attribute.name) && !member(config, attribute.name).is_null()
        });
    }
    unchanged.iter().map(|attribute| attribute.name).collect()
}

/// Not the values by which the server finds the object, or that the document requires.
fn can_spare(declaration: &'static Resource, operation: &Operation, attribute: &Attribute) -> bool {
    attribute.is_argument()
        && attribute.is_shown()
        && !attribute.replaces
        && !operation.always.contains(&attribute.name)
        && !wire::identity(declaration).contains(&attribute.name)
}

/// Lets a JSON Patch change single entries and members, for which it must know what the object has.
pub(crate) async fn narrow_json_patch(write: Write<'_>, decision: &mut Decision) {
    let exchange = write.exchange;
    let has_parts = decision
        .changes()
        .any(|attribute| matches!(attribute.kind, Kind::Map(_) | Kind::Object(_)));
    let is_rewritten = exchange
        .transforms
        .is_some_and(|all| all.rewrites(write.operation));
    if !write.resource.options.has_exact_writes
        || !is_json_patch(write.operation)
        || !has_parts
        || is_rewritten
    {
        return;
    }
    Box::pin(read_first::read_baseline(write)).await;
    let read = exchange
        .pre_read()
        .latest()
        .map(|read| read.captured.json.clone());
    decision.stored = exchange.last_json().or(read).map(Arc::new);
}

/// Whether the follow-up request `then` has a part of the top-level `attribute` that `decision` changes, given that
/// some part changes.
pub(crate) fn has_changed_part(
    resource: &RestResource,
    then: &Operation,
    attribute: &Attribute,
    decision: &Decision,
) -> bool {
    let (Body::Fixed(template), Kind::Object(_)) = (then.body, attribute.kind) else {
        return true;
    };
    let has_whole = placeholder::in_template(template).any(|address| address == attribute.name);
    if !resource.options.has_exact_writes
        || has_whole
        || write::is_parameter(resource.declaration, then, &[attribute])
    {
        return true;
    }
    let mut is_found = false;
    decision.walk(&mut |inner, chain, step| {
        let is_sent = chain[0].name == attribute.name && carries_nested(then, chain, Phase::Update);
        if !is_sent || !step.effect(inner).is_change() {
            return false;
        }
        let has_members =
            step.wanted.as_object().is_some() && matches!(inner.kind, Kind::Object(_));
        is_found |= !has_members;
        has_members
    });
    is_found
}
