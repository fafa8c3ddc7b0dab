//! Drops the lines that the provider does not need. A line stays only if some check is worse in a trial without it.
//!
//! A lifecycle is costly, so the lines are left out in three steps:
//!
//! 1. Those of unrelated arguments together, since each affects its own checks. If the removal of `motto` then fails and
//!    `rank` still passes, the line for `motto` is needed and the one for `rank` is *doubtful*.
//! 2. All doubtful lines together, with all checks, in case one helps another argument.
//! 3. Each remaining line alone, such as one for the whole object.

use super::describe::{describe, describe_loss};
use super::effect::{Effect, LeftOut};
use super::harmful::Suspicion;
use super::line::{Need, is_for_argument};
use super::{Line, ResourceTest, Trial};
use crate::fix::derive::Fix;
use crate::lifecycle::Scope;
use crate::outcome::{Key, Outcome, Step};
use crate::server::Object;
use std::slice;

/// What to do with *routes*: the lines by which the provider creates, finds or deletes its objects, such as `id`. A trial
/// without one may leave an object on the server.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Routes {
    /// Keep them without a trial, unless the baseline has already run without them.
    Exempt,
    /// Leave them out like any other line.
    Test,
}

impl ResourceTest<'_, '_> {
    /// Shows the need of each line of the best trial, or drops it.
    pub(super) async fn prune(&mut self, routes: Routes) {
        let mut doubtful = Vec::new();
        loop {
            let group = self.next_group(&doubtful, routes);
            if group.is_empty() {
                break;
            }
            self.leave_out(group, &mut doubtful).await;
        }
        // Only a whole lifecycle could show that the doubtful lines are needless. If the budget has no room for one,
        // those for removals stay: the experiment has called for them, and they do no harm.
        if !self.context.effort.is_quick
            && !self.can_afford_lifecycle()
            && self.are_lines_harmless()
        {
            for fix in Vec::from_iter(doubtful.extract_if(.., |fix| only_clears(fix))) {
                self.set_need(&fix, Need::Presumed);
            }
        }
        self.drop_needless(doubtful).await;
        for fix in self.unproven(routes).iter().rev() {
            self.keep_or_drop(fix).await;
        }
    }

    /// The lines whose need a trial must still show.
    fn unproven(&self, routes: Routes) -> Vec<Fix> {
        let are_routes_exempt = routes == Routes::Exempt && self.baseline.is_none();
        let is_exempt = |line: &Line| are_routes_exempt && self.is_route(line);
        let lines = self.best.lines.iter();
        let unproven = lines.filter(|line| line.need == Need::Unknown && !is_exempt(line));
        unproven.map(|line| line.fix.clone()).collect()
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

    /// Reruns the checks of the lines' arguments without the lines. A line that helps gets its need, and
    /// one that shows no effect goes to `doubtful`. The group is split if an effect cannot be traced to one line.
    async fn leave_out(&mut self, group: Vec<Fix>, doubtful: &mut Vec<Fix>) {
        let mut groups = vec![group];
        while let Some(group) = groups.pop() {
            let scope = Scope::of(group.iter().filter_map(Fix::attribute_path));
            let without = self.trial_without(&group, scope).await;
            let is_alone = group.len() == 1;
            let left_out = if is_alone {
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
                    Effect::Unclear if !is_alone => unclear.push(fix.clone()),
                    Effect::None if self.acts_only_in_removal(fix) => {
                        needless_clears.push(fix.clone())
                    }
                    Effect::Unclear | Effect::None => doubtful.push(fix.clone()),
                }
            }
            self.drop_needless_clears(&needless_clears, doubtful);
            // The harmful lines may have hidden what the others repair, so those are tried again.
            if self.drop_unless_needed(&harmful).await {
                doubtful.clear();
            }
            let half = group.len().div_ceil(2);
            groups.extend(unclear.chunks(half).map(<[Fix]>::to_vec));
        }
    }

    /// Whether the line changes only the request that removes its argument, whose check is proven.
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

    /// Decides on lines that have lost a check in a short lifecycle. If one whole lifecycle confirms the harm of each, they
    /// go together. Otherwise each gets its own. Returns whether any is gone.
    async fn drop_unless_needed(&mut self, fixes: &[Fix]) -> bool {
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

    /// Drops lines that repair nothing in their own arguments, unless a lifecycle without all of them is worse. Those
    /// that it cannot decide on, such as a last single line, are left to `keep_or_drop`.
    async fn drop_needless(&mut self, mut doubtful: Vec<Fix>) {
        while doubtful.len() > 1 {
            let Some(without) = self.trial_without(&doubtful, Scope::UntilWorse).await else {
                return;
            };
            let Some(key) = self.best.outcome.gains(&without.outcome).first().copied() else {
                self.drop_lines(&doubtful, without);
                return;
            };
            let is_worse = |outcome: &Outcome| self.best.outcome.gains(outcome).contains(&key);
            let needed = self
                .bisect(&doubtful, Suspicion::Needed, key, is_worse)
                .await;
            if needed.is_empty() {
                return;
            }
            for (fix, proof) in needed {
                doubtful.retain(|remaining| *remaining != fix);
                self.set_need(&fix, Need::Shown(proof));
            }
        }
    }

    /// Whether an object would be created, read or deleted differently without the line.
    fn is_route(&self, line: &Line) -> bool {
        if line.fix.attribute_path().is_some() {
            return false;
        }
        let object = |analysis: &gen_lower::report::Analysis| {
            let resource = analysis.model.resources.get(self.type_name)?;
            Some(Object::new(self.type_name, resource, ""))
        };
        let rebuilt = self.rebuild(&self.lines_except(slice::from_ref(&line.fix)));
        match (
            rebuilt.as_deref().and_then(object),
            object(&self.best.analysis),
        ) {
            (Some(without), Some(with)) => {
                !without.has_routes_of(&with) || without.create != with.create
            }
            // Without the line there is no such resource at all.
            _ => true,
        }
    }

    fn lines_except(&self, fixes: &[Fix]) -> Vec<Line> {
        let lines = self.best.lines.iter();
        lines
            .filter(|line| !fixes.contains(&line.fix))
            .cloned()
            .collect()
    }

    /// Runs a lifecycle with the best lines except `fixes`.
    pub(super) async fn trial_without(&self, fixes: &[Fix], scope: Scope) -> Option<Trial> {
        let purpose = match fixes {
            [fix] => format!("without `{}`", self.line_text(fix)),
            _ => format!("without {} fixes", fixes.len()),
        };
        self.run_trial(self.lines_except(fixes), scope, &purpose)
            .await
    }

    /// Keeps or drops the line by a whole lifecycle without it. Returns whether it is gone.
    async fn keep_or_drop(&mut self, fix: &Fix) -> bool {
        let best = &self.best.outcome;
        // If the lines are known to do no harm, the lifecycle can stop at the first check that is worse without this one.
        // Otherwise it must run to its end, to show any check that is better without it.
        let is_harmless = match &self.before_derived {
            Some(earlier) if fix.attribute_path().is_none() => {
                best.loss(&earlier.outcome).is_none()
            }
            _ => self.are_lines_harmless(),
        };
        let scope = match is_harmless {
            true => Scope::UntilWorse,
            false => Scope::Whole,
        };
        let Some(without) = self.trial_without(slice::from_ref(fix), scope).await else {
            // The other lines are invalid without it, or no further object may be created.
            self.set_need(fix, Need::Presumed);
            return false;
        };
        let need = match self.effect(fix, &without.outcome, LeftOut::Alone) {
            // That lifecycle stopped at its first failure, so the seeming harm does not count.
            Effect::Harms if !without.outcome.is_finished && is_harmless => {
                let gains = self.best.outcome.gains(&without.outcome);
                gains
                    .first()
                    .map(|key| Need::Shown(describe(&without.outcome, key)))
            }
            Effect::Helps(need) => Some(need),
            _ => None,
        };
        let Some(need) = need else {
            self.drop_lines(slice::from_ref(fix), without);
            return true;
        };
        self.set_need(fix, need);
        false
    }

    /// Makes `without`, the trial that lacked `fixes`, the best one. Reports the dropped lines that did harm.
    pub(super) fn drop_lines(&mut self, fixes: &[Fix], mut without: Trial) {
        without.lines = self.lines_except(fixes);
        let earlier = std::mem::replace(&mut self.best, without);
        for line in earlier
            .lines
            .into_iter()
            .filter(|line| fixes.contains(&line.fix))
        {
            let is_caused_by_line =
                |(_, path): &&Key| fixes.len() == 1 || is_for_argument(&line.fix, path);
            let lost = earlier
                .outcome
                .losses(&self.best.outcome)
                .find(is_caused_by_line);
            match lost.map(|key| describe(&earlier.outcome, key)) {
                Some(result) if fixes.len() == 1 => self.note_unhelpful(
                    &line,
                    describe_loss(result, &earlier.outcome, &self.best.outcome),
                ),
                Some(result) => self.note_unhelpful(&line, result),
                // It may help once something else is repaired.
                None => self.reserve.push(line),
            }
        }
    }
}

/// Whether the line only decides what a removal sends.
fn only_clears(fix: &Fix) -> bool {
    fix.entries
        .iter()
        .all(|(keys, value)| match keys.last().map(String::as_str) {
            Some("clear") => true,
            Some("default") => value != "server",
            _ => false,
        })
}
