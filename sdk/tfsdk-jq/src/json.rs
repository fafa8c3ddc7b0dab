//! Converts between values and JSON text. Numbers keep all their digits, and objects their order.

use crate::value::{Collection, DEEPEST, Members, Val};
use crate::{budget, number};
use indexmap::IndexMap;
use serde_json::value::RawValue;

pub(crate) fn parse(text: &str) -> Option<Val> {
    value(serde_json::from_str(text).ok()?, 0, false)
}

/// Also marks the collections as the run's input.
pub(crate) fn parse_input(text: &str) -> Option<Val> {
    value(serde_json::from_str(text).ok()?, 0, true)
}

fn value(raw: &RawValue, depth: usize, is_input: bool) -> Option<Val> {
    let text = raw.get();
    Some(match text.as_bytes().first().filter(|_| depth < DEEPEST)? {
        b'n' => Val::Null,
        b't' => Val::Bool(true),
        b'f' => Val::Bool(false),
        b'"' => serde_json::from_str::<String>(text).ok()?.into(),
        b'[' => {
            let mut array = Collection::<Vec<Val>>::default();
            array.is_input = is_input;
            for element in serde_json::from_str::<Vec<&RawValue>>(text).ok()? {
                array.push(value(element, depth + 1, is_input)?);
            }
            array.into()
        }
        b'{' => {
            let mut object = Collection::<Members>::default();
            object.is_input = is_input;
            for (key, member) in serde_json::from_str::<IndexMap<String, &RawValue>>(text).ok()? {
                object.insert(key.into(), value(member, depth + 1, is_input)?);
            }
            object.into()
        }
        _ => Val::number(number::parse(text)?),
    })
}

pub(crate) fn text(value: &Val) -> String {
    let mut text = String::new();
    write(value, &mut text);
    text
}

pub(crate) fn quoted(text: &str) -> String {
    serde_json::Value::from(text).to_string()
}

fn write(value: &Val, out: &mut String) {
    budget::spend(1);
    match value {
        Val::Null => out.push_str("null"),
        Val::Bool(value) => out.push_str(if *value { "true" } else { "false" }),
        Val::Number(value) => out.push_str(&number::text(value)),
        Val::String(text) => write_string(text, out),
        Val::Array(array) => {
            out.push('[');
            for (index, element) in array.items.iter().enumerate() {
                out.extend((index > 0).then_some(','));
                write(element, out);
            }
            out.push(']');
        }
        Val::Object(object) => {
            out.push('{');
            for (index, (key, member)) in object.items.iter().enumerate() {
                out.extend((index > 0).then_some(','));
                write_string(key, out);
                out.push(':');
                write(member, out);
            }
            out.push('}');
        }
    }
}

fn write_string(text: &str, out: &mut String) {
    let quoted = quoted(text);
    budget::spend_on_text(quoted.len());
    out.push_str(&quoted);
}
