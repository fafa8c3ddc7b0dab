//! Runs the provider developer's code so that a panic becomes an error diagnostic.
//!
//! `type_name` and `doing` ("reading the object") are for the message.

use super::faults::BUG;
use crate::Diagnostics;
use crate::timeouts::Limit;
use std::any::Any;
use std::ops::Deref;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::pin::Pin;
use std::task::{Context, Poll};
use std::time::Duration;

/// A box that catches a panic when its content is dropped, so that the finished response is not lost. The panic hook
/// still logs the panic.
pub(crate) struct Owned<T: ?Sized>(Option<Box<T>>);

impl<T: ?Sized> Owned<T> {
    pub(crate) fn new(value: Box<T>) -> Self {
        Self(Some(value))
    }
}

impl<T: ?Sized> Deref for Owned<T> {
    type Target = T;

    fn deref(&self) -> &T {
        // Only `drop` takes the content.
        self.0.as_deref().expect("it is there until it is dropped")
    }
}

impl<T: ?Sized> AsRef<T> for Owned<T> {
    fn as_ref(&self) -> &T {
        self
    }
}

impl<T: ?Sized> Drop for Owned<T> {
    fn drop(&mut self) {
        drop_catching(self.0.take());
    }
}

/// A future that catches panics when it is polled, and when it is dropped unfinished.
struct CatchUnwind<F>(Option<Pin<Box<F>>>);

impl<F: Future> Future for CatchUnwind<F> {
    type Output = Result<F::Output, Box<dyn Any + Send>>;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        let Some(work) = &mut self.0 else {
            return Poll::Pending;
        };
        // The response may be half written; callers check it like any other.
        match catch_unwind(AssertUnwindSafe(|| work.as_mut().poll(context))) {
            Ok(Poll::Pending) => Poll::Pending,
            Ok(Poll::Ready(output)) => Poll::Ready(Ok(output)),
            Err(panic) => Poll::Ready(Err(panic)),
        }
    }
}

impl<F> Drop for CatchUnwind<F> {
    fn drop(&mut self) {
        drop_catching(self.0.take());
    }
}

/// Drops a value and discards any panic.
fn drop_catching<T>(value: T) {
    if let Err(panic) = catch_unwind(AssertUnwindSafe(|| drop(value))) {
        message(panic);
    }
}

/// Runs `work` to its end. What it has written into a response that it borrows stays there.
pub(crate) async fn run<T>(
    type_name: &str,
    doing: &str,
    work: impl Future<Output = T>,
) -> Result<T, Diagnostics> {
    let outcome = CatchUnwind(Some(Box::pin(work))).await;
    outcome.map_err(|panic| report(type_name, doing, panic))
}

/// As [`run`], but drops the work once `limit` has passed, so use it only for work without side effects.
pub(super) async fn run_within<T>(
    limit: Option<Limit>,
    type_name: &str,
    doing: &str,
    work: impl Future<Output = T>,
) -> Result<T, Diagnostics> {
    let Some(limit) = limit else {
        return run(type_name, doing, work).await;
    };
    let work = tokio::time::timeout(limit.duration, work);
    let outcome = run(type_name, doing, work).await?;
    outcome.map_err(|_| {
        let how = "and the provider stopped waiting. The operation may still be running.";
        Diagnostics::from_error("Timed out", limit.overrun(type_name, doing, how))
    })
}

/// The provider's default timeout, or `None` if asking for it panics.
pub(super) fn timeout(type_name: &str, ask: impl FnOnce() -> Option<Duration>) -> Option<Duration> {
    run_now(type_name, "determining the timeout", ask).unwrap_or_default()
}

/// Runs synchronous `work`.
pub(crate) fn run_now<T>(
    type_name: &str,
    doing: &str,
    work: impl FnOnce() -> T,
) -> Result<T, Diagnostics> {
    catch_unwind(AssertUnwindSafe(work)).map_err(|panic| report(type_name, doing, panic))
}

fn report(type_name: &str, doing: &str, panic: Box<dyn Any + Send>) -> Diagnostics {
    let message = message(panic);
    Diagnostics::from_error(
        "The provider crashed",
        format!("{type_name}: the provider panicked while {doing}: {message}\n\n{BUG}"),
    )
}

/// The panic's message. A payload that is not a string is leaked, since dropping it might panic again.
fn message(panic: Box<dyn Any + Send>) -> String {
    let panic = match panic.downcast::<&str>() {
        Ok(text) => return (*text).to_owned(),
        Err(panic) => panic,
    };
    match panic.downcast::<String>() {
        Ok(text) => *text,
        Err(panic) => {
            std::mem::forget(panic);
            "no message".to_owned()
        }
    }
}
