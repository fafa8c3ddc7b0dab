//! Recognises a write that the server has refused in a successful response. An *error property* is one that reports an
//! error by itself, such as `"success": false`.
//!
//! | 200 response | A read afterwards | Result |
//! | --- | --- | --- |
//! | `{"success": false}` | Lacks the changes | Refused |
//! | `{"success": false}` | Shows every change | Accepted |
//! | `{"id": 1, "error": "disk full"}` | Has an `error` too, so the object keeps its last error | Accepted |
//! | `{"name": "a", "status": "error"}`, and both are attributes | Not needed | Accepted |

use super::{DESCEND, SKIP_MEMBERS, Write};
use crate::declaration::Resource;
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
    let (resource, exchange, operation) = (write.resource, write.exchange, write.operation);
    let (arguments, decision) = (write.arguments, write.decision);
    let is_applied = |current: &Value| {
        !has_unreadable_change(write)
            && etag::is_applied(resource, operation, decision.content(), current)
    };
    refusal_unless(resource, exchange, arguments, reply, is_applied).await
}

/// Turns `reply` into a refusal if its body reports an error. It stays accepted if reads of the object have that error
/// too, or if `is_applied` holds for such a read. `known` has the values for the object's URL.
pub(crate) async fn refusal_unless(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
    reply: Reply,
    is_applied: impl Fn(&Value) -> bool,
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
        if is_error_of_object(declaration, exchange, known, report).await {
            return true;
        }
        let found = read::fetch(declaration, exchange, known).await;
        matches!(found, Ok(Some(found)) if is_applied(&found.value))
    })
    .await;
    resource.private.get().etag = etag;
    if is_harmless {
        return reply;
    }
    Reply::Refused(exchange.refusal_in_success(accepted), Refusal::Other)
}

/// Whether `write` changes a value that no read can confirm, such as a password.
fn has_unreadable_change(write: Write<'_>) -> bool {
    let mut is_unreadable = false;
    write.decision.walk(&mut |attribute, chain, step| {
        if !step.effect(attribute).is_change()
            || !carries(write.operation, chain[0], write.decision.phase)
        {
            return SKIP_MEMBERS;
        }
        is_unreadable |= !attribute.returned || may_be_secret(attribute);
        DESCEND
    });
    is_unreadable
}

/// The body of the response, if it reports an error.
fn error_report(declaration: &'static Resource, accepted: &Accepted) -> Option<Json> {
    let mut body = parse_quietly(accepted.response.report())?;
    // A 202 only starts the work, and an explicit success, such as `"success": true`, outweighs an error property.
    if accepted.response.status == 202 || reports_success(&body) || !reports_error(&body) {
        return None;
    }
    let mut attributes_in_body = Vec::from_iter(declaration.attributes);
    attributes_in_body
        .retain(|attribute| !attribute.inline && projection::read(attribute, &body).is_some());
    let (error_properties, other_attributes): (Vec<String>, Vec<String>) = attributes_in_body
        .into_iter()
        .map(pointer::of_attribute)
        .partition(|place| is_error_property(&body, place));
    // With other attributes beside it, an attribute such as `status` describes the object and not the request.
    if !other_attributes.is_empty() {
        for place in &error_properties {
            pointer::remove(&mut body, place);
        }
    }
    reports_error(&body).then_some(body)
}

/// Whether a read has all the error properties of `report` too. They then describe the object, as the result of its
/// last run does, and not this request.
async fn is_error_of_object(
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
    // The error may be in the object or in the envelope around it.
    for object in unwrap(&body, read.unwraps).into_iter().chain([&body]) {
        for (name, _) in object.as_object().into_iter().flatten() {
            let place = format!("/{}", pointer::escape(name));
            if is_error_property(object, &place) {
                pointer::remove(&mut report, &place);
            }
        }
    }
    !reports_error(&report)
}

/// Whether an object with nothing but the property at the pointer `place` would report an error.
fn is_error_property(object: &Json, place: &str) -> bool {
    let value = object.pointer(place).cloned().unwrap_or_default();
    reports_error(&pointer::wrap(place, value))
}
