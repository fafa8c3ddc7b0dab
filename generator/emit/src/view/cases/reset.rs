//! Keeps a test from setting the values of `on_destroy: {reset: …}`, after which the destroy would change nothing.

use crate::model::{AttributeMap, Literal, OnDestroy, Resource};
use crate::view::examples::sample::{self, Change};
use serde_json::Value as Json;
use tfsdk_cases::{Values, attribute};

/// Whether `config` has every value that the destroy sets.
pub(super) fn is_done_by(resource: &Resource, config: &Values) -> bool {
    let OnDestroy::Reset(values) = &resource.on_destroy else {
        return false;
    };
    let config = Json::from(config.clone());
    let is_set = |(path, value): (&String, &Literal)| {
        let configured = attribute(&config, path);
        !configured.is_null() && sample::is_literal(configured, value)
    };
    !values.is_empty() && values.iter().all(is_set)
}

/// The change for the update step. If the usual one ends at the reset values, it is that of another argument, or else
/// the reverse.
pub(super) fn change_before(resource: &Resource, attributes: &AttributeMap) -> Option<Change> {
    let ends_reset = |change: &Change| {
        let after = change.after.as_object();
        after.is_some_and(|after| is_done_by(resource, after))
    };
    let mut usual = sample::change(attributes)?;
    if !ends_reset(&usual) {
        return Some(usual);
    }
    let mut others = attributes.clone();
    for (name, argument) in &mut others {
        argument.replaces |= usual.before.get(name) != usual.after.get(name);
    }
    std::mem::swap(&mut usual.before, &mut usual.after);
    let other = sample::change(&others).filter(|change| !ends_reset(change));
    other.or(Some(usual))
}
