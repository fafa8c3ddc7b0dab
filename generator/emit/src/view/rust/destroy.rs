//! The builder methods of a binding that control deletion.

use super::attribute::literal;
use super::expression::{Expression, atom, call, reference, slice, string, tuple};
use crate::model::{Gone, OnDestroy, Resource};

/// Adds what is not the rule: that the delete operation is called.
pub fn binding(words: Expression, resource: &Resource) -> Expression {
    let mut words = match &resource.on_destroy {
        OnDestroy::Delete => words,
        OnDestroy::Forget => words.method("on_destroy", [atom("OnDestroy::Forget")]),
        OnDestroy::Error => words.method("on_destroy", [atom("OnDestroy::Error")]),
        OnDestroy::Reset(values) => {
            let values = values
                .iter()
                .map(|(name, value)| tuple([string(name), literal(value)]));
            let policy = call("OnDestroy::Reset", [slice(values.collect())]);
            words.method("on_destroy", [policy])
        }
    };
    if !resource.protected_by.is_empty() {
        words = words.method("protected_by", [string(&resource.protected_by)]);
    }
    if let Some(sign) = &resource.soft_delete {
        words = words.method("soft_delete", [soft_delete(sign)]);
    }
    words
}

/// Answers that say that an object does not exist.
pub fn gone(gone: &[Gone]) -> Expression {
    let answers = gone.iter().map(|gone| {
        let status = atom(gone.status.to_string());
        match gone.body.as_str() {
            "" => call("gone", [status]),
            body => call("gone_with", [status, string(body)]),
        }
    });
    slice(answers.collect())
}

/// What shows that an object was deleted.
pub fn soft_delete(sign: &crate::model::SoftDelete) -> Expression {
    reference(match sign.values.as_slice() {
        [] => call("deleted_once_set", [string(&sign.field)]),
        values => {
            let values = values.iter().map(|value| string(value)).collect();
            call("deleted_at", [string(&sign.field), slice(values)])
        }
    })
}
