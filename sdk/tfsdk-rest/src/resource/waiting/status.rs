//! Reads an object until its status is final. For a wait on `status`, with `done: [ready]` and `fail: [error]`:
//!
//! | The read returns | After a create or an update | After a delete |
//! | --- | --- | --- |
//! | `"brewing"` | Pending | Pending |
//! | `"ready"` | Done | Pending |
//! | `"error"` | Failed | Failed, unless that was the status before |
//! | A status that `own_status` knows as a failure | Failed, unless that was the status before | The same |
//! | A status or a mark that the delete has changed | | Done, if the object is still there after a minute |
//! | 404 | Pending while reads may lag, and then an error | Done |
//!
//! A wait without an attribute (`Sign::Gone`) is pending for as long as the read finds the object.

use super::consistency;
use super::deletion_status::deletion_of;
use crate::declaration::{Resource, Sign, Step, Wait};
use crate::exchange::Exchange;
use crate::exchange::poll::verdict::{self, Verdict};
use crate::exchange::poll::{AFTER_FAILURE, Polled, WaitFailure, until, waiter};
use crate::failure::Failure;
use crate::resource::{RestResource, absence, read};
use crate::value::{is_empty, look_up, untyped};
use crate::wire::request::argument;
use crate::wire::response::{Decoded, Deletion};
use std::time::{Duration, Instant};
use tfsdk::Value;
use tfsdk_conventions::status::{Activity, activity};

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
        let (started, patience) = (Instant::now(), consistency::patience(declaration, exchange));
        let outcome = |object: Decoded| {
            if self.step != Step::Delete {
                return self.outcome(exchange, object);
            }
            let as_json = untyped::json(&object.value).unwrap_or_default();
            match deletion_of(declaration, exchange, known, (&object.value, &as_json)) {
                // A wait with an attribute reports its own failures, with their message.
                Deletion::Failed(status) if self.watched_attribute().is_none() => {
                    let status = exchange.shown_text(&status);
                    let failure = Failure::new(format!(
                        "The deletion was accepted, but the object has the status `{status}`."
                    ));
                    Polled::failed(failure, Some(object))
                }
                // The server keeps deleted objects.
                Deletion::Recorded | Deletion::Changed | Deletion::Changing
                    if started.elapsed() >= patience =>
                {
                    Polled::Done(None)
                }
                _ => self.outcome(exchange, object),
            }
        };
        let what = self.describe(declaration);
        self.poll_with(resource, exchange, known, (what, retry_after), outcome)
            .await
    }

    /// Polls the object until its `outcome` ends the wait. `what` continues "waited for".
    pub(super) async fn poll_with(
        &self,
        resource: &RestResource,
        exchange: &Exchange<'_>,
        known: &Value,
        (what, retry_after): (String, Option<Duration>),
        outcome: impl Fn(Decoded) -> Polled<Option<Decoded>>,
    ) -> Result<Option<Decoded>, WaitFailure> {
        let declaration = resource.declaration;
        let waiter = waiter(what, self.wait, exchange, retry_after);
        let started = Instant::now();
        let lag = declaration
            .binding
            .consistency
            .map_or(DEFAULT_LAG, |consistency| consistency.read_retry);
        let is_delete = self.step == Step::Delete;
        let watched = self.watched_attribute().unwrap_or(read::NO_ATTRIBUTE);
        let poll_once = || async {
            match Box::pin(read::fetch_with(declaration, exchange, known, watched)).await {
                Ok(Some(object)) => outcome(object),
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
        match self.judge(name, &object.value, exchange.is_strict()) {
            Verdict::Succeeded => Polled::Done(Some(object)),
            Verdict::Running(status) | Verdict::Unknown(status) => Polled::Pending(status, asked),
            Verdict::Failed(status, message) => {
                let failure = failure_of(exchange, name, &status, message.as_deref());
                Polled::failed(failure, Some(object))
            }
        }
    }

    /// Judges the attribute `name` of `object`.
    fn judge(&self, name: &str, object: &Value, is_strict: bool) -> Verdict {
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
        let is_new = self.status_before.as_ref() != Some(&status);
        match verdict::as_listed(self.wait, &status, message.clone()) {
            // Without the safeguard, a mapping may have left `error` out of `fail` because the server tries again.
            Verdict::Unknown(_) if is_strict && is_new && activity(&status) == Activity::Failed => {
                Verdict::Failed(status, message)
            }
            // A delete is only done when the object is gone, whatever its status.
            Verdict::Succeeded if is_delete => Verdict::Running(status),
            Verdict::Failed(..) if is_delete && !is_new => Verdict::Running(status),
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

/// The failure for the `status` of the attribute `name`, with the API's `message`.
pub(super) fn failure_of(
    exchange: &Exchange<'_>,
    name: &str,
    status: &str,
    message: Option<&str>,
) -> Failure {
    let message = message.map(|message| format!(": {}", exchange.shown_text(message)));
    Failure::new(format!(
        "The request was accepted, but the operation failed: `{name}` is `{}`{}",
        exchange.shown_text(status),
        message.as_deref().unwrap_or(".")
    ))
    .or_advise(AFTER_FAILURE)
}

pub(super) fn status_of(wait: &Wait, object: &Value) -> Option<String> {
    match wait.sign {
        Sign::Attribute(name) => look_up(object, name).and_then(argument),
        _ => None,
    }
}
