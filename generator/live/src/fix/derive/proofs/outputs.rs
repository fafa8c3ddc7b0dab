//! Decides whether an output that has stayed in the test's updates would also stay in an object that is in use.
//!
//! A test object is empty. Its `utilization` is "0.0" and its `health` "ok" whatever its `capacity`, until it has children.
//! A child may also change an id, as a snapshot does a disk's `head`. So `stable` and `volatile: {with: …}` are never
//! written for a value that the create of a child has changed, and otherwise by this table:
//!
//! | Value | Example | The line is |
//! | --- | --- | --- |
//! | Is made of the object's own id or name, and fixed words | `VAN-105`, `https://shop.example/vans/105` | Written |
//! | Any other URL, host or id | `eu.shop.example`, `k3Zp81Qw77aB` | Written if the object has had each kind of child, or can have none |
//! | Any other. One child need not change a state or a rounded amount | `0.0`, `north: 0 of 10 used`, `ok` | Suggested |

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

/// What the test knows of the effect of children on one output.
#[derive(Clone, Copy, PartialEq)]
pub enum Children {
    ChangeIt,
    /// The object may have a kind of child that it has not had in this run.
    Unknown,
    LeaveIt,
}

/// What a value stands for.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Meaning {
    OwnName,
    Identifier,
    Other,
}

/// Whether the updates that have kept the output `name` prove that their arguments do not affect it.
pub fn is_proven(name: &str, updates: &[OutputUpdate], children: Children, token: &str) -> bool {
    let mut kept = updates
        .iter()
        .filter(|update| update.effect == Effect::Kept);
    kept.all(
        |update| match meaning(name, &update.value, &update.id, token) {
            Meaning::OwnName => children != Children::ChangeIt,
            Meaning::Identifier => children == Children::LeaveIt,
            Meaning::Other => false,
        },
    )
}

/// `id` has the parts of the object's import ID, and `token` is in its name.
fn meaning(name: &str, value: &Json, id: &[Json], token: &str) -> Meaning {
    let text = body::text(value).unwrap_or_default();
    let mut rest = without_origin(&text).to_owned();
    let mut is_own = body::mentions(value, token);
    for part in id.iter().filter_map(body::text) {
        // A short id may be part of any number.
        if words(&rest).any(|word| word == part)
            || (part.len() >= SHORTEST_ID && rest.contains(&part))
        {
            rest = rest.replacen(&part, " ", 1);
            is_own = true;
        }
    }
    let has_amount = words(&rest).any(is_amount);
    let has_generated = words(&rest).any(|word| is_generated(word) && !word.contains(token));
    let has_digest = words(&rest).any(is_digest);
    // A number in `owner_id` may be the object's own by chance.
    let is_named_id = name.ends_with("_id") && !["", "0", "-1"].contains(&text.as_str());
    if is_own && !(is_named_id || has_amount || has_generated || has_digest) {
        Meaning::OwnName
    } else if is_named_id || is_address(&text) || is_uuid(&text) || (has_generated && !has_amount) {
        Meaning::Identifier
    } else {
        Meaning::Other
    }
}

/// `vans/7` for `http://10.0.0.1:80/vans/7`.
fn without_origin(text: &str) -> &str {
    let path = text
        .split_once("://")
        .and_then(|(_, rest)| rest.split_once('/'));
    path.map_or(text, |(_, path)| path)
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
    word.len() >= SHORTEST_ID && digits > 1 && !is_digest(word)
}

fn is_digest(word: &str) -> bool {
    DIGESTS.contains(&word.len()) && word.bytes().all(|byte| byte.is_ascii_hexdigit())
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn only_the_objects_own_name_is_the_same_whatever_children_it_has() {
        let own = "VAN-105;http://127.0.0.1/vans/105;Van tf-xqzaaa";
        let identifiers =
            "eu.shop.example;10.0.0.7;k3Zp81Qw77aB;/vans/105/revisions/1;/vans/105/k3Zp81Qw77aB";
        let amounts = "0;0.0;0%;0 of 10 used;0GiB;$0.00;00:00:00;105: 0 vans;tf-xqzaaa (0);0.0.0.0";
        let texts = "ok;empty;n/a;PT0S;t7;d41d8cd98f00b204e9800998ecf8427e";
        for (values, expected) in [
            (own, Meaning::OwnName),
            (identifiers, Meaning::Identifier),
            (amounts, Meaning::Other),
            (texts, Meaning::Other),
        ] {
            for value in values.split(';') {
                let found = meaning("label", &json!(value), &[json!(105)], "xqz");
                assert_eq!(found, expected, "{value}");
            }
        }
        assert_eq!(
            meaning("owner_id", &json!(7), &[json!(7)], "xqz"),
            Meaning::Identifier
        );
        assert_eq!(meaning("free", &json!(7), &[], "xqz"), Meaning::Other);
    }
}
