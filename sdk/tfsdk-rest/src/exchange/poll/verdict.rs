//! Reads the progress of a task, or of an object, from a body. No IO.
//!
//! | Body | Verdict |
//! | --- | --- |
//! | `{"status": "InProgress"}`, `{"done": false}` | `Running` |
//! | `{"state": "SUCCEEDED"}`, `{"data": {"status": "complete"}}` | `Succeeded` |
//! | `{"status": "Cancelled"}`, `{"status": "done", "error": {"message": "no clay"}}` | `Failed` |
//! | `{"status": "parked"}` | `Unknown` |
//!
//! A wait's `done` and `fail` classify a status first, and then the table in `tfsdk_conventions::status`.

use crate::declaration::Wait;
use tfsdk::value::json::Json;
use tfsdk_conventions::status::{self, Progress};
use tfsdk_conventions::{PropertyPath, fold};

/// The progress of a task or an object. The first field is its status.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Verdict {
    Running(String),
    Succeeded,
    /// With the API's message, if it has one.
    Failed(String, Option<String>),
    /// Nobody has classified the status.
    Unknown(String),
}

/// The properties with the status of a task whose wait has no `field`, and the objects that may be around them.
const STATUSES: [&str; 3] = ["status", "state", "phase"];
const ENVELOPES: [&str; 5] = ["data", "task", "job", "operation", "status"];
const FLAGS: [&str; 3] = ["done", "finished", "completed"];

/// The verdict by the lists of `wait` alone.
pub(crate) fn as_listed(wait: &Wait, status: &str, message: Option<String>) -> Verdict {
    let spelling = |word: &str| fold(word).replace("cancelled", "canceled");
    // Folding would make -1 equal to 1.
    let is_word = status.contains(char::is_alphabetic);
    let has = |list: &[&str]| is_word && list.iter().any(|one| spelling(one) == spelling(status));
    if wait.done.contains(&status) {
        Verdict::Succeeded
    } else if wait.fail.contains(&status) || has(wait.fail) {
        Verdict::Failed(status.to_owned(), message)
    } else if has(wait.done) {
        Verdict::Succeeded
    } else {
        Verdict::Unknown(status.to_owned())
    }
}

/// Whether the wait ends when its field has no value, for which `done` has an empty string.
pub(crate) fn awaits_absence(wait: &Wait) -> bool {
    wait.done.contains(&"")
}

/// The body of a poll, with the task in it.
pub(crate) struct Report<'a> {
    pub wait: &'a Wait,
    pub body: &'a Json,
    /// The object that has the status.
    task: &'a Json,
    /// The path of the status.
    pub field: String,
    pub status: Option<String>,
}

impl<'a> Report<'a> {
    /// `id` is the last segment of the task's URL.
    pub(crate) fn new(wait: &'a Wait, body: &'a Json, id: &str) -> Self {
        let field = match wait.field {
            "" => usual_field(body, id).unwrap_or_default(),
            field => field.to_owned(),
        };
        let parent = field.rsplit_once(['.', '/']).unwrap_or_default().0;
        Self {
            wait,
            body,
            task: at(body, parent).into_iter().next().unwrap_or(body),
            status: text_at(body, &field),
            field,
        }
    }

    /// `None` if the body has neither a status nor an error. `is_strict` is the safeguard `KnownOutcomes`.
    pub(crate) fn verdict(&self, is_strict: bool) -> Option<Verdict> {
        let failed = || {
            let status = self.status.as_deref().unwrap_or("failed");
            Some(Verdict::Failed(status.to_owned(), self.message()))
        };
        if at(self.body, self.wait.error).into_iter().any(is_error) {
            return failed();
        }
        let verdict = match &self.status {
            Some(status) => Some(self.classify(status, is_strict)),
            None => self.without_status(),
        };
        match verdict {
            None | Some(Verdict::Succeeded) if self.has_usual_error(is_strict) => failed(),
            verdict => verdict,
        }
    }

    fn classify(&self, status: &str, is_strict: bool) -> Verdict {
        let listed = as_listed(self.wait, status, self.message());
        if !matches!(listed, Verdict::Unknown(_)) {
            return listed;
        }
        // With a list, only its values are successes. Without the safeguard, a mapping may have left a word such as
        // `error` out of `fail` because the server tries again.
        let has_list = !self.wait.done.is_empty();
        let progress = match status {
            "true" => Some(Progress::Succeeded),
            "false" => Some(Progress::Running),
            word => status::of_task(word),
        };
        match progress {
            Some(Progress::Running) => Verdict::Running(status.to_owned()),
            Some(Progress::Succeeded) if !has_list => Verdict::Succeeded,
            Some(Progress::Failed) if !has_list || is_strict => {
                Verdict::Failed(status.to_owned(), self.message())
            }
            _ => listed,
        }
    }

    fn without_status(&self) -> Option<Verdict> {
        self.body.as_object()?;
        if awaits_absence(self.wait) {
            return Some(Verdict::Succeeded);
        }
        // JSON made of protocol buffers leaves false out.
        let is_omitted_flag = self.wait.done == ["true"];
        is_omitted_flag.then(|| Verdict::Running(format!("`{}` has no value", self.field)))
    }

    /// Whether a task that has ended reports a failure beside its status. The mapping's `error` replaces this search.
    /// A status such as `succeeded` outweighs an error, which may be that of an earlier try.
    fn has_usual_error(&self, is_strict: bool) -> bool {
        let says_success = fold(self.status.as_deref().unwrap_or_default()).contains("succe");
        if says_success || !self.wait.error.is_empty() {
            return false;
        }
        let has = |name: &str| self.task.get(name).is_some_and(is_error);
        let has_failed = |name| text_at(self.task, name).is_some_and(|one| status::is_failed(&one));
        // `errors` may also list the rows that an import has skipped.
        let has_errors = is_strict && has("errors");
        has("error")
            || has_errors
            || self.task.get("success") == Some(&Json::Bool(false))
            || ["result", "outcome", "conclusion"]
                .into_iter()
                .any(has_failed)
    }

    fn message(&self) -> Option<String> {
        let declared = [self.wait.message, self.wait.error].map(|place| text_at(self.body, place));
        let usual = ["error", "errors", "message", "reason"].map(|name| text_at(self.task, name));
        declared.into_iter().chain(usual).flatten().next()
    }

    /// Whether the body of a response with the error `status` is about the poll itself, as
    /// `{"status": "error", "message": "try later"}` is.
    pub(crate) fn is_about_request(&self, status: u16) -> bool {
        let is_report = matches!(self.status.as_deref(), Some("error" | "fail"))
            || text_at(self.task, "code") == Some(status.to_string());
        let has_no_status = self
            .status
            .as_ref()
            .is_none_or(|own| *own == status.to_string());
        has_no_status || is_report && self.task.get("id").is_none()
    }
}

/// The path of the status in `body`. That of an envelope counts if the outer one only says that the poll has succeeded.
fn usual_field(body: &Json, id: &str) -> Option<String> {
    let inner = ENVELOPES.into_iter().find_map(|name| {
        let task = body.get(name)?;
        // `data` with another id is the task's result.
        let is_result = name == "data" && text_at(task, "id").is_some_and(|own| own != id);
        Some(format!(
            "{name}.{}",
            own_field(task).filter(|_| !is_result)?
        ))
    });
    let Some(outer) = own_field(body) else {
        return inner;
    };
    let is_envelope = matches!(text_at(body, outer).as_deref(), Some("ok" | "success"))
        && body.get("id").is_none();
    inner.filter(|_| is_envelope).or(Some(outer.to_owned()))
}

/// A flag that is false outweighs a status such as `ok`.
fn own_field(task: &Json) -> Option<&'static str> {
    let flag = |value| {
        FLAGS
            .into_iter()
            .find(|name| task.get(name) == Some(&Json::Bool(value)))
    };
    let word = |name: &str| task.get(name)?.as_str().filter(|word| !word.is_empty());
    let named = STATUSES.into_iter().find(|name| word(name).is_some());
    match named.and_then(word).and_then(status::of_task) {
        Some(Progress::Failed | Progress::Running) => named,
        Some(_) => flag(false).or(named),
        None => flag(false).or(flag(true)).or(named),
    }
}

/// Whether the value of a property such as `error` reports one. `{"code": 0}` and `"none"` do not.
fn is_error(json: &Json) -> bool {
    let is_blank = |text: &str| matches!(fold(text).as_str(), "" | "0" | "false" | "none");
    match json {
        Json::Array(elements) => elements.iter().any(is_error),
        Json::Object(members) => {
            json.get("code")
                .is_none_or(|code| code.scalar_text().as_deref() != Some("0"))
                && members.values().any(is_error)
        }
        scalar => scalar.scalar_text().is_some_and(|text| !is_blank(&text)),
    }
}

fn text_at(json: &Json, place: &str) -> Option<String> {
    let text = at(json, place).into_iter().find_map(text_of)?;
    (!text.is_empty()).then_some(text)
}

/// The text of a scalar, or the message of an object.
fn text_of(json: &Json) -> Option<String> {
    match json {
        Json::Null => None,
        Json::Object(members) if members.is_empty() => None,
        Json::Array(elements) => elements.first().and_then(text_of),
        Json::Object(_) => {
            let mut known = ["message", "detail", "description", "code"].iter();
            let known = known.find_map(|name| json.get(name)?.scalar_text());
            known.or_else(|| Some(json.to_string()))
        }
        other => other.scalar_text(),
    }
}

/// The values at `place`: a JSON pointer or a dotted path, in which `*` is every element or member.
pub(crate) fn at<'a>(json: &'a Json, place: &str) -> Vec<&'a Json> {
    if place.is_empty() {
        return Vec::new();
    }
    if PropertyPath::new(place).is_pointer() {
        return crate::value::selection::each(json, place);
    }
    crate::value::selection::WALKER.each(json, place.split('.'))
}

/// Whether the status and message of a failed operation say that the name is taken.
pub(crate) fn says_taken(text: &str) -> bool {
    const PHRASES: [&str; 6] = [
        "already exist",
        "already_exist",
        "exists already",
        "taken",
        "duplicate",
        "conflict",
    ];
    let text = text.to_lowercase();
    PHRASES.iter().any(|phrase| text.contains(phrase))
}
#[cfg(test)]
mod tests {
    use super::*;
    use crate::declaration::{operation_in_answer, operation_in_header, status};

    fn json(text: &str) -> Json {
        Json::parse(text).unwrap()
    }

    /// `Failed` is shown with its message.
    fn verdict(wait: &Wait, body: &str) -> String {
        match Report::new(wait, &json(body), "9").verdict(true) {
            Some(Verdict::Running(_)) => "running".to_owned(),
            Some(Verdict::Succeeded) => "succeeded".to_owned(),
            Some(Verdict::Failed(_, message)) => format!("failed {}", message.unwrap_or_default()),
            Some(Verdict::Unknown(_)) => "unknown".to_owned(),
            None => "none".to_owned(),
        }
    }

    #[test]
    fn listed_statuses_count_in_any_spelling() {
        let wait = status("state").done(&["READY", "1"]).fail(&["Canceled"]);
        let of = |status| as_listed(&wait, status, None);
        assert_eq!(
            [of("READY"), of("ready"), of("1")],
            [const { Verdict::Succeeded }; 3]
        );
        assert_eq!(
            of("CANCELLED"),
            Verdict::Failed("CANCELLED".to_owned(), None)
        );
        assert_eq!(of("-1"), Verdict::Unknown("-1".to_owned()));
    }

    #[test]
    fn declared_tasks_are_understood() {
        let google = operation_in_answer("name")
            .field("done")
            .done(&["true"])
            .error("error");
        let lxd = operation_in_answer("operation")
            .field("metadata.status")
            .done(&["Success"])
            .fail(&["Failure"])
            .message("metadata.err");
        for (wait, body, expected) in [
            (&google, r#"{"done": true, "response": {}}"#, "succeeded"),
            (&google, r#"{"done": false}"#, "running"),
            (&google, r#"{"name": "operations/1"}"#, "running"),
            (
                &google,
                r#"{"done": true, "error": {"code": 8, "message": "no quota"}}"#,
                "failed no quota",
            ),
            (
                &lxd,
                r#"{"metadata": {"status": "Success", "err": ""}}"#,
                "succeeded",
            ),
            (
                &lxd,
                r#"{"metadata": {"status": "Failure", "err": "no image"}}"#,
                "failed no image",
            ),
            (&lxd, r#"{"metadata": {"status": "Cancelled"}}"#, "failed "),
            (&lxd, r#"{"metadata": {"status": "Done"}}"#, "unknown"),
            (&lxd, r#"{"name": "operations/1"}"#, "none"),
        ] {
            assert_eq!(verdict(wait, body), expected, "{body}");
        }
    }

    #[test]
    fn a_task_without_a_field_succeeds_only_by_a_known_word() {
        for (body, expected) in [
            (
                r#"{"state": "SUCCEEDED", "error": "first try"}"#,
                "succeeded",
            ),
            (
                r#"{"status": "done", "error": {"code": 0, "message": "OK"}}"#,
                "succeeded",
            ),
            (
                r#"{"status": "done", "error": {"message": "no clay"}}"#,
                "failed no clay",
            ),
            (r#"{"status": "completed", "result": "failed"}"#, "failed "),
            (r#"{"status": "ok", "done": false}"#, "running"),
            (
                r#"{"status": "success", "data": {"id": 9, "status": "queued"}}"#,
                "running",
            ),
            (
                r#"{"status": "success", "data": {"id": 1, "status": "running"}}"#,
                "succeeded",
            ),
            (
                r#"{"status": {"phase": "Failed", "reason": "no room"}}"#,
                "failed no room",
            ),
            (r#"{"status": "parked"}"#, "unknown"),
            (r#"{"percent": 40}"#, "none"),
        ] {
            assert_eq!(
                verdict(&operation_in_header("Location"), body),
                expected,
                "{body}"
            );
        }
    }

    #[test]
    fn places_lead_through_arrays() {
        let body =
            json(r#"{"links": {"actions": [{"href": "/a"}, {"href": "/b"}]}, "x": {"1": 2}}"#);
        let texts = |place| -> Vec<String> {
            at(&body, place)
                .into_iter()
                .filter_map(Json::scalar_text)
                .collect()
        };
        assert_eq!(texts("links.actions.*.href"), ["/a", "/b"]);
        assert_eq!(texts("links.actions.1.href"), ["/b"]);
        assert_eq!(texts("/links/actions/0/href"), ["/a"]);
        assert_eq!(texts("x.1"), ["2"]);
        assert_eq!(texts("x.*"), ["2"]);
        for nothing in [
            "",
            "links.actions",
            "links.actions.9.href",
            "links.*.x.y",
            "..",
            "*.*.*.*.*",
        ] {
            assert_eq!(texts(nothing), [""; 0], "{nothing}");
        }
    }
}
