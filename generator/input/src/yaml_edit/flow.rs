//! Writes values in YAML's flow style, as in `{call: GET /pets, unwrap: data}`.

use super::block::WIDTH;
use crate::source::{Tree, quote};
use serde_json::Value as Json;
use tfsdk_conventions::collections::OrderBy;
use tfsdk_conventions::suggestion::Value;

/// Keys that identify their object, and so come first in it.
const LEADING: [&str; 7] = ["match", "target", "call", "url", "list", "status", "field"];

/// On one line.
pub fn flow(value: &Tree) -> String {
    match value {
        Tree::String(text) => quote::flow(text),
        Tree::Array(all) => format!("[{}]", Vec::from_iter(all.iter().map(flow)).join(", ")),
        Tree::Object(all) => {
            let entries = all.iter().map(|(key, one)| head(Some(key)) + &flow(one));
            format!("{{{}}}", Vec::from_iter(entries).join(", "))
        }
        other => other.to_json(),
    }
}

/// `key: ` before a member, and nothing before an element.
pub(super) fn head(key: Option<&str>) -> String {
    key.map_or_else(String::new, |key| format!("{}: ", quote::flow(key)))
}

/// A member or an element for a line that is indented by `indent`, on further lines if it is too long for that.
pub(super) fn wrapped(key: Option<&str>, value: &Tree, indent: usize) -> String {
    let line = head(key) + &flow(value);
    let (open, close) = match value {
        _ if indent + line.len() < WIDTH => return line,
        Tree::Array(_) => ('[', ']'),
        Tree::Object(_) => ('{', '}'),
        _ => return line,
    };
    let (margin, inner) = (" ".repeat(indent), indent + 2);
    let lines =
        children(value).map(|(key, one)| format!("{margin}  {},\n", wrapped(key, one, inner)));
    format!(
        "{}{open}\n{}{margin}{close}",
        head(key),
        String::from_iter(lines)
    )
}

/// The members with their keys, or the elements.
pub(super) fn children(value: &Tree) -> impl Iterator<Item = (Option<&str>, &Tree)> {
    let members = value.members().iter().map(|(key, one)| (Some(&**key), one));
    members.chain(value.elements().iter().map(|one| (None, one)))
}

/// Converts a value that has no order of its own.
pub fn ordered(value: &Json) -> Tree {
    match value {
        Json::Null => Tree::Null,
        Json::Bool(flag) => Tree::Boolean(*flag),
        // As the reader spells it.
        Json::Number(number) => match number.as_f64().filter(|_| number.is_f64()) {
            Some(fraction) => Tree::Number(fraction.to_string().into()),
            None => Tree::Number(number.to_string().into()),
        },
        Json::String(text) => Tree::String(text.as_str().into()),
        Json::Array(all) => Tree::Array(all.iter().map(ordered).collect()),
        Json::Object(all) => {
            let mut members = Vec::from_iter(all);
            members.order_by_key(|(key, _)| !LEADING.contains(&key.as_str()));
            let members = members.into_iter();
            Tree::Object(
                members
                    .map(|(key, one)| (key.as_str().into(), ordered(one)))
                    .collect(),
            )
        }
    }
}

/// Converts a value for a suggestion in a message.
pub fn suggested(value: &Tree) -> Value {
    match value {
        Tree::Null => Value::Null,
        Tree::Boolean(flag) => (*flag).into(),
        Tree::Number(digits) => Value::Number(digits.to_string()),
        Tree::String(text) => (&**text).into(),
        Tree::Array(all) => Value::list(all.iter().map(suggested)),
        Tree::Object(all) => Value::object(all.iter().map(|(key, one)| (&**key, suggested(one)))),
    }
}
