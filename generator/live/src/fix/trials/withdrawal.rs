//! Takes back observed lines that turn out to do harm. They were added without a trial, so one runs only on suspicion.
//!
//! A raw create without `rank` has worked, so `rank` became `optional`. If its removal check then fails, and a trial
//! without that line is better, `rank` stays required.

use super::describe::describe;
use super::line::is_own_check;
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

        let is_broken =
            self.best.outcome.failures().any(|(key, failure)| {
                attribute_of(key).is_none() || !failure.cause.is_about_value()
            });
        if is_broken {
            let mut suspects = self.best.lines.clone();
            suspects.retain(|line| line.kind == Kind::Observed);
            self.withdraw_if_better(&suspects).await;
        }
    }

    fn unproven_check(&self, fix: &Fix) -> Option<&Key> {
        let path = fix.attribute_path()?;
        let mut cells = self.best.outcome.cells.iter();
        let (key, _) = cells.find(|(key, cell)| {
            body::is_within(&key.1, path) && (cell.is_open() || matches!(cell, Cell::Failed(_)))
        })?;
        Some(key)
    }

    /// Drops the suspects that some check is better without.
    async fn withdraw_if_better(&mut self, suspects: &[Line]) {
        let Some(without) = self.trial_without(suspects).await else {
            return;
        };
        let mut gains = without.outcome.gains(&self.best.outcome);
        gains.retain(|key| blame::may_be_due_to(suspects, &self.best.outcome, key));
        let Some(gain) = gains.first().copied().cloned() else {
            return;
        };
        // If the lines of some arguments explain all gains, the other lines may stay.
        let mut culprits = suspects.to_vec();
        culprits.retain(|line| gains.iter().any(|key| is_own_check(&line.fix, key)));
        let is_explained = |key: &&Key| culprits.iter().any(|line| is_own_check(&line.fix, key));
        if culprits.len() < suspects.len() && gains.iter().all(is_explained) {
            return Box::pin(self.withdraw_if_better(&culprits)).await;
        }
        for line in suspects {
            self.note_withdrawn(line, &gain);
        }
        self.best = without;
    }

    /// A whole lifecycle without the suspects; `None` if a short one already clears them.
    async fn trial_without(&self, suspects: &[Line]) -> Option<Trial> {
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
        if !suspects.iter().any(Line::makes_optional)
            && self.fails_alike_with(lines.clone(), purpose).await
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
