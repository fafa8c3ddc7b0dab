//! Notices that mapping lines have broken the *smallest create*, which has only the required arguments. It runs after
//! every lifecycle.
//!
//! Suppose that a trial has `default: 0` for `rank`, and the server rejects that with "rank is invalid". The lifecycle
//! then configures `rank` itself (an *adjustment*) and goes on. It would thus pass, although no user could leave `rank`
//! out. This file turns that into a failed create.

use super::ResourceTest;
use crate::outcome::{Cause, Cell, Failure, Outcome, Step};
use crate::plan::{Adjustments, is_stated};
use gen_lower::report::Analysis;

impl ResourceTest<'_, '_> {
    /// Fails the create in `outcome` if the lifecycle had to add arguments to it since `earlier`, the adjustments before
    /// that lifecycle. It also takes those arguments out again, so that later trials start as this one did.
    pub(super) fn check_smallest_create(
        &self,
        analysis: &Analysis,
        earlier: &Adjustments,
        outcome: &mut Outcome,
    ) {
        let mut needed = self.context.adjustments(self.type_name).added;
        needed.retain(|path| !earlier.added.contains(path));
        // If no create has worked before, the server may demand an argument whatever the lines are. Only a new `default`
        // is then to blame.
        if !self.best.outcome.is_proven(Step::Create, "") {
            needed.retain(|path| self.has_new_default(analysis, path));
        }
        let Some(first) = needed.first() else {
            return;
        };
        let message = format!("the server rejects a create unless `{first}` is configured");
        outcome.record(
            Step::Create,
            "",
            Cell::Failed(Failure::new(Cause::Rejected, message)),
        );
        self.context.readjust(self.type_name, |adjustments| {
            adjustments.added.retain(|path| !needed.contains(path));
            adjustments.demands.retain(|path, _| !needed.contains(path));
        });
    }

    /// Whether `analysis` gives the argument a `default` that the user's mapping lacks.
    fn has_new_default(&self, analysis: &Analysis, path: &str) -> bool {
        let has_default = |analysis: &Analysis| {
            let resource = analysis.model.resources.get(self.type_name);
            let attribute = resource.and_then(|resource| resource.attributes.find(path));
            attribute.is_some_and(|attribute| is_stated(attribute, &["default"]))
        };
        has_default(analysis) && !has_default(&self.fixer.borrow().analysis)
    }
}
