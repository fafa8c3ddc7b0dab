//! Tries the lines that `derive` finds in the experiment's observations.
//!
//! Many work only in combination, such as `update.body: full` with a `default`. So the steps are:
//!
//! 1. Add them all to the best trial. That clears its outcome, so `has_run` is false until step 2.
//! 2. Run a whole lifecycle.
//! 3. Choose a trial without them for comparison, and store it in `before_derived`.
//! 4. Drop the harmful lines, and those that cannot show that they are needed.
//!
//! The *baseline* is the lifecycle of the user's own mapping. `rounds` may have skipped it, and then none has run
//! before.

use super::line::is_check_of_argument;
use super::routes::Routes;
use super::{Kind, Line, ResourceTest, Trial, fixes};
use crate::fix::derive::{self, Fix};
use crate::lifecycle::Scope;
use crate::outcome::{Cell, Outcome};
use crate::table::Table;

impl ResourceTest<'_, '_> {
    /// The fixes that `table` calls for, in addition to the best lines.
    fn derive(&self, table: &Table) -> derive::Derived {
        let fixer = self.fixer.borrow();
        fixer.derive(
            self.type_name,
            table,
            &fixes(&self.best.lines),
            self.best.analysis.clone(),
        )
    }

    /// Whether the experiment calls for lines, and none changes an operation. The first lifecycle can then have them.
    pub(super) fn derives_only_argument_lines(&self) -> bool {
        if !self.may_start_trial() || self.table.needs_put.is_some() {
            return false;
        }
        let derived = self.derive(&self.table);
        !derived.fixes.is_empty()
            && derived
                .fixes
                .iter()
                .all(|fix| fix.attribute_path().is_some())
    }

    /// Runs the four steps.
    pub(super) async fn try_derived(&mut self) -> Result<(), String> {
        let earlier = self.best.clone();
        self.switch_to_put().await?;
        // A resource without any result yet gets its lifecycle, however costly that is.
        let has_result = self.baseline.is_some() && earlier.has_run();
        if self.is_stopped() || (has_result && self.is_trial_too_costly()) {
            self.best = earlier;
            return Ok(());
        }
        self.add_derived(&earlier.outcome);
        // Adding a line clears the outcome. If there still is one, nothing was added, and nothing is left to run.
        if self.best.has_run() {
            return Ok(());
        }
        self.best.outcome = self
            .run_lifecycle(&self.best.analysis, Scope::Whole)
            .await?;
        // These operations have worked, so the cleanup may use them.
        if self.best.outcome.is_finished {
            self.learn_routes().await;
        }
        // The tests of child resources wait until this one, their parent, can be created and destroyed.
        self.release_children(&self.best.outcome);

        self.before_derived = self.trial_to_beat(earlier).await;
        self.adopt_baseline();
        self.keep_needed_lines().await;
        Ok(())
    }

    /// Adds the line that updates with `PUT`, if the experiment has found that `PATCH` cannot remove some value. The
    /// observations with `PATCH` are then useless, so the experiment runs again.
    async fn switch_to_put(&mut self) -> Result<(), String> {
        // A `PUT` may erase the object's children, so only the user may choose it for such a resource.
        if self.table.needs_put.is_none() || self.table.has_children {
            return Ok(());
        }
        // With this one observation, `derive` gives only the line for the `PUT`.
        let only_put = Table {
            needs_put: self.table.needs_put.clone(),
            ..Table::default()
        };
        if self.add_proposed(self.derive(&only_put).fixes) {
            self.run_experiment().await?;
        }
        Ok(())
    }

    /// If the baseline was skipped, `before_derived` or else the best trial stands in for it. That trial may have only
    /// lines of `Kind::Observed`, which raw requests have proven.
    fn adopt_baseline(&mut self) {
        if self.baseline.is_none() {
            let mut trials = self.before_derived.iter().chain([&self.best]);
            self.baseline = trials
                .find(|trial| trial.lines.iter().all(|line| line.kind == Kind::Observed))
                .cloned();
        }
    }

    /// Drops the harmful and the needless lines. If a proven check is still lost after that, all new lines go.
    async fn keep_needed_lines(&mut self) {
        let earlier = self.before_derived.clone();
        if let Some(earlier) = &earlier {
            self.drop_harmful(earlier).await;
            // If the new lines together repair nothing, they go at once.
            self.drop_if_useless(earlier).await;
        }
        // `prune` tests each line by leaving it out. It skips the *evident* ones, whose need the experiment has shown.
        // Until a baseline has run, it also skips the *routes*, such as `delete`, without which objects would remain.
        self.keep_evident_lines();
        self.prune(Routes::Exempt).await;
        if let Some(earlier) = earlier {
            self.keep_unless_worse(earlier);
        }
    }

    /// Adds the derived lines to the best trial. Their alternatives, and the lines that only the user may add, go into
    /// `self.reserve`.
    fn add_derived(&mut self, earlier: &Outcome) {
        let mut derived = self.derive(&self.table);
        derived
            .fixes
            .retain(|fix| !self.may_break_variants(fix) && may_help(fix, earlier));
        let advice = derived
            .refused
            .into_iter()
            .map(|fix| Line::new(fix, Kind::Advice));
        self.reserve = advice.collect();
        self.reserve.extend(
            derived
                .alternatives
                .into_iter()
                .map(|fix| Line::new(fix, Kind::Proposed)),
        );
        self.add_proposed(derived.fixes);
    }

    /// The trial with which to compare the derived lines. `earlier` is the best one before them, which may not have
    /// run. It is then run only if the new lines may have caused a failure.
    ///
    /// `None` if there is nothing to compare with: no failure is due to the lines, or the trial could not run.
    async fn trial_to_beat(&mut self, earlier: Trial) -> Option<Trial> {
        self.fails_without_lines_too = false;
        if earlier.has_run() {
            return Some(earlier);
        }
        let has_new_lines = self.best.lines.len() > earlier.lines.len();
        let may_have_caused_failure = has_new_lines && self.best.outcome.has_failures();
        if self.baseline.is_some() || !may_have_caused_failure {
            return self.baseline.clone();
        }
        // A line may cause the failure of another argument, which only a lifecycle without all of them shows.
        let purpose = "without the proposed fixes";
        self.fails_without_lines_too = self
            .has_same_failures_with(earlier.lines.clone(), purpose)
            .await;
        if self.fails_without_lines_too {
            return None;
        }
        self.run_trial(earlier.lines, Scope::Whole, purpose).await
    }
}

/// Whether the line has anything to repair in `outcome`, which is the one before the derived lines.
fn may_help(fix: &Fix, outcome: &Outcome) -> bool {
    let mut checks = Vec::from_iter(&outcome.cells);
    checks.retain(|(key, _)| is_check_of_argument(fix, key));
    // There are no such checks for a line for the whole object, or before the first lifecycle.
    let is_argument_proven =
        !checks.is_empty() && checks.iter().all(|(_, cell)| matches!(cell, Cell::Proven));
    outcome.has_failures() || !is_argument_proven
}
