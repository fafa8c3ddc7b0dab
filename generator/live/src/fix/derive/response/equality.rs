//! Proposes a fix for a value that comes back in its place, but not as it was sent, so that plans would show a change.
//!
//! | Sent | Returned | Fix |
//! | --- | --- | --- |
//! | `["b", "a"]` | `["a", "b"]` | `order: ignore` |
//! | A secret | Another hash after each write | `read: never` |
//! | `xqza` | `***` | `sensitive: true` |
//! | `{"a": 1}` for a JSON argument | A string | `type: string` |
//! | `{"a": 1}` | `{"a": 1, "b": 2}` | `equal: subset` |
//! | `Xqza` | `xqza` | `equal: case_insensitive` |
//! | `xqza` | Another unrelated value in each object | `computed: true` |

use crate::body::{self, covers};
use crate::fix::derive::evidence::{Sighting, has_wire_form, sightings};
use crate::fix::derive::{Facts, Fix, Need};
use crate::plan::is_stated;
use crate::table::Write;
use crate::table::trace::select;
use gen_model::model::{Attribute, Equality, Kind, Presence};
use serde_json::Value as Json;

pub fn needs(facts: &Facts) -> Vec<Need> {
    let sighted = sightings(facts);
    sighted
        .iter()
        .filter_map(|seen| fix(facts, seen))
        .map(Need::from)
        .collect()
}

fn fix(facts: &Facts, seen: &Sighting) -> Option<Fix> {
    let (attribute, stored) = (seen.attribute, seen.stored());
    let differs = stored != *seen.value && !stored.is_null();
    // `wire_forms` handles a value that always comes back as another constant, such as `1` for `true`.
    if !differs || !attribute.is_readable() || has_wire_form(facts, &seen.path) {
        return None;
    }
    match attribute.kind {
        Kind::List(_) if is_compared_exactly(attribute) && is_shuffled(seen.value, &stored) => {
            Some(seen.fix(
                "order",
                "ignore",
                "the server returns the elements in another order",
            ))
        }
        Kind::String if is_salted(facts, seen) => Some(seen.fix(
            "read",
            "never",
            "reads have another value, which changes although this one does not",
        )),
        _ if is_masked(&stored) && !attribute.sensitive => {
            Some(seen.fix("sensitive", true, "responses mask the value"))
        }
        Kind::Json if !is_stated(attribute, &["equal"]) => for_json(seen, &stored),
        Kind::String if is_compared_exactly(attribute) => for_string(facts, seen, &stored),
        _ => None,
    }
}

fn is_compared_exactly(attribute: &Attribute) -> bool {
    attribute.equality == Equality::Exact && !is_stated(attribute, &["equal", "order"])
}

/// A JSON argument is configured as text, as with `jsonencode`.
fn for_json(seen: &Sighting, stored: &Json) -> Option<Fix> {
    let (sent, equality) = (seen.value.as_str()?, &seen.attribute.equality);
    match stored {
        // A string is expected only if one was sent, or if the model lets responses encode the document as one.
        Json::String(_) if !sent.starts_with('"') && *equality != Equality::JsonText => {
            Some(seen.fix(
                "type",
                "string",
                "a read has a string for the JSON value that was sent",
            ))
        }
        Json::Object(object) if *equality != Equality::Subset && has_more_members(object, sent) => {
            Some(subset(seen))
        }
        _ => None,
    }
}

fn for_string(facts: &Facts, seen: &Sighting, stored: &Json) -> Option<Fix> {
    let sent = seen.value.as_str()?;
    // A string may hold a JSON object too.
    if let Some(text) = stored.as_str()
        && serde_json::from_str(text).is_ok_and(|object| has_more_members(&object, sent))
    {
        return Some(subset(seen));
    }
    // A secret that differs is probably hashed or masked, and not respelled or assigned.
    if seen.attribute.sensitive {
        return None;
    }
    match equality(sent, stored) {
        Some(equal) => Some(seen.fix(
            "equal",
            equal,
            "the server returns the value in another spelling",
        )),
        None => server_assigned(facts, seen, stored),
    }
}

fn subset(seen: &Sighting) -> Fix {
    seen.fix("equal", "subset", "the server adds keys of its own")
}

/// Proposes `computed` for a required argument that the server replaces with its own value in each new object.
fn server_assigned(facts: &Facts, seen: &Sighting, stored: &Json) -> Option<Fix> {
    // The `twin` is the read of a second object that was created like the first.
    let in_second_object = select(facts.table.twin.as_ref()?, seen.trace.keys()?);
    // The run's token is part of each unique test value, so a stored value without it is not made from the sent one.
    let is_replaced =
        facts.has_token(seen.value) && !facts.has_token(stored) && in_second_object != *stored;
    // The test makes up the value of a required argument, unless the user's overrides file has one.
    let is_made_up =
        seen.attribute.presence == Presence::Required && !facts.test_plan.is_overridden(&seen.path);
    // The second object repeats only the first create, so only that can be compared with it.
    let is_from_first_create = Some(seen.read) == facts.table.first_read();
    if !is_replaced || !is_made_up || !is_from_first_create {
        return None;
    }
    Some(seen.fix(
        "computed",
        true,
        "the server replaces the value with its own",
    ))
}

/// Whether a secret comes back as another text after updates of other arguments, or in each object.
fn is_salted(facts: &Facts, seen: &Sighting) -> bool {
    let Some(keys) = seen.trace.keys() else {
        return false;
    };
    let is_hashed = seen.attribute.sensitive && !covers(&seen.stored(), seen.value);
    if !is_hashed || is_stated(seen.attribute, &["read"]) {
        return false;
    }
    let others = facts
        .table
        .arguments
        .iter()
        .filter(|(path, _)| **path != seen.path);
    let around_updates = others.flat_map(|(_, other)| other.updates().filter_map(Write::reads));
    around_updates
        .chain(facts.table.twin_reads())
        .any(|(first, second)| {
            let (first, second) = (select(first, keys), select(second, keys));
            first != second && !body::is_empty(&first) && !body::is_empty(&second)
        })
}

/// Whether `stored` has all members of the JSON text `sent`, and further ones.
fn has_more_members(stored: &serde_json::Map<String, Json>, sent: &str) -> bool {
    let Ok(Json::Object(sent)) = serde_json::from_str(sent) else {
        return false;
    };
    let is_added = |(key, value): (&String, &Json)| !sent.contains_key(key) && !value.is_null();
    sent.iter()
        .all(|(key, value)| stored.get(key) == Some(value))
        && stored.iter().any(is_added)
}

fn is_shuffled(sent: &Json, stored: &Json) -> bool {
    let (Json::Array(sent), Json::Array(stored)) = (sent, stored) else {
        return false;
    };
    let in_stored_order = stored.iter().filter(|element| sent.contains(element));
    sent.iter().all(|element| stored.contains(element)) && !in_stored_order.eq(sent)
}

fn is_masked(value: &Json) -> bool {
    body::texts(value)
        .iter()
        .any(|text| text.contains("***") || text.to_lowercase().contains("redacted"))
}

/// The value of the mapping's `equal` under which `sent` and `stored` are the same. For a timestamp or a duration it is
/// a guess, which the trial then checks.
fn equality(sent: &str, stored: &Json) -> Option<&'static str> {
    let stored = &body::text(stored)?;
    if stored == sent {
        return None;
    }
    let is_timestamp = sent.contains('T') && sent.contains(':');
    let has_same_date = stored.get(..10) == sent.get(..10);
    if stored.eq_ignore_ascii_case(sent) {
        Some("case_insensitive")
    } else if stored
        .trim_end_matches('.')
        .eq_ignore_ascii_case(sent.trim_end_matches('.'))
    {
        Some("dns_name")
    } else if parsed_alike::<Json>(sent, stored)
        .is_some_and(|json| json.is_object() || json.is_array())
    {
        Some("json")
    } else if sent.contains("://") && stored.trim_end_matches('/') == sent.trim_end_matches('/') {
        Some("url")
    } else if is_timestamp && has_same_date {
        Some("timestamp")
    } else if parsed_alike::<std::net::IpAddr>(sent, stored).is_some() {
        Some("ip")
    } else if parsed_alike::<f64>(sent, stored).is_some() {
        Some("decimal")
    } else if is_duration(sent) {
        Some("duration")
    } else {
        None
    }
}

/// The value that both texts spell.
fn parsed_alike<T: std::str::FromStr + PartialEq>(sent: &str, stored: &str) -> Option<T> {
    let value = sent.parse::<T>().ok()?;
    (value == stored.parse::<T>().ok()?).then_some(value)
}

/// As `90s` or `PT90S`.
fn is_duration(text: &str) -> bool {
    let has_unit =
        text.starts_with(|c: char| c.is_ascii_digit()) && text.ends_with(['s', 'm', 'h']);
    has_unit || text.starts_with("PT")
}
