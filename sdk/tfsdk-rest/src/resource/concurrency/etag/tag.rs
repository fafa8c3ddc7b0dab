//! Gets the ETag for `If-Match` before a write. Each read puts its ETag into the private state, but a write may use a newer
//! one than the plan's only if nobody has changed an argument since.
//!
//! | The private state has | Before the write |
//! | --- | --- |
//! | `"7"` | Nothing, unless a follow-up needs `If-Match`: that is not retried, so a read renews the ETag |
//! | None, because a refresh stores none for an unchanged object | A read |
//! | The weak `W/"7"`, which `If-Match` cannot have | A read, which checks for changes in place of the server |

use super::drift;
use crate::exchange::{Exchange, Reply, etag};
use crate::failure::{Failure, Observation, UNUSABLE_RESPONSE};
use crate::resource::RestResource;
use crate::resource::write::Write;
use crate::wire::request::Content;
use tfsdk::Value;

/// Runs before the first write of an RPC, for the first two rows of the table above.
pub(crate) async fn renew_etag(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    arguments: &Value,
    content: Content<'_>,
) -> Result<(), Failure> {
    let (binding, planned_etag) = (resource.declaration.binding, resource.private.etag());
    // An object that is found in a list (`among`) has no ETag of its own, only that of the list.
    let has_own_read = binding.read.is_some_and(|read| read.among.is_empty());
    if !etag::is_used(binding) || !has_own_read {
        return Ok(());
    }
    let has_conditional_follow_up = binding
        .then
        .iter()
        .any(|then| then.operation().if_match.is_some());
    if planned_etag.is_some() && !has_conditional_follow_up {
        return Ok(());
    }
    let read = drift::read_current(resource.declaration, exchange, arguments);
    match Box::pin(read).await {
        // Some APIs deny the read of an object that is gone. The response to the write will show whether it is.
        Err(failure) if failure.is_forbidden() => Ok(()),
        read => accept_tag(resource, planned_etag, content, read),
    }
}

/// Runs before each write. Gets an ETag that the operation requires, and replaces the server's check for a weak one
/// with a read.
pub(super) async fn prepare(write: Write<'_>) -> Result<(), Failure> {
    let resource = write.resource;
    fetch_missing_tag(write).await?;
    let is_weak = etag::is_withheld(write.operation, &resource.private);
    if !is_weak {
        return Ok(());
    }
    let planned_etag = resource.private.etag();
    let read = Box::pin(drift::read_current(
        resource.declaration,
        write.exchange,
        write.arguments,
    ))
    .await;
    accept_tag(resource, planned_etag, write.decision.content(), read)
}

/// Decides about the ETag that `read` has put into the private state. It stays if the read has succeeded and shows no
/// argument that someone else has changed. Otherwise `planned_etag` is restored, and the write fails.
fn accept_tag(
    resource: &RestResource,
    planned_etag: Option<String>,
    content: Content<'_>,
    read: Result<Option<Value>, Failure>,
) -> Result<(), Failure> {
    let has_new_etag = resource.private.etag() != planned_etag;
    let failure = match read {
        Err(failure) => failure,
        Ok(Some(current)) if has_new_etag => {
            match drift::describe_changes_of_others(resource, content, &current) {
                Some(changes) => Failure::new(etag::CHANGED).and(&changes),
                None => return Ok(()),
            }
        }
        // The version is the same, or the object is gone, which the write will report.
        Ok(_) => return Ok(()),
    };
    resource.private.get().etag = planned_etag;
    Err(failure)
}

/// Reads the object if the operation needs an ETag and none is known.
async fn fetch_missing_tag(write: Write<'_>) -> Result<(), Failure> {
    let declaration = write.resource.declaration;
    let is_missing = || etag::is_missing(write.operation, &write.resource.private);
    let Some(read) = &declaration.binding.read else {
        return Ok(());
    };
    if !is_missing() {
        return Ok(());
    }
    let accepted = match write.exchange.call(read, write.arguments, None).await? {
        // The response to the write will show that the object is gone.
        Reply::Gone(_) => return Ok(()),
        reply => reply.accepted()?,
    };
    // The read has stored its ETag, if it had one.
    if !is_missing() {
        return Ok(());
    }
    let failure = Failure::new(format!(
        "{} returned no `ETag` header, which the provider needs for `If-Match`. Nothing \
         was changed. Check whether a proxy removes the header. If not, report this to \
         the provider's maintainer.",
        accepted.call
    ))
    .introduced_by(UNUSABLE_RESPONSE);
    Err(failure.suggest(declaration.type_name, Some(Observation::NoEtag)))
}
