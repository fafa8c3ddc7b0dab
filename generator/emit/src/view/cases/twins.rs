//! Derives the test of a write-only twin from that of its secret.
//!
//! ```text
//! create: {password: a}, update: {password: b}
//! create: {password_wo: a, password_wo_version: 1}, update: {password_wo: b, password_wo_version: 2}
//! ```

use serde_json::Value as Json;
use tfsdk_cases::{Case, Step, Values};
use tfsdk_conventions::twin;

/// `None` if `case` does not set the secret at `address`.
pub fn case(address: &str, case: &Case) -> Option<Case> {
    let create = with_twin(&case.create, address, 1);
    if create == case.create {
        return None;
    }
    let mut own = Case {
        create,
        update: with_twin(&case.update, address, 2),
        ..case.clone()
    };
    let unread = [top_level(address).to_owned(), twin::version_name(address)];
    own.not_imported.extend(unread);
    let reason = "no read notices a change of a write-only value";
    own.not_applicable.insert(Step::Drift, reason.to_owned());
    Some(own)
}

fn with_twin(values: &Values, address: &str, version: u8) -> Values {
    let mut values = values.clone();
    if let Some((name, rest)) = address.split_once('.') {
        if let Some(value) = values.get_mut(name) {
            use_twin_inside(value, rest, version);
        }
    } else if let Some(secret) = values.remove(address) {
        values.insert(twin::name(address), secret);
        values.insert(twin::version_name(address), version.into());
    }
    values
}

/// `value` is an object, or a list or a map of objects.
fn use_twin_inside(value: &mut Json, address: &str, version: u8) {
    let inside = |element: &mut Json| use_twin_inside(element, address, version);
    match value {
        Json::Object(members) if members.contains_key(top_level(address)) => {
            *members = with_twin(members, address, version);
        }
        Json::Object(entries) if entries.values().all(Json::is_object) => {
            entries.values_mut().for_each(inside);
        }
        Json::Array(elements) => elements.iter_mut().for_each(inside),
        _ => {}
    }
}

fn top_level(address: &str) -> &str {
    address.split('.').next().unwrap_or(address)
}
