//! Decides when to search for a resource's operations, and adds the lines that the search finds.
//!
//! If a create works but the read returns 404, or if every change forces replacement while the document has an unused
//! `PUT`, the model probably has the wrong operations. No line for a single argument would help.
//!
//! The search runs before the first lifecycle only if that could lose objects ([`ResourceTest::lacks_operations`]), and
//! otherwise after such a result ([`ResourceTest::may_lack_operations`]).

use super::ResourceTest;
use super::proposals::lacks_delete;
use crate::body;
use crate::fix::scope::{Names, uses};
use crate::fix::search;
use crate::outcome::{Cause, Step};
use crate::plan::{TestPlan, is_stated};

impl ResourceTest<'_, '_> {
    /// Whether a lifecycle without a search for the operations could lose objects.
    pub(super) fn lacks_operations(&self) -> bool {
        // An *assumed* resource is only a create that the run tries out. If the model has no testable resource for it, a
        // search must first find its other operations.
        if self.fixer.borrow().is_assumed(self.type_name) {
            let test_plans = self.context.test_plans(&self.best.analysis, self.type_name);
            return test_plans.is_err();
        }
        let is_complete = |plan: TestPlan| {
            plan.can_delete()
                && plan.resource.operations.read.is_some()
                && !plan.resource.deletes_others()
        };
        self.is_pending() && !self.test_plan().is_some_and(is_complete)
    }

    /// Whether the search comes before the experiment, which would learn little with wrong operations.
    pub(super) fn searches_first(&self) -> bool {
        let is_assumed = self.fixer.borrow().is_assumed(self.type_name);
        let is_in_doubt = self.context.effort.explores
            || self.may_lack_operations()
            || self.best.outcome.reads_nothing()
            || self.reads_only_keys();
        self.lacks_operations() || !is_assumed && self.is_pending() && is_in_doubt
    }

    /// Whether an import has shown no argument but those that address the object, as if the rest were in an envelope.
    fn reads_only_keys(&self) -> bool {
        let Some(test_plan) = self.test_plan() else {
            return false;
        };
        let mut imported = Vec::from_iter(self.best.outcome.cells.keys());
        imported.retain(|(step, path)| {
            *step == Step::Import && !path.is_empty() && !test_plan.is_key(path)
        });
        !imported.is_empty()
            && !imported
                .iter()
                .any(|(step, path)| self.best.outcome.is_proven(*step, path))
    }

    /// `scope` has decided this: under `--fix`, for a resource whose read and delete the mapping does not name.
    fn is_pending(&self) -> bool {
        self.context.options.searches.is_pending(self.type_name)
    }

    /// Whether the outcome so far suggests that a search may find better operations.
    pub(super) fn may_lack_operations(&self) -> bool {
        let may_search = self.context.options.searches.may_search(self.type_name);
        may_search && self.has_structural_failure() || self.may_lack_writes()
    }

    /// Whether an unused operation may be the update or the delete that the resource lacks.
    pub(super) fn may_lack_writes(&self) -> bool {
        if !self.context.options.searches.may_search(self.type_name) {
            return false;
        }
        let Some(test_plan) = self.test_plan() else {
            return false;
        };
        let (analysis, Some(family)) = (
            &self.best.analysis,
            self.context.options.searches.family(self.type_name),
        ) else {
            return false;
        };
        let writes = family.updates.iter().chain(&family.deletes);
        let mut unused = writes.filter(|write| !uses(analysis, &test_plan.resource, write.index));
        if lacks_delete(analysis, &test_plan) {
            return unused.next().is_some();
        }
        self.replaces_on_change(&test_plan)
            && unused.any(|write| !self.repeats_update(&test_plan, write.index))
    }

    /// Whether a check of the whole object has failed, or an update.
    fn has_structural_failure(&self) -> bool {
        self.best.outcome.failures().any(|((step, path), failure)| {
            let is_failed_update = *step == Step::Update && failure.cause != Cause::ProviderWarning;
            path.is_empty() || is_failed_update
        })
    }

    /// Whether a change of some argument forces replacement, although that argument does not name or address the object,
    /// and the mapping does not say so.
    fn replaces_on_change(&self, test_plan: &TestPlan) -> bool {
        let is_declared = |path: &str| {
            test_plan
                .attribute(body::root(path))
                .is_some_and(|one| is_stated(one, &["replace"]))
        };
        self.best.outcome.cells.keys().any(|(step, path)| {
            *step == Step::Update
                && test_plan.replaces(path)
                && !test_plan.is_key(path)
                && !is_declared(path)
        })
    }

    /// Whether the operation takes the same inputs as the resource's update, as a `PUT` beside a `PATCH` often does.
    fn repeats_update(&self, test_plan: &TestPlan, index: usize) -> bool {
        let analysis = &self.best.analysis;
        let inputs =
            |index: usize| Names::of_request(&analysis.api, &analysis.api.operations[index]).names;
        let update = test_plan.resource.operations.update.as_ref();
        update
            .and_then(|update| analysis.index_of(update))
            .is_some_and(|update| inputs(index) == inputs(update))
    }

    /// Adds the lines for the structure that a search finds. Returns whether there are any.
    pub(super) async fn search(&mut self) -> Result<bool, String> {
        let fixes = match search::run(self.context, self.fixer, self.type_name).await? {
            Ok(fixes) => fixes,
            Err(why) => {
                self.notes
                    .push(format!("the search for other operations ended: {why}"));
                return Ok(false);
            }
        };
        self.table.is_searched = true;
        let has_added = self.add_proposed(fixes);
        if has_added {
            self.unsettle();
        }
        self.learn_routes().await;
        Ok(has_added)
    }
}
