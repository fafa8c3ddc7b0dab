//! Distinguishes a successful response that omits an empty collection from one that is about something else. Only the
//! first shows that an object, which would be in that collection, is gone.
//!
//! ```text
//! GET /boxes, whose list is at /boxes
//!
//! {"total": 0}                     the list is empty
//! {"message": "No boxes found"}    the list is empty
//! {"status": "maintenance"}        a notice, which shows nothing
//! {"ready": false, "indexed": 0}   shows nothing either
//! {"colour": "red"}                not recognisable as the envelope of a list
//! ```
//!
//! `read.unwraps` is the pointer to the collection. The response is either an *envelope*, which exists only for its
//! list, or a *parent* object that has the collection among other properties, as `GET /shelves/7` has `/spec/boxes`.
//! A parent may have any properties, so it only must not be a notice. An envelope must also look like that of a list.

use super::notice::{is_good_news, names_condition, says_all_is_well};
use super::{has_condition, is_notice, paging, reports_error};
use crate::declaration::{Operation, Safeguard};
use crate::value::embedded;
use tfsdk::value::json::Json;
use tfsdk_conventions::{PropertyPath, Template, envelope, fold, id, is_listed, placeholder};

/// The folded names of the properties by which an envelope describes its list, beside ids and pagination.
const OF_LISTS: &str = "kind object apiversion schemas odatacontext etag self selflink href url \
    limit offset start size pagesize perpage maxresults requestid responsemetadata";

/// The folded names under which a response counts its results, or has its return code.
const OF_RESULTS: &str = "count total found hits matches records results rows result rc ret";

/// Whether `json`, which has no collection at the `unwraps` of `read`, means that the collection is empty.
pub(crate) fn omits_collection(read: &Operation, json: &Json, safeguards: &[Safeguard]) -> bool {
    if says_none_found(read, json) {
        return true;
    }
    let passes_as_parent = parent_omits_collection(read, json);
    if is_envelope_without_list(read, json) {
        let is_doubtful = safeguards.contains(&Safeguard::Absence) && has_unknown_news(read, json);
        return passes_as_parent && describes_list(read, json, safeguards) && !is_doubtful;
    }
    passes_as_parent
}

/// Whether the response to `read` should be an envelope, and `json` lacks the very property that it should wrap.
fn is_envelope_without_list(read: &Operation, json: &Json) -> bool {
    let Some(property) = PropertyPath::new(read.unwraps).steps().next() else {
        return false;
    };
    json.get(&property).is_none() && is_in_envelope(read, &property)
}

/// Like [`omits_collection`], if `json` is known to be a parent object. Follows `unwraps` as far as it leads, and
/// checks that the last object on the way is not just a notice.
pub(crate) fn parent_omits_collection(read: &Operation, json: &Json) -> bool {
    let mut holder = json;
    for step in PropertyPath::new(read.unwraps).steps() {
        match holder.get(&step) {
            // Go writes null for an empty list, and a conversion from XML an empty string.
            Some(Json::Null) => return !reports_error(json),
            Some(Json::String(text)) => return text.is_empty(),
            // A scalar on the way shows that the response has another shape.
            Some(Json::Bool(_) | Json::Number(_)) => return false,
            Some(inner) => holder = inner,
            None => break,
        }
    }
    if is_notice(holder) {
        return false;
    }
    // A `status` or a `message` may be the parent's own, but only if something else identifies the parent.
    let is_identified = is_about_request(read, json) || is_about_request(read, holder);
    is_identified || !has_condition(holder)
}

/// Whether `json` has a property beside the collection of `read` that it would also have without elements: an id, a report of
/// success, or a zero value, which a server that omits an empty list with everything else would have omitted.
pub(crate) fn has_lasting_property(read: &Operation, json: &Json) -> bool {
    let is_lasting = |(name, value): (&String, &Json)| {
        let is_zero = value.is_null()
            || value
                .scalar_text()
                .is_some_and(|text| matches!(text.as_str(), "" | "0" | "false"));
        is_zero || id::KEYS.contains(&fold(name).as_str())
    };
    let collection = PropertyPath::new(read.unwraps)
        .steps()
        .next()
        .unwrap_or_default();
    let members = json.as_object().into_iter().flatten();
    let mut others = members.filter(|(name, _)| **name != collection);
    others.any(is_lasting) || says_all_is_well(json)
}

/// Whether a step of `unwraps` selects one of any number of objects: `0`, `*` or a placeholder such as `{name}`.
pub(super) fn selects(step: &str) -> bool {
    matches!(step, "0" | "*") || placeholder::address(step).is_some()
}

/// Whether `json` has a key such as `id` or `name`, a path parameter of `read`, or pagination. A notice has none of
/// these.
fn is_about_request(read: &Operation, json: &Json) -> bool {
    let mut members = json.as_object().into_iter().flatten();
    members.any(|(name, _)| names_request(read, name))
}

fn names_request(read: &Operation, name: &str) -> bool {
    let folded = fold(name);
    let is_key = id::KEYS.contains(&folded.as_str()) && !names_condition(&folded);
    let is_parameter =
        (Template::new(read.path).parameters()).any(|parameter| fold(parameter) == folded);
    is_key || is_parameter || paging::is_metadata(read.pages, name)
}

fn is_of_list(name: &str) -> bool {
    is_listed(&fold(name), OF_LISTS) || envelope::is_metadata(name)
}

/// Whether `json` has a flag or a word that no envelope is known to have, as in `{"ready": false, "total": 0}`.
fn has_unknown_news(read: &Operation, json: &Json) -> bool {
    let is_known = |name: &str| {
        is_of_list(name)
            || names_request(read, name)
            || envelope::is_report(name)
            || envelope::is_short_report(name)
    };
    let mut members = json.as_object().into_iter().flatten();
    members.any(|(name, value)| {
        let is_news = matches!(value, Json::Bool(_)) || is_word(value);
        is_news && !is_known(name) && !is_good_news(name, value)
    })
}

/// Whether `json` has a word or a number other than 0 that is neither good news nor about a list or the request.
pub(crate) fn has_unknown_report(read: &Operation, json: &Json) -> bool {
    let mut members = json.as_object().into_iter().flatten();
    members.any(|(name, value)| {
        let is_known = is_of_list(name) || names_request(read, name) || is_good_news(name, value);
        (is_word(value) || matches!(value, Json::Number(_))) && !is_known
    })
}

/// A string that begins with a digit, such as a version or a time, reports nothing.
fn is_word(value: &Json) -> bool {
    (value.as_str()).is_some_and(|text| text.starts_with(char::is_alphabetic))
}

/// Whether the response to `read` only wraps its `property`, as that to `GET /boxes` wraps `boxes` or `items`.
fn is_in_envelope(read: &Operation, property: &str) -> bool {
    // With an `unwraps` such as `/0`, the response is the collection itself.
    if selects(property) {
        return false;
    }
    let is_named_by_path = collection_name(read) == fold(property);
    let is_generic = envelope::is_generic(property.trim_end_matches('s'));
    let is_paginated = read.pages.is_some();
    is_paginated || is_named_by_path || is_generic
}

/// Whether `json` is recognisable as the envelope of an empty list: it is empty, has metadata of a list, or reports
/// success.
fn describes_list(read: &Operation, json: &Json, safeguards: &[Safeguard]) -> bool {
    let Some(members) = json.as_object() else {
        return json.is_null();
    };
    members.is_empty()
        || is_about_request(read, json)
        || members.keys().any(|name| is_of_list(name))
        || says_all_is_well(json)
        || only_confirms(json, safeguards.contains(&Safeguard::EmptyLists))
}

/// Whether `json` reports success or a count of zero, as `{"result": "ok"}` and `{"hits": 0}` do, and nothing else. A
/// word as in `"index": "rebuilding"`, a flag or a list with elements may mean that the collection is not empty. Unless it
/// `is_strict`, this takes any zero for such a count, and ignores a false flag.
fn only_confirms(json: &Json, is_strict: bool) -> bool {
    let (mut has_good_news, mut has_other_news) = (false, false);
    embedded::walk("", json, &mut |name, value| {
        if is_good_news(name, value) && !(is_strict && is_ambiguous(name, value)) {
            has_good_news = true;
            return;
        }
        has_other_news |= match value {
            Json::Array(elements) => !elements.is_empty(),
            Json::Bool(is_set) => *is_set || (is_strict && !names_condition(&fold(name))),
            _ => is_word(value),
        };
    });
    has_good_news && !has_other_news && !reports_error(json)
}

/// Whether the value is good news only under some names: `"hits": 0` is, and `"indexed": 0` or `"rebuild": "active"`
/// need not be.
fn is_ambiguous(name: &str, value: &Json) -> bool {
    let (name, text) = (fold(name), value.scalar_text().unwrap_or_default());
    let is_about_result =
        names_condition(&name) || name.ends_with("code") || is_listed(&name, OF_RESULTS);
    is_listed(&text.to_lowercase(), "0 200 active enabled") && !is_about_result
}

/// Whether `json` has a message such as "No boxes found" for `GET /boxes`.
fn says_none_found(read: &Operation, json: &Json) -> bool {
    let collection = collection_name(read);
    if collection.is_empty() || reports_error(json) {
        return false;
    }
    let start = format!("no{collection}");
    let members = json.as_object().into_iter().flatten();
    let mut texts = members.filter_map(|(_, value)| value.as_str());
    texts.any(|text| fold(text).starts_with(&start))
}

/// The last segment of the path, folded.
fn collection_name(read: &Operation) -> String {
    let last_segment = read.path.trim_end_matches('/').rsplit('/').next();
    fold(last_segment.unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::declaration::get;

    #[test]
    fn only_an_envelope_or_a_parent_omits_a_collection() {
        let list = get("/boxes").unwraps("/boxes");
        let parent = get("/shelves/{id}").unwraps("/spec/boxes");
        for (body, by_list, by_parent) in [
            ("{}", true, true),
            ("null", true, true),
            (r#"{"boxes": null}"#, true, true),
            (r#"{"kind": "storage#boxes"}"#, true, true),
            (r#"{"TotalCount": 0}"#, true, true),
            (r#"{"status": "OK"}"#, true, true),
            (r#"{"code": 0, "msg": ""}"#, true, true),
            (r#"{"message": "No records found."}"#, true, true),
            (r#"{"id": 7, "status": "maintenance"}"#, true, true),
            (r#"{"result": "ok"}"#, true, true),
            (r#"{"header": {"outcome": "Success"}}"#, true, true),
            (r#"{"hits": 0, "took": 3}"#, true, true),
            (r#"{"result": "ok", "rows": [{"id": 7}]}"#, false, true),
            (r#"{"result": "later"}"#, false, true),
            (r#"{"health": "ok", "index": "rebuilding"}"#, false, true),
            (r#"{"message": "No boxes found"}"#, true, false),
            (r#"{"message": "No upstream found"}"#, false, false),
            (r#"{"colour": "red"}"#, false, true),
            (r#"{"maintenance": false}"#, false, true),
            (r#"{"maintenance": true}"#, false, false),
            (r#"{"status": "maintenance"}"#, false, false),
            (r#"{"message": "Later", "request_id": "a"}"#, false, false),
            (r#"{"status": "maintenance", "eta": "10m"}"#, false, false),
            (r#"{"status": "maintenance", "url": "/a"}"#, false, false),
            (r#"{"spec": "unavailable"}"#, false, false),
            (r#"{"spec": {"status": "loading"}}"#, false, false),
        ] {
            let json = Json::parse(body).unwrap();
            let found =
                [&list, &parent].map(|read| omits_collection(read, &json, Safeguard::UNDECLARED));
            assert_eq!(found, [by_list, by_parent], "{body}");
        }
    }

    #[test]
    fn each_safeguard_asks_for_more_evidence() {
        let list = get("/boxes").unwraps("/boxes");
        let levels = [&[], Safeguard::UNDECLARED, Safeguard::ALL];
        for (body, is_empty) in [
            (r#"{"result": "ok", "total": 0}"#, [true, true, true]),
            (r#"{"retCode": 0}"#, [true, true, true]),
            (r#"{"ready": false, "total": 0}"#, [true, true, false]),
            (r#"{"index": "cold", "limit": 9}"#, [true, true, false]),
            (r#"{"ready": false, "indexed": 0}"#, [true, false, false]),
            (r#"{"warm": false, "result": "ok"}"#, [true, false, false]),
            (r#"{"progress": 0}"#, [true, false, false]),
            (r#"{"rebuild": "active"}"#, [true, false, false]),
        ] {
            let json = Json::parse(body).unwrap();
            let found = levels.map(|safeguards| omits_collection(&list, &json, safeguards));
            assert_eq!(found, is_empty, "{body}");
        }
    }
}
