//! Distinguishes a successful response that omits an empty collection from one that is about something else, such as the
//! *notice* `{"status": "maintenance"}`. Only the first can show that an object is gone.

use super::{paging, reports_error, reports_success};
use crate::declaration::Operation;
use crate::value::embedded;
use tfsdk::value::json::Json;
use tfsdk_conventions::{PropertyPath, Template, envelope, fold, id, is_listed, status};

/// The folded names of the properties in which a server reports its condition.
const CONDITIONS: &str = "status statuscode state code message msg detail reason notice warning \
    maintenance error errors ok success";

/// Those that may accompany a condition.
const CIRCUMSTANCES: &str = "title type details retryafter until time timestamp requestid traceid";

/// Those by which an envelope describes its list, beside ids and pagination.
const OF_LISTS: &str = "kind object apiversion schemas odatacontext etag self selflink href url \
    limit offset start size pagesize perpage maxresults requestid responsemetadata";

/// Whether `json` only reports a condition, which is not success.
pub(crate) fn is_notice(json: &Json) -> bool {
    let members = json.as_object().into_iter().flatten();
    let mut has_condition = false;
    for (name, value) in members {
        let name = fold(name);
        let is_text = value.scalar_text().is_some() || matches!(value, Json::Bool(_));
        let is_error = name.starts_with("error") && reports_error(json);
        if is_error || is_text && is_listed(&name, CONDITIONS) {
            has_condition |= *value != Json::Bool(false) || reports_error(json);
        } else if !value.is_null() && !is_listed(&name, CIRCUMSTANCES) {
            return false;
        }
    }
    has_condition && !says_all_is_well(json)
}

/// Whether `json` reports a condition other than success, whatever else it has. It then needs evidence to count as more
/// than a notice.
pub(crate) fn has_condition(json: &Json) -> bool {
    let is_condition = |(name, value): (&String, &Json)| {
        let is_set =
            *value == Json::Bool(true) || value.as_str().is_some_and(|text| !text.is_empty());
        is_set && is_listed(&fold(name), CONDITIONS)
    };
    json.as_object().into_iter().flatten().any(is_condition) && !says_all_is_well(json)
}

/// Whether `json` has the key of an object, a parameter of `read`, or pagination, none of which a notice has.
fn answers(read: &Operation, json: &Json) -> bool {
    let mut members = json.as_object().into_iter().flatten();
    members.any(|(name, _)| {
        let folded = fold(name);
        let is_key = id::KEYS.contains(&folded.as_str()) && !is_listed(&folded, CONDITIONS);
        let mut parameters = Template::new(read.path).parameters();
        is_key
            || parameters.any(|parameter| fold(parameter) == folded)
            || paging::is_metadata(read.pages, name)
    })
}

/// Whether `json` reports an error and nothing else. An object that keeps its last error has more.
pub(crate) fn is_only_error(json: &Json) -> bool {
    reports_error(json) && is_notice(json)
}

fn says_all_is_well(json: &Json) -> bool {
    let mut members = json.as_object().into_iter().flatten();
    let has_good_news = members.any(|(name, value)| {
        let is_condition = is_listed(&fold(name), CONDITIONS) || envelope::is_short_report(name);
        is_condition
            && value
                .scalar_text()
                .is_some_and(|text| is_good_news(name, &text))
    });
    (has_good_news || reports_success(json)) && !reports_error(json)
}

/// `"status": "OK"`, `"code": 0` or `"message": "No records found."`
fn is_good_news(name: &str, text: &str) -> bool {
    let text = text.trim_end_matches('.').to_lowercase();
    let is_about_no_results = text.starts_with("no ")
        && (text.split(' ')).any(|word| is_listed(word, "more results records items data"));
    is_about_no_results
        || is_listed(&text, "ok success active enabled 0 200")
        || status::is_succeeded(&text)
        || fold(name) == "status" && text == "true"
}

/// Whether `json`, which has no collection at the `unwraps` of `read`, means that the collection is empty.
///
/// An envelope exists only for its list, so it must be recognisable without it. A parent object may have any properties.
pub(crate) fn omits_collection(read: &Operation, json: &Json) -> bool {
    if denies_collection(read, json) {
        return true;
    }
    let first_step = PropertyPath::new(read.unwraps).steps().next();
    let is_bare_envelope =
        first_step.is_some_and(|name| json.get(&name).is_none() && is_in_envelope(read, &name));
    parent_omits_collection(read, json) && (!is_bare_envelope || describes_list(read, json))
}

/// Like [`omits_collection`], if `json` is known to be a parent object.
pub(crate) fn parent_omits_collection(read: &Operation, json: &Json) -> bool {
    let mut holder = json;
    for step in PropertyPath::new(read.unwraps).steps() {
        match holder.get(&step) {
            // Go writes null for an empty list, and a conversion from XML an empty string.
            Some(Json::Null) => return !reports_error(json),
            Some(Json::String(text)) => return text.is_empty(),
            Some(Json::Bool(_) | Json::Number(_)) => return false,
            Some(inner) => holder = inner,
            None => break,
        }
    }
    let is_answer = answers(read, json) || answers(read, holder);
    !is_notice(holder) && (is_answer || !has_condition(holder))
}

/// Whether the response to `read` only wraps its `property`, as that to `GET /boxes` wraps `boxes` or `items`.
fn is_in_envelope(read: &Operation, property: &str) -> bool {
    let last_segment = read.path.trim_end_matches('/').rsplit('/').next();
    let is_named_by_path = last_segment.is_some_and(|segment| fold(segment) == fold(property));
    let is_generic = envelope::is_generic(property.trim_end_matches('s'));
    !super::gone::selects(property) && (read.pages.is_some() || is_named_by_path || is_generic)
}

fn describes_list(read: &Operation, json: &Json) -> bool {
    let Some(members) = json.as_object() else {
        return json.is_null();
    };
    let is_of_list =
        |name: &String| is_listed(&fold(name), OF_LISTS) || envelope::is_metadata(name);
    members.is_empty()
        || answers(read, json)
        || members.keys().any(is_of_list)
        || says_all_is_well(json)
        || only_confirms(json)
}

/// Whether `json` reports success or a count of zero under any name, as `{"result": "ok"}` and `{"hits": 0}` do, and
/// nothing else that could be news, such as `"index": "rebuilding"` or objects under another name than the list's.
fn only_confirms(json: &Json) -> bool {
    let (mut has_good_news, mut has_other_news) = (false, false);
    embedded::walk("", json, &mut |name, value| {
        if value
            .scalar_text()
            .is_some_and(|text| is_good_news(name, &text))
        {
            has_good_news = true;
            return;
        }
        has_other_news |= match value {
            Json::Array(elements) => !elements.is_empty(),
            Json::Bool(is_set) => *is_set,
            // A version or a time begins with a digit.
            Json::String(text) => text.starts_with(char::is_alphabetic),
            _ => false,
        };
    });
    has_good_news && !has_other_news && !reports_error(json)
}

/// Whether `json` has a message such as "No boxes found" for `GET /boxes`.
fn denies_collection(read: &Operation, json: &Json) -> bool {
    let collection = read.path.trim_end_matches('/').rsplit('/').next();
    let collection = fold(collection.unwrap_or_default());
    if collection.is_empty() {
        return false;
    }
    let start = format!("no{collection}");
    let mut texts = json
        .as_object()
        .into_iter()
        .flatten()
        .filter_map(|(_, value)| value.as_str());
    texts.any(|text| fold(text).starts_with(&start)) && !reports_error(json)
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
            let found = [&list, &parent].map(|read| omits_collection(read, &json));
            assert_eq!(found, [by_list, by_parent], "{body}");
        }
    }
}
