//! Builds the live test's report of one resource from its *cells*, the results of each check of each argument.

use super::advice::SHARED;
use super::presenter::Presenter;
use super::{Check, Entry, Fault, Problem, ResourceReport, Status, Verdict};
use crate::body;
use crate::context::Context;
use crate::fix::mapping::Fixer;
use crate::fix::trials::Tested;
use crate::forecast::rule_line;
use crate::outcome::{Cause, Cell, Failure, Key, NO_ARGUMENT, Outcome, Step, attribute_of};
use crate::plan::arguments;
use crate::table::blame::named_arguments;
use std::collections::BTreeMap;
use tfsdk_conventions::collections::{IntoMap, OrderBy};

const NO_UPDATE: &str =
    "no update was verified; give a value under `update` in the `--overrides` file";
pub const STOPPED: &str = "the run stopped before its test had finished; run it again";

pub struct Writer<'a> {
    pub context: &'a Context<'a>,
    pub fixer: &'a Fixer<'a>,
    pub tested: &'a Tested,
    pub type_name: &'a str,
}

impl Writer<'_> {
    pub fn resource(&self) -> ResourceReport {
        let outcome = &self.tested.outcome;
        let steps = Step::ALL
            .into_iter()
            .filter_map(|step| Some((step, self.verdict(step)?)));
        let mut report = ResourceReport {
            steps: steps.into_map(),
            arguments: self.arguments(),
            adaptations: outcome
                .adaptations
                .keys()
                .map(|adaptation| (adaptation.name(), outcome.adapted_arguments(*adaptation)))
                .into_map(),
            advice: self.advice(),
            unused: self.tested.unused.clone(),
            notes: outcome
                .notes
                .iter()
                .chain(&outcome.remarks)
                .map(|note| self.masked_line(note))
                .collect(),
            remarks: outcome
                .remarks
                .iter()
                .map(|note| self.masked_line(note))
                .collect(),
            unreturned: outcome.unreturned.clone(),
            requests: self.tested.requests,
            ..ResourceReport::default()
        };
        for entry in self.tested.optional_lines.iter().map(Entry::from) {
            let note = format!("consider {}  # {}", entry.line, entry.evidence);
            report.notes.push(note.clone());
            report.remarks.push(note);
            report.optional_lines.push(entry);
        }
        if self.context.effort.is_quick {
            return self.of_quick_run(report);
        }
        let mut cells = Vec::from_iter(&outcome.cells);
        cells.order_by_key(|(_, cell)| !cell.is_open());
        for (key, cell) in cells {
            let is_unseen = cell.reason().is_some()
                && outcome.unreturned.contains(&key.1)
                && key.0 == Step::Import;
            let Some(reason) = cell.reason().filter(|_| cell.is_open() || is_unseen) else {
                continue;
            };
            match attribute_of(key) {
                Some(path) => drop(
                    report
                        .unverified
                        .entry(path.to_owned())
                        .or_insert(self.presenter().without_markers(reason)),
                ),
                None => drop(report.waived.insert(key.0, self.masked_line(reason))),
            }
        }

        report.unverified.extend(
            outcome
                .lacking
                .iter()
                .map(|name| (name.clone(), NO_ARGUMENT.to_owned())),
        );
        report.skipped = self
            .why_inconclusive(outcome, &report)
            .filter(|_| !outcome.has_failures());
        let is_unchanged_singleton = self.tested.is_singleton
            && outcome.is_finished
            && outcome.is_proven(Step::Plan, "")
            && !outcome.has_failures()
            && !self.has_changed(&report)
            && self
                .tested
                .accepted
                .iter()
                .all(|(step, _)| *step != Step::Update);
        if is_unchanged_singleton {
            report.waived.insert(Step::Update, NO_UPDATE.to_owned());
        }
        report.verdict = match () {
            () if outcome.has_failures() => Status::Failed,
            () if is_unchanged_singleton => Status::Incomplete,
            () if report.skipped.is_some() => Status::Skipped,
            () if outcome.cells.values().any(Cell::is_open) => Status::Incomplete,
            () => Status::Passed,
        };
        report
    }

    /// A quick run passes nothing, and does not list what it never meant to try.
    fn of_quick_run(&self, mut report: ResourceReport) -> ResourceReport {
        let outcome = &self.tested.outcome;
        report.quick = true;
        report
            .steps
            .retain(|_, verdict| !matches!(verdict, Verdict::NotApplicable(_)));
        for check in report.arguments.values_mut().flat_map(BTreeMap::values_mut) {
            if let Check::NotTried(reason) = check {
                "`--quick` does not test it".clone_into(reason);
            }
        }
        if report
            .problems()
            .any(|(_, problem)| problem.fault == Fault::Gen)
        {
            report
                .notes
                .push("a run without `--quick` tests more, and may find a mapping fix".to_owned());
        }
        if outcome.has_failures() {
            report.verdict = Status::Failed;
        } else if !outcome.is_finished || !self.has_run(&report, Step::Plan) {
            report.skipped = self.why_inconclusive(outcome, &report);
        } else {
            report.verdict = Status::Incomplete;
        }
        report
    }

    /// The results by argument and check.
    fn arguments(&self) -> BTreeMap<String, BTreeMap<Step, Check>> {
        let mut all = BTreeMap::<String, BTreeMap<Step, Check>>::new();
        for (key, cell) in &self.tested.outcome.cells {
            let Some(path) = attribute_of(key) else {
                continue;
            };
            let reason = self.masked_line(cell.reason().unwrap_or_default());
            let check = match cell {
                _ if self.tested.accepted.contains(key) => Check::Accepted(reason),
                Cell::Proven => Check::Proven,
                Cell::Failed(failure) => Check::Failed(failure.cause.to_string()),
                Cell::Limited(_) | Cell::NotTried(_) => Check::NotTried(reason),
                Cell::NotApplicable(_) => Check::NotApplicable(reason),
            };
            let checks = all.entry(path.to_owned()).or_default();
            checks.insert(key.0.check(), check);
        }
        all
    }

    /// Why a test in which nothing failed has proved too little to pass.
    fn why_inconclusive(&self, outcome: &Outcome, report: &ResourceReport) -> Option<String> {
        let resource = self.fixer.analysis.model.resources.get(self.type_name);
        let is_updatable = |path: &String| {
            let root = resource.and_then(|one| one.attributes.get(body::root(path)));
            outcome.cell(Step::Update, path).is_some_and(Cell::is_open)
                && root.is_none_or(|one| !one.replaces)
        };
        let reason = match () {
            () if !outcome.is_finished => STOPPED,
            () if !self.has_run(report, Step::Plan) => {
                "no operation reads the object, so nothing shows that the server stored it; set `read` in the mapping"
            }
            () if !self.has_changed(report) && report.unverified.keys().any(is_updatable) => {
                NO_UPDATE
            }
            () => return None,
        };
        Some(reason.to_owned())
    }

    fn has_run(&self, report: &ResourceReport, step: Step) -> bool {
        matches!(report.steps.get(&step), Some(Verdict::Passed))
            || self.waiver_reason(step).is_some()
    }

    fn has_changed(&self, report: &ResourceReport) -> bool {
        [Step::Update, Step::Rename, Step::Reference]
            .into_iter()
            .any(|step| self.has_run(report, step))
    }

    fn waiver_reason(&self, step: Step) -> Option<&str> {
        let overrides = &self.context.options.overrides["resources"][self.type_name];
        overrides["not_applicable"][step.to_string()].as_str()
    }

    /// `None` if the step was not reached.
    fn verdict(&self, step: Step) -> Option<Verdict> {
        let outcome = &self.tested.outcome;
        let own = outcome
            .cells
            .iter()
            .filter(|(key, _)| outcome.reported_step(key) == step);
        let problems = own.clone().filter_map(|(key, cell)| match cell {
            Cell::Failed(failure) => Some(self.problem(key, failure)),
            _ => None,
        });
        let problems = Vec::from_iter(problems);
        // An update that no read shows has still been accepted.
        let has_run = |(key, cell): (&Key, &Cell)| {
            cell.reason().is_none() || key.0 == Step::Update && outcome.unreturned.contains(&key.1)
        };
        let reason = || {
            let first = own.clone().min_by_key(|(_, cell)| !cell.is_open());
            self.waiver_reason(step)
                .or(first.and_then(|(_, cell)| cell.reason()))
        };
        Some(match () {
            () if !problems.is_empty() => Verdict::Failed(problems),
            () if own.clone().any(has_run) => Verdict::Passed,
            () if !outcome.is_finished => return None,
            () => {
                Verdict::NotApplicable(self.masked_line(
                    reason().unwrap_or("the resource has nothing to test in this step"),
                ))
            }
        })
    }

    /// Turns a failure into a report entry: who is at fault, the masked evidence, and the lines that were tried.
    fn problem(&self, key: &Key, failure: &Failure) -> Problem {
        let step = key.0;
        let suggestion = self.tested.remedies.get(key).map_or(&[][..], Vec::as_slice);
        let status = failure.rejection().map_or(0, |one| one.status);
        let fault = match (failure.cause, status) {
            _ if !suggestion.is_empty() => Fault::Document,
            (Cause::Parent, _) => Fault::Parent,
            (_, 401..=403 | 429) | (Cause::Timeout, _) => Fault::Server,
            (Cause::InvalidConfiguration, _) => Fault::Values,
            // The provider has sent the rejected request of its own accord.
            (Cause::ProviderWarning, 400..500) => Fault::Gen,
            (_, 400 | 404 | 409 | 422) if step == Step::Create => Fault::Values,
            // The guard has refused the create.
            (Cause::ProviderError, _)
                if step == Step::Create && !failure.traffic.iter().any(|one| one.is_write()) =>
            {
                Fault::Values
            }
            (_, 400 | 409 | 422) if step == Step::Update => Fault::Values,
            (_, 404 | 405 | 501) => Fault::Document,
            (_, 500..) => Fault::Server,
            _ if failure.failed_write().is_some() => Fault::Server,
            _ => Fault::Gen,
        };
        // Some servers respond to an invalid create with a 500.
        let may_be_invalid = step == Step::Create && status >= 500 && fault != Fault::Parent;
        let wants_value = fault == Fault::Values || may_be_invalid;
        let tried = self
            .tested
            .tried
            .iter()
            .filter(|one| suggestion.is_empty() && one.is_about(key));
        let tried = tried.map(|one| Entry {
            line: one.line.clone(),
            evidence: one.result.clone(),
            is_action: false,
            changes_usage: false,
        });
        Problem {
            fault,
            blamed: self.blamed(failure),
            suggestion: suggestion.iter().map(Entry::from).collect(),
            tried: tried.collect(),
            r#override: (wants_value && suggestion.is_empty())
                .then(|| self.override_for(step, failure)),
            ..self.presenter().problem(failure)
        }
    }

    fn presenter(&self) -> Presenter<'_> {
        Presenter {
            server: &self.context.server,
        }
    }

    fn masked_line(&self, text: &str) -> String {
        self.presenter().masked_line(text)
    }

    pub(super) fn blamed(&self, failure: &Failure) -> Option<String> {
        let error = &failure.rejection()?.body;
        let test_plan = self
            .context
            .planner(&self.fixer.analysis)
            .test_plan(self.type_name)?;
        match named_arguments(&test_plan, error)[..] {
            [(name, _)] => Some(name.clone()),
            _ => None,
        }
    }

    /// The entry to fill in in the overrides file. It names the arguments that the server's error names, or the object's
    /// name if the create was not sent for another reason than a value of another object.
    fn override_for(&self, step: Step, failure: &Failure) -> String {
        if let Some(path) = failure.colliding.first() {
            let rule = rule_line(self.fixer.analysis.short(self.type_name), path, SHARED);
            return format!("rules: [{rule}]");
        }
        let planner = self.context.planner(&self.fixer.analysis);
        let mentioned = planner.test_plan(self.type_name).and_then(|test_plan| {
            let error = match (failure.rejection(), failure.cause) {
                (Some(rejection), _) => rejection.body.clone(),
                (None, Cause::ProviderError) if test_plan.name.is_some() => {
                    return Some(Vec::from_iter(test_plan.name));
                }
                (None, _) => failure.message.as_str().into(),
            };
            let named = named_arguments(&test_plan, &error)
                .into_iter()
                .map(|(name, _)| name);
            let named = Vec::from_iter(named.cloned());
            let mut members = arguments(&test_plan.resource.attributes, 1)
                .into_iter()
                .filter(|(path, one)| {
                    !body::get(&failure.config, path).is_null()
                        && body::words(&body::texts(&error).into())
                            .contains(&body::normalised(&one.request_property()))
                });
            Some(named)
                .filter(|all| !all.is_empty())
                .or_else(|| Some(vec![members.next()?.0]))
        });
        let own = Some(body::root(&failure.attribute)).filter(|name| !name.is_empty());
        let key = if step == Step::Create {
            "create"
        } else {
            "update"
        };
        let mut names = mentioned
            .filter(|_| step == Step::Create || own.is_none())
            .unwrap_or_default();
        if names.is_empty() || own.is_some_and(|own| names.iter().all(|one| one != own)) {
            names = vec![own.unwrap_or("ARGUMENT").to_owned()];
        }
        let values = Vec::from_iter(names.iter().map(|name| format!("{name}: VALUE"))).join(", ");
        format!("resources: {{{}: {{{key}: {{{values}}}}}}}", self.type_name)
    }
}
