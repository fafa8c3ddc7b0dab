//! Runs the two short lifecycles that are needed because several resources are tested at the same time.
//!
//! - Before: the test of `socket` waits until its parent `board` can be created and destroyed. One early lifecycle of
//!   `board` shows that, and *releases* its children.
//! - After: a check may have failed only because another test interfered. [`recurs`] repeats it.

use super::{ResourceTest, Tested};
use crate::context::Context;
use crate::lifecycle::{self, Scope};
use crate::outcome::{Key, Outcome, Step, attribute_of};
use gen_lower::report::Analysis;
use std::mem::discriminant;

impl ResourceTest<'_, '_> {
    /// If children wait, creates and destroys one object before the long part of the test. A quick run has no long
    /// part: it takes each type only through its smallest lifecycle.
    pub(super) async fn release_children_early(&self) {
        if self.context.parents.is_awaited(self.type_name)
            && !self.context.effort.is_quick
            && let Ok(outcome) = self
                .run_lifecycle(&self.best.analysis, Scope::Existence)
                .await
        {
            self.release_children(&outcome);
        }
    }

    /// Lets the children start if `outcome` has proven the create and the destroy. It comes from a lifecycle with the
    /// mapping lines kept so far, which `self.best` has.
    pub(super) fn release_children(&self, outcome: &Outcome) {
        let parents = &self.context.parents;
        let works = outcome.is_proven(Step::Create, "") && outcome.is_proven(Step::Destroy, "");
        if !works || !parents.is_awaited(self.type_name) {
            return;
        }
        if self.best.lines.is_empty() {
            // The children can use the resource as the user's mapping has it.
            parents.release(self.type_name, None);
        } else if self.fixer.borrow().may_write() {
            // The children may rely on the new lines only if `--fix` is going to write them.
            let repaired = self.best.analysis.model.resources.get(self.type_name);
            parents.release(self.type_name, repaired);
        }
    }
}

/// Whether each of `checks` has the same result in one more lifecycle. If not, or if that lifecycle cannot run, the
/// caller tests the resource again, alone.
pub async fn recurs(
    context: &Context<'_>,
    analysis: &Analysis,
    type_name: &str,
    tested: &Tested,
    checks: &[Key],
) -> bool {
    let Ok(test_plans) = context.test_plans(analysis, type_name) else {
        // The checks cannot be repeated, so their results stand.
        return true;
    };
    let paths = Vec::from_iter(checks.iter().filter_map(attribute_of));
    // No short lifecycle has both the checks of arguments and those of the whole object.
    let scope = match paths.is_empty() || paths.len() == checks.len() {
        true => Scope::of(paths),
        false => Scope::Whole,
    };
    let run = lifecycle::run(
        context,
        analysis,
        &test_plans,
        &tested.table,
        &tested.outcome,
        scope,
    );
    let Ok(outcome) = Box::pin(run).await else {
        return false;
    };
    checks.iter().all(|key| {
        let (step, path) = key;
        if tested.remedies.contains_key(key) {
            // A check that an unwritten mapping line would repair is marked as failed (see `missed_proofs`), although
            // the lifecycle may only have left it unproven.
            return !outcome.is_proven(*step, path);
        }
        let kind_of_result = |outcome: &Outcome| outcome.cells.get(key).map(discriminant);
        kind_of_result(&outcome) == kind_of_result(&tested.outcome)
    })
}
