//! Sends extra requests (*probes*) to find out whether the 404 for an object came from the API or from a proxy.

use super::as_missing;
use crate::declaration::{Method, Operation};
use crate::exchange::Exchange;
use crate::exchange::origin::{ancestors, is_html};
use crate::failure::Failure;
use crate::resource::lookup::in_list;
use crate::resource::plan::provider_defaults;
use crate::resource::{RestResource, absence, import};
use crate::wire::request::{Content, Request};
use crate::wire::response::{Response, may_lack_object};
use tfsdk::{Diagnostics, Value};
use tfsdk_conventions::Template;

/// Whether to check that the 404 in `missing` came from the API before believing it.
pub(super) fn is_suspect(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    missing: &(Request, Response),
) -> bool {
    // The document says that such a read returns any number of objects.
    let read = resource.declaration.binding.read.as_ref();
    if missing.1.is_success() && read.is_some_and(may_lack_object) {
        return false;
    }
    // A list without path parameters is a cheap check: it cannot return 404 because of a deleted parent.
    in_list::collection(resource.declaration)
        .is_some_and(|list| !Template::new(list.path).has_parameters())
        || absence::endpoint_changed(resource)
        || !exchange.is_like_an_api(missing)
}

/// Checks that the API itself responds near the path that returned 404.
pub(super) async fn reach_api(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    operation: &Operation,
    missing: &(Request, Response),
    known: &Value,
) -> Result<(), Failure> {
    let (request, moved) = (&missing.0, absence::endpoint_changed(resource));
    let returned = as_missing(&missing.1);
    let probes = probes(resource, exchange, operation, request, known);
    let Err(tried) = exchange.reach_api(probes, missing, moved).await else {
        return Ok(());
    };
    if let Some(advice) = import::import_advice(resource) {
        return Err(Failure::new(format!(
            "{} returned {returned}, so nothing was imported. {advice} If the ID is \
             correct, check the provider's `{}`.",
            exchange.describe(request),
            request.address()
        )));
    }
    Err(Failure::new(format!(
        "{} returned {returned}{tried}, and the provider cannot confirm that the response \
         came from the API. The object stays in the state. Check the provider's `{}`{} and \
         any proxy in front of the API. If the object is really gone, remove it with \
             `terraform state rm`.",
        exchange.describe(request),
        request.address(),
        if moved {
            ", which has changed since the object was last read,"
        } else {
            ""
        }
    )))
}

/// Warns if only a web page says that an object below a parent is gone. A gateway may lack just that route, so the
/// responses at the paths above prove nothing. Returns whether it has warned.
pub(super) fn warn_of_web_page(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    operation: &Operation,
    (request, response): &(Request, Response),
    diagnostics: &mut Diagnostics,
) -> bool {
    let parent = operation
        .path
        .trim_end_matches('/')
        .rsplit_once('/')
        .unwrap_or_default()
        .0;
    if !is_html(response)
        || !Template::new(parent).has_parameters()
        || import::import_advice(resource).is_some()
    {
        return false;
    }
    diagnostics.warning(
        format!("{} counts as deleted", resource.declaration.type_name),
        format!(
            "{} returned an HTML page with 404, which may come from a gateway and not from the API, and the \
             object was removed from the state. If it still exists, import it again.",
            exchange.describe(request)
        ),
    );
    true
}

/// The requests to try: the list, then each path above `item` up to one without parameters, as parents may be gone.
pub(super) fn probes(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    operation: &Operation,
    item: &Request,
    known: &Value,
) -> Vec<Request> {
    let declaration = resource.declaration;
    let list = in_list::collection(declaration).and_then(|list| {
        query(
            exchange,
            list,
            &in_list::without_filters(declaration, list, known),
        )
        .ok()
    });
    let mut probes = Vec::from_iter(list);
    let create = declaration.binding.create.iter();
    let create = create.filter(|create| create.server == operation.server);
    let create = create.filter_map(|create| Some(exchange.request(create, known, None).ok()?.path));
    let above = ancestors(operation.path, &item.path);
    for path in above.into_iter().chain(create) {
        let mut headers = item.headers.clone();
        headers.retain(|(name, _)| name != http::header::IF_MATCH);
        let mut probe = Request {
            path,
            headers,
            ..Request::get(operation)
        };
        let scoped = exchange.add_scopes(
            &mut probe,
            (provider_defaults::scopes(resource), operation),
            known,
        );
        let is_item = probe.path == item.path && item.method == Method::Get;
        let is_tried = |other: &Request| other.path == probe.path && other.query == probe.query;
        if scoped.is_ok() && !is_item && !probes.iter().any(is_tried) {
            probes.push(probe);
        }
    }
    probes
}

/// The request of a read or a list, which has a body if it is a search.
fn query(
    exchange: &Exchange<'_>,
    operation: &'static Operation,
    known: &Value,
) -> Result<Request, Failure> {
    let content = Content::of_arguments(known);
    let is_search = operation.method == Method::Post;
    exchange.request(operation, known, is_search.then_some(content))
}
