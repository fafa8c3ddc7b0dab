//! Marks in the report what the crate's hooks, or their absence, mean for each resource.

use super::{Report, Status};
use crate::fix::mapping::Fixer;
use crate::hooks::needs_crate;
use crate::plan::Planner;
use tfsdk_rest::hooks::remote;

const THROUGH_HOOKS: &str =
    "its hooks ran in every check, so a hook may be the cause of a failure or of a mapping fix";
const UNVALIDATED: &str = "its `validate` hooks did not run; `--lock CRATE` runs them";

/// What was not run for lack of the crate. It keeps its recorded results.
#[derive(Debug, Default)]
pub(super) struct NeedsCrate {
    pub resource: bool,
    /// The optional references to such resources.
    pub references: Vec<String>,
}

impl Report {
    /// The resources that were not run, because they or their parents have hooks. [`Self::text`] leaves them out.
    pub fn needing_crate(&self) -> Vec<&str> {
        let unrun = self
            .resources
            .iter()
            .filter(|(_, resource)| resource.needs_crate.resource);
        unrun.map(|(name, _)| name.as_str()).collect()
    }

    pub(super) fn note_hooks(&mut self, planner: &Planner, fixer: &Fixer) {
        let mut all = fixer.analysis.model.resources.values();
        if all.all(|resource| resource.hooks.is_empty()) {
            return;
        }
        for (name, report) in &mut self.resources {
            let Some(plan) = planner.test_plan(name) else {
                continue;
            };
            let references = plan.references.into_iter();
            let unrun =
                references.filter(|(_, reference)| needs_crate(planner, &reference.type_name));
            report.needs_crate = NeedsCrate {
                resource: report.steps.is_empty() && needs_crate(planner, name),
                references: unrun.map(|(path, _)| path).collect(),
            };
            if plan.resource.hooks.is_empty() || report.verdict == Status::Skipped {
                continue;
            }
            let note = if !remote::is_connected() {
                UNVALIDATED
            } else if fixer.may_write() || report.verdict == Status::Failed {
                THROUGH_HOOKS
            } else {
                continue;
            };
            if report.notes.iter().all(|known| known != note) {
                report.notes.push(note.to_owned());
            }
        }
    }
}
