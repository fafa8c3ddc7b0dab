//! The last steps, and removing whatever a test has left.

use super::{Instance, Lifecycle};
use crate::live::body::{self, Stored};
use crate::live::fix::Fix;
use crate::live::outcome::{Cause, Checked, Failure, Step};
use crate::live::server::{Lookup, Object, Stage};
use crate::model::{LifeStep, Sign, Wait};
use serde_json::{Value as Json, json};
use std::time::Duration;
use tfsdk_testing::Action;
use tokio::time::{Instant, sleep};

/// How long an object may outlive its delete before that counts as a failure of another kind.
const SLOW_DELETE: Duration = Duration::from_secs(10);

impl Lifecycle<'_> {
    pub(super) async fn destroy(&mut self) {
        if !self.recipe.can_delete() || self.original.is_some() {
            for step in [Step::Destroy, Step::Disappears] {
                self.outcome
                    .not_applicable(step, "the object cannot be deleted, or existed before");
            }
            return;
        }
        if !self.applies(Step::Destroy) {
            return;
        }
        let address = self.subject.address.clone();
        let state = self.terraform.state(&address);
        let before = self.look().await.found();
        let with_before = |mut failure: Box<Failure>| {
            failure.before = before.clone().map_or(Stored::Absent, Stored::Named);
            failure
        };
        let result = self
            .expect_destroyed(before.as_ref())
            .await
            .map_err(with_before);
        let is_destroyed = self.record(Step::Destroy, "", result).await;
        if self.recipe.is_singleton() {
            return self
                .outcome
                .not_applicable(Step::Disappears, "the object always exists");
        }
        // To an older state, this delete is one that happened outside Terraform.
        if is_destroyed && self.applies(Step::Disappears) {
            self.terraform.set_state(&address, state);
            let result = self.plan().await.and_then(|plan| match plan.action {
                Action::Create => Ok(()),
                _ => Err(self.unexpected(&plan, "after a deletion on the server")),
            });
            self.terraform.forget(&address);
            self.record(Step::Disappears, "", result.map_err(with_before))
                .await;
        }
    }

    async fn expect_destroyed(&mut self, before: Option<&Json>) -> Checked {
        self.terraform.destroy(&self.subject.address).await?;
        self.expect_task_awaited().await?;
        let server = &self.context.server;
        let Some(index) = server.latest(&self.subject.marker) else {
            return Ok(());
        };
        let object = server.object(index);
        let has_deleted = server
            .traffic()
            .iter()
            .any(|one| one.is_write() && one.is_success());
        let is_gone = |found: &Lookup| match found {
            // A delete resets a singleton.
            Lookup::Found(found) if self.recipe.is_singleton() => {
                has_deleted && !body::mentions(found, &format!(" {}", self.subject.marker))
            }
            Lookup::Found(found) => object.is_soft_deleted(found) && Some(found) != before,
            Lookup::Missing => true,
            Lookup::Unknown => has_deleted,
        };
        let now = self.look().await;
        if is_gone(&now) || has_deleted && server.is_phantom(&object, &now).await {
            server.mark_gone(index).await;
            return Ok(());
        }
        let mut failure = Failure::new(
            Cause::NotDestroyed,
            "the object is still there after the destroy",
        );
        let deadline = Instant::now() + SLOW_DELETE.min(self.context.options.timeout);
        while has_deleted && Instant::now() < deadline && server.stopped().is_none() {
            sleep(Duration::from_millis(400)).await;
            if is_gone(&self.look().await) {
                failure = Failure::new(
                    Cause::NotAwaited,
                    "the object disappeared only after the destroy had returned",
                );
                let evidence = "the object could still be read for a while after its delete";
                failure
                    .fixes
                    .push(Fix::new(&["wait"], json!({"after": ["delete"]}), evidence));
                break;
            }
        }
        Err(failure)
    }

    /// Destroys an instance through the provider, which knows the API's steps, and checks by raw requests.
    pub(super) async fn discard(&mut self, instance: &Instance) {
        let server = &self.context.server;
        let Some(index) = server.latest(&instance.marker) else {
            return;
        };
        let object = server.object(index);
        if matches!(object.stage, Stage::Created | Stage::Uncertain)
            && !self.is_deleted_later(&object)
        {
            let _ = self.terraform.destroy(&instance.address).await;
            self.settle(instance).await;
            if server
                .remove(index, self.context.options.timeout)
                .await
                .is_err()
            {
                self.context.abandon(index);
            }
        }
        self.terraform.forget(&instance.address);
    }

    /// Whether the deletion is slow and holds up nothing, so that only the end of the run waits for it.
    fn is_deleted_later(&self, object: &Object) -> bool {
        let recipe = self
            .recipes
            .iter()
            .find(|one| one.type_name == object.type_name);
        let is_slow = |wait: &Wait| {
            wait.after.contains(&LifeStep::Delete)
                && matches!(wait.sign, Sign::Gone | Sign::Attribute(_))
        };
        recipe.is_some_and(|one| {
            one.references.is_empty()
                && one.resource.operations.then.is_empty()
                && one.resource.waiting.waits.iter().any(is_slow)
        }) && object
            .delete_request(object.id())
            .is_some_and(|request| request.path.contains(&object.marker))
    }

    pub(super) async fn tear_down(&mut self, first_object: usize) {
        let server = &self.context.server;
        (self.context.progress)(&format!("{}: cleaning up", self.recipe.type_name));
        server.set_cleaning(true);
        self.restore_original().await;
        // The subject first: it may refer to objects that were created after it.
        let others = std::mem::take(&mut self.created).into_iter().rev();
        for instance in [self.subject.clone()].into_iter().chain(others) {
            server.take_traffic();
            self.discard(&instance).await;
        }
        for index in server
            .remaining_in_lane()
            .into_iter()
            .filter(|index| *index >= first_object)
        {
            // What remains is tried again, and reported, at the end of the run.
            let _ = server.remove(index, Duration::ZERO).await;
        }
        server.set_cleaning(false);
        server.take_traffic();
    }
}
