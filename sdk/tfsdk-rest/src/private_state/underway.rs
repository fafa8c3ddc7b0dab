//! What the provider waits for after a write. It is in the private state until the outcome is known, so that the next
//! run resumes a wait that was interrupted or has timed out.

use crate::declaration::Step;
use crate::failure::Failure;
use crate::wire::response::Decoded;
use std::collections::BTreeSet;
use std::time::Duration;
use tfsdk::value::json::Json;

const STEPS: [(Step, &str); 3] = [
    (Step::Create, "create"),
    (Step::Update, "update"),
    (Step::Delete, "delete"),
];

/// Work that the server finishes after its response.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Task {
    /// The index of the wait that polls it. The built-in waits follow the declared ones.
    pub wait: usize,
    /// The URL, and other readings of a relative one.
    pub urls: Vec<String>,
    /// The write's `Location`, which returns the result once the task has succeeded.
    pub result: Option<String>,
    /// The write's response, if that is the ended task. Not saved.
    pub last_report: Option<Json>,
    /// Where the response had the URL, as a mapping's `url` spells that. Not saved.
    pub place: Option<String>,
    /// Whether the URL may be that of something else, as the `Location` of a 201 may. Not saved.
    pub is_guess: bool,
}

/// What the next run does if it learns that the write has failed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) enum Recovery {
    /// It only reads the object.
    #[default]
    Read,
    /// It replaces the half-made object.
    Replace,
    /// It drops the object from the state, because its id may be that of someone else's.
    Forget,
    /// It plans again the changes at these addresses, which no read shows.
    Resend(BTreeSet<String>),
}

/// The latest view of the written object, whose status may spare a read.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) enum Seen {
    #[default]
    Nothing,
    /// In the response to the write.
    Response(Box<Decoded>),
    /// In a read since then.
    Read(Box<Decoded>),
}

/// The progress of waiting for one write.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Underway {
    pub step: Step,
    /// Whether the request is not the main one of its step.
    pub is_follow_up: bool,
    /// The unfinished tasks.
    pub tasks: Vec<Task>,
    pub recovery: Recovery,
    /// The pause that the API asked for before the first poll. This and the following fields are not saved.
    pub retry_after: Option<Duration>,
    /// Whether there were tasks, which are no longer polled.
    pub has_finished: bool,
    /// Why the outcome of one of them is unknown.
    pub unknown: Option<Failure>,
    /// Whether the write has returned 202 Accepted.
    pub is_deferred: bool,
    pub seen: Seen,
}

impl Underway {
    /// A wait after the main request of `step`, without a task.
    pub(crate) fn after(step: Step) -> Self {
        Self {
            step,
            is_follow_up: false,
            tasks: Vec::new(),
            recovery: Recovery::Read,
            retry_after: None,
            has_finished: false,
            unknown: None,
            is_deferred: false,
            seen: Seen::Nothing,
        }
    }

    /// Whether the response to the write announced tasks, which may be done by now.
    pub(crate) fn has_tasks(&self) -> bool {
        self.has_finished || !self.tasks.is_empty()
    }

    pub(crate) fn is_main(&self, step: Step) -> bool {
        self.step == step && !self.is_follow_up
    }

    pub(super) fn encode(&self) -> Json {
        let tasks = self.tasks.iter().enumerate();
        let tasks = tasks.map(|(position, task)| (position.to_string(), task.encode()));
        let step = STEPS.iter().find(|(step, _)| *step == self.step);
        let step = Json::from(step.map_or("read", |(_, name)| name));
        let mut members = vec![("after", step), ("operations", tasks.collect())];
        members.extend(self.is_follow_up.then_some(("follow_up", Json::Bool(true))));
        members.extend(self.recovery.encode().map(|json| ("recovery", json)));
        Json::from_iter(members)
    }

    pub(super) fn decode(json: Json) -> Option<Self> {
        let after = json.get("after")?.as_str()?;
        let (step, _) = STEPS.iter().find(|(_, name)| *name == after)?;
        let tasks = json.get("operations")?.as_object()?.values();
        Some(Self {
            is_follow_up: json.get("follow_up").is_some(),
            tasks: tasks.map(Task::decode).collect::<Option<_>>()?,
            recovery: json
                .get("recovery")
                .map(Recovery::decode)
                .unwrap_or_default(),
            ..Self::after(*step)
        })
    }
}

impl Task {
    pub(crate) fn new(wait: usize, urls: Vec<String>) -> Self {
        Self {
            wait,
            urls,
            result: None,
            last_report: None,
            place: None,
            is_guess: false,
        }
    }

    fn encode(&self) -> Json {
        let mut urls = self.urls.iter().map(|url| Json::from(url.as_str()));
        let mut members = vec![("wait", Json::String(self.wait.to_string()))];
        members.extend(urls.next().map(|url| ("address", url)));
        if self.urls.len() > 1 {
            members.push(("others", urls.collect()));
        }
        members.extend(
            self.result
                .as_deref()
                .map(|url| ("result", Json::from(url))),
        );
        Json::from_iter(members)
    }

    fn decode(json: &Json) -> Option<Self> {
        let mut urls = vec![json.get("address")?.as_str()?.to_owned()];
        urls.extend(json.get("others").into_iter().flat_map(strings));
        Some(Self {
            result: json.get("result").and_then(Json::scalar_text),
            ..Self::new(json.get("wait")?.as_str()?.parse().ok()?, urls)
        })
    }
}

impl Recovery {
    fn encode(&self) -> Option<Json> {
        match self {
            Self::Read => None,
            Self::Replace => Some(Json::from("replace")),
            Self::Forget => Some(Json::from("forget")),
            Self::Resend(all) => Some(all.iter().map(|one| Json::from(one.as_str())).collect()),
        }
    }

    fn decode(json: &Json) -> Self {
        match json.as_str() {
            Some("replace") => Self::Replace,
            Some("forget") => Self::Forget,
            _ => Self::Resend(strings(json).collect()),
        }
    }
}

fn strings(json: &Json) -> impl Iterator<Item = String> {
    let all = json.as_array().unwrap_or_default().iter();
    all.filter_map(Json::scalar_text)
}
