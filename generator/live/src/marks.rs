//! Derives UUIDs, IP addresses and numbers from a *marker*, the unique text by which the live test recognises one of
//! its objects, for formats that cannot hold letters. The marker and each such value are *marks*.

use crate::body::{self, members};
use serde_json::Value as Json;
use std::net::Ipv6Addr;

/// FNV-1a, which is stable, so that a later version recognises the objects in a journal.
fn hash(text: &str) -> u64 {
    let hash = text.bytes().fold(0xcbf2_9ce4_8422_2325, |hash, byte| {
        (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3)
    });
    (hash ^ hash >> 32).wrapping_mul(0x9e37_79b9_7f4a_7c15)
}

/// A hash to store in place of a value that may be a secret.
pub fn digest(value: &Json) -> String {
    let text = body::text(value).unwrap_or_else(|| value.to_string());
    format!("{:016x}", hash(&text))
}

/// A number below `limit` that differs between objects, and between the attributes of one.
pub fn number(marker: &str, attribute: &str, limit: u64) -> u64 {
    (hash(&format!("{marker} {attribute}")) >> 8) % limit
}

fn uuid_start(marker: &str) -> String {
    let digits = format!("{:016x}", hash(marker));
    format!("{}-{}-4{}-a", &digits[..8], &digits[8..12], &digits[12..15])
}

pub fn uuid(marker: &str, attribute: &str) -> String {
    let digits = format!("{:016x}", hash(attribute));
    format!("{}{}-{}", uuid_start(marker), &digits[..3], &digits[3..15])
}

/// A private /24 network, outside the ranges that examples and defaults use.
pub fn ipv4_network(marker: &str) -> String {
    let [first, second, ..] = hash(marker).to_be_bytes();
    format!("10.{}.{second}.0/24", 32 + first % 192)
}

/// An address that is reserved for tests (RFC 2544).
pub fn ipv4(marker: &str) -> String {
    let [first, second, third, ..] = hash(marker).to_be_bytes();
    format!("198.{}.{second}.{}", 18 + first % 2, 1 + third % 254)
}

/// An address that is reserved for documentation. With `host` 0, it is that of a /64 network.
pub fn ipv6(marker: &str, host: u16) -> String {
    let hash = hash(marker);
    let (first, second) = ((hash >> 48) as u16, (hash >> 32) as u16);
    Ipv6Addr::new(0x2001, 0xdb8, first, second, 0, 0, 0, host).to_string()
}

/// A locally administered address.
pub fn mac_address(marker: &str) -> String {
    let bytes = hash(marker).to_be_bytes().map(|byte| format!("{byte:02x}"));
    format!("02:{}", bytes[..5].join(":"))
}

/// Whether `text` has the marker, or is one of the values above.
pub fn is_mark(text: &str, marker: &str) -> bool {
    let text = text.to_lowercase();
    let address = text.trim_end_matches("/32").trim_end_matches("/128");
    text.contains(marker)
        || text.starts_with(&uuid_start(marker))
        || text.starts_with(&ipv6(marker, 0))
        || [ipv4, ipv4_network, mac_address]
            .iter()
            .any(|value| value(marker) == address)
}

/// Whether the object itself has a mark; a list of its children does not count.
pub fn is_marked(object: &Json, marker: &str) -> bool {
    let values = members(object).into_iter().map(|one| one.value);
    let mut texts = values.chain([object]).filter_map(Json::as_str);
    texts.any(|text| is_mark(text, marker))
}

/// Whether a mark appears at any depth.
pub fn has_mark(value: &Json, marker: &str) -> bool {
    match value {
        Json::String(text) => is_mark(text, marker),
        Json::Array(all) => all.iter().any(|one| has_mark(one, marker)),
        Json::Object(all) => all
            .iter()
            .any(|(key, one)| is_mark(key, marker) || has_mark(one, marker)),
        _ => false,
    }
}
