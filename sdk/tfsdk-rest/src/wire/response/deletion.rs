//! Recognises the progress of a deletion in an object that can still be read, by properties such as `status: deleting`.

use super::gone::{deletion_mark, is_unset};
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

const RUNNING: [&str; 5] = [
    "beingdeleted",
    "deleteinprogress",
    "deletioninprogress",
    "shuttingdown",
    "tearingdown",
];

/// The object of a `type_name` without the statuses of other things, such as `backup_status`.
pub(crate) fn with_own_statuses(type_name: &str, object: &Json) -> Json {
    const QUALIFIERS: &str = "current delete deletion entity lifecycle object operating operation operational \
        provision provisioning resource";
    let noun = type_name.rsplit('_').next().unwrap_or_default();
    let is_own = |name: &str| {
        let folded = fold(name);
        let mut subjects = STATUSES
            .iter()
            .filter_map(|ending| folded.strip_suffix(ending));
        subjects.all(|subject| {
            subject.is_empty() || subject.ends_with(noun) || is_listed(subject, QUALIFIERS)
        })
    };
    let mut own = object.clone();
    if let Json::Object(members) = &mut own {
        members.retain(|name, _| is_own(name));
    }
    own
}

const STATUSES: [&str; 4] = ["status", "state", "phase", "lifecycle"];

fn is_status(folded: &str) -> bool {
    STATUSES.iter().any(|ending| folded.ends_with(ending))
}

fn is_flag(folded: &str) -> bool {
    let word = folded.trim_start_matches("is");
    matches!(word, "deleting" | "terminating" | "deletiontimestamp") || RUNNING.contains(&word)
}

/// Such as `purge_at` or `scheduledDeletionDate`, unless it is past: that is the time of a backup or an earlier purge.
fn is_end_of_grace(folded: &str, value: &Json) -> bool {
    let has = |word: &str| folded.contains(word);
    let is_time = ["at", "after", "date", "time", "until"].map(|end| folded.ends_with(end));
    let is_end = ["purge", "recoverable", "restorable"]
        .map(has)
        .contains(&true);
    let text = value.as_str().map_or(value.to_string(), str::to_owned);
    let time = loose_moment(&text).or_else(|| loose_moment(&format!("{text}T00:00")));
    // The server's clock may be ahead.
    let is_past = time.is_some_and(|time| time < SystemTime::now() + Duration::from_secs(60));
    is_time.contains(&true) && (is_end || has("scheduled") && has("delet")) && !is_past
}

impl Deletion {
    pub(crate) fn of(object: &Json) -> Self {
        let members = || object.as_object().into_iter().flatten();
        if members().any(|(name, value)| !is_unset(value) && is_end_of_grace(&fold(name), value)) {
            return Self::Recorded;
        }
        // Any other nested object may be a reference, with a status of its own.
        let parts = members().filter(|(name, _)| is_status(&fold(name)) || *name == "metadata");
        let nested = parts.flat_map(|(_, part)| part.as_object().into_iter().flatten());
        let mut signs = (members().chain(nested)).filter_map(|(name, one)| Self::sign(name, one));
        let marked = || deletion_mark(object).map(|_| Self::Recorded);
        signs.next().or_else(marked).unwrap_or(Self::Unmarked)
    }

    /// The progress since the object was `before`. A status that it had already, such as `terminated`, does not come
    /// from this delete, and neither does the failure of an earlier attempt.
    pub(crate) fn since(before: &Json, object: &Json) -> Self {
        let status = |one: &Json| Some(fold(&deletion_mark(one)?.1?));
        let is_unchanged = status(object)
            .is_some_and(|now| !now.starts_with("delet") && Some(now) == status(before));
        match Self::of(object) {
            Self::Recorded if is_unchanged => Self::Unmarked,
            failed @ Self::Failed(_) if failed == Self::of(before) => Self::Unmarked,
            seen => seen,
        }
    }

    fn sign(name: &str, value: &Json) -> Option<Self> {
        let folded = fold(name);
        if is_flag(&folded) {
            return (!is_unset(value)).then(|| Self::Running(name.to_owned()));
        }
        let status = value.as_str().filter(|_| is_status(&folded))?;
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
