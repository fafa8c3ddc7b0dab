//! Recognises an update that the server has refused in a successful response, such as a 200 with `success: false`.

use super::Write;
use crate::declaration::{Attribute, Resource};
use crate::exchange::{Accepted, Exchange, Refusal, Reply};
use crate::resource::concurrency::etag;
use crate::resource::{RestResource, read};
use crate::value::secrets::may_be_secret;
use crate::value::{pointer, projection};
use crate::wire::request::carries;
use crate::wire::response::{parse_quietly, reports_error, reports_success, unwrap};
use tfsdk::Value;
use tfsdk::value::json::Json;

/// `reply`, or a refusal if it reports an error and no read proves that the server has applied `write`.
pub(super) async fn unless_refused(write: Write<'_>, reply: Reply) -> Reply {
    let is_done = |current: &Value| {
        let (operation, decision) = (write.operation, write.decision);
        let mut has_unread = false;
        decision.walk(&mut |attribute, chain, step| {
            let is_sent =
                step.effect(attribute).is_change() && carries(operation, chain[0], decision.phase);
            has_unread |= is_sent && (!attribute.returned || may_be_secret(attribute));
            is_sent
        });
        !has_unread && etag::is_applied(write.resource, operation, decision.content(), current)
    };
    refusal_unless(
        write.resource,
        write.exchange,
        write.arguments,
        reply,
        is_done,
    )
    .await
}

/// Like `unless_refused`, for a request after which `is_done` holds for the object `known`.
pub(crate) async fn refusal_unless(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
    reply: Reply,
    is_done: impl Fn(&Value) -> bool,
) -> Reply {
    let declaration = resource.declaration;
    let Reply::Accepted(accepted) = &reply else {
        return reply;
    };
    let Some(report) = error_report(declaration, accepted) else {
        return reply;
    };
    // The state does not get what these reads find, so it must not get their `ETag` either.
    let etag = resource.private.etag();
    let is_harmless = Box::pin(async {
        is_part_of_object(declaration, exchange, known, report).await
            || matches!(read::fetch(declaration, exchange, known).await, Ok(Some(found)) if is_done(&found.value))
    })
    .await;
    resource.private.get().etag = etag;
    match is_harmless {
        true => reply,
        false => Reply::Refused(exchange.refusal_in_success(accepted), Refusal::Other),
    }
}

/// The body, if it reports an error by other properties than the attributes of the object that it is.
fn error_report(declaration: &'static Resource, accepted: &Accepted) -> Option<Json> {
    let mut body = parse_quietly(accepted.response.report())?;
    if accepted.response.status == 202 || reports_success(&body) || !reports_error(&body) {
        return None;
    }
    let declared = declaration.attributes.iter();
    let declared = declared.filter(|one| !one.inline && projection::read(one, &body).is_some());
    let (signs, others): (Vec<&Attribute>, Vec<&Attribute>) =
        declared.partition(|one| is_sign(&body, &pointer::of_attribute(one)));
    if !others.is_empty() {
        for sign in signs {
            pointer::remove(&mut body, &pointer::of_attribute(sign));
        }
    }
    reports_error(&body).then_some(body)
}

/// Whether a read has the same signs of an error as `report`, as an object does that keeps its last error.
async fn is_part_of_object(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
    mut report: Json,
) -> bool {
    let Some(read) = &declaration.binding.read else {
        return false;
    };
    let Ok(Reply::Accepted(accepted)) = exchange.call(read, known, None).await else {
        return false;
    };
    let body = parse_quietly(accepted.response.report()).unwrap_or_default();
    for object in unwrap(&body, read.unwraps).into_iter().chain([&body]) {
        let names = object.as_object().into_iter().flat_map(|all| all.keys());
        for place in names.map(|name| format!("/{}", pointer::escape(name))) {
            if is_sign(object, &place) {
                pointer::remove(&mut report, &place);
            }
        }
    }
    !reports_error(&report)
}

/// Whether the property of `object` at `place` reports an error by itself.
fn is_sign(object: &Json, place: &str) -> bool {
    let value = object.pointer(place).cloned().unwrap_or_default();
    reports_error(&pointer::wrap(place, value))
}
