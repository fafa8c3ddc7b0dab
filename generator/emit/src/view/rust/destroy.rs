//! Prints the builder calls of a resource's `Binding` that control deletion.

use super::attribute::literal;
use super::expression::{Expression, atom, call, reference, slice, string, tuple};
use crate::model::{Cascades, Gone, OnDestroy, Resource};

/// Appends the settings that differ from simply calling the delete operation.
pub fn binding(chain: Expression, resource: &Resource) -> Expression {
    let mut chain = match &resource.on_destroy {
        OnDestroy::Delete => chain,
        OnDestroy::Forget => chain.method("on_destroy", [atom("OnDestroy::Forget")]),
        OnDestroy::Error => chain.method("on_destroy", [atom("OnDestroy::Error")]),
        OnDestroy::Reset(values) => {
            let values = values
                .iter()
                .map(|(name, value)| tuple([string(name), literal(value)]));
            let policy = call("OnDestroy::Reset", [slice(values.collect())]);
            chain.method("on_destroy", [policy])
        }
    };
    if !resource.protected_by.is_empty() {
        chain = chain.method("protected_by", [string(&resource.protected_by)]);
    }
    if let Some(sign) = &resource.soft_delete {
        chain = chain.method("soft_delete", [soft_delete(sign)]);
    }
    chain
}

/// Appends to a `Resource` the children that its delete takes.
pub fn with_cascades(chain: Expression, cascades: &Cascades) -> Expression {
    let pair = |own: &str, of_parent: &str| tuple([string(own), string(of_parent)]);
    let children = cascades.children.iter().map(|child| {
        let link = pair(&child.attribute, &child.parent_attribute);
        let scope = child
            .scope
            .iter()
            .map(|(own, of_parent)| pair(own, of_parent));
        call(
            "cascade",
            [string(&child.resource), link, slice(scope.collect())],
        )
    });
    chain.method(
        "cascades",
        [string(&cascades.forced_by), slice(children.collect())],
    )
}

/// The responses that mean that an object does not exist.
pub fn gone(gone: &[Gone]) -> Expression {
    let responses = gone.iter().map(|gone| {
        let status = atom(gone.status.to_string());
        match gone.body.as_str() {
            "" => call("gone", [status]),
            body => call("gone_with", [status, string(body)]),
        }
    });
    slice(responses.collect())
}

/// The field and values that mark an object as deleted.
pub fn soft_delete(sign: &crate::model::SoftDelete) -> Expression {
    reference(match sign.values.as_slice() {
        [] => call("deleted_once_set", [string(&sign.field)]),
        values => {
            let values = values.iter().map(|value| string(value)).collect();
            call("deleted_at", [string(&sign.field), slice(values)])
        }
    })
}
