//! The order of one resource's live test.
//!
//! ```text
//! search, if a lifecycle could lose objects without it
//! experiment, then the lifecycle of the user's mapping    (`--quick`: the lifecycle first)
//! search and experiment, if the outcome suggests wrong operations
//! up to three rounds: try the derived lines, then the candidates;
//!                     experiment again if a line for the whole object has helped and failures remain
//! try the lines that save retries
//! ```
//!
//! The *record* is the saved result of an earlier run. The experiment skips the arguments that it has proven.

use super::ResourceTest;
use crate::body;
use crate::lifecycle::Scope;
use crate::outcome::{Cause, Cell, Recorded, Step};
use crate::plan::candidates;

/// How often the experiment is run. A line for the whole object may let it see more.
const MOST_ROUNDS: usize = 3;
/// A quick run skips the experiment once this many objects could not be deleted: one of the search, and one of the
/// lifecycle.
const MOST_STUCK_QUICKLY: usize = 2;

impl ResourceTest<'_, '_> {
    /// Measures the resource and tries proposed lines, and leaves the best trial in `self.best`.
    pub(super) async fn improve(&mut self) -> Result<(), String> {
        let searches_first = self.searches_first();
        if searches_first && self.search().await? {
            // The record's results are for other operations.
            self.recorded = Recorded::default();
        }
        self.release_children_early().await;
        let needs_lines = match self.context.effort.is_quick {
            true => self.begin_quickly().await?,
            false => self.begin(searches_first).await?,
        };
        if !needs_lines {
            return Ok(());
        }
        if !searches_first && self.may_lack_operations() && self.search().await? {
            self.run_experiment().await?;
        }
        for round in 1..=MOST_ROUNDS {
            self.try_derived().await?;
            let is_restructured = self.try_candidates().await;
            self.release_children(&self.best.outcome);
            if !is_restructured || !self.best.outcome.has_failures() || round == MOST_ROUNDS {
                break;
            }
            self.run_experiment().await?;
        }
        self.try_ending_adaptations().await;
        Ok(())
    }

    /// Runs the experiment, and the lifecycle of the user's own mapping if that is needed. Returns whether to try lines.
    async fn begin(&mut self, is_searched: bool) -> Result<bool, String> {
        let has_search_lines = !self.best.lines.is_empty();
        self.run_experiment().await?;
        // A lifecycle of the user's mapping, which lacks those lines, could lose objects.
        if has_search_lines {
            return Ok(true);
        }
        // In a resource's first test, the first lifecycle can already have the derived lines.
        let is_first_test = is_searched && self.recorded.checks.is_empty();
        if is_first_test && self.derives_only_argument_lines() {
            return Ok(true);
        }
        self.run_baseline().await?;
        Ok(self.may_improve() && !self.passes_as_recorded())
    }

    /// Runs the smallest lifecycle, and only after a failure an experiment with the arguments that it had. Returns whether
    /// to try lines.
    async fn begin_quickly(&mut self) -> Result<bool, String> {
        // The search's `find` picks the object from the list by one value. Only the experiment shows which others it needs.
        if self.has_new_find() {
            self.experiment_with_failed().await?;
        }
        self.best.outcome = self
            .run_lifecycle(&self.best.analysis, Scope::Whole)
            .await?;
        if self.best.lines.is_empty() {
            self.baseline = Some(self.best.clone());
        }
        self.release_children(&self.best.outcome);
        let mut outcome = self.best.outcome.clone();
        self.apply_overrides(&mut outcome);
        if !outcome.has_failures() || !self.may_improve() {
            return Ok(false);
        }
        // If objects cannot be deleted, the experiment would only leave more of them.
        if self.context.stuck_count(self.type_name) < MOST_STUCK_QUICKLY {
            self.experiment_with_failed().await?;
        }
        Ok(true)
    }

    /// Runs an experiment that changes only the arguments whose checks have failed.
    async fn experiment_with_failed(&mut self) -> Result<(), String> {
        if let Some(test_plan) = self.test_plan() {
            let mut skipped = candidates(&test_plan);
            skipped.extend(test_plan.references.into_keys().chain(test_plan.name));
            skipped.retain(|path| !self.has_failure_of(path));
            // The experiment skips the arguments that the record has proven, so these are passed off as such.
            self.recorded.proven = skipped.into_iter().map(|path| (path, Vec::new())).collect();
        }
        self.run_experiment().await
    }

    /// Whether a check of the argument has failed, or the failure of another check names it.
    fn has_failure_of(&self, path: &str) -> bool {
        let is_argument = |failed: &str| !failed.is_empty() && body::is_related(failed, path);
        let mut failures = self.best.outcome.failures();
        failures
            .any(|((_, checked), failure)| is_argument(checked) || is_argument(&failure.attribute))
    }

    /// Tests the user's own mapping. If a recorded proof is lost, it starts again and measures every argument.
    async fn run_baseline(&mut self) -> Result<(), String> {
        loop {
            let outcome = self
                .run_lifecycle(&self.best.analysis, Scope::Whole)
                .await?;
            if self.recorded.is_confirmed_by(&outcome) || self.is_stopped() {
                self.best.outcome = outcome;
                self.baseline = Some(self.best.clone());
                self.release_children(&self.best.outcome);
                return Ok(());
            }
            self.recorded = Recorded::default();
            self.run_experiment().await?;
        }
    }

    /// Whether a run without `--fix` has no reason to try a line: the resource has passed before, and again has no failed
    /// or untried check.
    fn passes_as_recorded(&self) -> bool {
        let mut outcome = self.best.outcome.clone();
        self.flag_unproven_replacements(&mut outcome);
        self.apply_overrides(&mut outcome);
        self.recorded.has_passed
            && !self.fixer.borrow().may_write()
            && !outcome.has_failures()
            && !outcome.cells.values().any(Cell::is_open)
    }

    /// Whether lines can be tried, and may help. None does if the test has no valid values, or cannot create a parent.
    fn may_improve(&self) -> bool {
        let mut failures = self.best.outcome.failures();
        let is_blocked = failures.any(|((step, path), failure)| {
            (*step, path.as_str()) == (Step::Create, "")
                && matches!(failure.cause, Cause::Parent | Cause::InvalidConfiguration)
        });
        !is_blocked && !self.is_stopped() && self.fixer.borrow().can_draft()
    }
}
