//! Status values of objects and of asynchronous tasks, in any spelling.
//!
//! An unknown status of an object counts as settled: ending early shows a stale status, but waiting forever breaks the
//! apply. An unknown status of a task is never a success.

use crate::{fold, is_listed};

/// What APIs call a task.
pub const TASK_NOUNS: &[&str] = &["action", "operation", "task", "job"];
/// Path segments and properties with the URL of a task.
pub const TASK_COLLECTIONS: &[&str] = &["task", "job", "operation", "queue", "status"];
/// The usual statuses of a failed task.
pub const FAILURES: &[&str] = &[
    "failed",
    "failure",
    "error",
    "canceled",
    "cancelled",
    "aborted",
];

const QUEUED: &str = "accepted enqueued new pending queued submitted";
const RUNNING: &str =
    "notstarted scheduled waiting started executing inprogress processing running";
const SUCCEEDED: &str = "success succeeded successful done complete completed finished";
/// With the nouns of tasks, the words that may stand beside a final one.
const WHOLE: &str = "state status processing work request execution run all has is successfully";
const OUTCOMES: &str =
    "result outcome verdict resultstatus resultstate completionstatus finalstatus";
const WORKING: &str = "building creating deploying inprogress initializing processing provisioning \
    starting updating";

/// Whether work has been accepted and has not begun.
pub fn is_queued(status: &str) -> bool {
    is_listed(&fold(status), QUEUED)
}

/// Whether a task is queued or running.
pub fn is_pending(status: &str) -> bool {
    is_queued(status) || is_listed(&fold(status), RUNNING)
}

/// Whether a task has succeeded.
pub fn is_succeeded(status: &str) -> bool {
    is_listed(&fold(status), SUCCEEDED)
}

/// Whether a task has failed.
pub fn is_failed(status: &str) -> bool {
    is_documented_failure(status) || fold(status) == "timedout"
}

/// The subset of [`is_failed`] that the generator takes from an enum.
pub fn is_documented_failure(status: &str) -> bool {
    FAILURES.contains(&fold(status).as_str()) || fold(status) == "errored"
}

/// What the status of a task means.
#[doc(hidden)]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Progress {
    Running,
    Succeeded,
    Failed,
}

/// Classifies the status of a task; `None` if nobody can. This is the table by which tasks are polled.
#[doc(hidden)]
pub fn of_task(status: &str) -> Option<Progress> {
    let words = words(status);
    let has = |list| words.iter().any(|word| is_listed(word, list));
    match words.last()?.as_str() {
        // An enum may begin with these, but a task may also end in one.
        "created" | "unknown" | "unspecified" | "warning" if !is_failed(&words[0]) => None,
        _ if has("no without") || ends_stage(status) => None,
        _ if is_retried(&words) => Some(Progress::Running),
        _ if has("fail faulted killed terminated abandoned crashed") => Some(Progress::Failed),
        "errors" | "failures" => Some(Progress::Failed),
        "initialized" | "initiated" | "received" | "retry" => Some(Progress::Running),
        "ok" if words.len() == 1 => Some(Progress::Succeeded),
        _ => of_documented_task(status),
    }
}

/// Whether a status such as `ValidationCompleted` reports the success of only a part. `TASK_STATE_DONE` is about the whole.
#[doc(hidden)]
pub fn ends_stage(status: &str) -> bool {
    let is_about_whole = |word: &String| {
        is_succeeded(word) || TASK_NOUNS.contains(&word.as_str()) || is_listed(word, WHOLE)
    };
    let words = words(status);
    words.last().is_some_and(|last| is_succeeded(last)) && !words.iter().all(is_about_whole)
}

/// `RetryingAfterTimeout` and `FAILED_WILL_RETRY`, but not `retry_failed` or `failed_no_retry`.
fn is_retried(words: &[String]) -> bool {
    let has = |list| words.iter().any(|word| is_listed(word, list));
    let is_announced = has("retry")
        && (has("will pending scheduled waiting awaiting")
            || words.ends_with(&["retry".to_owned()]));
    (has("retrying recovering") || is_announced) && !has("no not without")
}

/// Whether a task has stopped, and only another property says with which outcome.
#[doc(hidden)]
pub fn is_stopped(status: &str) -> bool {
    is_listed(&fold(status), "stopped ended exited terminated")
}

/// Whether every value but a success in the property `name` of a task means failure, as in `exit_code`.
#[doc(hidden)]
pub fn is_exit_status(name: &str) -> bool {
    is_listed(
        &fold(name),
        "exitstatus exitcode returncode conclusion success succeeded successful",
    )
}

/// Whether the property `name` of a task may have its outcome. `result` may as well have an id.
#[doc(hidden)]
pub fn is_outcome(name: &str) -> bool {
    is_exit_status(name) || is_listed(&fold(name), OUTCOMES)
}

/// Whether the property `name` of a task has a value only after a failure. `errors` may also list the rows that an import
/// has skipped.
#[doc(hidden)]
pub fn is_error_name(name: &str) -> bool {
    is_listed(
        &fold(name),
        "error errors errormessage iserror haserrors exception failed failure failures failurereason",
    )
}

/// Whether the value of a property with the outcome is a success.
#[doc(hidden)]
pub fn is_good_outcome(value: &str) -> bool {
    value == "0" || is_listed(&fold(value), "ok true passed") || is_succeeded(value)
}

/// The part of [`of_task`] by which inference reads an enum. The last word decides, as in `TASK_STATE_DONE`, unless one
/// means failure, as in `completed_with_error`.
#[doc(hidden)]
pub fn of_documented_task(status: &str) -> Option<Progress> {
    let words = words(status);
    let last = words.last().map_or("", String::as_str);
    let is_failure = |word: &String| is_failed(word) || is_listed(word, "expired rejected timeout");
    if is_retried(&words) {
        Some(Progress::Running)
    } else if is_failed(status) || words.iter().any(is_failure) {
        Some(Progress::Failed)
    } else if is_pending(status) || is_pending(last) {
        Some(Progress::Running)
    } else if words
        .iter()
        .any(|word| is_listed(word, "not partial partially"))
    {
        None
    } else if is_succeeded(last) || status == "true" {
        Some(Progress::Succeeded)
    } else {
        let is_unfinished =
            last.ends_with("ing") || is_listed(last, "created progress todo unknown unspecified");
        is_unfinished.then_some(Progress::Running)
    }
}

/// The lower-case words of `TASK_DONE`, `task-done` or `TaskDone`.
fn words(status: &str) -> Vec<String> {
    let letters = Vec::from_iter(status.chars());
    let mut spaced = String::new();
    for (index, letter) in letters.iter().enumerate() {
        let follows_word = index > 0 && !letters[index - 1].is_uppercase();
        let starts_word = letters
            .get(index + 1)
            .is_some_and(|next| next.is_lowercase());
        if letter.is_uppercase() && (follows_word || starts_word) {
            spaced.push(' ');
        }
        spaced.extend(letter.to_lowercase());
    }
    let words = spaced.split(|sign: char| !sign.is_alphanumeric());
    words
        .filter(|word| !word.is_empty())
        .map(str::to_owned)
        .collect()
}

/// Whether the status of an object is certain to end without anybody's help.
pub fn is_working(status: &str) -> bool {
    is_listed(&fold(status), WORKING)
}

/// Whether a lower-case status, or a folded name such as `isarchived`, marks an object as deleted.
pub fn marks_deletion(word: &str) -> bool {
    let mut marks =
        "deleted archived removed trashed revoked expired destroyed terminated".split(' ');
    marks.any(|mark| word.trim_start_matches("is").starts_with(mark))
}

/// The meaning of an object's status.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum State {
    Creating,
    /// A transition that ends by itself.
    Changing,
    /// It ends by itself, or when a person acts: a zone is `pending` until its domain is moved.
    Open,
    Failed,
    Deleting,
    Deleted,
    /// Any other value.
    Settled,
}

const DELETED: &str = "deleted terminated destroyed removed archived deletesucceeded \
    deletecomplete";
const DELETING: &str = "deleting terminating destroying removing deprovisioning";
const CREATING: &str = "creating provisioning initializing initialising deploying installing \
    bootstrapping launching spawning allocating comingup beingcreated createinprogress \
    creationinprogress";
const CHANGING: &str = "queued inprogress processing preparing starting building configuring \
    updating modifying resizing upgrading restarting rebooting restoring forking cloning copying \
    rebuilding repairing migrating scaling stopping pausing resuming reinstalling poweringon \
    poweringoff updateinprogress";

/// Classifies the status of an object.
pub fn of_object(state: &str) -> State {
    let folded = fold(state);
    let is = |list| is_listed(&folded, list);
    let begins = |list: &str| list.split(' ').any(|word| folded.starts_with(word));
    let ends = |list: &str| list.split(' ').any(|word| folded.ends_with(word));
    if ends("failed failure error errored") || begins("failed error") {
        State::Failed
    } else if is(DELETED) {
        State::Deleted
    } else if begins(DELETING) {
        State::Deleting
    } else if is(CREATING) {
        State::Creating
    } else if is(CHANGING) {
        State::Changing
    } else if is("pending accepted requested scheduled") {
        State::Open
    } else {
        State::Settled
    }
}

/// What the status of an object says about the write before it.
#[doc(hidden)]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Activity {
    /// Work that ends by itself: `provisioning`.
    Working,
    /// Work for a task, but an object may stay so for days: `processing`.
    MayBeWorking,
    /// It is work only by its ending, and may be what the object is for: `milling`.
    Unclear,
    /// It may wait for a person: `pending`.
    Pending,
    Failed,
    /// The object has no effect any more, which a write may have intended: `canceled`.
    Ended,
    Settled,
}

/// The last words that are work or failure for a task, and an ordinary state of an object.
const LASTING: &str = "running started terminated accepting existing expiring failing listening missing \
    monitoring ongoing operating outstanding over passing receiving recurring serving streaming trialing \
    upcoming working";

/// The last words that are usually work, beside those of [`State::Changing`].
const USUAL_WORK: &str = "activating applying attaching booting checking compiling connecting converting \
    deactivating detaching disabling downloading draining enabling encoding enqueued executing finalizing \
    generating importing indexing issuing loading progress publishing reconciling registering renewing \
    staging synchronizing syncing transcoding uploading validating verifying";

/// Classifies the status of an object after a write. This is [`of_task`], less the words in which an object may rest.
#[doc(hidden)]
pub fn activity(status: &str) -> Activity {
    let words = words(status);
    let has = |list| words.iter().any(|word| is_listed(word, list));
    let (Some(first), Some(last)) = (words.first(), words.last()) else {
        return Activity::Settled;
    };
    let is_negated = is_listed(first, "no not noerror nofailure") || has("without");
    if is_negated || is_listed(last, LASTING) {
        return Activity::Settled;
    }
    if has("canceled cancelled expired revoked") && of_object(status) != State::Failed {
        return Activity::Ended;
    }
    if is_retried(&words) {
        return Activity::MayBeWorking;
    }
    let as_task = of_task(status);
    if as_task == Some(Progress::Failed)
        || of_object(status) == State::Failed
        || has("declined denied")
    {
        return Activity::Failed;
    }
    let is_announced_create = has("pending") && has("create creation provisioning");
    let is_transition = |word: &str| {
        matches!(
            of_object(word),
            State::Creating | State::Changing | State::Deleting
        ) && !is_listed(&fold(word), "queued inprogress processing preparing")
    };
    if is_announced_create {
        Activity::Working
    } else if has("pending waiting awaiting scheduled")
        || is_listed(
            last,
            "accepted requested new submitted received initiated initialized todo",
        )
    {
        Activity::Pending
    } else if is_transition(status) || is_transition(last) {
        Activity::Working
    } else if is_listed(last, USUAL_WORK)
        || [status, last.as_str()]
            .map(of_object)
            .contains(&State::Changing)
    {
        Activity::MayBeWorking
    } else if as_task == Some(Progress::Running) {
        Activity::Unclear
    } else {
        Activity::Settled
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_of_real_apis_are_classified() {
        assert_eq!(of_object("pending"), State::Open);
        for (states, kind) in [
            (
                "CREATING creating PROVISIONING COMING_UP initializing",
                State::Creating,
            ),
            (
                "UPDATING REPAIRING in_progress InProgress forking",
                State::Changing,
            ),
            ("FAILED INIT_FAILED error create_failed", State::Failed),
            ("DELETING terminating deprovisioning", State::Deleting),
            ("DELETED terminated", State::Deleted),
            (
                "IDLE ACTIVE_HEALTHY ready created available planned staged",
                State::Settled,
            ),
        ] {
            for state in states.split(' ') {
                assert_eq!(of_object(state), kind, "{state}");
            }
        }
    }

    #[test]
    fn an_object_may_rest_where_a_task_would_not() {
        for (statuses, expected) in [
            (
                "provisioning STATE_CREATING PENDING_CREATE UPDATE_IN_PROGRESS resizing",
                Activity::Working,
            ),
            (
                "processing InProgress queued verifying FAILED_WILL_RETRY",
                Activity::MayBeWorking,
            ),
            ("milling brewing", Activity::Unclear),
            (
                "pending pending_verification awaiting-approval new scheduled",
                Activity::Pending,
            ),
            (
                "failed sync_error NodeFailed NOTIFICATION_ERROR crashed TimedOut rejected denied",
                Activity::Failed,
            ),
            (
                "canceled expired revoked incomplete_expired",
                Activity::Ended,
            ),
            (
                "running trialing TERMINATED failed_over no_error NOERROR NoSyncError active draft",
                Activity::Settled,
            ),
        ] {
            for status in statuses.split(' ') {
                assert_eq!(activity(status), expected, "{status}");
            }
        }
    }

    #[test]
    fn only_a_known_word_ends_a_task() {
        for (statuses, progress) in [
            (
                "NotStarted processing-in-progress Verifying received RetryingAfterTimeout FAILED_WILL_RETRY",
                Some(Progress::Running),
            ),
            (
                "SUCCEEDED TaskDone processing-completed OK",
                Some(Progress::Succeeded),
            ),
            (
                "Cancelled CANCELED TimedOut HTTPError completed_with_errors retry_failed",
                Some(Progress::Failed),
            ),
            (
                "parked created partially_done not_ok no_error 7 ValidationCompleted step_1_done ROLLBACK_COMPLETE",
                None,
            ),
        ] {
            for status in statuses.split(' ') {
                assert_eq!(of_task(status), progress, "{status}");
            }
        }
    }

    #[test]
    fn tasks_are_classified_in_any_spelling() {
        assert!(
            ["IN_PROGRESS", "Not Started", "queued"]
                .into_iter()
                .all(is_pending)
        );
        assert!(
            ["Timed-Out", "Canceled", "errored"]
                .into_iter()
                .all(is_failed)
        );
        assert!(is_succeeded("Succeeded") && !is_pending("Succeeded") && !is_failed("Succeeded"));
        assert!(!is_documented_failure("timed_out") && is_documented_failure("ERRORED"));
        assert!(is_queued("NEW") && is_working("Provisioning") && !is_working("running"));
    }
}
