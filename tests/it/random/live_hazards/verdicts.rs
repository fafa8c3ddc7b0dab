//! What the report of a run must say, and what the run may leave on the server.

use super::world::{Hazards, World};
use crate::random::known_failures::KnownLive;
use serde_json::Value as Json;
use std::collections::BTreeSet;

/// The known failures that have occurred, or an unknown one.
pub type Verdict = Result<BTreeSet<KnownLive>, String>;

pub fn expect_passes(hazards: Hazards, report: &Json) -> Verdict {
    let mut excused = BTreeSet::new();
    for type_name in hazards.testable() {
        let own = &report["resources"][type_name];
        let steps = own["steps"]
            .as_object()
            .filter(|steps| own["skipped"].is_null() && steps.contains_key("destroy"));
        for (step, verdict) in
            steps.ok_or_else(|| format!("{type_name} is not tested to its end: {own}"))?
        {
            for problem in verdict["failed"].as_array().into_iter().flatten() {
                let text = |name| problem[name].as_str().unwrap_or_default();
                let known = KnownLive::of_problem(
                    hazards,
                    [type_name, step, text("cause"), text("attribute")],
                );
                excused.insert(
                    known.ok_or_else(|| format!("{type_name} fails in `{step}`: {problem}"))?,
                );
            }
        }
    }
    Ok(excused)
}

/// The run's objects are gone, and the report names nothing that does not exist. After a kill, it may also name the
/// collection of a create whose outcome it cannot know.
pub fn expect_clean(world: &World, report: &Json, was_killed: bool) -> Verdict {
    let mut excused = BTreeSet::new();
    let leftovers = &report["leftovers"];
    let all = leftovers.as_array().into_iter().flatten();
    let mut paths = Vec::from_iter(all.filter_map(|one| one["path"].as_str()));
    for address in world.own_objects() {
        let (collection, id) = &address;
        let known = KnownLive::of_unconfirmed(world.hazards, collection)
            .filter(|_| was_killed && world.is_unconfirmed(&address));
        excused.insert(known.ok_or_else(|| format!("{address:?} was not deleted: {leftovers}"))?);
        let own = [format!("/{collection}"), format!("/{collection}/{id}")];
        let reported = paths
            .iter()
            .position(|path| own.iter().any(|own| own == path));
        paths.remove(reported.ok_or_else(|| format!("{address:?} is not reported: {leftovers}"))?);
    }
    let is_in_doubt = |path: &&str| match Vec::from_iter(path.rsplit('/'))[..] {
        ["widgets" | "parts" | "rules", ..] => was_killed,
        [id, collection, ..] => world.has(collection, id),
        _ => false,
    };
    match paths.iter().all(is_in_doubt) {
        true => Ok(excused),
        false => Err(format!("a reported object does not exist: {leftovers}")),
    }
}
