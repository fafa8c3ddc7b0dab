//! Finds out whether the 404 for an object came from the API or from a proxy, by sending *probes*: extra `GET` requests
//! to related paths. `missing` is the request and its 404, and `known` is the object's state.
//!
//! ```text
//! GET /stands/north/drinks/7 -> 404 "<html>…"
//! GET /stands/north/drinks   -> 404 "<html>…"
//! GET /stands/north          -> 404 "<html>…"
//! GET /stands                -> 200 []           the API responds, so the object is gone
//! ```
//!
//! If no probe reaches the API, the RPC fails and the object stays in the state.

use super::endpoint;
use crate::declaration::{Method, Operation, Resource, Safeguard};
use crate::exchange::Exchange;
use crate::exchange::origin::{Wording, ancestors};
use crate::failure::{Failure, NotFound, Warning};
use crate::resource::lookup::in_list;
use crate::resource::plan::provider_defaults;
use crate::resource::{RestResource, import};
use crate::wire::request::{Content, Request};
use crate::wire::response::may_lack_object;
use tfsdk::{Diagnostics, Value};
use tfsdk_conventions::Template;

/// Whether to check that the 404 in `missing` came from the API before believing it. That is done if the check is
/// cheap, if the provider's endpoint has changed, or if the 404 is not worded like that of an API.
pub(super) fn is_suspect(resource: &RestResource, missing: &NotFound) -> bool {
    let declaration = resource.declaration;
    // For a read that picks the object from a larger response, `200 []` is regular.
    let read = declaration.binding.read.as_ref();
    if missing.is_success && read.is_some_and(may_lack_object) {
        return false;
    }
    // A list without path parameters has no parent that could be deleted, so one request to it settles the question.
    let is_cheap_to_check = in_list::collection(declaration)
        .is_some_and(|list| !Template::new(list.path).has_parameters());
    is_cheap_to_check || endpoint::has_changed(resource) || !Wording::of(missing).is_like_an_api()
}

/// The line by which the mapping states that a 404 is the API's own.
pub(super) const OWN_404_ADVICE: &str = "if the API itself returns this for a missing object, add an entry \
    with its `status` and a phrase of its `body` to the resource's `gone`.";

/// Checks that the API itself responds near the path that returned 404.
///
/// # Errors
/// What the probes returned, each after a comma.
pub(super) async fn probe(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    operation: &Operation,
    missing: &NotFound,
    known: &Value,
) -> Result<(), String> {
    let item = Request {
        method: if missing.method == http::Method::GET {
            Method::Get
        } else {
            operation.method
        },
        path: missing.path.clone(),
        headers: missing.headers.clone(),
        ..Request::get(operation)
    };
    let is_new_endpoint = endpoint::has_changed(resource);
    let probes = probes(resource, exchange, operation, &item, known);
    exchange.reach_api(probes, missing, is_new_endpoint).await
}

/// Fails unless the API itself responds near the path that returned 404.
pub(super) async fn reach_api(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    operation: &Operation,
    missing: &NotFound,
    known: &Value,
) -> Result<(), Failure> {
    let Err(tried) = probe(resource, exchange, operation, missing, known).await else {
        return Ok(());
    };
    let (call, returned) = (&missing.call, missing.returned());
    if let Some(advice) = import::import_advice(resource) {
        return Err(Failure::new(format!(
            "{call} returned {returned}, so nothing was imported. {advice} If the ID is \
             correct, check the provider's `{}`.",
            missing.endpoint
        ))
        .introduced_by("The object was not found."));
    }
    let change = if endpoint::has_changed(resource) {
        ", which has changed since the object was last read,"
    } else {
        ""
    };
    Err(Failure::new(format!(
        "{call} returned {returned}{tried}, and the provider cannot confirm that the response \
         came from the API. The object stays in the state. Check the provider's `{}`{change} and \
         any proxy in front of the API. If the object is really gone, remove it with \
         `terraform state rm`.",
        missing.endpoint,
    ))
    .introduced_by("The provider cannot tell whether the object exists."))
}

/// Fails, or warns without the safeguard `absence`, if only a web page says that an object below a parent is gone. A
/// gateway may lack just that route, so the responses at the paths above prove nothing. Returns whether it has warned.
pub(super) fn check_web_page(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    operation: &Operation,
    missing: &NotFound,
    diagnostics: &mut Diagnostics,
) -> Result<bool, Failure> {
    let path = operation.path.trim_end_matches('/');
    let (above, _) = path.rsplit_once('/').unwrap_or_default();
    let has_parent = Template::new(above).has_parameters();
    if !missing.body.is_html || !has_parent || import::is_first_read(resource) {
        return Ok(false);
    }
    let type_name = resource.declaration.type_name;
    let doubt = format!(
        "{} returned an HTML page with 404, which may come from a gateway and not from the API",
        missing.call
    );
    if exchange.has(Safeguard::Absence) {
        let failure = Failure::new(doubt).and(
            "The object stays in the state. If it is really gone, remove it with `terraform state rm`.",
        );
        return Err(failure.for_maintainer(OWN_404_ADVICE));
    }
    Warning::Waived.report(
        format!("{type_name} counts as deleted"),
        format!("{doubt}, and the object was removed from the state. If it still exists, import it again."),
        diagnostics,
    );
    Ok(true)
}

/// The requests to try, in order: the list, the paths above the object's request `item`, and the path of the create.
/// Parents may be gone too, so the paths go up until one has no parameters.
pub(super) fn probes(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    operation: &Operation,
    item: &Request,
    known: &Value,
) -> Vec<Request> {
    let declaration = resource.declaration;
    let mut probes = Vec::from_iter(list_request(declaration, exchange, known));
    let mut paths = Vec::from_iter(ancestors(operation.path, &item.path));
    if let Some(create) = &declaration.binding.create
        && create.server == operation.server
        && let Ok(request) = exchange.request(create, known, None)
    {
        paths.push(request.path);
    }
    for path in paths {
        let mut headers = item.headers.clone();
        headers.retain(|(name, _)| name != http::header::IF_MATCH);
        let mut probe = Request {
            path,
            headers,
            ..Request::get(operation)
        };
        // A probe needs the same provider-wide parameters, such as `?teamId=`, as the object's own requests.
        let scoped = exchange.add_scopes(
            &mut probe,
            (provider_defaults::scopes(resource), operation),
            known,
        );
        let is_failed_read = probe.path == item.path && item.method == Method::Get;
        let is_repeated = probes
            .iter()
            .any(|other| other.path == probe.path && other.query == probe.query);
        if scoped.is_ok() && !is_failed_read && !is_repeated {
            probes.push(probe);
        }
    }
    probes
}

pub(super) fn list_request(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
) -> Option<Request> {
    let list = in_list::collection(declaration)?;
    let arguments = in_list::without_filters(declaration, list, known);
    let is_search = list.method == Method::Post;
    let body = is_search.then_some(Content::of_arguments(&arguments));
    exchange.request(list, &arguments, body).ok()
}
