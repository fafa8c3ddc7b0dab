//! Candidates for the whole object: its envelope, its id, and how the server shows that it is gone.

use super::Evidence;
use crate::live::body::{self, members, normalised};
use crate::live::fix::Fix;
use crate::live::outcome::{Cause, Step};
use crate::live::server::{Exchange, deletion_mark};
use crate::model::Presence;
use serde_json::{Value as Json, json};
use tfsdk_conventions::{envelope, id};

/// The pointer of the object in `body` that has most of the resource's properties.
fn best_object(evidence: &Evidence, body: &Json) -> Option<String> {
    let attributes = &evidence.recipe.resource.attributes;
    let score = |object: &Json| {
        let has = |wire: &str| {
            object
                .get(
                    wire.trim_start_matches('/')
                        .split('/')
                        .next()
                        .unwrap_or(wire),
                )
                .is_some()
        };
        attributes.values().filter(|one| has(&one.wire)).count()
    };
    let nested = members(body)
        .into_iter()
        .filter(|one| one.value.is_object() && one.keys.len() <= 3);
    let start = if body.is_array() { "/0" } else { "" };
    let nested = nested.map(|one| (score(one.value), format!("{start}{}", one.pointer())));
    let root = (score(body.get(0).unwrap_or(body)), start.to_owned());
    let best = [root]
        .into_iter()
        .chain(nested)
        .min_by_key(|(score, _)| std::cmp::Reverse(*score));
    best.filter(|(score, _)| *score > 0)
        .map(|(_, pointer)| pointer)
}

fn unwrap_value(pointer: &str) -> Json {
    pointer
        .strip_prefix('/')
        .filter(|key| !key.contains(['/', '~']) && *key != "0")
        .unwrap_or(pointer)
        .into()
}

pub fn envelope(evidence: &Evidence) -> Vec<Fix> {
    let (failure, operations) = (evidence.failure, &evidence.recipe.resource.operations);
    let creation = failure
        .object
        .as_ref()
        .and_then(|one| one.creation.as_ref())
        .filter(|one| one.is_success() && one.status != 202 && evidence.step <= Step::Plan);
    let read = operations
        .read
        .as_ref()
        .filter(|read| read.among.is_empty());
    let responses = [
        ("read", read, failure.stored.as_ref()),
        (
            "create",
            Some(&operations.create),
            creation.map(|one| &one.body),
        ),
    ];
    let mut found = Vec::new();
    for (key, operation, body) in responses
        .into_iter()
        .filter(|_| failure.rejection().is_none())
    {
        let pointer = body.and_then(|body| best_object(evidence, body));
        if let Some((operation, pointer)) = operation
            .zip(pointer)
            .filter(|(operation, pointer)| operation.unwraps != *pointer)
        {
            let place = if pointer.is_empty() {
                "without an envelope".to_owned()
            } else {
                format!("in `{pointer}`")
            };
            found.push((
                key,
                unwrap_value(&pointer),
                format!(
                    "{} {} returns the object {place}",
                    operation.method.as_str(),
                    operation.path
                ),
            ));
        }
    }
    let variants = |keys: &[&str], value: &Json, evidence: &str| {
        let plain = Fix::new(&[keys, &["unwrap"]].concat(), value.clone(), evidence);
        [
            plain.clone(),
            plain.and(&[keys, &["undocumented"]].concat(), true.into()),
        ]
    };
    let mut fixes = Vec::new();
    if let [(_, read, why), (_, create, _)] = &found[..]
        && read != create
    {
        let both = Fix::new(&["read", "unwrap"], read.clone(), why)
            .and(&["create", "unwrap"], create.clone());
        fixes.extend([
            both.clone(),
            both.and(&["read", "undocumented"], true.into())
                .and(&["create", "undocumented"], true.into()),
        ]);
    }
    for (key, value, why) in &found {
        fixes.extend(variants(&[], value, why));
        fixes.extend(variants(&[key], value, why));
    }
    fixes
}

pub fn id(evidence: &Evidence) -> Vec<Fix> {
    let failure = evidence.failure;
    let is_about_id = evidence.step == Step::Create && failure.cause != Cause::NotStored
        || failure.cause == Cause::WrongId;
    let Some(object) = failure.object.as_ref().filter(|_| is_about_id) else {
        return Vec::new();
    };
    let (Some(route), Some(creation)) = (
        object.read.as_ref().or(object.delete.as_ref()),
        &object.creation,
    ) else {
        return Vec::new();
    };
    let Some(id) = object
        .own_attributes(route)
        .last()
        .and_then(|name| object.ids.first()?.get(*name))
    else {
        return Vec::new();
    };
    let is_id = |value: &Json| {
        body::text(value).is_some_and(|text| {
            text == *id || text.trim_end_matches('/').ends_with(&format!("/{id}"))
        })
    };
    let fix = |source: String, place: &str| {
        Fix::new(
            &["id"],
            source.into(),
            &format!("GET {} finds the object by {place}", route.path),
        )
    };
    let mut fixes = Vec::new();
    for (body, origin) in [(&creation.body, "response"), (&creation.sent, "request")] {
        for member in members(body)
            .into_iter()
            .filter(|one| is_id(one.value))
            .take(2)
        {
            let place = format!("`{}` of the create {origin}", member.keys.join("."));
            let attribute = evidence
                .recipe
                .resource
                .attributes
                .iter()
                .find(|(_, one)| normalised(&one.wire) == member.key());
            fixes.extend(attribute.map(|(name, _)| fix(name.clone(), &place)));
            fixes.extend((origin == "response").then(|| fix(member.pointer(), &place)));
        }
    }
    let headers = creation.headers.iter().filter(|(name, value)| {
        *name != "content-length" && value.to_str().is_ok_and(|text| is_id(&text.into()))
    });
    for (name, _) in headers {
        let name = if name == "location" {
            "Location"
        } else {
            name.as_str()
        };
        fixes.push(fix(
            format!("header:{name}"),
            &format!("the header `{name}`"),
        ));
    }
    let listed = evidence
        .recipe
        .resource
        .operations
        .list
        .as_ref()
        .zip(evidence.recipe.name.as_ref())
        .filter(|_| fixes.is_empty());
    if let Some((list, name)) = listed {
        let find = json!({"list": format!("{} {}", list.method.as_str(), list.path), "where": {evidence.recipe.wire_keys(name).join("."): name}});
        fixes.push(Fix::new(
            &["find"],
            find,
            "the create returns no id, and the list has the object",
        ));
    }
    fixes
}

/// An id that the document asks for, although only the server can choose it.
pub fn assigned_id(evidence: &Evidence) -> Vec<Fix> {
    let (failure, recipe) = (evidence.failure, evidence.recipe);
    let rejected = failure
        .rejection()
        .filter(|_| evidence.step == Step::Create);
    let id = recipe.resource.import.last().filter(|name| {
        id::ASSIGNED.contains(&name.as_str())
            && !failure.config[name.as_str()].is_null()
            && !recipe.is_overridden(name)
    });
    let fix = |(rejected, name): (&Exchange, &String)| {
        let why = format!("a create with `{name}` returns {}", rejected.status);
        Fix::new(&["attributes", name, "computed"], true.into(), &why)
    };
    rejected.zip(id).map(fix).into_iter().collect()
}

/// A deleted object that is read as one without its content.
pub fn emptied(evidence: &Evidence) -> Vec<Fix> {
    let failure = evidence.failure;
    let stored = failure
        .stored
        .iter()
        .filter(|_| matches!(evidence.step, Step::Destroy | Step::Disappears))
        .filter(|stored| deletion_mark(stored).is_none());
    let sent = failure
        .object
        .as_ref()
        .and_then(|one| Some(&one.creation.as_ref()?.sent));
    let properties = stored.filter_map(Json::as_object).flatten();
    // A property that was empty before the delete would match objects that exist.
    let emptied = properties.filter(|(key, value)| {
        let has_value = |object: &Json| !body::is_empty(&object[key]);
        body::is_empty(value)
            && sent.is_some_and(has_value)
            && failure.before.value().is_some_and(has_value)
    });
    let body: Json = emptied
        .map(|(key, value)| (key.clone(), value.clone()))
        .collect();
    let plain = Fix::new(
        &["read", "gone"],
        json!([404, {"status": 200, "body": body}]),
        "a deleted object is read with empty values",
    );
    // Without these arguments, a new object would count as gone.
    let attributes = evidence.recipe.resource.attributes.iter();
    let needed = attributes
        .filter(|(_, one)| one.presence != Presence::Required && body.get(&one.wire).is_some());
    let fix = needed.fold(plain, |fix, (name, _)| {
        fix.and(&["attributes", name, "required"], true.into())
    });
    (!body::is_empty(&body))
        .then_some(fix)
        .into_iter()
        .collect()
}

/// A request envelope that the server's error names.
pub fn wrapper(evidence: &Evidence) -> Vec<Fix> {
    let Some(rejected) = evidence
        .failure
        .rejection()
        .filter(|one| matches!(one.status, 400 | 422))
    else {
        return Vec::new();
    };
    let key = if evidence.step == Step::Create {
        "create"
    } else {
        "update"
    };
    let own = evidence
        .analysis
        .short(&evidence.recipe.type_name)
        .rsplit('_')
        .next()
        .unwrap_or_default();
    let (message, operations) = (
        rejected.body.to_string().to_lowercase(),
        &evidence.recipe.resource.operations,
    );
    let is_missing = ["missing", "required", "expected", "must"]
        .iter()
        .any(|word| message.contains(word));
    let words: Vec<_> = message
        .split(|c: char| !c.is_alphanumeric() && c != '_')
        .collect();
    let named = [own]
        .into_iter()
        .chain(envelope::OF_REQUESTS.iter().copied())
        .filter(|name| is_missing && words.contains(name) && rejected.body.get(name).is_none());
    let of_create = Some(operations.create.wraps.as_str()).filter(|name| !name.is_empty());
    let names = of_create
        .into_iter()
        .chain(named)
        .filter(|name| rejected.sent.get(name).is_none());
    let fix = |name: &str| {
        let why = format!(
            "the server returns {} unless the body is inside `{name}`",
            rejected.status
        );
        Fix::new(&[key, "wrap"], name.into(), &why).and(&[key, "undocumented"], true.into())
    };
    names.take(2).map(fix).collect()
}

pub fn gone(evidence: &Evidence) -> Vec<Fix> {
    let Some(read) = evidence
        .failure
        .object
        .as_ref()
        .and_then(|one| one.read.as_ref())
    else {
        return Vec::new();
    };
    let last = evidence
        .traffic()
        .find(|one| read.matches(&one.request).is_some());
    let is_unusual = |one: &&Exchange| {
        !matches!(one.status, 0 | 401 | 404 | 410 | 429)
            && (!one.is_success() || body::is_empty(&one.body))
    };
    let Some(missing) = last
        .filter(is_unusual)
        .filter(|_| evidence.failure.stored.is_none() && evidence.failure.rejection().is_none())
    else {
        return Vec::new();
    };
    let status = missing.status;
    let code = members(&missing.body).into_iter().find(|one| {
        one.keys.len() == 1 && one.key().ends_with("code") && *one.value != json!(status)
    });
    let bodies = match missing.is_success() {
        true => vec![if missing.body.is_null() {
            json!({})
        } else {
            missing.body.clone()
        }],
        false => code
            .map(|one| json!({one.keys[0]: one.value}))
            .into_iter()
            .chain(phrase(&missing.body, evidence.token).map(Json::from))
            .collect(),
    };
    let why = format!("GET {} returns {status} for a missing object", read.path);
    let mut entries: Vec<_> = bodies
        .into_iter()
        .map(|body| json!({"status": status, "body": body}))
        .collect();
    // Without a body to match, a denial or a server error would drop objects from the state.
    if entries.is_empty() && matches!(status, 400 | 422) {
        entries.push(status.into());
    }
    entries
        .into_iter()
        .map(|entry| Fix::new(&["gone"], json!([404, entry]), &why))
        .collect()
}

/// The part of an error text that does not depend on the object.
fn phrase(body: &Json, token: &str) -> Option<String> {
    let mut texts: Vec<_> = members(body)
        .iter()
        .map(|one| one.value)
        .chain([body])
        .collect();
    texts.extend(body::elements(body).into_iter().flat_map(|one| {
        members(one)
            .into_iter()
            .map(|member| member.value)
            .chain([one])
    }));
    let phrases = texts.into_iter().filter_map(Json::as_str).flat_map(|text| {
        let words: Vec<_> = text.split(' ').collect();
        let is_variable = |word: &&str| {
            word.to_lowercase().contains(token) || !word.chars().all(|c| c.is_ascii_alphabetic())
        };
        words
            .split(is_variable)
            .map(|run| run.join(" "))
            .collect::<Vec<_>>()
    });
    let says_missing = |phrase: &String| {
        phrase
            .to_lowercase()
            .split(' ')
            .any(|word| ["no", "not", "unknown", "missing", "invalid"].contains(&word))
    };
    phrases
        .filter(says_missing)
        .max_by_key(String::len)
        .filter(|phrase| phrase.contains(' '))
}

pub fn soft_delete(evidence: &Evidence) -> Vec<Fix> {
    let stored = evidence
        .failure
        .stored
        .as_ref()
        .filter(|_| matches!(evidence.step, Step::Destroy | Step::Disappears));
    let Some(mark) = stored.and_then(deletion_mark) else {
        return Vec::new();
    };
    let names: Vec<_> = mark
        .keys
        .iter()
        .filter_map(|key| crate::naming::attribute(key).ok())
        .collect();
    let why = format!(
        "a deleted object can still be read, with `{}` set",
        mark.keys.join(".")
    );
    let is_status = mark.key().ends_with("status") || mark.key().ends_with("state");
    let fix = |start: usize| match (names[start..].join("."), is_status) {
        (field, true) => Fix::new(
            &["soft_delete"],
            json!({"field": field, "values": [mark.value]}),
            &why,
        ),
        (field, false) => Fix::new(&["soft_delete"], field.into(), &why),
    };
    (0..names.len()).map(fix).collect()
}

pub fn lagging_reads(evidence: &Evidence) -> Vec<Fix> {
    let Some(object) = evidence
        .failure
        .object
        .as_ref()
        .filter(|_| evidence.step == Step::Create)
    else {
        return Vec::new();
    };
    let was_missing = evidence.traffic().any(|one| {
        !one.is_raw
            && one.status == 404
            && !object.is_created_in_place()
            && object.paths().any(|path| path == one.request.path)
    });
    let fix = Fix::new(
        &["consistency", "read_retry"],
        "30s".into(),
        "a new object is not found at first",
    );
    was_missing.then_some(fix).into_iter().collect()
}
