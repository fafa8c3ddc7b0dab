//! An object's own status delays, fails or ends a write, although neither the document nor the mapping lists its values.

use super::{Bench, Server, WIDGET, assert_has, bench, document};
use fake_api::{Request, Response};
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

fn with_status() -> Json {
    let computed = |kind| json!({"=": {"type": kind, "readOnly": true}});
    let read = json!({"size": "string", "status": computed("string"), "error": computed("string"), "active": computed("boolean")});
    document("patch", json!({"size": "string"}), read)
}

/// A request with `method` returns `code`. It and the reads after it show one of the `changes` each.
async fn changing(entry: &str, (method, code): (&'static str, u16), changes: Vec<Json>) -> Bench {
    let mut changes = changes.into_iter();
    let respond = move |server: &mut Server, request: &Request| {
        if !matches!(request.path(), "/widgets" | "/widgets/1") {
            return Response::new(404, json!({}));
        }
        let is_trigger = request.method() == method;
        if !(is_trigger && method != "POST") {
            let response = server.respond(request);
            if request.method() == "POST" {
                (server.widget["status"], server.widget["active"]) =
                    (json!("running"), json!(true));
                server.widget["error"] = Json::Null;
            } else if request.path() == "/widgets" || server.widget.is_null() {
                return response;
            }
        }
        if is_trigger {
            server.other = json!("triggered");
        }
        if !server.other.is_null()
            && let Some(Json::Object(change)) = changes.next()
        {
            server.widget.as_object_mut().unwrap().extend(change);
        }
        Response::new(if is_trigger { code } else { 200 }, server.widget.clone())
    };
    bench(&with_status(), (7, entry), respond).await
}

fn statuses(values: &str) -> Vec<Json> {
    values
        .split(' ')
        .map(|value| json!({"status": value}))
        .collect()
}

fn sized(size: &str) -> Json {
    json!({"name": "a", "size": size})
}

#[tokio::test]
async fn a_failed_object_fails_its_create() {
    let failed = json!({"status": "failed", "error": "no clay"});
    for (code, changes) in [
        (201, vec![failed.clone()]),
        (202, vec![json!({"status": "provisioning"}), failed.clone()]),
        (202, vec![json!({"status": "pending"}), failed]),
    ] {
        let mut bench = changing("", ("POST", code), changes).await;
        assert_has(
            &bench.apply(&sized("s")).await.unwrap_err(),
            "`status` is `failed`: no clay",
        );
        assert_eq!(bench.core.state(WIDGET).unwrap().json()["status"], "failed");
    }
}

#[tokio::test]
async fn a_create_waits_for_work_and_for_nothing_else() {
    for (entry, values, reads) in [
        ("", "provisioning ready", 1),
        ("", "processing ready", 1),
        ("", "pending", 0),
        ("", "trialing", 0),
        ("wait: none", "provisioning", 0),
    ] {
        let mut bench = changing(entry, ("POST", 201), statuses(values)).await;
        assert_eq!(bench.apply(&sized("s")).await.as_deref(), Ok(""));
        assert_eq!(bench.api.count("GET /widgets/1"), reads, "{values}");
        assert_eq!(
            bench.core.state(WIDGET).unwrap().json()["status"].as_str(),
            values.split(' ').next_back()
        );
    }
}

#[tokio::test]
async fn an_update_in_progress_is_sent_once() {
    let mut changes = statuses("updating updating");
    changes.push(json!({"status": "running", "size": "l"}));
    let mut bench = changing("", ("PATCH", 200), changes).await;
    bench.converges(&sized("s")).await;
    bench.converges(&sized("l")).await;
    assert_eq!(bench.api.count("PATCH /widgets/1"), 1);
}

#[tokio::test]
async fn only_a_new_failure_fails_an_update() {
    let failed = json!({"status": "failed", "size": "l"});
    let mut bench = changing("", ("PATCH", 200), vec![failed, json!({"size": "xl"})]).await;
    bench.converges(&sized("s")).await;
    assert_has(
        &bench.apply(&sized("l")).await.unwrap_err(),
        "`status` is `failed`",
    );
    assert_eq!(bench.core.state(WIDGET).unwrap().json()["size"], "l");
    assert_eq!(bench.apply(&sized("xl")).await.as_deref(), Ok(""));
}

#[tokio::test]
async fn a_status_or_mark_that_the_delete_has_changed_ends_it() {
    for change in [
        json!({"status": "canceled"}),
        json!({"status": "closed"}),
        json!({"active": false}),
    ] {
        let mut bench = changing("", ("DELETE", 200), vec![change.clone()]).await;
        bench.converges(&sized("s")).await;
        assert_eq!(bench.destroy().await.as_deref(), Ok(""), "{change}");
    }
    for (status, error) in [
        ("error", "has the status `error`"),
        ("ready", "still returns the object"),
    ] {
        let mut bench = changing("", ("DELETE", 200), statuses(status)).await;
        bench.converges(&sized("s")).await;
        assert_has(&bench.destroy().await.unwrap_err(), error);
    }
}

#[tokio::test]
async fn a_task_that_cannot_be_polled_fails_only_a_change_that_no_read_shows() {
    let document = document(
        "patch",
        json!({"size": "string", "password": "string"}),
        json!({"size": "string"}),
    );
    let respond = |server: &mut Server, request: &Request| {
        let response = server.respond(request);
        server
            .widget
            .as_object_mut()
            .map(|widget| widget.remove("password"));
        match request.method() {
            "PATCH" => Response::new(202, json!({"job_id": "j1"})),
            _ => response,
        }
    };
    let mut bench = bench(&document, (7, ""), respond).await;
    let config = |size, password| json!({"name": "a", "size": size, "password": password});
    bench.converges(&config("s", "first-secret")).await;
    bench.converges(&config("l", "first-secret")).await;
    let changed = config("l", "second-secret");
    assert_has(
        &bench.apply(&changed).await.unwrap_err(),
        "a task in `job_id`, which the provider cannot poll",
    );
    bench.plan(&changed).await.expect(Action::Update);
}
