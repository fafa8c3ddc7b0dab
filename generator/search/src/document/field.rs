//! Splits a request into its parameters and body properties, each with a path such as `body.pet.name`.
//!
//! The search and inference both take an operation's inputs from here; each descends as deep as its rules need.

use super::{BODY, PATH, QUERY};
use crate::tree::{self, Steps};
use gen_input::openapi::{Api, Location, Operation, Schema};
use gen_model::source::Position;
use std::rc::Rc;

/// A parameter, a body, or a value inside one.
pub struct Field {
    /// The path, which for a request starts with `path`, `query` or `body`.
    pub steps: Steps,
    /// Whether the field and all objects around it are required.
    pub is_required: bool,
    schema: Option<Position>,
}

/// The schema of the request body.
pub fn request(operation: &Operation) -> Option<&Position> {
    operation.body()?.schema.as_ref()
}

impl Field {
    /// The path and query parameters.
    pub fn parameters(operation: &Operation) -> impl Iterator<Item = Self> {
        operation.parameters.iter().filter_map(|one| {
            let place = match one.location {
                Location::Path => PATH,
                Location::Query => QUERY,
                Location::Header | Location::Cookie => return None,
            };
            Some(Self {
                steps: tree::steps(&[place, &one.name]),
                is_required: one.required,
                schema: one.schema.clone(),
            })
        })
    }

    /// The request body as a whole.
    pub fn body(operation: &Operation) -> Option<Self> {
        request(operation).map(|schema| Self::root(BODY, schema))
    }

    pub(super) fn root(place: &str, schema: &Position) -> Self {
        Self {
            steps: tree::steps(&[place]),
            is_required: true,
            schema: Some(schema.clone()),
        }
    }

    /// The last step of the path.
    pub fn name(&self) -> &str {
        self.steps.last().map_or("", String::as_str)
    }

    /// The field's schema; for a parameter without one, the schema of any value.
    pub fn schema(&self, api: &Api) -> Rc<Schema> {
        self.schema
            .as_ref()
            .map(|one| api.schema(one))
            .unwrap_or_default()
    }

    /// The properties of `object`, which is this field's schema, perhaps with its variants flattened.
    pub fn properties(&self, object: &Schema) -> Vec<Self> {
        let properties = object.properties().iter();
        Vec::from_iter(properties.map(|one| self.child(&one.name, &one.schema, one.required)))
    }

    pub(super) fn child(&self, step: &str, schema: &Position, is_required: bool) -> Self {
        let steps = self.steps.iter().map(String::as_str).chain([step]);
        Self {
            steps: steps.map(str::to_owned).collect(),
            is_required: self.is_required && is_required,
            schema: Some(schema.clone()),
        }
    }
}
