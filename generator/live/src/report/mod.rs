//! Holds the result of `gen test --live` as data, free of secrets.
//!
//! | Question | Module |
//! | --- | --- |
//! | What is reported for one resource? | `resource` |
//! | What is shown of a failure, and of a long body? | `presenter`, `excerpt` |
//! | Where did the provider depart from its planned requests? | `adaptations` |
//! | What do the crate's hooks mean for the result? | `hooks` |
//! | Which findings do several resources share? | `causes` |
//! | Which overrides would close the open checks? | `advice` |
//! | What is announced during the run? | `alerts`, `verdicts` |
//! | How is the report printed? | `text`, `problem`, `junit` |
//! | What has changed since an earlier run? | `record` |
//! | What is kept of a failure for `gen report`? | `failures` |

mod adaptations;
mod advice;
mod alerts;
mod causes;
mod excerpt;
mod failures;
mod hooks;
mod junit;
mod presenter;
mod problem;
mod record;
mod resource;
mod text;
mod verdicts;

pub use alerts::Alerts;
pub use failures::{Evidence, Failures};
pub use record::{Comparison, Record, RecordedCheck, RecordedVerdict, Summary, Waiver};
pub use verdicts::{Save, Verdicts};

use crate::context::Context;
use crate::draft::Addition;
use crate::fix::mapping::Fixer;
use crate::options::Selection;
use crate::outcome::{Cause, Leftover, Step};
use gen_lower::report::one_line;
use serde::{Serialize, Serializer};
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::IntoMap;

#[derive(Debug, Default, Serialize)]
#[serde(remote = "Self")]
pub struct Report {
    pub url: String,
    /// Without those that are [incomplete](Self::incomplete).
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
    /// The file whose rules have waived checks.
    #[serde(skip)]
    pub overrides_file: Option<String>,
    /// The text of the log, if it was kept.
    #[serde(skip)]
    pub log: Option<String>,
}

/// Adds two counts to the JSON. A further field in the struct would break programs that construct a report.
impl Serialize for Report {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        #[derive(Serialize)]
        struct Counted<'a> {
            #[serde(flatten, with = "Report")]
            report: &'a Report,
            incomplete: usize,
            accepted: usize,
        }
        let incomplete = self.incomplete();
        Counted {
            report: self,
            incomplete,
            accepted: self.count_checks(|one| matches!(one, Check::Accepted(_))),
        }
        .serialize(serializer)
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Status {
    Passed,
    /// Nothing has failed, and a check was not tried.
    Incomplete,
    Failed,
    #[default]
    Skipped,
}

/// The result of one check of one argument.
#[derive(Debug, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Check {
    Proven,
    Failed(String),
    NotTried(String),
    NotApplicable(String),
    /// Not proven, for the reason in the user's overrides.
    Accepted(String),
}

#[derive(Debug, Default, Serialize)]
pub struct ResourceReport {
    pub verdict: Status,
    pub skipped: Option<String>,
    /// Whether it was skipped as a singleton that the command line does not name.
    #[serde(skip)]
    needs_naming: bool,
    /// Whether only the smallest lifecycle was tried.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    quick: bool,
    /// Those of `notes` that ask nothing of the user.
    #[serde(skip)]
    remarks: Vec<String>,
    #[serde(skip)]
    needs_crate: hooks::NeedsCrate,
    #[serde(skip)]
    advice: advice::Advice,
    /// Mapping lines that no check needs. The JSON has them among `notes`.
    #[serde(skip)]
    optional_lines: Vec<Entry>,
    /// The steps that were reached.
    pub steps: BTreeMap<Step, Verdict>,
    /// By the argument's path.
    pub arguments: BTreeMap<String, BTreeMap<Step, Check>>,
    /// The steps of the whole object that the overrides rule out, with the reason.
    pub waived: BTreeMap<Step, String>,
    /// The runtime's adaptations by name, each with the arguments that the adapted applies changed.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    adaptations: BTreeMap<&'static str, BTreeSet<String>>,
    /// The operations near it that no resource uses.
    pub unused: Vec<String>,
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
    /// No mapping entry that was tried has helped.
    Gen,
}

#[derive(Debug, Serialize)]
pub struct Problem {
    pub cause: Cause,
    pub fault: Fault,
    pub attribute: Option<String>,
    /// For a failure of the whole object: the only argument that the server's error names.
    #[serde(skip)]
    blamed: Option<String>,
    /// The arguments that fail only in one write, if there are several.
    #[serde(skip)]
    combination: Vec<String>,
    pub detail: String,
    /// Whether `detail` only repeats the error in `response`.
    #[serde(skip)]
    is_rejection: bool,
    /// `request` without its body.
    #[serde(skip)]
    operation: Option<String>,
    pub request: Option<String>,
    pub response: Option<String>,
    pub configuration: Option<String>,
    /// The argument's value in the request, and in the server's object.
    pub sent: Option<String>,
    pub stored: Option<String>,
    #[serde(skip)]
    differences: Vec<Difference>,
    /// Mapping entries with which the check has passed, and that were not written.
    pub suggestion: Vec<Entry>,
    /// Mapping entries that have not helped, each with the result of trying it as its evidence.
    pub tried: Vec<Entry>,
    /// The entry of the overrides file to fill in.
    pub r#override: Option<String>,
    /// All requests of the step, with their responses.
    #[serde(skip)]
    pub traffic: Vec<String>,
}

/// A part of an argument's value that the server has stored differently.
#[derive(Debug)]
struct Difference {
    path: String,
    sent: String,
    stored: String,
}

/// One line for the mapping, or under `actions` for an overlay.
#[derive(Debug, Serialize)]
pub struct Entry {
    pub line: String,
    pub evidence: String,
    #[serde(skip)]
    pub is_action: bool,
    /// Whether it changes what users can write, or what a removal does.
    #[serde(skip)]
    pub changes_usage: bool,
}

impl From<&Addition> for Entry {
    fn from(addition: &Addition) -> Self {
        Self {
            line: addition.suggestion().line(),
            evidence: one_line(&addition.evidence),
            is_action: addition.keys == crate::draft::ACTIONS,
            changes_usage: crate::fix::derive::proofs::changes_usage(addition),
        }
    }
}

impl ResourceReport {
    fn skipped(context: &Context, reason: &str) -> Self {
        Self {
            skipped: Some(context.server.mask(reason)),
            ..Self::default()
        }
    }

    /// How many checks the overrides accept or skip.
    fn waived_checks(&self) -> usize {
        let checks = self.arguments.values().flat_map(BTreeMap::values);
        checks
            .filter(|check| matches!(check, Check::Accepted(_)))
            .count()
    }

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

    /// Builds the report of a finished run from each resource's result and the fixes.
    pub(super) fn new(
        context: &Context,
        selection: &Selection,
        fixer: &Fixer,
        mut verdicts: Verdicts,
        leftovers: Vec<Leftover>,
    ) -> Self {
        let mut report = Self::empty(context, leftovers);
        let skipped = |reason: &str| ResourceReport::skipped(context, reason);
        let planner = context.planner(&fixer.analysis);
        for (name, reason) in &selection.skipped {
            let needs_naming = planner
                .test_plan(name)
                .is_some_and(|one| !one.is_named && one.is_singleton());
            report.resources.insert(
                name.clone(),
                ResourceReport {
                    needs_naming,
                    ..skipped(reason)
                },
            );
        }
        for (name, _) in &selection.tests {
            let resource = verdicts.resources.remove(name);
            let resource = resource.unwrap_or_else(|| skipped(resource::STOPPED));
            report.resources.insert(name.clone(), resource);
        }
        report.set_unresolved(context, fixer);
        report.note_hooks(&planner, fixer);
        for (name, note) in &fixer.suggested_rules {
            if let Some(resource) = report.resources.get_mut(name) {
                resource.notes.push(one_line(note));
            }
        }
        [report.passed, report.failed, report.skipped] =
            [Status::Passed, Status::Failed, Status::Skipped].map(|one| report.count(one));
        report.log = context.log();
        report.fixes = fixer.additions.iter().map(Entry::from).collect();
        report
    }

    /// Moves each resource that existed only through a temporary entry, and was not confirmed, to `unresolved`.
    fn set_unresolved(&mut self, context: &Context, fixer: &Fixer) {
        let (options, resources) = (context.options, &fixer.analysis.model.resources);
        for (name, resource) in &self.resources {
            let family = options
                .searches
                .family(name)
                .filter(|_| fixer.is_assumed(name) || !resources.contains_key(name));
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
            .into_map();
    }

    fn count(&self, status: Status) -> usize {
        self.resources
            .values()
            .filter(|one| one.verdict == status)
            .count()
    }

    fn count_checks(&self, is_counted: fn(&Check) -> bool) -> usize {
        let arguments = self
            .resources
            .values()
            .flat_map(|one| one.arguments.values());
        arguments
            .flat_map(BTreeMap::values)
            .filter(|one| is_counted(one))
            .count()
    }

    /// How many resources have no failure, but a check that was not tried.
    pub fn incomplete(&self) -> usize {
        self.count(Status::Incomplete)
    }

    /// A run in which everything was skipped, or is a singleton without an update, has proved nothing.
    pub fn is_success(&self) -> bool {
        let is_unchanged =
            |one: &&ResourceReport| one.verdict == Status::Incomplete && one.skipped.is_some();
        let has_worked = self.passed + self.incomplete()
            > self.resources.values().filter(is_unchanged).count()
            || self.journaled.is_some()
            || self.replayed && (self.unresolved.is_empty() || !self.fixes.is_empty());
        has_worked && self.failed == 0 && self.stopped.is_none() && self.leftovers.is_empty()
    }
}
