//! Asks `derive::proofs` whether a line may be written. One that it objects to is tried last, and only suggested.
//!
//! An experiment that runs with `required: true` sends no create without the argument, and so cannot prove that line. A
//! line is therefore judged by the last experiment without it.

use super::{Kind, Line, ResourceTest};
use crate::fix::derive::Fix;
use crate::fix::derive::proofs::Evidence;

impl ResourceTest<'_, '_> {
    /// Why the line is only a suggestion, even if a check is better with it.
    pub(super) fn objection(&self, fix: &Fix) -> Option<String> {
        if let Some((_, objection)) = self.objections.iter().find(|(judged, _)| judged == fix) {
            return objection.clone();
        }
        let test_plan = self.test_plan()?;
        let fixer = self.fixer.borrow();
        let evidence = Evidence {
            table: &self.table,
            analysis: &self.best.analysis,
            test_plan: &test_plan,
            original: fixer.analysis.model.resources.get(self.type_name),
            updated: &self.updated.borrow(),
            unreturned: &self.best.outcome.unreturned,
        };
        evidence.objection(fix)
    }

    /// Judges the best lines, before another experiment replaces the table.
    pub(super) fn judge_lines(&mut self) {
        self.objections = self
            .best
            .lines
            .iter()
            .map(|line| (line.fix.clone(), self.objection(&line.fix)))
            .collect();
    }

    /// Whether this run may write a line that needs no trial, and the mapping is valid with it.
    pub(super) fn may_add_without_trial(&self, fix: &Fix) -> bool {
        let is_writable = {
            let fixer = self.fixer.borrow();
            fixer.may_write() && fixer.can_add(self.type_name, fix)
        };
        let mut lines = self.best.lines.clone();
        lines.push(Line::new(fix.clone(), Kind::Observed));
        is_writable && self.rebuild(&lines).is_some()
    }
}
