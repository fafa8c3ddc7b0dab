//! The error for a mapping value of the wrong type or format.

use crate::diagnostic::{Code, Diagnostic, nearest};
use crate::source::{Position, Tree};

/// `wanted` completes "KEY must be …". Advice after a `; ` in it becomes the help.
pub(super) fn value(at: &Position, found: &Tree, wanted: &str) -> Diagnostic {
    let (wanted, advice) = match wanted.split_once("; ") {
        Some((wanted, advice)) => (wanted, Some(advice.to_owned())),
        None => (wanted, None),
    };
    let message = format!("{} must be {wanted}", subject(at));
    let error = Diagnostic::error(Code::MappingValue, message);
    let is_key =
        found.as_str().is_some() && found.as_str() == at.pointer.segments().last().as_deref();
    let (error, otherwise) = match is_key {
        true => (error.at(at, ""), "correct this key, or remove its entry"),
        false => (
            error.at_value(at, label(found, wanted)),
            "replace the marked value, or remove its entry",
        ),
    };
    let help = advice.or_else(|| fix(found, wanted));
    error.help(help.unwrap_or_else(|| otherwise.to_owned()))
}

/// Names the value at a position by its key.
pub(super) fn subject(at: &Position) -> String {
    let segments: Vec<String> = at.pointer.segments().collect();
    match segments.as_slice() {
        [] => "the mapping".to_owned(),
        [.., key, index] if index.parse::<usize>().is_ok() => format!("this entry of `{key}`"),
        [.., key] => format!("`{key}`"),
    }
}

fn label(found: &Tree, wanted: &str) -> String {
    match found {
        Tree::String(text) if old_boolean(text).is_some() => {
            format!("`{text}` is a string in YAML 1.2, not a boolean")
        }
        Tree::String(text) => format!("found the string `{text}`"),
        _ if is_placeholder(found) => "YAML reads this as an object".to_owned(),
        Tree::Number(digits) => format!("found the number {digits}"),
        // The type is right, and the message says what is wrong with the content.
        other if wanted.starts_with(other.kind()) => String::new(),
        other => format!("found {}", other.kind()),
    }
}

/// The fix for a common mistake, if the value looks like one.
fn fix(found: &Tree, wanted: &str) -> Option<String> {
    match found {
        Tree::Null if wanted.contains("send_null") => {
            Some("a bare `null` means no value in YAML; did you mean `send_null`?".to_owned())
        }
        Tree::String(_) | Tree::Number(_) if wanted.starts_with("a list") => {
            Some("put even a single value in brackets: `[VALUE]`".to_owned())
        }
        Tree::Number(_) | Tree::Boolean(_) if wanted.starts_with("a string") => {
            Some("put the value in quotes".to_owned())
        }
        Tree::Number(digits) if wanted.starts_with("a duration") => {
            Some(format!("add a unit, as in `{digits}s`"))
        }
        Tree::Array(_) | Tree::String(_)
            if wanted.starts_with("a map") || wanted.starts_with("an object with an entry") =>
        {
            Some("write each entry as `NAME: VALUE`".to_owned())
        }
        Tree::String(text) => {
            let text: &str = text;
            let meant = old_boolean(text).unwrap_or(text);
            let quoted = wanted.split('`').skip(1).step_by(2);
            let choices = quoted.filter(|word| crate::naming::is_legal(word));
            let near = nearest(choices, meant).filter(|_| !wanted.contains("object"))?;
            (near != text).then(|| format!("did you mean `{near}`?"))
        }
        _ if is_placeholder(found) => Some("put a string with braces in quotes".to_owned()),
        _ => None,
    }
}

/// The boolean that YAML 1.1 reads a string as.
fn old_boolean(text: &str) -> Option<&'static str> {
    match text.to_lowercase().as_str() {
        "yes" | "on" => Some("true"),
        "no" | "off" => Some("false"),
        _ => None,
    }
}

/// An unquoted `{name}`.
fn is_placeholder(found: &Tree) -> bool {
    matches!(found.members(), [(_, Tree::Null)])
}
