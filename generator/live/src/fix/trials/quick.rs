//! Begins the test of a resource under `--quick`, where the lifecycle comes before the experiment.
//!
//! A resource that passes needs no experiment at all. If only the update of `motto` fails, the experiment changes only
//! `motto`.

use super::ResourceTest;
use super::rounds::Next;
use crate::body;
use crate::lifecycle::Scope;
use crate::plan::candidates;

/// A quick run skips the experiment once this many objects could not be deleted: one of the search, and one of the
/// lifecycle.
const MOST_STUCK_QUICKLY: usize = 2;

impl ResourceTest<'_, '_> {
    /// Runs the smallest lifecycle, and an experiment only after a failure.
    pub(super) async fn begin_quickly(&mut self) -> Result<Next, String> {
        // The search's `find` picks the object from the list by one value. Only an experiment shows which others it
        // needs. No check has failed yet, so this one changes no argument.
        if self.has_new_find() {
            self.experiment_with_failed().await?;
        }
        if !self.best.has_run() {
            self.best.outcome = self
                .run_lifecycle(&self.best.analysis, Scope::Whole)
                .await?;
        }
        // Without lines from a search, this was the lifecycle of the user's own mapping.
        if self.best.lines.is_empty() {
            self.baseline = Some(self.best.clone());
        }

        if !self.judged(&self.best.outcome).has_failures() || !self.may_improve() {
            return Ok(Next::Conclude);
        }
        // If objects cannot be deleted, the experiment would only leave more of them.
        if self.context.stuck_count(self.type_name) < MOST_STUCK_QUICKLY {
            self.experiment_with_failed().await?;
        }
        Ok(Next::TryLines)
    }

    /// Runs an experiment that changes only the arguments whose checks have failed.
    async fn experiment_with_failed(&mut self) -> Result<(), String> {
        if let Some(test_plan) = self.test_plan() {
            // All that an experiment may change: the plain arguments, the references and the name.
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
}
