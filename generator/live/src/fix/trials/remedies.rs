//! Attaches the lines that have helped but were not written to the checks that they fix. The report prints these
//! *remedies* below each failure.
//!
//! Without `--fix`, a trial may show that `clear: send_empty` lets the removal of `motto` pass. The report then has that
//! check as failed, with this line as its remedy.

use super::line::is_about;
use super::missed_proofs::mark_as_failed;
use super::{Line, ResourceTest, Trial};
use crate::draft::{Addition, edit};
use crate::outcome::{Key, Outcome};
use std::collections::BTreeMap;

impl ResourceTest<'_, '_> {
    /// Groups the unwritten lines by the checks that they fix, and marks those checks as failed in `outcome`.
    ///
    /// `with_all` is the trial with all lines that have helped. `self.best` and `outcome` have only the written ones.
    pub(super) fn remedies(
        &self,
        with_all: &Trial,
        outcome: &mut Outcome,
    ) -> BTreeMap<Key, Vec<Addition>> {
        let unwritten = with_all.lines_added_since(&self.best);
        let mut remedies = BTreeMap::<Key, Vec<Line>>::new();
        // The outcome of an interrupted run is incomplete, and so cannot be compared.
        if !unwritten.is_empty() && !self.is_stopped() {
            for key in mark_as_failed(&with_all.outcome, outcome) {
                let related_lines = unwritten.iter().filter(|line| is_about(&line.fix, &key));
                remedies.insert(key.clone(), related_lines.cloned().collect());
            }
        }

        // The remaining lines fix faults that the reported failures have hidden.
        let is_attached = |line: &Line| {
            remedies
                .values()
                .flatten()
                .any(|remedy| remedy.fix == line.fix)
        };
        let remaining = Vec::from_iter(unwritten.into_iter().filter(|line| !is_attached(line)));
        match remedies.values_mut().next() {
            Some(of_first_failure) => of_first_failure.extend(remaining),
            None => self.suggest_in_notes(&remaining, outcome),
        }
        remedies
            .into_iter()
            .map(|(key, lines)| (key, self.suggestions(&lines)))
            .collect()
    }

    fn suggest_in_notes(&self, lines: &[Line], outcome: &mut Outcome) {
        for addition in self.suggestions(lines) {
            outcome.notes.push(format!(
                "more checks pass with this mapping line: {}: {}",
                addition.suggestion(),
                addition.evidence
            ));
        }
    }

    fn suggestions(&self, lines: &[Line]) -> Vec<Addition> {
        let fixer = self.fixer.borrow();
        let mut additions = Vec::new();
        for line in lines {
            let mut fix = line.suggestion();
            if let Some(objection) = self.objection(&line.fix) {
                fix.evidence += &format!("; but {objection}");
            }
            let of_line = fixer.additions_for(self.type_name, &fix);
            additions.extend(edit::by_attribute(of_line));
        }
        additions
    }
}
