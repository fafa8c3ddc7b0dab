//! Scores whether an object that was read is the expected one, by comparing their string and number arguments. Creates
//! use this to verify an id, and refreshes and deletes to notice that an id has passed to another object.
//!
//! | Expected | Found | Counts as |
//! | --- | --- | --- |
//! | `"Green Tea"` | `"green-tea"` | same |
//! | `"Green Tea"` | `"Green"` | different, because servers truncate |
//! | `"Green Tea"` | `"Cola"` | different and unrelated |
//! | `"Green Tea"` | null | nothing |

use crate::declaration::{Attribute, Presence, Sent};
use crate::value::Resemblance;
use crate::wire::request::argument;
use tfsdk::Value;
use tfsdk_conventions::{fold, id};

/// Servers do not truncate strings to fewer bytes than this.
const SHORTEST_LIMIT: usize = 4;

/// How the configured scalars of an object compare with those of one that was read.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Likeness {
    pub same: usize,
    pub different: usize,
    /// The number of different values that are neither respelled nor truncated.
    pub unrelated: usize,
    /// Whether a name attribute is unrelated.
    has_other_name: bool,
}

impl Likeness {
    /// Compares all `attributes` but the one called `id`.
    pub(crate) fn of(attributes: &[Attribute], id: &str, expected: &Value, found: &Value) -> Self {
        let mut likeness = Self::default();
        for attribute in attributes
            .iter()
            .filter(|attribute| attribute.name != id && distinguishes(attribute))
        {
            if let Some(expected) = comparable_text(expected, attribute)
                && let Some(found) = comparable_text(found, attribute)
            {
                likeness.count(attribute.name, &expected, &found);
            }
        }
        likeness
    }

    fn count(&mut self, name: &str, expected: &str, found: &str) {
        if expected == found || fold(expected) == fold(found) {
            self.same += 1;
            return;
        }
        self.different += 1;
        let is_truncated = found.len() >= SHORTEST_LIMIT && expected.starts_with(found);
        if !is_truncated && Resemblance::of(expected, found) == Resemblance::Different {
            self.unrelated += 1;
            self.has_other_name |= id::UNIQUE.contains(&name) || id::DISPLAYED.contains(&name);
        }
    }

    /// Whether the differences indicate another object, and not just a value that the server has replaced: the name is
    /// unrelated, or most values are.
    pub(crate) fn is_another(self) -> bool {
        let related = self.same + self.different - self.unrelated;
        self.has_other_name || self.unrelated > related
    }

    /// Whether some values are the same, and none differs.
    pub(crate) fn is_match(self) -> bool {
        self.different == 0 && self.same > 0
    }

    /// Whether some values are the same, and those that differ do not indicate another object.
    pub(crate) fn is_similar(self) -> bool {
        self.same > 0 && !self.is_another()
    }
}

/// Whether `attribute` can tell objects apart. A computed one has no expected value, many objects share a default,
/// reads mask a secret, and a new object lacks the values that only an update sends.
fn distinguishes(attribute: &Attribute) -> bool {
    attribute.presence != Presence::Computed
        && attribute.default.is_none()
        && !attribute.sensitive
        && attribute.sent != Sent::OnUpdate
}

/// `None` for values that many objects share: booleans, and strings without a letter or digit.
fn comparable_text(object: &Value, attribute: &Attribute) -> Option<String> {
    match object.attribute(attribute.name)? {
        Value::Bool(_) => None,
        value => argument(value).filter(|text| text.contains(char::is_alphanumeric)),
    }
}
