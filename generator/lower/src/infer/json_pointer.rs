//! Looks up schemas and properties by JSON Pointer or property path.

use crate::openapi::Additional;
use crate::openapi::{Api, Property, Schema, Shape};
use crate::source::{Pointer, Position};

/// Turns a property name into a JSON Pointer: `result` becomes `/result`. A pointer is returned unchanged.
pub fn normalize(name: &str) -> String {
    match name.is_empty() || name.starts_with('/') {
        true => name.to_owned(),
        false => format!("/{name}"),
    }
}

/// The schema at a JSON pointer below another one.
pub fn schema_at(api: &Api, schema: &Position, pointer: &str) -> Option<Position> {
    Pointer::parse(pointer)
        .segments()
        .try_fold(schema.clone(), |place, step| {
            let is_any = step == "*" || tfsdk_conventions::placeholder::address(&step).is_some();
            let selected = match &api.schema(&place).shape {
                Shape::Array(element) if step == "*" || step.parse::<usize>().is_ok() => {
                    element.clone()
                }
                Shape::Object(map) if is_any && let Additional::Schema(value) = &map.additional => {
                    Some(value.clone())
                }
                _ => None,
            };
            member(api, &place, &step).or(selected)
        })
}

pub fn member(api: &Api, schema: &Position, name: &str) -> Option<Position> {
    let outer = api.schema(schema);
    outer.property(name).map(|found| found.schema.clone())
}

/// Spelling suggestions for the pointer `name`: the properties of its parent, or else those of the root.
pub fn suggestions(api: &Api, schema: &Position, name: &str) -> Vec<String> {
    let parent = name.rsplit_once('/').map_or("", |(parent, _)| parent);
    match schema_at(api, schema, parent) {
        Some(inner) if name.starts_with('/') => names(api, &inner, &format!("{parent}/")),
        _ => names(api, schema, ""),
    }
}

pub fn names(api: &Api, schema: &Position, before: &str) -> Vec<String> {
    let outer = api.schema(schema);
    let names = outer.properties().iter();
    names
        .map(|found| format!("{before}{}", found.name))
        .collect()
}

pub use crate::source::property_path::steps;

/// The JSON Pointer with these segments.
pub fn of(path: &[impl AsRef<str>]) -> String {
    Pointer::of(path).to_string()
}

/// The property at `path`, required if everything on the way is.
pub fn property(api: &Api, schema: &Schema, path: &[String]) -> Option<Property> {
    let (first, rest) = path.split_first()?;
    let outer = schema.property(first)?;
    if rest.is_empty() {
        return Some(outer.clone());
    }
    let object = api.schema(&outer.schema);
    let mut inner = property(api, &object, rest)?;
    inner.required &= outer.required && !object.nullable;
    Some(inner)
}
