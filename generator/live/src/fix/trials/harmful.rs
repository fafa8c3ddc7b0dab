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

impl ResourceTest<'_, '_> {
    /// Drops the new lines that lose a check which `earlier` has proven.
    pub(super) async fn drop_harmful(&mut self, earlier: &Trial) -> Option<()> {
        for _ in 0..MOST_HARMFUL {
            let key = self.best.loss(earlier)?;
            let is_lost = |other: &Outcome| other.losses(&earlier.outcome).any(|one| one == key);
            let new = fixes(&self.best.lines_added_since(earlier));
            let causes = self.bisect(&new, new.clone(), key, is_lost).await;
            let harmful = Vec::from_iter(causes.iter().map(|(fix, _)| fix.clone()));
            harmful.first()?;
            let without = self.without(&harmful, Scope::Whole).await?;
            let worse = std::mem::replace(&mut self.best, without);
            for (fix, mut result) in causes {
                if harmful.len() == 1 {
                    result = describe_loss(result, &worse.outcome, &self.best.outcome);
                }
                self.note_unhelpful(worse.lines.iter().find(|line| line.fix == fix)?, result);
            }
        }
        Some(())
    }

    /// Drops all lines that `earlier` lacks if together they repair nothing, which saves trying each.
    pub(super) async fn drop_if_useless(&mut self, earlier: &Trial) {
        let new = fixes(&self.best.lines_added_since(earlier));
        let ends_adaptation = new
            .iter()
            .any(|fix| self.ends_adaptation(fix, &self.best.outcome, &earlier.outcome));
        if !new.is_empty()
            && !ends_adaptation
            && self.best.outcome.is_finished
            && self.best.outcome.gains(&earlier.outcome).is_empty()
            && let Some(without) = self.without(&new, Scope::Whole).await
        {
            self.drop_lines(&new, without);
        }
    }

    /// Finds the lines among `fixes` that decide the check `key`, each with the worse result. The check is good without
    /// `left_out`: all of `fixes` when looking for a harmful line, and none when looking for a needed one. Each short
    /// lifecycle puts back, or leaves out, one more group. A group that makes the check worse is halved.
    pub(super) async fn bisect(
        &self,
        fixes: &[Fix],
        mut left_out: Vec<Fix>,
        key: &Key,
        is_worse: impl Fn(&Outcome) -> bool,
    ) -> Vec<(Fix, String)> {
        let (mut groups, mut causes) = (halves(fixes), Vec::new());
        while let Some(group) = groups.pop() {
            let is_left_out = |fix: &&Fix| left_out.contains(fix) != group.contains(fix);
            let next = Vec::from_iter(fixes.iter().filter(is_left_out).cloned());
            let trial = self.without(&next, Scope::of(attribute_of(key))).await;
            match (trial.map(|one| one.outcome), group) {
                (Some(outcome), _) if !is_worse(&outcome) => left_out = next,
                (outcome, [fix]) => {
                    causes.extend(outcome.map(|one| (fix.clone(), describe(&one, key))))
                }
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
