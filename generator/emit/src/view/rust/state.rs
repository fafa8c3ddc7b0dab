//! Prints the builder calls for a resource's import IDs, identity, state upgrades and former type names.

use super::attribute::texts;
use super::expression::{Expression, atom, call, slice, string, tuple};
use crate::model::{Migration, Resource};

/// Appends the import IDs and the identity to a `Binding`.
pub fn imports(mut chain: Expression, resource: &Resource) -> Expression {
    if let Some((first, others)) = resource.import_formats().split_first() {
        chain = chain.method("import_id", [string(first)]);
        if !others.is_empty() {
            chain = chain.method("other_import_ids", [texts(others)]);
        }
    }
    if !resource.state.identity.is_empty() || !resource.state.import_formats.is_empty() {
        chain = chain.method("identity", [texts(resource.identity())]);
    }
    chain
}

/// Adds upgrades and former names to a resource.
pub fn history(mut chain: Expression, resource: &Resource) -> Expression {
    let state = &resource.state;
    if !state.upgrades.is_empty() {
        let upgrades = state.upgrades.iter().map(|upgrade| {
            let steps = upgrade.steps().map(migration).collect();
            tuple([atom(upgrade.version.to_string()), slice(steps)])
        });
        chain = chain.method("upgrades", [slice(upgrades.collect())]);
    }
    if !state.moved_from.is_empty() {
        chain = chain.method("moved_from", [texts(&state.moved_from)]);
    }
    chain
}

fn migration(step: &Migration) -> Expression {
    let variant = match step {
        Migration::Move { from, to } => return call("Migration::Move", [string(from), string(to)]),
        Migration::ToMap { path, key } => {
            return call("Migration::ToMap", [string(path), string(key)]);
        }
        Migration::ToList { path, key } => {
            return call("Migration::ToList", [string(path), string(key)]);
        }
        Migration::Translate { path, values } => {
            let rows = values.iter();
            let rows = rows.map(|(from, to)| tuple([string(from), string(to)]));
            return call(
                "Migration::Translate",
                [string(path), slice(rows.collect())],
            );
        }
        Migration::Drop(_) => "Migration::Drop",
        Migration::Wrap(_) => "Migration::Wrap",
        Migration::Unwrap(_) => "Migration::Unwrap",
        Migration::ToString(_) => "Migration::ToString",
        Migration::ToInteger(_) => "Migration::ToInteger",
        Migration::ToNumber(_) => "Migration::ToNumber",
        Migration::ToBoolean(_) => "Migration::ToBoolean",
    };
    call(variant, [string(step.source())])
}
