//! Recognises responses that mean that an object does not exist, or is soft-deleted.

use super::Response;
use crate::declaration::Operation;
use crate::declaration::{Gone, SoftDelete};
use tfsdk::value::json::Json;
use tfsdk_conventions::status::marks_deletion;
use tfsdk_conventions::{fold, placeholder};

/// Whether `response` is one of the `known` responses for a missing object, or 404 or 410 if there are none.
pub(crate) fn says_gone(known: &[Gone], response: &Response) -> bool {
    if known.is_empty() {
        return response.is_gone();
    }
    !response.is_rate_limited()
        && known.iter().any(|gone| {
            gone.status == response.status
                && (gone.body.is_empty() || body_has(gone.body, response))
        })
}

/// Whether `response` is empty where `known` expects null. That holds for a `GET` only: a write may return nothing.
pub(crate) fn is_empty_for_null(known: &[Gone], response: &Response) -> bool {
    let expects_null = |gone: &Gone| gone.status == response.status && gone.body == "null";
    response.body.is_empty() && response.cut_off.is_none() && known.iter().any(expects_null)
}

/// Whether the `response` to a read matches `wanted`, the `body` of an entry of `gone`.
pub(crate) fn read_has(wanted: &str, response: &Response) -> bool {
    let omits = || match [wanted.as_bytes(), &response.body].map(Json::parse_bytes) {
        [Ok(wanted), Ok(json)] => !super::reports_error(&json) && has_or_omits(&json, &wanted),
        _ => wanted == "null" && response.body.is_empty(),
    };
    wanted.is_empty() || body_has(wanted, response) || response.is_success() && omits()
}

/// Whether a successful response to `read` can mean that there is no object.
pub(crate) fn may_lack_object(read: &Operation) -> bool {
    read.unwraps.split('/').skip(1).any(selects)
        || read.gone.iter().any(|gone| gone.status / 100 == 2)
}

/// Whether this successful response means that there is no object: its list or map lacks the object or is omitted, or
/// it omits a property that `gone` expects to be null. Not for writes, whose responses may lack anything.
pub(crate) fn lacks_object(read: &Operation, status: u16, json: &Json) -> bool {
    let is_omitted = |gone: &Gone| {
        gone.status == status
            && Json::parse(gone.body).is_ok_and(|wanted| has_or_omits(json, &wanted))
    };
    let lacks_element = has_no_element(json, read.unwraps) && super::omits_collection(read, json);
    let is_mapped = read.gone.iter().any(is_omitted) && !super::is_notice(json);
    !super::reports_error(json) && (lacks_element || is_mapped)
}

/// Whether a successful response has null or an empty list in place of the object, or of its envelope.
pub(crate) fn has_nothing(read: &Operation, json: &Json) -> bool {
    let place = crate::value::pointer::of(read.unwraps);
    let slashes = place.match_indices('/').map(|(at, _)| at);
    let ends = slashes.chain([place.len()]);
    let mut values = ends.filter_map(|end| json.pointer(&place[..end]));
    values.any(|one| one.is_null() || one.as_array().is_some_and(<[Json]>::is_empty))
        && !super::reports_error(json)
}

/// Whether a step of `unwraps` selects one of any number of objects.
pub(super) fn selects(step: &str) -> bool {
    matches!(step, "0" | "*") || placeholder::address(step).is_some()
}

fn has_no_element(json: &Json, unwraps: &str) -> bool {
    let (mut place, mut steps) = (json, unwraps.split('/').skip(1).peekable());
    while let Some(step) = steps.next() {
        let inner = place.pointer(&format!("/{step}"));
        match (inner.filter(|one| !one.is_null()), place) {
            (Some(inner), _) => place = inner,
            (None, Json::Array(elements)) => return selects(step) && elements.is_empty(),
            (None, Json::Object(members)) if selects(step) => {
                return members.is_empty() || placeholder::address(step).is_some();
            }
            (None, Json::Object(_)) => return steps.peek().is_some_and(|next| selects(next)),
            (None, _) => return false,
        }
    }
    false
}

fn has_or_omits(json: &Json, wanted: &Json) -> bool {
    match (json, wanted) {
        (Json::Object(json), Json::Object(wanted)) if !wanted.is_empty() => {
            wanted.iter().all(|(name, wanted)| {
                json.get(name)
                    .map_or(wanted.is_null(), |found| has_or_omits(found, wanted))
            })
        }
        _ => has(json, wanted),
    }
}

fn body_has(wanted: &str, response: &Response) -> bool {
    match (Json::parse(wanted), Json::parse_bytes(&response.body)) {
        (Ok(Json::String(part)), body) if !part.trim().is_empty() => match body {
            // An object that exists may have the same words in its description.
            Ok(body) if response.is_success() && !super::reports_error(&body) => {
                body.as_str() == Some(&part)
            }
            Ok(body) => mentions(&body, &part),
            Err(_) => String::from_utf8_lossy(&response.body).contains(&part),
        },
        (Ok(wanted), Ok(body)) => has(&body, &wanted),
        _ => false,
    }
}

/// Whether a string at any depth contains `part`.
fn mentions(json: &Json, part: &str) -> bool {
    match json {
        Json::String(text) => text.contains(part),
        Json::Array(elements) => elements.iter().any(|one| mentions(one, part)),
        Json::Object(members) => members.values().any(|one| mentions(one, part)),
        _ => false,
    }
}

/// Whether `json` contains everything in `wanted`. An empty `wanted` object matches only an empty one.
fn has(json: &Json, wanted: &Json) -> bool {
    match (json, wanted) {
        (Json::Object(json), Json::Object(wanted)) if wanted.is_empty() => json.is_empty(),
        (Json::Object(json), Json::Object(wanted)) => wanted
            .iter()
            .all(|(name, wanted)| json.get(name).is_some_and(|found| has(found, wanted))),
        (Json::Array(json), Json::Array(wanted)) if !wanted.is_empty() => wanted
            .iter()
            .all(|wanted| json.iter().any(|found| has(found, wanted))),
        (json, wanted) => json == wanted,
    }
}

/// The pointer of a property that seems to mark `object` as deleted, and its value if it is a status.
pub(crate) fn deletion_mark(object: &Json) -> Option<(String, Option<String>)> {
    const TIME_ENDINGS: [&str; 4] = ["at", "on", "time", "date"];
    let is_time = |name: &str| TIME_ENDINGS.iter().any(|end| name.ends_with(end));
    object.as_object()?.iter().find_map(|(name, value)| {
        let (folded, place) = (fold(name), crate::value::pointer::escape(name));
        let is_status = folded.ends_with("status") || folded.ends_with("state");
        let status = value.as_str().filter(|_| is_status);
        let is_mark = match status {
            Some(status) => marks_deletion(&status.to_lowercase()),
            // A living object may have `deleted_items`, or an `expired_at` in the future.
            None => {
                let is_named =
                    folded.ends_with("ed") || is_time(&folded) && !folded.starts_with("expired");
                let is_scalar = !matches!(value, Json::Array(_) | Json::Object(_));
                marks_deletion(&folded) && is_named && is_scalar && !is_unset(value)
            }
        };
        is_mark.then(|| (format!("/{place}"), status.map(str::to_owned)))
    })
}

/// Whether the object shows that it was deleted.
pub(crate) fn is_deleted(sign: &SoftDelete, object: &Json) -> bool {
    let Some(found) = object.pointer(&crate::value::pointer::of(sign.field)) else {
        return false;
    };
    if sign.values.is_empty() {
        return !is_unset(found);
    }
    let text = match found {
        Json::String(text) => text.clone(),
        Json::Bool(_) | Json::Number(_) => found.to_string(),
        _ => return false,
    };
    sign.values.contains(&text.as_str())
}

/// Go, .NET and MySQL write a zero time where others write null.
pub(super) fn is_unset(value: &Json) -> bool {
    const ZERO_TIMES: [&str; 4] = [
        "0001-01-01",
        "0000-00-00",
        "1970-01-01T00:00:00",
        "1970-01-01 00:00:00",
    ];
    let text = value.scalar_text();
    matches!(value, Json::Null | Json::Bool(false))
        || text.is_some_and(|text| {
            matches!(&*text, "" | "0") || ZERO_TIMES.iter().any(|zero| text.starts_with(zero))
        })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::declaration::{deleted_at, deleted_once_set, gone, gone_with};

    #[test]
    fn a_zero_time_is_no_deletion() {
        let is_deleted = |value: &str| {
            let object = Json::parse(&format!(r#"{{"deleted_at": {value}}}"#)).unwrap();
            is_deleted(&deleted_once_set("deleted_at"), &object)
        };
        assert!(!is_deleted("0") && !is_deleted(r#""0001-01-01T00:00:00Z""#));
        assert!(is_deleted("1700000000") && is_deleted(r#""2001-01-01T00:00:00Z""#));
    }

    fn responding(status: u16, body: &str) -> Response {
        Response {
            status,
            body: body.as_bytes().to_vec(),
            ..Response::default()
        }
    }

    #[test]
    fn a_string_matches_part_of_an_error_text() {
        for (status, body, expected) in [
            (400, r#"{"errors": ["found no mount at kv/"]}"#, true),
            (400, r#"{"error": {"text": "no\u0020mount"}}"#, true),
            (500, "error: no mount at kv/", true),
            (400, r#"{"errors": ["permission denied"]}"#, false),
            (200, r#"{"error": "no mount at kv/"}"#, true),
            (200, r#"{"description": "has no mount yet"}"#, false),
        ] {
            let response = responding(status, body);
            assert_eq!(
                says_gone(&[gone_with(status, r#""no mount""#)], &response),
                expected,
                "{body}"
            );
            assert!(!says_gone(&[gone_with(status, r#""""#)], &response));
            assert!(!says_gone(
                &[gone_with(status, r#"{"error": "no mount"}"#)],
                &response
            ));
        }
    }

    #[test]
    fn a_rate_limit_never_means_gone() {
        let mut response = responding(403, "");
        assert!(says_gone(&[gone(403)], &response));
        response.retry_after = Some("9".to_owned());
        assert!(!says_gone(&[gone(403)], &response));
    }

    #[test]
    fn named_answers_replace_the_usual_ones() {
        const NAMED: &[Gone] = &[
            gone(404),
            gone_with(400, r#"{"error": {"code": "NO_SUCH"}}"#),
            gone_with(200, "{}"),
        ];
        let error = r#"{"error": {"code": "NO_SUCH", "text": "x"}}"#;
        for (known, status, body, expected) in [
            (&[][..], 404, "", true),
            (&[], 410, "", true),
            (&[], 400, error, false),
            (NAMED, 404, "", true),
            (NAMED, 410, "", false),
            (NAMED, 400, error, true),
            (NAMED, 400, r#"{"error": {"code": "OTHER"}}"#, false),
            (NAMED, 400, "no json", false),
            (NAMED, 200, "{}", true),
            (NAMED, 200, r#"{"id": 1}"#, false),
            (NAMED, 200, "", false),
        ] {
            let found = says_gone(known, &responding(status, body));
            assert_eq!(found, expected, "{status} {body}");
        }
    }

    #[test]
    fn deleted_objects_show_it() {
        let time = deleted_once_set("/deleted_at");
        let state = deleted_at("/meta/state", &["deleted", "3"]);
        for (sign, object, expected) in [
            (&time, r#"{"deleted_at": "2020-01-01"}"#, true),
            (&time, r#"{"deleted_at": true}"#, true),
            (&time, r#"{"deleted_at": null}"#, false),
            (&time, r#"{"deleted_at": false}"#, false),
            (&time, r#"{"deleted_at": ""}"#, false),
            (&time, "{}", false),
            (&state, r#"{"meta": {"state": "deleted"}}"#, true),
            (&state, r#"{"meta": {"state": 3}}"#, true),
            (&state, r#"{"meta": {"state": "active"}}"#, false),
            (&state, r#"{"meta": {}}"#, false),
        ] {
            let object = Json::parse(object).unwrap();
            assert_eq!(is_deleted(sign, &object), expected, "{object}");
        }
    }
}
