//! Validates the document's defaults, examples and enum values against their schemas, and converts them to literals.

use super::pattern;
pub use crate::fit::body::scalar_literal;

use crate::model::{Kind, Literal};
use crate::openapi::{Additional, Api, Scalars, Schema, Shape};
use crate::source::Tree;

/// Deeper parts of a value are not looked at.
const DEEPEST: usize = 8;

/// What is wrong with the value; `None` if the schema allows it.
pub fn fault(api: &Api, value: &Tree, schema: &Schema) -> Option<String> {
    inner(api, value, schema, DEEPEST)
}

fn inner(api: &Api, value: &Tree, schema: &Schema, depth: usize) -> Option<String> {
    if depth == 0 || *value == Tree::Null && schema.nullable {
        return None;
    }
    if !is_typed(api, value, schema) {
        return Some(format!(
            "it is {}, not {}",
            type_name(value),
            expected(&schema.shape)
        ));
    }
    let scalar = !matches!(value, Tree::Array(_) | Tree::Object(_));
    let open = schema.extensions.contains_key("x-extensible-enum");
    if scalar && !open && !schema.values.is_empty() && !schema.values.contains(value) {
        return Some("it is not one of the enum values".to_owned());
    }
    match value {
        Tree::String(text) if schema.shape == Shape::String => of_text(text, schema),
        Tree::Number(digits) => of_number(digits, schema),
        Tree::Array(elements) => {
            let count = elements.len() as u64;
            if schema.min_items.is_some_and(|least| count < least) {
                return Some("it has too few elements".to_owned());
            }
            if schema.max_items.is_some_and(|most| count > most) {
                return Some("it has too many elements".to_owned());
            }
            let Shape::Array(Some(element)) = &schema.shape else {
                return None;
            };
            let element = api.schema(element);
            elements.iter().enumerate().find_map(|(index, value)| {
                let fault = inner(api, value, &element, depth - 1)?;
                Some(format!("element {index}: {fault}"))
            })
        }
        Tree::Object(members) => {
            let of = |name: &str, member, place| {
                let fault = inner(api, member, &api.schema(place), depth - 1)?;
                Some(format!("`{name}`: {fault}"))
            };
            let others = match &schema.shape {
                Shape::Object(object) => match &object.additional {
                    Additional::Schema(place) => Some(place),
                    _ => None,
                },
                _ => None,
            };
            let named = schema.properties().iter();
            let named = named.map(|property| match value.get(&property.name) {
                None if property.required => Some(format!("it lacks `{}`", property.name)),
                None => None,
                Some(member) => of(&property.name, member, &property.schema),
            });
            let unnamed = members.iter().map(|(name, member)| {
                let place = others.filter(|_| schema.property(name).is_none())?;
                of(name, member, place)
            });
            named.chain(unnamed).flatten().next()
        }
        _ => None,
    }
}

/// A value of `enum` that the keywords beside it forbid, and what is wrong with it.
pub fn unlisted(schema: &Schema) -> Option<(&Tree, String)> {
    if schema.extensions.contains_key("x-extensible-enum") {
        return None;
    }
    schema.values.iter().find_map(|value| {
        let fault = match (&schema.shape, value) {
            (Shape::String, Tree::String(text)) => of_text(text, schema),
            (Shape::Integer | Shape::Number, Tree::Number(digits)) => of_number(digits, schema),
            _ => None,
        };
        Some((value, fault?))
    })
}

fn of_text(text: &str, schema: &Schema) -> Option<String> {
    let length = text.chars().count() as u64;
    if let Some(least) = schema.min_length.filter(|least| length < *least) {
        return Some(format!("it has fewer than {least} characters"));
    }
    if let Some(most) = schema.max_length.filter(|most| length > *most) {
        return Some(format!("it has more than {most} characters"));
    }
    let fit = schema
        .patterns
        .iter()
        .filter(|one| pattern::unfit(one, schema.max_length).is_none());
    let mut patterns = fit.filter_map(|pattern| {
        regress::Regex::with_flags(pattern, "u")
            .or_else(|_| regress::Regex::new(pattern))
            .ok()
    });
    patterns
        .any(|pattern| pattern.find(text).is_none())
        .then(|| "it does not match the pattern".to_owned())
}

fn of_number(digits: &str, schema: &Schema) -> Option<String> {
    let number: f64 = digits.parse().ok()?;

    let is = |limit: &String, test: fn(&f64, &f64) -> bool| {
        limit.parse().is_ok_and(|limit| test(&number, &limit))
    };
    if let Some(limit) = schema.minimum.as_ref().filter(|one| is(one, f64::lt)) {
        return Some(format!("it is less than {limit}"));
    }
    if let Some(limit) = schema.maximum.as_ref().filter(|one| is(one, f64::gt)) {
        return Some(format!("it is greater than {limit}"));
    }
    if let Some(limit) = schema.above.as_ref().filter(|one| is(one, f64::le)) {
        return Some(format!("it is not greater than {limit}"));
    }
    if let Some(limit) = schema.below.as_ref().filter(|one| is(one, f64::ge)) {
        return Some(format!("it is not less than {limit}"));
    }
    if let Some(limit) = &schema.multiple_of {
        let times = number / limit.parse::<f64>().ok()?;
        // Allow for floating-point rounding.
        if (times - times.round()).abs() > 1e-6 * times.abs().max(1.0) {
            return Some(format!("it is not a multiple of {limit}"));
        }
    }
    None
}

fn is_typed(api: &Api, value: &Tree, schema: &Schema) -> bool {
    match (&schema.shape, value) {
        (Shape::Any | Shape::Union(_), _) => true,
        (Shape::Boolean, Tree::Boolean(_))
        | (Shape::Number, Tree::Number(_))
        | (Shape::Array(_), Tree::Array(_))
        | (Shape::Object(_), Tree::Object(_))
        | (Shape::String, Tree::String(_)) => true,
        (Shape::Integer, Tree::Number(digits)) => {
            let (whole, rest) = digits.split_once('.').unwrap_or((digits, ""));
            !whole.is_empty() && rest.bytes().all(|digit| digit == b'0')
        }
        (Shape::Scalar(several), value) => {
            let found = Scalars::of_values(std::slice::from_ref(value));
            found.is_some_and(|found| several.and(found) == found || several.number)
        }
        // A string schema may have been merged from several types.
        (Shape::String, Tree::Number(_) | Tree::Boolean(_)) => !is_declared_string(api, schema),
        _ => false,
    }
}

fn is_declared_string(api: &Api, schema: &Schema) -> bool {
    let file = api.sources.file(schema.position.file);
    let node = file.at(&schema.position.pointer);
    node.and_then(|node| node.get("type"))
        .and_then(Tree::as_str)
        == Some("string")
}

fn expected(shape: &Shape) -> &'static str {
    match shape {
        Shape::Boolean => "a boolean",
        Shape::Integer => "an integer",
        Shape::Number => "a number",
        Shape::String => "a string",
        Shape::Array(_) => "a list",
        Shape::Object(_) => "an object",
        Shape::Any | Shape::Scalar(_) | Shape::Union(_) => "one of the allowed types",
    }
}

fn type_name(value: &Tree) -> &'static str {
    match value {
        Tree::Boolean(_) => "`true` or `false`",
        other => other.kind(),
    }
}

/// The value of a schema that allows only one. Lists and objects become JSON.
pub fn only(schema: &Schema) -> Option<Literal> {
    match schema.values.first() {
        None => schema.only_null.then(|| Literal::Json("null".to_owned())),
        Some(value @ (Tree::Array(_) | Tree::Object(_))) => {
            Some(Literal::Json(value.in_order().to_json()))
        }
        Some(single) => scalar_literal(single),
    }
}

/// A value that the schema allows, as one of `kind`.
pub fn literal(value: &Tree, kind: &Kind) -> Option<Literal> {
    match (kind, value) {
        (_, Tree::Null) => None,
        (Kind::String | Kind::Scalar(_), Tree::Number(text)) => {
            Some(Literal::String(text.to_string()))
        }
        (Kind::String | Kind::Scalar(_), Tree::Boolean(value)) => {
            Some(Literal::String(value.to_string()))
        }
        (Kind::Integer, Tree::Number(digits)) => {
            let whole = digits.split('.').next().unwrap_or_default();
            Some(Literal::Number(whole.to_owned()))
        }
        (Kind::String | Kind::Scalar(_), Tree::String(_))
        | (Kind::Number, Tree::Number(_))
        | (Kind::Boolean, Tree::Boolean(_)) => scalar_literal(value),
        (Kind::Json | Kind::Dynamic, value) => Some(Literal::Json(value.in_order().to_json())),
        (Kind::List(_) | Kind::Set(_), Tree::Array(_))
        | (Kind::Map(_) | Kind::Object(_), Tree::Object(_)) => {
            Some(Literal::Json(value.in_order().to_json()))
        }
        _ => None,
    }
}
