//! The values that a request can have.

use crate::tree::{self, FIRST, Steps};
use gen_input::openapi::{self, Additional, Api, Location, Object, Schema, Shape};
use gen_model::source::Tree;
use serde_json::Value as Json;
use tfsdk_conventions::fold;

/// The member of a request that has its path parameters.
pub const PATH: &str = "path";
/// The member of a request that has its query parameters.
pub const QUERY: &str = "query";
/// The member of a request that is its body.
pub const BODY: &str = "body";

const RESPONSE: &str = "response";
const SHOWN: &str = "shown";
const DEEPEST: usize = 6;
const MOST_INPUTS: usize = 400;

/// A parameter, or a value in the body. A list stands for its first element.
#[derive(Clone, Debug)]
pub struct Input {
    /// From the root of a request.
    pub steps: Steps,
    /// Its name without case and separators.
    pub name: String,
    /// Whether it and all objects around it are required.
    pub is_required: bool,
    pub kind: Kind,
    /// Its default, or its only value.
    pub constant: Option<Json>,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Kind {
    /// Any string of at most this length.
    Text(usize),
    /// A string with a format or a pattern.
    Formatted,
    /// With its smallest positive value.
    Integer(i64),
    /// A boolean or an enumeration.
    Choice(Vec<Json>),
    /// A single value of another or an unknown type.
    Scalar,
    Other,
}

impl Input {
    pub fn is_in(&self, place: &str) -> bool {
        self.steps[0] == place
    }

    /// The path of its property, which for a list is not that of the value.
    pub fn property(&self) -> &[String] {
        match &self.steps[..] {
            [property @ .., last] if last == FIRST => property,
            all => all,
        }
    }

    /// The path of the object that has it.
    pub fn parent(&self) -> &[String] {
        let property = self.property();
        &property[..property.len() - 1]
    }

    pub fn may_be_key(&self) -> bool {
        !matches!(self.kind, Kind::Choice(_) | Kind::Other)
    }
}

/// The inputs of an operation, the shallow ones of each object first.
pub fn all(api: &Api, operation: &openapi::Operation) -> Vec<Input> {
    let mut inputs = Vec::new();
    for parameter in &operation.parameters {
        let place = match parameter.location {
            Location::Path => PATH,
            Location::Query => QUERY,
            Location::Header | Location::Cookie => continue,
        };
        let schema = parameter.schema.as_ref().map(|one| api.schema(one));
        let mut schema = schema.unwrap_or_default();
        let mut steps = tree::steps(&[place, &parameter.name]);
        if let Shape::Array(Some(element)) = &schema.shape {
            steps.push(FIRST.to_owned());
            schema = api.schema(element);
        }
        inputs.push(leaf(&schema, steps, parameter.required));
    }
    if let Some(schema) = operation.body().and_then(|body| body.schema.as_ref()) {
        let steps = tree::steps(&[BODY]);
        add(api, &api.schema(schema), steps, true, &mut inputs);
    }
    inputs
}

/// The values in its response that a request may have too. The step `*` stands for a member of a map.
pub fn returned(api: &Api, operation: &openapi::Operation) -> Vec<Input> {
    in_response(api, operation, RESPONSE)
}

/// All values in its response.
pub fn shown(api: &Api, operation: &openapi::Operation) -> Vec<Input> {
    in_response(api, operation, SHOWN)
}

fn in_response(api: &Api, operation: &openapi::Operation, root: &str) -> Vec<Input> {
    let mut values = Vec::new();
    if let Some(schema) = operation.success() {
        let steps = tree::steps(&[root]);
        add(api, &api.schema(schema), steps, true, &mut values);
    }
    values
}

fn add(api: &Api, schema: &Schema, steps: Steps, is_required: bool, all: &mut Vec<Input>) {
    let below = |step: &str| [&steps[..], &[step.to_owned()]].concat();
    let has_room = steps.len() < DEEPEST && all.len() < MOST_INPUTS;
    match &schema.shape {
        _ if schema.read_only && steps[0] != SHOWN => {}
        Shape::Array(Some(element)) if has_room => {
            add(api, &api.schema(element), below(FIRST), is_required, all);
        }
        Shape::Object(object) if has_room && !object.properties.is_empty() => {
            let properties = object.properties.iter();
            let mut members = Vec::from_iter(properties.map(|one| (one, api.schema(&one.schema))));
            members.sort_by_key(|(_, schema)| !schema.properties().is_empty());
            for (property, schema) in members {
                let is_required = is_required && property.required;
                add(api, &schema, below(&property.name), is_required, all);
            }
        }
        Shape::Object(Object {
            additional: Additional::Schema(member),
            ..
        }) if has_room && steps[0] != BODY => {
            add(api, &api.schema(member), below("*"), is_required, all);
        }
        // A body that is one value, or one of several variants, has no inputs of its own.
        _ if steps.len() == 1 => {}
        _ => all.push(leaf(schema, steps, is_required)),
    }
}

fn leaf(schema: &Schema, steps: Steps, is_required: bool) -> Input {
    let json = |tree: &Tree| serde_json::from_str::<Json>(&tree.to_json()).ok();
    let values: Vec<_> = schema.values.iter().filter_map(json).collect();
    let only = values.first().filter(|_| values.len() == 1).cloned();
    let kind = match schema.shape {
        _ if !values.is_empty() => Kind::Choice(values),
        Shape::Boolean => Kind::Choice(vec![false.into(), true.into()]),
        Shape::String if schema.format.is_empty() && schema.patterns.is_empty() => {
            let longest = schema.max_length.and_then(|one| one.try_into().ok());
            Kind::Text(longest.unwrap_or(usize::MAX))
        }
        Shape::String => Kind::Formatted,
        Shape::Integer => {
            let minimum = schema.minimum.as_ref().and_then(|one| one.parse().ok());
            Kind::Integer(minimum.unwrap_or(1).max(1))
        }
        Shape::Array(_) | Shape::Object(_) => Kind::Other,
        _ => Kind::Scalar,
    };
    Input {
        name: fold(tree::name(&steps[1..])),
        steps,
        is_required,
        kind,
        constant: only.or_else(|| json(schema.default.as_ref()?)),
    }
}
