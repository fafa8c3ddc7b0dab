//! Tries the likeliest candidate line of every argument in one lifecycle. `candidates` then tries the rest one at a time.

use super::candidates::add_line;
use super::conclusion::describe;
use super::{Attempt, Line, Repair};
use crate::body;
use crate::lifecycle::Scope;
use crate::outcome::{Key, attribute_of};

impl Repair<'_, '_> {
    /// Keeps the lines that repair their cells. Returns the best attempt before them, if there are any.
    pub(super) async fn try_batch(&mut self) -> Option<Attempt> {
        let mut batch = self.batch();
        if batch.len() < 2 || !self.can_afford_lifecycle() {
            return None;
        }
        let scope = Scope::of(batch.iter().map(|((_, path), _)| path.as_str()));
        let purpose = format!("with {} lines", batch.len());
        let mut trial = self
            .attempt(self.lines_with(&batch), scope, &purpose)
            .await?;
        if trial.loss(&self.best).is_some() {
            return None;
        }
        let gains = trial.outcome.gains(&self.best.outcome);
        batch.retain(|(key, _)| gains.contains(&key));
        if batch.is_empty() {
            return None;
        }
        // The cells of the other arguments show lines that are not kept.
        trial.outcome.scope = Some(batch.iter().map(|((_, path), _)| path.clone()).collect());
        let lines = self.lines_with(&batch);
        let best = Attempt {
            analysis: self.draft(&lines)?,
            outcome: self.best.outcome.updated_by(trial.outcome),
            lines,
        };
        Some(std::mem::replace(&mut self.best, best))
    }

    /// At most one line for each top-level argument. It ends before the first line for the whole object, which may
    /// repair the later cells too.
    fn batch(&self) -> Vec<(Key, Line)> {
        let mut batch = Vec::<(Key, Line)>::new();
        for (key, line) in self.candidates(&[], usize::MAX) {
            let Some(path) = line.fix.attribute_path() else {
                break;
            };
            let is_own_cell = attribute_of(&key) == Some(path) && !self.needs_whole_lifecycle(&key);
            let is_first = batch
                .iter()
                .all(|((_, other), _)| body::root(other) != body::root(path));
            if is_own_cell && is_first && self.has_failed_raw(&line.fix) != Some(true) {
                batch.push((key, line));
            }
        }
        batch
    }

    fn lines_with(&self, batch: &[(Key, Line)]) -> Vec<Line> {
        let mut lines = self.best.lines.clone();
        for (key, line) in batch {
            let proof = Some(describe(&self.best.outcome, key));
            add_line(
                &mut lines,
                Line {
                    proof,
                    ..line.clone()
                },
            );
        }
        lines
    }
}
