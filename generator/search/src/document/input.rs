//! The leaf values of a request or a response, with the type that the search needs to make up a test value.

use super::field::Field;
use crate::tree::{self, FIRST, Steps};
use gen_input::openapi::{self, Additional, Api, Object, Schema, Shape};
use gen_model::source::{Position, Tree};
use serde_json::Value as Json;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;
use tfsdk_conventions::collections::OrderBy;
use tfsdk_conventions::fold;

/// The member of a request that has its path parameters.
pub const PATH: &str = "path";
/// The member of a request that has its query parameters.
pub const QUERY: &str = "query";
/// The member of a request that is its body.
pub const BODY: &str = "body";

const RESPONSE: &str = "response";
const SHOWN: &str = "shown";
const MAX_DEPTH: usize = 6;
const MAX_INPUTS: usize = 400;

/// A parameter, or a value in the body. A list stands for its first element.
#[derive(Clone, Debug)]
pub struct Input {
    /// The path from the root of the request, such as `body`, `pet`, `name`.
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
    /// An integer, with its smallest allowed positive value.
    Integer(i64),
    /// A boolean or an enumeration.
    Choice(Vec<Json>),
    /// A scalar of another or an unknown type.
    Scalar,
    Other,
}

impl Input {
    pub fn is_in(&self, place: &str) -> bool {
        self.steps[0] == place
    }

    /// The path of the property: `steps` without a final step into a list.
    pub fn property(&self) -> &[String] {
        match &self.steps[..] {
            [property @ .., last] if last == FIRST => property,
            all => all,
        }
    }

    /// The path of the enclosing object.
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
    for mut field in Field::parameters(operation) {
        if let Shape::Array(Some(element)) = &field.schema(api).shape {
            field = field.child(FIRST, element, true);
        }
        inputs.push(leaf(&field.schema(api), field));
    }
    if let Some(body) = Field::body(operation) {
        add(api, &body.schema(api), body, &mut inputs);
    }
    inputs
}

/// The values of the responses so far. Many operations return the same object, or a list of it.
#[derive(Default)]
pub struct Responses(BTreeMap<(Position, bool), Response>);

struct Response {
    object: Rc<Schema>,
    values: Arc<[Input]>,
}

impl Responses {
    /// The response values that are not read-only. The step `*` stands for a member of a map.
    pub fn returned(&mut self, api: &Api, operation: &openapi::Operation) -> Arc<[Input]> {
        let Some(schema) = operation.success().map(|one| api.schema(one)) else {
            return Arc::default();
        };
        let (object, is_list) = match &schema.shape {
            Shape::Array(Some(element)) if !schema.read_only => (api.schema(element), true),
            _ => (schema, false),
        };
        let key = (object.position.clone(), is_list);
        // Keywords beside a `$ref` change a schema, and leave its position.
        if let Some(known) = self.0.get(&key).filter(|known| known.object == object) {
            return Arc::clone(&known.values);
        }
        let values = Arc::from(in_response(api, operation, RESPONSE));
        let known = Response {
            object,
            values: Arc::clone(&values),
        };
        self.0.insert(key, known);
        values
    }
}

/// All response values.
pub fn shown(api: &Api, operation: &openapi::Operation) -> Vec<Input> {
    in_response(api, operation, SHOWN)
}

fn in_response(api: &Api, operation: &openapi::Operation, root: &str) -> Vec<Input> {
    let mut values = Vec::new();
    if let Some(schema) = operation.success() {
        add(
            api,
            &api.schema(schema),
            Field::root(root, schema),
            &mut values,
        );
    }
    values
}

/// Adds the leaves at or below `field`, whose schema is `schema`.
fn add(api: &Api, schema: &Schema, field: Field, all: &mut Vec<Input>) {
    let has_room = field.steps.len() < MAX_DEPTH && all.len() < MAX_INPUTS;
    let children = match &schema.shape {
        _ if schema.read_only && field.steps[0] != SHOWN => return,
        Shape::Array(Some(element)) if has_room => vec![field.child(FIRST, element, true)],
        Shape::Object(object) if has_room && !object.properties.is_empty() => {
            field.properties(schema)
        }
        Shape::Object(Object {
            additional: Additional::Schema(member),
            ..
        }) if has_room && field.steps[0] != BODY => vec![field.child("*", member, true)],
        // A body that is a scalar, or one of several variants, has no inputs of its own.
        _ if field.steps.len() == 1 => return,
        _ => return all.push(leaf(schema, field)),
    };
    let mut children = Vec::from_iter(children.into_iter().map(|one| (one.schema(api), one)));
    children.order_by_key(|(schema, _)| !schema.properties().is_empty());
    for (schema, child) in children {
        add(api, &schema, child, all);
    }
}

fn leaf(schema: &Schema, field: Field) -> Input {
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
        name: fold(tree::name(&field.steps[1..])),
        steps: field.steps,
        is_required: field.is_required,
        kind,
        constant: only.or_else(|| json(schema.default.as_ref()?)),
    }
}
