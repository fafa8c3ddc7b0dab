//! Recognises an object that the server still returns, but has marked as deleted: by the declared property, or by a guess
//! from names and values.
//!
//! ```text
//! {"status": "deleted"}                     deleted
//! {"deleted_at": A_PAST_TIME}               deleted
//! {"deleted_at": "0001-01-01T00:00:00Z"}    not deleted: that is a zero time
//! {"deleted_items": 3}                      not deleted
//! ```

use crate::declaration::SoftDelete;
use crate::value::pointer;
use tfsdk::value::json::Json;
use tfsdk_conventions::fold;
use tfsdk_conventions::status::marks_deletion;

/// Whether the object has the declared `sign`: one of its values, or any value if it lists none.
pub(crate) fn is_deleted(sign: &SoftDelete, object: &Json) -> bool {
    let Some(value) = object.pointer(&pointer::of(sign.field)) else {
        return false;
    };
    if sign.values.is_empty() {
        return !is_unset(value);
    }
    let text = match value {
        Json::String(text) => text.clone(),
        Json::Bool(_) | Json::Number(_) => value.to_string(),
        _ => return false,
    };
    sign.values.contains(&text.as_str())
}

/// The pointer of a property that seems to mark `object` as deleted, and its value if it is a status.
pub(crate) fn deletion_mark(object: &Json) -> Option<(String, Option<String>)> {
    object.as_object()?.iter().find_map(|(name, value)| {
        let (folded, pointer) = (fold(name), format!("/{}", pointer::escape(name)));
        let is_status = folded.ends_with("status") || folded.ends_with("state");
        if is_status && let Some(status) = value.as_str() {
            return marks_deletion(&status.to_lowercase())
                .then(|| (pointer, Some(status.to_owned())));
        }
        let is_scalar = !matches!(value, Json::Array(_) | Json::Object(_));
        (names_deletion(&folded) && is_scalar && !is_unset(value)).then_some((pointer, None))
    })
}

/// Whether the name is that of a flag such as `archived`, or of a time such as `deleted_at`. Other names do not count,
/// since an object that exists may have `deleted_items`, or an `expired_at` in the future.
fn names_deletion(folded_name: &str) -> bool {
    let is_flag = folded_name.ends_with("ed");
    let is_time = (["at", "on", "time", "date"].iter()).any(|ending| folded_name.ends_with(ending));
    let is_past_time = is_time && !folded_name.starts_with("expired");
    marks_deletion(folded_name) && (is_flag || is_past_time)
}

/// Whether the value stands for none. Go, .NET and MySQL write a zero time where others write null.
pub(super) fn is_unset(value: &Json) -> bool {
    const ZERO_TIMES: [&str; 4] = [
        "0001-01-01",
        "0000-00-00",
        "1970-01-01T00:00:00",
        "1970-01-01 00:00:00",
    ];
    if matches!(value, Json::Null | Json::Bool(false)) {
        return true;
    }
    let Some(text) = value.scalar_text() else {
        return false;
    };
    matches!(&*text, "" | "0") || ZERO_TIMES.iter().any(|zero| text.starts_with(zero))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::declaration::{deleted_at, deleted_once_set};

    #[test]
    fn a_zero_time_is_no_deletion() {
        let is_deleted = |value: &str| {
            let object = Json::parse(&format!(r#"{{"deleted_at": {value}}}"#)).unwrap();
            is_deleted(&deleted_once_set("deleted_at"), &object)
        };
        assert!(!is_deleted("0") && !is_deleted(r#""0001-01-01T00:00:00Z""#));
        assert!(is_deleted("1700000000") && is_deleted(r#""2001-01-01T00:00:00Z""#));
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
