//! Decides whether an output that has stayed in the test's updates would also stay in an object that is in use.
//!
//! A test object is empty. Its `utilization` is "0.0" and its `health` "ok" whatever its `capacity`, until it has children.
//! Nothing shows which objects or events the server counts, so the value itself must rule that out:
//!
//! | Value | Example | `stable` | `volatile: {with: …}` |
//! | --- | --- | --- | --- |
//! | Names something: an id, the object's name, a URL or a host | `VAN-105`, `eu.shop.example` | Written | Written |
//! | Has an amount | `0.0`, `0 of 10 used` | Suggested | Suggested |
//! | Any other | `ok` | Suggested | Written |

use crate::body;
use crate::table::outputs::{Effect, OutputUpdate};
use serde_json::Value as Json;
use std::net::IpAddr;

/// A word with letters and digits is taken for a generated id from this length on.
const SHORTEST_ID: usize = 12;
/// The lengths of MD5, SHA-1 and SHA-256 digests, which may be those of an empty content.
const DIGESTS: [usize; 3] = [32, 40, 64];
/// As in `0GiB`.
const LONGEST_UNIT: usize = 3;

#[derive(Debug, PartialEq)]
enum Content {
    Identifier,
    Amount,
    Text,
}

pub fn proves_stable(name: &str, updates: &[OutputUpdate], token: &str) -> bool {
    updates
        .iter()
        .all(|update| content(name, &update.value, &update.id, token) == Content::Identifier)
}

/// Whether the updates that have kept the output prove that their arguments do not affect it.
pub fn proves_sources(name: &str, updates: &[OutputUpdate], token: &str) -> bool {
    updates
        .iter()
        .filter(|update| update.effect == Effect::Kept)
        .all(|update| content(name, &update.value, &update.id, token) != Content::Amount)
}

/// `id` has the parts of the object's import ID, and `token` is in its name.
fn content(name: &str, value: &Json, id: &[Json], token: &str) -> Content {
    let text = body::text(value).unwrap_or_default();
    let is_named_id = name.ends_with("_id") && !["", "0", "-1"].contains(&text.as_str());
    if is_named_id || is_address(&text) || is_uuid(&text) {
        return Content::Identifier;
    }
    let mut rest = text.clone();
    let mut has_id = false;
    for part in id.iter().filter_map(body::text) {
        // A short id may be part of any number.
        if words(&text).any(|word| word == part)
            || (part.len() >= SHORTEST_ID && text.contains(&part))
        {
            rest = rest.replacen(&part, " ", 1);
            has_id = true;
        }
    }
    if words(&rest).any(is_amount) {
        Content::Amount
    } else if has_id || body::mentions(value, token) || words(&rest).any(is_generated) {
        Content::Identifier
    } else {
        Content::Text
    }
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|character: char| !character.is_ascii_alphanumeric())
}

/// A URL, a path, an IP address, a host or an email address.
fn is_address(text: &str) -> bool {
    if text.contains(char::is_whitespace) {
        return false;
    }
    let has_domain = text.rsplit_once('.').is_some_and(|(host, top)| {
        !host.is_empty() && top.len() > 1 && top.bytes().all(|byte| byte.is_ascii_lowercase())
    });
    let is_ip = text.parse::<IpAddr>().is_ok_and(|ip| !ip.is_unspecified());
    text.contains("://") || text.starts_with('/') || has_domain || is_ip
}

fn is_uuid(text: &str) -> bool {
    text.split('-').map(str::len).eq([8, 4, 4, 4, 12])
}

fn is_amount(word: &str) -> bool {
    let unit = word.trim_start_matches(|character: char| character.is_ascii_digit());
    unit.len() < word.len()
        && unit.len() <= LONGEST_UNIT
        && unit.bytes().all(|byte| byte.is_ascii_alphabetic())
}

fn is_generated(word: &str) -> bool {
    let digits = word.bytes().filter(u8::is_ascii_digit).count();
    let is_digest =
        DIGESTS.contains(&word.len()) && word.bytes().all(|byte| byte.is_ascii_hexdigit());
    word.len() >= SHORTEST_ID && digits > 1 && !is_digest
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn only_a_value_that_names_something_is_the_same_in_an_object_with_children() {
        let identifiers =
            "VAN-105;http://127.0.0.1/vans/105;eu.shop.example;10.0.0.7;Van tf-xqzaaa;k3Zp81Qw77aB";
        let amounts = "0;0.0;0%;0 of 10 used;0GiB;$0.00;00:00:00;105: 0 vans;tf-xqzaaa (0);0.0.0.0";
        let texts = "ok;empty;n/a;PT0S;t7;d41d8cd98f00b204e9800998ecf8427e";
        for (values, expected) in [
            (identifiers, Content::Identifier),
            (amounts, Content::Amount),
            (texts, Content::Text),
        ] {
            for value in values.split(';') {
                let found = content("label", &json!(value), &[json!(105)], "xqz");
                assert_eq!(found, expected, "{value}");
            }
        }
        assert_eq!(
            content("owner_id", &json!(7), &[], "xqz"),
            Content::Identifier
        );
        assert_eq!(content("free", &json!(7), &[], "xqz"), Content::Amount);
    }
}
