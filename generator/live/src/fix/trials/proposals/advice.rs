//! Turns the mapping line that a provider's diagnostic suggests into a fix.
//!
//! `{"attributes": {"motto": {"clear": "send_empty"}}}` becomes one entry with the keys `attributes`, `motto` and `clear`.

use crate::fix::derive::Fix;
use crate::outcome::{Cause, Failure, Step};
use serde_json::Value as Json;

/// Converts a diagnostic's suggested line to a fix, with one entry for each key of an attribute or an operation.
pub(super) fn fix_from_advice(entry: &Json, evidence: &str) -> Fix {
    let mut fix = Fix {
        entries: Vec::new(),
        evidence: evidence.to_owned(),
    };
    add_entries(&mut fix, Vec::new(), entry);
    fix
}

fn add_entries(fix: &mut Fix, keys: Vec<String>, value: &Json) {
    match value.as_object() {
        Some(members) if is_section(&keys) => {
            for (key, member) in members {
                let mut member_keys = keys.clone();
                member_keys.push(key.clone());
                add_entries(fix, member_keys, member);
            }
        }
        _ => fix.entries.push((keys, value.clone())),
    }
}

/// Whether the object at `keys` groups settings, as `attributes.motto` and `update` do. Any other object, such as a
/// `default`, is the value of one setting.
fn is_section(keys: &[String]) -> bool {
    match keys {
        [] => true,
        [section] | [section, _] if section == "attributes" => true,
        [operation] => ["create", "read", "update", "delete"].contains(&operation.as_str()),
        _ => false,
    }
}

/// What the requests of a failed check have shown, as the evidence for a line that the provider suggests.
pub(super) fn observation(step: Step, failure: &Failure) -> String {
    if let Some(rejection) = failure.rejection() {
        return format!("a write of the {step} check returned {}", rejection.status);
    }
    match (failure.cause, failure.exchange()) {
        (Cause::NotRemoved, _) => "a read still had the removed value".to_owned(),
        (Cause::NotDestroyed, _) => "a read still had the deleted object".to_owned(),
        (_, Some(exchange)) if !exchange.is_success() => {
            format!("a request of the {step} check returned {}", exchange.status)
        }
        (cause, _) if cause.is_about_value() && !failure.attribute.is_empty() => {
            format!(
                "a read did not have `{}` as it was planned",
                failure.attribute
            )
        }
        (cause, _) => format!("the {step} check failed ({cause})"),
    }
}
