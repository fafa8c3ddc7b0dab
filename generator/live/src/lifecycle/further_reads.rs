//! Reads the subject as the provider does: by its main read, and by the further reads that have some of its attributes.
//!
//! ```text
//! GET /shelves/7          {"id": 7}
//! GET /shelves/7/access   {"levels": ["look"]}      together {"id": 7, "levels": ["look"]}
//! ```

use super::Lifecycle;
use crate::body;
use crate::server::Route;
use gen_model::model::{Operation, ThenRole};
use serde_json::Value as Json;

#[derive(Clone)]
pub(super) struct RawRead {
    main: Json,
    /// With the properties of the further reads.
    whole: Json,
}

impl Lifecycle<'_> {
    /// The subject's raw read, cached until the next write; null if there is none.
    pub(super) async fn read(&mut self) -> Json {
        let current = self.cached_read().await;
        current.map(|read| read.whole.clone()).unwrap_or_default()
    }

    /// The same without the further reads, for a comparison with another response.
    pub(super) async fn main_read(&mut self) -> Json {
        let current = self.cached_read().await;
        current.map(|read| read.main.clone()).unwrap_or_default()
    }

    async fn cached_read(&mut self) -> Option<&RawRead> {
        if self.current.is_none() {
            // The main read comes last, so that it can be the one directly before the next write.
            let properties = self.further_properties().await;
            let main = self.look().await.found()?;
            let mut whole = main.clone();
            let object = whole.pointer_mut(&self.test_plan.envelope());
            if let Some(object) = object.and_then(Json::as_object_mut) {
                object.extend(properties);
            }
            self.current = Some(RawRead { main, whole });
        }
        self.current.as_ref()
    }

    /// An expression may turn a further read into anything, so only an import shows the values of such a resource.
    async fn further_properties(&self) -> Vec<(String, Json)> {
        let resource = &self.test_plan.resource;
        let mut properties = Vec::new();
        for then in &resource.operations.then {
            if let ThenRole::Read(names) = &then.role
                && resource.expressions().is_empty()
                && let Some(part) = self.part(&then.call).await
            {
                properties.extend(names.iter().filter_map(|name| self.property(&part, name)));
            }
        }
        properties
    }

    /// An object that has the response of `read` in its place.
    async fn part(&self, read: &Operation) -> Option<Json> {
        let server = &self.context.server;
        let route = Route::to_object(read, &self.test_plan.resource);
        let index = server.latest(&self.subject.marker)?;
        let response = server.read_part(index, &route).await?;
        let mut part = response.pointer(&body::as_pointer(&read.unwraps))?.clone();
        let place = body::as_pointer(read.wraps.trim_end_matches("/*"));
        for key in place.rsplit('/').filter(|key| !key.is_empty()) {
            part = serde_json::json!({ key: part });
        }
        Some(part)
    }

    /// The top-level property from which the provider reads the attribute. `None` if it has a shape that only the
    /// provider's search for envelopes and pages understands.
    fn property(&self, part: &Json, name: &str) -> Option<(String, Json)> {
        let [key] = <[String; 1]>::try_from(self.test_plan.wire_keys(name)).ok()?;
        let value = part.get(&key)?;
        let is_decoded = !self.test_plan.decoded(part)[name].is_null();
        (is_decoded || body::is_blank(value)).then(|| (key, value.clone()))
    }
}
