//! Checks in the live test that the provider did not return before the server had finished a write.

use super::Lifecycle;
use crate::outcome::{Cause, Checked, Failure};
use crate::table::status::{readiness, status};

impl Lifecycle<'_> {
    pub(super) async fn expect_awaited(&self) -> Checked {
        self.expect_task_awaited().await?;
        let reads = self.fixture.unawaited_status(&self.subject).await;
        let change = reads
            .as_ref()
            .and_then(|[seen, settled]| status(seen).zip(readiness(settled)));
        change.map_or(Ok(()), |(first, last)| {
            let message = format!(
                "the provider did not wait: `{}` went from {} to {} after the write",
                last.keys.join("."),
                first.value,
                last.value
            );
            Err(Failure::new(Cause::NotAwaited, message))
        })
    }

    pub(super) async fn expect_task_awaited(&self) -> Checked {
        self.fixture.unawaited_task().await.map_or(Ok(()), |write| {
            let message = format!(
                "{} returned 202 with a task that the provider did not wait for",
                write.line()
            );
            Err(Failure::new(Cause::NotAwaited, message))
        })
    }
}
