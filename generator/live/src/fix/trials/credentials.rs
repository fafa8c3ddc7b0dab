//! Finds the `sensitive` lines for the attributes in which a lifecycle has seen a secret. They get no trial, and are
//! written even if the resource fails.

use super::ResourceTest;
use crate::fix::derive::Fix;

impl ResourceTest<'_, '_> {
    /// The lines that this run may write. Any other becomes a note.
    pub(super) fn sensitive_lines(&mut self) -> Vec<Fix> {
        let mut fixes = Vec::new();
        for path in self.credentials.take() {
            let evidence = "a response has a value with the form of a secret";
            let fix = Fix::attribute(&path, "sensitive", true, evidence);
            if self.best.lines.iter().any(|line| line.fix.overlaps(&fix)) {
                continue;
            }
            if self.may_add_without_trial(&fix) {
                fixes.push(fix);
            } else {
                let note = format!("plans show `{path}`; {}", self.suggestion(&fix));
                self.best.outcome.note(note);
            }
        }
        fixes
    }
}
