//! Chooses the checks that the report has as failed, with an unwritten line as their remedy. An *unwritten* line is
//! a mapping line that the test has tried, and that is not written to the mapping.
//!
//! These are the checks that are better with the line. One that has not failed becomes a failure if the line would
//! prove it. For example, a replacement is no fault by itself, but it is one once `update: PUT /pets/{id}` is known to
//! work.

use crate::outcome::{Cause, Cell, Failure, Key, Outcome, Step};

/// The checks that are better in `with_all` than in `outcome`, and that the report should list. Each is then a failure
/// in `outcome`. `with_all` comes from a lifecycle with the unwritten lines, and `outcome` from one without them.
pub(super) fn mark_as_failed(with_all: &Outcome, outcome: &mut Outcome) -> Vec<Key> {
    let mut gains = Vec::from_iter(with_all.gains(outcome).into_iter().cloned());
    // Failures come first and untried checks last, because an untried check may only follow from another fault.
    gains.sort_by_key(|key| match outcome.cells[key] {
        Cell::Failed(_) => 0,
        Cell::NotTried(_) => 2,
        _ => 1,
    });
    let mut reported = Vec::new();
    for key in gains {
        let (step, path) = &key;
        let cell = &outcome.cells[&key];
        if outcome.has_failed(*step, path) {
            reported.push(key);
        } else if is_essential(*step)
            && with_all.is_proven(*step, path)
            && !is_explained(path, cell, &reported)
        {
            let failure = failure_for(&key, cell);
            outcome.record(*step, path, Cell::Failed(failure));
            reported.push(key);
        }
    }
    reported
}

/// A resource is usable without a proof of its list, its data source, or that it notices a deletion by others.
fn is_essential(step: Step) -> bool {
    !matches!(step, Step::List | Step::DataSource | Step::Disappears)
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
        // A limited check has its failure already, which the mapping had excused.
        (Cell::Limited(failure), _) => {
            let message = format!("`{path}`: {reason}");
            Box::new(Failure {
                message,
                ..*failure.clone()
            })
        }
        // An update does not apply where a change forces replacement.
        (Cell::NotApplicable(_), Step::Update) => Failure::new(
            Cause::Replaced,
            format!("a change of `{path}` forces replacement, although an update stores it"),
        )
        .of(path),
        (_, Step::Destroy) => Failure::new(
            Cause::NotDestroyed,
            "a destroy leaves the object, although an operation deletes it",
        ),
        // An empty path stands for the whole object. Any other check of it is reported as a failure to read.
        _ if path.is_empty() => Failure::new(Cause::NotRead, reason),
        _ => Failure::new(
            Cause::NotStored,
            format!("`{path}` could not be checked: {reason}"),
        )
        .of(path),
    }
}
