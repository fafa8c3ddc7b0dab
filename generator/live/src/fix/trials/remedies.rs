//! Attaches the lines that have helped but were not written to the checks that they fix. The report prints these
//! *remedies* below each failure.
//!
//! Without `--fix`, a trial may show that `clear: send_empty` lets the removal of `motto` pass. The report then has that
//! check as failed, with this line as its remedy. A check that has not failed is reported so too if such a line would
//! prove it: a needless replacement, for example, is a fault once an update is known to work.

use super::line::is_about;
use super::{Line, ResourceTest, Trial};
use crate::draft::Addition;
use crate::outcome::{Cause, Cell, Failure, Key, Outcome, Step};
use std::collections::BTreeMap;

impl ResourceTest<'_, '_> {
    /// Groups the unwritten lines of `with_all` by the checks that they fix, and marks those as failed in `outcome`,
    /// which is that of the written lines.
    pub(super) fn remedies(
        &self,
        with_all: &Trial,
        outcome: &mut Outcome,
    ) -> BTreeMap<Key, Vec<Addition>> {
        let mut unwritten = with_all.lines_added_since(&self.best);
        let mut remedies = BTreeMap::<Key, Vec<Line>>::new();
        if !unwritten.is_empty() && !self.is_stopped() {
            for key in checks_to_report(&with_all.outcome, outcome) {
                let related_lines = unwritten.iter().filter(|line| is_about(&line.fix, &key));
                remedies.insert(key.clone(), related_lines.cloned().collect());
            }
        }
        // The remaining lines fix faults that the failures have hidden. They go below the first failure, or into notes
        // if there is none.
        unwritten.retain(|line| {
            !remedies
                .values()
                .flatten()
                .any(|remedy| remedy.fix == line.fix)
        });
        if let Some(first) = remedies.values_mut().next() {
            first.extend(unwritten);
        } else {
            for addition in self.suggestions(&unwritten) {
                outcome.notes.push(format!(
                    "more checks pass with this mapping line: {}: {}",
                    addition.suggestion(),
                    addition.evidence
                ));
            }
        }
        remedies
            .into_iter()
            .map(|(key, lines)| (key, self.suggestions(&lines)))
            .collect()
    }

    fn suggestions(&self, lines: &[Line]) -> Vec<Addition> {
        let fixer = self.fixer.borrow();
        lines
            .iter()
            .flat_map(|line| fixer.additions_for(self.type_name, &line.suggestion()))
            .collect()
    }
}

/// The checks that are better in `with_all`, each of which is then a failure in `outcome`.
fn checks_to_report(with_all: &Outcome, outcome: &mut Outcome) -> Vec<Key> {
    let mut gains = Vec::from_iter(with_all.gains(outcome).into_iter().cloned());
    // Failures come first and untried checks last, because an untried check may only follow from another fault.
    gains.sort_by_key(|key| match outcome.cells[key] {
        Cell::Failed(_) => 0,
        Cell::NotTried(_) => 2,
        _ => 1,
    });
    let mut reported = Vec::new();
    for key in gains {
        let (step, path) = (key.0, &key.1);
        if !outcome.has_failed(step, path) {
            let cell = &outcome.cells[&key];
            let is_optional_step = matches!(step, Step::List | Step::DataSource | Step::Disappears);
            let becomes_failure = !is_optional_step
                && with_all.is_proven(step, path)
                && !is_explained(path, cell, &reported);
            if !becomes_failure {
                continue;
            }
            let failure = failure_for(&key, cell);
            outcome.record(step, path, Cell::Failed(failure));
        }
        reported.push(key);
    }
    reported
}

/// Whether a reported failure accounts for this result: one of the same argument, or any if the check was not tried.
fn is_explained(path: &str, cell: &Cell, reported: &[Key]) -> bool {
    if matches!(cell, Cell::NotTried(_)) {
        return !reported.is_empty();
    }
    !path.is_empty()
        && reported
            .iter()
            .any(|(_, reported_path)| reported_path == path)
}

/// Builds a failure for a check that did not fail, but that is proven only with a further line.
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
