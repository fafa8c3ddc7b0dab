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
    /// If children wait, creates and destroys one object before the long part of the test.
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

    /// Lets the children start if `outcome`, which is that of the best lines, shows that objects come and go.
    pub(super) fn release_children(&self, outcome: &Outcome) {
        let parents = &self.context.parents;
        let works = outcome.is_proven(Step::Create, "") && outcome.is_proven(Step::Destroy, "");
        if !works || !parents.is_awaited(self.type_name) {
            return;
        }
        if self.best.lines.is_empty() {
            parents.release(self.type_name, None);
        } else if self.fixer.borrow().may_write() {
            parents.release(
                self.type_name,
                self.best.analysis.model.resources.get(self.type_name),
            );
        }
    }
}

/// Whether each of `checks` has the same result in one more lifecycle.
pub async fn recurs(
    context: &Context<'_>,
    analysis: &Analysis,
    type_name: &str,
    tested: &Tested,
    checks: &[Key],
) -> bool {
    let Ok(test_plans) = context.test_plans(analysis, type_name) else {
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
    // A check that only an unwritten line proves is reported as failed.
    checks
        .iter()
        .all(|key| match tested.remedies.contains_key(key) {
            true => !outcome.is_proven(key.0, &key.1),
            false => {
                outcome.cells.get(key).map(discriminant)
                    == tested.outcome.cells.get(key).map(discriminant)
            }
        })
}
