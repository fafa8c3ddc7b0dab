//! Turns a search's call into an HTTP request, and the server's response into the search's.
//!
//! A call first becomes a `Route`, a request with a placeholder for the object's key, because the ownership check
//! compares requests with routes. The call `GET /pets/{petId}` with the key `id` = 7 is the route `GET /pets/{id_}` with
//! the parameter `id_` = 7.

use super::{Host, NOT_SENT};
use crate::server::{Exchange, Parameters, Route, Scope, Takes};
use gen_search::{Call, QUERY, Response, tree};
use tfsdk_rest::observe::HttpRequest;

impl Host<'_> {
    pub(super) fn route(&self, call: &Call) -> Route {
        let mut route = self.base.to_call(call, &key_placeholder(call));
        let documented = &self.fixture.analysis.api.operations[call.operation.index];
        route.takes = Takes::of_documented(documented, &self.fixture.test_plan.resource);
        route
    }

    /// The values, such as a namespace, that accompany every request for the latest object.
    pub(super) fn scope(&self) -> Scope {
        match self.instances.last() {
            Some(instance) => self.fixture.scope(self.fixture.test_plan, instance),
            None => Scope::default(),
        }
    }

    pub(super) fn request(&self, call: &Call) -> Result<HttpRequest, String> {
        let route = self.route(call);
        // An optional query parameter such as `?namespace_id=` never takes the key, even if it is named like one.
        if let Some((steps, _)) = &call.key
            && steps[0] == QUERY
            && let Some(name) = route.takes.attribute_in_query(&steps[1])
            && self.fixture.test_plan.is_optional_scope(name)
        {
            return Err("its key cannot be a scope".to_owned());
        }
        let request = route.request(&key_parameters(call), &self.scope());
        request.ok_or_else(|| "its key cannot be part of a path".to_owned())
    }

    /// Sends the request, if there is one and the ownership check lets it through.
    pub(super) async fn send(&self, request: Result<HttpRequest, String>) -> Response {
        let server = &self.fixture.context.server;
        // Discards the record of earlier requests.
        server.take_traffic();
        let sent = match request {
            Ok(request) => server.send(&request).await,
            Err(why) => Err(why),
        };
        match sent {
            Ok(exchange) => response(&exchange),
            Err(why) => Response::new(NOT_SENT, Default::default(), why.into()),
        }
    }
}

/// The trailing `_` keeps the name apart from those of the parents' parameters.
fn key_placeholder(call: &Call) -> String {
    let name = call
        .key()
        .and_then(|key| gen_model::naming::attribute(&key.name).ok());
    format!("{}_", name.unwrap_or_else(|| "id".to_owned()))
}

/// The value for the placeholder in the call's route; empty if the call has no key.
pub(super) fn key_parameters(call: &Call) -> Parameters {
    match call.key().and_then(|key| tree::text(&key.value)) {
        Some(value) => Parameters::from([(key_placeholder(call), value)]),
        None => Parameters::new(),
    }
}

/// Keeps only the headers that may have a new object's id.
fn response(exchange: &Exchange) -> Response {
    let headers = exchange.headers.iter();
    let headers = headers.filter(|(name, _)| *name == "location" || name.as_str().ends_with("-id"));
    let headers = headers
        .filter_map(|(name, value)| Some((name.to_string(), value.to_str().ok()?.to_owned())));
    Response::new(exchange.status, headers.collect(), exchange.body.clone())
}
