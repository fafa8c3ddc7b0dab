//! Matches the body of a response against a *pattern*: the JSON that a `gone` entry of the mapping has as its `body`.
//!
//! ```text
//! pattern                  matches
//! {"code": "NO_SUCH"}      {"code": "NO_SUCH", "text": "…"}
//! {"errors": [{"n": 4}]}   {"errors": [{"n": 1}, {"n": 4, "text": "…"}]}
//! "no mount"               an error with these words in any string
//! {}                       only {}
//! ```

use super::{Response, parse_quietly, reports_error};
use tfsdk::value::json::Json;
use tfsdk_conventions::text::decode_lossy;

pub(super) fn body_matches(pattern: &str, response: &Response) -> bool {
    match Json::parse(pattern) {
        Ok(Json::String(words)) if !words.trim().is_empty() => has_words(response, &words),
        Ok(pattern) => parse_quietly(&response.body).is_some_and(|body| contains(&body, &pattern)),
        Err(_) => false,
    }
}

fn has_words(response: &Response, words: &str) -> bool {
    let Some(body) = parse_quietly(&response.body) else {
        return decode_lossy(&response.body).contains(words);
    };
    // An object that exists may have the same words in its description.
    if response.is_success() && !reports_error(&body) {
        return body.as_str() == Some(words);
    }
    mentions(&body, words)
}

/// Whether a string at any depth contains `words`.
fn mentions(json: &Json, words: &str) -> bool {
    match json {
        Json::String(text) => text.contains(words),
        Json::Array(elements) => elements.iter().any(|element| mentions(element, words)),
        Json::Object(members) => members.values().any(|member| mentions(member, words)),
        _ => false,
    }
}

/// Whether `json` contains everything in `pattern`. An empty object or list matches only an empty one.
fn contains(json: &Json, pattern: &Json) -> bool {
    match (json, pattern) {
        (Json::Object(members), Json::Object(patterns)) if patterns.is_empty() => {
            members.is_empty()
        }
        (Json::Object(members), Json::Object(patterns)) => {
            (patterns.iter()).all(|(name, pattern)| {
                members
                    .get(name)
                    .is_some_and(|member| contains(member, pattern))
            })
        }
        (Json::Array(elements), Json::Array(patterns)) if !patterns.is_empty() => (patterns.iter())
            .all(|pattern| elements.iter().any(|element| contains(element, pattern))),
        _ => json == pattern,
    }
}

/// Like [`contains`], but `json` may omit a property that is null in `pattern`.
pub(super) fn contains_or_omits(json: &Json, pattern: &Json) -> bool {
    match (json, pattern) {
        (Json::Object(members), Json::Object(patterns)) if !patterns.is_empty() => patterns
            .iter()
            .all(|(name, pattern)| match members.get(name) {
                Some(member) => contains_or_omits(member, pattern),
                None => pattern.is_null(),
            }),
        _ => contains(json, pattern),
    }
}
