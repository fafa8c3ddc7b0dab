//! Runs one trial: rebuilds the provider with a set of lines, and runs its lifecycle.
//!
//! To see whether `clear: send_empty` helps `motto`, the caller passes the best lines and that one, with a [`Scope`] of
//! `motto` alone, and compares the outcome with that of the best trial.

use super::ResourceTest;
use super::line::{Line, fixes};
use crate::fix::derive::{self, Fix};
use crate::lifecycle::{self, Scope};
use crate::outcome::{Outcome, Step, attribute_of};
use gen_lower::report::Analysis;
use std::rc::Rc;

/// No trial starts once this many objects could not be deleted, since each trial would leave one more.
const MOST_STUCK: usize = 6;
/// With more failed checks, a lifecycle for those alone is hardly shorter than a whole one.
const MOST_RECHECKED: usize = 6;

/// One lifecycle, run with `lines` added to the user's mapping.
#[derive(Clone)]
pub(super) struct Trial {
    pub lines: Vec<Line>,
    /// The model with these lines.
    pub analysis: Rc<Analysis>,
    /// Empty until the lifecycle has run.
    pub outcome: Outcome,
}

impl Trial {
    pub fn has_run(&self) -> bool {
        !self.outcome.cells.is_empty()
    }

    pub fn has_line(&self, fix: &Fix) -> bool {
        self.lines.iter().any(|line| line.fix == *fix)
    }

    pub fn lines_added_since(&self, earlier: &Self) -> Vec<Line> {
        let added = self
            .lines
            .iter()
            .filter(|line| !earlier.has_line(&line.fix));
        added.cloned().collect()
    }
}

/// How the resource behaves without the derived lines.
pub(super) enum WithoutDerived {
    /// No lifecycle was needed to find out, or none could run.
    Unknown,
    /// Short lifecycles have had the same failures, so the lines have caused none.
    SameFailures,
    /// A whole lifecycle has run.
    Ran(Box<Trial>),
}

impl WithoutDerived {
    pub fn trial(&self) -> Option<&Trial> {
        match self {
            Self::Ran(trial) => Some(trial),
            Self::Unknown | Self::SameFailures => None,
        }
    }
}

impl ResourceTest<'_, '_> {
    /// Runs a lifecycle with these lines; `None` if that is impossible. `purpose` is shown in the progress line.
    pub(super) async fn run_trial(
        &self,
        lines: Vec<Line>,
        scope: Scope,
        purpose: &str,
    ) -> Option<Trial> {
        if let Some(earlier) = self.earlier_trial_with(&lines) {
            return Some(Trial {
                lines,
                ..earlier.clone()
            });
        }
        let analysis = self.rebuild(&lines)?;
        if !self.may_start_trial() {
            return None;
        }
        self.context.set_purpose(purpose);
        let mut outcome = self.run_lifecycle(&analysis, scope.clone()).await;
        // A lost connection is no evidence against a line.
        if outcome.as_ref().is_ok_and(Outcome::has_lost_response) && self.may_start_trial() {
            outcome = self.run_lifecycle(&analysis, scope).await;
        }
        self.context.set_purpose("");
        if self.is_stopped() {
            return None;
        }
        Some(Trial {
            lines,
            analysis,
            outcome: outcome.ok()?,
        })
    }

    pub(super) fn may_start_trial(&self) -> bool {
        !self.is_stopped() && !self.is_trial_too_costly()
    }

    /// Whether a further trial would only run into the timeout again, or leave one object too many.
    pub(super) fn is_trial_too_costly(&self) -> bool {
        let is_slow = self.best.outcome.has_timed_out() && self.timeouts.get() > 1;
        is_slow || self.context.stuck_count(self.type_name) >= MOST_STUCK
    }

    /// Rebuilds the model with these lines; `None` if the mapping is then invalid, or lacks the resource.
    pub(super) fn rebuild(&self, lines: &[Line]) -> Option<Rc<Analysis>> {
        let (new, old) = (fixes(lines), fixes(&self.best.lines));
        let added = new.iter().filter(|fix| !old.contains(fix));
        let removed = old.iter().filter(|fix| !new.contains(fix));
        // If only this resource changes, the others need not be lowered again.
        let is_local = added.chain(removed).all(Fix::is_local);
        let reusable = is_local.then_some(&*self.best.analysis);
        let analysis = self.fixer.borrow().trial(self.type_name, &new, reusable)?;
        let has_resource = analysis.model.resources.contains_key(self.type_name);
        has_resource.then(|| analysis.into())
    }

    /// Runs a lifecycle with this model, and counts its requests and its timeout against the limits for trials.
    pub(super) async fn run_lifecycle(
        &self,
        analysis: &Analysis,
        scope: Scope,
    ) -> Result<Outcome, String> {
        let test_plans = self.context.test_plans(analysis, self.type_name)?;
        let is_whole = matches!(scope, Scope::Whole | Scope::Suspects(_));
        // The lifecycles before the experiment have tried no line.
        let is_trial = !matches!(scope, Scope::Existence | Scope::Screening);
        let run = lifecycle::run(
            self.context,
            analysis,
            &test_plans,
            &self.table,
            &self.best.outcome,
            scope,
        );
        let requests_before = self.context.server.own_requests();
        let adjustments_before = self.context.adjustments(self.type_name);
        let mut outcome = Box::pin(run).await?;
        self.check_smallest_create(analysis, &adjustments_before, &mut outcome);
        self.note_old_update(analysis, &outcome);
        self.conflicts.borrow_mut().append(&mut outcome.conflicts);
        self.cascades.borrow_mut().append(&mut outcome.cascades);
        self.credentials
            .borrow_mut()
            .append(&mut outcome.credentials);
        let updated = outcome
            .cells
            .keys()
            .filter(|(step, path)| *step == Step::Update && outcome.is_proven(*step, path));
        self.updated
            .borrow_mut()
            .extend(updated.map(|(_, path)| path.clone()));
        if is_whole {
            self.note_whole_lifecycle(requests_before);
        }
        self.timeouts
            .update(|count| count + usize::from(is_trial && outcome.has_timed_out()));
        Ok(outcome)
    }

    /// Whether the failures of the best trial also occur with only `lines`, so that its other lines have not caused them.
    /// Short lifecycles show that at less cost than a whole one. `false` also if they cannot show it.
    pub(super) async fn has_same_failures_with(&self, lines: Vec<Line>, purpose: &str) -> bool {
        let (best, Some(test_plan)) = (&self.best, self.test_plan()) else {
            return false;
        };
        if self.context.effort.is_quick || !best.outcome.is_finished {
            return false;
        }
        let mut failed = Vec::from_iter(best.outcome.failures().map(|(key, _)| key));
        // The experiment has already shown that these removals fail without any line.
        failed.retain(|(step, path)| {
            *step != Step::Remove
                || !derive::is_unremovable(&self.table, &best.analysis, &test_plan, path)
        });
        let (of_arguments, of_object): (Vec<_>, Vec<_>) = failed
            .into_iter()
            .partition(|key| attribute_of(key).is_some());
        if of_arguments.len() > MOST_RECHECKED {
            return false;
        }
        // A lifecycle for some arguments leaves out the lists and data sources, so the object's checks need their own.
        for keys in [of_object, of_arguments] {
            if keys.is_empty() {
                continue;
            }
            let scope = Scope::of(keys.iter().copied().filter_map(attribute_of));
            let Some(trial) = self.run_trial(lines.clone(), scope, purpose).await else {
                return false;
            };
            if !keys
                .iter()
                .all(|(step, path)| trial.outcome.has_failed(*step, path))
            {
                return false;
            }
        }
        true
    }

    /// A trial that has already run with exactly these lines, so that its outcome can be reused.
    fn earlier_trial_with(&self, lines: &[Line]) -> Option<&Trial> {
        let mut trials = self.baseline.iter().chain(self.without_derived.trial());
        trials.find(|trial| fixes(&trial.lines) == fixes(lines))
    }
}
