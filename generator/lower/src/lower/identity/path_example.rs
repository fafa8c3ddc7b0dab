//! Chooses examples for string attributes that fill a path parameter with a stricter schema, such as an integer.

use crate::lower::operation::parameter;
use crate::lower::schema::{formats, suggested};
use crate::model::data::PathPattern;
use crate::model::{Attribute, Form, Kind, Literal, Presence, Reason, Validator};
use crate::openapi::{Api, Location, Operation};

/// The default example of a string.
const PLAIN: &str = "example";
const UUID: &str = "6f1b2c3d-4e5f-4a6b-8c7d-9e0f1a2b3c4d";
const USUAL: [&str; 6] = [
    PLAIN,
    "1",
    UUID,
    "6f1b2c3d4e5f4a6b8c7d9e0f1a2b3c4d",
    "EXAMPLE",
    "example.com",
];

/// Gives `attribute` an example that the path parameter `name` accepts, unless its current example is accepted.
pub fn fit_example(api: &Api, operation: &Operation, name: &str, attribute: &mut Attribute) {
    let Some(declared) = operation.parameter_in(Location::Path, name) else {
        return;
    };
    if attribute.kind != Kind::String || attribute.presence == Presence::Computed {
        return;
    }
    let wanted = parameter::attribute(api, declared, name, Presence::Required, None);
    let schema = declared.schema.as_ref().map(|schema| api.schema(schema));
    if attribute.example.is_none() && attribute.validators.is_empty() && !attribute.sensitive {
        let text = schema.as_ref().and_then(|one| suggested::string(api, one));
        attribute.example = text
            .filter(|text| accepts(&wanted, text))
            .map(Literal::String);
    }
    let shown = match &attribute.example {
        Some(Literal::String(text)) => text,
        _ => PLAIN,
    };
    if accepts(&wanted, shown) {
        return;
    }
    let documented = schema
        .as_ref()
        .and_then(|schema| schema.example.as_ref()?.as_str());
    let allowed = wanted
        .validators
        .iter()
        .flat_map(|validator| match validator {
            Validator::OneOf(values) => values.as_slice(),
            Validator::AtLeast(bound) => std::slice::from_ref(bound),
            _ => &[],
        });
    let mut candidates = USUAL
        .into_iter()
        .chain(allowed.map(String::as_str))
        .chain(documented);
    if let Some(text) = candidates.find(|text| accepts(&wanted, text) && accepts(attribute, text)) {
        attribute.example = Some(Literal::String(text.to_owned()));
        return;
    }
    // Examples and tests generate a value from the pattern.
    for validator in &wanted.validators {
        if let Validator::Pattern(pattern) = validator {
            let reason = Reason::of(PathPattern(pattern));
            attribute.example = None;
            if !attribute.reasons.contains(&reason) {
                attribute.reasons.push(reason);
            }
        }
    }
}

fn accepts(attribute: &Attribute, text: &str) -> bool {
    let value = match attribute.kind {
        Kind::Integer | Kind::Number if text.parse::<i64>().is_err() => return false,
        Kind::Integer | Kind::Number => Literal::Number(text.to_owned()),
        _ => Literal::String(text.to_owned()),
    };
    attribute
        .validators
        .iter()
        .all(|validator| match validator {
            Validator::Form(Form::Uuid) => text.len() == UUID.len(),
            Validator::Form(form) => formats::may_be(*form, text),
            other => other.refuses(&value).is_none(),
        })
}
