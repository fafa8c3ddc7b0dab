//! Compares the children for which each resource looks before its delete, and the argument that turns that off.

use super::{ChangeLog, Rule, code};
use crate::model::{Cascades, Provider};

pub(super) fn compare(old: &Provider, new: &Provider, log: &mut ChangeLog) {
    log.kind = "resource";
    for type_name in new
        .resources
        .keys()
        .filter(|name| old.resources.contains_key(*name))
    {
        let [before, after] = [old, new].map(|provider| provider.cascades(type_name));
        if before.is_none() && after.is_none() {
            continue;
        }
        log.name.clone_from(type_name);
        log.members(
            "",
            old.added_force_argument(type_name),
            new.added_force_argument(type_name),
        );
        let switch = after.map_or("", |cascades| cascades.forced_by.as_str());
        let [before, after] =
            [before, after].map(|cascades| cascades.map(Cascades::types).unwrap_or_default());
        // It only stops a loss, so it must not hold back an upgrade.
        for child in after.difference(&before) {
            let what = format!(
                "is no longer deleted while it has {} objects, unless {} is set",
                code(child),
                code(switch)
            );
            log.compatible("", Rule::Destroy, &what);
        }
        for child in before.difference(&after) {
            let what = format!("is now deleted without a check for {} objects", code(child));
            log.breaking(
                "",
                Rule::Destroy,
                &what,
                "Review plans that destroy or replace it.",
            );
        }
    }
}
