//! Ends the live test of one resource: decides which lines of the best trial are written, and builds the result.
//!
//! Under `--fix`, a `clear` that has helped is written, but a line that is only advice or lacks its proof is not. The
//! lifecycle then runs again with the written lines alone, so that the result describes the mapping as it is.

use super::line::is_about;
use super::routes::Routes;
use super::{Kind, Line, Need, ResourceTest};
use crate::draft::Addition;
use crate::fix::derive::{self, Fix};
use crate::lifecycle::Scope;
use crate::log::Observed;
use crate::outcome::{Key, Outcome};
use crate::table::Table;
use std::collections::BTreeMap;

/// The result for one resource.
pub struct Tested {
    /// The results of the checks with the user's mapping and the lines that `--fix` has written.
    pub outcome: Outcome,
    /// The checks that the overrides accept or skip. `outcome` has them as not applicable.
    pub accepted: Vec<Key>,
    /// Whether it is a singleton with arguments of its own, which only an update can prove.
    pub is_singleton: bool,
    /// The lines that repair a failed check, and that were not written.
    pub remedies: BTreeMap<Key, Vec<Addition>>,
    /// Lines that no check needs, for the user to decide on.
    pub optional_lines: Vec<Addition>,
    /// The lines that have not helped.
    pub tried: Vec<Tried>,
    /// The operations near the resource that it does not use.
    pub unused: Vec<String>,
    pub requests: u32,
    /// The results of the last experiment.
    pub table: Table,
}

/// A line that did not help, and what happened with it.
pub struct Tried {
    pub(super) fix: Fix,
    pub line: String,
    pub result: String,
}

impl Tried {
    pub fn is_about(&self, key: &Key) -> bool {
        is_about(&self.fix, key)
    }
}

impl ResourceTest<'_, '_> {
    /// Hands the writable lines of the best trial to the fixer, and builds the resource's result.
    pub(super) async fn conclude(mut self) -> Tested {
        // These two may take back lines that were added without a trial.
        self.check_observed().await;
        self.check_routes().await;
        self.judge_lines();
        Box::pin(self.check_replaced_update()).await;
        let with_all_lines = self.best.clone();
        let writable = self.writable_lines();
        if writable.len() < with_all_lines.lines.len() {
            self.fall_back_to(writable).await;
        }
        Box::pin(self.narrow_conflicting_groups()).await;
        let (mut fixes, shown) = (self.fixes_to_write(), self.shown_lines());
        fixes.retain(|fix| !shown.iter().any(|narrower| narrower.overlaps(fix)));
        fixes.extend(shown);
        fixes.extend(self.sensitive_lines());
        fixes.extend(self.kept_arguments());
        fixes.extend(Box::pin(self.accepted_references()).await);
        fixes.extend(Box::pin(self.check_example()).await);
        self.context
            .add_to_log(self.type_name, || Observed::written(&fixes));
        let mut optional_lines = self.optional_lines();
        self.fixer.borrow_mut().accept(self.type_name, &fixes);
        optional_lines.extend(self.accept_cascades());

        let mut outcome = self.best.outcome.clone();
        let mut remedies = self.remedies(&with_all_lines, &mut outcome);
        self.report_unwritten(&mut outcome, &mut remedies);
        self.flag_unproven_replacements(&mut outcome);
        self.flag_missing_delete(&mut outcome);
        self.table.listed.append(&mut outcome.listed);
        self.report_on_refresh(&mut outcome);
        self.report_conflicts(&mut outcome, &mut remedies);
        outcome.record_joint_failures();
        // Why a search has ended matters only if nothing else explains the failures.
        if outcome.has_failures() && remedies.is_empty() {
            outcome.notes.append(&mut self.notes);
        }
        Tested {
            accepted: self.apply_overrides(&mut outcome),
            is_singleton: self.test_plan().is_some_and(|plan| {
                plan.is_singleton() && !crate::plan::candidates(&plan).is_empty()
            }),
            outcome,
            remedies,
            optional_lines,
            unused: self.unused_calls(),
            tried: self.tried,
            table: self.table,
            requests: self.context.server.own_requests(),
        }
    }

    /// Replaces each group whose parts all pass by its smallest failing part, and drops one that has failed by chance.
    async fn narrow_conflicting_groups(&mut self) {
        let groups = self.best.outcome.conflicting_groups.clone();
        if groups.is_empty() || self.is_stopped() {
            return;
        }
        let lifecycle = self.run_lifecycle(&self.best.analysis, Scope::Conflicts(groups));
        if let Ok(outcome) = lifecycle.await
            && outcome.is_finished
        {
            self.best.outcome.conflicting_groups = outcome.conflicting_groups;
        }
    }

    /// The best lines that may be written. Their need is unknown again, since it was shown beside the other lines.
    fn writable_lines(&self) -> Vec<Line> {
        let fixer = self.fixer.borrow();
        let is_writable = |line: &&Line| {
            fixer.may_write()
                && line.kind != Kind::Advice
                && self.objection(&line.fix).is_none()
                && !self.may_replace_needlessly(&line.fix)
                && fixer.can_add(self.type_name, &line.fix)
        };
        let writable = self.best.lines.iter().filter(is_writable);
        writable
            .map(|line| Line::new(line.fix.clone(), line.kind))
            .collect()
    }

    /// Whether the line forces replacement, although the server may be able to update the argument.
    fn may_replace_needlessly(&self, fix: &Fix) -> bool {
        // An advised `update.body` may list only some arguments. That the update then fails to store another one is no
        // evidence that the server cannot change it.
        // A fix that forces replacement and is for no single attribute is such an `update.body`.
        let narrows_update = |line: &Line| {
            line.kind == Kind::Advice
                && line.fix.forces_replacement()
                && line.fix.attribute_path().is_none()
        };
        fix.forces_replacement()
            && (self.best.lines.iter().any(narrows_update) || self.may_be_updatable(fix))
    }

    /// The fixes of the best trial. An interrupted run may not have tried them all, so it writes only those whose need a
    /// trial has shown.
    fn fixes_to_write(&self) -> Vec<Fix> {
        let is_verified = |line: &&Line| !self.is_stopped() || matches!(line.need, Need::Shown(_));
        self.best
            .lines
            .iter()
            .filter(is_verified)
            .map(|line| line.fix.clone())
            .collect()
    }

    /// Reports what the experiment has shown about `refresh: list`. If the resource does not use that, it is only a
    /// remark, which asks nothing of the user.
    fn report_on_refresh(&self, outcome: &mut Outcome) {
        let Some(test_plan) = self.test_plan() else {
            return;
        };
        let notes = match test_plan.resource.refreshes_from_list {
            true => &mut outcome.notes,
            false => &mut outcome.remarks,
        };
        notes.extend(derive::note_on_refresh(
            &self.table,
            &self.best.analysis,
            &test_plan,
        ));
    }

    /// Makes a lifecycle with only `lines` the best trial, or the baseline if that cannot run. The *baseline* is the
    /// trial with only the user's mapping and the observed lines.
    pub(super) async fn fall_back_to(&mut self, lines: Vec<Line>) {
        let no_purpose = "";
        match self.run_trial(lines, Scope::Whole, no_purpose).await {
            Some(trial) => self.best = trial,
            None if let Some(baseline) = &self.baseline => self.best = baseline.clone(),
            // The old outcome stays, but no line is written.
            None => self.best.lines.clear(),
        }
        // A line may have been needed only beside one that is gone.
        self.prune(Routes::TestIfBaselineRan).await
    }
}
