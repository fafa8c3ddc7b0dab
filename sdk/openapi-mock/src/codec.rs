//! URL encoding, forms and multipart bodies.

use crate::schema::Schema;
use base64::prelude::{BASE64_STANDARD, Engine as _};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};
use serde_json::{Value, json};
use tfsdk_conventions::collections::OrderBy;

const RESERVED: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'-')
    .remove(b'_')
    .remove(b'.')
    .remove(b'~');
const DEEPEST: usize = 32;

/// Percent-encodes a path segment or a query value.
pub fn encode(text: &str) -> String {
    utf8_percent_encode(text, RESERVED).to_string()
}

/// The inverse of [`encode`].
pub fn decode(text: &str) -> String {
    percent_decode_str(text).decode_utf8_lossy().into_owned()
}

/// The fields of a query or a URL-encoded form.
pub fn pairs(text: &str) -> Vec<(String, String)> {
    form_urlencoded::parse(text.as_bytes())
        .into_owned()
        .collect()
}

/// The fields of a multipart body. Parts that are not UTF-8 are returned in base 64.
pub fn multipart(body: &[u8], boundary: &str) -> Option<Vec<(String, String)>> {
    fn cut<'a>(bytes: &'a [u8], mark: &str) -> Option<(&'a [u8], &'a [u8])> {
        let start = bytes
            .windows(mark.len())
            .position(|window| window == mark.as_bytes())?;
        Some((&bytes[..start], &bytes[start + mark.len()..]))
    }
    let mut rest = cut(body, &format!("--{boundary}"))?.1;
    let mut fields = Vec::new();
    while !rest.starts_with(b"--") {
        let (part, after) = cut(rest, &format!("\r\n--{boundary}"))?;
        let (head, content) = cut(part, "\r\n\r\n")?;
        let name = str::from_utf8(head)
            .ok()?
            .split([';', '\r'])
            .find_map(|piece| piece.trim().strip_prefix("name="))?;
        let content =
            str::from_utf8(content).map_or_else(|_| BASE64_STANDARD.encode(content), str::to_owned);
        fields.push((decode(name.trim_matches('"')), content));
        rest = after;
    }
    Some(fields)
}

/// Nests fields by their brackets. Repeated names become arrays; indexes stay object keys.
pub fn nest(fields: &[(String, String)]) -> Value {
    let mut root = json!({});
    for (name, text) in fields {
        let mut slot = &mut root;
        for key in name
            .splitn(DEEPEST, '[')
            .map(|key| key.trim_end_matches(']'))
        {
            if !slot.is_object() {
                *slot = json!({});
            }
            let next = slot.as_object().map_or(0, serde_json::Map::len).to_string();
            slot = &mut slot[if key.is_empty() { &next } else { key }];
        }
        append(slot, text);
    }
    root
}

/// Like [`nest`], but a field stays whole if the schema has its name with the brackets.
pub(crate) fn form(schema: &Schema, fields: Vec<(String, String)>) -> Value {
    let (whole, others): (Vec<_>, Vec<_>) =
        (fields.into_iter()).partition(|(name, _)| name.contains('[') && schema.has(name));
    let mut body = nest(&others);
    for (name, text) in whole {
        append(&mut body[name], &text);
    }
    body
}

/// Names the members of objects with brackets, where `encodings` explode or join them.
pub(crate) fn with_brackets(
    schema: &Schema,
    encodings: &Value,
    fields: Vec<(String, String)>,
) -> Vec<(String, String)> {
    let all = encodings.as_object().into_iter().flatten();
    let exploded: Vec<&String> = all
        .filter(|(_, encoding)| encoding["explode"] == true)
        .map(|(name, _)| name)
        .collect();
    let mut named = Vec::new();
    for (name, text) in fields {
        let declared = exploded
            .iter()
            .find(|object| schema.property(object).has(&name));
        let owner = if schema.has(&name) {
            None
        } else {
            declared.or(exploded.first())
        };
        let separator = encodings[&name]["x-mock-separator"].as_str();
        match (owner, separator) {
            (Some(object), _) => named.push((format!("{object}[{name}]"), text)),
            (None, Some(separator)) if text.contains(separator) => {
                let pieces: Vec<&str> = text.split(separator).collect();
                let (pairs, _) = pieces.as_chunks::<2>();
                named.extend(
                    pairs
                        .iter()
                        .map(|&[key, value]| (format!("{name}[{key}]"), value.to_owned())),
                );
            }
            (None, _) => named.push((name, text)),
        }
    }
    named
}

pub(crate) fn append(slot: &mut Value, text: &str) {
    match slot {
        Value::Null => *slot = json!(text),
        Value::Array(all) => all.push(json!(text)),
        _ => *slot = json!([slot.take(), text]),
    }
}

/// A scalar as it is written in a URL.
pub(crate) fn text(value: &Value) -> Option<String> {
    match value {
        Value::String(text) => Some(text.clone()),
        Value::Number(_) | Value::Bool(_) => Some(value.to_string()),
        _ => None,
    }
}

/// Converts values that were sent as strings to the types of their schema.
pub(crate) fn typed(schema: &Schema, value: Value) -> Value {
    match value {
        Value::String(text) => {
            let textual =
                matches!(schema.kind(), "string" | "file" | "") && schema.values().is_empty();
            match serde_json::from_str::<Value>(&text) {
                Ok(parsed) if !textual && !parsed.is_string() && schema.admits(&parsed) => parsed,
                _ if text.is_empty() && schema.admits(&json!("")) => json!(""),
                _ if text.is_empty() && schema.kind() == "array" => json!([]),
                _ if text.is_empty() && schema.kind() == "object" => json!({}),
                _ if schema.kind() == "array" && schema.items().kind() != "array" => text
                    .split(',')
                    .map(|piece| typed(&schema.items(), json!(piece)))
                    .collect(),
                _ => json!(text),
            }
        }
        Value::Array(all) => all
            .into_iter()
            .map(|element| typed(&schema.items(), element))
            .collect(),
        Value::Object(object)
            if schema.items().exists() && object.keys().all(|key| key.parse::<usize>().is_ok()) =>
        {
            let mut all: Vec<_> = object.into_iter().collect();
            all.order_by_key(|(index, _)| index.parse::<usize>().ok());
            typed(
                schema,
                all.into_iter().map(|(_, element)| element).collect(),
            )
        }
        Value::Object(object) => object
            .into_iter()
            .map(|(name, member)| (name.clone(), typed(&schema.member(&name), member)))
            .collect(),
        other => other,
    }
}

/// The length of a duration in whole hours, minutes and seconds: `PT1H30M` or `1h30m`.
pub fn seconds(text: &str) -> Option<u64> {
    let text = text.strip_prefix("PT").unwrap_or(text).to_lowercase();
    let parts = text.split_inclusive(char::is_alphabetic).map(|part| {
        [('h', 3600), ('m', 60), ('s', 1)]
            .into_iter()
            .find_map(|(unit, length)| {
                part.strip_suffix(unit)?
                    .parse::<u64>()
                    .ok()?
                    .checked_mul(length)
            })
    });
    parts.reduce(|sum, part| sum?.checked_add(part?))?
}
