//! Decides whether a string that every new object has may be written as a default, which must suit other servers too.

use crate::plan::may_address;
use gen_model::model::Attribute;
use serde_json::Value as Json;

const LONGEST: usize = 24;
const PLACES: [&str; 6] = ["datacenter", "dc", "host", "hostname", "region", "zone"];
/// Words in the names of arguments that hold a key, a secret, a user or a time.
const PARTICULARS: [&str; 16] = [
    "at", "by", "creator", "date", "day", "key", "login", "month", "name", "password", "secret",
    "slug", "time", "token", "username", "weekday",
];

/// Whether the value is a keyword such as `standard` or `round-robin`, and identifies nothing.
pub fn is_plain_word(path: &str, attribute: &Attribute, value: &Json) -> bool {
    let Some(text) = value.as_str() else {
        return false;
    };
    let is_word = text.len() <= LONGEST
        && text.starts_with(|c: char| c.is_ascii_alphabetic())
        && text
            .chars()
            .all(|c| c.is_ascii_alphabetic() || "_-".contains(c));
    is_word
        && !["server", "localhost"].contains(&text)
        && !attribute.sensitive
        && !may_address(path, attribute)
        && !path.split(['_', '.']).any(|word| PLACES.contains(&word))
        && !PARTICULARS.contains(&last_word(path))
}

/// Whether the value is a host, a region, an id or a time, even if the argument is an enumeration or takes any text.
pub fn is_particular(path: &str, value: &Json) -> bool {
    let Some(text) = value.as_str().filter(|text| !text.is_empty()) else {
        return false;
    };
    let is_place = PLACES.contains(&last_word(path)) && !path.ends_with("time_zone");
    let is_time_or_id = text.chars().filter(char::is_ascii_digit).count() >= 8
        && text.matches(['-', '.']).count() >= 2;
    is_place || is_time_or_id || text.contains("://") || last_word(path) == "id"
}

fn last_word(path: &str) -> &str {
    path.rsplit(['_', '.']).next().unwrap_or(path)
}
