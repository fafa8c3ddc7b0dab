//! Proposes `gone` if the read of a deleted object returns another status than 404 or 410. The fix must match no other
//! response, because the provider would then drop an existing object from the state.
//!
//! | Read after the delete | `gone` |
//! | --- | --- |
//! | `400 {"error": "widget does not exist"}` | `[404, {status: 400, body: widget does not exist}]` |
//! | `200 {"name": ""}` | `[404, {status: 200, body: {name: ""}}]` |
//! | `400 {"error": "bad request"}` | No fix |
//!
//! That is from one deletion, the experiment's. What two have in common needs no known words: the search compares its two
//! objects ([`of_search`]), and a failed destroy gives the experiment's a second ([`of_destroy`]).
//!
//! The resource's `gone` applies to the read, the update and the delete. `read.gone` is for a response that another
//! operation may also return for an object that exists, such as a 200 without a body, or a 409. Each fix repeats 404,
//! because the list replaces the default.

use super::soft_delete;
use crate::body::{self, members, normalised};
use crate::fix::derive::{Facts, Fix, Need};
use crate::plan::{TestPlan, arguments};
use crate::server::deletion_mark;
use crate::table::{Deletion, Response, Table};
use gen_model::model::{Operation, Presence, Resource};
use gen_search::{Absence, Structure, tree};
use serde_json::{Value as Json, json};
use tfsdk_conventions::absence::{AFTER_DELETE, IN_CODES};

const OF_RESOURCE: &[&str] = &["gone"];
const OF_READ: &[&str] = &["read", "gone"];
/// Each costs a trial.
const MOST_SIGNS: usize = 3;

pub fn needs(facts: &Facts) -> Vec<Need> {
    Vec::from_iter(gone(facts).map(Need::from))
}

fn gone(facts: &Facts) -> Option<Fix> {
    let read = facts.resource.operations.read.as_ref()?;
    let deletion = facts.table.deletion.as_ref()?;
    let Response { status, body } = &deletion.after;
    let status = *status;
    let is_known = matches!(status, 404 | 410) || is_declared(read, status);
    // No response (0), expired credentials and a rate limit say nothing about the object.
    let proves_nothing = matches!(status, 0 | 401 | 429);
    if is_known || proves_nothing {
        return None;
    }
    let fix = |keys, body: Option<&Json>| line(keys, &read.call(), status, body);
    match status {
        // With `unwrap: /0`, the read returns an array, and the provider already takes an empty one for absence.
        200..300 if read.unwraps.ends_with("/0") => None,
        200..300 if body.is_null() => Some(fix(OF_READ, Some(body))),
        200..300 if body::is_empty(body) => Some(fix(OF_RESOURCE, Some(body))),
        200..300 => {
            let emptied = emptied_properties(facts, deletion)?;
            Some(with_required(facts, fix(OF_READ, Some(&emptied)), &emptied))
        }
        _ if let Some(signature) = error_signature(facts, deletion) => {
            Some(fix(OF_RESOURCE, Some(&signature)))
        }
        _ if only_means_absence(status, deletion) => Some(fix(OF_READ, None)),
        _ => None,
    }
}

fn line(keys: &[&str], read: &str, status: u16, body: Option<&Json>) -> Fix {
    let response = body.map_or(
        json!(status),
        |body| json!({"status": status, "body": body}),
    );
    let evidence = format!("{read} returns {status} for a deleted object");
    Fix::new(keys, json!([404, response]), &evidence)
}

/// The line for the sign that the search has found, unless `resource` has it.
pub fn of_search(structure: &Structure, resource: Option<&Resource>) -> Option<Fix> {
    match structure.absence.as_ref()? {
        Absence::Response(status, body) => {
            let read = resource.and_then(|resource| resource.operations.read.as_ref());
            let is_for_writes_too = body.is_some() && *status >= 300;
            let keys = if is_for_writes_too {
                OF_RESOURCE
            } else {
                OF_READ
            };
            let call = structure.read.call.operation.call();
            (!read.is_some_and(|read| is_declared(read, *status)))
                .then(|| line(keys, &call, *status, body.as_ref()))
        }
        Absence::Mark(keys, value) if resource.is_none_or(|one| one.soft_delete.is_none()) => {
            let field = tree::spelled(keys);
            Some(soft_delete::line(
                &field,
                value.as_ref(),
                &format!("`{field}` set"),
            ))
        }
        _ => None,
    }
}

fn is_declared(read: &Operation, status: u16) -> bool {
    read.gone.iter().any(|gone| gone.status == status)
}

/// A line for each value that a destroy has changed just as the experiment's delete has, if the list then lacked the object.
pub fn of_destroy(table: &Table, test_plan: &TestPlan, [before, after]: &[Json; 2]) -> Vec<Fix> {
    let deletion = table
        .deletion
        .as_ref()
        .filter(|one| one.is_unlisted && one.after.status < 300);
    let Some((deletion, read)) = deletion.zip(test_plan.resource.operations.read.as_ref()) else {
        return Vec::new();
    };
    let arguments = arguments(&test_plan.resource.attributes, 0);
    let settable = Vec::from_iter(
        arguments
            .iter()
            .flat_map(|(path, _)| test_plan.wire_keys(path)),
    );
    let signs = tree::leaves(before).into_iter().filter(|(keys, value)| {
        let now = tree::get(after, keys);
        let has_changed = !body::is_empty(value) && now != *value;
        // A user may give an argument that value, and the provider would then take a live object for deleted.
        let is_argument = keys.iter().any(|key| settable.contains(key));
        has_changed && now == tree::get(&deletion.after.body, keys) && !is_argument
    });
    let fix = |(keys, _): (tree::Steps, _)| {
        let mut sign = Json::Null;
        tree::put(&mut sign, &keys, tree::get(after, &keys).clone());
        line(OF_READ, &read.call(), deletion.after.status, Some(&sign))
    };
    signs.take(MOST_SIGNS).map(fix).collect()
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
