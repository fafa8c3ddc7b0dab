//! Collects the names of the values in a request or a response from the document, so that operations can be compared.
//!
//! The body `{router: {displayName, ports: [{port_id}]}}` has the names `displayname` and `portid`: only the innermost
//! properties count, without case and separators.

use gen_input::openapi::{Api, Location, Operation, Shape};
use gen_model::source::Position;
use std::collections::BTreeSet;
use tfsdk_conventions::fold;

/// Ends the walk through a recursive schema.
const DEEPEST: usize = 4;

#[derive(Default)]
pub(crate) struct Names {
    pub names: BTreeSet<String>,
    /// Whether it has a part that the document does not describe, and that may hold any property.
    pub(super) is_open: bool,
}

impl Names {
    /// Those of the query and the body.
    pub fn of_request(api: &Api, operation: &Operation) -> Self {
        let mut inputs = Self::default();
        for parameter in operation.parameters_in(Location::Query) {
            inputs.names.insert(fold(&parameter.name));
        }
        if let Some(schema) = gen_search::field::request(operation) {
            inputs.add_body(api, schema);
        }
        inputs
    }

    pub(super) fn add_body(&mut self, api: &Api, schema: &Position) {
        self.add(api, "", schema, 0);
    }

    /// Adds the value at `position`, which is in the property `name`. The body itself has an empty name.
    fn add(&mut self, api: &Api, name: &str, position: &Position, depth: usize) {
        let schema = api.schema(position);
        match &schema.shape {
            Shape::Array(Some(element)) if depth < DEEPEST => {
                self.add(api, name, element, depth + 1)
            }
            Shape::Object(object) if depth < DEEPEST && !object.properties.is_empty() => {
                for property in &object.properties {
                    self.add(api, &property.name, &property.schema, depth + 1);
                }
            }
            shape => {
                self.is_open |= matches!(shape, Shape::Any | Shape::Object(_) | Shape::Union(_));
                if !name.is_empty() {
                    self.names.insert(fold(name));
                }
            }
        }
    }
}
