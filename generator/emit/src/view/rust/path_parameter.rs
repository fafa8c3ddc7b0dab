//! Prints the builder calls for path parameters whose value the `provider` block supplies.

use super::expression::{Expression, call, slice, string, tuple};
use crate::model::PathParameter;
use std::collections::BTreeMap;

/// Appends the provider's own list: `.parameters(&[parameter("stand", "KIOSK_STAND")])`.
pub fn declared(mut chain: Expression, all: &BTreeMap<String, PathParameter>) -> Expression {
    if !all.is_empty() {
        let all = all.iter().map(|(name, parameter)| {
            let builder = call("parameter", [string(name), string(&parameter.environment)]);
            match parameter.description.is_empty() {
                true => builder,
                false => builder.method("describe", [string(&parameter.description)]),
            }
        });
        chain = chain.method("parameters", [slice(all.collect())]);
    }
    chain
}

/// Appends the attributes that default to those: `.from_provider(&[("stand", "stand")])`.
pub fn with_provider_defaults(
    mut chain: Expression,
    from: &BTreeMap<String, String>,
) -> Expression {
    if !from.is_empty() {
        let from = from.iter();
        let from = from.map(|(name, source)| tuple([string(name), string(source)]));
        chain = chain.method("from_provider", [slice(from.collect())]);
    }
    chain
}
