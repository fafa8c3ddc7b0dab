//! Decides whether a request has an input of its operation for which the resource has no attribute.

use super::bodies::{self, Bodies};
use crate::decisions::Managed;
use gen_input::openapi::{Api, Location, Parameter};
use gen_model::model::{Authentication, KeyLocation, Mask, Operation, Provider};

pub fn has_parameter(model: &Provider, call: &Operation, parameter: &Parameter) -> bool {
    let name = &parameter.name;
    let is_own = match parameter.location {
        Location::Path => true,
        Location::Query => {
            let is_mask =
                matches!(&call.mask, Some(Mask::Joined(own) | Mask::Repeated(own)) if own == name);
            call.query.contains_key(name) || call.pages_by(name) || is_mask
        }
        Location::Header => has_header(model, call, name),
        Location::Cookie => call.cookies.contains_key(name),
    };
    let mut schemes = model.authentication.iter();
    is_own || !call.anonymous && schemes.any(|scheme| is_api_key(scheme, parameter))
}

fn has_header(model: &Provider, call: &Operation, name: &str) -> bool {
    let stated = call.headers.keys().chain(model.headers.keys());
    let mut names = Vec::from_iter(stated.map(String::as_str));
    names.extend([call.idempotency_key.as_str(), "User-Agent"]);
    if call.if_match.is_some() {
        names.push("If-Match");
    }
    names.iter().any(|own| own.eq_ignore_ascii_case(name))
}

fn is_api_key(scheme: &Authentication, parameter: &Parameter) -> bool {
    let Authentication::ApiKey { location, name, .. } = scheme else {
        return false;
    };
    match (location, &parameter.location) {
        (KeyLocation::Header, Location::Header) => name.eq_ignore_ascii_case(&parameter.name),
        (KeyLocation::Query | KeyLocation::Form, Location::Query)
        | (KeyLocation::Cookie, Location::Cookie) => *name == parameter.name,
        _ => false,
    }
}

/// How the body of `call` may have the property `name` all the same.
pub fn exception(
    api: &Api,
    managed: Managed<'_>,
    bodies: &Bodies<'_>,
    call: &Operation,
    name: &str,
) -> Option<String> {
    let is_kept = bodies.read().is_some_and(|read| {
        let property = read.at(api, &bodies::pointer(name));
        let mut schemas = property.schemas.iter();
        schemas.any(|schema| !schema.write_only && (!schema.read_only || managed.echoes(call)))
    });
    let text = if call
        .mask
        .as_ref()
        .is_some_and(|mask| mask.is_in_property(name))
    {
        "except as the update mask"
    } else if managed.may_add(name) {
        "unless a jq expression adds it"
    } else if is_kept && managed.sends_back(call) {
        "except that the server's current value is sent back"
    } else {
        return None;
    };
    Some(text.to_owned())
}
