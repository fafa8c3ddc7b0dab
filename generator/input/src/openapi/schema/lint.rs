//! Warns about mistakes in a schema: a malformed keyword, an unknown type, or bounds that no value meets.

use super::Schema;
use crate::diagnostic::{Code, Diagnostic, surely};
use crate::openapi::{Api, Dialect, reference};
use crate::source::{Position, Tree};
use std::cmp::Ordering;

/// The types of all versions of OpenAPI; `file` is 2.0's.
const TYPES: [&str; 8] = [
    "array", "boolean", "file", "integer", "null", "number", "object", "string",
];

/// The JSON type that a keyword's value must have.
#[derive(Clone, Copy)]
enum ValueType {
    List,
    Object,
    Text,
    Number,
    Flag,
    Schema,
    Type,
}

/// The keywords that are read. A value of another type is ignored.
const KEYWORDS: [(&str, ValueType); 24] = [
    ("$ref", ValueType::Text),
    ("additionalProperties", ValueType::Schema),
    ("allOf", ValueType::List),
    ("anyOf", ValueType::List),
    ("deprecated", ValueType::Flag),
    ("enum", ValueType::List),
    ("format", ValueType::Text),
    ("items", ValueType::Schema),
    ("maxItems", ValueType::Number),
    ("maxLength", ValueType::Number),
    ("maximum", ValueType::Number),
    ("minItems", ValueType::Number),
    ("minLength", ValueType::Number),
    ("minimum", ValueType::Number),
    ("multipleOf", ValueType::Number),
    ("nullable", ValueType::Flag),
    ("oneOf", ValueType::List),
    ("pattern", ValueType::Text),
    ("patternProperties", ValueType::Object),
    ("properties", ValueType::Object),
    ("readOnly", ValueType::Flag),
    ("required", ValueType::List),
    ("type", ValueType::Type),
    ("writeOnly", ValueType::Flag),
];

impl ValueType {
    fn is(self, node: &Tree) -> bool {
        match (self, node) {
            // An empty value counts as absent.
            (_, Tree::Null) => true,
            (Self::List, Tree::Array(_))
            | (Self::Object, Tree::Object(_))
            | (Self::Text, Tree::String(_))
            | (Self::Flag, Tree::Boolean(_))
            | (Self::Schema, Tree::Object(_) | Tree::Boolean(_) | Tree::Array(_))
            | (Self::Type, Tree::String(_)) => true,
            (Self::Number, quoted) => super::keyword::bounds::digits(quoted).is_some(),
            (Self::Type, Tree::Array(several)) => several
                .iter()
                .all(|one| matches!(one, Tree::String(_) | Tree::Null)),
            // PHP writes an empty map as an empty list.
            (Self::Object, Tree::Array(elements)) => elements.is_empty(),
            _ => false,
        }
    }

    fn words(self) -> &'static str {
        match self {
            Self::List => "a list",
            Self::Object => "an object",
            Self::Text => "a string",
            Self::Number => "a number",
            Self::Flag => "true or false",
            Self::Schema => "a schema",
            Self::Type => "the name of a type, or a list of them",
        }
    }
}

/// Reports keywords whose value has the wrong type.
pub(crate) fn keywords(position: &Position, node: &Tree, diagnostics: &mut Vec<Diagnostic>) {
    // A Swagger 2.0 parameter is read as a schema, but its `required` is a flag.
    let is_parameter = node.get("in").and_then(Tree::as_str).is_some();
    for (keyword, written) in KEYWORDS {
        let Some(value) = node.get(keyword).filter(|value| !written.is(value)) else {
            continue;
        };
        if is_parameter && keyword == "required" {
            continue;
        }
        let help = match (keyword, value) {
            ("required", Tree::Boolean(_)) => {
                "list the names of required properties in the parent object's `required`"
            }
            _ => "correct or remove the keyword; the rest of the schema is used",
        };
        diagnostics.push(
            Diagnostic::warning(
                Code::Malformed,
                format!("`{keyword}` must be {}", written.words()),
            )
            .at_value(&position.child(keyword), "ignored")
            .help(help),
        );
    }
}

/// The keywords that are ignored beside `$ref` before OpenAPI 3.1.
const IGNORED: [&str; 12] = [
    "additionalProperties",
    "allOf",
    "anyOf",
    "enum",
    "items",
    "maxLength",
    "maximum",
    "minLength",
    "minimum",
    "oneOf",
    "pattern",
    "properties",
];

/// The keywords whose members or elements are schemas. Elsewhere, `keywords` and `target` report a non-schema.
const HOLDERS: [&str; 8] = [
    "allOf",
    "anyOf",
    "definitions",
    "dependentSchemas",
    "oneOf",
    "patternProperties",
    "properties",
    "schemas",
];

/// Reports a value that is not a schema, and keywords that are ignored beside `$ref`.
pub(crate) fn schema(api: &Api, position: &Position, node: &Tree) {
    let holder = || position.pointer.parent().last();
    let is_schema = matches!(node, Tree::Object(_) | Tree::Boolean(_) | Tree::Null);
    if !is_schema && HOLDERS.contains(&holder().as_str()) {
        api.found.borrow_mut().push(
            Diagnostic::warning(
                Code::Malformed,
                format!("expected a schema, found {}", node.kind()),
            )
            .at_value(position, "read as any JSON value")
            .help("write an object with a `type`, or a `$ref`"),
        );
    }
    if api.dialect == Dialect::V31 || node.get("$ref").is_none() {
        return;
    }
    let lost = |name: &&str| node.get(name).is_some();
    let lost: Vec<&str> = IGNORED.into_iter().filter(lost).collect();
    if let Some(first) = lost.first() {
        api.found.borrow_mut().push(
            Diagnostic::note(
                Code::Unread,
                format!(
                    "keywords beside `$ref` are ignored before OpenAPI 3.1: `{}`",
                    lost.join("`, `")
                ),
            )
            .at(&position.child(first), "ignored")
            .help("combine them with the `$ref` in an `allOf`, or upgrade the document to OpenAPI 3.1"),
        );
    }
}

/// Reports a reference whose target is not a schema.
pub(crate) fn target(api: &Api, position: &Position, node: &Tree, target: &Position) {
    let Some(what) = reference::no_schema(api, target) else {
        return;
    };
    let word = ["$ref", "$dynamicRef"]
        .into_iter()
        .find(|word| node.get(word).is_some());
    api.found.borrow_mut().push(
        Diagnostic::warning(
            Code::Malformed,
            format!("expected a schema, but the reference points to {what}"),
        )
        .at_value(
            &position.child(word.unwrap_or("$ref")),
            "read as any JSON value",
        )
        .at(target, "")
        .help("refer to a schema, such as `#/components/schemas/NAME`"),
    );
}

/// Reports unknown type names.
pub(crate) fn types(position: &Position, node: &Tree, diagnostics: &mut Vec<Diagnostic>) {
    let stated = match node.get("type") {
        Some(Tree::Array(several)) => several.iter().collect(),
        Some(one) => vec![one],
        None => Vec::new(),
    };
    for name in stated.into_iter().filter_map(Tree::as_str) {
        if TYPES.contains(&name) {
            continue;
        }
        let help = match surely(TYPES, name) {
            Some(known) => format!("did you mean `{known}`?"),
            None => format!("use one of `{}`", TYPES.join("`, `")),
        };
        diagnostics.push(
            Diagnostic::warning(Code::Malformed, format!("unknown schema type `{name}`"))
                .at_value(&position.child("type"), "read as any JSON value")
                .help(help),
        );
    }
}

/// Reports bounds that no value meets, and removes them.
pub(crate) fn bounds(schema: &mut Schema, node: &Tree, diagnostics: &mut Vec<Diagnostic>) {
    let mut report = |low: &str, high: &str| {
        let places = (place(schema, node, low), place(schema, node, high));
        let words = (places.0.pointer.last(), places.1.pointer.last());
        let message = match words.0.starts_with("exclusive") || words.1.starts_with("exclusive") {
            true => format!(
                "no value of its type is between `{}` and `{}`",
                words.0, words.1
            ),
            false => format!("`{low}` is greater than `{high}`, so no value would be allowed"),
        };
        let (low, high) = places;
        let found = Diagnostic::warning(Code::Malformed, message).at(&low, "neither is checked");
        diagnostics.push(match low == high {
            true => found.help("correct the bounds in the members of `allOf`"),
            false => found.at(&high, "").help("correct one of the two"),
        });
    };
    let more = |low: &Option<String>, high: &Option<String>| match (low, high) {
        (Some(low), Some(high)) => compare(low, high) == Some(Ordering::Greater),
        _ => false,
    };
    let (value, length, items) = (
        more(&schema.minimum, &schema.maximum),
        schema.max_length.is_some() && schema.min_length > schema.max_length,
        schema.max_items.is_some() && schema.min_items > schema.max_items,
    );
    for (wrong, low, high) in [
        (value, "minimum", "maximum"),
        (length, "minLength", "maxLength"),
        (items, "minItems", "maxItems"),
    ] {
        if wrong {
            report(low, high);
        }
    }
    if value {
        (schema.minimum, schema.maximum) = (None, None);
    }
    if length {
        (schema.min_length, schema.max_length) = (None, None);
    }
    if items {
        (schema.min_items, schema.max_items) = (None, None);
    }
}

/// The keyword, or its exclusive form where only that is written.
fn place(schema: &Schema, node: &Tree, keyword: &str) -> Position {
    let exclusive = match keyword {
        "minimum" => "exclusiveMinimum",
        "maximum" => "exclusiveMaximum",
        other => other,
    };
    let written = [keyword, exclusive].into_iter();
    let mut written = written.filter(|written| node.get(written).is_some());
    // Otherwise the bound comes from a member of `allOf`.
    schema.position.child(written.next().unwrap_or("allOf"))
}

fn compare(low: &str, high: &str) -> Option<Ordering> {
    match (low.parse::<i128>(), high.parse::<i128>()) {
        (Ok(low), Ok(high)) => Some(low.cmp(&high)),
        _ => low.parse::<f64>().ok()?.partial_cmp(&high.parse().ok()?),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn numbers_are_compared_by_value() {
        for (low, high, order) in [
            ("10", "9", Some(Ordering::Greater)),
            ("1e2", "99.5", Some(Ordering::Greater)),
            (
                "170141183460469231731687303715884105728",
                "1",
                Some(Ordering::Greater),
            ),
            ("-1", "1", Some(Ordering::Less)),
            ("x", "1", None),
        ] {
            assert_eq!(compare(low, high), order, "{low} {high}");
        }
    }

    proptest! {
        #[test]
        fn integers_have_their_order(low: i64, high: i64) {
            prop_assert_eq!(compare(&low.to_string(), &high.to_string()), Some(low.cmp(&high)));
        }
    }
}
