//! Decides whether an output that has stayed in the test's updates would also stay in an object that is in use.
//!
//! A test object is empty. Its `utilization` is "0.0" and its `health` "ok" whatever its `capacity`, until it has children.
//! Nothing shows which objects or events the server counts, so `stable` and `volatile: {with: …}` are written only for a
//! value that names something:
//!
//! | Value | Example | The line is |
//! | --- | --- | --- |
//! | A URL, a host or an id | `eu.shop.example`, `k3Zp81Qw77aB` | Written |
//! | Has the object's id or name, and no amount | `VAN-105` | Written |
//! | Any other | `0.0`, `north: 0 of 10 used`, `ok` | Suggested |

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

/// Whether the updates that have kept the output `name` prove that their arguments do not affect it.
pub fn is_proven(name: &str, updates: &[OutputUpdate], token: &str) -> bool {
    updates
        .iter()
        .filter(|update| update.effect == Effect::Kept)
        .all(|update| is_identifier(name, &update.value, &update.id, token))
}

/// `id` has the parts of the object's import ID, and `token` is in its name.
fn is_identifier(name: &str, value: &Json, id: &[Json], token: &str) -> bool {
    let text = body::text(value).unwrap_or_default();
    let is_named_id = name.ends_with("_id") && !["", "0", "-1"].contains(&text.as_str());
    if is_named_id || is_address(&text) || is_uuid(&text) {
        return true;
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
    let names_something = has_id || body::mentions(value, token) || words(&rest).any(is_generated);
    names_something && !words(&rest).any(is_amount)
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
        for (values, expected) in [(identifiers, true), (amounts, false), (texts, false)] {
            for value in values.split(';') {
                let found = is_identifier("label", &json!(value), &[json!(105)], "xqz");
                assert_eq!(found, expected, "{value}");
            }
        }
        assert!(is_identifier("owner_id", &json!(7), &[], "xqz"));
        assert!(!is_identifier("free", &json!(7), &[], "xqz"));
    }
}
