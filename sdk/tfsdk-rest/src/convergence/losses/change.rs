//! Judges one change of a JSON property that no declaration describes, by its name and its two values.
//!
//! ```text
//! note          "keep"    ""         lost
//! is_private    true      false      a setting is switched off
//! revision      7         8          it changes by itself
//! status        "new"     "ready"    no loss without further evidence
//! ```

use super::Evidence;
use crate::declaration::Kind;
use crate::value::{decode_quietly, is_empty, is_zero, time};
use tfsdk::value::json::Json;
use tfsdk_conventions::{fold, id, stamp};

/// A greater number may be a Unix time.
const EARLIEST_TIME: f64 = 1.5e9;

/// Whether a property has lost its value. One that is emptied has, unless it was only `false` or 0. Any other change
/// counts only with `evidence` that the server may have reset it.
pub(super) fn is_lost(before: &Json, after: &Json, evidence: Evidence) -> bool {
    let [old, new] = [before, after].map(|json| decode_quietly(&Kind::Dynamic, json));
    if is_empty(&old) {
        return false;
    }
    if is_empty(&new) {
        return !is_zero(&old) && evidence != Evidence::MayFollow;
    }
    match (evidence, before, after) {
        (Evidence::None | Evidence::MayFollow, ..) => false,
        (Evidence::MayBeReset, Json::Array(before), Json::Array(after)) => {
            lacks_element(before, after)
        }
        (Evidence::MayBeReset, ..) => true,
    }
}

/// Whether the list is shorter, or has lost a scalar. An object in it may have changed by itself, so objects are only
/// counted.
fn lacks_element(before: &[Json], after: &[Json]) -> bool {
    let is_missing = |element: &Json| element.as_object().is_none() && !after.contains(element);
    after.len() < before.len() || before.iter().any(is_missing)
}

/// Whether the change ends a protection: `is_private` becomes false, `public` becomes true, or `"private"` becomes
/// `"public"`.
pub(in crate::convergence) fn is_switched_off(
    name: &str,
    before: &Json,
    after: &Json,
    evidence: Evidence,
) -> bool {
    let name = fold(name);
    // `is_private` may follow a planned `visibility`, but nothing implies the end of a `deletion_protection`.
    if evidence == Evidence::MayFollow && !name.contains("protect") {
        return false;
    }
    match [before, after] {
        [Json::Bool(true), Json::Bool(false)] => names_protection(&name),
        [Json::Bool(false), Json::Bool(true)] => name.ends_with("public"),
        [before, after] => before.as_str() == Some("private") && after.as_str() == Some("public"),
    }
}

/// Only the name distinguishes a setting such as `is_private` from a status such as `is_empty` or `in_sync`.
fn names_protection(folded_name: &str) -> bool {
    const BEGINNINGS: [&str; 8] = [
        "private", "protect", "encrypt", "restrict", "enforce", "require", "enable", "locked",
    ];
    let stem = folded_name.strip_prefix("is").unwrap_or(folded_name);
    if stem.ends_with("enabled") || stem.ends_with("protection") {
        return true;
    }
    // `require_approval` is a setting, but `requires_restart` a status.
    BEGINNINGS.into_iter().any(|word| stem.starts_with(word)) && !stem.starts_with("requires")
}

/// Whether an honest server makes such a change in any write: it renews a version or an id, advances a time, counts one
/// up, or changes a status.
pub(in crate::convergence) fn changes_by_itself(name: &str, before: &Json, after: &Json) -> bool {
    let is_stamp =
        stamp::changes_with_writes(name) || stamp::is_of_server(name) || stamp::is_version(name);
    if is_stamp || names_status(name) || id::OF_ELEMENTS.contains(&name) {
        return true;
    }
    if let [Some(before), Some(after)] = [before, after].map(number) {
        let is_later_time = EARLIEST_TIME < before && before < after;
        return after == before + 1.0 || is_later_time;
    }
    let times = [before, after].map(|json| json.as_str().and_then(time::loose_moment));
    matches!(times, [Some(before), Some(after)] if before <= after)
}

/// Whether the name is that of a status, such as `sync_state` or `last_error`, or of an event, such as `verified_at`.
fn names_status(name: &str) -> bool {
    const ENDINGS: &str =
        "status state error errors errormessage statusmessage warnings reason edat edon edby";
    let name = fold(name);
    ENDINGS.split(' ').any(|ending| name.ends_with(ending))
}

/// Whether a number has fallen by one, as a count or a position does when an element is removed.
pub(super) fn counts_down(before: &Json, after: &Json) -> bool {
    matches!([before, after].map(number), [Some(before), Some(after)] if after == before - 1.0)
}

fn number(json: &Json) -> Option<f64> {
    json.scalar_text()?.parse().ok()
}
