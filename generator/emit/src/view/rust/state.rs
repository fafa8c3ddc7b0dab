//! Import formats, identity, upgrades and former names as words of the declaration.

use super::attribute::texts;
use super::expression::{Expression, atom, call, slice, string, tuple};
use crate::model::{Migration, Resource};

/// Adds how objects are imported to a binding.
pub fn imports(mut words: Expression, resource: &Resource) -> Expression {
    if let Some((first, others)) = resource.import_formats().split_first() {
        words = words.method("import_id", [string(first)]);
        if !others.is_empty() {
            words = words.method("other_import_ids", [texts(others)]);
        }
    }
    if !resource.state.identity.is_empty() || !resource.state.import_formats.is_empty() {
        words = words.method("identity", [texts(resource.identity())]);
    }
    words
}

/// Adds upgrades and former names to a resource.
pub fn history(mut words: Expression, resource: &Resource) -> Expression {
    let state = &resource.state;
    if !state.upgrades.is_empty() {
        let upgrades = state.upgrades.iter().map(|upgrade| {
            let steps = upgrade.steps().map(migration).collect();
            tuple([atom(upgrade.version.to_string()), slice(steps)])
        });
        words = words.method("upgrades", [slice(upgrades.collect())]);
    }
    if !state.moved_from.is_empty() {
        words = words.method("moved_from", [texts(&state.moved_from)]);
    }
    words
}

fn migration(step: &Migration) -> Expression {
    let word = match step {
        Migration::Move { from, to } => return call("Migration::Move", [string(from), string(to)]),
        Migration::Drop(_) => "Migration::Drop",
        Migration::Wrap(_) => "Migration::Wrap",
        Migration::Unwrap(_) => "Migration::Unwrap",
        Migration::ToString(_) => "Migration::ToString",
        Migration::ToInteger(_) => "Migration::ToInteger",
        Migration::ToNumber(_) => "Migration::ToNumber",
        Migration::ToBoolean(_) => "Migration::ToBoolean",
    };
    call(word, [string(step.source())])
}
