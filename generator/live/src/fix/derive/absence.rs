//! Derives the mapping's `gone` and `soft_delete` from the response that the live test got when it read a deleted
//! object. An entry must not match any other error.

use super::{Facts, Fix, Need, overlay};
use crate::body::{self, members, normalised};
use crate::plan::{DEEPEST, arguments};
use crate::server::deletion_mark;
use crate::table::{Deletion, Response};
use gen_model::model::Presence;
use gen_search::tree;
use serde_json::{Value as Json, json};
use tfsdk_conventions::absence::{AFTER_DELETE, IN_CODES};

/// Proposes `gone` if a deleted object is read with another status than 404 or 410.
pub fn gone(facts: &Facts) -> Vec<Need> {
    let Some((read, deletion)) = facts
        .resource
        .operations
        .read
        .as_ref()
        .zip(facts.table.deletion.as_ref())
    else {
        return Vec::new();
    };
    let (after, status) = (&deletion.after, deletion.after.status);
    if matches!(status, 0 | 401 | 404 | 410 | 429)
        || read.gone.iter().any(|one| one.status == status)
    {
        return Vec::new();
    }
    let evidence = format!("{} returns {status} for a deleted object", read.call());
    let fix = |keys: &[&str], body: Json| {
        Fix::new(
            keys,
            json!([404, {"status": status, "body": body}]),
            &evidence,
        )
    };
    let fix = match status {
        200..300 if read.unwraps.ends_with("/0") => None,
        200..300 if after.body.is_null() => Some(fix(&["read", "gone"], Json::Null)),
        200..300 if body::is_empty(&after.body) => Some(fix(&["gone"], after.body.clone())),
        200..300 => emptied_properties(facts, deletion)
            .map(|body| with_required(facts, fix(&["read", "gone"], body.clone()), &body)),
        _ => error_signature(facts, deletion)
            .map(|body| fix(&["gone"], body))
            .or_else(|| {
                let alone = Fix::new(&["read", "gone"], json!([404, status]), &evidence);
                only_means_absence(status, deletion).then_some(alone)
            }),
    };
    fix.into_iter().map(Need::from).collect()
}

/// Whether this status of a read can only mean absence: a read sends no body and no condition. The provider checks a
/// 403 against the list.
fn only_means_absence(status: u16, deletion: &Deletion) -> bool {
    let is_checked = status == 403 && deletion.is_unlisted;
    (is_checked || matches!(status, 409 | 412 | 417 | 424)) && !deletion.was_slow
}

/// The error code or phrase that says that the object is missing, and that no other recorded error has.
fn error_signature(facts: &Facts, deletion: &Deletion) -> Option<Json> {
    let after = &deletion.after;
    let others: Vec<_> = facts
        .table
        .errors()
        .filter(|one| one.status == after.status)
        .collect();
    let is_unique = |text: &str| {
        others
            .iter()
            .all(|one: &&Response| !one.body.to_string().contains(text))
    };
    let code = members(&after.body).into_iter().find(|one| {
        let says_missing = |text: &str| IN_CODES.iter().any(|word| normalised(text).contains(word));
        one.value
            .as_str()
            .is_some_and(|text| !text.contains(' ') && says_missing(text) && is_unique(text))
    });
    let code = code.map(|one| {
        one.keys
            .iter()
            .rev()
            .fold(one.value.clone(), |inner, key| json!({*key: inner}))
    });
    let phrase = not_found_phrase(&after.body, &facts.table.token).filter(|text| is_unique(text));
    // The provider confirms a 403 by reading the list. If that lacked the object, any phrase of the error will do.
    let denial = (after.status == 403 && deletion.is_unlisted)
        .then(|| longest(word_sequences(&after.body, &facts.table.token)))
        .flatten();
    code.or(phrase.or(denial).map(Json::from))
}

/// The sequences of plain words in an error's texts, without ids and names of the object.
fn word_sequences(error: &Json, token: &str) -> Vec<String> {
    let is_variable = |word: &&str| {
        let plain = word
            .trim_end_matches('.')
            .chars()
            .all(|c| c.is_ascii_alphabetic() || c == '\'');
        word.to_lowercase().contains(token) || !plain || word.starts_with('\'')
    };
    let split = |text: &str| {
        let words: Vec<_> = text.split(' ').collect();
        words
            .split(is_variable)
            .map(|run| run.join(" ").trim_end_matches('.').to_owned())
            .collect::<Vec<_>>()
    };
    body::texts(error).into_iter().flat_map(split).collect()
}

fn longest(sequences: Vec<String>) -> Option<String> {
    sequences
        .into_iter()
        .max_by_key(String::len)
        .filter(|run| run.contains(' '))
}

fn not_found_phrase(error: &Json, token: &str) -> Option<String> {
    let mut all = word_sequences(error, token);
    all.retain(|run| {
        let run = run.to_lowercase();
        let is_plain = AFTER_DELETE.iter().any(|words| run.contains(words));
        // "No mount at" and "invalid handle" mean absence only if the error goes on to name something.
        let names_missing_thing = ["no ", "invalid "]
            .iter()
            .any(|start| run.starts_with(start))
            && body::texts(error)
                .iter()
                .any(|text| text.to_lowercase().starts_with(&run) && text.len() > run.len() + 2);
        is_plain || names_missing_thing
    });
    longest(all)
}

/// The configured properties that are empty when the deleted object is read.
fn emptied_properties(facts: &Facts, deletion: &Deletion) -> Option<Json> {
    let is_configured = |key: &str| {
        facts
            .resource
            .attributes
            .iter()
            .any(|(name, one)| one.wire == key && !body::is_empty(&facts.config()[name]))
    };
    let properties = deletion
        .after
        .body
        .as_object()
        .filter(|_| deletion_mark(&deletion.after.body).is_none())?;
    // A property that was empty before the delete would match objects that exist.
    let emptied = properties.iter().filter(|(key, value)| {
        body::is_empty(value) && is_configured(key) && !body::is_empty(&deletion.before[key])
    });
    let body: Json = emptied
        .map(|(key, value)| (key.clone(), value.clone()))
        .collect();
    Some(body).filter(|one| !body::is_empty(one))
}

/// Also makes the arguments in `body` required: a new object without them would count as gone.
fn with_required(facts: &Facts, fix: Fix, body: &Json) -> Fix {
    let attributes = facts.resource.attributes.iter();
    let needed = attributes
        .filter(|(_, one)| one.presence != Presence::Required && body.get(&one.wire).is_some());
    needed.fold(fix, |fix, (name, _)| {
        fix.and(&["attributes", name, "required"], true)
    })
}

/// Proposes `soft_delete` if a deleted object can still be read, with a property such as `deleted_at`.
pub fn soft_delete(facts: &Facts) -> Vec<Need> {
    let need = |deletion: &Deletion| {
        let after = Some(&deletion.after)
            .filter(|one| one.status < 300 && facts.resource.soft_delete.is_none())?;
        let mark =
            deletion_mark(&after.body).filter(|_| deletion_mark(&deletion.before).is_none())?;
        let keys = facts.without_envelope(&tree::steps(&mark.keys))?;
        let field = Vec::from_iter(
            keys.iter()
                .filter_map(|key| gen_model::naming::attribute(key).ok()),
        )
        .join(".");
        let value = match mark.key().ends_with("status") || mark.key().ends_with("state") {
            true => json!({"field": field, "values": [mark.value]}),
            false => field.into(),
        };
        let evidence = format!(
            "a deleted object can still be read, with `{}` set",
            keys.join(".")
        );
        let fix = Fix::new(&["soft_delete"], value, &evidence);
        Some(
            overlay::with_property(
                facts,
                fix,
                facts.resource.operations.read.as_ref()?,
                &after.body,
                &mark.keys,
            )
            .into(),
        )
    };
    facts.table.deletion.iter().filter_map(need).collect()
}

/// Proposes `soft_delete` for the only boolean that the delete changed, whatever its name.
pub fn deletion_flag(facts: &Facts) -> Vec<Need> {
    let need = |deletion: &Deletion| {
        let after = &deletion.after;
        let has_no_known_mark =
            facts.resource.soft_delete.is_none() && deletion_mark(&after.body).is_none();
        (after.status < 300 && has_no_known_mark && deletion.is_unlisted).then_some(())?;
        let mut changed = members(&after.body);
        changed.retain(|one| {
            let had_it = |read: &Json| read.pointer(&one.pointer()) == Some(one.value);
            one.value.is_boolean() && !facts.table.reads().chain([&deletion.before]).any(had_it)
        });
        let [mark] = <[_; 1]>::try_from(changed).ok()?;
        let keys = facts.without_envelope(&tree::steps(&mark.keys))?;
        // Users may set an argument to that value too.
        let mut all = arguments(&facts.resource.attributes, DEEPEST).into_iter();
        (!all.any(|(path, _)| facts.test_plan.wire_keys(&path) == keys)).then_some(())?;
        let evidence = format!(
            "a deleted object can still be read, with `{}` set to {}",
            keys.join("."),
            mark.value
        );
        let sign = json!({"field": tree::spelled(&keys), "values": [mark.value]});
        let read = facts.resource.operations.read.as_ref()?;
        let fix = Fix::new(&["soft_delete"], sign, &evidence);
        Some(overlay::with_property(facts, fix, read, &after.body, &mark.keys).into())
    };
    facts.table.deletion.iter().filter_map(need).collect()
}
