//! Derives the state upgrade steps for lists that Terraform sees as maps.
//!
//! An upgrade first turns every such map of the old schema into its list, and ends by turning the lists of the new schema
//! into maps. So the steps between see only what the model has, and a new, changed or removed key needs no rule of its own.
//!
//! ```text
//! old: ports by name    new: ports by number, and `to` is renamed
//! to_list ports (name), move ports.to, to_map ports (number)
//! ```

use crate::model::{Kind, Migration, Resource, Upgrade};
use std::collections::BTreeMap;

pub(super) fn differ(old: &Resource, new: &Resource) -> bool {
    old.attributes.keyed_maps() != new.attributes.keyed_maps()
}

/// Adds those steps around the `upgrades`, by version, that lead from `old` to `new`.
pub(super) fn enclose(old: &Resource, new: &Resource, upgrades: &mut BTreeMap<i64, Upgrade>) {
    if new.schema_version <= old.schema_version {
        return;
    }
    let first = upgrades.entry(old.schema_version + 1).or_default();
    first.derived.splice(0..0, to_lists(old));
    let inner_first = new.attributes.keyed_maps().into_iter().rev();
    let to_maps = inner_first.map(|map| Migration::ToMap {
        path: map.path,
        key: map.key.to_owned(),
    });
    let last = upgrades.entry(new.schema_version).or_default();
    last.derived.extend(to_maps);
}

fn to_lists(old: &Resource) -> Vec<Migration> {
    let mut steps = Vec::new();
    for map in old.attributes.keyed_maps() {
        let member = format!("{}.{}", map.path, map.key);
        steps.push(Migration::ToList {
            path: map.path,
            key: map.key.to_owned(),
        });
        // The key of a map is a string, whatever the member is.
        steps.extend(match map.key_kind {
            Kind::Integer => Some(Migration::ToInteger(member)),
            Kind::Number => Some(Migration::ToNumber(member)),
            Kind::Boolean => Some(Migration::ToBoolean(member)),
            _ => None,
        });
    }
    steps
}
