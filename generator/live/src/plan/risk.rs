//! Decides which arguments may get a made-up value in the live test, without an effect on other objects or hosts.

use super::TestPlan;
use super::validators::choices;
use crate::body::{self, normalised};
use gen_model::model::{Attribute, Kind, Presence, Sent, Validator};
use serde_json::Value as Json;

/// Setting these may affect other objects, reach other hosts, or prevent the deletion.
const RISKY: [&str; 25] = [
    "archiv",
    "default",
    "delet",
    "destroy",
    "force",
    "frozen",
    "global",
    "host",
    "immutable",
    "lock",
    "master",
    "mirror",
    "notif",
    "overwrite",
    "primary",
    "protect",
    "prun",
    "public",
    "purge",
    "readonly",
    "remove",
    "restore",
    "send",
    "server",
    "sync",
];

/// A server may create the object that such an argument names, and nothing would delete it.
pub const OTHER_OBJECTS: [&str; 14] = [
    "category",
    "folder",
    "group",
    "name",
    "namespace",
    "org",
    "owner",
    "parent",
    "pool",
    "project",
    "queue",
    "role",
    "team",
    "user",
];

fn is_risky(path: &str) -> bool {
    let (name, last) = (normalised(path), path.rsplit(['.', '_']).next());
    // A public test object shows nothing but made-up values, unlike a public address or key.
    RISKY
        .iter()
        .any(|word| name.contains(word) && (*word, last) != ("public", Some("public")))
}

/// Whether only values that the server knows are valid.
fn takes_known_values(path: &str) -> bool {
    let last = path.rsplit(['.', '_']).next().unwrap_or(path);
    ["id", "ids", "kind", "type", "version", "status", "state"].contains(&last)
}

impl TestPlan {
    /// Whether the test may send the value of its own accord. A status such as `locked` may prevent the deletion.
    pub fn may_choose(&self, path: &str, value: &Json) -> bool {
        let is_risky_choice = takes_known_values(path) && value.as_str().is_some_and(is_risky);
        !is_risky_choice && !self.marks_deletion(path, value)
    }
}

/// Whether any made-up value may be sent for an attribute of which only this name is known.
pub fn is_harmless(name: &str) -> bool {
    let last = name.rsplit('_').next().unwrap_or(name);
    !is_risky(name)
        && !takes_known_values(name)
        && !super::values::is_command(name)
        && !OTHER_OBJECTS.contains(&last.trim_end_matches('s'))
}

pub fn is_safe(test_plan: &TestPlan, path: &str, attribute: &Attribute) -> bool {
    // A member alone would make its object incomplete, unless the first configuration has that.
    let mut around = body::parents(path);
    let is_in_simple_object = around.all(|outer| {
        let object = test_plan
            .attribute(outer)
            .filter(|one| !one.is_form() && !one.validators.iter().any(Validator::is_relation));
        let is_named_here = (test_plan.name.as_ref()).is_some_and(|name| name.starts_with(outer));
        let is_configured =
            is_named_here || body::get(&test_plan.overrides["create"], outer).is_object();
        let members = object.and_then(|one| one.kind.object());
        members.is_some_and(|all| {
            is_configured || all.values().all(|one| one.presence != Presence::Required)
        })
    });

    let is_given = !body::get(&test_plan.overrides["create"], path).is_null()
        || path.contains('.') && !body::get(&test_plan.overrides["update"], path).is_null();
    let selects_others = test_plan.resource.attributes.values().flat_map(|one| &one.validators).any(|check| {
        matches!(check, Validator::OnlyWith { attribute, .. } | Validator::NeededWith { attribute, .. } if attribute == path)
    });
    // The create has sent a made-up value for a required string anyway.
    let is_made_up = attribute.presence == Presence::Required
        && attribute.kind == Kind::String
        && !path.ends_with("id");
    let is_known = choices(attribute).is_some() || is_made_up;
    is_in_simple_object
        && !is_given
        && !selects_others
        && !matches!(attribute.kind, Kind::Object(_))
        && !attribute.write_only
        && attribute.deprecated.is_empty()
        && attribute.sent != Sent::Never
        && !attribute.validators.iter().any(Validator::is_relation)
        && !is_risky(path)
        && (!takes_known_values(path) || is_known)
        && !path.starts_with("timeouts")
        && path != test_plan.resource.protected_by
}
