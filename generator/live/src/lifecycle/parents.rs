//! Updates and destroys a parent while it has the test object (the *subject*). The parent's own test has no children.
//!
//! ```text
//! PUT    /policies/7 {"rules": [{"id": 3}]}   400, and 200 once the rule is gone: the check fails
//! DELETE /policies/7                          the destroy fails, or the policy is gone and the rule's next plan works
//! GET    /policies/7/rules/3                  404, so the delete cascades, which `fix/trials/cascades` writes down
//! ```

use super::Lifecycle;
use crate::fixture::{Destroyed, Parent, ParentUpdate, State};
use crate::marks;
use crate::outcome::{Cause, Checked, Failure, Key, Step};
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
        if !has_parents {
            return self.check_tree().await;
        }
        if !self.has_settled_subject().await && !self.recreate().await {
            return;
        }
        if self.update_parents().await {
            self.destroy_parents().await;
            self.check_tree().await;
        }
    }

    pub(super) async fn has_settled_subject(&mut self) -> bool {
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
                self.add_joint_failure((Step::Update, update.reference), failure.into());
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
                (Step::Update, update.reference.clone()),
                Failure::new(Cause::WithChildren, message),
            );
        }
    }

    /// Destroys one parent after another, until the server lets one go.
    async fn destroy_parents(&mut self) {
        let mut parents = self.fixture.destroyable_parents();
        // Once its parent is gone, only its marker can prove that the subject is the run's.
        let is_marked =
            !parents.is_empty() && marks::is_marked(&self.read().await, &self.subject.marker);
        parents.retain(|parent| is_marked || parent.is_in_url);
        for parent in parents {
            if !self.try_begin(Step::Disappears) {
                return;
            }
            let state = self.fixture.terraform.state(&self.subject.address);
            let goes_first = !is_marked
                || self
                    .fixture
                    .may_hide_child(&parent, &self.subject.marker)
                    .await;
            if goes_first && !self.discard_subject().await {
                return;
            }
            // Once it is gone, no read can show what the removal of earlier objects has done to it.
            if let Some(conflict) = self.fixture.conflict(Step::Remove, &parent.slot).await {
                return self.outcome.conflicts.push(conflict);
            }
            self.current = None;
            let (step, result) = match self.fixture.destroy_parent(&parent).await {
                Destroyed::No | Destroyed::OnlyInState if goes_first => return,
                Destroyed::No => continue,
                Destroyed::OnlyInState => (
                    Step::Destroy,
                    Err(Failure::new(
                        Cause::NotDestroyed,
                        "that object is still on the server, and no longer in the state",
                    )),
                ),
                Destroyed::Yes => {
                    let result = self.plan_without_parent(state).await;
                    if !goes_first && matches!(self.look().await, Lookup::Missing) {
                        let cascade = (parent.type_name.clone(), parent.argument.clone());
                        self.outcome.cascades.insert(cascade);
                    }
                    (Step::Disappears, result)
                }
            };
            if let Err(failure) = result {
                self.blame_destroy(step, &parent, failure);
            }
            return;
        }
    }

    /// Returns whether it is gone.
    pub(super) async fn discard_subject(&mut self) -> bool {
        self.fixture.discard(&self.subject.clone()).await;
        let server = &self.context.server;
        let index = server.latest(&self.subject.marker);
        index.is_some_and(|index| !server.object(index).is_alive())
    }

    /// Plans from the subject's earlier `state`, to which a subject that went first has gone with its parent. If it still
    /// exists, any plan is right that has no error.
    async fn plan_without_parent(&mut self, state: State) -> Checked {
        let (address, config) = (&self.subject.address, &self.subject.config);
        self.fixture.terraform.set_state(address, state);
        let plan = self.fixture.terraform.plan(address, config).await?.plan;
        match self.look().await {
            Lookup::Missing if plan.action != Action::Create => {
                Err(self.unexpected_plan(&plan, "although the object is gone"))
            }
            _ => Ok(()),
        }
    }

    fn blame_destroy(&mut self, step: Step, parent: &Parent, failure: Box<Failure>) {
        let failure = self.with_evidence(failure);
        let failure = Failure {
            cause: Cause::WithChildren,
            message: format!(
                "after a destroy of its `{}`: {}",
                parent.type_name, failure.message
            ),
            ..*failure
        };
        self.add_joint_failure((step, String::new()), failure.into());
    }

    fn add_joint_failure(&mut self, key: Key, failure: Box<Failure>) {
        if !self.is_over() {
            self.outcome.joint_failures.push((key, failure));
        }
    }
}
