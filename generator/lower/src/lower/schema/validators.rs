//! Derives Terraform validators from the constraints of a schema: lengths, ranges, patterns, enums and formats.

use super::{formats, pattern, values};
use crate::model::{Kind, Literal, Validator};
use crate::openapi::{Additional, Api, Schema, Shape};
use crate::source::Tree;
use std::collections::BTreeSet;
use std::rc::Rc;

/// A pattern may be slow on a longer string.
const LONGEST_DEFAULT: usize = 1000;

/// The validators of a configured value.
pub fn lower(api: &Api, schema: &Rc<Schema>, kind: &Kind) -> Vec<Validator> {
    let mut validators = Vec::new();
    match kind {
        Kind::List(_) | Kind::Set(_) => {
            validators.extend(schema.min_items.map(Validator::SizeAtLeast));
            validators.extend(schema.max_items.map(Validator::SizeAtMost));
            if schema.unique_items && matches!(kind, Kind::List(_)) {
                validators.push(Validator::Unique);
            }
        }
        Kind::Map(_) => {
            validators.extend(schema.min_properties.map(Validator::SizeAtLeast));
            validators.extend(schema.max_properties.map(Validator::SizeAtMost));
            if let Shape::Object(object) = &schema.shape {
                let keys = object
                    .keys
                    .clone()
                    .filter(|pattern| is_pattern(pattern, None));
                let keys = keys.map(|pattern| Box::new(Validator::Pattern(pattern)));
                validators.extend(keys.map(Validator::Keys));
            }
            if let Some(names) = &schema.names {
                let keys = single(&api.schema(names), &Kind::String).into_iter();
                validators.extend(keys.map(|check| Validator::Keys(Box::new(check))));
            }
        }
        _ => {}
    }
    // The validators of scalars apply to each element of a collection.
    let (inner, kind) = scalar(api, schema, kind);
    validators.extend(single(&inner, kind));
    for default in [&schema.default, &inner.default].into_iter().flatten() {
        validators.retain(|validator| !is_disproved(validator, default));
    }
    validators
}

/// Whether `validator` is a pattern that refuses a string in the server's own `default`. The empty string only stands
/// for no value, and a pattern between slashes is corrected later.
fn is_disproved(validator: &Validator, default: &Tree) -> bool {
    if !matches!(validator, Validator::Pattern(pattern) if !pattern.starts_with("/^")) {
        return false;
    }
    if let Some(text) = default.as_str() {
        let is_checked = !text.is_empty() && text.len() <= LONGEST_DEFAULT;
        return is_checked
            && validator
                .refuses(&Literal::String(text.to_owned()))
                .is_some();
    }
    let values = default.members().iter().map(|(_, value)| value);
    let mut parts = default.elements().iter().chain(values);
    parts.any(|part| is_disproved(validator, part))
}

/// The schema and the type of the innermost elements, or of the value itself.
pub fn scalar<'k>(api: &Api, schema: &Rc<Schema>, kind: &'k Kind) -> (Rc<Schema>, &'k Kind) {
    let mut found = (Rc::clone(schema), kind);
    loop {
        let inner = match (found.1, &found.0.shape) {
            (Kind::List(inner) | Kind::Set(inner), Shape::Array(Some(element))) => {
                (api.schema(element), &**inner)
            }
            (Kind::Map(inner), Shape::Object(object)) => match &object.additional {
                Additional::Schema(value) => (api.schema(value), &**inner),
                _ => return found,
            },
            _ => return found,
        };
        found = inner;
    }
}

fn single(schema: &Schema, kind: &Kind) -> Vec<Validator> {
    let mut validators = Vec::new();
    match kind {
        // Other validators would reject an enum value.
        _ if values::unlisted(schema).is_some() => {}
        Kind::String => {
            validators.extend(schema.min_length.map(Validator::LengthAtLeast));
            validators.extend(schema.max_length.map(Validator::LengthAtMost));
            let fits = |pattern: &&String| is_pattern(pattern, schema.max_length);
            let patterns = schema.patterns.iter().filter(fits);
            validators.extend(patterns.cloned().map(Validator::Pattern));
        }
        Kind::Integer | Kind::Number => {
            validators.extend(schema.minimum.clone().map(Validator::AtLeast));
            validators.extend(schema.above.clone().map(Validator::GreaterThan));
            validators.extend(schema.maximum.clone().map(Validator::AtMost));
            validators.extend(schema.below.clone().map(Validator::LessThan));
            validators.extend(schema.multiple_of.clone().map(Validator::MultipleOf));
        }
        // An enum of both values restricts nothing.
        Kind::Boolean if schema.values.len() == 1 => {}
        Kind::Scalar(_) => {}
        _ => return validators,
    }
    validators.extend(one_of(schema));
    validators.extend(formats::meaning(schema, kind).check.map(Validator::Form));
    validators
}

/// Whether the pattern is valid ECMA-262 and fast to match.
fn is_pattern(pattern: &str, longest: Option<u64>) -> bool {
    pattern::unfit(pattern, longest).is_none()
}

fn one_of(schema: &Schema) -> Option<Validator> {
    let open = schema.extensions.contains_key("x-extensible-enum");
    let values: Option<Vec<String>> = schema.values.iter().map(Tree::scalar_text).collect();
    // `1` and `"1"` are the same string.
    let mut seen = BTreeSet::new();
    let values = values.map(|mut values| {
        values.retain(|value| seen.insert(value.clone()));
        values
    });
    values
        .filter(|values| !values.is_empty() && !open)
        .map(Validator::OneOf)
}
