//! Reads an object around a write, with the JSON that has its unmanaged properties. Each function builds on the one
//! before it.
//!
//! | Function | Adds | Example |
//! | --- | --- | --- |
//! | `read_object` | The JSON | `{"name": "a", "owner": "ann"}`, of which only `name` is an attribute |
//! | `read_caught_up` | The edits of this run that the read lacks. It can become the baseline | A rule that another resource has just added |
//! | `read_fresh` | Retries while the read is older than the prior state | `revision` is 6, and the state has 7 |

use super::before;
use crate::client::edits::Recorded;
use crate::exchange::Exchange;
use crate::exchange::capture::Captured;
use crate::failure::Failure;
use crate::resource::concurrency::shared_object;
use crate::resource::members::in_parent;
use crate::resource::waiting::consistency;
use crate::resource::write::Write;
use crate::resource::{RestResource, read};
use tfsdk::Value;
use tfsdk::value::json::Json;

pub(crate) struct ObjectRead {
    /// The decoded attributes.
    pub value: Value,
    /// The JSON, before and after hooks and expressions.
    pub captured: Captured,
}

impl ObjectRead {
    /// The JSON that a body can start from.
    pub(crate) fn json(&self) -> &Json {
        &self.captured.json
    }
}

pub(crate) const WITHOUT_MEMBER: &str = "the object without an element that the plan keeps";

/// What a read must show before a body is built from it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Awaited {
    /// A timestamp or revision that is not older than the state's.
    Revision,
    /// That, and the elements that the collections under `members` should have, since the body sends them back.
    Members,
}

/// `None` if the object does not exist. Further reads are sent only if a request replaces what they return.
pub(crate) async fn read_object(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
) -> Result<Option<ObjectRead>, Failure> {
    read_with_edits(resource, exchange, known, Vec::new()).await
}

/// Reads the object before `write`, and applies the edits of this run that the read lacks. The exchange records the
/// result, and the first one becomes the baseline.
pub(crate) async fn read_caught_up(write: Write<'_>) -> Result<Option<ObjectRead>, Failure> {
    write.exchange.pre_read().mark_tried();
    let edits = shared_object::recent_edits(write);
    let result = read_with_edits(write.resource, write.exchange, write.arguments, edits);
    let result = result.await.map_err(unread)?;
    if let Some(read) = &result {
        write
            .exchange
            .note_read_before_write(&read.value, &read.captured);
    }
    Ok(result)
}

/// Fails if the retries end before a read shows what is `awaited`.
pub(crate) async fn read_fresh(
    write: Write<'_>,
    awaited: Awaited,
) -> Result<Option<ObjectRead>, Failure> {
    let declaration = write.resource.declaration;
    let mut retries = consistency::read_retries(declaration, write.exchange);
    loop {
        let Some(read) = read_caught_up(write).await? else {
            return Ok(None);
        };
        if before::awaits_newer_read(declaration, write.exchange, &read.value, &mut retries).await?
        {
            continue;
        }
        let lacks_members =
            awaited == Awaited::Members && in_parent::lacks_elements(write, &read.value);
        if !lacks_members {
            return Ok(Some(read));
        }
        if !retries.pause().await {
            return Err(before::lagging(declaration, WITHOUT_MEMBER));
        }
    }
}

async fn read_with_edits(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
    edits: Vec<Recorded>,
) -> Result<Option<ObjectRead>, Failure> {
    // Keep the ETag from the plan: this read may find a newer version than the state has.
    let planned_etag = resource.private.etag();
    let needs_further_reads = exchange.pre_read().needs_parts();
    // This copy of the exchange applies the edits to the response, and keeps its JSON.
    let reader = exchange.capturing(edits, needs_further_reads);
    let found = if needs_further_reads {
        Box::pin(read::fetch(resource.declaration, &reader, known)).await
    } else {
        read::fetch_main(resource.declaration, &reader, known).await
    };
    if planned_etag.is_some() {
        resource.private.get().etag = planned_etag;
    }
    Ok(found?.map(|found| ObjectRead {
        value: found.value,
        captured: reader.into_captured(),
    }))
}

/// Explains a failure of the read before a write.
pub(crate) fn unread(failure: Failure) -> Failure {
    failure.and("The provider must read the object before updating it. Nothing was changed.")
}
