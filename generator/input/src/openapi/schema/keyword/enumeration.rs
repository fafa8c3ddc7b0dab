//! Converts the values of `enum` and `const` to the schema's type: `1` in a `string` becomes `"1"`, and the reverse.
//! Values that cannot be converted are reported and dropped.

use crate::diagnostic::{Code, Diagnostic};
use crate::openapi::schema::{Schema, Shape};
use crate::source::Tree;
use std::collections::HashSet;

/// The most invalid values that a message lists.
const MAX_SHOWN: usize = 3;

/// Converts `schema.values`, removes duplicates, and reports conflicts.
pub(crate) fn normalise(schema: &mut Schema, node: &Tree, diagnostics: &mut Vec<Diagnostic>) {
    if let (Some(constant), Some(listed)) = (node.get("const"), node.get("enum"))
        && !listed.elements().contains(constant)
    {
        diagnostics.push(
            Diagnostic::warning(
                Code::Conflict,
                "`const` is not one of the values of `enum`, so no value would be allowed",
            )
            .at_value(&schema.position.child("const"), "this one is used")
            .at(&schema.position.child("enum"), "")
            .help("add it to `enum`, or remove one of the two"),
        );
    }
    let fraction = schema.values.iter().find_map(|value| match value {
        Tree::Number(digits) if digits.contains('.') => Some(digits),
        _ => None,
    });
    if let (Shape::String, Some(digits)) = (&schema.shape, fraction) {
        diagnostics.push(
            Diagnostic::note(
                Code::Conflict,
                format!(
                    "`{}` lists the number `{digits}` where the type is `string`: trailing zeros are lost",
                    keyword(node)
                ),
            )
            .at(&schema.position.child(keyword(node)), "listed here")
            .help("quote such values, as in `\"1.10\"`"),
        );
    }
    let mut wrong = Vec::new();
    let mut kept = Vec::with_capacity(schema.values.len());
    let mut seen = HashSet::new();
    for value in std::mem::take(&mut schema.values) {
        match typed(&schema.shape, &value) {
            Some(value) if !seen.insert(value.clone()) => {}
            Some(value) => kept.push(value),
            None => wrong.push(value),
        }
    }
    schema.values = kept;
    super::value_labels::read(schema, node);
    if wrong.is_empty() {
        return;
    }
    let texts = wrong.iter().take(MAX_SHOWN).map(|one| match one {
        Tree::Array(_) => "a list".to_owned(),
        Tree::Object(_) => "an object".to_owned(),
        single => format!("`{}`", single.to_json()),
    });
    let mut texts = texts.collect::<Vec<_>>().join(", ");
    if wrong.len() > MAX_SHOWN {
        texts.push_str(&format!(" and {} more", wrong.len() - MAX_SHOWN));
    }
    let keyword = keyword(node);
    let keeps = match schema.values.is_empty() {
        true => "not checked",
        false => "left out",
    };
    let type_name = type_name(&schema.shape);
    diagnostics.push(
        Diagnostic::warning(
            Code::Conflict,
            format!("`{keyword}` lists {texts} where the type is `{type_name}`"),
        )
        .at(&schema.position.child(keyword), keeps)
        .help(match schema.shape {
            Shape::Array(_) => "correct the type, or move the values to the schema in `items`",
            _ => "correct the type or the values",
        }),
    );
}

/// Reads a default in quotes, such as `"10"` for an integer, as a value of the schema's type.
pub(crate) fn unquote_default(schema: &mut Schema) {
    let Some(quoted @ Tree::String(_)) = &schema.default else {
        return;
    };
    let value = match schema.shape {
        Shape::Integer | Shape::Number => super::bounds::digits(quoted)
            .and_then(|digits| typed(&schema.shape, &Tree::Number(digits.as_str().into()))),
        Shape::Boolean => typed(&schema.shape, quoted),
        _ => None,
    };
    if value.is_some() {
        schema.default = value;
    }
}

fn keyword(node: &Tree) -> &'static str {
    match node.get("const") {
        Some(_) => "const",
        None => "enum",
    }
}

/// Converts `value` to the type `shape`; `None` if that is impossible.
fn typed(shape: &Shape, value: &Tree) -> Option<Tree> {
    match (shape, value) {
        (Shape::String, Tree::Number(text)) => Some(Tree::String(text.clone())),
        (Shape::String, Tree::Boolean(value)) => Some(Tree::String(value.to_string().into())),
        (Shape::Integer, Tree::String(text)) => {
            let digits = text.strip_prefix('-').unwrap_or(text);
            let is_integer = !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
            let plain = is_integer && (digits == "0" || !digits.starts_with('0'));
            plain.then(|| Tree::Number(text.clone()))
        }
        (Shape::Number, Tree::String(text)) => {
            let parsed: Option<serde_json::Number> = serde_json::from_str(text).ok();
            parsed.map(|_| Tree::Number(text.clone()))
        }
        (Shape::Boolean, Tree::String(text)) => match text.as_ref() {
            "true" => Some(Tree::Boolean(true)),
            "false" => Some(Tree::Boolean(false)),
            _ => None,
        },
        (Shape::String, Tree::String(_))
        | (Shape::Number, Tree::Number(_))
        | (Shape::Boolean, Tree::Boolean(_))
        | (Shape::Array(_), Tree::Array(_))
        | (Shape::Object(_), Tree::Object(_))
        | (Shape::Any | Shape::Scalar(_) | Shape::Union(_), _) => Some(value.clone()),
        (Shape::Integer, Tree::Number(digits)) => {
            let (_, rest) = digits.split_once('.').unwrap_or((digits, ""));
            let is_integer = rest.bytes().all(|digit| digit == b'0');
            is_integer.then(|| value.clone())
        }
        _ => None,
    }
}

fn type_name(shape: &Shape) -> &'static str {
    match shape {
        Shape::Boolean => "boolean",
        Shape::Integer => "integer",
        Shape::Number => "number",
        Shape::Array(_) => "array",
        Shape::Object(_) => "object",
        _ => "string",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_become_those_of_the_type() {
        let text = |text: &str| Tree::String(text.into());
        let number = |digits: &str| Tree::Number(digits.into());
        for (shape, value, wanted) in [
            (Shape::Integer, text("-12"), Some(number("-12"))),
            (Shape::Integer, text("012"), None),
            (Shape::Integer, text("small"), None),
            (Shape::Integer, text(""), None),
            (Shape::Integer, number("1.5"), None),
            (Shape::Integer, number("2.0"), Some(number("2.0"))),
            (Shape::Number, text("1.5"), Some(number("1.5"))),
            (Shape::Number, text("1 5"), None),
            (Shape::String, number("1.10"), Some(text("1.10"))),
            (Shape::String, Tree::Boolean(true), Some(text("true"))),
            (Shape::Boolean, text("true"), Some(Tree::Boolean(true))),
            (Shape::Boolean, text("yes"), None),
            (Shape::Array(None), text("a"), None),
            (Shape::Any, text("a"), Some(text("a"))),
        ] {
            assert_eq!(typed(&shape, &value), wanted, "{shape:?} {value:?}");
        }
    }
}
