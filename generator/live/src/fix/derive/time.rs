//! Recognises the arguments that hold a point in time. The server may set one later, when something happens, and a
//! default would make every plan take that back.

use super::Fix;
use crate::plan::{TestPlan, has_form};
use gen_model::model::{Attribute, Form, Kind};
use tfsdk_conventions::{is_listed, stamp};

const LAST_WORDS: &str = "at created date datetime deadline epoch expiration expires expiry modified since timestamp ts until updated";
/// What makes a `time` or an `on` a point in time, unlike `idle_time` and `always_on`.
const EVENTS: &str = "begin creation due end expiration expire expiry finish last next start";
const DESCRIBED: [&str; 5] = [
    "timestamp",
    "unix time",
    "epoch",
    "date and time",
    "point in time",
];

pub(super) fn is_time(path: &str, attribute: &Attribute) -> bool {
    let is_scalar = matches!(
        attribute.kind,
        Kind::String | Kind::Integer | Kind::Number | Kind::Scalar(_)
    );
    let description = attribute.description.to_lowercase();
    let is_described = DESCRIBED.iter().any(|phrase| description.contains(phrase))
        || attribute.kind != Kind::String
            && description.starts_with("when ")
            && !description.contains(',');
    let has_format = has_form(attribute, Form::Timestamp) || has_form(attribute, Form::Date);
    is_scalar
        && crate::plan::choices(attribute).is_none()
        && (has_format
            || is_described
            || is_named_like_time(path.rsplit('.').next().unwrap_or(path)))
}

fn is_named_like_time(name: &str) -> bool {
    let words = Vec::from_iter(name.split('_'));
    let is_event = |word: &str| is_listed(word, EVENTS) || word.ends_with("ed");
    stamp::is_of_server(name)
        || match words[..] {
            [.., last] if is_listed(last, LAST_WORDS) => true,
            [.., event, "time" | "on"] if is_event(event) => true,
            ["last", .., "time"] | ["last", _] => !name.ends_with("name"),
            ["last", .., event] => is_event(event),
            _ => false,
        }
}

/// Whether the fix would make a plan reset a time that is not configured.
pub fn pins_time(fix: &Fix, test_plan: &TestPlan) -> bool {
    let Some(path) = fix.attribute_path() else {
        return false;
    };
    let sets_default = fix
        .entries
        .iter()
        .any(|(keys, value)| keys.last().is_some_and(|key| key == "default") && value != "server");
    sets_default
        && test_plan
            .attribute(path)
            .is_some_and(|attribute| is_time(path, attribute))
}

#[cfg(test)]
mod tests {
    use super::is_named_like_time;

    #[test]
    fn points_in_time_are_distinguished_from_durations() {
        for name in
            "last_viewed last_login done_at due_date start_time archived_on last_seen_time created"
                .split(' ')
        {
            assert!(is_named_like_time(name), "{name}");
        }
        for name in "idle_time timeout last_name always_on speed retention_days format".split(' ') {
            assert!(!is_named_like_time(name), "{name}");
        }
    }
}
