//! Tries the likeliest candidate line of every argument in one lifecycle. `candidates` then tries the rest one at a time.
//!
//! If the removals of `motto` and `rank` have both failed, one trial has a `clear` for each. If only `motto` then
//! passes, only its line stays. If any proven check is lost, none does.

use super::describe::describe;
use super::line::{Need, add_line};
use super::shortlist::Candidate;
use super::{Line, ResourceTest, Trial};
use crate::body;
use crate::lifecycle::Scope;
use crate::outcome::attribute_of;

impl ResourceTest<'_, '_> {
    /// Keeps the lines that repair their checks. Returns the best trial before them, if there are any.
    pub(super) async fn try_batch(&mut self) -> Option<Trial> {
        let mut batch = self.batch();
        // A batch of one line would save no lifecycle.
        if batch.len() < 2 || !self.can_afford_lifecycle() {
            return None;
        }
        let scope = Scope::of(batch.iter().map(Candidate::path));
        let purpose = format!("with {} lines", batch.len());
        let mut trial = self
            .run_trial(self.lines_with(&batch), scope, &purpose)
            .await?;
        if trial.loss(&self.best).is_some() {
            return None;
        }
        let gains = trial.outcome.gains(&self.best.outcome);
        batch.retain(|candidate| gains.contains(&&candidate.check));
        if batch.is_empty() {
            return None;
        }
        // The other arguments were checked with lines that are now dropped, so their results do not count.
        trial.outcome.scope = Some(
            batch
                .iter()
                .map(|candidate| candidate.path().to_owned())
                .collect(),
        );
        let lines = self.lines_with(&batch);
        let best = Trial {
            analysis: self.rebuild(&lines)?,
            outcome: self.best.outcome.updated_by(trial.outcome),
            lines,
        };
        Some(std::mem::replace(&mut self.best, best))
    }

    /// At most one line for each top-level argument, so that each result can be traced to one line.
    fn batch(&self) -> Vec<Candidate> {
        let mut batch = Vec::<Candidate>::new();
        for candidate in self.all_candidates() {
            let Candidate { check, line } = &candidate;
            let Some(path) = line.fix.attribute_path() else {
                // A line for the whole object may repair the later checks too, so it must be tried before their lines.
                break;
            };
            let is_testable_alone =
                attribute_of(check) == Some(path) && !self.needs_whole_lifecycle(check);
            let is_first_of_argument = batch
                .iter()
                .all(|batched| body::root(batched.path()) != body::root(path));
            if is_testable_alone && is_first_of_argument && !self.has_raw_removal_failed(&line.fix)
            {
                batch.push(candidate);
            }
        }
        batch
    }

    /// The best lines and those of `batch`. The evidence for each new line is the result that its check has without it.
    fn lines_with(&self, batch: &[Candidate]) -> Vec<Line> {
        let mut lines = self.best.lines.clone();
        for Candidate { check, line } in batch {
            let need = Need::Shown(describe(&self.best.outcome, check));
            add_line(
                &mut lines,
                Line {
                    need,
                    ..line.clone()
                },
            );
        }
        lines
    }
}
