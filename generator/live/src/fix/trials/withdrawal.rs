//! Takes back the lines from `observed` that turn out to do harm. They were added without a trial, so at the end of the
//! test they get one if the results cast suspicion on them.
//!
//! A raw create without `rank` has worked, so `rank` became `optional`. If its removal check then fails, and a trial
//! without that line is better, `rank` stays required. If whole requests fail, all observed lines are suspects.

use super::describe::describe;
use super::line::is_check_of_argument;
use super::{Kind, Line, ResourceTest, Trial, blame};
use crate::body;
use crate::fix::derive::Fix;
use crate::lifecycle::Scope;
use crate::outcome::{Cell, Key, attribute_of};

impl ResourceTest<'_, '_> {
    /// Takes back `optional` where the argument's checks suffer, and all observed lines if they make requests fail.
    pub(super) async fn check_observed(&mut self) {
        let mut suspects = self.best.lines.clone();
        suspects.retain(|line| line.makes_optional() && self.unproven_check(&line.fix).is_some());
        self.withdraw_if_better(&suspects).await;

        let has_failed_request =
            self.best.outcome.failures().any(|(key, failure)| {
                attribute_of(key).is_none() || !failure.cause.is_about_value()
            });
        if has_failed_request {
            let mut suspects = self.best.lines.clone();
            suspects.retain(|line| line.kind == Kind::Observed);
            self.withdraw_if_better(&suspects).await;
        }
    }

    /// A check of the fix's argument that has failed, was not tried or is only partly proven.
    fn unproven_check(&self, fix: &Fix) -> Option<&Key> {
        let path = fix.attribute_path()?;
        let mut cells = self.best.outcome.cells.iter();
        let (key, _) = cells.find(|((_, checked), cell)| {
            let is_unproven = cell.is_open() || matches!(cell, Cell::Failed(_));
            is_unproven && body::is_within(checked, path)
        })?;
        Some(key)
    }

    /// Drops the suspects that some check is better without.
    async fn withdraw_if_better(&mut self, suspects: &[Line]) {
        let Some(without) = self.trial_without_suspects(suspects).await else {
            return;
        };
        let mut gains = without.outcome.gains(&self.best.outcome);
        let outcomes = [&self.best.outcome, &without.outcome];
        gains.retain(|key| blame::may_be_due_to(suspects, outcomes, key));
        let Some(gain) = gains.first().copied().cloned() else {
            return;
        };
        // If the lines of some arguments explain all gains, the other lines may stay.
        let mut culprits = suspects.to_vec();
        culprits.retain(|line| gains.iter().any(|key| is_check_of_argument(&line.fix, key)));
        let is_explained = |key: &&Key| {
            culprits
                .iter()
                .any(|line| is_check_of_argument(&line.fix, key))
        };
        if culprits.len() < suspects.len() && gains.iter().all(is_explained) {
            return Box::pin(self.withdraw_if_better(&culprits)).await;
        }
        for line in suspects {
            self.note_withdrawn(line, &gain);
        }
        self.best = without;
    }

    /// A whole lifecycle without the suspects; `None` if a short one has the same failures without them.
    async fn trial_without_suspects(&self, suspects: &[Line]) -> Option<Trial> {
        if suspects.is_empty() {
            return None;
        }
        let mut lines = self.best.lines.clone();
        lines.retain(|line| {
            !suspects
                .iter()
                .any(|suspect| suspect.fix.overlaps(&line.fix))
        });
        let purpose = "without the first fixes";
        // The short lifecycle compares only failures, and an `optional` is also suspect if it leaves a check untried.
        if !suspects.iter().any(Line::makes_optional)
            && self.has_same_failures_with(lines.clone(), purpose).await
        {
            return None;
        }
        self.run_trial(lines, Scope::Whole, purpose).await
    }

    /// Reports the line with an unproven check of its own argument, or else with `gain`.
    fn note_withdrawn(&mut self, line: &Line, gain: &Key) {
        let result = describe(
            &self.best.outcome,
            self.unproven_check(&line.fix).unwrap_or(gain),
        );
        if line.makes_optional()
            && let Some(path) = line.fix.attribute_path()
        {
            self.still_required
                .insert(path.to_owned(), format!("with `optional`, {result}"));
        }
        self.note_unhelpful(line, result);
    }
}
