//! The order of one resource's live test.
//!
//! ```text
//! one create and destroy, and the screening; a resource without a fault ends here    (see `screening`)
//! search, if its inferred operations are missing or seem wrong
//! experiment, then the *baseline*: the lifecycle of the user's mapping
//! search and experiment, if the outcome suggests wrong operations
//! up to three rounds: try the derived lines, then the candidates;
//!                     experiment again if failures remain that it may now explain
//! try the lines that save retries
//! ```
//!
//! *Derived* lines follow from the experiment's observations, and are tried together. *Candidates* may fix a check that
//! is still not proven, and are tried one at a time.
//!
//! `--quick` shortens each lifecycle, and `--explore` skips the screening. The order is the same.
//!
//! The *record* is the saved result of an earlier run. The experiment skips the arguments that it has proven.

use super::ResourceTest;
use super::screening::changeable_arguments;
use crate::outcome::{Cause, Cell, Outcome, Recorded, Step};

/// How often the experiment is run. A line for the whole object may let it see more.
const MOST_ROUNDS: usize = 3;

/// What follows the first steps of a test.
#[derive(PartialEq)]
pub(super) enum Next {
    TryLines,
    /// No line is needed, or none can help.
    Conclude,
}

impl ResourceTest<'_, '_> {
    /// Measures the resource and tries proposed lines, and leaves the best trial in `self.best`.
    pub(super) async fn improve(&mut self) -> Result<(), String> {
        let effort = &self.context.effort;
        let screens = !self.best.has_run() && !self.lacks_operations() && !effort.explores;
        if screens && self.screen().await? == Next::Conclude
            || self.best.has_run() && self.is_blocked()
        {
            self.baseline = Some(self.best.clone());
            return Ok(());
        }
        let searches_first = self.searches_first();
        if !effort.is_quick {
            self.best.outcome = Outcome::default();
        }
        if searches_first && self.search().await? {
            // The search has added lines, so the results so far are for other operations.
            self.recorded = Recorded::default();
        }
        if self.begin().await? == Next::Conclude {
            return Ok(());
        }
        let searches_now = !searches_first && self.may_lack_operations();
        if searches_now && self.search().await? {
            self.run_experiment().await?;
        }
        self.try_lines_in_rounds().await?;
        self.try_ending_adaptations().await;
        Ok(())
    }

    async fn try_lines_in_rounds(&mut self) -> Result<(), String> {
        for round in 1..=MOST_ROUNDS {
            self.try_derived().await?;
            let has_object_line_helped = self.try_candidates().await;
            let needs_new_experiment = has_object_line_helped && self.best.outcome.has_failures()
                || self.has_unsettled_failure();
            if !needs_new_experiment || round == MOST_ROUNDS {
                break;
            }
            self.unsettle();
            self.run_experiment().await?;
        }
        Ok(())
    }

    /// Runs the experiment, and then the baseline, unless that is unsafe or not needed yet.
    async fn begin(&mut self) -> Result<Next, String> {
        let has_search_lines = !self.best.lines.is_empty();
        if self.context.effort.is_quick && !self.best.has_run() {
            self.settled = self
                .test_plan()
                .map(changeable_arguments)
                .unwrap_or_default();
            // The search's `find` picks the object by one value, and only an experiment shows which others it needs.
            if !self.has_new_find() && self.screen().await? == Next::Conclude {
                return Ok(Next::Conclude);
            }
        }
        self.run_experiment().await?;
        // The baseline would lack the search's lines, and so could lose objects.
        if has_search_lines || self.baseline.is_some() {
            return Ok(Next::TryLines);
        }
        // With no earlier proof to confirm, the first lifecycle can already have the derived lines. The module
        // `derived` then runs one without them only after a failure.
        if self.fixer.borrow().may_write()
            && self.recorded.checks.is_empty()
            && self.derives_only_argument_lines()
        {
            return Ok(Next::TryLines);
        }
        self.run_baseline().await?;
        if self.may_improve() && !self.passes_as_recorded() {
            Ok(Next::TryLines)
        } else {
            Ok(Next::Conclude)
        }
    }

    /// Tests the user's own mapping. If a recorded proof is lost, it starts again and measures every argument.
    async fn run_baseline(&mut self) -> Result<(), String> {
        loop {
            let outcome = self.complete_screening().await?;
            if self.recorded.is_confirmed_by(&outcome) || self.is_stopped() {
                self.best.outcome = outcome;
                self.baseline = Some(self.best.clone());
                return Ok(());
            }
            // Any outcome confirms an empty record, so the second pass is the last.
            self.recorded = Recorded::default();
            self.settled.clear();
            self.run_experiment().await?;
        }
    }

    /// Whether a run without `--fix` has no reason to try a line: the resource has passed before, and again has no failed
    /// or untried check.
    fn passes_as_recorded(&self) -> bool {
        // The results as the report would have them.
        let mut outcome = self.best.outcome.clone();
        self.flag_unproven_replacements(&mut outcome);
        self.apply_overrides(&mut outcome);
        self.recorded.has_passed
            && !self.fixer.borrow().may_write()
            && !outcome.has_failures()
            && !outcome.cells.values().any(Cell::is_open)
    }

    /// Whether lines can be tried, and may help. None does if the test has no valid values, or cannot create a parent.
    pub(super) fn may_improve(&self) -> bool {
        let mut failures = self.best.outcome.failures();
        let lacks_values = failures.any(|(key, failure)| {
            *key == (Step::Create, String::new()) && failure.cause == Cause::InvalidConfiguration
        });
        !lacks_values && !self.is_blocked() && !self.is_stopped() && self.fixer.borrow().can_draft()
    }

    /// Whether an object that the resource needs could not be created.
    fn is_blocked(&self) -> bool {
        let create = self.best.outcome.cell(Step::Create, "");
        matches!(create, Some(Cell::Failed(failure)) if failure.cause == Cause::Parent)
    }
}
