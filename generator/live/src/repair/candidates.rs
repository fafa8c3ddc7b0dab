//! Tries candidate mapping lines one at a time for each check of the live test (a *cell*) that is not proven, and keeps
//! those that help.

use super::conclusion::{describe, describe_loss, is_about};
use super::observed::makes_optional;
use super::proposals::Proposals;
use super::{Attempt, Kind, Line, Repair};
use crate::derive::{self, Fix};
use crate::lifecycle::Scope;
use crate::outcome::{Cause, Cell, Key, Step, attribute_of};
use crate::searches::uses;
use crate::table::{Removal, trace::Tracer};

impl Repair<'_, '_> {
    /// Tries the candidates. Returns whether a line for the whole object has helped.
    pub(super) async fn try_candidates(&mut self) -> bool {
        let mut seen = Vec::new();
        let mut is_restructured = false;
        // The last attempt that a whole lifecycle has checked, to go back to. `None` while that is `self.best`.
        let mut checked = None;
        while let Some((key, line)) = self.next_candidate(&seen)
            && !self.is_stopped()
        {
            seen.push(line.fix.clone());
            if key.0 == Step::Remove && self.has_failed_raw(&line.fix) == Some(true) {
                self.discard(
                    &line,
                    "a request like that has not removed the value".to_owned(),
                );
                continue;
            }
            if !self.grant_trial(&key) {
                continue;
            }
            let earlier = self.best.clone();
            let Some(has_helped) = self.try_candidate(&key, &line).await else {
                continue;
            };
            if has_helped {
                checked.get_or_insert(earlier);
                // One lifecycle checks the lines of many arguments, but any other line may change all cells.
                if line.fix.attribute_path().is_none() || attribute_of(&key).is_none() {
                    is_restructured |= self.recheck_all(checked.take()).await;
                }
            }
        }
        self.recheck_all(checked).await;
        is_restructured
    }

    /// Whether the experiment has sent what a `clear` line would, without an effect. That saves a lifecycle.
    fn has_failed_raw(&self, fix: &Fix) -> Option<bool> {
        let removal = match &fix.entries[..] {
            [(_, how)] if how == "send_null" => Removal::Null,
            [(_, how)] if how == "send_empty" => Removal::Empty,
            _ => return None,
        };
        let path = fix.attribute_path()?;
        let argument = self.table.arguments.get(path)?;
        let test_plan = self.test_plan()?;
        let trace = argument.trace(&Tracer::new(
            &test_plan,
            path,
            &argument.value,
            &self.table.token,
        ))?;
        let write = argument.removals.get(&removal)?;
        let keys = trace.keys()?;
        Some(
            !write.restores(keys, None)
                || argument.keeps_keys(test_plan.attribute(path)?, keys, write),
        )
    }

    /// Repeats all cells, and goes back to `earlier` if a proven one is lost. Returns whether the new lines stay.
    async fn recheck_all(&mut self, earlier: Option<Attempt>) -> bool {
        let Some(earlier) = earlier else { return false };
        let attempt = match self.context.effort.is_quick {
            // Each of its trials is a whole lifecycle.
            true => Some(self.best.clone()),
            false => {
                self.attempt(self.best.lines.clone(), Scope::Whole, "with the new lines")
                    .await
            }
        };
        let Some(attempt) = attempt else {
            self.best = earlier;
            return false;
        };
        let is_sound =
            attempt.loss(&earlier).is_none() && !attempt.outcome.gains(&earlier.outcome).is_empty();
        self.best = attempt;
        for line in self
            .best
            .lines
            .iter_mut()
            .filter(|one| !is_sound && earlier.lines.iter().all(|own| own.fix != one.fix))
        {
            line.proof = None;
        }
        self.prune(false).await;
        let stays = self.keep_unless_worse(earlier);
        self.learn_routes().await;
        stays
    }

    /// The next untried line, with the cell that it should repair. Failed cells come first.
    fn next_candidate(&self, seen: &[Fix]) -> Option<(Key, Line)> {
        let test_plan = self.test_plan()?;
        let proposals = Proposals {
            test_plan: &test_plan,
            analysis: &self.best.analysis,
            table: &self.table,
            outcome: &self.best.outcome,
            family: self.context.options.searches.family(self.type_name),
        };
        // A replacement ends any failed update, so a trial of these would show nothing.
        let doubtful = derive::doubtful_replacements(&self.table, &self.best.analysis, &test_plan);
        let mut cells = Vec::from_iter(&self.best.outcome.cells);
        let accepted = self.accept_stated(&mut self.best.outcome.clone());
        cells.retain(|(key, cell)| !(accepted.contains(key) && matches!(cell, Cell::Failed(_))));
        if self.context.effort.is_quick {
            cells.retain(|(_, cell)| matches!(cell, Cell::Failed(_)));
        }
        cells.sort_by_key(|(_, cell)| !matches!(cell, Cell::Failed(_)));
        cells.into_iter().find_map(|(key, cell)| {
            let is_failed = matches!(cell, Cell::Failed(_));
            let spare = self.spare.iter().filter(|one| {
                is_failed && is_about(&one.fix, key) && one.kind != Kind::Optimisation
            });
            let proposed =
                proposals
                    .of(key, cell)
                    .into_iter()
                    .map(|fix| match fix.forces_replacement() {
                        // It ends any failed update, so only the experiment's controls can justify it.
                        true => Line::new(fix, Kind::Advice),
                        false => Line::new(fix, Kind::Remedy),
                    });
            // Only a failure justifies a line that overrides the user's own.
            let line = spare.cloned().chain(proposed).find(|Line { fix, .. }| {
                let is_same = |other: &Fix| other.entries == fix.entries;
                !seen
                    .iter().chain(&doubtful)
                    .chain(self.tried.iter().map(|one| &one.fix))
                    .any(is_same)
                    && !self.best.lines.iter().any(|one| is_same(&one.fix))
                    && !self.may_break_variants(fix)
 && !derive::pins_time(fix, &test_plan)
// A line that is never written is not worth another stuck object.
&& (!fix.forces_replacement() || self.context.may_create(self.type_name))
                    && (is_failed || self.fixer.borrow().can_add(self.type_name, fix))
            })?;
            Some((key.clone(), line))
        })
    }

    /// Repeats the cell with the line, and returns whether that has helped. `None` if the line gives no other provider.
    async fn try_candidate(&mut self, key: &Key, line: &Line) -> Option<bool> {
        let mut lines = self.best.lines.clone();
        lines.retain(|one| makes_optional(one) || !one.fix.overlaps(&line.fix));
        // The line may make others needless.
        for other in lines
            .iter_mut()
            .filter(|one| one.fix.attribute_path() == line.fix.attribute_path())
        {
            if line.fix.attribute_path().is_some() && other.kind != Kind::Observed {
                other.proof = None;
            }
        }
        lines.push(line.clone());
        // It takes two arguments for one update to erase the other.
        let needs_all = matches!(&self.best.outcome.cells[key], Cell::Failed(one) if one.cause == Cause::Overwritten);
        let own = attribute_of(key)
            .into_iter()
            .chain(line.fix.attribute_path());
        let scope = if needs_all || self.context.effort.is_quick {
            Scope::Whole
        } else {
            Scope::of(own)
        };
        let purpose = format!("with `{}`", self.line_text(&line.fix));
        let mut attempt = self.attempt(lines, scope, &purpose).await?;
        self.note_update(&line.fix, &attempt.outcome);
        let gains = attempt.outcome.gains(&self.best.outcome);
        match (
            attempt.loss(&self.best),
            gains.iter().find(|one| **one == key).or(gains.first()),
        ) {
            (None, Some(gain)) => {
                attempt.lines.last_mut()?.proof = Some(describe(&self.best.outcome, gain));
                attempt.outcome = self.best.outcome.updated_by(attempt.outcome);
                self.best = attempt;
                Some(true)
            }
            (lost, _) => {
                let result = describe(&attempt.outcome, lost.unwrap_or(key));
                self.discard(
                    line,
                    describe_loss(result, &attempt.outcome, &self.best.outcome),
                );
                Some(false)
            }
        }
    }

    /// Whether a search may find what the resource lacks.
    pub(super) fn may_lack_operations(&self) -> bool {
        let (searches, outcome) = (&self.context.options.searches, &self.best.outcome);
        let Some(test_plan) = self.test_plan() else {
            return false;
        };
        let has_unused = searches.family(self.type_name).is_some_and(|family| {
            let mut writes = family.updates.iter().chain(&family.deletes);
            writes.any(|one| !uses(&self.best.analysis, &test_plan.resource, one.index))
        });
        let is_replaced = |(step, path): &Key| {
            *step == Step::Update && test_plan.replaces(path) && !test_plan.is_key(path)
        };
        let is_structural = |(key, failure): (&Key, &crate::outcome::Failure)| {
            key.1.is_empty() || key.0 == Step::Update && failure.cause != Cause::ProviderWarning
        };
        searches.may_search(self.type_name)
            && (outcome.failures().any(is_structural)
                || has_unused && (!test_plan.can_delete() || outcome.cells.keys().any(is_replaced)))
    }
}
