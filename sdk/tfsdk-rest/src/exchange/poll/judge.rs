//! Reads the status of an asynchronous operation or an object from a response. Pure.

use crate::declaration::Wait;
use tfsdk::value::json::Json;
use tfsdk_conventions::PropertyPath;

/// The progress of an operation or an object.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Verdict {
    Done,
    /// With the state, for the message when time runs out.
    Pending(String),
    /// With the status, and the API's message if it has one.
    Failed(String, Option<String>),
    /// The response has no status at the declared path.
    NoStatus,
}

pub(crate) fn of_state(wait: &Wait, state: &str, message: Option<String>) -> Verdict {
    if wait.fail.contains(&state) {
        Verdict::Failed(state.to_owned(), message)
    } else if wait.done.contains(&state) {
        Verdict::Done
    } else {
        Verdict::Pending(state.to_owned())
    }
}

/// Whether the wait ends when its field has no value, for which `done` has an empty string.
pub(crate) fn awaits_absence(wait: &Wait) -> bool {
    wait.done.contains(&"")
}

/// Judges the response to a poll of an operation.
pub(crate) fn of_operation(wait: &Wait, status: u16, json: Option<&Json>) -> Verdict {
    let text = |place: &str| {
        let found = json.map(|json| at(json, place)).unwrap_or_default();
        let said = found.into_iter().find_map(text_of)?;
        (!said.is_empty()).then_some(said)
    };
    let message = || match wait.message {
        "" => text(wait.error),
        place => text(place).or_else(|| text(wait.error)),
    };
    if !wait.error.is_empty()
        && text(wait.error).is_some_and(|said| !matches!(said.as_str(), "false" | "0"))
    {
        let state = text(wait.field).unwrap_or_else(|| "failed".to_owned());
        return Verdict::Failed(state, message());
    }
    if wait.field.is_empty() {
        return match status {
            202 => Verdict::Pending("202 Accepted".to_owned()),
            _ => Verdict::Done,
        };
    }
    match text(wait.field) {
        Some(state) => of_state(wait, &state, message()),
        None if status == 202 => Verdict::Pending("202 Accepted".to_owned()),
        None if awaits_absence(wait) && json.and_then(Json::as_object).is_some() => Verdict::Done,
        // JSON made of protocol buffers leaves false out.
        None if wait.done == ["true"] && json.and_then(Json::as_object).is_some() => {
            Verdict::Pending(format!("`{}` has no value", wait.field))
        }
        None => Verdict::NoStatus,
    }
}

/// The text of a scalar, or the message of an object.
fn text_of(json: &Json) -> Option<String> {
    match json {
        Json::Null => None,
        Json::Object(members) if members.is_empty() => None,
        Json::Array(elements) => elements.first().and_then(text_of),
        Json::Object(_) => {
            let mut known = ["message", "detail", "description", "code"].iter();
            let known = known.find_map(|name| json.get(name)?.scalar_text());
            known.or_else(|| Some(json.to_string()))
        }
        other => other.scalar_text(),
    }
}

/// The values at `place`: a JSON pointer or a dotted path, in which `*` is every element or member.
pub(crate) fn at<'a>(json: &'a Json, place: &str) -> Vec<&'a Json> {
    if place.is_empty() {
        return Vec::new();
    }
    if PropertyPath::new(place).is_pointer() {
        return crate::value::selection::each(json, place);
    }
    crate::value::selection::WALKER.each(json, place.split('.'))
}

/// Whether the status and message of a failed operation say that the name is taken.
pub(crate) fn says_taken(text: &str) -> bool {
    const PHRASES: [&str; 6] = [
        "already exist",
        "already_exist",
        "exists already",
        "taken",
        "duplicate",
        "conflict",
    ];
    let text = text.to_lowercase();
    PHRASES.iter().any(|phrase| text.contains(phrase))
}
#[cfg(test)]
mod tests {
    use super::*;
    use crate::declaration::{operation_in_answer, operation_in_header, status};

    fn json(text: &str) -> Json {
        Json::parse(text).unwrap()
    }

    fn failed(state: &str, message: &str) -> Verdict {
        Verdict::Failed(state.to_owned(), Some(message.to_owned()))
    }

    #[test]
    fn states_are_done_failed_or_neither() {
        let wait = status("state").done(&["READY", "true"]).fail(&["SPILLED"]);
        let of = |state| of_state(&wait, state, Some("on the floor".to_owned()));
        assert_eq!(of("READY"), Verdict::Done);
        assert_eq!(of("true"), Verdict::Done);
        assert_eq!(of("SPILLED"), failed("SPILLED", "on the floor"));
        assert_eq!(of("BREWING"), Verdict::Pending("BREWING".to_owned()));
        assert_eq!(of("ready"), Verdict::Pending("ready".to_owned()));
    }

    #[test]
    fn operations_of_real_apis_are_understood() {
        let google = operation_in_answer("name")
            .field("done")
            .done(&["true"])
            .error("error");
        let azure = operation_in_header("Azure-AsyncOperation")
            .field("status")
            .done(&["Succeeded"])
            .fail(&["Failed", "Canceled"])
            .message("error.message");
        let lxd = operation_in_answer("operation")
            .field("metadata.status")
            .done(&["Success"])
            .fail(&["Failure", "Cancelled"])
            .message("metadata.err");
        let bare = operation_in_header("Location");
        let pending = |text: &str| Verdict::Pending(text.to_owned());
        for (wait, status, body, verdict) in [
            (
                &google,
                200,
                r#"{"done": true, "response": {}}"#,
                Verdict::Done,
            ),
            (&google, 200, r#"{"done": false}"#, pending("false")),
            (
                &google,
                200,
                r#"{"done": true, "error": {"code": 8, "message": "no quota"}}"#,
                failed("true", "no quota"),
            ),
            (
                &google,
                200,
                r#"{"name": "operations/1"}"#,
                Verdict::Pending("`done` has no value".to_owned()),
            ),
            (
                &azure,
                200,
                r#"{"name": "operations/1"}"#,
                Verdict::NoStatus,
            ),
            (&azure, 200, r#"{"status": "Succeeded"}"#, Verdict::Done),
            (
                &azure,
                200,
                r#"{"status": "InProgress"}"#,
                pending("InProgress"),
            ),
            (&azure, 202, "{}", pending("202 Accepted")),
            (
                &azure,
                200,
                r#"{"status": "Failed", "error": {"code": "X", "message": "no room"}}"#,
                failed("Failed", "no room"),
            ),
            (
                &lxd,
                200,
                r#"{"metadata": {"status": "Success", "err": ""}}"#,
                Verdict::Done,
            ),
            (
                &lxd,
                200,
                r#"{"metadata": {"status": "Failure", "err": "no such image"}}"#,
                failed("Failure", "no such image"),
            ),
            (&bare, 202, "{}", pending("202 Accepted")),
            (&bare, 200, r#"{"id": 7}"#, Verdict::Done),
        ] {
            let said = of_operation(wait, status, Some(&json(body)));
            assert_eq!(said, verdict, "{wait:?} {body}");
        }
        assert_eq!(of_operation(&bare, 204, None), Verdict::Done);
        assert_eq!(of_operation(&azure, 204, None), Verdict::NoStatus);
    }

    #[test]
    fn places_lead_through_arrays() {
        let body =
            json(r#"{"links": {"actions": [{"href": "/a"}, {"href": "/b"}]}, "x": {"1": 2}}"#);
        let texts = |place| -> Vec<String> {
            at(&body, place)
                .into_iter()
                .filter_map(Json::scalar_text)
                .collect()
        };
        assert_eq!(texts("links.actions.*.href"), ["/a", "/b"]);
        assert_eq!(texts("links.actions.1.href"), ["/b"]);
        assert_eq!(texts("/links/actions/0/href"), ["/a"]);
        assert_eq!(texts("x.1"), ["2"]);
        assert_eq!(texts("x.*"), ["2"]);
        for nothing in [
            "",
            "links.actions",
            "links.actions.9.href",
            "links.*.x.y",
            "..",
            "*.*.*.*.*",
        ] {
            assert_eq!(texts(nothing), [""; 0], "{nothing}");
        }
    }
}
