//! Handles the *routes*: the lines by which the provider creates, finds or deletes its objects, such as `id` or
//! `delete`.
//!
//! A trial without `delete: POST /pets/drop` would leave its object on the server. So the routes that a search has
//! found before the first lifecycle get no such trial. They only have to pass the create and the destroy at the end.

use super::describe::describe;
use super::{Line, ResourceTest};
use crate::outcome::{Cause, Step};
use crate::server::Object;
use gen_lower::report::Analysis;
use std::slice;

/// What `prune` does with routes.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Routes {
    /// Leave them out only if the baseline has already run without them, so that one more such trial adds no risk.
    TestIfBaselineRan,
    /// Leave them out like any other line.
    TestAlways,
}

impl ResourceTest<'_, '_> {
    /// Whether an object would be created, read or deleted differently without the line.
    pub(super) fn is_route(&self, line: &Line) -> bool {
        if line.fix.attribute_path().is_some() {
            return false;
        }
        // A journal entry has the requests that create, find and delete an object. Its marker does not matter here.
        let no_marker = "";
        let object = |analysis: &Analysis| {
            let resource = analysis.model.resources.get(self.type_name)?;
            Some(Object::new(self.type_name, resource, no_marker))
        };
        let rebuilt = self.rebuild(&self.lines_except(slice::from_ref(&line.fix)));
        match (
            rebuilt.as_deref().and_then(object),
            object(&self.best.analysis),
        ) {
            (Some(without), Some(with)) => {
                !without.has_routes_of(&with) || without.create != with.create
            }
            // Without the line there is no such resource at all.
            _ => true,
        }
    }

    /// Checks the lines that a search has added before the first lifecycle, and that therefore had no trial. They are
    /// dropped unless the provider creates and deletes its objects with them.
    pub(super) async fn check_routes(&mut self) {
        let is_for_whole_object = |line: &Line| line.fix.attribute_path().is_none();
        let has_untried_routes =
            self.baseline.is_none() && self.best.lines.iter().any(is_for_whole_object);
        if !has_untried_routes || self.is_stopped() {
            return;
        }
        let outcome = &self.best.outcome;
        let fatal_failure = outcome
            .failures()
            .find(|((step, path), failure)| match step {
                // The create of the whole object, whose failure has ended the lifecycle.
                Step::Create => path.is_empty() && !outcome.is_finished,
                Step::Destroy => matches!(failure.cause, Cause::NotDestroyed | Cause::Rejected),
                _ => false,
            });
        match fatal_failure.map(|(key, _)| describe(outcome, key)) {
            Some(result) => {
                for line in self.best.lines.clone() {
                    self.note_unhelpful(&line, result.clone());
                }
                self.fall_back_to(Vec::new()).await
            }
            // The provider does not notice a deleted object. One of the lines may be the cause, so each gets a trial.
            None if outcome.has_failed(Step::Disappears, "") => {
                self.prune(Routes::TestAlways).await
            }
            None => {}
        }
    }

    /// Gives the cleanup the best trial's operations, for the objects that were created with wrong ones.
    pub(super) async fn learn_routes(&self) {
        if let Some(resource) = self.best.analysis.model.resources.get(self.type_name) {
            self.context
                .server
                .learn_routes(self.type_name, resource)
                .await;
        }
    }
}
