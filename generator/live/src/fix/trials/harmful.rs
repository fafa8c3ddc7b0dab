//! Drops the new lines that make a trial worse than an earlier one, or no better.
//!
//! If the update of `rank` passed before eight lines were added and now fails, short lifecycles with halves of them find
//! the line at fault. It is reported, and the other seven stay.

use super::describe::{describe, describe_loss};
use super::{ResourceTest, Trial, fixes};
use crate::fix::derive::Fix;
use crate::lifecycle::Scope;
use crate::outcome::{Key, Outcome, attribute_of};

/// Each harmful line costs a whole lifecycle. If a check is still lost after this many, all new lines are dropped.
const MOST_HARMFUL: usize = 4;

/// What a bisection looks for.
#[derive(Clone, Copy)]
pub(super) enum Suspicion {
    /// A line with which a check is worse.
    Harmful,
    /// A line without which a check is worse.
    Needed,
}

impl ResourceTest<'_, '_> {
    /// Drops the new lines that lose a check which `earlier` has proven. It ends early, with `None`, once no check is
    /// lost or no line can be blamed.
    pub(super) async fn drop_lines_causing_losses(&mut self, earlier: &Trial) -> Option<()> {
        for _ in 0..MOST_HARMFUL {
            let lost_check = self.best.loss(earlier)?;
            let is_lost = |outcome: &Outcome| {
                outcome
                    .losses(&earlier.outcome)
                    .any(|key| key == lost_check)
            };
            let new_fixes = fixes(&self.best.lines_added_since(earlier));
            let causes = self.harmful_lines(&new_fixes, lost_check, is_lost).await;
            if causes.is_empty() {
                return None;
            }
            let harmful = Vec::from_iter(causes.iter().map(|(fix, _)| fix.clone()));
            let without = self.trial_without(&harmful, Scope::Whole).await?;
            let worse = std::mem::replace(&mut self.best, without);
            for (fix, mut result) in causes {
                // What the dropped lines had fixed can be credited to a line only if it was dropped alone.
                if harmful.len() == 1 {
                    result = describe_loss(&fix, lost_check, &worse.outcome, &self.best.outcome);
                }
                self.note_unhelpful(worse.lines.iter().find(|line| line.fix == fix)?, result);
            }
        }
        Some(())
    }

    /// The lines among `fixes` with which the check `key` is lost. If that takes a second argument in the same request, only
    /// whole lifecycles show it.
    async fn harmful_lines(
        &self,
        fixes: &[Fix],
        key: &Key,
        is_lost: impl Fn(&Outcome) -> bool,
    ) -> Vec<(Fix, String)> {
        for scope in [Scope::of(attribute_of(key)), Scope::Whole] {
            let causes = self
                .bisect(fixes, Suspicion::Harmful, (key, scope), &is_lost)
                .await;
            if !causes.is_empty() {
                return causes;
            }
        }
        Vec::new()
    }

    /// Drops all lines that `earlier` lacks if together they repair nothing, which saves trying each.
    pub(super) async fn drop_new_lines_if_no_gain(&mut self, earlier: &Trial) {
        let new_fixes = fixes(&self.best.lines_added_since(earlier));
        let ends_adaptation = new_fixes
            .iter()
            .any(|fix| self.ends_adaptation(fix, &self.best.outcome, &earlier.outcome));
        if !new_fixes.is_empty()
            && !ends_adaptation
            && self.best.outcome.is_finished
            && self.best.outcome.gains(&earlier.outcome).is_empty()
            && let Some(without) = self.trial_without(&new_fixes, Scope::Whole).await
        {
            self.drop_lines(&new_fixes, without);
        }
    }

    /// Finds the lines among `fixes` that decide the check `key`, each with a description of the worse result.
    ///
    /// It starts from the lines with which the check is good. Each lifecycle then toggles one group: it puts back
    /// lines that may be harmful, or leaves out lines that may be needed. A group that makes the check worse is halved.
    pub(super) async fn bisect(
        &self,
        fixes: &[Fix],
        suspicion: Suspicion,
        (key, scope): (&Key, Scope),
        is_worse: impl Fn(&Outcome) -> bool,
    ) -> Vec<(Fix, String)> {
        let mut left_out = match suspicion {
            Suspicion::Harmful => fixes.to_vec(),
            Suspicion::Needed => Vec::new(),
        };
        let mut groups = halves(fixes);
        let mut causes = Vec::new();
        while let Some(group) = groups.pop() {
            let is_left_out_next = |fix: &&Fix| left_out.contains(fix) != group.contains(fix);
            let next_left_out = Vec::from_iter(fixes.iter().filter(is_left_out_next).cloned());
            let trial = self.trial_without(&next_left_out, scope.clone()).await;
            match (trial.map(|trial| trial.outcome), group) {
                // The group does not decide the check, so it stays toggled.
                (Some(outcome), _) if !is_worse(&outcome) => left_out = next_left_out,
                (Some(outcome), [fix]) => causes.push((fix.clone(), describe(&outcome, key))),
                // A trial that could not run is no evidence.
                (None, [_]) => {}
                _ => groups.extend(halves(group)),
            }
        }
        causes
    }
}

/// The two halves, the second first, for use as a stack.
fn halves(fixes: &[Fix]) -> Vec<&[Fix]> {
    fixes.chunks(fixes.len().div_ceil(2).max(1)).rev().collect()
}
