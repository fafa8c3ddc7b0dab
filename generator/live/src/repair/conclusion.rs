//! Writes the lines that have been tried, or attaches them to the failures that they repair.

use super::candidates::is_about;
use super::{Attempt, Kind, Line, Repair};
use crate::derive::{self, Fix};
use crate::draft::Addition;
use crate::lifecycle::Scope;
use crate::log::Observed;
use crate::outcome::{Cause, Cell, Failure, Key, Outcome, Step, attribute_of};
use std::collections::BTreeMap;

pub struct Tested {
    /// With the mapping as it is now.
    pub outcome: Outcome,
    /// The lines that repair a failed cell, and that were not written.
    pub remedies: BTreeMap<Key, Vec<Addition>>,
    /// The lines that have not helped.
    pub tried: Vec<Tried>,
    /// The operations near the resource that it does not use.
    pub unused: Vec<String>,
    pub requests: u32,
}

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
    /// With its proof in the evidence.
    fn proven(&self) -> Fix {
        let mut fix = self.fix.clone();
        if let Some(proof) = self.proof.as_ref().filter(|one| !one.is_empty()) {
            fix.evidence += &format!("; without it, {proof}");
        }
        fix
    }
}

/// What has happened in a cell, without any value of the run.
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

/// Why a line is not kept although `with` it some cells may be better than `without`, so that a person can weigh that.
pub(super) fn describe_loss(loss: String, with: &Outcome, without: &Outcome) -> String {
    match with.gains(without).len() {
        0 => loss,
        1 => format!("1 check was better, but {loss}"),
        count => format!("{count} checks were better, but {loss}"),
    }
}

impl Repair<'_, '_> {
    pub(super) async fn conclude(mut self) -> Tested {
        self.check_routes().await;
        let best = self.best.clone();
        let may_write = self.fixer.borrow().may_write();
        let is_written = |line: &Line| {
            may_write
                && line.kind != Kind::Advice
                && self.fixer.borrow().is_open(self.type_name, &line.fix)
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
        let fixes = Vec::from_iter(lines.map(Line::proven));
        self.context
            .note(self.type_name, || Observed::written(&fixes));
        self.fixer.borrow_mut().accept(self.type_name, &fixes);
        let mut outcome = self.best.outcome.clone();
        let remedies = self.remedies(&best, &mut outcome);
        self.doubt_replacements(&mut outcome);
        self.doubt_missing_delete(&mut outcome);
        let analysis = &self.best.analysis;
        if let Some(test_plan) = self
            .context
            .options
            .planner(analysis)
            .test_plan(self.type_name)
        {
            outcome
                .notes
                .extend(derive::note_on_refresh(&self.table, analysis, &test_plan));
        }
        if outcome.has_failures() && remedies.is_empty() {
            outcome.notes.append(&mut self.notes);
        }
        Tested {
            outcome,
            remedies,
            unused: self.unused_calls(),
            tried: self.tried,
            requests: self.context.server.own_requests(),
        }
    }

    /// The lines of a search were not left out, so the provider must find and delete its objects with them.
    async fn check_routes(&mut self) {
        let outcome = &self.best.outcome;
        if self.baseline.is_some() || self.best.lines.is_empty() || self.is_stopped() {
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

    /// The lines of `best` that were not written, by the cells that they repair. Such a cell is a failure.
    fn remedies(&self, best: &Attempt, outcome: &mut Outcome) -> BTreeMap<Key, Vec<Addition>> {
        let is_written = |line: &Line| self.best.lines.iter().any(|one| one.fix == line.fix);
        let mut lines = Vec::from_iter(
            best.lines
                .iter()
                .filter(|one| !is_written(one) && one.kind != Kind::Optimisation),
        );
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
                let failure = shortfall(&key, &outcome.cells[&key]);
                outcome.record(key.0, &key.1, Cell::Failed(failure));
            }
            let own = lines.iter().copied().filter(|one| is_about(&one.fix, &key));
            remedies.insert(key.clone(), own.collect());
        }
        // These repair what the failures have hidden.
        lines.retain(|line| !remedies.values().flatten().any(|one| one.fix == line.fix));
        let located = |line: &&Line| self.fixer.borrow().located(self.type_name, &line.proven());
        match remedies.values_mut().next() {
            Some(first) => first.extend(lines),
            None => outcome
                .notes
                .extend(lines.iter().flat_map(located).map(|one| {
                    format!(
                        "this line was tried, and is better: {}: {}",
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

/// The failure for a cell that did not fail, but that a line has proven.
fn shortfall((step, path): &Key, cell: &Cell) -> Box<Failure> {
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
            format!("a change of `{path}` replaces the object, although an update stores it"),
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
