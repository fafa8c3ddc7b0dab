//! Reads the format and the numeric bounds of a scalar schema.

use crate::openapi::schema::composition::all_of;
use crate::source::Tree;

/// The digits of the keyword `name`.
pub fn number(node: &Tree, name: &str) -> Option<String> {
    digits(node.get(name)?)
}

/// Some documents have their numbers in quotes.
pub fn digits(value: &Tree) -> Option<String> {
    match value {
        Tree::Number(digits) => Some(digits.to_string()),
        Tree::String(text) => {
            let text = text.trim();
            let is_number = serde_json::from_str::<serde_json::Number>(text).is_ok();
            is_number.then(|| plain(text))?
        }
        _ => None,
    }
}

/// A JSON number as the parser of documents spells it: without an exponent or trailing zeros.
fn plain(number: &str) -> Option<String> {
    if number.contains(['e', 'E']) {
        let value: f64 = number.parse().ok()?;
        return value.is_finite().then(|| value.to_string());
    }
    if number.contains('.') {
        return Some(
            number
                .trim_end_matches('0')
                .trim_end_matches('.')
                .to_owned(),
        );
    }
    Some(number.to_owned())
}

/// The `format`, or else the one that 3.1's `contentEncoding` and `contentMediaType` imply.
pub fn format(node: &Tree) -> String {
    let text = |name: &str| node.get(name).and_then(Tree::as_str);
    // 2.0 has a type of its own for files.
    if text("type") == Some("file") {
        return "binary".to_owned();
    }
    let encoding = text("contentEncoding").unwrap_or_default();
    let media = text("contentMediaType").unwrap_or_default();
    let implied = match (encoding.to_ascii_lowercase().as_str(), media) {
        ("base64" | "base64url", _) => "byte",
        ("", "application/json") => "json",
        // How 3.1 says `format: binary`.
        (
            "",
            "application/octet-stream" | "application/pdf" | "application/zip" | "application/gzip",
        ) => "binary",
        ("", _)
            if matches!(
                media.split_once('/'),
                Some(("audio" | "image" | "video", _))
            ) =>
        {
            "binary"
        }
        _ => "",
    };
    text("format").unwrap_or(implied).to_owned()
}

/// Reads the inclusive bound `name` and the bound `exclusive`. For an integer, the latter becomes inclusive by adding
/// `step`: `exclusiveMinimum: 0` gives a minimum of 1.
pub fn bound(
    node: &Tree,
    name: &str,
    exclusive: &str,
    is_integer: bool,
    step: i128,
) -> (Option<String>, Option<String>) {
    let (inclusive, exclusive) = match node.get(exclusive) {
        // In 3.1 the exclusive keyword is a number; in 3.0 it is a flag on the other keyword.
        Some(Tree::Boolean(true)) => (None, number(node, name)),
        _ => (number(node, name), number(node, exclusive)),
    };
    let moved = exclusive
        .as_ref()
        .filter(|_| is_integer)
        .and_then(|digits| digits.parse::<i128>().ok())
        .map(|value| value.saturating_add(step).to_string());
    match (inclusive, moved) {
        (inclusive, None) => (inclusive, exclusive),
        (None, Some(moved)) => (Some(moved), None),
        (Some(inclusive_bound), Some(moved)) => {
            let tighter = match step > 0 {
                true => all_of::compared(&moved, &inclusive_bound).is_gt(),
                false => all_of::compared(&moved, &inclusive_bound).is_lt(),
            };
            (Some(if tighter { moved } else { inclusive_bound }), None)
        }
    }
}
