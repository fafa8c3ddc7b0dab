//! Tries candidate lines one at a time for each check that is not proven, and keeps those that help.
//!
//! If the removal of `motto` fails, a short lifecycle runs with `clear: send_null`, and if that does not help, another
//! with `clear: send_empty`. A whole lifecycle then confirms that the kept lines break nothing else.
//!
//! `shortlist` chooses the lines.

use super::describe::{describe, describe_loss};
use super::line::{Need, add_line};
use super::routes::Routes;
use super::shortlist::Candidate;
use super::{Line, ResourceTest, Trial};
use crate::fix::derive::Fix;

use crate::lifecycle::Scope;
use crate::outcome::{Cause, Cell, Key, Outcome, Step, attribute_of};

impl ResourceTest<'_, '_> {
    /// Tries the candidates. Returns whether a line for the whole object has helped.
    pub(super) async fn try_candidates(&mut self) -> bool {
        let mut seen = Vec::new();
        let mut has_object_line_helped = false;
        // The last trial that a whole lifecycle has checked, to go back to. `None` while that is `self.best`.
        // `try_batch` first tries several lines at once, and returns the trial before them if it keeps any.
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
                    let stays = self.recheck_all(fallback.take()).await;
                    // `kept_by` only ends a stop of the provider, which does not hinder the experiment's raw requests.
                    has_object_line_helped |= stays && line.fix.value_of("kept_by").is_none();
                }
            }
        }
        self.recheck_all(fallback).await;
        has_object_line_helped
    }

    /// Repeats all checks, and goes back to `earlier` if a proven one is lost. Returns whether the new lines stay.
    /// `earlier` is `None` if no line has been added since the last whole lifecycle. The result is then false.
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
        // Needless lines are dropped. A *route* changes how the object is created, read or deleted, and may stay
        // untested, because a trial without it could leave its object on the server.
        self.prune(Routes::TestIfBaselineRan).await;
        self.revert_if_loss_remains(&earlier);
        let stays = !self.best.lines_added_since(&earlier).is_empty();
        // The cleanup gets the operations of the lines that stay.
        self.learn_routes().await;
        stays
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
        // If the line names an update operation, `unproven_replacements` needs to know whether it is ruled out.
        self.note_update(&line.fix, &trial.outcome);
        let lost = trial.loss(&self.best);
        if lost.is_none()
            && let Some(improved) = self.improved_check(key, &line.fix, &trial.outcome)
            && let Some(added) = trial.lines.last_mut()
        {
            added.need = Need::Shown(describe(&self.best.outcome, &improved));
            // A short lifecycle has only some checks, so the others keep their results.
            trial.outcome = self.best.outcome.updated_by(trial.outcome);
            self.best = trial;
            return true;
        }
        let result = match lost {
            Some(lost) => describe_loss(&line.fix, lost, &trial.outcome, &self.best.outcome),
            None => describe(&trial.outcome, key),
        };
        self.note_unhelpful(line, result);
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
        let (step, _) = key;
        let has_lost_value =
            matches!(step, Step::DataSource | Step::List) && !failure.attribute.is_empty();
        has_erased || has_lost_value || self.context.effort.is_quick
    }

    /// The check that the line has improved: `key` if it is better in `trial`, or else any other.
    fn improved_check(&self, key: &Key, fix: &Fix, trial: &Outcome) -> Option<Key> {
        let mut gains = trial.gains(&self.best.outcome);
        if gains.contains(&key) {
            return Some(key.clone());
        }
        // A `default` or `clear` that has not helped its own check must end some other fault. A check that goes from
        // "not tried" to proven does not count.
        if fix.value_of("default").or(fix.value_of("clear")).is_some() {
            gains.retain(|gain| !matches!(self.best.outcome.cells[*gain], Cell::NotTried(_)));
        }
        gains.first().copied().cloned()
    }
}
