//! The check that an apply fails if its task does. It runs after the destroy, with an object of its own, and only if the
//! provider has polled a task in the steps before.

use super::{Lifecycle, not_applicable, reset};
use crate::driver::Driver;
use crate::{Cause, Failure, Step, Verdict};
use openapi_mock::{Mock, Polled};
use serde_json::Value as Json;

impl<D: Driver> Lifecycle<'_, D> {
    /// Whether the steps so far have polled a task of the mock.
    pub(super) fn has_polled_task(&self) -> bool {
        self.mock.and_then(Mock::polled).is_some()
    }

    pub(super) async fn fail_tasks(&mut self) -> Result<Verdict, Failure> {
        let Some(mock) = self.mock else {
            return not_applicable("only the mock can make a task fail");
        };
        let mut seen = None;
        for step in [Step::Create, Step::Update, Step::Destroy] {
            let lacks_update = step == Step::Update && self.case.update.is_empty();
            if lacks_update || self.case.not_applicable.contains_key(&step) {
                continue;
            }
            if self.prepare(mock, step).await.is_err() {
                return not_applicable("the object cannot be created a second time");
            }
            seen = seen.max(self.write_with_failing_task(mock, step).await?);
        }
        match seen {
            Some(Polled::Failing(_)) => Ok(Verdict::Passed),
            Some(Polled::PastFailure(sign)) => not_applicable(&format!(
                "the provider polls until its timeout if {sign}; list that under `fail` of the wait"
            )),
            _ => not_applicable("the document does not show how a task fails"),
        }
    }

    /// Starts from an empty state, and creates the object that `step` needs.
    async fn prepare(&mut self, mock: &Mock, step: Step) -> Result<(), Failure> {
        mock.fail_tasks(false);
        reset(mock, &self.before_create);
        self.driver.set_state(D::State::default());
        if step == Step::Create {
            return Ok(());
        }
        self.driver.apply(&self.case.create.clone().into()).await
    }

    /// Returns what the provider has seen of the tasks of `step`, which has none if the write is synchronous.
    async fn write_with_failing_task(
        &mut self,
        mock: &Mock,
        step: Step,
    ) -> Result<Option<Polled>, Failure> {
        let mut config = self.case.create.clone();
        if step == Step::Update {
            config.extend(self.case.update.clone());
        }
        mock.fail_tasks(true);
        let result = match step {
            Step::Destroy => self.driver.destroy().await,
            _ => self.driver.apply(&Json::from(config)).await,
        };
        match (result, mock.polled()) {
            (Ok(()), Some(Polled::Failing(sign) | Polled::PastFailure(sign))) => {
                Err(Cause::UnexpectedPlan.with(format!(
                    "the {step} succeeds although its task fails, so that {sign}. \
                     Under `done` of the wait, list only the states of a task that has succeeded"
                )))
            }
            (Err(failure), _) if failure.cause == Cause::ProtocolViolation => Err(failure),
            (_, polled) => Ok(polled),
        }
    }
}
