//! Checks that a parent can be updated while it has the test object (the *subject*). The parent's own test has no children.
//!
//! ```text
//! PUT /policies/7 {"rules": [{"id": 3}]}   400, and 200 once the rule is gone: the check fails
//! ```
//!
//! The parent is not deleted first, because a server may then keep the subject where no request reaches it.

use super::Lifecycle;
use crate::fixture::ParentUpdate;
use crate::outcome::{Cause, Failure, Step};

impl Lifecycle<'_> {
    /// The last step of a lifecycle with all checks.
    pub(super) async fn check_parents(&mut self) {
        let is_sound = self.outcome.conflicts.is_empty()
            && self.outcome.is_proven(Step::Plan, "")
            && self.outcome.is_proven(Step::Destroy, "");
        if !is_sound
            || self.outcome.scope.is_some()
            || self.is_over()
            || self.test_plan.is_singleton()
        {
            return;
        }
        let has_parents = self.test_plan.references.values().any(|one| one.is_needed);
        if !has_parents || !self.has_settled_subject().await && !self.recreate().await {
            return;
        }
        self.update_parents().await;
    }

    async fn has_settled_subject(&mut self) -> bool {
        !self.state().is_null() && self.expect_empty_plan("").await.is_ok()
    }

    async fn update_parents(&mut self) {
        if self.ruled_out(Step::Reference).is_some() {
            return;
        }
        for update in self.fixture.parent_updates().await {
            self.begin(Step::Reference);
            self.current = None;
            if let Err(failure) = self.fixture.update_parent(&update).await {
                self.blame_subject(&update, &failure).await;
                return;
            }
            if let Err(failure) = self
                .expect_empty_plan(&format!("after an update of its `{}`", update.type_name))
                .await
            {
                let failure = Failure {
                    cause: Cause::WithChildren,
                    ..*self.with_evidence(failure)
                };
                self.add_joint_failure(&update.reference, failure.into());
                return;
            }
        }
    }

    /// Repeats the parent's failed update without the subject. If it fails again, it belongs to the parent's own test.
    async fn blame_subject(&mut self, update: &ParentUpdate, failure: &Failure) {
        self.fixture.discard(&self.subject.clone()).await;
        if self.fixture.can_update_parent(update).await {
            let message = format!(
                "its `{}` cannot be updated while it has this object: {}",
                update.type_name, failure.message
            );
            self.add_joint_failure(
                &update.reference,
                Failure::new(Cause::WithChildren, message),
            );
        }
    }

    fn add_joint_failure(&mut self, path: &str, failure: Box<Failure>) {
        if !self.is_over() {
            self.outcome
                .joint_failures
                .push(((Step::Update, path.to_owned()), failure));
        }
    }
}
