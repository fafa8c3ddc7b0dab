//! Makes ids that the path parameters of an item accept. Each operation on the path may have its own limits.

use crate::codec;
use crate::document::Index;
use crate::route::Route;
use crate::sample::{self, FIRST_SERIAL, Sampler};
use crate::schema::Schema;
use serde_json::Value;

impl Index {
    /// A path parameter of `item`, as the operation on that path has it whose ids the most others accept.
    pub fn strictest_parameter<'a>(&'a self, item: &'a Route, name: &str) -> &'a Value {
        let routes = self.routes.with_shape(&item.shape);
        let all = Vec::from_iter(routes.map(|route| route.parameter(name)));
        let rank = |parameter: &&Value| {
            let schema = self.schema(&parameter["schema"]);
            let id = self.id(FIRST_SERIAL, &schema, &parameter["schema"]);
            let accepting = all
                .iter()
                .filter(|other| self.allows_id(&other["schema"], &id));
            (
                accepting.count(),
                matches!(schema.kind(), "integer" | "number"),
            )
        };
        // Of equals, the last is chosen.
        let candidates = all.iter().copied().chain([item.parameter(name)]);
        candidates.max_by_key(rank).unwrap_or(&Value::Null)
    }

    /// An id that suits its field if possible, and in any case the schema of its path parameter.
    pub fn id(&self, serial: u64, field: &Schema, parameter: &Value) -> String {
        let (sampler, schema) = (Sampler::new(serial), self.schema(parameter));
        let made = [sampler.id(field, &schema), sampler.id(&schema, &schema)];
        let made = made
            .into_iter()
            .chain(sampler.match_of(&schema).map(Value::from));
        let ids = Vec::from_iter(
            made.chain(sample::examples(&schema))
                .filter_map(|id| codec::text(&id)),
        );
        let valid = ids.iter().find(|id| self.allows_id(parameter, id));
        valid.or(ids.first()).cloned().unwrap_or_default()
    }

    fn allows_id(&self, parameter: &Value, id: &str) -> bool {
        self.allows(parameter, &codec::typed(&self.schema(parameter), id.into()))
    }
}
