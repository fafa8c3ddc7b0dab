//! The first step of `prune`: leaves out the lines of unrelated arguments in one short lifecycle, since each line
//! affects the checks of its own argument.
//!
//! | Without its line, the checks of an argument are | The line |
//! | --- | --- |
//! | Worse | Is needed |
//! | Better | Is dropped, if a whole lifecycle confirms that |
//! | The same, and the line is only a `clear` | Is dropped |
//! | The same | Is *doubtful*: it may still help another argument, which `prune` then tests |
//! | Different, perhaps due to another line | Is left out again in a smaller group |

use super::effect::{Effect, LeftOut};
use super::line::is_for_argument;
use super::routes::Routes;
use super::{ResourceTest, Trial};
use crate::fix::derive::Fix;
use crate::lifecycle::Scope;
use crate::outcome::Step;

impl ResourceTest<'_, '_> {
    /// Judges each unproven line for an argument, and returns the doubtful ones.
    pub(super) async fn leave_out_in_groups(&mut self, routes: Routes) -> Vec<Fix> {
        let mut doubtful = Vec::new();
        loop {
            let group = self.next_group(&doubtful, routes);
            if group.is_empty() {
                return doubtful;
            }
            self.leave_out(group, &mut doubtful).await;
        }
    }

    /// Unproven lines that can be left out together: at most one for each argument and the objects around it.
    fn next_group(&self, doubtful: &[Fix], routes: Routes) -> Vec<Fix> {
        let mut group = Vec::<Fix>::new();
        for fix in self.unproven(routes) {
            let is_unrelated = |path| group.iter().all(|other| !is_for_argument(other, path));
            if !doubtful.contains(&fix) && fix.attribute_path().is_some_and(is_unrelated) {
                group.push(fix);
            }
        }
        group
    }

    /// Reruns the checks of the group's arguments without its lines. A group with an unclear effect is halved.
    async fn leave_out(&mut self, group: Vec<Fix>, doubtful: &mut Vec<Fix>) {
        let mut groups = vec![group];
        while let Some(group) = groups.pop() {
            let scope = Scope::of(group.iter().filter_map(Fix::attribute_path));
            let without = self.trial_without(&group, scope).await;
            let left_out = if group.len() == 1 {
                LeftOut::Alone
            } else {
                LeftOut::InGroup
            };
            let (mut unclear, mut harmful, mut needless_clears) =
                (Vec::new(), Vec::new(), Vec::new());
            for fix in &group {
                let effect = match &without {
                    Some(trial) => self.effect(fix, &trial.outcome, left_out),
                    // The trial could not run, perhaps because the other lines are invalid without one of these.
                    None => Effect::Unclear,
                };
                match effect {
                    Effect::Helps(need) => self.set_need(fix, need),
                    Effect::Harms => harmful.push(fix.clone()),
                    Effect::Unclear if left_out == LeftOut::InGroup => unclear.push(fix.clone()),
                    Effect::None if self.acts_only_in_removal(fix) => {
                        needless_clears.push(fix.clone())
                    }
                    Effect::Unclear | Effect::None => doubtful.push(fix.clone()),
                }
            }
            self.drop_needless_clears(&needless_clears, doubtful);
            // The harmful lines may have hidden what the others repair, so those are tried again.
            if self.confirm_harm(&harmful).await {
                doubtful.clear();
            }
            let half = group.len().div_ceil(2);
            groups.extend(unclear.chunks(half).map(<[Fix]>::to_vec));
        }
    }

    /// Whether the line changes only the request that removes its argument, whose check is proven. If updates erase
    /// what they omit, that request may affect other arguments too.
    fn acts_only_in_removal(&self, fix: &Fix) -> bool {
        let is_proven = |path| self.best.outcome.is_proven(Step::Remove, path);
        matches!(&fix.entries[..], [(_, how)] if how == "send_null" || how == "send_empty")
            && fix.attribute_path().is_some_and(is_proven)
            && !self.table.erases_omitted
    }

    /// Drops `clear` lines whose removals have worked without them. They affect no other check, so none is repeated.
    fn drop_needless_clears(&mut self, fixes: &[Fix], doubtful: &mut Vec<Fix>) {
        if fixes.is_empty() {
            return;
        }
        match self.rebuild(&self.lines_except(fixes)) {
            Some(analysis) => self.drop_lines(
                fixes,
                Trial {
                    analysis,
                    ..self.best.clone()
                },
            ),
            None => doubtful.extend_from_slice(fixes),
        }
    }

    /// Decides on lines that have lost a check in a short lifecycle. If one whole lifecycle confirms the harm of each,
    /// they go together. Otherwise each gets its own. Returns whether any is gone.
    async fn confirm_harm(&mut self, fixes: &[Fix]) -> bool {
        if fixes.len() > 1
            && let Some(without) = self.trial_without(fixes, Scope::Whole).await
        {
            let is_harmful = |fix| {
                matches!(
                    self.effect(fix, &without.outcome, LeftOut::InGroup),
                    Effect::Harms
                )
            };
            if fixes.iter().all(is_harmful) {
                self.drop_lines(fixes, without);
                return true;
            }
        }
        let mut is_gone = false;
        for fix in fixes {
            is_gone |= self.keep_or_drop(fix).await;
        }
        is_gone
    }
}
