//! Stores the result of each check of a live test in a file that the user commits, and compares a later run with it.

mod digest;
mod summary;

pub use summary::{RecordedCheck, RecordedVerdict, Summary, Waiver};

use super::{Check, Report, ResourceReport, Status, Verdict};
use crate::outcome::{Key, Recorded, Step};
use digest::{Digests, HookCode};
use gen_model::model::Provider;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use tfsdk_conventions::collections::IntoMap;

const FORMAT: u32 = 1;
/// If more checks of a resource are better, the text only counts them.
const MOST_LISTED: usize = 10;
/// The row for the steps of the whole object. No argument can have this name.
const OBJECT: &str = "(object)";

/// From the worst to the best.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Grade {
    Failed,
    Untried,
    Accepted,
    NotApplicable,
    Proven,
}

impl fmt::Display for Grade {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.serialize(f)
    }
}

/// By argument and check.
type Rows = BTreeMap<String, BTreeMap<String, Grade>>;

/// The results that later runs must keep.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Record {
    format: u32,
    /// The inputs of the latest run by their option: files relative to the record, and a local URL. Older records have none.
    #[serde(default)]
    inputs: BTreeMap<String, Vec<String>>,
    #[serde(default)]
    resources: BTreeMap<String, Rows>,
    /// What each resource was tested with. Older records have none.
    #[serde(default)]
    digests: BTreeMap<String, Digests>,
}

/// How a run differs from the [`Record`].
#[derive(Debug, Default, Serialize)]
pub struct Comparison {
    worse: Vec<Difference>,
    better: Vec<Difference>,
    /// The recorded resources that run only when they are named.
    unnamed: Vec<String>,
    /// The resources that the record lacks. The text does not list their checks.
    #[serde(skip)]
    unrecorded: BTreeSet<String>,
}

#[derive(Debug, Serialize)]
struct Difference {
    resource: String,
    argument: String,
    check: String,
    recorded: Grade,
    now: Grade,
}

impl Default for Record {
    fn default() -> Self {
        Self {
            format: FORMAT,
            inputs: BTreeMap::new(),
            resources: BTreeMap::new(),
            digests: BTreeMap::new(),
        }
    }
}

impl Record {
    /// # Errors
    /// Malformed text, another format, or a resource without results.
    pub fn parse(text: &str) -> Result<Self, String> {
        let record: Self = gen_model::source::from_yaml(text)?;
        match record.format {
            FORMAT => record.check_rows().map(|()| record),
            other => Err(format!(
                "it has format {other}, and this version reads format {FORMAT}"
            )),
        }
    }

    /// A resource without results would count as passed.
    fn check_rows(&self) -> Result<(), String> {
        for (name, rows) in &self.resources {
            if !rows.contains_key(OBJECT) {
                return Err(format!("`{name}` lacks its row `{OBJECT}`"));
            }
            if let Some((path, _)) = rows.iter().find(|(_, checks)| checks.is_empty()) {
                return Err(format!("the row `{path}` of `{name}` is empty"));
            }
        }
        Ok(())
    }

    /// Notes that the resources of `report` were tested with this model, and with the hooks whose code `hooks` returns.
    pub fn note_tested_with(&mut self, report: &Report, model: &Provider, hooks: HookCode) {
        for (name, resource) in &report.resources {
            if !resource.steps.is_empty()
                && let Some(digests) = Digests::of(model, name, hooks)
            {
                self.digests.insert(name.clone(), digests);
            }
        }
    }

    /// Notes the files that the run was given for an option such as `spec`.
    pub fn note_input(&mut self, option: &str, paths: Vec<String>) {
        self.inputs.insert(option.to_owned(), paths);
        self.inputs.retain(|_, paths| !paths.is_empty());
    }

    /// What [`Self::note_input`] was given.
    pub fn input(&self, option: &str) -> &[String] {
        self.inputs.get(option).map_or(&[], Vec::as_slice)
    }

    /// The resources that have changed since their test, each with the parts that differ.
    pub fn stale(&self, model: &Provider, hooks: HookCode) -> BTreeMap<String, Vec<&'static str>> {
        let mut stale = BTreeMap::new();
        for (name, recorded) in self.current_digests() {
            if let Some(now) = Digests::of(model, name, hooks) {
                stale.insert(name.clone(), recorded.changes(&now));
            }
        }
        stale.retain(|_, parts| !parts.is_empty());
        stale
    }

    /// The recorded resources of which it is not known what they were tested with.
    pub fn without_digests(&self) -> impl Iterator<Item = &String> {
        self.resources
            .keys()
            .filter(|name| !self.digests.contains_key(*name))
    }

    fn current_digests(&self) -> impl Iterator<Item = (&String, &Digests)> {
        self.digests
            .iter()
            .filter(|(name, _)| self.resources.contains_key(*name))
    }

    /// Takes the results of `report`. Those of other resources stay, unless it `is_whole`.
    pub fn update(&mut self, report: &Report, is_whole: bool) {
        let tested = report
            .resources
            .iter()
            .filter(|(_, one)| !one.steps.is_empty());
        let results =
            Vec::from_iter(tested.map(|(name, one)| (name.clone(), self.rows_after(name, one))));
        self.resources.retain(|name, _| {
            report.resources.get(name).map_or(!is_whole, |one| {
                one.needs_naming || one.needs_crate.resource
            })
        });
        self.resources.extend(results);
    }

    /// The results of a run, with the recorded ones for the references that it could not try without the crate.
    fn rows_after(&self, name: &str, resource: &ResourceReport) -> Rows {
        let mut rows = rows(resource);
        let unrun = &resource.needs_crate.references;
        for (path, checks) in self.resources.get(name).into_iter().flatten() {
            for (check, recorded) in checks {
                let is_unrun = match path.as_str() {
                    OBJECT => !unrun.is_empty() && *check == Step::Reference.to_string(),
                    _ => unrun.contains(path),
                };
                if is_unrun {
                    let now = rows.entry(path.clone()).or_default();
                    if !matches!(now.get(check), Some(Grade::Failed | Grade::Proven)) {
                        now.insert(check.clone(), *recorded);
                    }
                }
            }
        }
        rows
    }

    pub fn has_passed(&self, type_name: &str) -> bool {
        let is_closed = |rows: &Rows| {
            rows.values()
                .flat_map(BTreeMap::values)
                .all(|one| *one > Grade::Untried)
        };
        self.resources.get(type_name).is_some_and(is_closed)
    }

    /// Whether a run has created and destroyed objects of the type.
    pub fn has_destroyed(&self, type_name: &str) -> bool {
        let steps = self
            .resources
            .get(type_name)
            .and_then(|rows| rows.get(OBJECT));
        steps.is_some_and(|all| all.get(&Step::Destroy.to_string()) == Some(&Grade::Proven))
    }

    pub(crate) fn baselines(&self, model: &Provider) -> BTreeMap<String, Recorded> {
        let stale = self.stale(model, &|_| None);
        let proven = |(path, grades): (&String, &BTreeMap<String, Grade>)| {
            let is_proven = |step: &Step| grades.get(&step.to_string()) == Some(&Grade::Proven);
            let is_closed = path != OBJECT
                && is_proven(&Step::Update)
                && grades.values().all(|one| *one > Grade::Accepted);
            is_closed.then(|| {
                (
                    path.clone(),
                    Step::CHECKS.into_iter().filter(is_proven).collect(),
                )
            })
        };
        let baseline = |(name, rows): (&String, &Rows)| {
            let recorded = Recorded {
                has_passed: self.has_passed(name),
                is_stale: stale.contains_key(name),
                proven: rows.iter().filter_map(proven).into_map(),
                checks: proven_checks(rows),
            };
            (name.clone(), recorded)
        };
        self.resources.iter().map(baseline).into_map()
    }

    /// Compares the resources of `report`, and if it `is_whole` also the recorded ones that it lacks.
    pub fn compare(&self, report: &Report, is_whole: bool) -> Comparison {
        let (mut comparison, none) = (Comparison::default(), Rows::new());
        let recorded = self.resources.keys().filter(|_| is_whole);
        for name in BTreeSet::from_iter(report.resources.keys().chain(recorded)) {
            let resource = report.resources.get(name);
            if resource.is_some_and(|one| one.needs_crate.resource) {
                continue;
            }
            if resource.is_some_and(|one| one.needs_naming) {
                comparison
                    .unnamed
                    .extend(self.resources.contains_key(name).then(|| name.clone()));
                continue;
            }
            let now = resource
                .map(|one| self.rows_after(name, one))
                .unwrap_or_default();
            if !self.resources.contains_key(name)
                && resource.is_some_and(|one| !one.steps.is_empty())
            {
                comparison.unrecorded.insert(name.clone());
            }
            comparison.add(name, [self.resources.get(name).unwrap_or(&none), &now]);
        }
        comparison
    }
}

fn proven_checks(rows: &Rows) -> BTreeSet<Key> {
    let mut checks = BTreeSet::new();
    for (row, grades) in rows {
        let path = if row == OBJECT { "" } else { row };
        for step in Step::ALL {
            if grades.get(&step.to_string()) == Some(&Grade::Proven) {
                checks.insert((step, path.to_owned()));
            }
        }
    }
    checks
}

fn rows(resource: &ResourceReport) -> Rows {
    let of_check = |(step, check): (&Step, &Check)| {
        (
            step.to_string(),
            match check {
                Check::Proven => Grade::Proven,
                Check::Failed(_) => Grade::Failed,
                Check::NotTried(_) => Grade::Untried,
                Check::NotApplicable(_) => Grade::NotApplicable,
                Check::Accepted(_) => Grade::Accepted,
            },
        )
    };
    let of_step = |(step, verdict): (&Step, &Verdict)| {
        (
            step.to_string(),
            match verdict {
                Verdict::Passed => Grade::Proven,
                Verdict::Failed(_) => Grade::Failed,
                _ if resource.waived.contains_key(step) || resource.verdict == Status::Skipped => {
                    Grade::Untried
                }
                Verdict::NotApplicable(_) => Grade::NotApplicable,
            },
        )
    };
    let arguments = resource
        .arguments
        .iter()
        .map(|(path, checks)| (path.clone(), checks.iter().map(of_check).into_map()));
    arguments
        .chain([(
            OBJECT.to_owned(),
            resource.steps.iter().map(of_step).into_map(),
        )])
        .into_map()
}

/// The file's text, with one line for each argument.
impl fmt::Display for Record {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(
            f,
            "# Written by `gen test --live --record`. A run fails if a check is worse."
        )?;
        writeln!(f, "format: {FORMAT}")?;
        if !self.inputs.is_empty() {
            writeln!(f, "inputs:")?;
        }
        for (option, paths) in &self.inputs {
            writeln!(f, "  {option}: {}", serde_json::json!(paths))?;
        }
        writeln!(f, "resources:")?;
        for (name, rows) in &self.resources {
            writeln!(f, "  {name}:")?;
            for (path, checks) in rows {
                let checks = Vec::from_iter(
                    checks
                        .iter()
                        .map(|(check, grade)| format!("{check}: {grade}")),
                );
                writeln!(
                    f,
                    "    {}: {{{}}}",
                    serde_json::json!(path),
                    checks.join(", ")
                )?;
            }
        }
        if self.current_digests().next().is_some() {
            writeln!(f, "digests:")?;
        }
        for (name, digests) in self.current_digests() {
            writeln!(f, "  {name}: {digests}")?;
        }
        Ok(())
    }
}

impl Comparison {
    pub fn is_worse(&self) -> bool {
        !self.worse.is_empty()
    }

    /// A check that one side lacks is untried there.
    fn add(&mut self, resource: &str, sides: [&Rows; 2]) {
        let keys = sides
            .into_iter()
            .flatten()
            .flat_map(|(path, checks)| checks.keys().map(move |check| (path, check)));
        for (path, check) in BTreeSet::from_iter(keys) {
            let grades = sides.map(|rows| rows.get(path)?.get(check).copied());
            let [recorded, now] = grades.map(|one| one.unwrap_or(Grade::Untried));
            let list = match grades {
                // A row for an object or a computed attribute exists only while it fails.
                [Some(Grade::NotApplicable | Grade::Accepted), None]
                | [None, Some(Grade::NotApplicable)] => continue,
                _ if now < recorded => &mut self.worse,
                _ if now > recorded.max(Grade::Untried) => &mut self.better,
                _ => continue,
            };
            list.push(Difference {
                resource: resource.to_owned(),
                argument: path.clone(),
                check: check.clone(),
                recorded,
                now,
            });
        }
    }
}

impl fmt::Display for Difference {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{} {} {}: {} -> {}",
            self.resource, self.argument, self.check, self.recorded, self.now
        )
    }
}

impl fmt::Display for Comparison {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for name in &self.unrecorded {
            writeln!(f, "new: {name} was not in the record")?;
        }
        for differences in self
            .better
            .chunk_by(|left, right| left.resource == right.resource)
        {
            let resource = &differences[0].resource;
            if self.unrecorded.contains(resource) {
                continue;
            }
            if differences.len() > MOST_LISTED {
                writeln!(f, "better: {resource} in {} checks", differences.len())?;
                continue;
            }
            for difference in differences {
                writeln!(f, "better: {difference}")?;
            }
        }
        for differences in self
            .worse
            .chunk_by(|left, right| left.resource == right.resource)
        {
            let resource = &differences[0].resource;
            // The report above has the failures of a resource that has no earlier results.
            if self.unrecorded.contains(resource) {
                writeln!(
                    f,
                    "worse: {resource} has failed, and no failure was recorded"
                )?;
                continue;
            }
            for difference in differences {
                writeln!(f, "worse: {difference}")?;
            }
        }
        for name in &self.unnamed {
            writeln!(f, "not compared: {name} runs only when it is named")?;
        }
        writeln!(
            f,
            "{} worse and {} better than recorded",
            self.worse.len(),
            self.better.len()
        )
    }
}
