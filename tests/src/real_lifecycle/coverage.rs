//! What a suite must have done with all that its provider offers.

use super::Object;
use serde_json::Value as Json;

/// The attributes to which an entry of a plan's `resource_changes` gives another known value.
pub(super) fn changed(change: &Json) -> impl Iterator<Item = &str> {
    let change = &change["change"];
    let after = change["after"].as_object().into_iter().flatten();
    let differing = after.filter(|(name, value)| change["before"][name] != **value);
    differing.map(|(name, _)| name.as_str())
}

/// What the provider's `model` has and `objects` do not try, although they give no reason. `updates` are
/// the entries of all plans that changed them.
pub(super) fn gaps(model: &Json, objects: &[Object], updates: &[Json]) -> Vec<String> {
    let mut gaps = Vec::new();
    for (kind, resource) in model["resources"].as_object().expect("resources") {
        let own = || objects.iter().filter(|object| object.type_name() == kind);
        let updates = updates.iter().filter(|update| update["type"] == *kind);
        let updated: Vec<_> = updates.flat_map(changed).collect();
        for (name, attribute) in resource["attributes"].as_object().expect("attributes") {
            let name = name.as_str();
            let presence = attribute["presence"].as_str().expect("a presence");
            if ["computed", "constant"].contains(&presence)
                || resource["from_provider"].get(name).is_some()
                || own().any(|object| object.unset.contains(&name))
            {
                continue;
            }
            if !own().any(|object| object.sets(name)) {
                gaps.push(format!("{kind}.{name} is never set"));
            } else if attribute["replaces"] == true {
                if own().all(|object| object.replaced.is_none()) {
                    gaps.push(format!("{kind} is never replaced, although `{name}` would"));
                }
            } else if !updated.contains(&name)
                && !own().any(|object| object.unchanged.contains(&name))
            {
                gaps.push(format!("{kind}.{name} is never changed"));
            }
        }
    }
    gaps
}
