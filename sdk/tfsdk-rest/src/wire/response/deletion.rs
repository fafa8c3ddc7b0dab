//! Recognises the progress of a deletion in an object that can still be read after its delete request.
//!
//! ```text
//! object                                              progress    the destroy
//! {"status": "deleting"} or {"is_deleting": true}     Running     polls until the timeout
//! {"status": "DELETE_FAILED"}                         Failed      fails
//! {"status": "deleted"} or {"archived": true}         Recorded    succeeds
//! {"status": "deleting", "purge_at": "2999-01-01"}    Recorded    succeeds, since a grace period may last days
//! {"status": "active"}                                Unmarked    polls briefly, then fails
//! ```
//!
//! The caller first drops the statuses of other things with [`with_own_statuses`], and then asks [`Deletion::since`].
//! Names are compared *folded*: in lower case without separators.

use super::soft_delete::{deletion_mark, is_unset};
use crate::value::time::loose_moment;
use std::time::{Duration, SystemTime};
use tfsdk::value::json::Json;
use tfsdk_conventions::status::{State, of_object};
use tfsdk_conventions::{fold, is_listed};

/// The progress of a deletion. A string is the status value, or the name of the flag.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Deletion {
    Running(String),
    Failed(String),
    /// The server has recorded the deletion, but keeps the object: as soft-deleted, or for a grace period.
    Recorded,
    /// The delete has changed a status or a mark, as from `open` to `closed`.
    Changed,
    /// The same for a status that may be work, such as `closing`.
    Changing,
    /// The object shows no sign of a deletion.
    Unmarked,
}

/// Folded phrases for a running deletion. They count as a status value, and as the name of a flag.
const RUNNING: [&str; 5] = [
    "beingdeleted",
    "deleteinprogress",
    "deletioninprogress",
    "shuttingdown",
    "tearingdown",
];

const STATUS_ENDINGS: [&str; 4] = ["status", "state", "phase", "lifecycle"];

/// The server's clock may be ahead by this much, so a time that is this near counts as past.
const CLOCK_SKEW: Duration = Duration::from_secs(60);

impl Deletion {
    /// The progress that `object` shows, whichever request has caused it.
    pub(crate) fn of(object: &Json) -> Self {
        if members(object).any(|(name, value)| is_end_of_grace_period(&fold(name), value)) {
            return Self::Recorded;
        }
        for (name, value) in own_properties(object) {
            if let Some(progress) = Self::of_property(name, value) {
                return progress;
            }
        }
        let is_soft_deleted = deletion_mark(object).is_some();
        if is_soft_deleted {
            Self::Recorded
        } else {
            Self::Unmarked
        }
    }

    /// The progress that this delete has caused. `before` is the object before it. A server that was `terminated`
    /// already, or `DELETE_FAILED` from an earlier attempt, shows nothing about this request.
    pub(crate) fn since(before: &Json, object: &Json) -> Self {
        match Self::of(object) {
            Self::Recorded if has_earlier_status(before, object) => Self::Unmarked,
            failed @ Self::Failed(_) if failed == Self::of(before) => Self::Unmarked,
            progress => progress,
        }
    }

    /// `None` if the property shows nothing about a deletion.
    fn of_property(name: &str, value: &Json) -> Option<Self> {
        let folded = fold(name);
        if is_deleting_flag(&folded) {
            return (!is_unset(value)).then(|| Self::Running(name.to_owned()));
        }
        if !names_status(&folded) {
            return None;
        }
        let status = value.as_str()?;
        let word = fold(status);
        let state = of_object(status);
        if state == State::Deleting || RUNNING.contains(&word.as_str()) {
            return Some(Self::Running(status.to_owned()));
        }
        match state {
            // A plain `failed` may be about anything, so the status must name the deletion.
            State::Failed if word.contains("delet") => Some(Self::Failed(status.to_owned())),
            State::Deleted => Some(Self::Recorded),
            _ => None,
        }
    }
}

/// The properties of `object`, then those in its nested `status` or `metadata`, such as Kubernetes'
/// `metadata.deletionTimestamp`. Any other nested object may describe another resource.
fn own_properties(object: &Json) -> impl Iterator<Item = (&String, &Json)> {
    let is_own_part = |name: &str| names_status(&fold(name)) || name == "metadata";
    let own_parts = members(object).filter(move |(name, _)| is_own_part(name));
    members(object).chain(own_parts.flat_map(|(_, part)| members(part)))
}

/// `object` without the statuses of other things. For the resource type `acme_disk`, that drops `backup_status`.
pub(crate) fn with_own_statuses(type_name: &str, object: &Json) -> Json {
    let noun = type_name.rsplit('_').next().unwrap_or_default();
    let mut own = object.clone();
    if let Json::Object(members) = &mut own {
        members.retain(|name, _| !is_foreign_status(&fold(name), noun));
    }
    own
}

/// Whether the property or attribute `name` has the status of an object of the resource type.
pub(crate) fn is_own_status(type_name: &str, name: &str) -> bool {
    let (folded, noun) = (fold(name), type_name.rsplit('_').next().unwrap_or_default());
    names_status(&folded) && !is_foreign_status(&folded, noun)
}

/// Whether a property is the status of something other than the `noun`. For a disk, `backup_status` is, but `status`,
/// `disk_status` and `lifecycle_state` are not.
fn is_foreign_status(folded_name: &str, noun: &str) -> bool {
    const QUALIFIERS: &str = "current delete deletion entity lifecycle object operating operation operational \
        provision provisioning resource";
    let is_own = |subject: &str| {
        subject.is_empty() || subject.ends_with(noun) || is_listed(subject, QUALIFIERS)
    };
    let subject = (STATUS_ENDINGS.iter()).find_map(|ending| folded_name.strip_suffix(ending));
    subject.is_some_and(|subject| !is_own(subject))
}

/// Whether the status that marks `object` as deleted is the one from `before`. An existing object may well be
/// `terminated` or `archived`. But `deleted` leaves no doubt, so it counts even if it is not new.
fn has_earlier_status(before: &Json, object: &Json) -> bool {
    let Some(status) = deleted_status(object) else {
        return false;
    };
    !status.starts_with("delet") && deleted_status(before) == Some(status)
}

/// The folded status that marks `object` as soft-deleted. `None` if there is no mark, or it is a flag or a time.
fn deleted_status(object: &Json) -> Option<String> {
    let (_pointer, status) = deletion_mark(object)?;
    status.as_deref().map(fold)
}

/// Whether a property such as `purge_at` or `scheduledDeletionDate` says when the object will finally vanish. A time in
/// the past does not: it is that of a backup or an earlier purge.
fn is_end_of_grace_period(folded_name: &str, value: &Json) -> bool {
    let has = |word: &str| folded_name.contains(word);
    let is_time = (["at", "after", "date", "time", "until"].iter())
        .any(|ending| folded_name.ends_with(ending));
    let is_scheduled_deletion = has("scheduled") && has("delet");
    let is_end =
        is_scheduled_deletion || ["purge", "recoverable", "restorable"].into_iter().any(has);
    is_time && is_end && !is_unset(value) && !is_past(value)
}

fn is_past(time_or_date: &Json) -> bool {
    let text = (time_or_date.as_str()).map_or(time_or_date.to_string(), str::to_owned);
    // A date counts from its midnight.
    let time = loose_moment(&text).or_else(|| loose_moment(&format!("{text}T00:00")));
    time.is_some_and(|time| time < SystemTime::now() + CLOCK_SKEW)
}

fn names_status(folded_name: &str) -> bool {
    STATUS_ENDINGS
        .iter()
        .any(|ending| folded_name.ends_with(ending))
}

/// Whether a property such as `is_deleting` or `deletionTimestamp` shows a running deletion just by being set.
fn is_deleting_flag(folded_name: &str) -> bool {
    let word = folded_name.trim_start_matches("is");
    matches!(word, "deleting" | "terminating" | "deletiontimestamp") || RUNNING.contains(&word)
}

fn members(object: &Json) -> impl Iterator<Item = (&String, &Json)> {
    object.as_object().into_iter().flatten()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_earlier_or_foreign_status_shows_no_deletion() {
        for (before, after, expected) in [
            (
                r#"{"status": "terminated"}"#,
                r#"{"status": "terminated"}"#,
                Deletion::Unmarked,
            ),
            (
                r#"{"status": "running"}"#,
                r#"{"status": "terminated"}"#,
                Deletion::Recorded,
            ),
            (
                r#"{"status": "deleted"}"#,
                r#"{"status": "deleted"}"#,
                Deletion::Recorded,
            ),
            ("{}", r#"{"backupStatus": "deleted"}"#, Deletion::Unmarked),
            ("{}", r#"{"server_state": "deleting"}"#, Deletion::Unmarked),
            ("{}", r#"{"diskState": "deleted"}"#, Deletion::Recorded),
        ] {
            let [old, new] = [before, after]
                .map(|text| with_own_statuses("acme_server_disk", &Json::parse(text).unwrap()));
            assert_eq!(Deletion::since(&old, &new), expected, "{before} {after}");
        }
    }

    #[test]
    fn only_the_objects_own_status_or_flag_counts() {
        let running = |sign: &str| Deletion::Running(sign.to_owned());
        for (object, expected) in [
            (r#"{"state": "Deleting"}"#, running("Deleting")),
            (
                r#"{"status": {"phase": "Terminating"}}"#,
                running("Terminating"),
            ),
            (
                r#"{"lifecycleState": "DELETE_IN_PROGRESS"}"#,
                running("DELETE_IN_PROGRESS"),
            ),
            (
                r#"{"metadata": {"deletionTimestamp": "2001"}}"#,
                running("deletionTimestamp"),
            ),
            (r#"{"is_deleting": true}"#, running("is_deleting")),
            (
                r#"{"status": "DELETE_FAILED"}"#,
                Deletion::Failed("DELETE_FAILED".to_owned()),
            ),
            (r#"{"status": "deleted"}"#, Deletion::Recorded),
            (r#"{"archived": true}"#, Deletion::Recorded),
            (
                r#"{"state": "deleting", "purge_at": "2999-01-01"}"#,
                Deletion::Recorded,
            ),
            (
                r#"{"state": "deleting", "latest_restorable_time": "2020-01-01T00:00:00Z"}"#,
                running("deleting"),
            ),
            (
                r#"{"state": "deleting", "purged_at": 1577836800, "purge_date": "2020-01-01"}"#,
                running("deleting"),
            ),
            (r#"{"last_purged_at": "2020-01-01"}"#, Deletion::Unmarked),
            (
                r#"{"is_deleting": false, "status": "error"}"#,
                Deletion::Unmarked,
            ),
            (r#"{"status": "PendingDeletion"}"#, Deletion::Unmarked),
            (
                r#"{"name": "deleting", "network": {"state": "Deleting"}}"#,
                Deletion::Unmarked,
            ),
        ] {
            assert_eq!(
                Deletion::of(&Json::parse(object).unwrap()),
                expected,
                "{object}"
            );
        }
    }
}
