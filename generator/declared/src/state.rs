//! Adds a resource's schema version, state upgrades and former type names to its declaration.

use super::{leak, pairs, slice, text, texts};
use gen_model::model::{Migration, Resource};
use tfsdk_rest::declaration as declared;

pub(crate) fn with_history(built: declared::Resource, resource: &Resource) -> declared::Resource {
    let upgrades = resource.state.upgrades.iter().map(|upgrade| {
        let steps: Vec<_> = upgrade.steps().map(migration).collect();
        (upgrade.version, leak(steps).as_slice())
    });
    built
        .schema_version(resource.schema_version)
        .upgrades(slice(upgrades))
        .moved_from(texts(&resource.state.moved_from))
}

fn migration(step: &Migration) -> declared::Migration {
    let path = text(step.source());
    match step {
        Migration::Move { to, .. } => declared::Migration::Move(path, text(to)),
        Migration::Drop(_) => declared::Migration::Drop(path),
        Migration::Wrap(_) => declared::Migration::Wrap(path),
        Migration::Unwrap(_) => declared::Migration::Unwrap(path),
        Migration::ToString(_) => declared::Migration::ToString(path),
        Migration::ToInteger(_) => declared::Migration::ToInteger(path),
        Migration::ToNumber(_) => declared::Migration::ToNumber(path),
        Migration::ToBoolean(_) => declared::Migration::ToBoolean(path),
        Migration::Translate { values, .. } => declared::Migration::Translate(path, pairs(values)),
        Migration::ToMap { key, .. } => declared::Migration::ToMap(path, text(key)),
        Migration::ToList { key, .. } => declared::Migration::ToList(path, text(key)),
    }
}
