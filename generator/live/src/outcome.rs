//! What one run of a resource's lifecycle found.

use crate::server::Exchange;
use serde::Serialize;
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Step {
    Create,
    Plan,
    Update,
    Remove,
    Rename,
    Reference,
    Import,
    Drift,
    DataSource,
    List,
    Destroy,
    Disappears,
}

impl Step {
    pub const ALL: [Self; 12] = [
        Self::Create,
        Self::Plan,
        Self::Update,
        Self::Remove,
        Self::Rename,
        Self::Reference,
        Self::Import,
        Self::Drift,
        Self::DataSource,
        Self::List,
        Self::Destroy,
        Self::Disappears,
    ];
}

impl std::fmt::Display for Step {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.serialize(f)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Cause {
    /// The test's values do not pass validation.
    InvalidConfiguration,
    /// A parent could not be created.
    Parent,
    /// The server rejected a write.
    Rejected,
    ProviderError,
    ProviderWarning,
    ProtocolViolation,
    Timeout,
    /// The state does not address the object that was created.
    WrongId,
    /// The provider returned while the server was still at work.
    NotAwaited,
    /// The server does not have the configured value.
    NotStored,
    /// The update changed another argument.
    Overwritten,
    /// The server still has a removed value.
    NotRemoved,
    UnexpectedPlan,
    /// The provider does not see a value that the server returns.
    NotRead,
    NotListed,
    NotDestroyed,
    /// An import cannot know which elements of a collection are the server's own.
    SharedCollection,
}

impl std::fmt::Display for Cause {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.serialize(f)
    }
}

/// One thing that went wrong.
#[derive(Clone, Debug)]
pub struct Failure {
    pub cause: Cause,
    pub message: String,
    /// The attribute's path; empty if it concerns the whole object.
    pub attribute: String,
    /// The configuration at the time.
    pub config: Json,
    pub traffic: Vec<Exchange>,
}

impl Failure {
    pub fn new(cause: Cause, message: impl Into<String>) -> Box<Self> {
        Box::new(Self {
            cause,
            message: message.into(),
            attribute: String::new(),
            config: Json::Null,
            traffic: Vec::new(),
        })
    }

    /// Names the attribute, unless the failure has one.
    pub fn of(mut self: Box<Self>, attribute: &str) -> Box<Self> {
        if self.attribute.is_empty() {
            attribute.clone_into(&mut self.attribute);
        }
        self
    }

    /// The provider's last write, if the server rejected it.
    pub fn rejection(&self) -> Option<&Exchange> {
        let last = self
            .traffic
            .iter()
            .rfind(|one| one.is_write() && !one.is_raw);
        last.filter(|one| one.status >= 400)
    }

    /// The exchange that shows the failure best.
    pub fn exchange(&self) -> Option<&Exchange> {
        let own = || self.traffic.iter().rev().filter(|one| !one.is_raw);
        let is_about_reading = matches!(
            self.cause,
            Cause::NotRead | Cause::NotListed | Cause::UnexpectedPlan | Cause::ProviderError
        );
        let write = own()
            .find(|one| one.is_write())
            .filter(|_| !is_about_reading);
        self.rejection().or(write).or(own().next())
    }
}

pub type Checked<T = ()> = Result<T, Box<Failure>>;

#[derive(Clone, Debug, Default)]
pub struct StepOutcome {
    /// The attributes for which its checks hold; an empty name stands for the whole object.
    pub passed: BTreeSet<String>,
    /// By the attribute that was being tested.
    pub failures: Vec<(String, Failure)>,
    /// Why it does not apply, if nothing was checked.
    pub reason: Option<String>,
}

/// A step that is absent was not reached.
#[derive(Clone, Debug, Default)]
pub struct Outcome {
    pub steps: BTreeMap<Step, StepOutcome>,
    pub notes: Vec<String>,
    /// Arguments that no response showed.
    pub unreturned: BTreeSet<String>,
    /// Arguments that were not verified, with the reason.
    pub unverified: BTreeMap<String, String>,
}

impl Outcome {
    pub fn record(&mut self, step: Step, subject: &str, result: Checked) {
        let outcome = self.steps.entry(step).or_default();
        match result {
            Ok(()) => drop(outcome.passed.insert(subject.to_owned())),
            Err(failure) => outcome.failures.push((subject.to_owned(), *failure)),
        }
    }

    pub fn not_applicable(&mut self, step: Step, reason: &str) {
        self.steps
            .entry(step)
            .or_default()
            .reason
            .get_or_insert_with(|| reason.to_owned());
    }

    pub fn failures(&self) -> impl Iterator<Item = (Step, &str, &Failure)> {
        let steps = self.steps.iter();
        steps.flat_map(|(step, one)| {
            one.failures
                .iter()
                .map(|(subject, failure)| (*step, subject.as_str(), failure))
        })
    }

    pub fn has_passed(&self, step: Step, subject: &str) -> bool {
        self.steps
            .get(&step)
            .is_some_and(|one| one.passed.contains(subject))
            && !self.has_failed(step, subject)
    }

    pub fn has_failed(&self, step: Step, subject: &str) -> bool {
        self.failures()
            .any(|(own, name, _)| (own, name) == (step, subject))
    }
}

/// An object that the run could not delete.
#[derive(Debug, Serialize)]
pub struct Leftover {
    pub type_name: String,
    /// Its URL's path, or else that of its create.
    pub path: String,
    /// Part of its name, if it has one.
    pub marker: String,
    pub reason: String,
}
