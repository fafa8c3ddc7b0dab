//! Masks sensitive and write-only values before the protocol data dump writes a value.

use super::rebuild;
use crate::Value;
use crate::schema::Block;
use crate::schema::members::{Member, Members};
use std::collections::BTreeMap;
use tfsdk_conventions::collections::IntoMap;

const MASK: &str = "***";

/// Replaces sensitive and write-only strings with `***`, and other such values with null. Then passes all strings
/// through `text`.
pub(crate) fn redacted(block: &Block, value: Value, text: &dyn Fn(&str) -> String) -> Value {
    let value = rebuild::members(
        Members::Block(block),
        value,
        &|member, value| match member {
            Member::Attribute(attribute) if attribute.sensitive || attribute.write_only => {
                hide(value)
            }
            _ => value,
        },
    );
    map_strings(value, text)
}

fn hide(value: Value) -> Value {
    match value {
        Value::String(_) => Value::from(MASK),
        Value::Unknown(_) => Value::unknown(),
        _ => Value::Null,
    }
}

/// Passes every string and map key in the value through `text`.
pub(crate) fn map_strings(value: Value, text: &dyn Fn(&str) -> String) -> Value {
    let changed = |entries: BTreeMap<String, Value>| {
        let entries = entries.into_iter();
        entries.map(|(key, value)| (key, map_strings(value, text)))
    };
    match value {
        Value::String(old) => Value::from(text(&old)),
        Value::List(elements) => Value::list(elements.into_iter().map(|e| map_strings(e, text))),
        Value::Set(elements) => Value::set(elements.into_iter().map(|e| map_strings(e, text))),
        Value::Map(entries) => Value::map(changed(entries).map(|(key, e)| (text(&key), e))),
        Value::Object(members) => Value::Object(changed(members).into_map()),
        Value::Dynamic(typed) => {
            let (own_type, inner) = *typed;
            Value::Dynamic(Box::new((own_type, map_strings(inner, text))))
        }
        other => other,
    }
}
