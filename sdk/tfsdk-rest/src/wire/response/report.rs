//! Decides whether a JSON body says that the request has failed or succeeded, whatever the status of its response.
//!
//! ```text
//! {"code": 500, "msg": "…", "data": null}     failed
//! {"errors": ["…"]}                           failed
//! {"ok": false}                               failed
//! {"id": 7, "status": "error", "msg": "…"}    neither: it is an object whose status is "error"
//! {"success": true}                           succeeded
//! ```

use tfsdk::value::json::Json;

const SUCCESS_FLAGS: [&str; 2] = ["ok", "success"];

/// The only properties that a report of the result may have. An object with a `status` of its own has others too.
const REPORT_MEMBERS: [&str; 5] = ["code", "status", "msg", "message", "timestamp"];

pub(crate) fn reports_error(json: &Json) -> bool {
    is_failed_report(json) || has_errors(json) || has_success_flag(json, false)
}

/// Whether `json` has `"ok": true` or `"success": true`. It may list errors all the same.
pub(crate) fn reports_success(json: &Json) -> bool {
    has_success_flag(json, true)
}

/// `{"code": 500, "msg": "…"}`, or JSend's `{"status": "fail", "message": "…"}`.
fn is_failed_report(json: &Json) -> bool {
    if !is_report(json) {
        return false;
    }
    let text_of = |name| json.get(name).and_then(Json::scalar_text);
    let code = text_of("code").and_then(|code| code.parse::<i64>().ok());
    // APIs use 0 or an HTTP status for success, and a negative or a higher code for errors.
    let has_error_code = code.is_some_and(|code| !(0..400).contains(&code));
    has_error_code || matches!(text_of("status").as_deref(), Some("error" | "fail"))
}

/// Whether `json` has a message, and no data.
fn is_report(json: &Json) -> bool {
    let Some(members) = json.as_object() else {
        return false;
    };
    let has_message = json.get("msg").is_some() || json.get("message").is_some();
    has_message
        && (members.iter())
            .all(|(name, value)| value.is_null() || REPORT_MEMBERS.contains(&name.as_str()))
}

/// `{"errors": ["…"]}`, but not `{"errors": []}` or `{"error": 0}`.
fn has_errors(json: &Json) -> bool {
    (["error", "errors"].iter()).any(|name| json.get(name).is_some_and(is_set))
}

fn has_success_flag(json: &Json, value: bool) -> bool {
    (SUCCESS_FLAGS.iter()).any(|name| json.get(name) == Some(&Json::Bool(value)))
}

fn is_set(json: &Json) -> bool {
    match json {
        Json::Null => false,
        Json::Bool(value) => *value,
        Json::Number(number) => !number.is_zero(),
        Json::String(text) => !text.is_empty(),
        Json::Array(elements) => !elements.is_empty(),
        Json::Object(members) => !members.is_empty(),
    }
}
