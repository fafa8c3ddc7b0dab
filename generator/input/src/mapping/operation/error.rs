//! Parses an operation's `error`, which recognises a failure in a successful response, and spells it as a jq expression.
//!
//! The expression gives the error's message, or `false`. For `error: fault`, it is
//! `[(.fault)? | select(…)] | if . == [] then false else map(tostring) | join("; ") end`.

use crate::mapping::keys;
use crate::mapping::read::Reader;
use crate::source::{Pointer, Position, Tree, property_path};

impl Reader<'_> {
    /// Checks `error: PATH` or `error: {field: PATH, …}`.
    pub(crate) fn error_in_success(&mut self, tree: &Tree, at: &Position) {
        use keys::ErrorKey as Key;
        if field(tree).is_none_or(str::is_empty) {
            let wanted = "a property such as `error`, or an object with `field`";
            return self.reject(at, tree, wanted);
        }
        if tree.as_str().is_some() {
            return;
        }
        for (key, value, place) in self.members::<Key>(tree, at) {
            let is_scalar = |one: &Tree| one.scalar_text().is_some();
            let scalars = value.elements();
            match key {
                Key::Field | Key::Message => drop(self.text(value, &place)),
                Key::Except if tree.get("values").is_some() => {
                    self.reject(
                        &place,
                        value,
                        "left out beside `values`; keep one of the two",
                    );
                }
                Key::Values | Key::Except
                    if !scalars.is_empty() && scalars.iter().all(is_scalar) => {}
                Key::Values | Key::Except => {
                    self.reject(&place, value, "a list of values, such as `[ok]`")
                }
            }
        }
    }
}

/// The path of the property that shows the error.
pub(crate) fn field(error: &Tree) -> Option<&str> {
    error.get("field").unwrap_or(error).as_str()
}

pub(crate) fn expression(error: &Tree) -> Option<String> {
    let is_one_of = |values: &Tree| {
        let tests = values.elements().iter();
        Vec::from_iter(tests.map(|one| format!(". == {}", one.to_json()))).join(" or ")
    };
    let is_error = match (error.get("values"), error.get("except")) {
        (Some(values), _) => is_one_of(values),
        (None, Some(except)) => format!(". == null or {} | not", is_one_of(except)),
        (None, None) => r#". and . != 0 and . != "" and . != [] and . != {}"#.to_owned(),
    };
    let found = format!("[{} | select({is_error})]", filter(field(error)?));
    let text = r#"map(tostring) | join("; ")"#;
    Some(match error.get("message").and_then(Tree::as_str) {
        Some(message) => {
            let message = filter(message);
            format!("if {found} == [] then false else [{message} | values] | {text} end")
        }
        None => format!("{found} | if . == [] then false else {text} end"),
    })
}

/// `(.results[].status)?` for `results.*.status`.
fn filter(path: &str) -> String {
    let pointer = Pointer::parse(&property_path::pointer(path));
    let steps = String::from_iter(pointer.segments().map(|step| match &*step {
        "*" => "[]".to_owned(),
        index if index.parse::<u32>().is_ok() => format!("[{index}]"),
        name if is_identifier(name) => format!(".{name}"),
        name => format!("[{}]", serde_json::Value::from(name)),
    }));
    format!("(.{})?", steps.strip_prefix('.').unwrap_or(&steps))
}

fn is_identifier(name: &str) -> bool {
    name.starts_with(|first: char| first.is_ascii_alphabetic())
        && name
            .chars()
            .all(|one| one.is_ascii_alphanumeric() || one == '_')
}
