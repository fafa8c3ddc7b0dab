//! Describes how the types of one resource differ from their clean form, in what Terraform or the API would notice.

use crate::lower::attribute::presence;
use crate::model::{Attribute, AttributeMap, Fact, Kind, Presence, Provider};
use std::mem::discriminant;

/// The differences of the resource, or else those of its data sources.
pub fn of(clean: &Provider, actual: &Provider) -> Vec<String> {
    let mut found = Vec::new();
    for (clean, actual) in clean.resources.values().zip(actual.resources.values()) {
        compare(&clean.attributes, &actual.attributes, "", &mut found);
        if clean.import != actual.import {
            found.push("the import ID changes".to_owned());
        }
        if found.is_empty() && clean.operations != actual.operations {
            found.push("its requests change".to_owned());
        }
    }
    if !found.is_empty() {
        return found;
    }
    for (name, clean) in &clean.data_sources {
        let prefix = format!("data.{name}.");
        match actual.data_sources.get(name) {
            Some(actual) => compare(&clean.attributes, &actual.attributes, &prefix, &mut found),
            None => found.push(format!("the data source `{name}` is removed")),
        }
    }
    found
}

fn compare(clean: &AttributeMap, actual: &AttributeMap, prefix: &str, found: &mut Vec<String>) {
    for name in actual.keys().filter(|name| !clean.contains_key(*name)) {
        found.push(format!("`{prefix}{name}` is added"));
    }
    for (name, clean) in clean {
        let Some(actual) = actual.get(name) else {
            found.push(format!("`{prefix}{name}` is removed"));
            continue;
        };
        if let Some(change) = change(clean, actual) {
            found.push(format!("`{prefix}{name}` {change}"));
        } else if let (Some(clean), Some(actual)) = (clean.kind.object(), actual.kind.object()) {
            compare(clean, actual, &format!("{prefix}{name}."), found);
        }
    }
}

/// The gravest difference, apart from those of members.
fn change(clean: &Attribute, actual: &Attribute) -> Option<&'static str> {
    let is_argument = clean.presence != Presence::Computed;
    let is_sent_back = |attribute: &Attribute| attribute.is(Fact::SentBack);
    if clean.presence != actual.presence {
        Some(match actual.presence {
            Presence::Computed => "is no longer an argument",
            Presence::Constant => "becomes a constant",
            _ if !is_argument => "becomes an argument",
            Presence::Required => "becomes required",
            Presence::Optional => "becomes optional",
            Presence::OptionalComputed => "becomes optional and computed",
        })
    } else if !is_same_type(&clean.kind, &actual.kind) {
        Some("gets another type")
    } else if clean.returned != actual.returned || clean.is_readable() && clean.wire != actual.wire
    {
        Some("is read differently")
    } else if clean.sensitive != actual.sensitive {
        Some("changes its sensitivity")
    } else if presence::may_be_computed(clean.presence) && clean.plan != actual.plan {
        Some("is planned differently in updates")
    } else if is_sent_back(clean) != is_sent_back(actual) {
        Some("is sent differently")
    } else if is_argument {
        change_of_argument(clean, actual)
    } else {
        None
    }
}

fn change_of_argument(clean: &Attribute, actual: &Attribute) -> Option<&'static str> {
    if clean.sent != actual.sent || clean.request_path() != actual.request_path() {
        Some("is sent differently")
    } else if clean.replaces != actual.replaces {
        Some("changes whether it forces replacement")
    } else if (&clean.default, &clean.reset, clean.clear)
        != (&actual.default, &actual.reset, actual.clear)
    {
        Some("has another value while it is not configured")
    } else if clean.equality != actual.equality {
        Some("is compared differently")
    } else if clean.validators != actual.validators {
        Some("is validated differently")
    } else {
        None
    }
}

fn is_same_type(clean: &Kind, actual: &Kind) -> bool {
    match (clean.object(), actual.object()) {
        (Some(_), Some(_)) => discriminant(clean) == discriminant(actual),
        _ => clean == actual,
    }
}
