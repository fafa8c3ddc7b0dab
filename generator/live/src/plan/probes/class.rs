//! Classifies an argument by its type and its name: `description` is `Text`, `tags` is `Labels`, and `owner` is `Other`,
//! because it may name another object.

use crate::body::normalised;
use crate::plan::TestPlan;
use crate::plan::risk::OTHER_OBJECTS;
use crate::plan::validators::{choices, has_form};
use gen_model::model::{Attribute, Form, Kind, Presence};

const TIMES: [Form; 2] = [Form::Timestamp, Form::Date];
const AMOUNTS: [Form; 3] = [Form::Decimal, Form::Duration, Form::Quantity];

/// The names of free text, in the order in which they are tried.
pub(super) const TEXTS: [&str; 11] = [
    "description",
    "comment",
    "summary",
    "notes",
    "note",
    "displayname",
    "fullname",
    "title",
    "label",
    "location",
    "account",
];
const COLLECTIONS: [&str; 6] = [
    "tags",
    "labels",
    "annotations",
    "metadata",
    "policies",
    "keywords",
];

/// The kind of an argument's values. Arguments are tried in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Class {
    Text,
    Flag,
    /// Tags, labels, and collections with an example.
    Labels,
    Choice,
    Number,
    Time,
    /// A string in a format that names nothing, such as a duration.
    Formatted,
    /// Any other string.
    Word,
    /// Any other collection of strings.
    Words,
    Other,
}

impl Class {
    pub fn of(path: &str, attribute: &Attribute) -> Self {
        match &attribute.kind {
            Kind::String | Kind::Integer | Kind::Number if choices(attribute).is_some() => {
                Self::Choice
            }
            Kind::String => Self::of_string(path, attribute),
            Kind::Boolean => Self::Flag,
            Kind::Integer | Kind::Number => Self::Number,
            Kind::List(element) | Kind::Set(element) | Kind::Map(element)
                if **element == Kind::String =>
            {
                Self::of_strings(path, attribute)
            }
            _ => Self::Other,
        }
    }

    fn of_string(path: &str, attribute: &Attribute) -> Self {
        let has_any = |forms: &[Form]| forms.iter().any(|form| has_form(attribute, *form));
        // The create has sent a generated value for a required argument anyway.
        let is_sent = attribute.presence == Presence::Required;
        if TEXTS.contains(&own_name(path).as_str()) {
            Self::Text
        } else if has_any(&TIMES) {
            Self::Time
        } else if attribute.sensitive {
            Self::Other
        } else if has_any(&AMOUNTS) {
            Self::Formatted
        } else if is_sent || !may_name_other_object(path) {
            Self::Word
        } else {
            Self::Other
        }
    }

    fn of_strings(path: &str, attribute: &Attribute) -> Self {
        let name = own_name(path);
        let has_example = attribute.example.is_some() || choices(attribute).is_some();
        if has_example || COLLECTIONS.iter().any(|end| name.ends_with(end)) {
            Self::Labels
        } else if attribute.sensitive || may_name_other_object(path) {
            Self::Other
        } else {
            Self::Words
        }
    }
}

pub fn is_text(test_plan: &TestPlan, path: &str) -> bool {
    let attribute = test_plan.attribute(path);
    attribute.is_some_and(|attribute| Class::of(path, attribute) == Class::Text)
}

/// `displayname` for `profile.display_name`.
fn own_name(path: &str) -> String {
    normalised(path.rsplit('.').next().unwrap_or(path))
}

/// Whether the last word is a noun for other objects, as in `allowed_users`.
fn may_name_other_object(path: &str) -> bool {
    let last_word = path.rsplit(['.', '_']).next().unwrap_or(path);
    OTHER_OBJECTS.contains(&last_word.trim_end_matches('s'))
}
