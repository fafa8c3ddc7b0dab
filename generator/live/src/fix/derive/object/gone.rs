//! Proposes `gone` if the read of a deleted object returns another status than 404 or 410. The fix must match no other
//! response, because the provider would then drop an existing object from the state.
//!
//! | Read after the delete | `gone` |
//! | --- | --- |
//! | `400 {"error": "widget does not exist"}` | `[404, {status: 400, body: widget does not exist}]` |
//! | `200 {"name": ""}` | `[404, {status: 200, body: {name: ""}}]` |
//! | `400 {"error": "bad request"}` | No fix |
//!
//! The resource's `gone` applies to the read, the update and the delete. `read.gone` is for a response that another
//! operation may also return for an object that exists, such as a 200 without a body, or a 409. Each fix repeats 404,
//! because the list replaces the default.

use crate::body::{self, members, normalised};
use crate::fix::derive::{Facts, Fix, Need};
use crate::server::deletion_mark;
use crate::table::{Deletion, Response};
use gen_model::model::Presence;
use serde_json::{Value as Json, json};
use tfsdk_conventions::absence::{AFTER_DELETE, IN_CODES};

pub fn needs(facts: &Facts) -> Vec<Need> {
    Vec::from_iter(gone(facts).map(Need::from))
}

fn gone(facts: &Facts) -> Option<Fix> {
    let read = facts.resource.operations.read.as_ref()?;
    let deletion = facts.table.deletion.as_ref()?;
    let Response { status, body } = &deletion.after;
    let status = *status;
    let is_known =
        matches!(status, 404 | 410) || read.gone.iter().any(|gone| gone.status == status);
    // No response (0), expired credentials and a rate limit say nothing about the object.
    let proves_nothing = matches!(status, 0 | 401 | 429);
    if is_known || proves_nothing {
        return None;
    }
    let evidence = format!("{} returns {status} for a deleted object", read.call());
    let fix = |keys: &[&str], body: &Json| {
        Fix::new(
            keys,
            json!([404, {"status": status, "body": body}]),
            &evidence,
        )
    };
    match status {
        // With `unwrap: /0`, the read returns an array, and the provider already takes an empty one for absence.
        200..300 if read.unwraps.ends_with("/0") => None,
        200..300 if body.is_null() => Some(fix(&["read", "gone"], body)),
        200..300 if body::is_empty(body) => Some(fix(&["gone"], body)),
        200..300 => {
            let emptied = emptied_properties(facts, deletion)?;
            Some(with_required(
                facts,
                fix(&["read", "gone"], &emptied),
                &emptied,
            ))
        }
        _ if let Some(signature) = error_signature(facts, deletion) => {
            Some(fix(&["gone"], &signature))
        }
        _ if only_means_absence(status, deletion) => {
            Some(Fix::new(&["read", "gone"], json!([404, status]), &evidence))
        }
        _ => None,
    }
}

/// Whether this status can only mean absence. A read sends no body and no condition, so nothing else explains a conflict
/// or a failed precondition, unless a slow delete is still running. The provider checks a 403 against the list.
fn only_means_absence(status: u16, deletion: &Deletion) -> bool {
    let is_confirmed_by_list = status == 403 && deletion.is_unlisted;
    (is_confirmed_by_list || matches!(status, 409 | 412 | 417 | 424)) && !deletion.was_slow
}

/// The error code or phrase that says that the object is missing, and that no other recorded error has.
fn error_signature(facts: &Facts, deletion: &Deletion) -> Option<Json> {
    let (error, token) = (&deletion.after, &facts.table.token);
    let is_unique = |text: &str| {
        let mut others = facts.table.errors();
        !others.any(|other| other.status == error.status && other.body.to_string().contains(text))
    };
    for member in members(&error.body) {
        if member
            .value
            .as_str()
            .is_some_and(|text| is_not_found_code(text) && is_unique(text))
        {
            // The signature is the code in its place, such as `{"error": {"code": "NOT_FOUND"}}`.
            let nest = |inner: Json, key: &&str| json!({*key: inner});
            return Some(member.keys.iter().rev().fold(member.value.clone(), nest));
        }
    }
    let phrases = phrases(&error.body, token);
    let not_found = phrases
        .iter()
        .filter(|phrase| says_not_found(phrase, &error.body));
    if let Some(phrase) = longest(not_found)
        && is_unique(phrase)
    {
        return Some(phrase.into());
    }
    // The provider confirms a 403 by reading the list. If that lacked the object, any phrase of the error will do.
    if error.status == 403 && deletion.is_unlisted {
        return longest(phrases.iter()).map(Json::from);
    }
    None
}

/// As `WIDGET_NOT_FOUND`.
fn is_not_found_code(text: &str) -> bool {
    !text.contains(' ') && IN_CODES.iter().any(|word| normalised(text).contains(word))
}

/// Splits an error's texts at ids and names: `widget 7 does not exist` gives `widget` and `does not exist`.
fn phrases(error: &Json, token: &str) -> Vec<String> {
    let is_id_or_name = |word: &&str| {
        let mut letters = word.trim_end_matches('.').chars();
        let is_plain = letters.all(|c| c.is_ascii_alphabetic() || c == '\'');
        !is_plain || word.starts_with('\'') || word.to_lowercase().contains(token)
    };
    let mut phrases = Vec::new();
    for text in body::texts(error) {
        let words = Vec::from_iter(text.split(' '));
        for phrase in words.split(is_id_or_name) {
            phrases.push(phrase.join(" ").trim_end_matches('.').to_owned());
        }
    }
    phrases
}

/// The longest phrase, unless that is a single word.
fn longest<'a>(phrases: impl Iterator<Item = &'a String>) -> Option<&'a str> {
    let phrase = phrases.max_by_key(|phrase| phrase.len())?;
    phrase.contains(' ').then_some(phrase)
}

fn says_not_found(phrase: &str, error: &Json) -> bool {
    let phrase = phrase.to_lowercase();
    if AFTER_DELETE.iter().any(|words| phrase.contains(words)) {
        return true;
    }
    // "No mount at" and "invalid handle" mean absence only if the error goes on to name something.
    let is_negative = phrase.starts_with("no ") || phrase.starts_with("invalid ");
    let goes_on =
        |text: &&str| text.to_lowercase().starts_with(&phrase) && text.len() > phrase.len() + 2;
    is_negative && body::texts(error).iter().any(goes_on)
}

/// The configured properties that are empty when the deleted object is read.
fn emptied_properties(facts: &Facts, deletion: &Deletion) -> Option<Json> {
    let is_soft_delete = deletion_mark(&deletion.after.body).is_some();
    if is_soft_delete {
        return None;
    }
    let is_configured = |key: &str| {
        let mut attributes = facts.resource.attributes.iter();
        attributes.any(|(name, attribute)| {
            attribute.wire == key && !body::is_empty(&facts.config()[name])
        })
    };
    let mut emptied = deletion.after.body.as_object()?.clone();
    // A property that was empty before the delete would match objects that exist.
    emptied.retain(|key, value| {
        body::is_empty(value) && is_configured(key) && !body::is_empty(&deletion.before[key])
    });
    Some(Json::Object(emptied)).filter(|emptied| !body::is_empty(emptied))
}

/// Also makes the `emptied` arguments required: a new object without them would count as gone.
fn with_required(facts: &Facts, mut fix: Fix, emptied: &Json) -> Fix {
    for (name, attribute) in facts.resource.attributes.iter() {
        if attribute.presence != Presence::Required && emptied.get(&attribute.wire).is_some() {
            fix = fix.and(&["attributes", name, "required"], true);
        }
    }
    fix
}
