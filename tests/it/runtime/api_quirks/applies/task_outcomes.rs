//! Where a task's outcome comes from, under Google's and Microsoft's guidelines and beyond them.

use super::*;

/// Widgets whose requests `script` answers, unless it returns `None`. The server has carried out each write by then.
async fn scripted(entry: &str, script: fn(&Request) -> Option<Response>) -> Bench {
    let respond = move |server: &mut Server, request: &Request| {
        let stored = server.respond(request);
        script(request).unwrap_or(stored)
    };
    bench(
        &document("patch", json!({}), json!({})),
        (7, entry),
        respond,
    )
    .await
}

fn accepted(header: &'static str, url: &str) -> Option<Response> {
    Some(Response::empty(202).header(header, url))
}

fn ok(body: Json) -> Option<Response> {
    Some(Response::new(200, body))
}

fn named(name: &str) -> Json {
    json!({"name": name})
}

#[tokio::test]
async fn a_stage_ends_no_task_and_a_failed_object_is_a_failure() {
    let mut bench = scripted("", |request| {
        match (request.line.as_str(), request.before) {
            ("POST /widgets", _) => accepted("location", "/tasks/9"),
            ("GET /tasks/9", 0) => ok(json!({"status": "ValidationCompleted"})),
            ("GET /tasks/9", 1) => ok(json!({"status": "RetryingAfterTimeout"})),
            ("GET /tasks/9", 2) => {
                ok(json!({"name": "a", "properties": {"provisioningState": "Accepted"}}))
            }
            ("GET /tasks/9", _) => {
                ok(json!({"name": "a", "properties": {"provisioningState": "Failed"}}))
            }
            _ => None,
        }
    })
    .await;
    assert_has(
        &bench.apply(&named("a")).await.unwrap_err(),
        "reports `Failed`",
    );
}

#[tokio::test]
async fn one_field_ends_a_task_and_another_says_whether_it_has_succeeded() {
    let entry = "wait: {operation: {url: 'header:X-Job', field: state, done: [over], outcome: grade, success: [A]}}";
    let mut bench = scripted(entry, |request| match request.line.as_str() {
        "POST /widgets" => {
            ok(json!({"id": "1", "name": "a"})).map(|one| one.header("x-job", "/jobs/8"))
        }
        "PATCH /widgets/1" => accepted("x-job", "/jobs/9"),
        "GET /jobs/8" => ok(json!({"state": "over", "grade": "A"})),
        "GET /jobs/9" => ok(json!({"state": "over", "grade": "F"})),
        _ => None,
    })
    .await;
    bench.converges(&named("a")).await;
    assert_has(&bench.apply(&named("b")).await.unwrap_err(), "`grade: F`");
}

#[tokio::test]
async fn a_finished_operation_is_not_polled() {
    let mut bench = scripted("", |request| match request.method() {
        "POST" => ok(json!({"name": "operations/9", "done": true, "response": {"id": "1"}})),
        "PATCH" => ok(json!({"done": true, "error": {"message": "no clay"}})),
        _ => None,
    })
    .await;
    bench.converges(&named("a")).await;
    assert_has(&bench.apply(&named("b")).await.unwrap_err(), "no clay");
    assert_eq!(bench.api.count("GET /operations/9"), 0);
}

#[tokio::test]
async fn a_monitor_may_move_and_the_result_may_be_at_the_first_location() {
    let mut bench = scripted("", |request| {
        match (request.line.as_str(), request.before) {
            ("POST /widgets", _) => accepted("azure-asyncoperation", "/statuses/9")
                .map(|one| one.header("location", "/results/9")),
            ("GET /statuses/9", _) => ok(json!({"name": "9", "status": "Succeeded"})),
            ("GET /widgets/9", _) => Some(Response::empty(404)),
            ("PATCH /widgets/1", _) => accepted("location", "/queue/3"),
            ("GET /queue/3", 0) => accepted("location", "/workers/4"),
            ("GET /workers/4", _) => ok(json!({"status": "failed", "message": "no clay"})),
            _ => None,
        }
    })
    .await;
    bench.converges(&named("a")).await;
    assert_eq!(bench.api.count("GET /results/9"), 1);
    assert_has(&bench.apply(&named("b")).await.unwrap_err(), "no clay");
}

#[tokio::test]
async fn the_objects_id_never_stands_for_that_of_a_task() {
    let entry =
        "wait: {after: [update], operation: {url: '/tasks/{id}', field: state, done: [done]}}";
    let mut bench = scripted(entry, |request| match (request.method(), request.before) {
        ("PATCH", 0) => Some(Response::empty(202)),
        ("PATCH", _) => Some(Response::raw(200, r#"{"id": 4"#)),
        _ => None,
    })
    .await;
    bench.converges(&named("a")).await;
    for name in ["b", "c"] {
        assert_has(&bench.apply(&named(name)).await.unwrap_err(), "is unknown");
    }
    assert_eq!(bench.api.count("GET /tasks/1"), 0);
}

#[tokio::test]
async fn a_read_decides_after_a_task_that_cannot_be_followed() {
    let mut bench = scripted("", |request| {
        accepted("x-job-id", "9").filter(|_| request.method() == "PATCH")
    })
    .await;
    bench.converges(&named("a")).await;
    bench.converges(&named("b")).await;
}

#[tokio::test]
async fn a_tainted_object_is_not_replaced_while_its_task_runs() {
    let mut bench = scripted("timeouts: {create: 2s, read: 1s}", |request| match request
        .line
        .as_str()
    {
        "POST /widgets" => ok(json!({"id": "1", "name": "a"}))
            .map(|one| one.header("operation-location", "/jobs/9")),
        "GET /jobs/9" => ok(json!({"status": "Running"})),
        _ => None,
    })
    .await;
    assert_has(
        &bench.apply(&named("a")).await.unwrap_err(),
        "timeouts.create",
    );
    let refused = bench
        .core
        .plan(WIDGET, named("a"))
        .await
        .map(drop)
        .unwrap_err();
    assert_has(&refused.to_string(), "The create has not finished");
}

#[tokio::test]
async fn a_repeated_delete_waits_for_its_own_task() {
    let mut reads = None;
    let respond = move |server: &mut Server, request: &Request| match (request.method(), &mut reads)
    {
        ("DELETE", None) => {
            reads = Some(0);
            Response::empty(504)
        }
        ("DELETE", _) => Response::new(409, json!({"message": "Another operation is in progress"})),
        (_, Some(2)) => Response::new(404, json!({"message": "no such widget"})),
        (_, count) => {
            *count = count.map(|count| count + 1);
            server.respond(request)
        }
    };
    let mut bench = bench(
        &document("patch", json!({}), json!({})),
        (7, "timeouts: {delete: 1m}"),
        respond,
    )
    .await;
    bench.converges(&named("a")).await;
    assert_eq!(bench.destroy().await.as_deref(), Ok(""));
}

#[tokio::test]
async fn the_line_for_a_stopped_task_asks_for_its_outcome() {
    let entry = "timeouts: {create: 2s}";
    let mut bench = scripted(entry, |request| match request.line.as_str() {
        "POST /widgets" => accepted("location", "/jobs/9"),
        "GET /jobs/9" => ok(json!({"status": "stopped", "grade": "F"})),
        _ => None,
    })
    .await;
    assert_has(
        &bench.apply(&named("a")).await.unwrap_err(),
        "done: [stopped], outcome: PROPERTY",
    );
}

#[tokio::test]
async fn a_response_with_only_the_id_of_a_task_is_followed() {
    let (text, flag) = (json!({"type": "string"}), json!({"type": "boolean"}));
    let object = |properties: Json| json!({"type": "object", "properties": properties});
    let returning = |properties: Json| json!({"200": {"description": "", "content": {"application/json": {"schema": object(properties)}}}});
    let described = json!({"type": "string", "description": "The task's UPID."});
    for ((name, id), path, task, report) in [
        (
            ("task", &text),
            "/_tasks/{key}",
            json!({"completed": flag}),
            json!({"completed": true, "error": "no clay"}),
        ),
        (
            ("data", &described),
            "/tasks/{key}/status",
            json!({"data": object(json!({"status": text, "exitstatus": text}))}),
            json!({"data": {"status": "stopped", "exitstatus": "no clay"}}),
        ),
    ] {
        let mut document = document("patch", json!({}), json!({}));
        document["paths"]["/widgets/{id}"]["patch"]["responses"] = returning(json!({name: id}));
        document["paths"][path] =
            json!({"parameters": parameters(&["key"]), "get": {"responses": returning(task)}});
        let respond = move |server: &mut Server, request: &Request| match request.method() {
            _ if request.path() == path.replace("{key}", "9") => Response::new(200, report.clone()),
            "PATCH" => Response::new(200, json!({name: "9"})),
            _ => server.respond(request),
        };
        let mut bench = bench(&document, (7, ""), respond).await;
        bench.converges(&named("a")).await;
        assert_has(&bench.apply(&named("b")).await.unwrap_err(), "no clay");
    }
}
