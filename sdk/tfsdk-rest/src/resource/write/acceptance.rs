//! The steps that end every write, whichever feature has sent it.
//!
//! | Step | Function | Example |
//! | --- | --- | --- |
//! | The ledger gets the request, and the secrets in its response | [`record_write`] | `PATCH /keys/1` returns `{"token": "new"}` |
//! | The object is read until it shows the write | [`read_until_shown`] | The first `GET` still has the old name |
//! | The state gets the new secrets, also after an error | `renewed_secrets` | `GET` returns `{"token": "****"}`, and the state gets `new` |

use super::Write;
use super::renewed_secrets::is_generated_secret;
use crate::declaration::{Kind, Resource, Step};
use crate::exchange::ledger::{Entry, Outcome};
use crate::exchange::poll::WaitFailure;
use crate::exchange::{Accepted, Exchange, Reply, Retries};
use crate::failure::Failure;
use crate::private_state::Underway;
use crate::resource::waiting::{self, consistency, settling};
use crate::resource::{RestResource, read};
use crate::wire::response::{self, Decoded};
use tfsdk::Value;

/// Adds `write` to the ledger, unless its `reply` shows that it has changed nothing. `has_more` says that the update is
/// split into `batches`, and that this one is not the last.
pub(super) fn record_write(write: Write<'_>, reply: &Result<Reply, Failure>, has_more: bool) {
    let (declaration, exchange) = (write.resource.declaration, write.exchange);
    let Some(outcome) = Outcome::of(reply) else {
        return;
    };
    let adaptations = exchange.take_adaptations();
    exchange.ledger().add(Entry {
        operation: write.operation,
        decision: write.decision.clone(),
        outcome,
        adaptations,
        has_more,
    });
    let Ok(Reply::Accepted(accepted)) = reply else {
        return;
    };
    if accepted.response.status == 202 {
        exchange.ledger().mark_processing();
    }
    // The response may be the only place that shows a newly generated secret, so the ledger keeps it. The write of an
    // element returns the parent, which is not this resource's object.
    let returns_parent = declaration.binding.element.is_some();
    if !returns_parent && Kind::Object(declaration.attributes).has(is_generated_secret) {
        let objects = objects_in_response(write, accepted);
        exchange.ledger().add_responses(objects);
    }
}

/// The object in the response to `write`, once for each envelope that it may be in: the read's and the write's own.
pub(super) fn objects_in_response(write: Write<'_>, accepted: &Accepted) -> Vec<Value> {
    let declaration = write.resource.declaration;
    let json = response::parse_quietly(&accepted.response.body).unwrap_or_default();
    let mut objects = Vec::new();
    for operation in declaration.binding.read.iter().chain([write.operation]) {
        let Some(object) = response::unwrap(&json, operation.unwraps) else {
            continue;
        };
        // The response hooks convert the object. Their errors are
        // ignored, because this response need not have the shape of a read.
        let transformed = write.exchange.after_hooks(object).ok().flatten();
        let object = transformed.as_ref().unwrap_or(object);
        let root_pointer = "";
        objects.push(response::decode(declaration.attributes, object, root_pointer).value);
    }
    objects
}

/// Whether updates are followed by polls of the object's status.
pub(crate) fn awaits_status(declaration: &'static Resource) -> bool {
    waiting::watches_status(declaration)
}

/// Reads the object again, for a limited time, while it `lacks_writes`. Returns the last read, starting from `found`.
/// `known` is the state so far, whose ids locate the object.
///
/// A server may still report the status `ready` before it begins to apply a write. The wait has then ended too early,
/// so it runs again before each of these reads.
pub(crate) async fn read_until_shown(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
    mut found: Decoded,
    lacks_writes: impl Fn(&Value) -> bool,
) -> Result<Decoded, WaitFailure> {
    let declaration = resource.declaration;
    let mut retries = consistency::read_retries(declaration, exchange);
    // A 202 has said that the write is still being processed, so the reads get more time.
    if awaits_status(declaration) && exchange.ledger().is_processing() {
        retries = Retries::new(exchange, Some(consistency::lag(declaration, exchange)));
    }
    if settling::has_become_pending(declaration, exchange, &found.value) {
        retries.extend(consistency::patience(declaration, exchange));
    }
    let underway = Underway::after(Step::Update);
    while lacks_writes(&found.value) && retries.pause().await {
        let no_earlier_state = &Value::Null;
        let wait = waiting::wait(resource, exchange, &underway, known, no_earlier_state);
        let polled = match Box::pin(wait).await {
            Ok(done) => done.object,
            // An interrupted wait is no error here: the read below takes its place.
            Err(WaitFailure::Stopped) => None,
            Err(error) => return Err(error),
        };
        // The polled object saves a read, unless some attributes come from further reads.
        let newer = match polled {
            Some(object) if !read::has_further_reads(declaration) => Some(object),
            _ => Box::pin(read::fetch(declaration, exchange, known))
                .await
                .map_err(WaitFailure::Fault)?,
        };
        found = newer.unwrap_or(found);
    }
    Ok(found)
}
