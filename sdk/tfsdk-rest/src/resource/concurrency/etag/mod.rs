//! Sends updates and deletes with optimistic concurrency (an ETag, or a version property). A write never overwrites a
//! concurrent change to a managed attribute, and is retried if only the object's version has changed.

use crate::client::observe::Adaptation;
use crate::convergence::{Against, compare};
use crate::declaration::{Attribute, IfMatch, Operation, Resource};
use crate::exchange::{Accepted, Exchange, Refusal, Reply, check_types, etag};
use crate::failure::{Failure, Observation};
use crate::resource::ownership::shared_collections;
use crate::resource::preserve::unmanaged;
use crate::resource::state::settle;
use crate::resource::write::element::{self, Intent};
use crate::resource::write::{Write, echo};
use crate::resource::{RestResource, read};
use crate::value::{at, changed};
use crate::wire;
use crate::wire::request::{Content, Phase, carries};
use crate::wire::response::Response;
use std::borrow::Cow;
use tfsdk::Value;

/// Parallel writes to an object's children can move its version several times in a row.
const MAX_RETRIES: usize = 5;

/// The outcome of reading the object after a rejected write.
enum Recovery {
    /// Only the version moved. Holds the current object.
    Retry(Value),
    Done(Reply),
    Failed(Failure),
}

/// Adds an explanation to a conflict if the request body contained a version.
pub(crate) fn explain_version_conflict(reply: Reply, operation: &Operation) -> Reply {
    match (reply, operation.if_match) {
        (
            Reply::Refused(failure, refusal @ (Refusal::Conflict | Refusal::Stale)),
            Some(IfMatch::Field(name)),
        ) => {
            let failure = failure.advise(&format!(
                "The update applies only to the version that Terraform last read (`{name}`), so \
                 nothing was overwritten. If the object has changed since, run `terraform plan` \
                 to review the changes, then apply again."
            ));
            Reply::Refused(failure, refusal)
        }
        (reply, _) => reply,
    }
}

/// Sends a write. Repeats it, up to [`MAX_RETRIES`] times, if it is rejected only because the version has changed.
pub(crate) async fn send_write(write: Write<'_>) -> Result<Reply, Failure> {
    let resource = write.resource;
    let (exchange, operation) = (write.exchange, write.operation);
    let (arguments, content) = (write.arguments, write.decision.content());
    fetch_missing_tag(resource, exchange, operation, arguments).await?;
    if etag::is_withheld(operation, &resource.private) {
        Box::pin(check_weak_tag(resource, exchange, arguments, content)).await?;
    }
    let mut decision = Cow::Borrowed(write.decision);
    let mut retries = 0..MAX_RETRIES;
    loop {
        let write = write.with(&decision);
        let reply = match is_delete(resource.declaration, operation) {
            true => element::send_as(write, Intent::Remove).await?,
            false => echo::send_update_once(write).await?,
        };
        let (failure, refusal) = match reply {
            Reply::Refused(failure, refusal) if retries.next().is_some() => (failure, refusal),
            reply => return Ok(reply),
        };
        let sent = resource.private.etag();
        match Box::pin(recover(write, failure, refusal)).await {
            Recovery::Retry(current) => {
                exchange.adapt(Adaptation::NewVersion);
                // The values of others that the body has are as old as the rejected version.
                if exchange.pre_read().is_current() && !is_delete(resource.declaration, operation) {
                    exchange.pre_read().expire();
                    Box::pin(unmanaged::read_before_write(write)).await?;
                }
                if let Some(IfMatch::Field(name)) = operation.if_match {
                    decision.to_mut().assume(name, at(&current, name).clone());
                }
            }
            Recovery::Done(reply) => return Ok(reply),
            Recovery::Failed(failure) => {
                // Restore the ETag: the state lacks the changes of the newer version that was just read.
                resource.private.get().etag = sent;
                return Ok(Reply::Refused(failure, refusal));
            }
        }
    }
}

fn is_delete(declaration: &'static Resource, operation: &Operation) -> bool {
    (declaration.binding.delete.iter()).any(|one| std::ptr::eq(one, operation))
}

/// Reads the object after a rejection, to see whether the write was applied after all or can be retried.
async fn recover(write: Write<'_>, failure: Failure, refusal: Refusal) -> Recovery {
    let resource = write.resource;
    let declaration = resource.declaration;
    let (exchange, operation) = (write.exchange, write.operation);
    let content = write.decision.content();
    let is_update = !is_delete(declaration, operation);
    let is_stale = match operation.if_match {
        Some(IfMatch::Field(_)) => matches!(refusal, Refusal::Stale | Refusal::Conflict),
        // Not every server rejects an old tag with 412.
        Some(_) => {
            matches!(refusal, Refusal::Stale | Refusal::Conflict) || failure.is_invalid_request()
        }
        None => false,
    };
    // If a lost first attempt was applied, its retry fails on `If-Match`, or on a JSON Patch `remove` or `test`.
    let may_be_applied = is_update && exchange.is_doubtful() && refusal != Refusal::Fault;
    if !(is_stale || may_be_applied) || declaration.binding.read.is_none() {
        return Recovery::Failed(failure);
    }
    let sent = resource.private.etag();
    let current = match current(declaration, exchange, write.arguments).await {
        Ok(Some(current)) => current,
        Ok(None) if is_update => return Recovery::Failed(failure),
        Ok(None) => return Recovery::Done(Reply::Gone(failure)),
        Err(error) => {
            let sentence = format!("Reading the object again failed: {}", error.cause());
            return Recovery::Failed(failure.and(&sentence));
        }
    };
    if may_be_applied && is_applied(resource, operation, content, &current) {
        return Recovery::Done(no_content(operation));
    }
    let has_moved = match operation.if_match {
        Some(IfMatch::Field(name)) => {
            ![&Value::Null, at(content.prior, name)].contains(&at(&current, name))
        }
        _ => ![None, sent].contains(&resource.private.etag()),
    };
    if !(is_stale && has_moved) {
        return Recovery::Failed(failure);
    }
    match concurrent_changes(resource, content, &current) {
        Some(changes) => Recovery::Failed(failure.and(&changes)),
        None => Recovery::Retry(current),
    }
}

/// Checks for concurrent changes by a read, because `If-Match` does not work with a weak ETag.
async fn check_weak_tag(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    arguments: &Value,
    content: Content<'_>,
) -> Result<(), Failure> {
    let planned = resource.private.etag();
    let current = current(resource.declaration, exchange, arguments).await;
    accept_tag(resource, planned, content, current)
}

/// Reads the current ETag before the first write of an RPC, if none is stored (a refresh stores none for an
/// unchanged object), or if a follow-up request, which is not retried, would fail with an old one.
pub(crate) async fn renew_tag(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    arguments: &Value,
    content: Content<'_>,
) -> Result<(), Failure> {
    let (binding, planned) = (resource.declaration.binding, resource.private.etag());
    let has_tags = etag::is_used(binding) && binding.read.is_some_and(|read| read.among.is_empty());
    let mut follow_ups = binding.then.iter();
    let is_retried = follow_ups.all(|then| then.operation.if_match.is_none());
    if !has_tags || planned.is_some() && is_retried {
        return Ok(());
    }
    match Box::pin(current(resource.declaration, exchange, arguments)).await {
        // The response to the write shows whether this means that the object is gone.
        Err(failure) if failure.is_forbidden() => Ok(()),
        current => accept_tag(resource, planned, content, current),
    }
}

/// Keeps the tag that came with `current` only if no managed attribute has changed since the plan.
fn accept_tag(
    resource: &RestResource,
    planned: Option<String>,
    content: Content<'_>,
    current: Result<Option<Value>, Failure>,
) -> Result<(), Failure> {
    let checked = current.and_then(|current| {
        let moved = current.filter(|_| resource.private.etag() != planned);
        let changes = moved.and_then(|current| concurrent_changes(resource, content, &current));
        changes.map_or(Ok(()), |changes| {
            Err(Failure::new(etag::CHANGED).and(&changes))
        })
    });
    checked.inspect_err(|_| resource.private.get().etag = planned)
}

async fn current(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    arguments: &Value,
) -> Result<Option<Value>, Failure> {
    let found = read::fetch(declaration, exchange, arguments).await?;
    found
        .map(|found| check_types(exchange, &found).map(|()| found.value))
        .transpose()
}

/// A sentence naming the managed attributes that have neither their prior nor their planned value.
fn concurrent_changes(
    resource: &RestResource,
    content: Content<'_>,
    current: &Value,
) -> Option<String> {
    let unplanned = drifted_attributes(resource, content.plan, current);
    let mut names = drifted_attributes(resource, content.prior, current);
    let identity = wire::identity(resource.declaration);
    names.retain(|name| unplanned.contains(name) && !identity.contains(name));
    (!names.is_empty()).then(|| format!("Changed outside Terraform: `{}`.", names.join("`, `")))
}

/// Whether `current` shows every change that `update` sends, and at least one.
pub(crate) fn is_applied(
    resource: &RestResource,
    update: &Operation,
    content: Content<'_>,
    current: &Value,
) -> bool {
    let is_sent = |one: &&Attribute| {
        carries(update, one, Phase::Update)
            && changed(one, at(content.plan, one.name), at(content.prior, one.name))
    };
    let mut sent = resource.declaration.attributes.iter().filter(is_sent);
    let [moved, pending] =
        [content.prior, content.plan].map(|one| drifted_attributes(resource, one, current));
    sent.clone().any(|one| moved.contains(&one.name))
        && !sent.any(|one| pending.contains(&one.name))
}

/// The configurable attributes in which a refresh of `expected` would find drift.
fn drifted_attributes(
    resource: &RestResource,
    expected: &Value,
    current: &Value,
) -> Vec<&'static str> {
    let attributes = resource.declaration.attributes;
    let recalled = settle::refreshed(resource, expected, current.clone());
    let mut current = current.clone();
    shared_collections::take_foreign(resource.declaration, &[expected], &mut current);
    let current = compare(attributes, expected, &current, Against::State).value;
    let differs = |one: &&Attribute| {
        // `expected` may have a value as configured, or as the server filled it in.
        [&current, &recalled]
            .iter()
            .all(|found| changed(one, at(expected, one.name), at(found, one.name)))
    };
    let drifted = attributes.iter().filter(differs);
    drifted.map(|one| one.name).collect()
}

/// Reads the object if `operation` needs an ETag and none is known.
async fn fetch_missing_tag(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    operation: &Operation,
    known: &Value,
) -> Result<(), Failure> {
    let Some(read) = &resource.declaration.binding.read else {
        return Ok(());
    };
    if !etag::is_missing(operation, &resource.private) {
        return Ok(());
    }
    let read = match exchange.call(read, known, None).await? {
        // The response to the write will show that the object is gone.
        Reply::Gone(_) => return Ok(()),
        reply => reply.accepted()?,
    };
    match etag::is_missing(operation, &resource.private) {
        false => Ok(()),
        true => Err(Failure::new(format!(
            "{} returned no `ETag` header, which the provider needs for `If-Match`. Nothing \
             was changed. Check whether a proxy removes the header. If not, report this to \
             the provider's maintainer.",
            read.call
        ))
        .suggest(resource.declaration.type_name, Some(Observation::NoEtag))),
    }
}

/// Stands in for the lost response of an applied write.
fn no_content(operation: &Operation) -> Reply {
    Reply::Accepted(Box::new(Accepted {
        response: Response {
            status: 204,
            ..Response::default()
        },
        call: format!("the update of {}", operation.path),
    }))
}

#[cfg(test)]
mod tests;
