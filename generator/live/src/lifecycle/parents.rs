//! Checks that a parent can be updated and deleted while it has the test object (the *subject*). The parent's own test has
//! no children.
//!
//! ```text
//! PUT    /policies/7 {"rules": [{"id": 3}]}   400, and 200 once the rule is gone: the check fails
//! DELETE /policies/7                          409, or the next plan of the rule must create it again
//! ```

use super::Lifecycle;
use crate::fixture::ParentUpdate;
use crate::outcome::{Cause, Checked, Failure, Step};
use crate::server::Lookup;
use tfsdk_testing::Action;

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
        if self.update_parents().await {
            self.delete_parent().await;
        }
    }

    async fn has_settled_subject(&mut self) -> bool {
        !self.state().is_null() && self.expect_empty_plan("").await.is_ok()
    }

    /// Returns whether the subject is still as configured.
    async fn update_parents(&mut self) -> bool {
        if self.ruled_out(Step::Reference).is_some() {
            return true;
        }
        for update in self.fixture.parent_updates().await {
            self.begin(Step::Reference);
            self.current = None;
            if let Err(failure) = self.fixture.update_parent(&update).await {
                self.blame_subject(&update, &failure).await;
                return false;
            }
            if let Err(failure) = self
                .expect_empty_plan(&format!("after an update of its `{}`", update.type_name))
                .await
            {
                let failure = Failure {
                    cause: Cause::WithChildren,
                    ..*self.with_evidence(failure)
                };
                self.add_joint_failure(Step::Update, &update.reference, failure.into());
                return false;
            }
        }
        true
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
                Step::Update,
                &update.reference,
                Failure::new(Cause::WithChildren, message),
            );
        }
    }

    /// Deletes the parent outside Terraform, which would destroy the subject first. The server may refuse that.
    async fn delete_parent(&mut self) {
        let Some(parent) = self
            .fixture
            .deletable_parent()
            .filter(|_| self.try_begin(Step::Disappears))
        else {
            return;
        };
        let server = &self.context.server;
        if server
            .remove(parent, self.context.options.timeout)
            .await
            .is_err()
        {
            return;
        }
        self.fixture.forget_parent(parent);
        if let Err(failure) = self.expect_gone_with_parent().await {
            let failure = self.with_evidence(failure);
            let message = format!("after the deletion of its parent: {}", failure.message);
            self.add_joint_failure(
                Step::Disappears,
                "",
                Failure {
                    message,
                    ..*failure
                }
                .into(),
            );
        }
    }

    async fn expect_gone_with_parent(&mut self) -> Checked {
        if let Lookup::Found(_) = self.look().await {
            return Ok(());
        }
        let address = &self.subject.address;
        let state = self.fixture.terraform.state(address);
        // This makes the plan read the object again.
        self.fixture.terraform.set_state(address, state);
        let plan = self
            .fixture
            .terraform
            .plan(address, &self.subject.config)
            .await?
            .plan;
        match plan.action {
            Action::Create => Ok(()),
            _ => Err(self.unexpected_plan(&plan, "although the object is gone")),
        }
    }

    fn add_joint_failure(&mut self, step: Step, path: &str, failure: Box<Failure>) {
        if !self.is_over() {
            self.outcome
                .joint_failures
                .push(((step, path.to_owned()), failure));
        }
    }
}
