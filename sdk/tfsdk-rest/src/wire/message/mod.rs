//! Extracts the server's message from an error response, in the formats that APIs use.
//!
//! `details` finds the reasons beside it, `fields` the errors about single properties, and `prose` the properties that a
//! sentence names.

mod details;
mod fields;
mod prose;

pub(crate) use details::is_vague;
pub(crate) use fields::{FieldError, fields};
pub(crate) use prose::named_in;

use super::redaction;
use crate::value::secrets::{Ending, Secrets, Shown};
use tfsdk::value::json::Json;
use tfsdk_conventions::text::decode_lossy;

/// Characters of one message.
const LIMIT: usize = 600;

/// Characters of a message with all its field errors.
const TOTAL_LIMIT: usize = 12_000;

/// Field errors beyond this number are only counted.
const MAX_ERRORS: usize = 100;

/// The server's message; `None` if the body has none. Secrets are masked before a part is chosen.
pub(crate) fn of_server(
    content_type: &str,
    body: &[u8],
    ending: Ending,
    secrets: &Secrets,
) -> Option<Shown> {
    let text = decode_lossy(body);
    let (said, limit) = match Json::parse(&text) {
        Ok(mut json) => {
            mask(&mut json, secrets);
            match in_body(&json) {
                Some(said) => (said, TOTAL_LIMIT),
                None if json.is_null() => return None,
                None => (json.to_string(), LIMIT),
            }
        }
        Err(_) => {
            let text = secrets.mask_start(&text, ending, crate::value::secrets::SPACE);
            (in_text(content_type, &text), LIMIT)
        }
    };
    let said = secrets.shown(&said, limit);
    (!said.as_str().is_empty()).then_some(said)
}

/// [`of_server`] with the reasons that the response has beside it, for a person to read.
pub(crate) fn with_details(
    content_type: &str,
    body: &[u8],
    ending: Ending,
    secrets: &Secrets,
) -> Option<Shown> {
    let said = of_server(content_type, body, ending, secrets)?;
    let text = decode_lossy(body);
    let more = match Json::parse(&text) {
        Ok(json) if in_body(&json).is_some() => {
            reasons_beside(said.as_str(), json, secrets).join("; ")
        }
        Ok(_) => String::new(),
        Err(_) => {
            let text = secrets.mask_start(&text, ending, crate::value::secrets::SPACE);
            if text.trim_start().starts_with("<?xml") && !content_type.contains("html") {
                return Some(secrets.shown(&without_tags(&text), LIMIT));
            }
            let mut lines = text.lines().map(str::trim);
            let reason = lines.find(|line| !details::is_vague(line));
            let reason = reason.filter(|_| details::is_vague(said.as_str()) && !text.contains('<'));
            secrets.shown(reason.unwrap_or_default(), LIMIT).to_string()
        }
    };
    Some(match more.is_empty() {
        true => said,
        false => secrets.shown(&format!("{said} ({more})"), TOTAL_LIMIT),
    })
}

/// The reasons in `body` that `message` lacks, without secrets.
pub(crate) fn reasons_beside(message: &str, mut body: Json, secrets: &Secrets) -> Vec<String> {
    mask(&mut body, secrets);
    redaction::mask_by_name(&mut body, secrets);
    let reasons = details::further_reasons(message, &body);
    reasons.into_iter().map(str::to_owned).collect()
}

fn mask(json: &mut Json, secrets: &Secrets) {
    match json {
        Json::String(text) => *text = secrets.shown(text, LIMIT).to_string(),
        Json::Array(elements) => elements.iter_mut().for_each(|json| mask(json, secrets)),
        Json::Object(members) => {
            members.values_mut().for_each(|json| mask(json, secrets));
        }
        _ => {}
    }
}

/// Properties that hold a message, the most informative first.
const MESSAGES: &[&str] = &[
    "message",
    "msg",
    "error_description",
    "errorMessage",
    "exception_message",
    "description",
    "defaultMessage",
    "reason",
];

/// Properties that hold one or many messages, or an object that does.
const HOLDERS: &[&str] = &["error", "detail", "title", "errors", "details"];

/// Endings of the names of properties that list field errors, such as `invalid-params` or
/// `validationErrors`. RFC 9457 leaves the name to each API.
const LISTS: &[&str] = &[
    "errors",
    "detail",
    "details",
    "violations",
    "fields",
    "invalidparams",
    "invalidparameters",
    "causes",
    "issues",
];

/// Pointers to the field that an error is about.
const PLACES: &[&str] = &[
    "/loc",
    "/field",
    "/pointer",
    "/property",
    "/propertyPath",
    "/instancePath",
    "/parameter",
    "/param",
    "/header",
    "/source/pointer",
    "/source/parameter",
];

/// The same inside a list only: at the top, these hold the request's path or the error's class.
const LISTED_PLACES: &[&str] = &["/path", "/name", "/location", "/attr", "/key"];

fn in_body(json: &Json) -> Option<String> {
    let is_by_field = json.as_object().is_some_and(|members| {
        members.len() > 1 && members.values().all(|value| value.as_array().is_some())
    });
    match is_by_field {
        true => by_field(json),
        false => in_json(json).or_else(|| by_field(json)),
    }
}

fn in_json(json: &Json) -> Option<String> {
    match json {
        Json::String(text) => (!text.trim().is_empty()).then(|| text.clone()),
        Json::Array(elements) => joined(elements.iter().filter_map(in_element)),
        Json::Object(_) => Some(placed(place(json, PLACES), in_object(json)?)),
        _ => None,
    }
}

fn in_element(json: &Json) -> Option<String> {
    let Some(place) = place(json, PLACES).or_else(|| place(json, LISTED_PLACES)) else {
        return in_json(json);
    };
    let member = |name| in_json(json.get(name)?);
    let said = in_object(json).or_else(|| ["messages", "code"].into_iter().find_map(member));
    Some(placed(Some(place), said?))
}

/// The message of an object, followed by its field errors.
fn in_object(json: &Json) -> Option<String> {
    let members = json.as_object()?;
    // Each member is visited once, or nesting would take exponential time.
    let text = |name: &&str| in_json(members.get(*name).filter(|one| !is_list(name, one))?);
    let string = |name| json.get(name)?.as_str().filter(|text| !text.is_empty());
    let said = match (string("title"), string("detail")) {
        (Some(title), Some(detail)) => Some(format!("{title}: {detail}")),
        _ => MESSAGES.iter().chain(HOLDERS).find_map(text),
    };
    let lists = members.iter().filter(|(name, value)| is_list(name, value));
    match (said, joined(lists.filter_map(|(_, list)| in_list(list)))) {
        (Some(said), Some(more)) if !said.contains(&more) => Some(format!("{said} ({more})")),
        (said, more) => said.or(more),
    }
}

/// A list of errors, one error, or errors by field. A field may well be called `title` or `description`.
fn in_list(json: &Json) -> Option<String> {
    match json {
        Json::Object(_) if !is_one_error(json) => by_field(json),
        _ => in_json(json),
    }
}

fn is_list(name: &str, value: &Json) -> bool {
    let name = name.to_ascii_lowercase().replace(['-', '_'], "");
    matches!(value, Json::Array(_) | Json::Object(_)) && LISTS.iter().any(|end| name.ends_with(end))
}

fn is_one_error(json: &Json) -> bool {
    ["message", "msg"]
        .iter()
        .any(|name| json.get(name).and_then(Json::as_str).is_some())
}

/// Messages under the names of the fields that they are about.
fn by_field(json: &Json) -> Option<String> {
    let members = json.as_object()?.iter();
    joined(members.filter_map(|(field, said)| Some(format!("{field}: {}", in_list(said)?))))
}

fn joined(mut messages: impl Iterator<Item = String>) -> Option<String> {
    let mut shown: Vec<_> = messages.by_ref().take(MAX_ERRORS).collect();
    if let more @ 1.. = messages.count() {
        shown.push(format!("and {more} more"));
    }
    (!shown.is_empty()).then(|| shown.join("; "))
}

fn placed(place: Option<String>, said: String) -> String {
    match place {
        Some(place) => format!("{place}: {said}"),
        None => said,
    }
}

/// The field at the first of `pointers`: a name, or the steps of a path.
fn place(json: &Json, pointers: &[&str]) -> Option<String> {
    pointers.iter().find_map(|pointer| {
        let place = match json.pointer(pointer)? {
            Json::Array(steps) => {
                let steps = steps.iter().filter_map(Json::scalar_text);
                Vec::from_iter(steps.filter(|step| step != "body")).join(".")
            }
            other => other.as_str()?.to_owned(),
        };
        (!place.is_empty()).then_some(place)
    })
}

/// The title of an HTML page, or its text without tags; of other text, the first line.
fn in_text(content_type: &str, text: &str) -> String {
    let start = text.trim_start();
    let begins_with = |tag: &str| {
        let first = start.get(..tag.len());
        first.is_some_and(|first| first.eq_ignore_ascii_case(tag))
    };
    let is_html = content_type.contains("html") || begins_with("<!doctype") || begins_with("<html");
    if !is_html {
        return start.lines().next().unwrap_or_default().to_owned();
    }
    let lower = text.to_ascii_lowercase();
    let title = lower.find("<title").and_then(|start| {
        let from = start + lower[start..].find('>')? + 1;
        let to = from + lower[from..].find("</title")?;
        Some(text[from..to].to_owned())
    });
    title.unwrap_or_else(|| without_tags(text))
}

fn without_tags(html: &str) -> String {
    let mut text = String::new();
    let mut is_tag = false;
    for character in html.chars() {
        match character {
            '<' => is_tag = true,
            '>' => {
                is_tag = false;
                text.push(' ');
            }
            _ if !is_tag => text.push(character),
            _ => {}
        }
    }
    text
}

#[cfg(test)]
mod tests;
