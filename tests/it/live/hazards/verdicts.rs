//! What the report of a run must say, and what the run may leave on the server.

use super::world::{Hazards, World};
use crate::random::known_failures::{is_known_problem, loses_unconfirmed};
use serde_json::Value as Json;

pub fn expect_passes(hazards: Hazards, report: &Json) -> Result<(), String> {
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
                if !is_known_problem(hazards, [type_name, step, text("cause"), text("attribute")]) {
                    return Err(format!("{type_name} fails in `{step}`: {problem}"));
                }
            }
        }
    }
    Ok(())
}

/// The run's objects are gone, and the report names nothing that does not exist. After a kill, it may also name the
/// collection of a create whose outcome it cannot know.
pub fn expect_clean(world: &World, report: &Json, was_killed: bool) -> Result<(), String> {
    let leftovers = &report["leftovers"];
    let all = leftovers.as_array().into_iter().flatten();
    let mut paths = Vec::from_iter(all.filter_map(|one| one["path"].as_str()));
    for address in world.own_objects() {
        let (collection, id) = &address;
        if !(was_killed
            && world.is_unconfirmed(&address)
            && loses_unconfirmed(world.hazards, collection))
        {
            return Err(format!("{address:?} was not deleted: {leftovers}"));
        }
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
        true => Ok(()),
        false => Err(format!("a reported object does not exist: {leftovers}")),
    }
}
