//! Moves a task through its documented states, one for each poll. For the enum `[queued, running, done, failed]`:
//!
//! | Tasks | The polls return |
//! | --- | --- |
//! | Succeed | `queued`, `running`, and from then on `done` |
//! | Fail | `queued`, `running`, `failed`, and from then on 400, so that a client which polls on needs no timeout |
//!
//! The states come from the document and not from the mapping, so a wait that takes one of them for success is noticed.

use crate::respond::Reply;
use crate::sample::{self, Sampler};
use crate::schema::Schema;
use crate::store;
use crate::words::{self, among};
use crate::{codec, pointer};
use serde_json::{Value, json};
use std::collections::{BTreeMap, VecDeque};
use tfsdk_conventions::status::{
    Progress, is_error_name, is_exit_status, is_good_outcome, is_outcome, of_task,
};

const PLAIN_FAILURES: &str = "failed failure error errored";

/// What a client has seen of the tasks. Of several, the last in this order counts.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Polled {
    /// A task that succeeds.
    Succeeding,
    /// A task that fails, with the value that shows it, as in "`state` is `failed`".
    Failing(String),
    /// The same task again, after it had reported that failure.
    PastFailure(String),
}

/// The states of all tasks.
#[derive(Default)]
pub struct Tasks {
    by_path: BTreeMap<String, States>,
    /// Whether the tasks that start from now on fail.
    pub must_fail: bool,
    pub polled: Option<Polled>,
}

/// A value, and its pointer in the response to a poll.
type Edit = (String, Value);

/// The states of one task, as edits of the finished task.
#[derive(Default)]
pub struct States {
    running: VecDeque<Edit>,
    success: Vec<Edit>,
    failure: Option<Edit>,
    /// The pointer to what only a successful task has.
    result: String,
    has_shown_failure: bool,
}

impl States {
    /// The states of the property `status` of a task. `at` is the pointer to the task, and `done` has the values that
    /// the mapping lists as successes.
    pub fn of(task: &Schema, at: &str, status: &str, done: &[String]) -> Self {
        let property = task.property(status);
        let edit = |name: &str, value: Value| (format!("{at}/{name}"), value);
        let meaning = |wanted| {
            let all = property.values().iter();
            all.filter(move |state| state.as_str().and_then(of_task) == Some(wanted))
        };
        let is_flag = property.kind() == "boolean";
        let running = match is_flag {
            true => vec![json!(false)],
            false => Vec::from_iter(meaning(Progress::Running).cloned()),
        };
        // A mapping may accept a state such as `completed_with_errors`, but not a plain failure.
        let is_accepted = |state: &Value| done.iter().any(|own| state == own);
        let unaccepted = meaning(Progress::Failed).find(|state| !is_accepted(state));
        let is_any_string =
            property.values().is_empty() && property.allows_scalar(&json!("failed"));
        let failed = sample::word(&property, PLAIN_FAILURES)
            .or(unaccepted.cloned())
            .or(is_any_string.then(|| json!("failed")));
        let error = match task.has("error") {
            true => sample_error(&task.property("error")).map(|value| edit("error", value)),
            false => None,
        };
        let outcomes = task.names().into_iter().filter(|name| *name != status);
        Self {
            running: running.into_iter().map(|one| edit(status, one)).collect(),
            success: outcomes
                .filter_map(|name| Some(edit(name, good_outcome(task, name)?)))
                .collect(),
            failure: failed.map(|state| edit(status, state)).or(error),
            ..Self::default()
        }
    }

    /// The states of a task whose status no mapping names. The first documented success ends it.
    pub fn by_document(task: &Schema, at: &str) -> Self {
        let Some(status) = status_of(task) else {
            return Self::default();
        };
        let property = task.property(status);
        let mut states = property.values().iter();
        let success =
            states.find(|state| state.as_str().and_then(of_task) == Some(Progress::Succeeded));
        let mut states = Self::of(task, at, status, &[]);
        states
            .success
            .extend(success.map(|state| (format!("{at}/{status}"), state.clone())));
        states
    }

    /// Shows the outcome by the property at `at`, in which only the values in `success` are successes.
    pub fn with_outcome(mut self, at: &str, property: &Schema, success: &[String]) -> Self {
        let is_success =
            |value: &Value| codec::text(value).is_some_and(|text| success.contains(&text));
        let usual = [json!("failed"), json!(1), json!(false)];
        let mut values = property.values().iter().chain(&usual);
        let failure = values.find(|value| property.allows_scalar(value) && !is_success(value));
        self.failure = failure
            .map(|value| (at.to_owned(), value.clone()))
            .or(self.failure);
        let value = success
            .first()
            .map(|text| codec::typed(property, json!(text)));
        self.success
            .extend(value.map(|value| (at.to_owned(), value)));
        self
    }

    /// Shows a failure by the property at `at`, for a task whose states are not documented.
    pub fn with_error(mut self, at: &str, error: &Schema) -> Self {
        self.failure = sample_error(error).map(|value| (at.to_owned(), value));
        self
    }

    pub fn with_result(mut self, at: &str) -> Self {
        at.clone_into(&mut self.result);
        self
    }

    fn next_reply(&mut self, finished: Reply) -> Reply {
        if self.has_shown_failure {
            return Reply::message(400, "the task has failed");
        }
        let Ok(mut body) = serde_json::from_str::<Value>(&finished.body) else {
            return finished;
        };
        let running = self.running.pop_front();
        self.has_shown_failure = running.is_none() && self.failure.is_some();
        let unsuccessful = running.or(self.failure.clone());
        let mut reply = finished;
        if unsuccessful.is_some() {
            pointer::remove(&mut body, &self.result);
            reply = reply.with("retry-after", "0");
        }
        for (at, value) in self.success.iter().chain(&unsuccessful) {
            pointer::set(&mut body, at, value.clone());
        }
        reply.body = body.to_string();
        reply
    }

    fn polled(&self) -> Polled {
        let Some((at, value)) = &self.failure else {
            return Polled::Succeeding;
        };
        let name = at.rsplit('/').next().unwrap_or_default();
        let sign = match value.as_str() {
            Some(state) if name != "error" => format!("`{name}` is `{state}`"),
            _ => format!("`{name}` has a value"),
        };
        match self.has_shown_failure {
            true => Polled::PastFailure(sign),
            false => Polled::Failing(sign),
        }
    }
}

impl Tasks {
    pub fn start(&mut self, path: &str, mut states: States) {
        if !self.must_fail {
            states.failure = None;
        }
        self.by_path.insert(path.to_owned(), states);
    }

    /// Shows the task at `path` as unfinished in the `reply` to its write. A client would not poll a finished one.
    pub fn announce(&self, path: &str, reply: &mut Reply) {
        let first = self
            .by_path
            .get(path)
            .and_then(|states| states.running.front());
        let (Some((at, state)), Ok(mut body)) = (first, serde_json::from_str::<Value>(&reply.body))
        else {
            return;
        };
        let path = codec::decode(path);
        let holder = body.pointer(at.rsplit_once('/').unwrap_or_default().0);
        let members = holder.and_then(Value::as_object).into_iter().flatten();
        let mut texts = members.filter_map(|(_, value)| codec::text(value));
        if texts.any(|id| path.ends_with(&format!("/{id}"))) && body.pointer(at).is_some() {
            pointer::set(&mut body, at, state.clone());
            reply.body = body.to_string();
        }
    }

    /// The response to a `GET` of `path`, which is `finished` unless that is a task in another state.
    pub fn poll(&mut self, path: &str, finished: Reply) -> Reply {
        let mut all = self.by_path.iter_mut();
        match all.find(|(own, _)| store::same(own, path)) {
            Some((_, states)) if finished.status < 300 => {
                self.polled = self.polled.take().max(Some(states.polled()));
                states.next_reply(finished)
            }
            _ => finished,
        }
    }
}

/// The property with the state: a plain name before one such as `syncState`, and an enum before any string.
fn status_of<'a>(task: &Schema<'a>) -> Option<&'a str> {
    let is_flag = |name: &str| name == "done" && task.property(name).kind() == "boolean";
    let names = task.names().into_iter();
    let statuses = names.filter(|name| words::is_status(name) || is_flag(name));
    statuses.min_by_key(|name| {
        let is_open = task.property(name).values().is_empty() && !is_flag(name);
        (!among(name, "status state phase done"), is_open)
    })
}

/// The value for success, if the property `name` of `task` shows the outcome, as `exit_code` and `is_error` do.
fn good_outcome(task: &Schema, name: &str) -> Option<Value> {
    let property = task.property(name);
    if is_error_name(name) && name != "error" {
        let mut blanks = [json!(false), json!(0), json!("")].into_iter();
        let empty = (property.kind() == "array").then(|| json!([]));
        return empty.or_else(|| blanks.find(|value| property.allows_scalar(value)));
    }
    let is_good = |value: &&Value| codec::text(value).is_some_and(|text| is_good_outcome(&text));
    if let Some(listed) = property.values().iter().find(is_good) {
        return is_outcome(name).then(|| listed.clone());
    }
    let mut usual = [json!("OK"), json!(0), json!(true)].into_iter();
    usual.find(|value| is_exit_status(name) && property.allows_scalar(value))
}

fn sample_error(error: &Schema) -> Option<Value> {
    let message = json!("the task has failed");
    if error.kind() == "string" {
        return error.allows_scalar(&message).then_some(message);
    }
    pointer::below(error, "message")?;
    let mut value = json!({"message": message});
    Sampler::new(1).fill(error, &mut value);
    Some(value)
}
