//! Holds the result of one lifecycle of the live test: a [`Cell`] for each check of each argument and of the object.

mod comparison;
mod failure;
mod groups;
mod symptoms;

pub use failure::{Cause, Checked, Failure};
pub use groups::FailedGroup;
pub use symptoms::Symptom;

use crate::instance::Instance;
use crate::table::Listed;
use crate::table::outputs::OutputUpdate;
use serde::Serialize;
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_rest::observe::Adaptation;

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

    /// The checks of each argument, in the order of the report.
    pub const CHECKS: [Self; 5] = [
        Self::Create,
        Self::Import,
        Self::Update,
        Self::Drift,
        Self::Remove,
    ];

    /// The check of an argument that it belongs to. The plan after the create counts as part of the create.
    pub fn check(self) -> Self {
        if self == Self::Plan {
            Self::Create
        } else {
            self
        }
    }
}

impl std::fmt::Display for Step {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.serialize(f)
    }
}

/// The result of one check.
#[derive(Clone, Debug)]
pub enum Cell {
    Proven,
    Failed(Box<Failure>),
    /// The provider follows its mapping, but that does less than the check requires.
    Limited(Box<Failure>),
    NotTried(String),
    /// There is nothing to check, as for the removal of a required argument.
    NotApplicable(String),
}

impl Cell {
    pub fn not_tried(reason: &str) -> Self {
        Self::NotTried(reason.to_owned())
    }

    pub fn not_applicable(reason: &str) -> Self {
        Self::NotApplicable(reason.to_owned())
    }

    /// Why it is neither proven nor failed.
    pub fn reason(&self) -> Option<&str> {
        match self {
            Self::Proven | Self::Failed(_) => None,
            Self::Limited(failure) => Some(&failure.message),
            Self::NotTried(reason) | Self::NotApplicable(reason) => Some(reason),
        }
    }

    /// Whether it leaves the resource incomplete.
    pub fn is_open(&self) -> bool {
        matches!(self, Self::Limited(_) | Self::NotTried(_))
    }

    /// If a check is repeated, the result with the higher weight is kept.
    fn weight(&self) -> u8 {
        match self {
            Self::NotTried(_) | Self::NotApplicable(_) => 0,
            Self::Proven => 1,
            Self::Limited(_) => 2,
            Self::Failed(_) => 3,
        }
    }
}

impl From<Checked> for Cell {
    fn from(result: Checked) -> Self {
        result.map_or_else(Self::Failed, |()| Self::Proven)
    }
}

/// What keeps a secret in an update that replaces the object.
#[derive(Clone, Copy)]
pub enum KeptBy {
    Omission,
    Mask,
}

/// A step, and the path of an attribute or the name of a data source. An empty name stands for the whole object.
pub type Key = (Step, String);

/// The adaptations with which the provider clears a removed argument.
pub const OF_REMOVAL: &[Adaptation] = &[
    Adaptation::ClearRejected,
    Adaptation::ClearKept,
    Adaptation::ObservedDefault,
];

pub const NO_ARGUMENT: &str = "the API's create accepts it, but the resource has no such argument";

/// The cells of one lifecycle. A missing cell was not reached.
#[derive(Clone, Debug, Default)]
pub struct Outcome {
    pub cells: BTreeMap<Key, Cell>,
    /// The only arguments that were tried; `None` for all.
    pub scope: Option<BTreeSet<String>>,
    /// The arguments whose update is reported as a step of its own: the name and the references.
    pub own_steps: BTreeMap<String, Step>,
    pub is_singleton: bool,
    pub notes: Vec<String>,
    /// Notes that ask nothing of the user.
    pub remarks: Vec<String>,
    /// Arguments that no response showed.
    pub unreturned: BTreeSet<String>,
    /// Properties of the create that have no argument.
    pub lacking: Vec<String>,
    /// How the runtime departed from its planned requests in applies that succeeded, each with the arguments that those
    /// applies changed.
    pub adaptations: BTreeMap<Adaptation, BTreeSet<String>>,
    /// The arguments that the provider's first way of clearing has not removed in the experiment.
    pub hard_to_clear: BTreeSet<String>,
    /// The unmanaged properties that the provider has sent back, and has left out after a rejection.
    pub refused_properties: BTreeSet<String>,
    /// The arguments whose values the server has refused or ignored, or that a screening has dropped from their group.
    pub suspects: BTreeSet<String>,
    /// The lists whose order was checked, because it matters to the provider.
    pub ordered_lists: BTreeSet<String>,
    /// Whether the write of one argument has changed another, or some have failed without the others.
    pub has_interplay: bool,
    /// Whether the provider has noticed the deleted object only with a warning, as after a 403 that `gone` lacks.
    pub is_absence_guessed: bool,
    /// They do not count in trials, because no line of this resource ends them.
    pub conflicts: Vec<Conflict>,
    /// The parents whose destroy has taken the object: each type name, and the argument that refers to it.
    pub cascades: BTreeSet<(String, String)>,
    /// The attributes that are not sensitive, although the server has put a secret into them.
    pub credentials: BTreeSet<String>,
    /// Every write that has failed, also those whose arguments were then tried in smaller groups.
    pub failed_groups: Vec<FailedGroup>,
    /// Those of them whose parts all pass. They count only at the end of the test, like `joint_failures`.
    pub conflicting_groups: Vec<FailedGroup>,
    /// The failures that need several arguments, or a parent with its child. The short lifecycle of a trial cannot repeat
    /// them, so they become cells only at the end of the test.
    pub joint_failures: Vec<(Key, Box<Failure>)>,
    /// What the provider has sent in the end to remove each argument, if its first request did not work.
    pub clearings: BTreeMap<String, Json>,
    /// By top-level output that plans show as unknown in every update, what each update has done to it.
    pub output_updates: BTreeMap<String, Vec<OutputUpdate>>,
    /// For a resource that refreshes from its list: some reads, each with the list's element.
    pub listed: Vec<Listed>,
    /// The first object, if its create has worked.
    pub first_object: Option<Instance>,
    /// Whether all steps were reached.
    pub is_finished: bool,
}

impl Outcome {
    /// The arguments that may have caused an adaptation. One apply removes many, and the experiment has removed each alone.
    pub fn adapted_arguments(&self, adaptation: Adaptation) -> BTreeSet<String> {
        let written = self
            .adaptations
            .get(&adaptation)
            .cloned()
            .unwrap_or_default();
        let suspects = &written & &self.hard_to_clear;
        if OF_REMOVAL.contains(&adaptation) && !suspects.is_empty() {
            suspects
        } else {
            written
        }
    }

    pub fn record(&mut self, step: Step, subject: &str, cell: Cell) {
        let known = self.cell(step, subject);
        if known.is_none_or(|known| known.weight() < cell.weight()) {
            self.cells.insert((step, subject.to_owned()), cell);
        }
    }

    pub fn note(&mut self, note: String) {
        if !self.notes.contains(&note) {
            self.notes.push(note);
        }
    }

    pub fn cell(&self, step: Step, subject: &str) -> Option<&Cell> {
        self.cells.get(&(step, subject.to_owned()))
    }

    pub fn failures(&self) -> impl Iterator<Item = (&Key, &Failure)> {
        self.cells.iter().filter_map(|(key, cell)| match cell {
            Cell::Failed(failure) => Some((key, &**failure)),
            _ => None,
        })
    }

    pub fn has_failures(&self) -> bool {
        self.failures().next().is_some()
    }

    /// Whether a failed check has a request without a response.
    pub fn has_lost_response(&self) -> bool {
        let mut traffic = self.failures().flat_map(|(_, failure)| &failure.traffic);
        traffic.any(|exchange| exchange.status == 0)
    }

    /// Whether the write of one argument has erased another. The failed check is then not that of the cause.
    pub fn has_overwritten(&self) -> bool {
        self.failures()
            .any(|(_, failure)| failure.cause == Cause::Overwritten)
    }

    /// Whether checks fail and the provider reads no argument, as when it looks for the object in the wrong place.
    pub fn reads_nothing(&self) -> bool {
        let is_read = |(step, path): &Key| {
            *step == Step::Import && !path.is_empty() && self.is_proven(*step, path)
        };
        self.has_failures() && !self.cells.keys().any(is_read)
    }

    pub fn has_timed_out(&self) -> bool {
        self.failures().any(|(_, one)| one.cause == Cause::Timeout)
    }

    pub fn is_proven(&self, step: Step, subject: &str) -> bool {
        matches!(self.cell(step, subject), Some(Cell::Proven))
    }

    pub fn has_failed(&self, step: Step, subject: &str) -> bool {
        matches!(self.cell(step, subject), Some(Cell::Failed(_)))
    }

    /// The step under which the report shows a cell.
    pub fn reported_step(&self, (step, subject): &Key) -> Step {
        let own = self.own_steps.get(subject);
        *own.filter(|_| *step == Step::Update).unwrap_or(step)
    }
}

/// A write has changed an object that the resource refers to, so that the next plan of that object is not empty.
#[derive(Clone, Debug)]
pub struct Conflict {
    /// The check of the reference that fails.
    pub key: Key,
    pub failure: Box<Failure>,
    /// The type of the changed object.
    pub type_name: String,
    /// Its changed argument, unless a mapping line cannot leave that alone, and whether it points back to the resource.
    pub argument: Option<(String, bool)>,
}

/// The attribute of a cell; `None` if it is about the whole object.
pub fn attribute_of((step, subject): &Key) -> Option<&str> {
    let is_attribute = !subject.is_empty() && !matches!(step, Step::DataSource | Step::List);
    is_attribute.then_some(subject)
}

/// What `live.record.yaml` has for one resource.
#[derive(Clone, Default)]
pub struct Recorded {
    pub has_passed: bool,
    /// Whether the resource has changed since.
    pub is_stale: bool,
    /// The arguments whose update is proven and that have no open check, each with its proven checks.
    pub proven: BTreeMap<String, Vec<Step>>,
    /// Every proven check. Those of the whole object have an empty path.
    pub checks: BTreeSet<Key>,
}

impl Recorded {
    /// What a new test may rely on. After a change of the resource, the experiment measures every argument again.
    pub fn trusted(&self) -> Self {
        let mut trusted = self.clone();
        if self.is_stale {
            trusted.proven.clear();
        }
        trusted
    }

    pub fn has_proven(&self, key: &Key) -> bool {
        let path = attribute_of(key).unwrap_or_default();
        self.checks.contains(&(key.0.check(), path.to_owned()))
    }

    /// Whether any check of the argument, or of a part of it, is proven.
    pub fn has_proof_of(&self, path: &str) -> bool {
        let mut paths = self.checks.iter().filter_map(attribute_of);
        paths.any(|own| crate::body::is_related(own, path))
    }

    /// The proven checks of arguments that `outcome` has with another result.
    pub fn lost_in(&self, outcome: &Outcome) -> impl Iterator<Item = &Key> {
        let is_lost = |key: &&Key| !matches!(outcome.cells.get(key), None | Some(Cell::Proven));
        self.checks.iter().filter(is_lost)
    }

    pub fn is_confirmed_by(&self, outcome: &Outcome) -> bool {
        self.proven
            .iter()
            .all(|(path, checks)| checks.iter().all(|step| outcome.is_proven(*step, path)))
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
