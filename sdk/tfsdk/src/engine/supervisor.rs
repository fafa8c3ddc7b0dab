//! Waits for a create, update, delete, action or ephemeral open. On a timeout or an interrupt the work is cancelled
//! through its context and gets a grace period: dropping it at once could lose an object that it has created.

use super::guard;
use crate::timeouts::Limit;
use crate::{Context, Diagnostics};
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

/// How long work may continue after it was cancelled.
pub(super) const GRACE: Duration = Duration::from_secs(30);

pub(super) struct Supervisor<'a> {
    /// The context that the work was given.
    pub(super) context: &'a Context,
    pub(super) limit: Option<Limit>,
    /// The full type name, for messages.
    pub(super) type_name: &'a str,
    /// The operation, for messages: `creating the object`.
    pub(super) doing: &'a str,
    /// For a create, whether the new object has been recorded in the response. `None` for other operations.
    pub(super) recorded: Option<&'a AtomicBool>,
}

#[must_use]
pub(super) enum Outcome {
    /// It finished within its timeout.
    InTime,
    /// It finished in the grace period. Holds the error for a failure and the warning for a success.
    Late(Diagnostics, Diagnostics),
    /// It panicked, or was dropped.
    Failed(Diagnostics),
}

impl Outcome {
    /// Adds the diagnostics for this outcome. Late work counts as a success if it has a result and no errors.
    pub(super) fn report(self, diagnostics: &mut Diagnostics, has_result: impl FnOnce() -> bool) {
        match self {
            Self::InTime => {}
            Self::Failed(failure) => diagnostics.extend(failure),
            Self::Late(error, warning) => {
                let reported = diagnostics.iter().any(|found| found.summary == TIMED_OUT);
                if !diagnostics.has_errors() && has_result() {
                    diagnostics.extend(warning);
                } else if !reported {
                    diagnostics.extend(error);
                }
            }
        }
    }
}

const TIMED_OUT: &str = "Timed out";

pub(super) const UNRECORDED: &str = "The object may exist without being in the state: look for it \
    before you apply again, and import or delete it.";

impl Supervisor<'_> {
    /// Runs `work`. After its timeout it is cancelled and has [`GRACE`] to finish. After `StopProvider`, a create is
    /// dropped once [`GRACE`] has passed and its object is recorded: otherwise the practitioner would kill the process,
    /// which loses the object.
    pub(super) async fn wait(self, work: impl Future<Output = ()>) -> Outcome {
        let context = self.context;
        let mut work = std::pin::pin!(guard::run(self.type_name, self.doing, work));
        let outcome = tokio::select! {
            biased;
            outcome = &mut work => return outcome_of(outcome),
            () = self.stopped() => {
                return Outcome::Failed(Diagnostics::from_error(
                    "Stopped",
                    format!(
                        "{}: the provider created the object, but \
                 Terraform was interrupted before the operation \
                 finished. It is saved as \
                 tainted, so the next apply \
                 replaces it. To keep it, run `terraform untaint`.",
                        self.type_name
                    ),
                ));
            }
            () = context.time_up() => {
                context.cancellation().cancel();
                tokio::time::timeout(GRACE, work).await
            }
        };
        match outcome {
            Ok(Ok(())) => Outcome::Late(self.cancelled(), self.late()),
            Ok(Err(mut panic)) => {
                panic.extend(self.cancelled());
                Outcome::Failed(panic)
            }
            Err(_) => Outcome::Failed(self.timed_out(&format!(
                "and the provider stopped waiting. The operation may still be running.{}",
                self.object_status()
            ))),
        }
    }

    async fn stopped(&self) {
        let Some(recorded) = self.recorded else {
            return std::future::pending().await;
        };
        self.context.cancelled().await;
        tokio::time::sleep(GRACE).await;
        while !recorded.load(Ordering::Acquire) {
            tokio::time::sleep(Duration::from_millis(200)).await;
        }
    }

    /// Where a create that did not finish leaves its object; empty for other operations.
    fn object_status(&self) -> String {
        match self.recorded.map(|one| one.load(Ordering::Acquire)) {
            Some(true) => " The object is saved as tainted, so the next apply replaces it.".into(),
            Some(false) => format!(" {UNRECORDED}"),
            None => String::new(),
        }
    }

    fn cancelled(&self) -> Diagnostics {
        self.timed_out(&format!("and was cancelled.{}", self.object_status()))
    }

    fn timed_out(&self, how: &str) -> Diagnostics {
        let Some(limit) = &self.limit else {
            return Diagnostics::new();
        };
        Diagnostics::from_error(TIMED_OUT, limit.overrun(self.type_name, self.doing, how))
    }

    fn late(&self) -> Diagnostics {
        let mut warning = Diagnostics::new();
        if let Some(limit) = &self.limit {
            let text = limit.overrun(
                self.type_name,
                self.doing,
                "but completed shortly afterwards.",
            );
            warning.warning("Operation completed after its timeout", text);
        }
        warning
    }
}

fn outcome_of(outcome: Result<(), Diagnostics>) -> Outcome {
    match outcome {
        Ok(()) => Outcome::InTime,
        Err(panic) => Outcome::Failed(panic),
    }
}
