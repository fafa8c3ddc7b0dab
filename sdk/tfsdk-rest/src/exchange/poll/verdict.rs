//! Reads the progress of a task, or of an object, from a body. No IO.
//!
//! | Body | Verdict |
//! | --- | --- |
//! | `{"status": "InProgress"}`, `{"done": false}` | `Running` |
//! | `{"state": "SUCCEEDED"}`, `{"data": {"status": "complete"}}` | `Succeeded` |
//! | `{"status": "Cancelled"}`, `{"status": "done", "error": {"message": "no clay"}}` | `Failed` |
//! | `{"status": "stopped", "exitstatus": "no memory"}` | `Failed` |
//! | `{"status": "parked"}`, `{"status": "ValidationCompleted"}` | `Unknown` |
//!
//! A wait's `done` and `fail` classify a status first, and then the table in `tfsdk_conventions::status`.

use crate::declaration::{Sign, Wait};
use tfsdk::value::json::Json;
use tfsdk_conventions::status::{self, Activity, Progress};
use tfsdk_conventions::{PropertyPath, fold, is_listed};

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

pub(super) const AZURE_HEADER: &str = "Azure-AsyncOperation";
pub(super) const PROVISIONING_STATE: &str = "properties.provisioningState";
/// Under Azure's guidelines, only these statuses end an operation.
pub(super) const fn with_azure_statuses(wait: Wait) -> Wait {
    wait.done(&["Succeeded"]).fail(&["Failed", "Canceled"])
}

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
            Some(Verdict::Succeeded) if !self.wait.outcome.is_empty() => {
                Some(self.by_stated_outcome())
            }
            None | Some(Verdict::Succeeded) if self.has_usual_error(is_strict) => failed(),
            None | Some(Verdict::Succeeded) => self.failed_outcome().or(verdict),
            verdict => verdict,
        }
    }

    /// Whether the status itself is final, so that an `error` is not that of an earlier try.
    pub(crate) fn has_ended(&self, is_strict: bool) -> bool {
        let verdict = self
            .status
            .as_ref()
            .map(|status| self.classify(status, is_strict));
        // A wait may list a word such as `pending` under `done`, which a poll should then confirm.
        let sounds_running =
            self.status.as_deref().and_then(status::of_task) == Some(Progress::Running);
        !sounds_running && matches!(verdict, Some(Verdict::Succeeded | Verdict::Failed(..)))
    }

    /// Whether the object with the status has an id with which one of the `urls` ends.
    pub(crate) fn is_about(&self, urls: &[String]) -> bool {
        let members = self.task.as_object().into_iter().flatten();
        let ids = members.filter(|(name, _)| *name == "name" || fold(name).ends_with("id"));
        ids.filter_map(|(_, id)| id.scalar_text()).any(|id| {
            let mut paths = urls.iter().filter_map(|url| url.split('?').next());
            !id.is_empty() && paths.any(|path| path.ends_with(&format!("/{id}")))
        })
    }

    fn by_stated_outcome(&self) -> Verdict {
        let place = self.wait.outcome;
        let value = text_at(self.body, place).unwrap_or_default();
        match as_listed(&self.wait.done(self.wait.success).fail(&[]), &value, None) {
            Verdict::Succeeded => Verdict::Succeeded,
            _ if value.is_empty() => Verdict::Running(format!("`{place}` has no value")),
            _ => Verdict::Failed(format!("{place}: {value}"), self.message()),
        }
    }

    /// The properties beside the status that may have the outcome, with their values.
    pub(crate) fn outcomes(&self) -> impl Iterator<Item = (&str, String)> {
        let own = self.field.rsplit(['.', '/']).next().unwrap_or_default();
        let members = self.task.as_object().into_iter().flatten();
        let named = members.filter(move |(name, _)| *name != own && status::is_outcome(name));
        named.filter_map(|(name, value)| {
            let text = value.get("status").unwrap_or(value).scalar_text()?;
            let is_count = name.contains("succe") && matches!(value, Json::Number(_));
            (!text.is_empty() && !is_count).then_some((name.as_str(), text))
        })
    }

    /// The failure that such a property reports, unless the status itself says that the task has succeeded.
    fn failed_outcome(&self) -> Option<Verdict> {
        let is_failure = |(name, value): &(&str, String)| {
            if status::is_exit_status(name) {
                return !status::is_good_outcome(value);
            }
            // A sentence such as "3 rows, 0 errors" is no status.
            let has_failed =
                !value.contains([' ', '/']) && status::of_task(value) == Some(Progress::Failed);
            has_failed
                || status::is_failed(value)
                || ["partial", "unstable"]
                    .iter()
                    .any(|word| fold(value).starts_with(word))
        };
        let (name, value) = self
            .outcomes()
            .find(is_failure)
            .filter(|_| !self.says_success())?;
        Some(Verdict::Failed(format!("{name}: {value}"), self.message()))
    }

    fn says_success(&self) -> bool {
        fold(self.status.as_deref().unwrap_or_default()).contains("succe")
    }

    fn classify(&self, status: &str, is_strict: bool) -> Verdict {
        let listed = as_listed(self.wait, status, self.message());
        if !matches!(listed, Verdict::Unknown(_)) {
            return listed;
        }
        // With a list, only its values are successes. Without the safeguard, a mapping may have left a word such as
        // `error` out of `fail` because the server tries again.
        let has_list = !self.wait.done.is_empty();
        if !has_list && matches!(self.wait.sign, Sign::Header(AZURE_HEADER)) {
            return as_listed(&with_azure_statuses(*self.wait), status, self.message());
        }
        let has_outcome = || {
            // `"success": true` may only be about the poll.
            let mut outcomes = self.outcomes().filter(|(name, _)| *name != "success");
            outcomes.any(|(name, value)| {
                status::is_exit_status(name) || status::is_good_outcome(&value)
            })
        };
        let progress = match status {
            "true" => Some(Progress::Succeeded),
            "false" => Some(Progress::Running),
            // The caller then judges the outcome.
            word if !has_list && status::is_stopped(word) && has_outcome() => {
                Some(Progress::Succeeded)
            }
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
        // A `field` such as `exitstatus` may only appear once the usual status shows the end.
        let usual = own_field(self.task).and_then(|name| text_at(self.task, name));
        if let Some(usual) = usual.filter(|word| status::of_task(word) == Some(Progress::Running)) {
            return Some(Verdict::Running(usual));
        }
        // JSON made of protocol buffers leaves false out.
        let is_omitted_flag = self.wait.done == ["true"];
        is_omitted_flag.then(|| Verdict::Running(format!("`{}` has no value", self.field)))
    }

    /// Whether a task that has ended reports a failure beside its status. The mapping's `error` replaces this search.
    /// A status such as `succeeded` outweighs an error, which may be that of an earlier try.
    fn has_usual_error(&self, is_strict: bool) -> bool {
        if self.says_success() || !self.wait.error.is_empty() {
            return false;
        }
        let mut members = self.task.as_object().into_iter().flatten();
        members.any(|(name, value)| {
            let counts_tries = name == "failed" && matches!(value, Json::Number(_));
            (name == "error" || is_strict && status::is_error_name(name))
                && !counts_tries
                && is_error(value)
        })
    }

    fn message(&self) -> Option<String> {
        let declared = [self.wait.message, self.wait.error].map(|place| text_at(self.body, place));
        let usual = [
            "error",
            "errors",
            "error_message",
            "errorMessage",
            "message",
            "reason",
        ]
        .map(|name| text_at(self.task, name));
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

/// The verdict on a poll that has returned the written object, in any envelope. An object may be `running` or `cancelled`
/// for good, so `None` is the usual result.
pub(crate) fn of_object(body: &Json) -> Option<Verdict> {
    let message = ["error", "message"]
        .into_iter()
        .find_map(|name| text_at(body, name));
    if let Some(state) = text_at(body, PROVISIONING_STATE) {
        let azure = with_azure_statuses(crate::declaration::status(""));
        return Some(match as_listed(&azure, &state, message) {
            Verdict::Unknown(state) => Verdict::Running(state),
            verdict => verdict,
        });
    }
    let members = body.as_object()?;
    let wrapped = members
        .values()
        .find(|only| members.len() == 1 && only.as_object().is_some());
    let object = wrapped.or(body.get("data")).unwrap_or(body);
    let names = "status state phase provisioningstate provisioningstatus lifecyclestate";
    let statuses = object
        .as_object()?
        .iter()
        .filter(|(name, _)| is_listed(&fold(name), names));
    let mut states = statuses.filter_map(|(_, value)| value.get("phase").unwrap_or(value).as_str());
    states.find_map(|state| match status::activity(state) {
        Activity::Failed => Some(Verdict::Failed(state.to_owned(), message.clone())),
        Activity::Working => Some(Verdict::Running(state.to_owned())),
        _ => None,
    })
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
