//! Sends the main read of an object, such as `GET /drinks/7`, and interprets the response. `Absent` means that the API
//! itself has reported the absence. `NotFound` may also come from a proxy, so a refresh checks it further.
//!
//! | Response | Result |
//! | --- | --- |
//! | `200 {"name": "Tea"}` | `Found` |
//! | `200 {"status": "deleted"}` with `soft_delete`, or a list or map that lacks the object | `Absent` |
//! | 404, `200 null`, `200 []` | `NotFound` |
//! | 403, if the mapping lists it under `gone` | `Denied` |
//! | `200 {"error": "…"}`, `200 {}`, an empty body, any other status | An error |

use super::{Lookup, is_no_object};
use crate::declaration::{Method, Operation, Resource, SoftDelete};
use crate::exchange::{Accepted, Exchange, Reply, further_reads};
use crate::failure::{Failure, UNUSABLE_RESPONSE};
use crate::resource::lookup;
use crate::value::{nothing, projection};
use crate::wire::response::{self, Decoded, is_error_body};
use tfsdk::Value;
use tfsdk::value::json::Json;

pub(super) async fn main_read(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
) -> Result<Lookup, Failure> {
    let Some(read) = &declaration.binding.read else {
        return Ok(Lookup::Absent);
    };
    // A read by `POST` gets the same grace period after Ctrl-C as a `GET`.
    let confirming = (read.method != Method::Get).then(|| exchange.confirming());
    let exchange = confirming.as_deref().unwrap_or(exchange);
    // With `among`, the read is a search of a list.
    if !read.among.is_empty() {
        return lookup::find::search(declaration, exchange, read, known, None).await;
    }
    let accepted = match exchange.call(read, known, None).await? {
        Reply::Gone(failure) if failure.is_forbidden() => return Ok(Lookup::Denied(failure)),
        Reply::Gone(failure) => return Ok(Lookup::NotFound(failure.not_found())),
        reply => reply.accepted()?,
    };
    let lookup = interpret_success(declaration, exchange, read, &accepted)?;
    if let Lookup::Found(found) = &lookup
        && is_no_object(declaration, exchange, known, found)
        && !may_show_envelope(exchange, &accepted)
    {
        return Err(without_values(&accepted));
    }
    if !matches!(lookup, Lookup::NotFound(_)) {
        return Ok(lookup);
    }
    // `absence` may have to check this response, as it does a 404.
    let request = exchange.request(read, known, None)?;
    Ok(Lookup::NotFound(Some(
        exchange.not_found(&request, &accepted.response),
    )))
}

/// Whether the object may be in an envelope that the mapping lacks. A create and the live test name that by its values.
fn may_show_envelope(exchange: &Exchange<'_>, accepted: &Accepted) -> bool {
    let body = response::parse_quietly(&accepted.response.body).unwrap_or_default();
    let mut members = body.as_object().into_iter().flatten();
    let is_diagnosed = exchange.prior.is_null() || exchange.client.is_inspected();
    is_diagnosed && members.any(|(_, value)| value.as_object().is_some())
}

fn without_values(accepted: &Accepted) -> Failure {
    let (call, status) = (&accepted.call, accepted.response.status_text());
    let advice = "Check the provider's `endpoint` and any proxy in front of the API, and try again. If the object was \
        deleted outside Terraform, remove it with `terraform state rm`.";
    let fix = "if the API responds so for a missing object, add the status and the body to the resource's `gone`.";
    let cause = format!("{call} returned {status}, but none of the object's values.");
    Failure::new(cause)
        .advise(advice)
        .for_maintainer(fix)
        .transient()
}

fn interpret_success(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    read: &'static Operation,
    accepted: &Accepted,
) -> Result<Lookup, Failure> {
    let attributes = declaration.attributes;
    if let Some(mark) = declaration.binding.soft_delete
        && let Some(json) = exchange.json(read, accepted, attributes)?
        && let Some(object) = response::unwrap(&json, read.unwraps)
        && (response::is_deleted(mark, object) || derives_mark(declaration, exchange, mark, object))
    {
        return Ok(Lookup::Absent);
    }
    if exchange.doubts_session() && has_report_for_object(declaration, read, accepted) {
        return Err(unexplained(exchange, accepted));
    }
    if let Some(absence) = declared_absence(exchange, read, accepted) {
        return Ok(absence);
    }
    if only_shows_existence(declaration) {
        return Ok(Lookup::Found(Decoded {
            value: nothing(attributes),
            misfits: Vec::new(),
            lacks: Vec::new(),
            asked_pause: None,
        }));
    }
    match exchange.object(read, accepted) {
        Ok(Some(decoded)) if exchange.doubts_session() && is_blank(declaration, &decoded) => {
            Err(unexplained(exchange, accepted))
        }
        // An error in a 2xx response would decode as an object without values, and be planned for replacement.
        Ok(Some(decoded)) if is_error_body(attributes, &decoded, &accepted.response) => {
            Err(exchange.error_in_success(accepted, "the object"))
        }
        Ok(Some(decoded)) => Ok(Lookup::Found(decoded)),
        Ok(None) => {
            let failure = Failure::new(format!(
                "{} returned an empty response instead of the object. If this persists, report \
                 it to the provider's maintainer.",
                accepted.call
            ))
            .introduced_by(UNUSABLE_RESPONSE);
            Err(exchange.without_object(read, &accepted.response, failure))
        }
        Err(_) if has_null_for_object(declaration, read, accepted) => Ok(Lookup::NotFound(None)),
        Err(failure) => Err(failure),
    }
}

/// Whether the resource's `from` expression gives `object` the `mark`. With further reads, its result counts only after them.
fn derives_mark(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    mark: &SoftDelete,
    object: &Json,
) -> bool {
    let is_final =
        further_reads::has_expression(exchange) && !super::has_further_reads(declaration);
    let derived = exchange
        .transforms
        .filter(|_| is_final)
        .and_then(|all| all.object(object.clone()).ok());
    derived.is_some_and(|derived| response::is_deleted(mark, &derived))
}

/// Whether the response has a message or a code and nothing for the object, as `{"errno": 119, "data": null}` has, and the
/// mapping's `gone` does not list its status.
fn has_report_for_object(
    declaration: &'static Resource,
    read: &Operation,
    accepted: &Accepted,
) -> bool {
    let response = &accepted.response;
    let is_mapped = read.gone.iter().any(|gone| gone.status == response.status);
    !is_mapped
        && has_null_for_object(declaration, read, accepted)
        && response::parse_quietly(&response.body)
            .is_some_and(|json| response::has_unknown_report(read, &json))
}

/// Whether `decoded` has none of the arguments of the main read, although one is required. Its plan would be a replacement.
fn is_blank(declaration: &'static Resource, decoded: &Decoded) -> bool {
    let supplied = Vec::from_iter(further_reads::of(declaration).flat_map(further_reads::supplied));
    let keys = declaration.binding.path_parameters.iter();
    let others = Vec::from_iter(keys.map(|(_, name)| name).chain(supplied));
    let own = declaration
        .attributes
        .iter()
        .filter(|one| !others.contains(&&one.name));
    response::lacks_required(own, decoded)
}

/// The failure for a success without the object that may reject an expired session.
fn unexplained(exchange: &Exchange<'_>, accepted: &Accepted) -> Failure {
    exchange.error_in_success(accepted, "the object").for_maintainer(
        "if this response means that the session has expired, add its status and body to the login's `expired` in the \
         mapping. If it means that the object is gone, add them to the resource's `gone`.",
    )
}

/// Recognises a success without the object, for a read that may return one: it picks one entry of a larger response, or
/// the mapping's `gone` lists a 2xx. `None` for any other read, and if the response has the object.
fn declared_absence(
    exchange: &Exchange<'_>,
    read: &Operation,
    accepted: &Accepted,
) -> Option<Lookup> {
    if !response::may_lack_object(read) {
        return None;
    }
    let (json, status) = (
        response::parse_quietly(&accepted.response.body)?,
        accepted.response.status,
    );
    if !response::lacks_object(read, status, &json, exchange.safeguards()) {
        return None;
    }
    // A bare `null` or `[]` need not come from the API, unless the mapping says so.
    let is_mapped = read.gone.iter().any(|gone| gone.status == status);
    if !is_mapped && response::has_nothing(read, &json) {
        return Some(Lookup::NotFound(None));
    }
    Some(Lookup::Absent)
}

/// Whether the main read has no attribute to decode, because further reads supply them all.
fn only_shows_existence(declaration: &'static Resource) -> bool {
    let supplied = || further_reads::of(declaration).flat_map(further_reads::supplied);
    let mut returned = declaration
        .attributes
        .iter()
        .filter(|attribute| attribute.returned);
    returned.all(|attribute| supplied().any(|name| *name == attribute.name))
}

/// Whether the body has `null` or `[]` in place of the object. Always false if the object itself is a JSON array,
/// because both may then mean an empty one.
fn has_null_for_object(
    declaration: &'static Resource,
    read: &Operation,
    accepted: &Accepted,
) -> bool {
    let is_list = projection::is_object(declaration.attributes, &Json::Array(Vec::new()));
    !is_list
        && response::parse_quietly(&accepted.response.body)
            .is_some_and(|json| response::has_nothing(read, &json))
}
