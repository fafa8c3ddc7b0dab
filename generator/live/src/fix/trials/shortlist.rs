//! Chooses the next line to try for each check that is not proven. `batch` and `candidates` run the trials.
//!
//! If the removal of `motto` has failed, its lines are those that earlier steps have set aside, and then those from
//! `proposals`, such as `clear: send_null`. The first that is new and can do no unseen harm is next.

use super::line::is_about;
use super::optional_lines::kept_by_line;
use super::proposals::Proposals;
use super::{Kind, Line, ResourceTest, fixes};
use crate::fix::derive::{self, Fix};
use crate::outcome::{Cell, Key, Symptom};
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
    /// The likeliest untried line of each check.
    pub(super) fn all_candidates(&self) -> Vec<Candidate> {
        self.candidates(&[], usize::MAX)
    }

    pub(super) fn next_candidate(&self, seen: &[Fix]) -> Option<Candidate> {
        self.candidates(seen, 1).pop()
    }

    /// The next untried line of at most `count` checks, each with the check that it should repair. `seen` has the fixes
    /// that the caller has already been given, whether or not they got a trial.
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
        let excluded = self.excluded_fixes(seen, &test_plan);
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

    fn excluded_fixes(&self, seen: &[Fix], test_plan: &TestPlan) -> Vec<Fix> {
        // The module `unwritten` reports these from the experiment alone, so they need no trial.
        let analysis = &self.best.analysis;
        let reported = derive::replacements_for_ignored_updates(&self.table, analysis, test_plan);
        let tried = Vec::from_iter(self.tried.iter().map(|tried| tried.fix.clone()));
        [reported, tried, fixes(&self.best.lines), seen.to_vec()].concat()
    }

    /// Of the checks that the user does not accept, the failed ones, and then, unless the run is quick, the others. Those
    /// may get lines too: an update check may be not applicable only because the model lacks the operation.
    fn checks_to_fix(&self) -> Vec<(&Key, &Cell)> {
        let judged = self.judged(&self.best.outcome);
        let refusals = self.context.refusals.borrow();
        let needs_line = |(key, cell): &(&Key, &Cell)| match (cell, &judged.cells[*key]) {
            (Cell::NotApplicable(_), _) => true,
            (_, Cell::NotApplicable(_)) => false,
            // The experiment has not run, because other types have searched in vain.
            (Cell::Failed(failure) | Cell::Limited(failure), _) if self.table.created.is_none() => {
                !refusals.is_settled(
                    self.type_name,
                    &(key.1.clone(), Symptom::Check(key.0, failure.cause)),
                )
            }
            _ => true,
        };
        let (mut cells, others): (Vec<_>, Vec<_>) = self
            .best
            .outcome
            .cells
            .iter()
            .filter(needs_line)
            .partition(|(_, cell)| matches!(cell, Cell::Failed(_)));
        if !self.context.effort.is_quick {
            cells.extend(others);
        }
        cells
    }

    /// The lines for one check. One that has helped another resource comes first, unless it is a last resort, and
    /// one that could only be suggested comes last.
    fn lines_for(&self, proposals: &Proposals, key: &Key, cell: &Cell) -> Vec<Line> {
        let mut lines = Vec::<Line>::new();
        if matches!(cell, Cell::Failed(_)) {
            lines.clone_from(&self.set_aside);
            lines.retain(|line| is_about(&line.fix, key));
        }
        for fix in proposals.of(key, cell) {
            lines.push(match fix.value_of("kept_by") {
                Some(_) => self.line_for_secret(fix),
                // A replacement ends any failed update. Even after a passed trial it is only advice, and is not written.
                None if fix.forces_replacement() => Line::new(fix, Kind::Advice),
                None => Line::new(fix, Kind::Proposed),
            });
        }
        let fixer = self.fixer.borrow();
        lines.sort_by_cached_key(|line| {
            let is_unlikely = is_last_resort(&line.fix) || !fixer.has_accepted(&line.fix);
            (self.objection(&line.fix).is_some(), is_unlikely)
        });
        lines
    }

    /// The `kept_by` that requests have shown, or else the proposed one as advice. It ends the provider's stop even if the
    /// server erases the secret, so a passed trial proves nothing.
    fn line_for_secret(&self, proposed: Fix) -> Line {
        let kept = self.context.kept_secrets.borrow();
        let shown = proposed
            .attribute_path()
            .and_then(|path| Some(kept_by_line(path, *kept.get(path)?)));
        match shown {
            Some(fix) => Line::new(fix, Kind::Proposed),
            None => Line::new(proposed, Kind::Advice),
        }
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

    /// Whether the experiment has sent what a `clear` line would, without an effect. That saves a lifecycle.
    pub(super) fn has_raw_removal_failed(&self, fix: &Fix) -> bool {
        self.did_raw_removal_fail(fix).unwrap_or(false)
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
        // Without an initial value to compare with, `restores` says whether the write has changed the value at all.
        let initial = None;
        let has_changed_value = write.restores(keys, initial);
        if !has_changed_value {
            return Some(true);
        }
        // A server may empty the values of a map, and keep its keys.
        Some(argument.keeps_keys(test_plan.attribute(path)?, keys, write))
    }
}

/// Whether the line ends a failure by giving something up, so that it passes even where a better one exists.
fn is_last_resort(fix: &Fix) -> bool {
    fix.leaves_to_server()
        || fix.forces_replacement()
        || fix.sets("read", "never")
        || fix.value_of("required").is_some()
}
