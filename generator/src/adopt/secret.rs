//! Recognises secrets that no schema marks: in maps, dynamic values and text.

use super::expression::decoded;
use crate::lower::is_secret_key;
use tfsdk_testing::Value;

/// Whether the entry `key` of a free-form `object` is a secret.
pub fn is_entry(object: &Value, key: &str) -> bool {
    is_named(key, object.member(key)) || is_labelled(object, key)
}

/// Whether `key` is the value of a pair such as `{name = "DB_PASSWORD", value = "…"}`.
pub fn is_labelled(object: &Value, key: &str) -> bool {
    let names = |label| matches!(object.member(label), Value::String(name) if is_named(name, object.member(key)));
    key.eq_ignore_ascii_case("value") && ["name", "key", "Name", "Key"].into_iter().any(names)
}

fn is_named(key: &str, value: &Value) -> bool {
    match value {
        Value::Null | Value::Unknown(_) | Value::Bool(_) => false,
        Value::String(text) => !text.is_empty() && is_secret_key(key),
        // `max_tokens` is a count; `pin` and `pass` are not.
        Value::Number(_) => is_secret_key(key) && (!key.ends_with('s') || key.ends_with("ss")),
        Value::List(all) | Value::Set(all) => all.iter().any(|one| is_named(key, one)),
        Value::Map(all) | Value::Object(all) => all.values().any(|one| is_named(key, one)),
        Value::Dynamic(inner) => is_named(key, &inner.1),
    }
}

/// Whether there is a secret anywhere in a free-form value.
pub fn is_inside(value: &Value) -> bool {
    match value {
        Value::String(text) => match decoded(text) {
            Some(json) => is_inside(&json),
            None => text.contains("PRIVATE KEY-----") || has_login(text) || has_setting(text),
        },
        Value::List(all) | Value::Set(all) => all.iter().any(is_inside),
        Value::Map(all) | Value::Object(all) => all
            .iter()
            .any(|(key, one)| is_entry(value, key) || is_inside(one)),
        Value::Dynamic(inner) => is_inside(&inner.1),
        _ => false,
    }
}

/// `scheme://user:password@host`
fn has_login(text: &str) -> bool {
    let authorities = text
        .split("://")
        .skip(1)
        .filter_map(|rest| rest.split(['/', '?', ' ', '\n']).next());
    authorities
        .filter_map(|one| one.rsplit_once('@'))
        .any(|(login, _)| login.contains(':'))
}

/// `password=…` or `password: …`, as in queries, connection strings, headers and configuration files.
fn has_setting(text: &str) -> bool {
    let is_secret = |(key, value): (&str, &str)| {
        !value.trim().is_empty() && !key.trim().contains(' ') && is_secret_key(key.trim())
    };
    let words = text
        .split(['?', '&', ';', ',', ' ', '\n'])
        .map(|word| word.split_once('='));
    let lines = text
        .lines()
        .flat_map(|line| [line.split_once(": "), line.split_once(" = ")]);
    words.chain(lines).flatten().any(is_secret)
}
