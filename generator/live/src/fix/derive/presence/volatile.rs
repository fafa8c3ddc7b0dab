//! Proposes `volatile` for a value that the server changes in updates, although plans promise that it stays.
//!
//! | An update changes | Fix |
//! | --- | --- |
//! | The computed `etag` | `volatile: true` |
//! | The computed `title`, which is where responses have the argument `name` | First `name: {from: title}` |
//! | The optional `password_hash`, along with `password` | `default: server` and `volatile: true` |

use crate::fix::derive::evidence::side_effects;
use crate::fix::derive::proposal::clearing_keys;
use crate::fix::derive::{Facts, Fix, Need};
use crate::plan::is_stated;
use gen_model::model::{Attribute, PlanRule, Presence};

/// Proposes `volatile` for the server's attributes whose prior value plans keep, although an update changes them.
pub fn needs(facts: &Facts) -> Vec<Need> {
    let mut changed = side_effects(facts);
    // Only the experiment's own finding (`moves_id`) says whether an update gives the object another id.
    let id = facts.resource.key();
    match id {
        Some(id) if facts.table.moves_id => _ = changed.insert(id.clone()),
        Some(id) => _ = changed.remove(id),
        None => {}
    }
    let mut needs = Vec::new();
    for path in &changed {
        let Some(attribute) = facts.attribute(path) else {
            continue;
        };
        let is_kept = attribute.plan == PlanRule::KeepsPriorValue
            && !is_stated(attribute, &["volatile", "stable"]);
        if is_kept && (Some(path) == id || belongs_to_server(facts, path, attribute)) {
            let mut alternatives = Vec::from_iter(merge_with_argument(facts, path));
            alternatives.push(Fix::attribute(
                path,
                "volatile",
                true,
                "an update changes it",
            ));
            needs.push(Need::one_of(alternatives));
        }
    }
    needs
}

fn belongs_to_server(facts: &Facts, path: &str, attribute: &Attribute) -> bool {
    match attribute.presence {
        Presence::Computed => true,
        // No update can reset a create-only argument, so it is as good as computed.
        Presence::OptionalComputed if attribute.replaces => true,
        // A secret that the server changes by itself is a token for its next update.
        Presence::OptionalComputed => attribute.sensitive && !facts.is_configured(path),
        _ => false,
    }
}

/// If an argument is read from the same property as this computed attribute, the changes are only those of that
/// argument. Its `from` makes one attribute of the two, which is better than `volatile`.
fn merge_with_argument(facts: &Facts, path: &str) -> Option<Fix> {
    let keys = facts.test_plan.wire_keys(path);
    let mut arguments = facts.top_level_arguments().into_iter();
    let (name, _) =
        arguments.find(|(name, _)| name != path && facts.test_plan.wire_keys(name) == keys)?;
    let evidence = format!("responses have the value in `{}`", keys.join("."));
    Some(Fix::attribute(
        &name,
        "from",
        gen_search::tree::spelled(&keys),
        &evidence,
    ))
}

/// Leaves to the server an optional secret that it derives from another argument, as `password_hash` from `password`.
pub fn derived_secrets(facts: &Facts) -> Vec<Need> {
    let is_open_secret = |attribute: &Attribute| {
        attribute.sensitive
            && attribute.presence == Presence::Optional
            && !is_stated(attribute, &clearing_keys())
    };
    let mut needs = Vec::new();
    for path in side_effects(facts) {
        let is_unconfigured = !facts.is_configured(&path);
        if is_unconfigured && facts.attribute(&path).is_some_and(is_open_secret) {
            let fix = Fix::attribute(
                &path,
                "default",
                "server",
                "an update of another argument changes it",
            );
            needs.push(fix.and(&["attributes", &path, "volatile"], true).into());
        }
    }
    needs
}
