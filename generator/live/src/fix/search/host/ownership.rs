//! Tells the ownership check and the cleanup about a search's writes, whose operations the model may lack.
//!
//! The check lets a write through only if it matches a route in a test object's journal entry, and a read shows that
//! its key is that object's. So before `POST /pets/drop {"id": 7}`, the entry gets that route, and the read
//! `GET /pets/show?id=7` with which the search has seen the object.
//!
//! A resource is *assumed* if the run has added it to the mapping only to test it. Its operations in the model are then
//! guesses.

use super::requests::key_parameters;
use super::{Host, Journaled};
use crate::body;
use crate::fixture::{self, Instance};
use crate::plan::TestPlan;
use crate::server::{Intent, Route};
use gen_model::naming;
use gen_search::{BODY, Call, Proof, Response, tree};
use serde_json::Value as Json;

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Purpose {
    Update,
    Delete,
}

impl Host<'_> {
    /// Sends the create, which the ownership check lets through only while it is expected.
    pub(super) async fn send_create(&self, call: &Call, instance: &Instance) -> Response {
        let server = &self.fixture.context.server;
        let intent = self.intent(call, instance);
        self.note_changes(call);
        // The report must mask the secrets in the request.
        server.learn_secrets(&call.request);
        server.expect_create(Some(intent));
        let mut request = self.request(call);
        if let Ok(request) = &mut request {
            request.headers.clone_from(&self.create_headers);
        }
        let response = self.send(request).await;
        server.expect_create(None);
        response
    }

    /// The journal entry that the create has made. `None` if the create has failed.
    pub(super) fn created_entry(
        &self,
        instance: &Instance,
        response: &Response,
    ) -> Option<Journaled> {
        let server = &self.fixture.context.server;
        let index = server.latest(&instance.marker)?;
        response.is_success().then(|| Journaled {
            index,
            as_modelled: server.object(index),
        })
    }

    /// What the ownership check needs to let the create `call` through. It starts from the model's create, and corrects
    /// what the search may do differently.
    fn intent(&self, call: &Call, instance: &Instance) -> Intent {
        let test_plan = self.fixture.test_plan;
        let mut intent = fixture::intent(test_plan, instance, self.scope());
        intent.object.is_read_guessed = self.is_assumed;
        // A guessed read may lack a key, as `GET /pets` does. The object would then pass for a singleton, so that read
        // goes.
        if intent.object.is_singleton() && !test_plan.is_singleton() {
            intent.object.read = None;
        }
        // The check must rule out that the create overwrites an object of the same name. The search may send a name
        // that the model does not know. If that has the marker, no other object can have it. A `plain_name` is one
        // without the marker.
        let has_plain_name = intent
            .plain_name
            .as_ref()
            .is_some_and(|name| !name.is_null());
        if has_marked_name(call, &instance.marker) && !has_plain_name {
            intent.has_unique_name = true;
            intent.plain_name = None;
        }
        intent
    }

    /// Gives the latest object's journal entry the route of `call`, and the read that proves its key.
    pub(super) fn announce_write(&self, call: &Call, proof: &Proof, purpose: Purpose) {
        let Some(latest) = &self.latest else { return };
        let (route, key) = (self.route(call), key_parameters(call));
        let (read, list) = self.proving_routes(call, proof);
        // `as_modelled` is the entry as the create made it, with the model's routes.
        let can_model_clean_up = latest.as_modelled.delete.is_some() && !self.is_assumed;
        self.fixture.context.server.update(latest.index, |object| {
            object.read = read;
            object.list = list;
            object.delete = (purpose == Purpose::Delete).then(|| route.clone());
            object.writes = vec![route];
            // The cleanup falls back on the model's routes until those of the search can find and delete the object.
            object.as_modelled = can_model_clean_up.then(|| Box::new(latest.as_modelled.clone()));
            // This marks the entry's routes as those of the search.
            object.is_searched = true;
            // An id that was recognised under another key proves nothing for this one.
            object.ids.retain(|known| {
                key.iter()
                    .all(|(name, value)| known.get(name) == Some(value))
            });
        });
    }

    /// The proof as the object's read and its list, of which at most one is set. A read that takes another key than
    /// `call`, or none, serves as a list: a fixed request in whose response the check looks for the key.
    fn proving_routes(&self, call: &Call, proof: &Proof) -> (Option<Route>, Option<Route>) {
        // Only the create's response has shown the key, so no read can prove it.
        if proof.lacks_key {
            return (None, None);
        }
        let with_envelope = |read: &Call| {
            let mut route = self.route(read);
            route.envelope = tree::pointer(&proof.envelope);
            route
        };
        if proof.call.key() == call.key() {
            return (Some(with_envelope(&proof.call)), None);
        }
        let mut fixed = proof.call.clone();
        fixed.key = None;
        (None, Some(with_envelope(&fixed)))
    }

    /// Records the values in `call` that differ from the latest object's configuration. If that object then cannot be
    /// deleted, the arguments that may have caused it are not sent to further objects.
    pub(super) fn note_changes(&self, call: &Call) {
        let Some(instance) = self.instances.last() else {
            return;
        };
        for (steps, sent) in tree::leaves(&call.request[BODY]) {
            let Some(path) = attribute_at(self.fixture.test_plan, &steps) else {
                continue;
            };
            let configured = body::get(&instance.config, &path);
            // `sent` is a scalar, and so cannot be compared with a whole list.
            if !body::covers(configured, sent) && !configured.is_array() {
                self.fixture.note_change(instance, &path, sent);
            }
        }
    }
}

/// Whether a property such as `name` or `slug` has the object's marker.
fn has_marked_name(call: &Call, marker: &str) -> bool {
    let is_marked_name = |(steps, value): &(tree::Steps, &Json)| {
        let name = naming::attribute(tree::name(steps)).unwrap_or_default();
        tfsdk_conventions::id::marked().any(|known| known == name) && body::mentions(value, marker)
    };
    tree::leaves(&call.request).iter().any(is_marked_name)
}

/// The path of the attribute for a value in a body. The steps may begin with an envelope and end inside a collection:
/// `pet.labels.tier` gives `labels`.
fn attribute_at(test_plan: &TestPlan, steps: &[String]) -> Option<String> {
    let names = Vec::from_iter(steps.iter().filter_map(|step| naming::attribute(step).ok()));
    for start in 0..names.len() {
        for end in (start..names.len()).rev() {
            let path = names[start..=end].join(".");
            if test_plan.attribute(&path).is_some() {
                return Some(path);
            }
        }
    }
    None
}
