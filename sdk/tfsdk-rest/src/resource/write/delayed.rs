//! Keeps a request that has waited for a retry from writing back what it read before the wait.
//!
//! ```text
//! GET /pets/1  {"name": "a", "hold": false}
//! PUT /pets/1  {"name": "b", "hold": false}    429, Retry-After: 30
//! GET /pets/1  {"name": "a", "hold": true}     the request is dropped as outdated
//! PUT /pets/1  {"name": "b", "hold": true}     built anew, after `Restarts::allow`
//! ```

use super::{Write, check};
use crate::client::watch::{Event, Watched};
use crate::exchange::{Reply, Retries};
use crate::failure::{Failure, RUN_AGAIN, Retry, Stop};
use crate::resource::concurrency::etag;
use crate::resource::preserve::{read_first, reads, sub_objects};
use crate::resource::waiting::consistency;
use crate::value::{at, pointer};
use crate::wire::request::{Request, is_json_patch};
use tfsdk::value::json::Json;

/// Sends `request`. Fails as [`outdated`] if the object has changed when the request is about to be repeated.
pub(super) async fn send_while_current(
    write: Write<'_>,
    request: Request,
) -> Result<Reply, Failure> {
    let mut sending = Watched::new(write.exchange.send_built(write.operation, request));
    loop {
        match sending.next().await {
            Event::Finished(reply) => return reply,
            Event::Repeating { is_doubtful } => {
                // After a lost response, a version or a JSON Patch makes the server reject a request that it has applied.
                let checks_itself = etag::is_conditional(write) || is_json_patch(write.operation);
                if is_doubtful && checks_itself || !read_first::replaces_values(write) {
                    continue;
                }
                let result = Box::pin(require_unchanged(write)).await;
                result.map_err(|failure| with_doubt(failure, is_doubtful))?;
            }
        }
    }
}

async fn require_unchanged(write: Write<'_>) -> Result<(), Failure> {
    let (resource, exchange) = (write.resource, write.exchange);
    if sub_objects::read_other_settings(write).await?.kept() != write.decision.beside {
        return Err(outdated(write));
    }
    let Some(earlier) = exchange.pre_read().latest() else {
        return Ok(());
    };
    let read = reads::read_object(resource, exchange, write.arguments)
        .await
        .map_err(reads::unread)?;
    let Some(read) = read else {
        return Err(outdated(write));
    };
    if without_computed(write, read.json()) == without_computed(write, &earlier.captured.json) {
        return Ok(());
    }
    // After the main request, no read is a baseline any more, so a follow-up cannot be built anew around such a change.
    let has_written = exchange.ledger().has_written();
    if has_written && !write.is_main() {
        let mut names = etag::changed_by_others(resource, write.decision.content(), &read.value);
        let replaced = write.decision.replaced_by(write.operation);
        names.retain(|name| replaced.iter().any(|one| one.name == *name));
        names.retain(|name| at(&read.value, name) != at(&earlier.value, name));
        if !names.is_empty() {
            return Err(check::changed_outside(write, names).without_restart());
        }
    }
    Err(outdated(write))
}

/// Such values may change at any time, and no request has them.
fn without_computed(write: Write<'_>, object: &Json) -> Json {
    let mut object = object.clone();
    for attribute in write.resource.declaration.attributes {
        if !attribute.is_argument() && !attribute.is_sent_back() && !attribute.inline {
            pointer::remove(&mut object, &pointer::of_attribute(attribute));
        }
    }
    object
}

/// The error for a request whose object has changed during the wait for a retry.
pub(crate) fn outdated(write: Write<'_>) -> Failure {
    check::unsent(
        write,
        "the object kept changing while the request waited for a retry",
    )
    .or_advise(RUN_AGAIN)
    .stopping(Stop::Outdated)
}

pub(crate) fn with_doubt(failure: Failure, is_doubtful: bool) -> Failure {
    let retry = Retry {
        is_doubtful,
        ..Retry::default()
    };
    failure.with_retry(retry)
}

/// Counts how often a write has started over from a new read.
pub(crate) struct Restarts<'a> {
    pauses: Retries<'a>,
    /// Whether an attempt that was given up may have been applied.
    pub is_doubtful: bool,
}

impl<'a> Restarts<'a> {
    pub(crate) fn of(write: Write<'a>) -> Self {
        Self {
            pauses: consistency::read_retries(write.resource.declaration, write.exchange),
            is_doubtful: false,
        }
    }

    /// Pauses, and returns true, if `failure` is that of an outdated read, and another may be tried.
    pub(crate) async fn allow(&mut self, failure: &Failure) -> bool {
        self.is_doubtful |= failure.retry().is_doubtful;
        failure.allows_restart() && self.pauses.pause().await
    }

    /// The last `result`, which must tell of an attempt that may have been applied.
    pub(crate) fn conclude(&self, result: Result<Reply, Failure>) -> Result<Reply, Failure> {
        match result {
            Ok(Reply::Refused(failure, _)) | Err(failure)
                if self.is_doubtful && !failure.follows_doubtful_attempt() =>
            {
                Err(failure.after_doubtful_attempt().unanswered(true))
            }
            result => result,
        }
    }
}
