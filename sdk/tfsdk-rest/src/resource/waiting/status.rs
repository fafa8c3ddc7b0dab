//! Reads an object until its status is final. For a wait on `status`, with `done: [ready]` and `fail: [error]`:
//!
//! | The read returns | After a create or an update | After a delete |
//! | --- | --- | --- |
//! | `"brewing"` | Pending | Pending |
//! | `"ready"` | Done | Pending |
//! | `"error"` | Failed | Failed, unless that was the status before |
//! | 404 | Pending while reads may lag, and then an error | Done |
//!
//! A wait without an attribute (`Sign::Gone`) is pending for as long as the read finds the object.

use crate::declaration::{Resource, Sign, Step, Wait};
use crate::exchange::Exchange;
use crate::exchange::poll::verdict::{self, Verdict};
use crate::exchange::poll::{Polled, WaitFailure, until, waiter};
use crate::failure::Failure;
use crate::resource::{RestResource, absence, read};
use crate::value::{is_empty, look_up};
use crate::wire::request::argument;
use crate::wire::response::Decoded;
use std::time::{Duration, Instant};
use tfsdk::Value;

/// How long a new object may be missing from reads, unless the resource declares a time.
const DEFAULT_LAG: Duration = Duration::from_secs(30);

pub(super) struct StatusWait {
    wait: &'static Wait,
    step: Step,
    /// The status before the step. If it was `error` already, that is no failure of a delete.
    status_before: Option<String>,
}

impl StatusWait {
    pub(super) fn new(wait: &'static Wait, step: Step, before: &Value) -> Self {
        Self {
            wait,
            step,
            status_before: status_of(wait, before),
        }
    }

    /// Returns the object as last read; `None` after a delete.
    pub(super) async fn poll(
        &self,
        resource: &RestResource,
        exchange: &Exchange<'_>,
        known: &Value,
        retry_after: Option<Duration>,
    ) -> Result<Option<Decoded>, WaitFailure> {
        let declaration = resource.declaration;
        let waiter = waiter(self.describe(declaration), self.wait, exchange, retry_after);
        let started = Instant::now();
        let lag = declaration
            .binding
            .consistency
            .map_or(DEFAULT_LAG, |consistency| consistency.read_retry);
        let is_delete = self.step == Step::Delete;
        let watched = self.watched_attribute().unwrap_or(read::NO_ATTRIBUTE);
        let poll_once = || async {
            match Box::pin(read::fetch_with(declaration, exchange, known, watched)).await {
                Ok(Some(object)) => self.outcome(exchange, object),
                Ok(None) if is_delete => Polled::Done(None),
                Ok(None) if started.elapsed() < lag => {
                    Polled::Unreadable(Failure::new("the API does not find the object."))
                }
                Ok(None) => Polled::Failed(WaitFailure::Fault(Failure::new(
                    "The request was accepted, but the API reports that the object does not \
                     exist. Check in the API whether it failed or was deleted, and then run \
                     `terraform plan`.",
                ))),
                // Some APIs return 403 for a deleted object.
                Err(failure)
                    if is_delete
                        && Box::pin(absence::means_gone(resource, exchange, &failure, known))
                            .await =>
                {
                    Polled::Done(None)
                }
                Err(failure) => failure.into(),
            }
        };
        until(exchange, waiter, poll_once).await
    }

    /// `None` for a wait that only ends when the object is gone.
    fn watched_attribute(&self) -> Option<&'static str> {
        match self.wait.sign {
            Sign::Attribute(name) => Some(name),
            _ => None,
        }
    }

    fn outcome(&self, exchange: &Exchange<'_>, object: Decoded) -> Polled<Option<Decoded>> {
        let asked = object.asked_pause;
        let Some(name) = self.watched_attribute() else {
            return Polled::Pending("still exists".to_owned(), asked);
        };
        match self.judge(name, &object.value) {
            Verdict::Succeeded => Polled::Done(Some(object)),
            Verdict::Running(status) | Verdict::Unknown(status) => Polled::Pending(status, asked),
            Verdict::Failed(status, message) => {
                let message = message.map(|message| format!(": {}", exchange.shown_text(&message)));
                let failure = Failure::new(format!(
                    "The request was accepted, but the operation failed: `{name}` is `{}`{}",
                    exchange.shown_text(&status),
                    message.as_deref().unwrap_or(".")
                ));
                Polled::failed(failure, Some(object))
            }
        }
    }

    /// Judges the attribute `name` of `object`.
    fn judge(&self, name: &str, object: &Value) -> Verdict {
        let is_delete = self.step == Step::Delete;
        let Some(status) = status_of(self.wait, object) else {
            // The attribute is not a scalar, such as a list of pending changes, or it is null.
            if look_up(object, name).is_some_and(|value| !is_empty(value)) {
                return Verdict::Running(format!("`{name}` has a value"));
            }
            // With `done: [null]`, the wait ends when the attribute is empty.
            if !is_delete && verdict::awaits_absence(self.wait) {
                return Verdict::Succeeded;
            }
            return Verdict::Running(format!("`{name}` has no value"));
        };
        let message = match self.wait.message {
            "" => None,
            address => look_up(object, address).and_then(argument),
        };
        match verdict::as_listed(self.wait, &status, message) {
            // A delete is only done when the object is gone, whatever its status.
            Verdict::Succeeded if is_delete => Verdict::Running(status),
            Verdict::Failed(..) if is_delete && self.status_before.as_ref() == Some(&status) => {
                Verdict::Running(status)
            }
            verdict => verdict,
        }
    }

    /// Describes the wait for messages, as the continuation of "waited for".
    fn describe(&self, declaration: &Resource) -> String {
        let name = declaration.type_name;
        match self.watched_attribute() {
            Some(attribute) if self.step != Step::Delete => {
                let done = self
                    .wait
                    .done
                    .iter()
                    .map(|status| if status.is_empty() { "null" } else { status });
                let states = Vec::from_iter(done).join("` or `");
                format!("`{attribute}` of {name} to be `{states}`")
            }
            _ => format!("{name} to be deleted"),
        }
    }
}

pub(super) fn status_of(wait: &Wait, object: &Value) -> Option<String> {
    match wait.sign {
        Sign::Attribute(name) => look_up(object, name).and_then(argument),
        _ => None,
    }
}
