//! The verdicts on the bodies of polls.

use super::verdict::*;
use crate::declaration::Wait;
use crate::declaration::{operation_in_answer, operation_in_header, status};
use tfsdk::value::json::Json;

fn json(text: &str) -> Json {
    Json::parse(text).unwrap()
}

/// `Failed` is shown with its message.
fn verdict(wait: &Wait, body: &str) -> String {
    match Report::new(wait, &json(body), "9").verdict(true) {
        Some(Verdict::Running(_)) => "running".to_owned(),
        Some(Verdict::Succeeded) => "succeeded".to_owned(),
        Some(Verdict::Failed(_, message)) => format!("failed {}", message.unwrap_or_default()),
        Some(Verdict::Unknown(_)) => "unknown".to_owned(),
        None => "none".to_owned(),
    }
}

#[test]
fn listed_statuses_count_in_any_spelling() {
    let wait = status("state").done(&["READY", "1"]).fail(&["Canceled"]);
    let of = |status| as_listed(&wait, status, None);
    assert_eq!(
        [of("READY"), of("ready"), of("1")],
        [const { Verdict::Succeeded }; 3]
    );
    assert_eq!(
        of("CANCELLED"),
        Verdict::Failed("CANCELLED".to_owned(), None)
    );
    assert_eq!(of("-1"), Verdict::Unknown("-1".to_owned()));
}

#[test]
fn declared_tasks_are_understood() {
    let google = operation_in_answer("name")
        .field("done")
        .done(&["true"])
        .error("error");
    let lxd = operation_in_answer("operation")
        .field("metadata.status")
        .done(&["Success"])
        .fail(&["Failure"])
        .message("metadata.err");
    for (wait, body, expected) in [
        (&google, r#"{"done": true, "response": {}}"#, "succeeded"),
        (&google, r#"{"done": false}"#, "running"),
        (&google, r#"{"name": "operations/1"}"#, "running"),
        (
            &google,
            r#"{"done": true, "error": {"code": 8, "message": "no quota"}}"#,
            "failed no quota",
        ),
        (
            &lxd,
            r#"{"metadata": {"status": "Success", "err": ""}}"#,
            "succeeded",
        ),
        (
            &lxd,
            r#"{"metadata": {"status": "Failure", "err": "no image"}}"#,
            "failed no image",
        ),
        (&lxd, r#"{"metadata": {"status": "Cancelled"}}"#, "failed "),
        (&lxd, r#"{"metadata": {"status": "Done"}}"#, "unknown"),
        (&lxd, r#"{"name": "operations/1"}"#, "none"),
    ] {
        assert_eq!(verdict(wait, body), expected, "{body}");
    }
}

#[test]
fn a_task_without_a_field_succeeds_only_by_a_known_word() {
    for (body, expected) in [
        (
            r#"{"state": "SUCCEEDED", "error": "first try"}"#,
            "succeeded",
        ),
        (
            r#"{"status": "done", "error": {"code": 0, "message": "OK"}}"#,
            "succeeded",
        ),
        (
            r#"{"status": "done", "error": {"message": "no clay"}}"#,
            "failed no clay",
        ),
        (r#"{"status": "completed", "result": "failed"}"#, "failed "),
        (r#"{"status": "ok", "done": false}"#, "running"),
        (
            r#"{"status": "success", "data": {"id": 9, "status": "queued"}}"#,
            "running",
        ),
        (
            r#"{"status": "success", "data": {"id": 1, "status": "running"}}"#,
            "succeeded",
        ),
        (
            r#"{"status": {"phase": "Failed", "reason": "no room"}}"#,
            "failed no room",
        ),
        (r#"{"status": "parked"}"#, "unknown"),
        (r#"{"percent": 40}"#, "none"),
    ] {
        assert_eq!(
            verdict(&operation_in_header("Location"), body),
            expected,
            "{body}"
        );
    }
}

#[test]
fn places_lead_through_arrays() {
    let body = json(r#"{"links": {"actions": [{"href": "/a"}, {"href": "/b"}]}, "x": {"1": 2}}"#);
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

#[test]
fn a_second_property_may_have_the_outcome() {
    let unstated = operation_in_header("Location");
    let ended = unstated.field("status").done(&["stopped"]);
    let stated = ended.outcome("grade", &["A"]);
    let only_second = unstated.field("exitstatus").done(&["OK"]);
    for (wait, body, expected) in [
        (
            &stated,
            r#"{"status": "stopped", "grade": "a"}"#,
            "succeeded",
        ),
        (&stated, r#"{"status": "stopped", "grade": "F"}"#, "failed "),
        (&stated, r#"{"status": "running", "grade": "A"}"#, "running"),
        (&stated, r#"{"status": "stopped"}"#, "running"),
        (
            &ended,
            r#"{"status": "stopped", "exitstatus": "no memory"}"#,
            "failed ",
        ),
        (
            &unstated,
            r#"{"status": "stopped", "exitstatus": "OK"}"#,
            "succeeded",
        ),
        (
            &unstated,
            r#"{"status": "stopped", "exit_code": -1}"#,
            "failed ",
        ),
        (&unstated, r#"{"status": "stopped"}"#, "unknown"),
        (
            &unstated,
            r#"{"status": "completed", "conclusion": "action_required"}"#,
            "failed ",
        ),
        (
            &unstated,
            r#"{"status": "completed", "result": "partiallySucceeded"}"#,
            "failed ",
        ),
        (
            &unstated,
            r#"{"status": "completed", "result": {"status": "error"}}"#,
            "failed ",
        ),
        (
            &unstated,
            r#"{"status": "completed", "result": "k7"}"#,
            "succeeded",
        ),
        (
            &unstated,
            r#"{"status": "done", "error_message": "no clay"}"#,
            "failed no clay",
        ),
        (
            &unstated,
            r#"{"finished": true, "isError": true}"#,
            "failed ",
        ),
        (
            &unstated,
            r#"{"status": "done", "failures": [], "succeeded": 3}"#,
            "succeeded",
        ),
        (&only_second, r#"{"status": "running"}"#, "running"),
    ] {
        assert_eq!(verdict(wait, body), expected, "{body}");
    }
}

#[test]
fn only_three_statuses_end_an_operation_of_azure() {
    let azure = operation_in_header("Azure-AsyncOperation").field("status");
    for (status, expected) in [
        ("Succeeded", "succeeded"),
        ("Cancelled", "failed "),
        ("Finished", "unknown"),
        ("ProbeFailed", "unknown"),
    ] {
        assert_eq!(
            verdict(&azure, &format!(r#"{{"status": "{status}"}}"#)),
            expected
        );
    }
}
