//! Finds the id under which a read returns the object that a raw write has just created or moved.
//!
//! `POST /pets` may return `{"id": 7}`, or only a header `X-Pet-Id: 7`. Each candidate is tried with `GET /pets/7`, and
//! for a while again, since reads may lag. An `index` is the object's position in the journal, the run's record of
//! its creates.

use super::{Experiment, TestObject};
use crate::body;
use crate::fixture::Instance;
use crate::fixture::status::Pauses;
use crate::server::{Exchange, Lookup, Parameters, Stage};
use gen_model::model::Told;
use std::time::Duration;

/// How long a new object may be missing from both the read and the list.
const LONGEST_LAG: Duration = Duration::from_secs(30);

/// How long to keep looking if the responses are inconclusive, and so do not show that the object is missing.
const UNCERTAIN_LAG: Duration = Duration::from_secs(3);

impl Experiment<'_> {
    /// Tries the values of the response until a read shows the new object. `None` if none does in time.
    pub(super) async fn identify(
        &mut self,
        instance: &Instance,
        creation: &Exchange,
    ) -> Option<TestObject> {
        let server = &self.context.server;
        let index = server.latest(&instance.marker)?;
        // If the list is to be compared with the object's read, it is requested first.
        self.list_early(index).await;
        let [mut pauses_if_missing, mut pauses_if_uncertain] = [LONGEST_LAG, UNCERTAIN_LAG]
            .map(|limit| Pauses::within(limit.min(self.context.options.timeout)));
        loop {
            // The general lookup comes first. Without a known id, it tries the name, the create's ids and the list.
            let lookup = server.look_up(index).await;
            if matches!(lookup, Lookup::Found(_))
                || self.try_returned_ids(index, instance, creation).await
            {
                break;
            }
            // The create has returned an earlier object, so no new one will appear.
            if server.object(index).stage == Stage::Gone {
                return None;
            }
            let pauses = if matches!(lookup, Lookup::Missing) {
                &mut pauses_if_missing
            } else {
                &mut pauses_if_uncertain
            };
            if self.is_stopped() || !pauses.next().await {
                return None;
            }
        }
        let mut test_object = TestObject {
            instance: instance.clone(),
            index,
            ..TestObject::default()
        };
        // The read that has found the object serves as its first read too.
        server.allow_reuse();
        self.read_settled(&mut test_object, &creation.body).await?;
        Some(test_object)
    }

    /// Whether a new id from the write's response finds the object. The journal then has that id.
    pub(super) async fn try_returned_ids(
        &self,
        index: usize,
        instance: &Instance,
        write: &Exchange,
    ) -> bool {
        let server = &self.context.server;
        let object = server.object(index);
        // The parameters of the read's URL that the create request did not have, such as `id`.
        let id_attributes = Vec::from_iter(
            object
                .read
                .iter()
                .flat_map(|read| object.own_attributes(read)),
        );
        let state = self
            .requests
            .decoded(&instance.config, &write.body, &server.token);
        let Some(last_id_attribute) = id_attributes.last() else {
            return false;
        };

        // First the id that the provider would take: from the response, or else from the configuration.
        let mut providers_id = object.parents.clone();
        for name in &id_attributes {
            let value = [&state, &instance.config]
                .into_iter()
                .find_map(|values| body::text(body::get(values, name)));
            providers_id.extend(value.map(|value| ((*name).to_owned(), value)));
        }
        // The model may name the place in the response that has the id.
        if let Some(Told::Answer(pointer)) = &self.test_plan.resource.operations.create.told
            && let Some(id) = write.body.pointer(pointer).and_then(body::text)
        {
            providers_id.insert((*last_id_attribute).to_owned(), id);
        }

        // Then each header such as `X-Pet-Id`.
        let mut candidates: Vec<Parameters> = vec![providers_id.clone()];
        for (name, value) in write.headers.iter() {
            if name.as_str().ends_with("-id")
                && let Ok(value) = value.to_str()
            {
                let mut id = providers_id.clone();
                id.insert((*last_id_attribute).to_owned(), value.to_owned());
                candidates.push(id);
            }
        }
        for id in candidates {
            if id != *object.id() && server.verify_id(index, id).await {
                return true;
            }
        }
        false
    }

    /// The last parameter of the object's URL, unless the create request had it already.
    pub(super) fn id_from_server(&self, index: usize) -> Option<String> {
        let object = self.context.server.object(index);
        let name = object.own_attributes(object.read.as_ref()?).pop()?;
        object.id().get(name).cloned()
    }
}
