//! The two values that the steps after an accepted create pass on. For `POST /drinks {"name": "Tea"}` and its response
//! `201 {"id": 7}`, the [`Creation`] has that request and response, and the [`NewObject`] has the state `id = 7`,
//! `name = "Tea"`, which later steps correct and complete.

use super::conflict::Before;
use crate::declaration::{Operation, Resource, Step};
use crate::exchange::{Accepted, Exchange};
use crate::private_state::Underway;
use crate::resource::{RestResource, identity};
use crate::value::time::creation_time;
use crate::value::{planned_at, put_into};
use crate::wire::request::{Content, Decision};
use crate::wire::response::{Decoded, rate_limit};
use std::time::{Duration, Instant, SystemTime};
use tfsdk::Value;

/// Allows for clocks that differ between the API's hosts.
const CLOCK_MARGIN: Duration = Duration::from_secs(30);

/// A create that the API has accepted.
pub(super) struct Creation<'a> {
    pub resource: &'a RestResource,
    pub declaration: &'static Resource,
    pub exchange: &'a Exchange<'a>,
    pub config: &'a Value,
    pub plan: &'a Value,
    pub operation: &'static Operation,
    /// Which attributes the request has set.
    pub decision: &'a Decision,
    /// What the check for an existing object has found.
    pub before: Before,
    /// The objects with the configured values that existed after an earlier attempt had failed with a 503.
    pub look_alikes: Vec<Value>,
    pub sent_at: Instant,
    /// The successful response.
    pub accepted: Accepted,
}

/// What is known of the new object so far.
pub(super) struct NewObject {
    /// The plan, completed from the response to the create.
    pub state: Value,
    /// The object in that response.
    pub returned: Option<Decoded>,
    /// The object as it was last read.
    pub read: Option<Decoded>,
    /// The asynchronous operations that the create has started.
    pub underway: Underway,
}

impl Creation<'_> {
    pub(super) fn content(&self) -> Content<'_> {
        Content::create(self.config, self.plan)
    }

    /// Whether the API chooses the value of the attribute `name`.
    pub(super) fn is_assigned(&self, name: &str) -> bool {
        planned_at(self.plan, name).is_unknown()
    }

    /// The ids for a message, such as " (`id` = 7)".
    pub(super) fn shown_ids(&self, state: &Value) -> String {
        identity::shown_ids(self.declaration, self.exchange, state)
    }

    /// Whether a declared wait reads the object after its create.
    pub(super) fn polls_object(&self) -> bool {
        let mut waits = self.declaration.binding.waits.iter();
        waits.any(|wait| wait.is_after(Step::Create) && !wait.polls_task())
    }

    /// The values that a read of `object` should return: the configured ones, as the create's response spells them. If
    /// the configuration has `"Tea"` and the response has `"tea"`, a read should return `"tea"`.
    pub(super) fn expected(&self, object: &NewObject) -> Value {
        let mut expected = self.config.clone();
        let Some(returned) = &object.returned else {
            return expected;
        };
        for (name, configured) in expected.as_object_mut().into_iter().flatten() {
            if let Some(spelled) = returned.value.attribute(name)
                && !spelled.is_null()
                && !configured.is_null()
            {
                configured.clone_from(spelled);
            }
        }
        expected
    }

    /// Whether `object` was created before the request. A creation time that the configuration sets proves nothing.
    pub(super) fn is_older(&self, object: &Value) -> bool {
        creation_time(object).is_some_and(|created| {
            created.is_before(self.server_time(), self.greatest_age())
                && creation_time(self.config).is_none()
        })
    }

    /// The `Date` of the response, or else the local time.
    pub(super) fn server_time(&self) -> SystemTime {
        rate_limit::server_time(&self.accepted.response.headers)
    }

    /// The greatest age that an object can seem to have, by its creation time, if this request has created it.
    pub(super) fn greatest_age(&self) -> Duration {
        self.sent_at.elapsed() + CLOCK_MARGIN
    }
}

impl NewObject {
    /// The latest response that had the object. The response to an asynchronous create describes the operation instead.
    pub(super) fn last_seen(&self) -> Option<&Decoded> {
        if self.read.is_some() || self.underway.has_tasks() {
            return self.read.as_ref();
        }
        self.returned.as_ref()
    }

    /// Corrects the id attribute `name`, and forgets the responses, which described something else.
    pub(super) fn replace_id(&mut self, declaration: &Resource, name: &str, id: Value) {
        put_into(declaration.attributes, &mut self.state, name, id);
        self.returned = None;
        self.read = None;
    }
}
