//! The follow-up requests that switch a value: their routes, and their use before a raw delete.

use super::route::Route;
use super::{Exchange, Object, Server, keys};
use crate::body::{self, members};
use gen_model::model::{Presence, Resource, When};
use serde_json::Value as Json;
use std::time::Duration;
use tfsdk_conventions::placeholder::Side;
use tfsdk_rest::observe::HttpRequest;

/// The pauses before each delete after the switches, whose effect may take time.
const PAUSES: [u64; 5] = [0, 1, 2, 4, 8];

pub(super) fn routes(resource: &Resource, is_wanted: fn(When) -> bool) -> Vec<Route> {
    let requests = resource.operations.then.iter();
    let switches = requests.filter(|then| is_wanted(then.when) && then.switch().is_some());
    switches
        .map(|then| Route::to_object(&then.call, resource))
        .collect()
}

/// The path parameters of follow-up requests that have a new key, or an argument that changes in place.
pub(super) fn value_parameters(resource: &Resource) -> Vec<String> {
    let identity = keys::identity(resource);
    let is_value = |address: &&String| {
        let is_updated = resource.attributes.find(address).is_some_and(|attribute| {
            attribute.presence != Presence::Computed && !attribute.replaces
        });
        is_updated && !identity.contains(address) || Side::New.of(address).is_some()
    };
    // Without the object's own key, any parameter may be what addresses it.
    let calls = resource.operations.then.iter().map(|then| &then.call);
    let (keyed, others): (Vec<_>, Vec<_>) = calls.partition(|call| {
        identity
            .last()
            .is_none_or(|key| call.inputs().any(|input| input == key))
    });
    let main = resource.operations.steps().into_iter().flatten();
    let addressing = Vec::from_iter(
        main.chain(others)
            .flat_map(|call| call.path_parameters.values()),
    );
    let parameters = keyed
        .into_iter()
        .flat_map(|call| call.path_parameters.values());
    parameters
        .filter(is_value)
        .filter(|address| !addressing.contains(address))
        .cloned()
        .collect()
}

impl Object {
    pub(super) fn is_switched_by(&self, request: &HttpRequest) -> bool {
        let mut routes = self.switches.iter().chain(&self.before_delete);
        routes.any(|route| route.matches(request).is_some())
    }
}

impl Server {
    /// Sends the switches that precede a delete, and `delete` again. `None` if the server accepts no switch. `found` is the
    /// object as it was read.
    pub(super) async fn delete_after_switches(
        &self,
        object: &Object,
        found: &Json,
        delete: &HttpRequest,
    ) -> Option<Exchange> {
        let mut parameters = object.id().clone();
        for name in &object.values {
            let property = members(found)
                .into_iter()
                .find(|member| member.key() == body::normalised(name));
            parameters.extend(
                property.and_then(|member| Some((name.clone(), body::text(member.value)?))),
            );
        }
        let mut has_switched = false;
        for route in &object.before_delete {
            if let Some(request) = route.request_like(&parameters, &object.scope, found) {
                has_switched |= self
                    .send(&request)
                    .await
                    .is_ok_and(|sent| sent.is_success());
            }
        }
        if !has_switched {
            return None;
        }
        let mut last = None;
        for seconds in PAUSES {
            tokio::time::sleep(Duration::from_secs(seconds)).await;
            if last.insert(self.send(delete).await.ok()?).is_success() {
                break;
            }
        }
        last
    }
}
