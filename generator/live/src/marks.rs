//! Derives UUIDs, IP addresses and numbers from a *marker*, the unique text by which the live test recognises one of
//! its objects, for formats that cannot hold letters. The marker and each such value are *marks*.
//!
//! A server may compare two values, such as the ends of a range. So the marker decides only where the values of an
//! object lie, and never their order.

use crate::body::{self, members};
use serde_json::Value as Json;
use std::net::{Ipv4Addr, Ipv6Addr};
use tfsdk_conventions::is_listed;

/// The run's token and the three letters of the object.
const MARKER_LENGTH: usize = 9;
/// How far the upper end of a range lies above the lower, which leaves room for the further samples of that.
const RANGE: u8 = 4;
const UPPER_ENDS: &str = "end high highest last max maximum stop to until upper";
const LOWER_ENDS: &str = "begin first from low lower lowest min minimum start";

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

/// The object's marker, and how far the sample lies above that object's first. The second and third sample of an
/// attribute have a marker that ends in a further `a` or `b`.
fn position<'m>(marker: &'m str, attribute: &str) -> (&'m str, u8) {
    let (object, step) = match marker.split_at_checked(MARKER_LENGTH) {
        Some((object, "a")) => (object, 1),
        Some((object, "b")) => (object, 2),
        _ => (marker, 0),
    };
    let is_upper_end = words(attribute).any(|word| is_listed(word, UPPER_ENDS));
    (object, step + if is_upper_end { RANGE } else { 0 })
}

/// Whether the attribute starts a range, as `valid_from` and `starts_at` do.
pub fn is_lower_end(attribute: &str) -> bool {
    words(attribute).any(|word| is_listed(word.trim_end_matches('s'), LOWER_ENDS))
}

fn words(attribute: &str) -> impl Iterator<Item = &str> {
    attribute
        .rsplit('.')
        .take(1)
        .flat_map(|name| name.split('_'))
}

/// A number below `limit` that differs between objects, and between the attributes of one.
pub fn number(marker: &str, attribute: &str, limit: u64) -> u64 {
    let (object, step) = position(marker, attribute);
    let is_end = |word: &&str| is_listed(word, UPPER_ENDS) || is_listed(word, LOWER_ENDS);
    let range = String::from_iter(words(attribute).filter(|word| !is_end(word)));
    let for_attributes = (limit / 4).max(1);
    let for_objects = limit
        .saturating_sub(for_attributes + 2 * u64::from(RANGE))
        .max(1);
    let number = (hash(object) >> 8) % for_objects + (hash(&range) >> 8) % for_attributes;
    (number + u64::from(step)) % limit
}

/// An index below `limit` that depends on the whole marker, also on the end that it has in a further sample.
pub fn index(marker: &str, subject: &str, limit: usize) -> usize {
    (hash(&format!("{marker} {subject}")) >> 32) as usize % limit
}

/// The last byte of an address, `step` above `first`. It is never that of a network or a broadcast.
fn last_byte(first: u8, step: u8) -> u8 {
    first.clamp(1, u8::MAX - 2 * RANGE) + step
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

fn ipv4_bytes(marker: &str) -> [u8; 4] {
    let [first, second, third, ..] = hash(marker).to_be_bytes();
    [198, 18 + first % 2, second, 1 + third % 254]
}

/// An address that is reserved for tests (RFC 2544).
pub fn ipv4(marker: &str, attribute: &str) -> String {
    let (object, step) = position(marker, attribute);
    let mut bytes = ipv4_bytes(object);
    bytes[3] = last_byte(bytes[3], step);
    Ipv4Addr::from(bytes).to_string()
}

fn ipv6_host(marker: &str, host: u16) -> String {
    let hash = hash(marker);
    let (first, second) = ((hash >> 48) as u16, (hash >> 32) as u16);
    Ipv6Addr::new(0x2001, 0xdb8, first, second, 0, 0, 0, host).to_string()
}

/// An address that is reserved for documentation.
pub fn ipv6(marker: &str, attribute: &str) -> String {
    let (object, step) = position(marker, attribute);
    ipv6_host(object, 1 + u16::from(step))
}

pub fn ipv6_network(marker: &str) -> String {
    ipv6_host(marker, 0) + "/64"
}

fn mac_text(bytes: [u8; 8]) -> String {
    let bytes = bytes.map(|byte| format!("{byte:02x}"));
    format!("02:{}", bytes[..5].join(":"))
}

/// A locally administered address.
pub fn mac_address(marker: &str, attribute: &str) -> String {
    let (object, step) = position(marker, attribute);
    let mut bytes = hash(object).to_be_bytes();
    bytes[4] = last_byte(bytes[4], step);
    mac_text(bytes)
}

/// Whether it is the first sample of an address, in this version or in the one that wrote a journal.
fn is_first_address(address: &str, marker: &str) -> bool {
    let is_sample = |sample: fn(&str, &str) -> String| {
        ["start", "end"]
            .iter()
            .any(|end| sample(marker, end) == address)
    };
    if address.starts_with("198.") {
        is_sample(ipv4) || Ipv4Addr::from(ipv4_bytes(marker)).to_string() == address
    } else if address.starts_with("02:") {
        is_sample(mac_address) || mac_text(hash(marker).to_be_bytes()) == address
    } else {
        ipv4_network(marker) == address
    }
}

/// Whether `text` has the marker, or is one of the values above.
pub fn is_mark(text: &str, marker: &str) -> bool {
    let text = text.to_lowercase();
    text.contains(marker)
        || text.starts_with(&uuid_start(marker))
        || text.starts_with(&ipv6_host(marker, 0))
        || is_first_address(text.trim_end_matches("/32"), marker)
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

#[cfg(test)]
mod tests {
    use super::*;

    fn markers() -> impl Iterator<Item = String> {
        let letter = |number: u32| char::from(b'a' + (number % 26) as u8);
        (0..2000).map(move |n| format!("qzxwvk{}{}{}", letter(n / 676), letter(n / 26), letter(n)))
    }

    #[test]
    fn every_sample_of_a_lower_end_lies_below_every_sample_of_the_upper() {
        for marker in markers() {
            let samples =
                |name: &'static str| ["", "a", "b"].map(|end| (format!("{marker}{end}"), name));
            let ordered = [samples("start_port"), samples("end_port")].concat();
            let each = || {
                ordered
                    .iter()
                    .map(|(marker, name)| (marker.as_str(), *name))
            };
            let v4 = each().map(|(marker, name)| ipv4(marker, name).parse::<Ipv4Addr>().unwrap());
            assert!(v4.is_sorted_by(|a, b| a < b), "{marker}");
            let v6 = each().map(|(marker, name)| ipv6(marker, name).parse::<Ipv6Addr>().unwrap());
            assert!(v6.is_sorted_by(|a, b| a < b), "{marker}");
            let macs = each().map(|(marker, name)| mac_address(marker, name));
            assert!(macs.is_sorted_by(|a, b| a < b), "{marker}");
            let numbers = each().map(|(marker, name)| number(marker, name, 2000));
            assert!(numbers.is_sorted_by(|a, b| a < b), "{marker}");
            assert!(is_mark(&ipv4(&marker, "end_address"), &marker));
        }
    }

    #[test]
    fn the_marker_does_not_decide_the_order_of_two_attributes() {
        let order = |marker: String| {
            number(&marker, "inner_vlan", 2000).cmp(&number(&marker, "outer_vlan", 2000))
        };
        assert_eq!(
            std::collections::BTreeSet::from_iter(markers().map(order)).len(),
            1
        );
    }
}
