//! Gives a YAML scalar its type, by the core schema of YAML 1.2.
//!
//! `~`, `True`, `0o7`, `0b1` and `1e3` are null, a boolean and numbers. `yes`, `010`, `1_000` and dates are strings.

use super::build::Builder;
use crate::source::Tree;
use granit_parser::Tag;

/// The value of a scalar, or `None` if it does not fit its tag. A local tag such as `!secret` means nothing here.
pub(super) fn resolve(
    text: &str,
    is_plain: bool,
    tag: Option<&Tag>,
    builder: &Builder<'_>,
) -> Option<Tree> {
    let number = |digits: String| Tree::Number(builder.text(&digits));
    let string = || Tree::String(builder.text(text));
    match tag.filter(|tag| !is_local(tag)).map(Tag::core_suffix) {
        Some(Some("null")) => null(text),
        Some(Some("bool")) => boolean(text),
        Some(Some("int")) => integer(text).map(number),
        Some(Some("float")) => float(text).map(number).or_else(|| not_finite(text)),
        None if is_plain => null(text)
            .or_else(|| boolean(text))
            .or_else(|| plain_number(text).map(number))
            .or_else(|| not_finite(text))
            .or_else(|| Some(string())),
        _ => Some(string()),
    }
}

fn is_local(tag: &Tag) -> bool {
    let (handle, suffix) = tag.parts();
    handle.starts_with('!') || handle.is_empty() && suffix.starts_with('!')
}

fn null(text: &str) -> Option<Tree> {
    matches!(text, "" | "~" | "null" | "Null" | "NULL").then_some(Tree::Null)
}

fn boolean(text: &str) -> Option<Tree> {
    match text {
        "true" | "True" | "TRUE" => Some(Tree::Boolean(true)),
        "false" | "False" | "FALSE" => Some(Tree::Boolean(false)),
        _ => None,
    }
}

fn plain_number(text: &str) -> Option<String> {
    match unsigned(text).as_bytes() {
        // A postal code or a file mode.
        [b'0', rest @ ..] if !rest.is_empty() && rest.iter().all(u8::is_ascii_digit) => None,
        [b'0'..=b'9' | b'.', ..] => integer(text).or_else(|| float(text)),
        _ => None,
    }
}

fn unsigned(text: &str) -> &str {
    text.strip_prefix(['+', '-']).unwrap_or(text)
}

/// The decimal digits of an integer of up to 128 bits.
fn integer(text: &str) -> Option<String> {
    let (radix, digits) = match unsigned(text).split_at_checked(2) {
        Some(("0x", digits)) => (16, digits),
        Some(("0o", digits)) => (8, digits),
        Some(("0b", digits)) => (2, digits),
        _ => (10, unsigned(text)),
    };
    if digits.starts_with('+') {
        return None;
    }
    let magnitude = u128::from_str_radix(digits, radix).ok()?;
    if text.starts_with('-') {
        return Some(0_i128.checked_sub_unsigned(magnitude)?.to_string());
    }
    Some(magnitude.to_string())
}

fn float(text: &str) -> Option<String> {
    let value: f64 = text.parse().ok()?;
    value.is_finite().then(|| value.to_string())
}

/// These have no meaning in OpenAPI; as text they are at least visible.
fn not_finite(text: &str) -> Option<Tree> {
    let name = match text {
        ".inf" | ".Inf" | ".INF" | "+.inf" | "+.Inf" | "+.INF" => "inf",
        "-.inf" | "-.Inf" | "-.INF" => "-inf",
        ".nan" | ".NaN" | ".NAN" => "NaN",
        _ => return None,
    };
    Some(Tree::String(name.into()))
}
