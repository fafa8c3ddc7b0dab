//! Checks one request of a merged type against its operation in the document.
//!
//! | Misfit | Example |
//! | --- | --- |
//! | The operation is gone, or asks for another key | `/users/{id}` has become `/users/{username}` |
//! | It does not take a parameter that is sent | `?api-version=2021`, which the `enum` no longer has |
//! | It requires a parameter that may be missing | `?region=` from an optional argument |
//! | A body lacks the envelope | The response has no `data` |
//!
//! The `Check` collects the misfits. A `Fault::Call` makes the next merge use the inferred request, and a
//! `Fault::Optional` makes the attribute required.

use crate::fit::{Check, Fault, Role, is_described};
use crate::lower::locked::Lock;
use crate::lower::locked::body::Body;
use crate::lower::locked::place::request_accepts;
use crate::lower::locked::request::{accepts, parameters};
use crate::lower::operation::parameter::{given, is_named, is_ours};
use crate::model::{Attribute, Kind, Operation, Presence};
use crate::openapi::{self, Api};

/// The path of no envelope.
const WHOLE_BODY: &str = "";

pub fn check(check: &mut Check<'_>, lock: &Lock<'_>, role: Role, call: &Operation) {
    let api = check.api;
    check.role = role;
    let Some(documented) = lock.index.operation(api, call) else {
        return reject(check, &call.path);
    };
    if lock.asks_for_other_key(api, &documented.path, call, check.attributes) {
        reject(check, &call.path);
    }
    sent_parameters(check, call, documented);
    required_parameters(check, call, documented);
    if !has_request_envelope(api, documented, &call.wraps) {
        reject(check, &call.wraps);
    }
    if !has_response_envelope(api, documented, &call.unwraps) {
        reject(check, &call.unwraps);
    }
    check.request(call, &Body::request(api, Some(documented), &call.wraps));
}

/// Records a misfit of the request as a whole, which has no attribute's address. `cause` is the path, the parameter or
/// the envelope that does not fit.
fn reject(check: &mut Check<'_>, cause: &str) {
    check.add(Fault::Call, "", cause);
}

/// Checks that the operation takes each parameter that the request sends, from an attribute or as a constant.
fn sent_parameters(check: &mut Check<'_>, call: &Operation, documented: &openapi::Operation) {
    let api = check.api;
    for (location, arguments) in parameters(call) {
        for (name, value) in arguments {
            let declared = documented
                .parameters_in(location)
                .find(|parameter| is_named(parameter, name));
            let fits = match (declared, value.attribute()) {
                // The document need not declare a constant, because a media type or the mapping may be its source.
                (None, None) => true,
                (None, Some(_)) => false,
                (Some(parameter), None) => accepts(api, parameter, value),
                (Some(_), Some(address)) => {
                    // Only an attribute that exists has a type to check.
                    let Some(attribute) = check.attributes.find(address) else {
                        continue;
                    };
                    takes_type(
                        api,
                        &Body::parameter(api, documented, name),
                        &attribute.kind,
                    )
                }
            };
            if !fits {
                reject(check, name);
            }
        }
    }
}

fn takes_type(api: &Api, parameter: &Body, kind: &Kind) -> bool {
    let is_untyped = !parameter.exists();
    // A parameter is sent as text, so a string on either side fits any type on the other.
    let is_either_string = *kind == Kind::String || request_accepts(api, parameter, &Kind::String);
    // `?tag=1` is also a list of one.
    let list_or_element = || parameter.clone().join(parameter.elements(api));
    is_untyped || is_either_string || request_accepts(api, &list_or_element(), kind)
}

/// Checks that the request always has a value for each parameter that the operation requires.
fn required_parameters(check: &mut Check<'_>, call: &Operation, documented: &openapi::Operation) {
    let may_be_null = |attribute: &Attribute| {
        attribute.presence == Presence::Optional && attribute.default.is_none()
    };
    for (location, _) in parameters(call) {
        for parameter in documented
            .parameters_in(location)
            .filter(|parameter| parameter.required)
        {
            let Some(value) = given(call, parameter) else {
                // The runtime fills pagination parameters and credentials itself.
                let is_sent_by_runtime =
                    call.pages_by(&parameter.name) || is_ours(check.api, parameter);
                if !is_sent_by_runtime {
                    reject(check, &parameter.name);
                }
                continue;
            };
            if let Some(address) = value.attribute()
                && check.attributes.find(address).is_some_and(may_be_null)
            {
                check.add(Fault::Optional, address, &parameter.name);
            }
        }
    }
}

/// Whether the request has the `envelope` and requires nothing beside it, as far as the document describes it.
fn has_request_envelope(api: &Api, documented: &openapi::Operation, envelope: &str) -> bool {
    let request = Body::request(api, Some(documented), WHOLE_BODY);
    if envelope.is_empty() || !is_described(&request) {
        return true;
    }
    let outermost = envelope.trim_start_matches('/').split('/').next();
    request.at(api, envelope).exists()
        && !request.requires_other(api, |name| Some(name) == outermost)
}

fn has_response_envelope(api: &Api, documented: &openapi::Operation, envelope: &str) -> bool {
    let response = |envelope| Body::response(api, Some(documented), envelope);
    !is_described(&response(WHOLE_BODY)) || response(envelope).exists()
}
