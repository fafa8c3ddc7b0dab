//! Finds where an update carries the object's fields: at the body's root, in a nested object or list, or in the query.

use super::address::Producer;
use super::fields::{self, Names, own_key};
use crate::infer::{self, json_pointer};
use crate::openapi::{Operation, Shape};
use crate::source::Position;

/// The location of the object's fields in an update request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Values {
    /// In the body, at a JSON Pointer.
    Body {
        pointer: String,
        schema: Position,
    },
    Query,
    /// The document describes none.
    Undocumented,
}

impl Values {
    /// Locates the fields in the request of `update`. `None` if the body neither is nor contains an object, such as a
    /// file.
    pub fn of(producer: &Producer<'_>, update: &Operation) -> Option<Self> {
        let api = producer.api;
        let schema = fields::request(update);
        if let Some(schema) = schema.filter(|schema| !api.takes_any_object(&api.schema(schema))) {
            return in_body(producer, schema);
        }
        let is_sendable =
            update.request.is_none() || update.body().is_some_and(|body| body.whole.is_none());
        let query = fields::in_query(update);
        let mut values = query
            .iter()
            .filter(|name| own_key(name, &producer.noun) != Some("id"));
        match values.any(|name| producer.taken.own.get(name).is_some()) {
            true => Some(Self::Query),
            false => is_sendable.then_some(Self::Undocumented),
        }
    }

    pub fn names(&self, producer: &Producer<'_>, update: &Operation) -> Names {
        match self {
            Self::Body { schema, .. } => Names::of(producer.api, schema),
            Self::Query => fields::in_query(update),
            Self::Undocumented => Names::default(),
        }
    }

    /// Whether the request takes a list of objects.
    pub fn is_bulk(&self) -> bool {
        matches!(self, Self::Body { pointer, .. } if pointer.ends_with("/0"))
    }
}

/// The root, or the object in it that has the most of the create's fields.
fn in_body(producer: &Producer<'_>, root: &Position) -> Option<Values> {
    let api = producer.api;
    let object_at = |pointer: String, schema: &Position| match &infer::flat(api, schema).shape {
        Shape::Object(_) => Some((pointer, schema.clone())),
        Shape::Array(Some(element)) => Some((pointer + "/0", element.clone())),
        _ => None,
    };
    let outer = infer::flat(api, root);
    // A property is not an envelope if it has required siblings other than keys and update masks.
    let is_alone = |name: &str| {
        outer.properties().iter().all(|one| {
            let is_key = own_key(&one.name, &producer.noun).is_some();
            one.name == name || is_key || infer::is_mask(&one.name) || !one.required
        })
    };
    let inner = outer.properties().iter();
    let inner =
        inner.filter(|one| producer.taken.own.get(&one.name).is_none() && is_alone(&one.name));
    let inner = inner.filter_map(|one| object_at(json_pointer::of(&[&one.name]), &one.schema));
    let places = object_at(String::new(), root).into_iter().chain(inner);
    let score = |schema: &Position| {
        let names = Names::of(api, schema);
        2 * names.shared(&producer.taken.own) + names.shared(&producer.returned.own)
    };
    let (pointer, schema) = places.min_by_key(|(_, schema)| std::cmp::Reverse(score(schema)))?;
    Some(Values::Body { pointer, schema })
}
