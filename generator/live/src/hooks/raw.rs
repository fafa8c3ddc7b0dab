//! Runs `before_read`, `before_list` and `before_delete` on the live test's raw requests, because the server may need
//! the headers and parameters that they add. Also gives the test the responses of reads as their expressions leave them.

use super::guard::keeps_values;
use super::reads::{TransformedRead, transformed_reads};
use crate::body;
use crate::server::{Object, Parameters, Route, Server};
use async_trait::async_trait;
use gen_model::model::{Provider, Resource};
use serde_json::{Value as Json, json};
use std::sync::{Arc, Weak};
use std::time::Duration;
use tfsdk_rest::Client;
use tfsdk_rest::declaration::{self, Operation};
use tfsdk_rest::observe::{Adaptation, Codec, HttpRequest, HttpResponse, Observer};

/// The observer of `server`, which also amends the raw requests for the resources of `model`.
pub fn observer(server: &Arc<Server>, model: &Provider) -> Arc<dyn Observer> {
    let hooked = model
        .resources
        .iter()
        .filter(|(_, resource)| !resource.hooks.is_empty());
    Arc::new(Amending {
        inner: server.observer(),
        server: Arc::downgrade(server),
        routes: hooked
            .flat_map(|(name, resource)| hooked_routes(name, resource))
            .collect(),
        reads: (model.resources.iter())
            .flat_map(|(name, resource)| transformed_reads(name, resource))
            .collect(),
    })
}

#[derive(Debug)]
struct HookedRoute {
    route: Route,
    resource: &'static declaration::Resource,
    operation: &'static Operation,
}

fn hooked_routes(type_name: &str, model: &Resource) -> Vec<HookedRoute> {
    let resource = gen_declared::resource(type_name, model);
    let Some(hooks) = resource.hooks else {
        return Vec::new();
    };
    let object = Object::new(type_name, model, "");
    let binding = resource.binding;
    let mut routes = Vec::new();
    for candidate in [
        (hooks.before_read, object.read, binding.read.as_ref()),
        (
            hooks.before_list,
            object.list,
            binding.list.as_ref().or(binding.find),
        ),
        (hooks.before_delete, object.delete, binding.delete.as_ref()),
    ] {
        if let (Some(_), Some(route), Some(operation)) = candidate {
            routes.push(HookedRoute {
                route,
                resource,
                operation,
            });
        }
    }
    routes
}

impl HookedRoute {
    /// The request has passed the ownership check, so the hook may only add to it.
    fn amend(&self, server: &Server, request: &HttpRequest) -> Option<HttpRequest> {
        let id = self.route.matches(request)?;
        let state = self.state(server, &id).to_string();
        let hooked = Codec::new(self.resource)
            .hooked(self.operation, &state, request)
            .ok()?;
        let mut amended = request.clone();
        add_missing(&mut amended.query, hooked.query);
        add_missing(&mut amended.headers, hooked.headers);
        if keeps_values(&request.body, &hooked.body) {
            amended.body = hooked.body;
        }
        Some(amended)
    }

    /// A raw request has no state, so the hook gets the id and the values of the object's create.
    fn state(&self, server: &Server, id: &Parameters) -> Json {
        let is_addressed = |object: &Object| {
            object.type_name == self.resource.type_name
                && (object.ids.is_empty()
                    || id
                        .iter()
                        .all(|(name, value)| object.id().get(name) == Some(value)))
        };
        let mut objects = (0..server.object_count())
            .rev()
            .map(|index| server.object(index));
        let creation = objects
            .find(is_addressed)
            .and_then(|object| object.creation);
        let mut state = json!({});
        if let Some((creation, create)) = creation.zip(self.resource.binding.create.as_ref()) {
            self.add_decoded(&mut state, &creation.sent, create.wraps);
            self.add_decoded(&mut state, &creation.body, create.unwraps);
        }
        for (name, value) in id {
            body::set(&mut state, name, value.as_str().into());
        }
        state
    }

    fn add_decoded(&self, state: &mut Json, body: &Json, envelope: &str) {
        let object = body.pointer(&body::as_pointer(envelope)).unwrap_or(body);
        let values = Codec::new(self.resource).read(&object.to_string()).values;
        let values: serde_json::Map<_, _> = serde_json::from_str(&values).unwrap_or_default();
        for (name, value) in values {
            if !value.is_null() {
                state[name] = value;
            }
        }
    }
}

fn add_missing(pairs: &mut Vec<(String, String)>, mut added: Vec<(String, String)>) {
    added.retain(|(name, _)| {
        !pairs
            .iter()
            .any(|(known, _)| known.eq_ignore_ascii_case(name))
    });
    pairs.extend(added);
}

#[derive(Debug)]
struct Amending {
    inner: Arc<dyn Observer>,
    server: Weak<Server>,
    routes: Vec<HookedRoute>,
    reads: Vec<TransformedRead>,
}

#[async_trait]
impl Observer for Amending {
    fn configured(&self, client: &Arc<Client>) {
        self.inner.configured(client);
    }

    async fn before(&self, request: &HttpRequest) -> Result<(), String> {
        self.inner.before(request).await
    }

    fn after(&self, request: &HttpRequest, response: Result<&HttpResponse, &str>) {
        let amended = response
            .ok()
            .and_then(|response| self.amend_response(request, response));
        self.inner
            .after(request, amended.as_ref().map_or(response, Ok));
    }

    fn inspects_outcomes(&self) -> bool {
        self.inner.inspects_outcomes()
    }

    fn adapted(&self, type_name: &str, adaptation: Adaptation) {
        self.inner.adapted(type_name, adaptation);
    }

    fn known_response(&self, request: &HttpRequest) -> Option<HttpResponse> {
        self.inner.known_response(request)
    }

    fn lag_pause(&self, usual: Duration) -> Duration {
        self.inner.lag_pause(usual)
    }

    fn amend_response(
        &self,
        request: &HttpRequest,
        response: &HttpResponse,
    ) -> Option<HttpResponse> {
        self.reads
            .iter()
            .find_map(|read| read.amend(request, response))
    }

    fn amend_raw(&self, request: &HttpRequest) -> Option<HttpRequest> {
        let server = self.server.upgrade()?;
        self.routes
            .iter()
            .find_map(|route| route.amend(&server, request))
    }
}
