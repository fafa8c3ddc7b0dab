//! Says why the outcome of a task is unknown, and which mapping line would settle it.

use super::verdict::Report;
use crate::declaration::{Sign, Wait};
use crate::failure::Failure;
use tfsdk_conventions::Safeguard;
use tfsdk_conventions::status::is_stopped;
use tfsdk_conventions::suggestion::{Suggestion, Value};

/// A type's section of the mapping, such as `resources`, and its name.
pub(crate) type Entry = (&'static str, &'static str);

/// For a time limit that users cannot set.
pub(super) const WITHOUT_TIMEOUTS: &str = "to let users raise this limit, give the resource `timeouts` in the mapping, \
    or the action a `timeout`.";

fn unknown(cause: &str, fix: &str) -> Failure {
    Failure::new(format!(
        "The outcome of the asynchronous operation is unknown: {cause}"
    ))
    .or_advise("Check its result in the API, and report this to the provider's maintainer.")
    .for_maintainer(fix)
}

/// A provider's name has no underscore.
fn line_of((section, type_name): Entry, key: &str, value: Value) -> Suggestion {
    let name = type_name.split_once('_').map_or(type_name, |parts| parts.1);
    Suggestion::at([section, name]).set(key, value)
}

/// For a task that cannot be polled, because of `cause`.
pub(crate) fn without_task(entry: Entry, cause: &str) -> Failure {
    let off = Value::object([(Safeguard::KnownOutcomes.name(), false.into())]);
    let off = line_of(entry, "safeguards", off);
    let fix = format!(
        "correct the `url` or the `after` of `wait` in the mapping. To go on with a warning, add {off}."
    );
    unknown(cause, &fix)
}

/// For a 202 with the id of a task at `place`, for which no wait has a URL.
pub(crate) fn unfollowed(call: &str, place: &str) -> Failure {
    unknown(
        &format!(
            "{call} returned 202 Accepted with a task in `{place}`, which the provider cannot poll."
        ),
        "describe the task, or the object's status, under `wait` in the mapping.",
    )
}

/// For the `report` that `call` has returned, whose `status` is unclassified or missing. `place` is where the write's
/// response had the task's URL, if its wait is not declared.
pub(super) fn undecided(
    entry: Entry,
    place: Option<&str>,
    call: &str,
    report: &Report<'_>,
    status: Option<&str>,
) -> Failure {
    let line = |field, status| line_of(entry, "wait", spelled(report.wait, place, field, status));
    let Some(status) = status else {
        let place = match report.wait.field {
            "" => String::new(),
            field => format!(" at `{field}`"),
        };
        let line = line("PROPERTY", "VALUE");
        return unknown(
            &format!("the response to {call} has no operation status{place}."),
            &format!("name the property with the status in the mapping, as in {line}."),
        );
    };
    let cause = format!("{call} reports `{status}`.");
    // A task that has failed stops too.
    if is_stopped(status) && report.wait.outcome.is_empty() {
        let wait = report.wait.outcome("PROPERTY", &["VALUE"]);
        let line = line_of(entry, "wait", spelled(&wait, place, &report.field, status));
        let fix = format!(
            "name the property that shows whether a task that is `{status}` has succeeded, as in {line}."
        );
        return unknown(&cause, &fix);
    }
    let fix = format!(
        "if `{status}` means success, add {} to the mapping. Otherwise list the statuses of success \
         under `done`, and those of failure under `fail`. If it only means that the task has ended, also name \
         the property that shows its success under `outcome`, and its values under `success`.",
        line(&report.field, status)
    );
    unknown(&cause, &fix)
}

/// `wait` as a mapping spells it, with `status` among the successes.
fn spelled(wait: &Wait, place: Option<&str>, field: &str, status: &str) -> Value {
    let url = match (place, wait.sign) {
        (Some(url), _) | (_, Sign::Answer(url) | Sign::Path(url)) => url.to_owned(),
        (_, Sign::Header(name)) => format!("header:{name}"),
        (_, Sign::Attribute(_) | Sign::Gone) => String::new(),
    };
    let done = Value::list(wait.done.iter().copied().chain([status]));
    let mut keys = vec![("url", url.into()), ("field", field.into()), ("done", done)];
    if !wait.fail.is_empty() {
        keys.push(("fail", Value::list(wait.fail.iter().copied())));
    }
    if !wait.success.is_empty() {
        keys.push(("outcome", wait.outcome.into()));
        keys.push(("success", Value::list(wait.success.iter().copied())));
    }
    for (key, path) in [
        ("message", wait.message),
        ("error", wait.error),
        ("result", wait.result),
    ] {
        keys.extend((!path.is_empty()).then(|| (key, path.into())));
    }
    Value::object([("operation", Value::object(keys))])
}
