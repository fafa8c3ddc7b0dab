//! Tries candidate lines one at a time for each check that is not proven, and keeps those that help.
//!
//! If the removal of `motto` fails, a short lifecycle runs with `clear: send_null`, and if that does not help, another
//! with `clear: send_empty`. A whole lifecycle then confirms that the kept lines break nothing else.
//!
//! The lines come from `proposals`, and from those of the experiment that were set aside (`reserve`).

use super::describe::{describe, describe_loss};
use super::line::{Need, add_line, is_about};
use super::proposals::Proposals;
use super::prune::Routes;
use super::{Kind, Line, ResourceTest, Trial};
use crate::fix::derive::{self, Fix};

use crate::lifecycle::Scope;
use crate::outcome::{Cause, Cell, Key, Outcome, Step, attribute_of};
use crate::plan::TestPlan;
use crate::table::{Removal, trace::Tracer};

/// A line, with the check that it should fix.
pub(super) struct Candidate {
    pub check: Key,
    pub line: Line,
}

impl Candidate {
    /// The check's argument; empty for the whole object.
    pub fn path(&self) -> &str {
        let (_, path) = &self.check;
        path
    }
}

impl ResourceTest<'_, '_> {
    /// Tries the candidates. Returns whether a line for the whole object has helped.
    pub(super) async fn try_candidates(&mut self) -> bool {
        let mut seen = Vec::new();
        let mut is_restructured = false;
        // The last trial that a whole lifecycle has checked, to go back to. `None` while that is `self.best`.
        let mut fallback = self.try_batch().await;
        while !self.is_stopped() {
            let Some(Candidate { check: key, line }) = self.next_candidate(&seen) else {
                // The whole lifecycle may reach a check that an earlier failure had hidden.
                if self.recheck_all(fallback.take()).await {
                    continue;
                }
                break;
            };
            seen.push(line.fix.clone());
            let (step, _) = key;
            if step == Step::Remove && self.has_raw_removal_failed(&line.fix) {
                self.note_unhelpful(&line, "such a request did not unset the value".to_owned());
                continue;
            }
            if !self.grant_trial(&key) {
                continue;
            }
            let earlier = self.best.clone();
            if self.try_candidate(&key, &line).await {
                fallback.get_or_insert(earlier);
                // Lines for single arguments share one recheck at the end. A line for the whole object may change every
                // check, so the next candidates must be chosen from new results.
                let concerns_whole_object =
                    line.fix.attribute_path().is_none() || attribute_of(&key).is_none();
                if concerns_whole_object {
                    is_restructured |= self.recheck_all(fallback.take()).await;
                }
            }
        }
        self.recheck_all(fallback).await;
        is_restructured
    }

    /// Whether the experiment has sent what a `clear` line would, without an effect. That saves a lifecycle.
    pub(super) fn has_raw_removal_failed(&self, fix: &Fix) -> bool {
        self.did_raw_removal_fail(fix) == Some(true)
    }

    /// `None` if the experiment has sent no such request.
    fn did_raw_removal_fail(&self, fix: &Fix) -> Option<bool> {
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
        let has_changed_value = write.restores(keys, None);
        if !has_changed_value {
            return Some(true);
        }
        // A server may empty the values of a map, and keep its keys.
        Some(argument.keeps_keys(test_plan.attribute(path)?, keys, write))
    }

    /// Repeats all checks, and goes back to `earlier` if a proven one is lost. Returns whether the new lines stay.
    /// `earlier` is `None` if no line has been added since the last whole lifecycle.
    async fn recheck_all(&mut self, earlier: Option<Trial>) -> bool {
        let Some(earlier) = earlier else { return false };
        let trial = match self.context.effort.is_quick {
            // Each trial of a quick run is a whole lifecycle already.
            true => Some(self.best.clone()),
            false => {
                self.run_trial(self.best.lines.clone(), Scope::Whole, "with the new fixes")
                    .await
            }
        };
        let Some(trial) = trial else {
            self.best = earlier;
            return false;
        };
        let is_improvement =
            trial.loss(&earlier).is_none() && !trial.outcome.gains(&earlier.outcome).is_empty();
        self.best = trial;
        if !is_improvement {
            // The short lifecycles have misled, so each new line must show its need again.
            for line in &mut self.best.lines {
                if !earlier.has_line(&line.fix) {
                    line.need = Need::Unknown;
                }
            }
        }
        self.prune(Routes::Exempt).await;
        let stays = self.keep_unless_worse(earlier);
        self.learn_routes().await;
        stays
    }

    /// The likeliest untried line of each check.
    pub(super) fn all_candidates(&self) -> Vec<Candidate> {
        self.candidates(&[], usize::MAX)
    }

    fn next_candidate(&self, seen: &[Fix]) -> Option<Candidate> {
        self.candidates(seen, 1).pop()
    }

    /// The next untried line of at most `count` checks, each with the check that it should repair.
    fn candidates(&self, seen: &[Fix], count: usize) -> Vec<Candidate> {
        let Some(test_plan) = self.test_plan() else {
            return Vec::new();
        };
        let proposals = Proposals {
            test_plan: &test_plan,
            analysis: &self.best.analysis,
            table: &self.table,
            outcome: &self.best.outcome,
            family: self.context.options.searches.family(self.type_name),
        };
        // A replacement ends any failed update, so a trial of these would show nothing.
        let mut excluded =
            derive::doubtful_replacements(&self.table, &self.best.analysis, &test_plan);
        excluded.extend_from_slice(seen);
        excluded.extend(self.tried.iter().map(|tried| tried.fix.clone()));
        excluded.extend(super::fixes(&self.best.lines));
        let is_new = |line: &Line| excluded.iter().all(|fix| fix.entries != line.fix.entries);

        let mut candidates = Vec::new();
        for (key, cell) in self.checks_to_fix() {
            let mut lines = self.lines_for(&proposals, key, cell).into_iter();
            let next = lines
                .find(|line| is_new(line) && self.is_worth_trying(&line.fix, cell, &test_plan));
            candidates.extend(next.map(|line| Candidate {
                check: key.clone(),
                line,
            }));
            if candidates.len() == count {
                break;
            }
        }
        candidates
    }

    /// The failed checks that the overrides do not accept, and then, unless the run is quick, the others.
    fn checks_to_fix(&self) -> Vec<(&Key, &Cell)> {
        let accepted = self.apply_overrides(&mut self.best.outcome.clone());
        let (mut cells, others): (Vec<_>, Vec<_>) = self
            .best
            .outcome
            .cells
            .iter()
            .partition(|(_, cell)| matches!(cell, Cell::Failed(_)));
        cells.retain(|(key, _)| !accepted.contains(key));
        if !self.context.effort.is_quick {
            cells.extend(others);
        }
        cells
    }

    /// The reserved lines and the proposals for one check. One that has helped another resource comes first, unless it is
    /// a last resort.
    fn lines_for(&self, proposals: &Proposals, key: &Key, cell: &Cell) -> Vec<Line> {
        let mut lines = Vec::<Line>::new();
        if matches!(cell, Cell::Failed(_)) {
            lines.clone_from(&self.reserve);
            lines.retain(|line| is_about(&line.fix, key));
        }
        for fix in proposals.of(key, cell) {
            // A replacement ends any failed update, so a trial cannot justify it, and the user must decide.
            let kind = if fix.forces_replacement() {
                Kind::Advice
            } else {
                Kind::Proposed
            };
            lines.push(Line::new(fix, kind));
        }
        let fixer = self.fixer.borrow();
        lines.sort_by_key(|line| is_last_resort(&line.fix) || !fixer.has_accepted(&line.fix));
        lines
    }

    fn is_worth_trying(&self, fix: &Fix, cell: &Cell, test_plan: &TestPlan) -> bool {
        // No check would notice that a line breaks an untested variant, or resets a time to a constant.
        let may_do_harm = self.may_break_variants(fix) || derive::pins_time(fix, test_plan);
        // A replacement is only advice, which is not worth one more object that cannot be deleted.
        let wastes_object = fix.forces_replacement() && !self.context.may_create(self.type_name);
        // Only a failure justifies a line that overrides the user's own.
        let is_justified =
            matches!(cell, Cell::Failed(_)) || self.fixer.borrow().can_add(self.type_name, fix);
        is_justified && !may_do_harm && !wastes_object
    }

    /// Repeats the check with the line, and keeps the line if that has helped. Returns whether it has.
    async fn try_candidate(&mut self, key: &Key, line: &Line) -> bool {
        let mut lines = self.best.lines.clone();
        add_line(&mut lines, line.clone());
        let scope = if self.needs_whole_lifecycle(key) {
            Scope::Whole
        } else {
            Scope::of(
                attribute_of(key)
                    .into_iter()
                    .chain(line.fix.attribute_path()),
            )
        };
        let purpose = format!("with `{}`", self.line_text(&line.fix));
        let Some(mut trial) = self.run_trial(lines, scope, &purpose).await else {
            return false;
        };
        self.note_update(&line.fix, &trial.outcome);
        let lost = trial.loss(&self.best);
        if lost.is_none()
            && let Some(improved) = self.improved_check(key, &line.fix, &trial.outcome)
            && let Some(added) = trial.lines.last_mut()
        {
            added.need = Need::Shown(describe(&self.best.outcome, &improved));
            trial.outcome = self.best.outcome.updated_by(trial.outcome);
            self.best = trial;
            return true;
        }
        let result = describe(&trial.outcome, lost.unwrap_or(key));
        self.note_unhelpful(
            line,
            describe_loss(result, &trial.outcome, &self.best.outcome),
        );
        false
    }

    /// Whether a short lifecycle cannot repeat the check. A quick run has only whole lifecycles.
    pub(super) fn needs_whole_lifecycle(&self, key: &Key) -> bool {
        let Cell::Failed(failure) = &self.best.outcome.cells[key] else {
            return self.context.effort.is_quick;
        };
        // It takes two arguments for one update to erase the other.
        let has_erased = failure.cause == Cause::Overwritten;
        // A data source shows whether it has a value only if the object has that value.
        let has_lost_value =
            matches!(key.0, Step::DataSource | Step::List) && !failure.attribute.is_empty();
        has_erased || has_lost_value || self.context.effort.is_quick
    }

    /// The check that the line has improved: `key` if it is better in `trial`, or else any other.
    fn improved_check(&self, key: &Key, fix: &Fix, trial: &Outcome) -> Option<Key> {
        let mut gains = trial.gains(&self.best.outcome);
        if gains.contains(&key) {
            return Some(key.clone());
        }
        // A `default` or `clear` that has not helped its own check must end some other fault. It is not enough that a
        // further check could be tried.
        if fix.value_of("default").or(fix.value_of("clear")).is_some() {
            gains.retain(|gain| !matches!(self.best.outcome.cells[*gain], Cell::NotTried(_)));
        }
        gains.first().copied().cloned()
    }
}

/// Whether the line ends a failure by giving something up, so that it passes even where a better one exists.
fn is_last_resort(fix: &Fix) -> bool {
    fix.hides_drift()
        || fix.forces_replacement()
        || fix.sets("read", "never")
        || fix.value_of("required").is_some()
}
