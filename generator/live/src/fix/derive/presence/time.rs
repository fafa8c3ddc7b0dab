//! Recognises the arguments that hold a point in time. The server may set one later, when something happens, and a
//! default would make every plan take that back.
//!
//! If `done_at` is 0 in a new task, `default: 0` would reopen every task that somebody has finished.

use crate::fix::derive::Fix;
use crate::plan::has_form;
use crate::plan::{TestPlan, choices};
use gen_model::model::{Attribute, Form, Kind};
use tfsdk_conventions::{is_listed, stamp};

/// The last words of names such as `done_at` and `valid_until`.
const LAST_WORDS: &str = "at created date datetime deadline epoch expiration expires expiry modified since timestamp ts until updated";

/// What makes a `time` or an `on` a point in time, unlike `idle_time` and `always_on`.
const EVENTS: &str = "begin creation due end expiration expire expiry finish last next start";

/// Phrases in the descriptions of times.
const DESCRIBED: [&str; 5] = [
    "timestamp",
    "unix time",
    "epoch",
    "date and time",
    "point in time",
];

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

pub fn is_time(path: &str, attribute: &Attribute) -> bool {
    let is_scalar = matches!(
        attribute.kind,
        Kind::String | Kind::Integer | Kind::Number | Kind::Scalar(_)
    );
    let is_enum = choices(attribute).is_some();
    if !is_scalar || is_enum {
        return false;
    }
    let has_format = has_form(attribute, Form::Timestamp) || has_form(attribute, Form::Date);
    let name = path.rsplit('.').next().unwrap_or(path);
    has_format || is_described_as_time(attribute) || is_named_like_time(name)
}

fn is_described_as_time(attribute: &Attribute) -> bool {
    let description = attribute.description.to_lowercase();
    // "When the task was done" is a time, and "When set, limits the size" is not. A string that begins so may be a
    // policy, such as "When to restart".
    let says_when = attribute.kind != Kind::String
        && description.starts_with("when ")
        && !description.contains(',');
    says_when || DESCRIBED.iter().any(|phrase| description.contains(phrase))
}

fn is_named_like_time(name: &str) -> bool {
    // As `lastmodified`, in any spelling.
    if stamp::is_of_server(name) {
        return true;
    }
    let words = Vec::from_iter(name.split('_'));
    let is_event = |word: &str| is_listed(word, EVENTS) || word.ends_with("ed");
    match words[..] {
        [.., last] if is_listed(last, LAST_WORDS) => true,
        // `start_time`, `closed_on`
        [.., event, "time" | "on"] if is_event(event) => true,
        // `last_sync_time` and `last_login`, but not `last_name`
        ["last", .., "time"] | ["last", _] => !name.ends_with("name"),
        // `last_password_changed`
        ["last", .., event] => is_event(event),
        _ => false,
    }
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
