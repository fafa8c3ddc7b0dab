//! Guesses from a schema where a body has the object or the list of objects, such as `data` in `{"data": {…}}`.

use crate::schema::Schema;
use crate::words::{self, among};
use serde_json::{Value, json};

pub const WRAPPERS: &str = "result results data items item value values records entries response";
pub const METADATA: &str = "success ok errors error errorcode messages message warnings links meta resultinfo status statuscode code requestid included jsonapi time usage pagination";
const LIST_METADATA: &str = "object url kind apiversion metadata type results autocomplete version size limit offset from start end self uri href";

/// The property names that lead to the payload.
pub fn object<'a>(schema: &Schema<'a>) -> Vec<&'a str> {
    if schema.has("status_code") && schema.has("metadata") && !schema.has("id") {
        return vec!["metadata"];
    }
    let mut names = schema.names();
    names.retain(|name| !among(name, METADATA));
    match names[..] {
        [name] if name == "result" || !schema.property(name).names().is_empty() => names,
        ["data"] if schema.property("data").kind() == "object" => names,
        _ => Vec::new(),
    }
}

/// The same for a body that is known to carry an `item`.
pub fn around<'a>(schema: &Schema<'a>, item: &Schema) -> Vec<&'a str> {
    let shared = |schema: &Schema| schema.names().iter().filter(|name| item.has(name)).count();
    let foreign = schema
        .names()
        .into_iter()
        .filter(|name| !item.has(name) || item.property(name).kind() == "string");
    match foreign
        .map(|name| (shared(&schema.property(name)), name))
        .max()
    {
        Some((count, name)) if count > 2 * shared(schema) => vec![name],
        _ => object(schema)
            .into_iter()
            .filter(|name| !item.has(name) || schema.property(name).has(name))
            .collect(),
    }
}

/// The property names that lead to the array, if the body is a list of `noun`.
pub fn list<'a>(schema: &Schema<'a>, noun: &str) -> Option<Vec<&'a str>> {
    let mut path = object(schema);
    let schema = schema.at(&path);
    if schema.kind() == "array" {
        return Some(path);
    }
    let names = schema.names();
    let expected = |name: &str| among(name, WRAPPERS) || words::stem(name) == words::stem(noun);
    let arrays = names.iter().filter(|name| {
        schema.property(name).kind() == "array"
            && (expected(name)
                || names.len() == 1 && noun.ends_with(**name)
                || !among(name, METADATA))
    });
    let array = *arrays.max_by_key(|name| expected(name))?;
    let is_metadata = |name: &str| {
        let paging = [
            "pag", "total", "count", "next", "prev", "cursor", "more", "first", "last",
        ];
        among(name, METADATA)
            || among(name, LIST_METADATA)
            || paging.iter().any(|word| words::fold(name).contains(word))
    };
    let others = names
        .iter()
        .filter(|name| **name != array && !is_metadata(name))
        .count();
    path.push(array);
    (others == 0 || expected(array) && others < 3 && !schema.has("id") && !schema.has("name"))
        .then_some(path)
}

pub fn wrap(path: &[&str], value: Value) -> Value {
    path.iter()
        .rev()
        .fold(value, |inner, name| json!({*name: inner}))
}

/// The only property of a body, if that is a list of `item`s.
pub fn batch<'a>(schema: &Schema<'a>, item: &Schema) -> Option<&'a str> {
    let [name] = schema.names()[..] else {
        return None;
    };
    let fields = schema.property(name).items().names();
    (!item.has(name) && !fields.is_empty() && fields == item.names()).then_some(name)
}

/// The property names that lead to the array, if the body is a page of `item`s.
pub fn page_of<'a>(schema: &Schema<'a>, item: &Schema, noun: &str) -> Option<Vec<&'a str>> {
    let path = list(schema, noun)?;
    let fields = schema.at(&path).items().names();
    (!item.has(path.last()?) && !fields.is_empty() && fields == item.names()).then_some(path)
}

/// The name of the object in `{version: 1, pet: {…}}`, where one other property stands beside it.
pub fn named<'a>(schema: &Schema<'a>, noun: &str) -> Option<&'a str> {
    let [first, second] = schema.names()[..] else {
        return None;
    };
    let is_object = |(name, other): &(&str, &str)| {
        let fields = schema.property(name).names().len();
        let is_key = among(other, words::IDS) || among(other, words::NAMES);
        words::stem(name) == words::stem(noun)
            && (*other == "version" && fields > 0 || !is_key && fields > 2)
    };
    let pairs = [(first, second), (second, first)];
    pairs.into_iter().find(is_object).map(|(name, _)| name)
}
