//! Recognises the progress of a deletion in an object that can still be read after its delete request, by its statuses
//! and flags. The destroy polls while it is `Running`. Names are compared *folded*: in lower case without separators.
//!
//! ```text
//! {"status": "deleting"}                              Running
//! {"status": "DELETE_FAILED"}                         Failed
//! {"status": "deleting", "purge_at": "2999-01-01"}    Recorded: nobody waits for that
//! {"status": "active"}                                Unmarked
//! ```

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
    /// The object is kept as deleted, or for a grace period that may be days.
    Recorded,
    /// The object shows no sign of a deletion.
    Unmarked,
}

/// Folded statuses and flag names of a running deletion.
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
    pub(crate) fn of(object: &Json) -> Self {
        if members(object).any(|(name, value)| is_end_of_grace_period(&fold(name), value)) {
            return Self::Recorded;
        }
        // `status` and `metadata` describe the object itself. Any other nested object may be a reference to another
        // one.
        let own_parts =
            members(object).filter(|(name, _)| is_status(&fold(name)) || *name == "metadata");
        let mut properties = members(object).chain(own_parts.flat_map(|(_, part)| members(part)));
        if let Some(progress) = properties.find_map(|(name, value)| Self::of_property(name, value))
        {
            return progress;
        }
        match deletion_mark(object) {
            Some(_) => Self::Recorded,
            None => Self::Unmarked,
        }
    }

    /// The progress since the object was `before`. A status that it had already, such as `terminated`, does not come
    /// from this delete, and neither does the failure of an earlier attempt.
    pub(crate) fn since(before: &Json, object: &Json) -> Self {
        match Self::of(object) {
            Self::Recorded if has_earlier_status(before, object) => Self::Unmarked,
            failed @ Self::Failed(_) if failed == Self::of(before) => Self::Unmarked,
            progress => progress,
        }
    }

    fn of_property(name: &str, value: &Json) -> Option<Self> {
        let folded = fold(name);
        if is_flag(&folded) {
            return (!is_unset(value)).then(|| Self::Running(name.to_owned()));
        }
        if !is_status(&folded) {
            return None;
        }
        let status = value.as_str()?;
        let word = fold(status);
        match of_object(status) {
            State::Deleting => Some(Self::Running(status.to_owned())),
            _ if RUNNING.contains(&word.as_str()) => Some(Self::Running(status.to_owned())),
            State::Failed if word.contains("delet") => Some(Self::Failed(status.to_owned())),
            State::Deleted => Some(Self::Recorded),
            _ => None,
        }
    }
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

/// Whether the status that marks `object` as deleted is the one from `before`, and does not literally say "deleted".
fn has_earlier_status(before: &Json, object: &Json) -> bool {
    let status_of = |object: &Json| {
        let (_, status) = deletion_mark(object)?;
        Some(fold(&status?))
    };
    status_of(object)
        .is_some_and(|status| !status.starts_with("delet") && status_of(before) == Some(status))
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
    let time = loose_moment(&text).or_else(|| loose_moment(&format!("{text}T00:00")));
    time.is_some_and(|time| time < SystemTime::now() + CLOCK_SKEW)
}

fn is_status(folded_name: &str) -> bool {
    STATUS_ENDINGS
        .iter()
        .any(|ending| folded_name.ends_with(ending))
}

/// Whether a property such as `is_deleting` or `deletionTimestamp` shows a running deletion just by being set.
fn is_flag(folded_name: &str) -> bool {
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
