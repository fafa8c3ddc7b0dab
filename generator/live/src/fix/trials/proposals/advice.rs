//! Turns the mapping line that a provider's diagnostic suggests into a fix.
//!
//! `{"attributes": {"motto": {"clear": "send_empty"}}}` becomes one entry with the keys `attributes`, `motto` and `clear`.

use crate::fix::derive::Fix;
use crate::outcome::{Cause, Failure, Step};
use serde_json::Value as Json;

/// Converts a diagnostic's suggested line to a fix, with one entry for each key of an attribute or an operation.
pub(super) fn fix_from_advice(entry: &Json, evidence: &str) -> Fix {
    fn add(keys: Vec<String>, value: &Json, fix: &mut Fix) {
        let is_section = match &keys[..] {
            [] => true,
            [section] | [section, _] if section == "attributes" => true,
            [step] => ["create", "read", "update", "delete"].contains(&step.as_str()),
            _ => false,
        };
        match value.as_object().filter(|_| is_section) {
            Some(all) => all.iter().for_each(|(key, one)| {
                add([&keys[..], std::slice::from_ref(key)].concat(), one, fix)
            }),
            None => fix.entries.push((keys, value.clone())),
        }
    }
    let mut fix = Fix {
        entries: Vec::new(),
        evidence: evidence.to_owned(),
    };
    add(Vec::new(), entry, &mut fix);
    fix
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
