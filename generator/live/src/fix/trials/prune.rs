//! Drops the lines that the provider does not need. A line stays only if some check is worse in a trial without it.
//!
//! A lifecycle is costly, so the lines are left out in three steps:
//!
//! 1. `groups` leaves out those of unrelated arguments together. If the removal of `motto` then fails and `rank` still
//!    passes, the line for `motto` is needed and the one for `rank` is *doubtful*.
//! 2. All doubtful lines are left out together, with all checks, in case one helps another argument. So are the lines
//!    that add a property to the document, which is often needless.
//! 3. Each remaining line is left out alone, such as one for the whole object.
//!
//! `Scope::UntilWorse` is a whole lifecycle that stops at the first failure of a check which the best trial has proven.
//! `a.gains(b)` lists the checks that are better in the outcome `a` than in `b`.

use super::describe::{describe, describe_loss};
use super::effect::{Effect, LeftOut};
use super::harmful::Suspicion;
use super::line::{Need, is_for_argument};
use super::routes::Routes;
use super::{Line, ResourceTest, Trial};
use crate::draft::ACTIONS;
use crate::fix::derive::Fix;
use crate::lifecycle::Scope;
use crate::outcome::{Key, Outcome, attribute_of};
use std::slice;

impl ResourceTest<'_, '_> {
    /// Shows the need of each line of the best trial, or drops it.
    pub(super) async fn prune(&mut self, routes: Routes) {
        let mut doubtful = self.leave_out_in_groups(routes).await;
        self.keep_removals_if_over_budget(&mut doubtful);
        doubtful.extend(
            self.unproven(routes)
                .into_iter()
                .filter(only_describes_responses),
        );
        self.drop_needless(doubtful).await;
        for fix in self.unproven(routes).iter().rev() {
            self.keep_or_drop(fix).await;
        }
    }

    /// Only a whole lifecycle could show that the doubtful lines are needless. If the budget has no room for one, those
    /// for removals stay: the experiment has called for them, and they do no harm.
    fn keep_removals_if_over_budget(&mut self, doubtful: &mut Vec<Fix>) {
        // Every trial of a quick run is a whole lifecycle, so there is nothing to save.
        let is_over_budget = !self.context.effort.is_quick && !self.can_afford_lifecycle();
        if is_over_budget && self.are_lines_harmless() {
            for fix in Vec::from_iter(doubtful.extract_if(.., |fix| only_clears(fix))) {
                self.set_need(&fix, Need::Presumed);
            }
        }
    }

    /// The lines whose need a trial must still show.
    pub(super) fn unproven(&self, routes: Routes) -> Vec<Fix> {
        // A trial without a *route*, such as the line for `delete`, may leave its object on the server.
        let are_routes_exempt = routes == Routes::TestIfBaselineRan && self.baseline.is_none();
        let is_exempt = |line: &Line| are_routes_exempt && self.is_route(line);
        let lines = self.best.lines.iter();
        let unproven = lines.filter(|line| line.need == Need::Unknown && !is_exempt(line));
        unproven.map(|line| line.fix.clone()).collect()
    }

    /// Drops lines that repair nothing in their own arguments, unless a lifecycle without all of them is worse. Those
    /// that it cannot decide on, such as a last single line, are left to `keep_or_drop`.
    async fn drop_needless(&mut self, mut doubtful: Vec<Fix>) {
        while doubtful.len() > 1 {
            let Some(without) = self.trial_without(&doubtful, Scope::UntilWorse).await else {
                return;
            };
            let worse_checks = self.best.outcome.gains(&without.outcome);
            let Some(key) = worse_checks.first().copied() else {
                self.drop_lines(&doubtful, without);
                return;
            };
            let is_worse = |outcome: &Outcome| self.best.outcome.gains(outcome).contains(&key);
            let scope = Scope::of(attribute_of(key));
            let needed = self
                .bisect(&doubtful, Suspicion::Needed, (key, scope), is_worse)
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

    pub(super) fn lines_except(&self, fixes: &[Fix]) -> Vec<Line> {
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
    pub(super) async fn keep_or_drop(&mut self, fix: &Fix) -> bool {
        // Only a lifecycle that runs to its end shows every check that is better without the line.
        let may_stop_early = self.is_known_to_be_harmless(fix);
        let scope = if may_stop_early {
            Scope::UntilWorse
        } else {
            Scope::Whole
        };
        let Some(without) = self.trial_without(slice::from_ref(fix), scope).await else {
            // The other lines are invalid without it, or no further object may be created.
            self.set_need(fix, Need::Presumed);
            return false;
        };
        let has_stopped_early = may_stop_early && !without.outcome.is_finished;
        let need = match self.effect(fix, &without.outcome, LeftOut::Alone) {
            Effect::Helps(need) => Some(need),
            // An unfinished lifecycle is no evidence of harm, so only a check that is worse in it counts.
            Effect::Harms if has_stopped_early => {
                let gains = self.best.outcome.gains(&without.outcome);
                gains
                    .first()
                    .map(|key| Need::Shown(describe(&without.outcome, key)))
            }
            Effect::Harms | Effect::Unclear | Effect::None => None,
        };
        let Some(need) = need else {
            self.drop_lines(slice::from_ref(fix), without);
            return true;
        };
        self.set_need(fix, need);
        false
    }

    /// A line for the whole object is harmless if no check has been lost since the trial before the derived lines. For
    /// any other line, no failure may be due to the lines at all.
    fn is_known_to_be_harmless(&self, fix: &Fix) -> bool {
        let is_for_whole_object = fix.attribute_path().is_none();
        match self.without_derived.trial() {
            Some(without) if is_for_whole_object => {
                self.best.outcome.loss(&without.outcome).is_none()
            }
            _ => self.are_lines_harmless(),
        }
    }

    /// Makes `without`, the trial that lacked `fixes`, the best one. A dropped line that did harm is reported, and any
    /// other is set aside.
    pub(super) fn drop_lines(&mut self, fixes: &[Fix], mut without: Trial) {
        without.lines = self.lines_except(fixes);
        let with = std::mem::replace(&mut self.best, without.clone());
        for line in with
            .lines
            .into_iter()
            .filter(|line| fixes.contains(&line.fix))
        {
            let is_caused_by_line =
                |(_, path): &&Key| fixes.len() == 1 || is_for_argument(&line.fix, path);
            let lost = with
                .outcome
                .losses(&without.outcome)
                .find(is_caused_by_line);
            match lost {
                Some(key) if fixes.len() == 1 => {
                    let result = describe_loss(&line.fix, key, &with.outcome, &without.outcome);
                    self.note_unhelpful(&line, result);
                }
                Some(key) => self.note_unhelpful(&line, describe(&with.outcome, key)),
                // It may help once something else is repaired.
                None => self.set_aside.push(line),
            }
        }
    }
}

/// Whether the line is an overlay action, at most with the `id` that needs it. No adaptation depends on such a line, so the
/// checks alone show its need.
fn only_describes_responses(fix: &Fix) -> bool {
    let is_action = |keys: &Vec<String>| *keys == ACTIONS;
    let mut keys = fix.entries.iter().map(|(keys, _)| keys);
    keys.clone().any(is_action) && keys.all(|keys| is_action(keys) || *keys == ["id"])
}

/// Whether the line only decides what a removal sends.
fn only_clears(fix: &Fix) -> bool {
    fix.entries
        .iter()
        .all(|(keys, value)| match keys.last().map(String::as_str) {
            Some("clear") => true,
            // A removal sends a constant default. `default: server` names no value.
            Some("default") => value != "server",
            _ => false,
        })
}
