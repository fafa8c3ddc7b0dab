//! Parses an import ID template such as `{project}/{number:integer}`.

use super::{ImportId, Kind, Part};

/// An invalid template. This is a provider bug, because templates are part of the program.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("invalid import ID template: {0}")]
pub struct TemplateError(String);

impl ImportId {
    /// Reads a template such as `{project}/{number:integer}`.
    ///
    /// # Errors
    /// A template without attributes, with an attribute twice, with braces that do not match,
    /// with two attributes and nothing between them, or with text that ids would have to escape.
    pub fn template(template: &str) -> Result<Self, TemplateError> {
        let (prefix, mut rest) = literal(template)?;
        let mut parts: Vec<Part> = Vec::new();
        while let Some(inside) = rest.strip_prefix('{') {
            let (inner, after) = inside
                .split_once('}')
                .ok_or_else(|| invalid("a `{` without its `}`"))?;
            let (name, kind) = placeholder(inner)?;
            if parts.iter().any(|part| part.name == name) {
                return Err(invalid(format!("{name:?} appears twice")));
            }
            let (separator, next) = literal(after)?;
            if separator.is_empty() && !next.is_empty() {
                return Err(invalid(format!(
                    "{name:?} needs a separator before the next attribute"
                )));
            }
            parts.push(Part {
                name: name.to_owned(),
                kind,
                separator: separator.to_owned(),
            });
            rest = next;
        }
        if parts.is_empty() {
            return Err(invalid("the template contains no attribute in braces"));
        }
        Ok(Self {
            prefix: prefix.to_owned(),
            parts,
        })
    }
}

/// The text before the next `{`, and the rest.
fn literal(template: &str) -> Result<(&str, &str), TemplateError> {
    let end = template.find('{').unwrap_or(template.len());
    let (text, rest) = template.split_at(end);
    if text.contains('}') {
        return Err(invalid("a `}` without its `{`"));
    }
    if text.contains('%') {
        return Err(invalid(
            "`%` is reserved for escapes and cannot be used in a separator",
        ));
    }
    // Digits and letters would make escapes ambiguous: the `2` of `%2F` could end a part.
    if text.chars().all(|c| c.is_ascii_hexdigit()) && !text.is_empty() {
        return Err(invalid(format!(
            "{text:?} could be mistaken for part of an escape; use a separator such as `/` or `:`"
        )));
    }
    Ok((text, rest))
}

fn placeholder(inner: &str) -> Result<(&str, Kind), TemplateError> {
    let (name, kind) = match inner.split_once(':') {
        None => (inner, Kind::Text),
        Some((name, "string")) => (name, Kind::Text),
        Some((name, "integer")) => (name, Kind::Integer),
        Some((name, "number")) => (name, Kind::Number),
        Some((name, "bool")) => (name, Kind::Bool),
        Some((_, other)) => {
            return Err(invalid(format!(
                "unknown type {other:?}; use string, integer, number or bool"
            )));
        }
    };
    let fits = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '_';
    if name.is_empty() || !name.chars().all(fits) {
        return Err(invalid(format!("{name:?} is not a valid attribute name")));
    }
    Ok((name, kind))
}

fn invalid(what: impl Into<String>) -> TemplateError {
    TemplateError(what.into())
}
