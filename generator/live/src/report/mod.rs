//! The result of a live run as data, free of secrets. `text` and `junit` print it.

mod junit;
mod text;

use crate::body;
use crate::context::Context;
use crate::draft::Addition;
use crate::fix::Fixer;
use crate::options::Selection;
use crate::outcome::{Cause, Failure, Leftover, Outcome, Step, StepOutcome};
use crate::schedule::Tested;
use crate::server::Exchange;
use gen_lower::report::one_line;
use serde::Serialize;
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};

const LONGEST_BODY: usize = 600;
/// An error is shown whole, unless it is a page of its own.
const LONGEST_ERROR: usize = 8000;

#[derive(Debug, Default, Serialize)]
pub struct Report {
    pub url: String,
    pub passed: usize,
    pub failed: usize,
    pub skipped: usize,
    pub requests: u32,
    /// Why the run ended early.
    pub stopped: Option<String>,
    pub resources: BTreeMap<String, ResourceReport>,
    /// The creates for which `--fix` found no resource, with the reason.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub unresolved: BTreeMap<String, String>,
    /// What `--fix` added to the mapping.
    pub fixes: Vec<Entry>,
    /// How many objects `--cleanup` found in the journal.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub journaled: Option<usize>,
    pub leftovers: Vec<Leftover>,
    /// Whether the fixes come from a log, so that nothing was tested.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub replayed: bool,
    /// What the fixes change for the users of the generated crate.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub changes: Vec<gen_lower::evolve::Change>,
    /// The text of the log, if it was kept.
    #[serde(skip)]
    pub log: Option<String>,
}

#[derive(Debug, Default, Serialize)]
pub struct ResourceReport {
    pub skipped: Option<String>,
    /// The steps that were reached.
    pub steps: BTreeMap<Step, Verdict>,
    pub notes: Vec<String>,
    /// Arguments that no response showed, so that their drift goes unnoticed.
    pub unreturned: BTreeSet<String>,
    /// The arguments of which the test has not shown that they work, with the reason.
    pub unverified: BTreeMap<String, String>,
    pub requests: u32,
}

#[derive(Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Verdict {
    Passed,
    NotApplicable(String),
    Failed(Vec<Problem>),
}

/// Who can act on a failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Fault {
    /// The server differs from its document, in a way that a mapping can state.
    Document,
    /// The server rejects the test's values.
    Values,
    /// The credentials lack a permission, or the server failed.
    Server,
    /// The test of another resource shows the cause.
    Parent,
    /// No mapping entry follows from the measurements.
    Gen,
}

#[derive(Debug, Serialize)]
pub struct Problem {
    pub cause: Cause,
    pub fault: Fault,
    pub attribute: Option<String>,
    pub detail: String,
    pub request: Option<String>,
    pub response: Option<String>,
    /// Mapping entries that the experiment calls for, and that were not written.
    pub suggestion: Vec<Entry>,
    /// The entry of the overrides file to fill in.
    pub r#override: Option<String>,
    /// All requests of the step, with their responses.
    #[serde(skip)]
    pub traffic: Vec<String>,
}

/// One line for the mapping, or under `actions` for an overlay.
#[derive(Debug, Serialize)]
pub struct Entry {
    pub line: String,
    pub evidence: String,
    #[serde(skip)]
    pub is_action: bool,
}

impl From<&Addition> for Entry {
    fn from(addition: &Addition) -> Self {
        Self {
            line: addition.suggestion().line(),
            evidence: one_line(&addition.evidence),
            is_action: addition.keys == crate::draft::ACTIONS,
        }
    }
}

impl ResourceReport {
    fn problems(&self) -> impl Iterator<Item = (Step, &Problem)> {
        self.steps.iter().flat_map(|(step, verdict)| match verdict {
            Verdict::Failed(all) => all.iter().map(|one| (*step, one)).collect(),
            _ => Vec::new(),
        })
    }
}

impl Report {
    pub(super) fn of_cleanup(
        context: &Context,
        journaled: usize,
        leftovers: Vec<Leftover>,
    ) -> Self {
        Self {
            journaled: Some(journaled),
            ..Self::empty(context, leftovers)
        }
    }

    pub(super) fn of_replay(context: &Context, fixer: &Fixer) -> Self {
        let mut report = Self {
            replayed: true,
            fixes: fixer.additions.iter().map(Entry::from).collect(),
            ..Self::empty(context, Vec::new())
        };
        report.set_unresolved(context, fixer);
        report
    }

    fn empty(context: &Context, leftovers: Vec<Leftover>) -> Self {
        let server = &context.server;
        let stopped = server.stopped().map(|why| server.mask(&why));
        Self {
            url: server.mask(&context.options.url),
            requests: server.requests(),
            stopped,
            leftovers,
            ..Self::default()
        }
    }

    pub(super) fn new(
        context: &Context,
        selection: &Selection,
        fixer: &Fixer,
        results: &BTreeMap<String, Result<Tested, String>>,
        leftovers: Vec<Leftover>,
    ) -> Self {
        let mut report = Self::empty(context, leftovers);
        let skipped = |reason: &str| ResourceReport {
            skipped: Some(context.server.mask(reason)),
            ..ResourceReport::default()
        };
        report.resources.extend(
            selection
                .skipped
                .iter()
                .map(|(name, reason)| (name.clone(), skipped(reason))),
        );
        for (name, _) in &selection.tests {
            let mut resource = match results.get(name) {
                Some(Ok(tested)) => Writer {
                    context,
                    fixer,
                    tested,
                    type_name: name,
                }
                .resource(),
                Some(Err(reason)) => skipped(reason),
                None => ResourceReport::default(),
            };
            // An unfinished test has not passed.
            if resource.problems().next().is_none() && resource.steps.len() < Step::ALL.len() {
                let reason = if report.stopped.is_some() {
                    "the run stopped before its test had finished; run it again"
                } else {
                    "a second test object could not be created"
                };
                resource.skipped.get_or_insert_with(|| reason.to_owned());
            }
            report.resources.insert(name.clone(), resource);
        }
        report.set_unresolved(context, fixer);
        report.failed = report
            .resources
            .values()
            .filter(|one| one.problems().next().is_some())
            .count();
        report.skipped = report
            .resources
            .values()
            .filter(|one| one.skipped.is_some())
            .count();
        report.passed = report.resources.len() - report.failed - report.skipped;
        report.log = context.log();
        report.fixes = fixer.additions.iter().map(Entry::from).collect();
        report
    }

    /// Lists what was only assumed to be a resource as a create without one.
    fn set_unresolved(&mut self, context: &Context, fixer: &Fixer) {
        let (options, resources) = (context.options, &fixer.analysis.model.resources);
        for (name, resource) in &self.resources {
            let family = options
                .searches
                .family(name)
                .filter(|_| fixer.is_assumed(name));
            if let Some((family, why)) = family.zip(resource.skipped.as_ref()) {
                options.searches.report(&family, why);
            }
        }
        self.resources.retain(|name, one| {
            resources.contains_key(name) && !fixer.is_assumed(name) || !one.steps.is_empty()
        });
        let all = options.searches.unresolved().into_iter();
        self.unresolved = all
            .map(|(call, why)| (call, one_line(&context.server.mask(&why))))
            .collect();
    }

    /// A run in which everything was skipped has proved nothing.
    pub fn is_success(&self) -> bool {
        let has_worked = self.passed > 0
            || self.journaled.is_some()
            || self.replayed && (self.unresolved.is_empty() || !self.fixes.is_empty());
        has_worked && self.failed == 0 && self.stopped.is_none() && self.leftovers.is_empty()
    }
}

struct Writer<'a> {
    context: &'a Context<'a>,
    fixer: &'a Fixer<'a>,
    tested: &'a Tested,
    type_name: &'a str,
}

impl Writer<'_> {
    fn resource(&self) -> ResourceReport {
        let outcome = &self.tested.outcome;
        let steps = outcome
            .steps
            .iter()
            .map(|(step, one)| (*step, self.verdict(*step, one)));
        let unverified = outcome
            .unverified
            .iter()
            .map(|(path, why)| (path.clone(), self.clean(why)));
        ResourceReport {
            skipped: self
                .shortfall(outcome)
                .filter(|_| outcome.failures().next().is_none()),
            steps: steps.collect(),
            notes: outcome.notes.iter().map(|note| self.clean(note)).collect(),
            unreturned: outcome.unreturned.clone(),
            unverified: unverified.collect(),
            requests: self.tested.requests,
        }
    }

    /// Why a test in which nothing failed has proved too little to pass.
    fn shortfall(&self, outcome: &Outcome) -> Option<String> {
        let has_run = |step: Step| {
            let is_waived =
                self.context.options.overrides["resources"][self.type_name]["not_applicable"]
                    [step.to_string()]
                .is_string();
            is_waived
                || outcome
                    .steps
                    .get(&step)
                    .is_none_or(|one| !one.passed.is_empty())
        };
        let resource = self.fixer.analysis.model.resources.get(self.type_name)?;
        let is_updatable = |path: &String| {
            resource
                .attributes
                .find(path)
                .is_some_and(|one| !one.replaces)
        };
        let has_changed = [Step::Update, Step::Rename, Step::Reference]
            .into_iter()
            .any(has_run);
        let reason = match () {
            () if !has_run(Step::Plan) => {
                "no operation reads the object, so nothing shows that the server stored it; set `read` in the mapping"
            }
            () if !has_changed && outcome.unverified.keys().any(is_updatable) => {
                "no update was verified; give a value under `update` in the `--overrides` file"
            }
            () => return None,
        };
        Some(reason.to_owned())
    }

    fn verdict(&self, step: Step, outcome: &StepOutcome) -> Verdict {
        let failures = outcome.failures.iter();
        let problems: Vec<_> = failures.map(|(_, one)| self.problem(step, one)).collect();
        match (problems.is_empty(), outcome.passed.is_empty()) {
            (true, false) => Verdict::Passed,
            (true, true) => {
                Verdict::NotApplicable(self.clean(outcome.reason.as_deref().unwrap_or_default()))
            }
            (false, _) => Verdict::Failed(problems),
        }
    }

    fn problem(&self, step: Step, failure: &Failure) -> Problem {
        let all = self.tested.suggestions.iter();
        let own = all.filter(|one| {
            one.attribute
                .as_ref()
                .is_none_or(|path| failure.attribute.is_empty() || *path == failure.attribute)
        });
        let suggestion: Vec<_> = own.flat_map(|one| &one.additions).collect();
        let status = failure.rejection().map_or(0, |one| one.status);
        let fault = match (failure.cause, status) {
            (Cause::Parent, _) => Fault::Parent,
            (_, 401..=403 | 429) | (Cause::Timeout, _) => Fault::Server,
            (Cause::InvalidConfiguration, _) => Fault::Values,
            (_, 400 | 404 | 409 | 422) if step == Step::Create => Fault::Values,
            // The guard has refused the create.
            (Cause::ProviderError, _)
                if step == Step::Create && !failure.traffic.iter().any(|one| one.is_write()) =>
            {
                Fault::Values
            }
            _ if !suggestion.is_empty() => Fault::Document,
            (_, 400 | 409 | 422) if step != Step::Destroy => Fault::Values,
            (_, 404 | 405 | 501) => Fault::Document,
            (_, 500..) => Fault::Server,
            _ => Fault::Gen,
        };
        let exchange = failure
            .exchange()
            .filter(|_| failure.cause != Cause::Parent);
        let wants_value = fault == Fault::Values || step == Step::Create && status >= 500;
        Problem {
            cause: failure.cause,
            fault,
            attribute: Some(failure.attribute.clone()).filter(|name| !name.is_empty()),
            detail: self.clean(&failure.message),
            request: exchange.map(|one| self.request(one)),
            response: exchange.map(|one| self.response(one)),
            suggestion: suggestion.into_iter().map(Entry::from).collect(),
            r#override: match failure.cause {
                _ if wants_value => Some(self.override_for(step, failure, "VALUE")),
                Cause::NotStored | Cause::NotRemoved | Cause::SharedCollection
                    if fault == Fault::Gen && step != Step::Create =>
                {
                    Some(self.override_for(step, failure, "null"))
                }
                _ => None,
            },
            traffic: failure
                .traffic
                .iter()
                .flat_map(|one| [self.request(one), format!("  {}", self.response(one))])
                .collect(),
        }
    }

    /// Names the argument that the server's message mentions.
    fn override_for(&self, step: Step, failure: &Failure, value: &str) -> String {
        let error = failure
            .rejection()
            .map_or_else(|| failure.message.as_str().into(), |one| one.body.clone());
        let mut words = body::words(&error);
        // The keys of the error body name no argument.
        for key in body::members(&error)
            .iter()
            .filter(|one| !one.value.is_array())
            .map(body::Member::key)
        {
            if let Some(index) = words.iter().position(|word| *word == key) {
                words.swap_remove(index);
            }
        }
        let attributes = self
            .fixer
            .analysis
            .model
            .resources
            .get(self.type_name)
            .into_iter()
            .flat_map(|one| &*one.attributes);
        let mut mentioned: Vec<_> = attributes
            .filter(|(_, one)| words.contains(&body::normalised(&one.wire)))
            .map(|(name, _)| name.as_str())
            .collect();
        mentioned.sort_by_key(|name| failure.config.get(name).is_none());
        let own = match value {
            "null" => Some(failure.attribute.as_str()),
            _ => failure
                .attribute
                .split('.')
                .next()
                .filter(|name| !name.is_empty()),
        };
        let key = if step == Step::Create {
            "create"
        } else {
            "update"
        };
        format!(
            "resources: {{{}: {{{key}: {{{}: {value}}}}}}}",
            self.type_name,
            own.or(mentioned.first().copied()).unwrap_or("ARGUMENT")
        )
    }

    fn clean(&self, text: &str) -> String {
        one_line(&self.context.server.mask(text))
    }

    fn request(&self, exchange: &Exchange) -> String {
        self.with_body(&exchange.line(), &exchange.sent, LONGEST_BODY)
    }

    fn response(&self, exchange: &Exchange) -> String {
        let limit = if exchange.is_success() {
            LONGEST_BODY
        } else {
            LONGEST_ERROR
        };
        self.with_body(&exchange.status.to_string(), &exchange.body, limit)
    }

    fn with_body(&self, start: &str, body: &Json, limit: usize) -> String {
        let body = if body.is_null() {
            String::new()
        } else {
            self.context.server.show(body)
        };
        let text = self.clean(&format!("{start} {body}"));
        match text.char_indices().nth(limit) {
            Some((end, _)) => format!("{}…", &text[..end]),
            None => text,
        }
    }
}
