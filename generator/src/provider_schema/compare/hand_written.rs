//! Compares the hand-written resources and data sources in the schemas of two compiled providers.

use super::{IMPORT_AGAIN, Log, Pair, ProviderSchema, identity};
use crate::evolve::{Change, Rule};
use crate::model::Custom;

/// The changes in those of `types` that both schemas have.
pub fn compare_hand_written(
    old: &ProviderSchema,
    new: &ProviderSchema,
    types: &Custom,
) -> Vec<Change> {
    let mut log = Log::default();
    for (kind, names, before, after) in [
        ("resource", &types.resources, &old.resources, &new.resources),
        (
            "data source",
            &types.data_sources,
            &old.data_sources,
            &new.data_sources,
        ),
    ] {
        for name in names {
            let Some((from, to)) = before.get(name).zip(after.get(name)) else {
                continue;
            };
            (log.kind, log.name) = (kind, name.clone());
            Pair::of(&from.members, &to.members, None).compare(&mut log);
            if kind != "resource" {
                continue;
            }
            identity(old.identities.get(name), new.identities.get(name), &mut log);
            if to.version < from.version {
                let what = format!(
                    "cannot read old states: its schema version fell from {} to {}",
                    from.version, to.version
                );
                log.breaking("", Rule::State, &what, IMPORT_AGAIN, "");
            }
        }
    }
    // No mapping key changes such a type.
    log.changes
        .iter_mut()
        .for_each(|change| change.hint.clear());
    log.changes
}
