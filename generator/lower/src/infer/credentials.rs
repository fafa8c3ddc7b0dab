//! Turns credentials that the document declares as ordinary parameters, such as `X-Api-Key`, into security schemes.

use crate::lexicon::{credentials, has_phrase};
use crate::naming;
use crate::openapi::{Api, Location, Operation, Parameter, SecurityScheme};
use std::collections::BTreeMap;

/// Turns each credential parameter that most operations have into a security scheme. As a resource argument, a revoked
/// credential could not be replaced.
/// So does a header that authenticates a part of the API, which would expire in the state. A parameter stays if it
/// `is_argument` of a released provider.
pub(crate) fn make_schemes(api: &mut Api, is_argument: &dyn Fn(&str) -> bool) {
    const FEWEST_WITH_SESSION: usize = 4;
    let count = api.operations.len();
    convert(api, credential, count / 2 + 1, is_argument);
    convert(
        api,
        session_header,
        FEWEST_WITH_SESSION.max(count / 5),
        is_argument,
    );
}

/// The location and the lower-case name of a parameter.
type Key = (&'static str, String);

fn convert(
    api: &mut Api,
    credential: fn(&Parameter) -> Option<Key>,
    fewest: usize,
    is_argument: &dyn Fn(&str) -> bool,
) {
    let mut counts = BTreeMap::<(&str, String), (usize, Parameter)>::new();
    for parameter in api.operations.iter().flat_map(|one| &one.parameters) {
        if let Some(key) = credential(parameter) {
            counts
                .entry(key)
                .or_insert_with(|| (0, parameter.clone()))
                .0 += 1;
        }
    }
    counts.retain(|_, (count, parameter)| *count >= fewest && !is_argument(&parameter.name));
    for (key, (_, parameter)) in counts {
        let scheme = SecurityScheme::ApiKey {
            location: key.0.to_owned(),
            name: parameter.name.clone(),
        };
        let is_same = |other: &SecurityScheme| match other {
            SecurityScheme::ApiKey { location, name } => {
                location == key.0 && name.eq_ignore_ascii_case(&key.1)
            }
            SecurityScheme::Bearer | SecurityScheme::Basic | SecurityScheme::OAuth(_) => {
                key.1 == "authorization"
            }
            _ => false,
        };
        let is_new = !api.security_schemes.values().any(is_same)
            && !api.security_schemes.contains_key(&parameter.name);
        if is_new {
            api.security_schemes.insert(parameter.name.clone(), scheme);
            api.scheme_places
                .insert(parameter.name.clone(), parameter.position.clone());
        }
        for operation in &mut api.operations {
            let count = operation.parameters.len();
            operation
                .parameters
                .retain(|one| credential(one).as_ref() != Some(&key));
            if operation.parameters.len() == count {
                continue;
            }
            require(
                operation,
                api.security.as_ref(),
                is_new.then_some(&parameter.name),
            );
        }
    }
}

/// Makes `operation` need credentials: those of its own requirements or else the `usual` ones, with the scheme `added`.
pub(super) fn require(
    operation: &mut Operation,
    usual: Option<&Vec<Vec<String>>>,
    added: Option<&String>,
) {
    operation.anonymous = false;
    let mut ways = operation
        .security
        .as_ref()
        .or(usual)
        .cloned()
        .unwrap_or_default();
    if let Some(added) = added {
        ways.resize(ways.len().max(1), Vec::new());
        for way in ways.iter_mut().filter(|way| !way.contains(added)) {
            way.push(added.clone());
        }
    }
    operation.security = Some(ways).filter(|ways| ways.iter().any(|way| !way.is_empty()));
}

/// Whether a parameter or a field with this name is a credential, wherever it is.
pub(super) fn is_credential_name(name: &str) -> bool {
    let name = naming::fold(name);
    let mut endings = credentials::PARAMETER_ENDINGS.iter();
    endings.any(|end| name.ends_with(end))
}

fn credential(parameter: &Parameter) -> Option<Key> {
    let location = match parameter.location {
        Location::Header => "header",
        Location::Query => "query",
        Location::Path | Location::Cookie => return None,
    };
    let name = naming::fold(&parameter.name);
    let is_plain = ["key", "token"].contains(&name.as_str())
        && location == "header"
        && !is_idempotency_key(parameter);
    (is_plain || is_credential_name(&parameter.name))
        .then(|| (location, parameter.name.to_lowercase()))
}

fn session_header(parameter: &Parameter) -> Option<Key> {
    if parameter.location != Location::Header {
        return None;
    }
    let name = naming::fold(&parameter.name);
    let is_described = has_phrase(&parameter.description, &["authenticat"]);
    let is_named = parameter.required
        && (credential(parameter).is_some() || has_phrase(&name, credentials::SESSION_HOLDERS));
    let is_credential = credentials::SESSION_HEADER_ENDINGS
        .iter()
        .any(|end| name.ends_with(end))
        && (is_named || is_described);
    let is_certain = credential(parameter).is_some();
    (is_credential && (is_certain || !is_idempotency_key(parameter)))
        .then(|| ("header", parameter.name.to_lowercase()))
}

/// With one value for all requests, the server would answer each create with the first object.
fn is_idempotency_key(parameter: &Parameter) -> bool {
    has_phrase(&parameter.name, credentials::IDEMPOTENCY_STEMS)
        || has_phrase(&parameter.description, credentials::IDEMPOTENCY_STEMS)
}
