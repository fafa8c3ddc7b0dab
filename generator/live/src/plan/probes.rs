//! Chooses the arguments that the live test changes, and their values. A [`Probe`] has the values for one argument.
//!
//! The test runs on a server with other people's objects, so it makes up only values that cannot name one of them. A
//! generated string contains the test object's unique *marker*, here `tf1x`:
//!
//! ```text
//! description    "tf1x…"              free text
//! archived       true, false
//! ttl            "30d", then "31d"    near the server's own value, since its format is unknown
//! owner          untested             it may name a user, so only the `--overrides` file can give a value
//! ```
//!
//! | Question | Module |
//! | --- | --- |
//! | What kind of value does an argument take? | `class` |
//! | Which arguments are changed, and in which order? | `order` |
//! | Which values does the `--overrides` file give an argument? | `overrides` |
//! | Which values does a probe get? | `sources` |

mod class;
mod order;
mod overrides;
mod sources;

pub use class::Class;
pub(super) use class::is_text;
pub use order::{DEEPEST, candidates};

use crate::body;
use serde_json::{Value as Json, json};

// Why an argument is untested, in the dry run and in the report.
pub const NEEDS_VALUE: &str =
    "needs a value from you, as a made-up value may be invalid, or affect other objects";
pub const NEEDS_SECOND_VALUE: &str = "the test needs a second valid value to update it to";
pub const NEEDS_ALWAYS: &str = "only a create can set it, and the test leaves optional arguments out there; give it `always: true` in the `--overrides` file";

/// The values with which one argument is set, changed outside Terraform, and removed.
#[derive(Clone, Debug)]
pub struct Probe {
    pub path: String,
    /// In order of preference. The test takes one that the object does not have, and another for drift.
    pub values: Vec<Json>,
    pub class: Class,
    /// Whether the overrides give a value.
    pub is_given: bool,
    /// Whether a create can set it.
    pub in_create: bool,
    /// Whether a value near the current one may serve as the second.
    may_vary: bool,
    /// Whether a pattern or the server has given the format of its values.
    has_format: bool,
    /// Values for a setting whose current value shows that it is no free text.
    alternatives: Vec<Json>,
}

impl Probe {
    /// Whether it is free text, which no server has a reason to reject.
    pub fn is_text(&self) -> bool {
        self.class == Class::Text && !self.path.contains('.')
    }

    /// Whether it may change a singleton that existed before the test, on which others rely.
    pub fn suits_singleton(&self) -> bool {
        self.is_text() || self.is_given
    }

    /// Whether its values are the members of an enumeration.
    pub fn is_choice(&self) -> bool {
        self.class == Class::Choice && !self.is_given
    }

    /// The first value that an object does not have. `stored` is its property of the argument's name.
    pub fn new_value(
        &self,
        configured: &Json,
        stored: Option<&Json>,
        marker: &str,
    ) -> Option<Json> {
        let mut others = self
            .values
            .iter()
            .filter(|value| !is_same(value, configured));
        let is_new = |value: &&Json| !body::covers(stored.unwrap_or(&Json::Null), value);
        let value = if self.is_given {
            others.clone().find(is_new).or(others.next())
        } else if self.has_keyword(configured, stored, marker) {
            None
        } else {
            others.find(is_new)
        };
        match value {
            Some(value) => {
                let initial = stored.filter(|_| configured.is_null());
                Some(self.with_server_elements(value, initial))
            }
            None => self.value_near(configured.as_str().or(stored.and_then(Json::as_str))?),
        }
    }

    /// Whether the server or the document has chosen the current string, such as `"standard"`. It is then probably from a
    /// fixed set, or generated, and a made-up one would be rejected.
    fn has_keyword(&self, configured: &Json, stored: Option<&Json>, marker: &str) -> bool {
        let is_from_elsewhere =
            |value: &Json| !body::is_empty(value) && !body::mentions(value, marker);
        let is_generated_in_format = !configured.is_null() && self.has_format;
        self.class == Class::Word
            && stored.is_some_and(is_from_elsewhere)
            && !crate::marks::has_mark(configured, marker)
            && !is_generated_in_format
    }

    /// `31d` for `30d`, or another value of a known setting.
    fn value_near(&self, current: &str) -> Option<Json> {
        if !self.may_vary && self.alternatives.is_empty() {
            return None;
        }
        let alternative = self.alternatives.iter().find(|value| *value != current);
        neighbour(current).map(Json::from).or(alternative.cloned())
    }

    /// Adds to a generated list the elements that the server put there, such as the creator among the writers.
    pub fn with_server_elements(&self, value: &Json, initial: Option<&Json>) -> Json {
        let (Json::Array(own), Some(Json::Array(initial))) = (value, initial) else {
            return value.clone();
        };
        if self.is_given || self.class != Class::Words || !initial.iter().all(Json::is_string) {
            return value.clone();
        }
        let added = initial.iter().filter(|element| !own.contains(element));
        own.iter().chain(added).cloned().collect()
    }
}

/// Two objects are also the same if each covers the other.
fn is_same(left: &Json, right: &Json) -> bool {
    if left == right {
        return true;
    }
    left.is_object() && right.is_object() && body::covers(left, right) && body::covers(right, left)
}

/// An unsorted list of five words. A server that keeps a hash set would keep the order of two half of the time.
pub fn unsorted(marker: &str) -> Json {
    json!(["d", "a", "f", "b", "e"].map(|end| format!("{marker}{end}")))
}

/// A string that differs in its last digit from an amount, a range or a colour: `30d`, `1-4094`, `#ffffff`.
fn neighbour(text: &str) -> Option<String> {
    // A plain number may be an id.
    if text.parse::<u64>().is_ok() {
        return None;
    }
    let last_digit = if is_colour(text) {
        text.len() - 1
    } else if is_amount(text) {
        text.rfind(|c: char| c.is_ascii_digit())?
    } else {
        return None;
    };
    let (before, rest) = text.split_at(last_digit);
    let other = if rest.starts_with('1') { '2' } else { '1' };
    Some(format!("{before}{other}{}", &rest[1..]))
}

fn is_colour(text: &str) -> bool {
    let digits = text.trim_start_matches('#');
    digits.len() == 6 && digits.chars().all(|c| c.is_ascii_hexdigit())
}

fn is_amount(text: &str) -> bool {
    text.starts_with(|c: char| c.is_ascii_digit())
        && text.chars().filter(|c| !c.is_ascii_digit()).count() <= 2
        && !text.contains([':', '/'])
}
