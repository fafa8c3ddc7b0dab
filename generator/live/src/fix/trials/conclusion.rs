//! Ends the live test of one resource: writes the mapping lines that have helped, or attaches them as suggestions to
//! the failed checks (*cells*) that they repair.

use super::{Attempt, Kind, Line, Repair};
use crate::body;
use crate::draft::Addition;
use crate::fix::derive::{self, Fix};
use crate::lifecycle::Scope;
use crate::log::Observed;
use crate::outcome::{Cause, Cell, Failure, Key, Outcome, Step, attribute_of};
use crate::table::Table;
use gen_model::model::Fact;
use std::collections::BTreeMap;

/// The result for one resource.
pub struct Tested {
    /// With the mapping as it is now.
    pub outcome: Outcome,
    /// The checks that the overrides accept or skip. Their cells do not apply, for the user's reason.
    pub accepted: Vec<Key>,
    /// Whether it is a singleton with arguments of its own, which only an update can prove.
    pub is_singleton: bool,
    /// The lines that repair a failed cell, and that were not written.
    pub remedies: BTreeMap<Key, Vec<Addition>>,
    /// Lines that no check needs, for the user to decide on.
    pub optional_lines: Vec<Addition>,
    /// The lines that have not helped.
    pub tried: Vec<Tried>,
    /// The operations near the resource that it does not use.
    pub unused: Vec<String>,
    pub requests: u32,
    /// The results of the last experiment.
    pub table: Table,
}

/// A line that did not help, and what happened with it.
pub struct Tried {
    pub(super) fix: Fix,
    pub line: String,
    pub result: String,
}

impl Tried {
    pub fn is_about(&self, key: &Key) -> bool {
        is_about(&self.fix, key)
    }
}

impl Line {
    /// The fix as a suggestion, with the failure that occurred without it added to the evidence.
    fn proven(&self) -> Fix {
        let mut fix = self.fix.clone();
        if let Some(proof) = self.proof.as_ref().filter(|one| !one.is_empty()) {
            fix.evidence += &format!("; without it, {proof}");
        }
        fix
    }
}

/// Describes the result of a cell, without any value of the run.
pub(super) fn describe(outcome: &Outcome, key: &Key) -> String {
    let step = outcome.reported_step(key);
    let check = match attribute_of(key) {
        Some(path) => format!("the {step} check of `{path}`"),
        None => format!("the {step} check"),
    };
    match outcome.cells.get(key) {
        Some(Cell::Failed(failure)) => format!("{check} failed ({})", failure.cause),
        Some(Cell::NotApplicable(reason)) => format!("{check} did not apply: {reason}"),
        _ => format!("{check} was not proven"),
    }
}

/// Adds to `loss`, the reason for dropping a line, how many cells were better with it, for a person to weigh.
pub(super) fn describe_loss(loss: String, with: &Outcome, without: &Outcome) -> String {
    match with.gains(without).len() {
        0 => loss,
        1 => format!("it fixed 1 check, but {loss}"),
        count => format!("it fixed {count} checks, but {loss}"),
    }
}

impl Repair<'_, '_> {
    /// Hands the writable lines of the best attempt to the fixer, and builds the resource's result. If some lines
    /// cannot be written, it reruns the lifecycle without them, so that the result describes the mapping as it is.
    pub(super) async fn conclude(mut self) -> Tested {
        self.check_observed().await;
        self.check_routes().await;
        let best = self.best.clone();
        let may_write = self.fixer.borrow().may_write();
        // An update that was advised to leave an argument out is no evidence that the server cannot change it.
        let narrows_update = |one: &Line| {
            one.kind == Kind::Advice
                && one.fix.forces_replacement()
                && one.fix.attribute_path().is_none()
        };
        let is_narrowed = best.lines.iter().any(narrows_update);
        let is_written = |line: &Line| {
            may_write
                && !(line.fix.forces_replacement() && (is_narrowed || self.is_updatable(&line.fix)))
                && line.kind != Kind::Advice
                && self.fixer.borrow().can_add(self.type_name, &line.fix)
        };
        let (written, others): (Vec<_>, Vec<_>) = best.lines.iter().cloned().partition(is_written);
        if !others.is_empty() {
            let lines = written
                .into_iter()
                .map(|line| Line::new(line.fix, line.kind));
            self.fall_back_to(lines.collect()).await;
        }
        // A run that has stopped may not have tried them.
        let lines = self.best.lines.iter().filter(|one| {
            !self.is_stopped() || one.proof.as_ref().is_some_and(|proof| !proof.is_empty())
        });
        let fixes = Vec::from_iter(lines.map(|line| line.fix.clone()));
        self.context
            .add_to_log(self.type_name, || Observed::written(&fixes));
        let optional_lines = self.optional_lines();
        self.fixer.borrow_mut().accept(self.type_name, &fixes);
        let mut outcome = self.best.outcome.clone();
        let mut remedies = self.remedies(&best, &mut outcome);
        self.report_unwritten(&mut outcome, &mut remedies);
        self.flag_unproven_replacements(&mut outcome);
        self.flag_missing_delete(&mut outcome);
        let analysis = &self.best.analysis;
        if let Some(test_plan) = self.test_plan() {
            let notes = match Fact::RefreshesFromList.is_among(&test_plan.resource.reasons) {
                true => &mut outcome.notes,
                false => &mut outcome.remarks,
            };
            notes.extend(derive::note_on_refresh(&self.table, analysis, &test_plan));
        }
        if outcome.has_failures() && remedies.is_empty() {
            outcome.notes.append(&mut self.notes);
        }
        Tested {
            accepted: self.accept_stated(&mut outcome),
            is_singleton: self
                .test_plan()
                .is_some_and(|one| one.is_singleton() && !crate::plan::candidates(&one).is_empty()),
            outcome,
            remedies,
            optional_lines,
            unused: self.unused_calls(),
            tried: self.tried,
            table: self.table,
            requests: self.context.server.own_requests(),
        }
    }

    /// Whether the record has proven the argument's update, or the user accepts that it fails. Either way the server may
    /// be at fault, so only the user may decide on a replacement.
    fn is_updatable(&self, fix: &Fix) -> bool {
        let rules = self.test_plan().map(|one| one.rules).unwrap_or_default();
        let accepted = rules
            .iter()
            .filter(|(_, rule)| rule.accept.contains_key(&Step::Update.to_string()));
        let recorded = self.context.recorded.get(self.type_name);
        let mut paths = accepted
            .map(|(path, _)| path)
            .chain(recorded.into_iter().flat_map(|one| one.proven.keys()));
        fix.attribute_path()
            .is_some_and(|own| paths.any(|path| body::is_related(own, path)))
    }

    /// Closes the cells that a rule of the overrides accepts or skips, and returns them. A skip hides no failure.
    pub(super) fn accept_stated(&self, outcome: &mut Outcome) -> Vec<Key> {
        let rules = self.test_plan().map(|one| one.rules).unwrap_or_default();
        let accept = |(key, cell): (&Key, &mut Cell)| {
            let path =
                attribute_of(key).filter(|_| cell.is_open() || matches!(cell, Cell::Failed(_)))?;
            let mut own = body::parents(path)
                .chain([path])
                .filter_map(|one| rules.get(one));
            let reason = own.find_map(|rule| {
                let skip = rule.skip.as_ref().filter(|_| cell.is_open());
                rule.accept.get(&key.0.check().to_string()).or(skip)
            })?;
            *cell = Cell::not_applicable(reason);
            Some(key.clone())
        };
        outcome.cells.iter_mut().filter_map(accept).collect()
    }

    /// Drops a search's lines, which had no trial, unless the provider finds and deletes its objects with them.
    async fn check_routes(&mut self) {
        let is_structural = |line: &Line| line.fix.attribute_path().is_none();
        let outcome = &self.best.outcome;
        if self.baseline.is_some()
            || !self.best.lines.iter().any(is_structural)
            || self.is_stopped()
        {
            return;
        }
        let lost = outcome
            .failures()
            .find(|((step, path), failure)| match step {
                Step::Create => path.is_empty() && !outcome.is_finished,
                Step::Destroy => matches!(failure.cause, Cause::NotDestroyed | Cause::Rejected),
                _ => false,
            });
        match lost.map(|(key, _)| describe(outcome, key)) {
            Some(result) => {
                for line in self.best.lines.clone() {
                    self.discard(&line, result.clone());
                }
                self.fall_back_to(Vec::new()).await
            }
            None if outcome.has_failed(Step::Disappears, "") => self.prune(true).await,
            None => {}
        }
    }

    /// Makes a lifecycle with only `lines` the best attempt, or the baseline if that cannot run.
    async fn fall_back_to(&mut self, lines: Vec<Line>) {
        match self.attempt(lines, Scope::Whole, "").await {
            Some(attempt) => self.best = attempt,
            None => {
                self.best.lines.clear();
                self.best = self.baseline.clone().unwrap_or(self.best.clone());
            }
        }
        self.prune(false).await
    }

    /// Groups the unwritten lines of `best` by the cells that they repair, and marks those cells as failed.
    fn remedies(&self, best: &Attempt, outcome: &mut Outcome) -> BTreeMap<Key, Vec<Addition>> {
        let is_written = |line: &Line| self.best.lines.iter().any(|one| one.fix == line.fix);
        let mut lines = Vec::from_iter(best.lines.iter().filter(|one| !is_written(one)));
        let mut gains = Vec::from_iter(best.outcome.gains(outcome).into_iter().cloned());
        gains.retain(|_| !lines.is_empty() && !self.is_stopped());
        // An untried cell may only follow from another fault.
        let order = |key: &Key| match outcome.cells[key] {
            Cell::Failed(_) => 0,
            Cell::NotTried(_) => 2,
            _ => 1,
        };
        gains.sort_by_key(order);
        let mut remedies = BTreeMap::<Key, Vec<&Line>>::new();
        for key in gains {
            let is_explained = remedies
                .keys()
                .any(|other| other.1 == key.1 && !key.1.is_empty())
                || matches!(outcome.cells[&key], Cell::NotTried(_)) && !remedies.is_empty();
            if !outcome.has_failed(key.0, &key.1) {
                if is_explained
                    || !best.outcome.is_proven(key.0, &key.1)
                    || matches!(key.0, Step::List | Step::DataSource | Step::Disappears)
                {
                    continue;
                }
                let failure = failure_for(&key, &outcome.cells[&key]);
                outcome.record(key.0, &key.1, Cell::Failed(failure));
            }
            let own = lines.iter().copied().filter(|one| is_about(&one.fix, &key));
            remedies.insert(key.clone(), own.collect());
        }
        // The remaining lines repair faults that the failures have hidden.
        lines.retain(|line| !remedies.values().flatten().any(|one| one.fix == line.fix));
        let located = |line: &&Line| {
            self.fixer
                .borrow()
                .additions_for(self.type_name, &line.proven())
        };
        match remedies.values_mut().next() {
            Some(first) => first.extend(lines),
            None => outcome
                .notes
                .extend(lines.iter().flat_map(located).map(|one| {
                    format!(
                        "more checks pass with this mapping line: {}: {}",
                        one.suggestion(),
                        one.evidence
                    )
                })),
        }
        let all = remedies.into_iter();
        all.map(|(key, lines)| (key, lines.iter().flat_map(located).collect()))
            .collect()
    }
}

/// Builds a failure for a cell that did not fail, but that is proven only with a further line.
fn failure_for((step, path): &Key, cell: &Cell) -> Box<Failure> {
    let reason = cell.reason().unwrap_or_default();
    match (cell, step) {
        (Cell::Limited(failure), _) => {
            let message = format!("`{path}`: {reason}");
            Box::new(Failure {
                message,
                ..*failure.clone()
            })
        }
        (Cell::NotApplicable(_), Step::Update) => Failure::new(
            Cause::Replaced,
            format!("a change of `{path}` forces replacement, although an update stores it"),
        )
        .of(path),
        (_, Step::Destroy) => Failure::new(
            Cause::NotDestroyed,
            "a destroy leaves the object, although an operation deletes it",
        ),
        _ if path.is_empty() => Failure::new(Cause::NotRead, reason),
        _ => Failure::new(
            Cause::NotStored,
            format!("`{path}` could not be checked: {reason}"),
        )
        .of(path),
    }
}

/// Whether the line may concern the cell.
pub(super) fn is_about(fix: &Fix, key: &Key) -> bool {
    match (fix.attribute_path(), attribute_of(key)) {
        (Some(own), Some(path)) => body::is_related(own, path),
        (Some(_), None) => matches!(key.0, Step::Create | Step::Plan | Step::Import),
        (None, Some(_)) => !fix.is_about_finding(),
        (None, None) => true,
    }
}
