//! Defines the input of every rule: the experiment's observations, and one model to compare them with.
//!
//! ```text
//! read               {"data": {"displayName": "a"}}   the raw response
//! object(read)       {"displayName": "a"}             without the model's envelope
//! decoded(read)      {"display_name": "a"}            as the provider would put it into the state
//! ```

use crate::body;
use crate::plan::{TestPlan, arguments};
use crate::table::Table;
use crate::table::trace::{Trace, Tracer};
use gen_lower::report::Analysis;
use gen_model::model::{Attribute, Resource, Sent};
use gen_search::tree::{self, Steps};
use serde_json::Value as Json;
use tfsdk_rest::observe::Reading;

pub struct Facts<'a> {
    /// The observations.
    pub table: &'a Table,
    /// The document, the mapping and the whole model.
    pub analysis: &'a Analysis,
    /// The tested resource in that model, with its sample values and references.
    pub test_plan: &'a TestPlan,
    pub resource: &'a Resource,
}

impl<'a> Facts<'a> {
    pub fn new(table: &'a Table, analysis: &'a Analysis, test_plan: &'a TestPlan) -> Self {
        Self {
            table,
            analysis,
            test_plan,
            resource: &test_plan.resource,
        }
    }

    /// The configuration of the first object.
    pub fn config(&self) -> &'a Json {
        self.table.first_config()
    }

    /// Whether the first object's configuration has the argument.
    pub fn is_configured(&self, path: &str) -> bool {
        !body::get(self.config(), path).is_null()
    }

    pub fn attribute(&self, path: &str) -> Option<&'a Attribute> {
        self.test_plan.attribute(path)
    }

    /// The arguments outside any object, by name.
    pub fn top_level_arguments(&self) -> Vec<(String, &'a Attribute)> {
        arguments(&self.resource.attributes, 0)
    }

    /// The top-level arguments and the direct members of those that are objects, by path.
    pub fn arguments_and_members(&self) -> Vec<(String, &'a Attribute)> {
        arguments(&self.resource.attributes, 1)
    }

    /// Whether the value contains the run's token, and so comes from a test value.
    pub fn has_token(&self, value: &Json) -> bool {
        body::mentions(value, &self.table.token)
    }

    /// Prepares to look in responses for `value`, which was sent for the argument at `path`.
    pub fn tracer(&self, path: &str, value: &'a Json) -> Tracer<'a> {
        Tracer::new(self.test_plan, path, value, &self.table.token)
    }

    /// Where the first object's read has the value that its create sent for the argument.
    pub fn trace_in_first_read(&self, path: &str) -> Option<Trace> {
        let no_earlier_read = &Json::Null;
        let tracer = self.tracer(path, body::get(self.config(), path));
        Some(tracer.in_object(no_earlier_read, self.table.first_read()?))
    }

    /// The keys of the argument's own property in a response, whatever value that has.
    pub fn property_of(&self, path: &str, response: &Json) -> Option<Steps> {
        self.tracer(path, &Json::Null).own_keys(response)
    }

    /// The object inside the envelope of a read response.
    pub fn object<'b>(&self, read: &'b Json) -> &'b Json {
        read.pointer(&self.test_plan.envelope())
            .unwrap_or(&Json::Null)
    }

    /// Strips the read's envelope from the start of `keys`; `None` if they are not inside it.
    pub fn without_envelope(&self, keys: &[String]) -> Option<Steps> {
        let envelope = self.test_plan.envelope();
        // Keys never include the index of an array that holds only the object.
        let envelope = envelope.strip_prefix("/0").unwrap_or(&envelope);
        let (outer, inner) = keys.split_at_checked(envelope.matches('/').count())?;
        let is_inside = tree::pointer(outer) == envelope && !inner.is_empty();
        is_inside.then(|| inner.to_vec())
    }

    /// The provider's result for an object without an envelope: its values, and the properties of a wrong type.
    pub fn reading(&self, object: &Json) -> Reading {
        self.test_plan.codec().read(&object.to_string())
    }

    /// The attribute values that the provider decodes from an object without an envelope.
    pub fn decoded_object(&self, object: &Json) -> Json {
        serde_json::from_str(&self.reading(object).values).unwrap_or_default()
    }

    /// The attribute values that the provider decodes from a read response.
    pub fn decoded(&self, read: &Json) -> Json {
        self.test_plan.decoded(self.object(read))
    }

    /// The value that the provider decodes from a read response for one attribute.
    pub fn value_in(&self, read: &Json, path: &str) -> Json {
        body::get(&self.decoded(read), path).clone()
    }
}

/// Whether requests have a property for the attribute. A `oneOf` variant has none: its members are directly in the
/// enclosing object (`inline`), or it is that whole value (`whole`).
pub fn has_own_property(attribute: &Attribute) -> bool {
    !attribute.inline && !attribute.whole && attribute.sent != Sent::Never
}
