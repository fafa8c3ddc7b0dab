//! Recognises a *notice*: a body that reports a *condition* of the server or the request, in place of the data that was
//! asked for. A notice never shows that an object is gone, or has no values.
//!
//! ```text
//! body                                       is_notice    has_condition
//! {"status": "maintenance"}                  yes          yes
//! {"status": "maintenance", "eta": "10m"}    no           yes: it may be a notice or an object
//! {"status": "OK"}                           no           no
//! ```

use super::{reports_error, reports_success};
use tfsdk::value::json::Json;
use tfsdk_conventions::{envelope, fold, is_listed, status};

/// The folded names of the properties in which a server reports its condition.
const CONDITIONS: &str = "status statuscode state code message msg detail reason notice warning \
    maintenance error errors ok success";

/// The folded names of the properties that a notice may have beside its condition.
const CIRCUMSTANCES: &str = "title type details retryafter until time timestamp requestid traceid";

/// Whether `json` only reports a condition, which is not success.
pub(crate) fn is_notice(json: &Json) -> bool {
    let mut reports_condition = false;
    for (name, value) in json.as_object().into_iter().flatten() {
        let name = fold(name);
        let is_scalar = value.scalar_text().is_some() || matches!(value, Json::Bool(_));
        let describes_error = name.starts_with("error") && reports_error(json);
        if describes_error || (is_scalar && names_condition(&name)) {
            // `"maintenance": false` reports nothing, but `"ok": false` does.
            reports_condition |= *value != Json::Bool(false) || reports_error(json);
        } else if !value.is_null() && !is_listed(&name, CIRCUMSTANCES) {
            // Any other property is data.
            return false;
        }
    }
    reports_condition && !says_all_is_well(json)
}

/// Whether `json` reports a condition other than success, whatever else it has. It then needs evidence to count as more
/// than a notice.
pub(crate) fn has_condition(json: &Json) -> bool {
    let is_condition = |(name, value): (&String, &Json)| {
        let is_set =
            *value == Json::Bool(true) || value.as_str().is_some_and(|text| !text.is_empty());
        is_set && names_condition(&fold(name))
    };
    json.as_object().into_iter().flatten().any(is_condition) && !says_all_is_well(json)
}

/// Whether `json` reports an error and nothing else. An object that keeps its last error has more.
pub(crate) fn is_only_error(json: &Json) -> bool {
    reports_error(json) && is_notice(json)
}

pub(super) fn names_condition(folded_name: &str) -> bool {
    is_listed(folded_name, CONDITIONS)
}

/// Whether `json` reports success, as `{"status": "OK"}` and `{"success": true}` do, and no error.
pub(super) fn says_all_is_well(json: &Json) -> bool {
    let mut members = json.as_object().into_iter().flatten();
    let has_good_news = members.any(|(name, value)| {
        let is_condition = names_condition(&fold(name)) || envelope::is_short_report(name);
        is_condition && is_good_news(name, value)
    });
    (has_good_news || reports_success(json)) && !reports_error(json)
}

/// Whether one property reports success or an empty result: `"status": "OK"`, `"code": 0` or `"message": "No records
/// found."`
pub(super) fn is_good_news(name: &str, value: &Json) -> bool {
    let Some(text) = value.scalar_text() else {
        return false;
    };
    let text = text.trim_end_matches('.').to_lowercase();
    let is_about_no_results = text.starts_with("no ")
        && (text.split(' ')).any(|word| is_listed(word, "more results records items data"));
    let is_success =
        is_listed(&text, "ok success active enabled 0 200") || status::is_succeeded(&text);
    let is_true_status = fold(name) == "status" && text == "true";
    is_about_no_results || is_success || is_true_status
}
