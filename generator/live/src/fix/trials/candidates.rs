//! Tries candidate mapping lines one at a time for each check of the live test (a *cell*) that is not proven, and keeps
//! those that help.

use super::conclusion::{describe, describe_loss, is_about};
use super::observed::makes_optional;
use super::proposals::Proposals;
use super::{Attempt, Kind, Line, Repair};
use crate::fix::derive::{self, Fix};
use crate::fix::scope::uses;
use crate::lifecycle::Scope;
use crate::outcome::{Cause, Cell, Key, Outcome, Step, attribute_of};
use crate::plan::TestPlan;
use crate::table::{Removal, trace::Tracer};

impl Repair<'_, '_> {
    /// Tries the candidates. Returns whether a line for the whole object has helped.
    pub(super) async fn try_candidates(&mut self) -> bool {
        let mut seen = Vec::new();
        let mut is_restructured = false;
        // The last attempt that a whole lifecycle has checked, to go back to. `None` while that is `self.best`.
        let mut checked = self.try_batch().await;
        while !self.is_stopped() {
            let Some((key, line)) = self.candidates(&seen, 1).pop() else {
                // The whole lifecycle may reach a check that an earlier failure had hidden.
                if self.recheck_all(checked.take()).await {
                    continue;
                }
                break;
            };
            seen.push(line.fix.clone());
            if key.0 == Step::Remove && self.has_failed_raw(&line.fix) == Some(true) {
                self.discard(&line, "such a request did not unset the value".to_owned());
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
    pub(super) fn has_failed_raw(&self, fix: &Fix) -> Option<bool> {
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
                self.attempt(self.best.lines.clone(), Scope::Whole, "with the new fixes")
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

    /// The next untried line of at most `count` cells, each with the cell that it should repair.
    pub(super) fn candidates(&self, seen: &[Fix], count: usize) -> Vec<(Key, Line)> {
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
        let mut known = derive::doubtful_replacements(&self.table, &self.best.analysis, &test_plan);
        known.extend_from_slice(seen);
        known.extend(self.tried.iter().map(|tried| tried.fix.clone()));
        known.extend(super::fixes(&self.best.lines));
        let is_new = |line: &Line| known.iter().all(|fix| fix.entries != line.fix.entries);

        let mut candidates = Vec::new();
        for (key, cell) in self.cells_to_repair() {
            let mut lines = self.lines_for(&proposals, key, cell).into_iter();
            let next = lines
                .find(|line| is_new(line) && self.is_worth_trying(&line.fix, cell, &test_plan));
            candidates.extend(next.map(|line| (key.clone(), line)));
            if candidates.len() == count {
                break;
            }
        }
        candidates
    }

    /// The failed cells that the overrides do not accept, and then, unless the run is quick, the others.
    fn cells_to_repair(&self) -> Vec<(&Key, &Cell)> {
        let accepted = self.accept_stated(&mut self.best.outcome.clone());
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

    /// The experiment's unused lines and the proposals for one cell. One that has helped another resource comes first.
    fn lines_for(&self, proposals: &Proposals, key: &Key, cell: &Cell) -> Vec<Line> {
        let mut lines = Vec::<Line>::new();
        if matches!(cell, Cell::Failed(_)) {
            lines.clone_from(&self.spare);
            lines.retain(|line| is_about(&line.fix, key));
        }
        for fix in proposals.of(key, cell) {
            // It ends any failed update, so only the experiment's controls can justify it.
            let kind = if fix.forces_replacement() {
                Kind::Advice
            } else {
                Kind::Remedy
            };
            lines.push(Line::new(fix, kind));
        }
        let fixer = self.fixer.borrow();
        lines.sort_by_key(|line| is_last_resort(&line.fix) || !fixer.has_accepted(&line.fix));
        lines
    }

    fn is_worth_trying(&self, fix: &Fix, cell: &Cell, test_plan: &TestPlan) -> bool {
        let may_do_harm = self.may_break_variants(fix) || derive::pins_time(fix, test_plan);
        // A line that is never written is not worth another stuck object.
        let wastes_object = fix.forces_replacement() && !self.context.may_create(self.type_name);
        // Only a failure justifies a line that overrides the user's own.
        let is_justified =
            matches!(cell, Cell::Failed(_)) || self.fixer.borrow().can_add(self.type_name, fix);
        is_justified && !may_do_harm && !wastes_object
    }

    /// Repeats the cell with the line, and returns whether that has helped. `None` if the line gives no other provider.
    async fn try_candidate(&mut self, key: &Key, line: &Line) -> Option<bool> {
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
        let mut attempt = self.attempt(lines, scope, &purpose).await?;
        self.note_update(&line.fix, &attempt.outcome);
        let lost = attempt.loss(&self.best);
        if lost.is_none()
            && let Some(repaired) = self.repaired_cell(key, &line.fix, &attempt.outcome)
        {
            attempt.lines.last_mut()?.proof = Some(describe(&self.best.outcome, &repaired));
            attempt.outcome = self.best.outcome.updated_by(attempt.outcome);
            self.best = attempt;
            return Some(true);
        }
        let result = describe(&attempt.outcome, lost.unwrap_or(key));
        self.discard(
            line,
            describe_loss(result, &attempt.outcome, &self.best.outcome),
        );
        Some(false)
    }

    pub(super) fn needs_whole_lifecycle(&self, key: &Key) -> bool {
        // It takes two arguments for one update to erase the other.
        let has_erased = matches!(&self.best.outcome.cells[key], Cell::Failed(failure) if failure.cause == Cause::Overwritten);
        // A data source shows whether it has a value only if the object has that value.
        let has_lost_value = matches!(key.0, Step::DataSource | Step::List)
            && matches!(&self.best.outcome.cells[key], Cell::Failed(failure) if !failure.attribute.is_empty());
        has_erased || has_lost_value || self.context.effort.is_quick
    }

    /// `key` if it is better in `trial`, or else another cell. A `default` or `clear` that leaves its own cell as it was must
    /// end some fault: it is not enough that a further check could be tried.
    fn repaired_cell(&self, key: &Key, fix: &Fix, trial: &Outcome) -> Option<Key> {
        let mut gains = trial.gains(&self.best.outcome);
        if gains.contains(&key) {
            return Some(key.clone());
        }
        if fix.value_of("default").or(fix.value_of("clear")).is_some() {
            gains.retain(|gain| !matches!(self.best.outcome.cells[*gain], Cell::NotTried(_)));
        }
        gains.first().copied().cloned()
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

/// Adds the line in place of those for the same keys. It may make the others of its argument needless, so they lose
/// their proofs.
pub(super) fn add_line(lines: &mut Vec<Line>, line: Line) {
    lines.retain(|other| makes_optional(other) || !other.fix.overlaps(&line.fix));
    let path = line.fix.attribute_path();
    for other in lines.iter_mut() {
        if path.is_some() && other.fix.attribute_path() == path && other.kind != Kind::Observed {
            other.proof = None;
        }
    }
    lines.push(line);
}

/// Whether the line ends a failure by giving something up, so that it passes even where a better one exists.
fn is_last_resort(fix: &Fix) -> bool {
    fix.hides_drift()
        || fix.forces_replacement()
        || fix.sets("read", "never")
        || fix.value_of("required").is_some()
}
