//! What one run of a resource's lifecycle found, with the evidence that diagnosis needs.

use super::body::Stored;
use super::fix::Fix;
use super::server::{Exchange, Object};
use serde::Serialize;
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_rest::findings::Finding;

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

    /// Whether its checks can run only if those of `other` do.
    pub fn needs(self, other: Self) -> bool {
        self == other
            || matches!(
                (self, other),
                (Self::Remove | Self::Drift, Self::Update) | (Self::Disappears, Self::Destroy)
            )
    }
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
    /// The server's value of the attribute before the test set it, or the object before its delete.
    pub before: Stored,
    /// The object as a raw read returned it.
    pub stored: Option<Json>,
    pub object: Option<Box<Object>>,
    pub findings: Vec<Finding>,
    pub traffic: Vec<Exchange>,
    /// Mapping entries that the step itself has derived.
    pub fixes: Vec<Fix>,
    /// Whether the server has updated some argument of the resource in place.
    pub has_other_update: bool,
    /// Whether the list shows the attribute for other objects only.
    pub is_returned_for_others: bool,
    /// Whether the sample may be to blame. A fix is still tried, but the report only has a note.
    pub is_doubtful: bool,
}

impl Failure {
    pub fn new(cause: Cause, message: impl Into<String>) -> Box<Self> {
        Box::new(Self {
            cause,
            message: message.into(),
            attribute: String::new(),
            config: Json::Null,
            before: Stored::Absent,
            stored: None,
            object: None,
            findings: Vec::new(),
            traffic: Vec::new(),
            fixes: Vec::new(),
            has_other_update: false,
            is_returned_for_others: false,
            is_doubtful: false,
        })
    }

    /// Names the attribute, unless the failure has one.
    pub fn of(mut self: Box<Self>, attribute: &str) -> Box<Self> {
        if self.attribute.is_empty() {
            attribute.clone_into(&mut self.attribute);
        }
        self
    }

    /// For a failure that the sample of the argument at `path` may have caused.
    pub fn as_note(&self, type_name: &str, path: &str) -> String {
        format!(
            "`{path}` is not tested, because its sample was rejected; give one under \
             `resources.{type_name}.update` in the `--overrides` file. {}",
            self.message
        )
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

    /// Texts and collections that the provider leaves on the server when they are removed.
    pub kept: BTreeSet<String>,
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

    /// Whether a check that passed in `earlier` fails or is evaded now, or a whole step has stopped passing.
    pub fn is_worse_than(&self, earlier: &Self) -> bool {
        earlier.steps.iter().any(|(&step, before)| {
            // A removal lapses if its argument becomes required.
            let mut passed = before
                .passed
                .iter()
                .filter(|one| earlier.has_passed(step, one));
            let has_lapsed = self
                .steps
                .get(&step)
                .is_none_or(|now| now.passed.is_empty());
            let is_evaded = |one: &String| match step {
                Step::Drift => self.has_passed(Step::Update, one) && !self.has_passed(step, one),
                Step::Remove => self.kept.contains(one),
                _ => false,
            };
            passed.any(|one| {
                has_lapsed && step != Step::Remove || self.has_failed(step, one) || is_evaded(one)
            })
        })
    }
}
