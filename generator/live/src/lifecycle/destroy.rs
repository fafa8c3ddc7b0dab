//! Checks in the live test that a destroy deletes the object, and that a plan notices a deletion outside Terraform.

use super::Lifecycle;
use crate::body;
use crate::fixture::status::Pauses;
use crate::outcome::{Cause, Cell, Checked, Failure, Step};
use crate::server::Lookup;
use serde_json::Value as Json;
use std::time::Duration;
use tfsdk_testing::Action;
use tfsdk_testing::changes::Summary;

/// How long to wait for an object to disappear after its destroy, before it counts as not deleted at all.
const SLOW_DELETE: Duration = Duration::from_secs(10);

impl Lifecycle<'_> {
    /// Destroys the subject, then plans from its old state, and records both checks.
    pub(super) async fn destroy(&mut self) {
        if !self.test_plan.can_delete() || self.original.is_some() {
            for step in [Step::Destroy, Step::Disappears] {
                self.record(
                    step,
                    "",
                    Cell::not_applicable("the object cannot be deleted, or existed before"),
                );
            }
            return;
        }
        if !self.try_begin(Step::Destroy) {
            return;
        }
        let address = self.subject.address.clone();
        let state = self.fixture.terraform.state(&address);
        // The first read of a new object may have looked like that of a deleted one.
        self.current
            .take_if(|_| self.table.deletion.iter().any(|one| one.after.status < 300));
        let before = Some(self.main_read().await).filter(|one| !one.is_null());
        // The raw read is better evidence than the provider's warning that the object can still be read.
        let mut after = None;
        let (result, warning) = match self.fixture.terraform.destroy(&address).await {
            Err(failure) if failure.cause != Cause::ProviderWarning => (Err(failure), Ok(())),
            warning => {
                self.record_adaptations(&[]);
                let read = self.expect_destroyed(before.as_ref()).await;
                after = read.as_ref().ok().cloned();
                (read.map(drop), warning)
            }
        };
        let is_destroyed = result.is_ok();
        let after = match after {
            Some(read) => read,
            None => self.look().await,
        };
        let reads = before.zip(after.found());
        let with_reads = |failure: Box<Failure>| match &reads {
            Some((before, after)) => Box::new(Failure {
                reads: Some([before.clone(), after.clone()]),
                ..*failure
            }),
            None => failure,
        };
        let result = result.map_err(with_reads);
        self.record(
            Step::Destroy,
            "",
            super::update::with_advice(result, warning),
        );
        if self.test_plan.is_singleton() {
            return self.record(
                Step::Disappears,
                "",
                Cell::not_applicable("the object always exists"),
            );
        }
        // To an older state, this delete is one that happened outside Terraform.
        if is_destroyed && self.try_begin(Step::Disappears) {
            self.fixture.terraform.set_state(&address, state);
            let result = self
                .plan_after_deletion()
                .await
                .and_then(|plan| match plan.action {
                    Action::Create => Ok(()),
                    _ => Err(self.unexpected_plan(&plan, "after a deletion on the server")),
                });
            self.outcome.is_absence_guessed =
                result.is_ok() && self.fixture.terraform.has_last_read_warned();
            self.fixture.terraform.forget(&address);
            self.record(Step::Disappears, "", result.map_err(with_reads));
        }
    }

    async fn plan_after_deletion(&mut self) -> Checked<Summary> {
        let server = &self.context.server;
        let name = self
            .test_plan
            .name
            .as_ref()
            .and_then(|path| body::text(body::get(&self.subject.config, path)));
        if let (Some(index), Some(name)) = (server.latest(&self.subject.marker), name) {
            server.narrow_list(&server.object(index), &name).await;
        }
        let plan = self.plan().await;
        server.widen_list();
        plan
    }

    /// Returns the read that shows that the subject is gone.
    async fn expect_destroyed(&mut self, before: Option<&Json>) -> Checked<Lookup> {
        self.expect_task_awaited().await?;
        let server = &self.context.server;
        let Some(index) = server.latest(&self.subject.marker) else {
            return Ok(Lookup::Unknown);
        };
        let object = server.object(index);
        let has_deleted = server
            .traffic()
            .iter()
            .any(|one| one.is_write() && one.is_success());
        let is_gone = |found: &Lookup| match found {
            // A delete resets a singleton.
            Lookup::Found(found) if self.test_plan.is_singleton() => {
                has_deleted && !body::mentions(found, &format!(" {}", self.subject.marker))
            }
            Lookup::Found(found) => object.is_soft_deleted(found) && Some(found) != before,
            Lookup::Missing => true,
            Lookup::Unknown => has_deleted,
        };
        let now = self.look().await;
        if is_gone(&now) || has_deleted && server.is_empty_remnant(&object, &now).await {
            server.mark_gone(index).await;
            return Ok(now);
        }
        let patience = self
            .context
            .wait_limit(&object.type_name, Step::Destroy, SLOW_DELETE);
        let mut pauses = Pauses::within(patience.min(self.context.options.timeout));
        while has_deleted && !self.is_over() && pauses.next().await {
            if is_gone(&self.look().await) {
                let message = "the object disappeared only after the destroy had returned";
                return Err(Failure::new(Cause::NotAwaited, message));
            }
        }
        self.context.note_timeout(&object.type_name, Step::Destroy);
        Err(Failure::new(
            Cause::NotDestroyed,
            "the object is still there after the destroy",
        ))
    }
}
