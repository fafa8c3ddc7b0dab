//! Collects the names that an operation takes and returns, and matches names of keys such as `id` and `widgetId`.

use crate::infer::{self, is_single, places};
use crate::naming::{self, fold};
use crate::openapi::{Api, Location, Operation, Schema, Shape};
use crate::source::Position;
use gen_search::{QUERY, field::Field};
use std::collections::BTreeMap;
use tfsdk_conventions::id;

pub use gen_search::field::request;

/// Property names in the document's spelling, keyed by their folded form (lower case, no separators).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Names(BTreeMap<String, String>);

impl Names {
    pub fn of(api: &Api, schema: &Position) -> Self {
        let object = infer::flat(api, schema);
        let properties = places::properties(&object);
        properties.map(|one| one.name.as_str()).collect()
    }

    /// Adds the properties of nested objects, since any of them may be the object inside an envelope.
    fn and_nested(mut self, api: &Api, schema: &Position) -> Self {
        for property in infer::flat(api, schema).properties() {
            for (folded, name) in Self::of(api, &property.schema).0 {
                self.0.entry(folded).or_insert(name);
            }
        }
        self
    }

    pub fn len(&self) -> usize {
        self.0.len()
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn iter(&self) -> impl Iterator<Item = &str> {
        self.0.values().map(String::as_str)
    }

    pub fn get(&self, name: &str) -> Option<&str> {
        self.0.get(&fold(name)).map(String::as_str)
    }

    pub fn shared(&self, other: &Self) -> usize {
        let names = self.0.keys();
        names.filter(|name| other.0.contains_key(*name)).count()
    }

    /// The name in this set for the key `name` of a `noun`: `accessKeyId` for the `id` of a `key`.
    pub fn key(&self, name: &str, noun: &str) -> Option<&str> {
        let mut names = self.iter();
        self.get(name)
            .or_else(|| names.find(|own| is_same_key(own, name, noun)))
    }

    /// Like [`Self::key`], but the noun itself may name the id, as `channel` does in `channels.info`.
    pub fn scalar_key(&self, name: &str, noun: &str) -> Option<&str> {
        let by_noun = || self.get(noun).filter(|_| own_key(name, noun) == Some("id"));
        self.key(name, noun).or_else(by_noun)
    }
}

impl<'a> FromIterator<&'a str> for Names {
    fn from_iter<T: IntoIterator<Item = &'a str>>(names: T) -> Self {
        let mut all = BTreeMap::new();
        all.extend(names.into_iter().map(|name| (fold(name), name.to_owned())));
        Self(all)
    }
}

/// The kind of key that `name` is for a `noun`: `id` for `id`, `widgetId` and `widget_id_or_slug`, but not for `shopId`.
pub fn own_key(name: &str, noun: &str) -> Option<&'static str> {
    let words = naming::words(name)?;
    let (last, owner) = words.split(|word| word == "or").next()?.split_last()?;
    let mut kinds = id::OPAQUE.iter().chain(id::UNIQUE);
    let (owner, noun) = (owner.concat(), fold(noun));
    let is_own = !noun.is_empty() && owner.ends_with(&noun) || noun.ends_with(&owner);
    kinds.find(|kind| *kind == last).copied().filter(|_| is_own)
}

pub fn is_same_key(one: &str, other: &str, noun: &str) -> bool {
    let kind = || own_key(one, noun);
    fold(one) == fold(other) || kind().is_some() && kind() == own_key(other, noun)
}

/// A query parameter, or a property at the root of the request body.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Input {
    pub name: String,
    pub is_in_query: bool,
    pub is_required: bool,
    pub is_scalar: bool,
    pub is_list_of_scalars: bool,
}

impl Input {
    /// The key that it can take: `id` for a scalar `id` and for a list `ids`.
    pub fn key(&self) -> Option<String> {
        let singular = || Some(naming::singular(&naming::attribute(&self.name).ok()?));
        match self.is_scalar {
            true => Some(self.name.clone()),
            false => singular().filter(|_| self.is_list_of_scalars),
        }
    }
}

/// The query parameters and top-level body properties of `operation`.
pub fn inputs(api: &Api, operation: &Operation) -> Vec<Input> {
    let is_scalar = |schema: &Schema| is_single(&schema.shape) || schema.shape == Shape::Any;
    let query = Field::parameters(operation).filter(|one| one.steps[0] == QUERY);
    let input = |field: Field| {
        let (schema, is_in_query) = (field.schema(api), field.steps[0] == QUERY);
        let is_constant = is_in_query && (schema.values.len() == 1 || schema.default.is_some());
        Input {
            name: field.name().to_owned(),
            is_in_query,
            is_required: field.is_required && !is_constant,
            is_scalar: is_scalar(&schema),
            is_list_of_scalars: !is_in_query
                && matches!(&schema.shape, Shape::Array(Some(element)) if is_scalar(&api.schema(element))),
        }
    };
    query
        .chain(infer::body_fields(api, operation))
        .map(input)
        .collect()
}

/// The properties that a client may send in the body, without an envelope.
pub fn writable(api: &Api, operation: &Operation, noun: &str) -> Names {
    let Some(body) = request(operation) else {
        return Names::default();
    };
    let position = infer::wrap(api, body, &noun.into()).1;
    let (object, all) = (infer::flat(api, &position), Names::of(api, &position));
    let is_read_only = |name: &str| {
        let property = object.property(name);
        property.is_some_and(|one| api.schema(&one.schema).read_only)
    };
    all.iter().filter(|name| !is_read_only(name)).collect()
}

/// The one of `names` that matches a path parameter: `code` for `{widget_code}`.
pub fn key_for<'a>(names: &'a Names, parameter: &str, noun: &str) -> Option<&'a str> {
    let is_noun = fold(parameter) == fold(noun);
    let natural = || id::NATURAL.iter().find_map(|name| names.get(name));
    (names.key(parameter, noun)).or_else(|| natural().filter(|_| is_noun))
}

pub fn in_query(operation: &Operation) -> Names {
    let parameters = operation.parameters_in(Location::Query);
    parameters.map(|one| one.name.as_str()).collect()
}

/// The object in a request or a response.
#[derive(Clone, Debug, Default)]
pub struct Object {
    /// Its properties, without an envelope that is known.
    pub own: Names,
    /// `own`, and the properties one level deeper.
    pub all: Names,
}

impl Object {
    pub fn at(api: &Api, schema: &Position) -> Self {
        let own = Names::of(api, schema);
        Self {
            all: own.clone().and_nested(api, schema),
            own,
        }
    }

    /// The request body, or without one the query.
    pub fn taken(api: &Api, operation: &Operation, noun: &str) -> Self {
        match request(operation) {
            Some(schema) => Self::at(api, &infer::wrap(api, schema, &noun.into()).1),
            None => Self {
                own: in_query(operation),
                all: in_query(operation),
            },
        }
    }

    pub fn returned(api: &Api, operation: &Operation, noun: &str) -> Self {
        let response = operation.success();
        let object = response.map(|schema| infer::unwrap(api, schema, &noun.into()).1);
        object
            .map(|schema| Self::at(api, &schema))
            .unwrap_or_default()
    }

    /// An element of the list in the response.
    pub fn listed(api: &Api, operation: &Operation) -> Option<Self> {
        let (_, element) = infer::elements(api, operation.success()?)?;
        Some(Self::at(api, &element)).filter(|element| !element.own.is_empty())
    }

    /// The property for the key `name`, in the object itself if that has one.
    pub fn key(&self, name: &str, noun: &str) -> Option<&str> {
        self.own
            .key(name, noun)
            .or_else(|| self.all.key(name, noun))
    }
}

#[cfg(test)]
mod tests {
    use super::is_same_key;

    #[test]
    fn a_key_may_be_named_after_its_own_noun_and_no_other() {
        assert!(is_same_key("id", "widgetId", "widget"));
        assert!(is_same_key("id", "accessKeyId", "key"));
        assert!(is_same_key("token_id", "id", "admin_token"));
        assert!(is_same_key("widget_id_or_slug", "ID", "widget"));
        assert!(!is_same_key("id", "shopId", "widget"));
        assert!(!is_same_key("id", "name", "widget"));
    }
}
