//! Proposes `soft_delete` if a deleted object can still be read, from the property that the delete changed.
//!
//! | Read after the delete | `soft_delete` |
//! | --- | --- |
//! | `{"deleted_at": "…"}` | `deleted_at` |
//! | `{"status": "deleted"}` | `{field: status, values: [deleted]}` |
//! | `{"live": false}`, and the list lacks the object | `{field: live, values: [false]}` |

use crate::body::{Member, members};
use crate::fix::derive::overlay;
use crate::fix::derive::{Facts, Fix, Need};
use crate::plan::{DEEPEST, arguments};
use crate::server::deletion_mark;
use crate::table::Deletion;
use gen_search::tree;
use serde_json::{Value as Json, json};

/// Finds a property whose name or value is known to mark a deletion.
pub fn by_known_mark(facts: &Facts) -> Vec<Need> {
    Vec::from_iter(unexplained_deletion(facts).and_then(|deletion| known_mark(facts, deletion)))
}

/// Finds the only boolean that the delete changed, whatever its name.
pub fn by_changed_flag(facts: &Facts) -> Vec<Need> {
    Vec::from_iter(unexplained_deletion(facts).and_then(|deletion| changed_flag(facts, deletion)))
}

/// The deletion, if the object could still be read and the model has no `soft_delete`.
fn unexplained_deletion<'a>(facts: &Facts<'a>) -> Option<&'a Deletion> {
    let deletion = facts.table.deletion.as_ref()?;
    (deletion.after.status < 300 && facts.resource.soft_delete.is_none()).then_some(deletion)
}

fn known_mark(facts: &Facts, deletion: &Deletion) -> Option<Need> {
    // A mark that the live object had too does not show the deletion.
    if deletion_mark(&deletion.before).is_some() {
        return None;
    }
    let mark = deletion_mark(&deletion.after.body)?;
    let keys = facts.without_envelope(&tree::steps(&mark.keys))?;
    let names = keys
        .iter()
        .filter_map(|key| gen_model::naming::attribute(key).ok());
    let field = Vec::from_iter(names).join(".");
    // A status marks a deletion only by this value, and a property such as `deleted_at` by having any.
    let is_status = mark.key().ends_with("status") || mark.key().ends_with("state");
    let change = format!("`{}` set", keys.join("."));
    let fix = line(&field, is_status.then_some(mark.value), &change);
    with_overlay(facts, fix, deletion, &mark)
}

fn changed_flag(facts: &Facts, deletion: &Deletion) -> Option<Need> {
    // An unknown flag counts only if the list confirms the deletion, and `known_mark` has nothing better.
    if !deletion.is_unlisted || deletion_mark(&deletion.after.body).is_some() {
        return None;
    }
    let was_seen_before = |member: &Member| {
        let mut reads = facts.table.reads().chain([&deletion.before]);
        reads.any(|read| read.pointer(&member.pointer()) == Some(member.value))
    };
    let mut flags = members(&deletion.after.body);
    flags.retain(|member| member.value.is_boolean() && !was_seen_before(member));
    let [flag] = &flags[..] else { return None };
    let keys = facts.without_envelope(&tree::steps(&flag.keys))?;
    // A user could give an argument that value, and the provider would then take a live object for deleted.
    let settable = arguments(&facts.resource.attributes, DEEPEST);
    if settable
        .iter()
        .any(|(path, _)| facts.test_plan.wire_keys(path) == keys)
    {
        return None;
    }
    let change = format!("`{}` set to {}", keys.join("."), flag.value);
    let fix = line(&tree::spelled(&keys), Some(flag.value), &change);
    with_overlay(facts, fix, deletion, flag)
}

/// Without a `value`, any value of the field marks the deletion.
pub(super) fn line(field: &str, value: Option<&Json>, change: &str) -> Fix {
    let mark = value.map_or(
        json!(field),
        |value| json!({"field": field, "values": [value]}),
    );
    let evidence = format!("a deleted object can still be read, with {change}");
    Fix::new(&["soft_delete"], mark, &evidence)
}

/// The fix, with an overlay action if the document lacks the `mark`.
fn with_overlay(facts: &Facts, fix: Fix, deletion: &Deletion, mark: &Member) -> Option<Need> {
    let read = facts.resource.operations.read.as_ref()?;
    Some(overlay::with_property(facts, fix, read, &deletion.after.body, &mark.keys).into())
}
