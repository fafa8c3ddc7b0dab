//! A create never records or overwrites an object that existed before.

use super::*;
use crate::declaration::operation_at;
use crate::mock::{Answer, Call, Front, Mock, answer, text};
use tfsdk::Value;

static CUP: &[Attribute] = &[
    string("id").computed(),
    string("name").required(),
    string("colour").optional(),
];
const CUPS: Binding = Binding::new()
    .create(put("/cups/{name}"))
    .read(get("/cups/{name}"))
    .delete(delete("/cups/{name}"));
const fn cup(binding: &'static Binding) -> Resource {
    Resource::new("kiosk_cup", CUP, binding)
}
static PUT: Resource = cup(&CUPS);
static POSTED: Resource = cup(&CUPS.create(post("/cups")));
static QUEUED: Resource = cup(&CUPS
    .create(post("/cups"))
    .waits(&[operation_at("/tasks/{task}")
        .field("status")
        .fail(&["failed"])
        .message("message")]));
static SINGLETON: Resource = cup(&CUPS
    .create(put("/cups/{name}/lid"))
    .read(get("/cups/{name}/lid")));
static SETTING: Resource = cup(&Binding::new()
    .create(put("/cups/{name}"))
    .read(get("/cups/{name}")));
static FOUND: Resource = cup(&Binding::new()
    .create(post("/cups"))
    .read(get("/cups/{id}"))
    .find(&get("/cups").among(&[("name", "name")])));

const OLD: &str = r#"{"id": "1", "name": "a", "colour": "blue"}"#;
const NEW: &str = r#"{"id": "2", "name": "a", "colour": "red"}"#;

/// The state, the messages, and whether anything was written.
async fn create(
    resource: &'static Resource,
    server: impl Fn(&Call) -> Answer + Send + Sync + 'static,
) -> (Value, String, bool) {
    let mock = Mock::start(server).await;
    let response = Front::new(resource, &mock)
        .await
        .create(&[("name", "a".into()), ("colour", "red".into())])
        .await;
    let wrote = mock.lines().iter().any(|line| !line.starts_with("GET"));
    (
        response.state().cloned().unwrap_or_default(),
        text(&response.diagnostics),
        wrote,
    )
}

fn taken(call: &Call) -> Answer {
    match call.line.as_str() {
        "GET /cups/a" | "GET /cups/a/lid" => answer(200, OLD),
        line if line.starts_with("GET") => answer(404, ""),
        _ => answer(200, NEW),
    }
}

#[tokio::test]
async fn a_taken_name_is_not_written_to() {
    for resource in [&PUT, &POSTED, &QUEUED] {
        let (state, messages, wrote) = create(resource, taken).await;
        assert_eq!((state, wrote), (Value::Null, false));
        assert!(messages.contains("Import it"), "{messages}");
    }
    let (_, messages, wrote) = create(&PUT, |_| answer(503, "")).await;
    assert!(
        !wrote && messages.contains("Nothing was created"),
        "{messages}"
    );
}

#[tokio::test]
async fn settings_and_placeholders_are_no_conflict() {
    fn reading(call: &Call, read: Answer) -> Answer {
        if call.line.starts_with("GET") {
            read
        } else {
            answer(200, NEW)
        }
    }
    type Server = fn(&Call) -> Answer;
    let cases: [(&str, &Resource, Server); 6] = [
        ("singleton", &SINGLETON, taken),
        ("setting", &SETTING, taken),
        ("any name is found", &PUT, |call| {
            reading(call, answer(200, OLD))
        }),
        ("400 for a missing object", &PUT, |call| {
            reading(
                call,
                answer(400, r#"{"message": "No such cup: it does not exist"}"#),
            )
        }),
        ("500 for a missing object", &PUT, |call| {
            reading(call, answer(500, r#"{"message": "cup not found"}"#))
        }),
        ("just deleted", &PUT, |call| {
            if call.before < 2 {
                taken(call)
            } else {
                answer(404, "")
            }
        }),
    ];
    for (name, resource, server) in cases {
        let (_, messages, wrote) = create(resource, server).await;
        assert_eq!((messages.as_str(), wrote), ("", true), "{name}");
    }
}

#[tokio::test]
async fn a_failed_job_is_recorded_only_if_the_name_was_free() {
    for (before, reason, is_recorded) in [
        (404, "no clay", true),
        (404, "It already exists", false),
        (403, "no clay", false),
    ] {
        let (state, messages, _) = create(&QUEUED, move |call| match call.line.as_str() {
            // Only what the API reports counts, not a word in the task's URL.
            "POST /cups" => answer(202, r#"{"task": "duplicate"}"#),
            "GET /tasks/duplicate" => answer(
                200,
                format!(r#"{{"status": "failed", "message": "{reason}"}}"#),
            ),
            _ => answer(before, ""),
        })
        .await;
        assert!(messages.contains(reason), "{messages}");
        assert_eq!(!state.is_null(), is_recorded, "{messages}");
    }
}

#[tokio::test]
async fn an_older_object_of_the_same_name_is_not_the_new_one() {
    for (response, adds, id) in [("", true, Some("2")), ("", false, None), (OLD, false, None)] {
        let (state, messages, _) = create(&FOUND, move |call| match call.line.as_str() {
            "POST /cups" => answer(200, response),
            "GET /cups" if adds && call.before > 1 => answer(200, format!("[{OLD}, {NEW}]")),
            "GET /cups" => answer(200, format!("[{OLD}]")),
            _ => answer(200, NEW),
        })
        .await;
        assert_eq!(
            state.attribute("id").and_then(Value::as_str),
            id,
            "{messages}"
        );
        assert_eq!(
            messages.contains("already existed"),
            id.is_none(),
            "{messages}"
        );
    }
}

#[tokio::test]
async fn a_refused_check_stops_an_upsert() {
    type Server = fn(&Call) -> Answer;
    fn refusing(call: &Call, status: u16) -> Answer {
        match call.line.starts_with("GET") {
            true => answer(status, ""),
            false => answer(200, NEW),
        }
    }
    let servers: [(Server, &str); 3] = [
        (|call| refusing(call, 400), "gone: [404, 410, 400]"),
        (|call| refusing(call, 403), "gone: [404, 410, 403]"),
        (|call| refusing(call, 500), "gone: [404, 410, 500]"),
    ];
    for (server, line) in servers {
        let (_, messages, wrote) = create(&PUT, server).await;
        assert!(!wrote && messages.contains(line), "{messages}");
    }
}
