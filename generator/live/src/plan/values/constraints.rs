//! Makes the smallest configuration of a test object satisfy the rules between its arguments.

use super::{Sampler, overrides};
use crate::body;
use gen_emit::view::constraints::satisfied;
use serde_json::Value as Json;

impl Sampler<'_> {
    /// The `given` values and those with the marker stay. If nothing else helps, the create reports the rule's message.
    pub(super) fn within_rules(&self, config: Json, given: &Json) -> Json {
        let may_change = |address: &str| {
            !overrides::decides(given, address)
                && !body::mentions(body::get(&config, address), self.marker)
        };
        satisfied(&self.test_plan.resource, &config, &may_change).unwrap_or(config)
    }
}
