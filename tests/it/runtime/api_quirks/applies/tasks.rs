//! A task's outcome is that of its write. `sweep::whole` has the interrupts, the timeouts and the usual words.

use super::*;

type Poll = fn(&Request) -> Response;

/// Widgets whose create has its usual response changed by `announce`. `poll` serves every path outside `/widgets`.
async fn with_task(mapping: (u8, &str), announce: fn(Response) -> Response, poll: Poll) -> Bench {
    let respond = move |server: &mut Server, request: &Request| match request.method() {
        _ if !request.path().starts_with("/widgets") => poll(request),
        "POST" => announce(server.respond(request)),
        _ => server.respond(request),
    };
    bench(&document("patch", json!({}), json!({})), mapping, respond).await
}

fn accepted_at(mut response: Response, location: &str) -> Response {
    response.status = 202;
    response.header("location", location)
}

fn linked(response: Response) -> Response {
    accepted_at(response, "/tasks/9")
}

fn named() -> Json {
    json!({"name": "a"})
}

#[tokio::test]
async fn a_failure_fails_the_apply_however_it_is_reported() {
    fn failed(status: u16) -> Response {
        Response::new(
            status,
            json!({"status": "Cancelled", "error": {"message": "no clay"}}),
        )
    }
    type Announcement = fn(Response) -> Response;
    let cases: [(Announcement, Poll); 6] = [
        (
            |created| created.header("operation-location", "/x/9"),
            |_| failed(200),
        ),
        (linked, |_| failed(404)),
        (linked, |_| {
            Response::new(422, json!({"message": "no clay"}))
        }),
        (linked, |_| {
            Response::new(200, json!({"status": "done", "error": "no clay"}))
        }),
        (
            |created| accepted_at(created, "/operationResults/9"),
            |_| failed(200),
        ),
        (
            |_| Response::new(200, json!({"name": "operations/9"})),
            |_| {
                Response::new(
                    200,
                    json!({"done": true, "error": {"code": 8, "message": "no clay"}}),
                )
            },
        ),
    ];
    for (announce, poll) in cases {
        for version in [5, 7] {
            let mut bench = with_task((version, ""), announce, poll).await;
            assert_has(&bench.apply(&named()).await.unwrap_err(), "no clay");
        }
    }
}

#[tokio::test]
async fn a_misread_template_falls_back_on_the_name_of_the_operation() {
    let entry =
        "wait: {operation: {url: '/operations/{name}', field: done, done: [true], error: error}}";
    let announce = |_| Response::new(200, json!({"name": "zones/a/operations/9"}));
    let poll: Poll = |request| match request.path() {
        "/zones/a/operations/9" => {
            Response::new(200, json!({"done": true, "error": {"message": "no clay"}}))
        }
        _ => Response::empty(404),
    };
    let mut bench = with_task((6, entry), announce, poll).await;
    assert_has(&bench.apply(&named()).await.unwrap_err(), "no clay");
}

#[tokio::test]
async fn an_update_is_followed_by_its_operation_id_or_its_provisioning_state() {
    let entry = "wait: {after: [delete], operation: {url: '/operations/{id}', field: status, done: [Succeeded]}}";
    for has_id in [true, false] {
        let respond = move |server: &mut Server, request: &Request| match request.method() {
            _ if request.path() == "/operations/9" => {
                Response::new(200, json!({"status": "Failed"}))
            }
            "PATCH" if has_id => server.respond(request).header("operation-id", "9"),
            "PATCH" => {
                server.widget["properties"] = json!({"provisioningState": "Accepted"});
                let response = server.respond(request);
                server.widget["properties"] = json!({"provisioningState": "Failed"});
                response
            }
            _ => server.respond(request),
        };
        let mut bench = bench(
            &document("patch", json!({}), json!({})),
            (7, entry),
            respond,
        )
        .await;
        bench.converges(&named()).await;
        assert_has(
            &bench.apply(&json!({"name": "b"})).await.unwrap_err(),
            "reports `Failed`",
        );
    }
}

#[tokio::test]
async fn a_303_leads_to_the_new_object() {
    let entry = "wait: {operation: {url: 'header:Location', field: state, done: [done]}}";
    for mapping in [(5, entry), (7, entry), (7, "")] {
        let announce = |_| Response::empty(202).header("location", "tasks/9");
        let mut bench = with_task(mapping, announce, |_| {
            Response::empty(303).header("location", "/widgets/1")
        })
        .await;
        bench.converges(&named()).await;
    }
}

#[tokio::test]
async fn an_unknown_outcome_names_the_line_that_settles_it() {
    let hidden: Poll = |_| Response::new(403, json!({"message": "not yours"}));
    let error = with_task((7, ""), linked, hidden)
        .await
        .apply(&named())
        .await
        .unwrap_err();
    assert_has(&error, "is unknown");
    let line = "safeguards: {known_outcomes: false}";
    assert_has(&error, line);
    let mapping = (7, line);
    let warning = with_task(mapping, linked, hidden)
        .await
        .apply(&named())
        .await
        .unwrap();
    assert_has(&warning, "is unknown");
}

#[tokio::test]
async fn a_timeout_names_the_status_that_nobody_has_classified() {
    let parked: Poll = |_| Response::new(200, json!({"state": "parked"}));
    let entry =
        "wait: {every: 1ms, operation: {url: 'header:Location', field: state, done: [done]}}";
    let mut bench = with_task((7, entry), linked, parked).await;
    let config = json!({"name": "a", "timeouts": {"create": "3s"}});
    assert_has(
        &bench.apply(&config).await.unwrap_err(),
        "done: [done, parked]",
    );
}

#[tokio::test]
async fn what_a_follow_up_has_made_is_no_task() {
    let mut document = document("patch", json!({}), json!({}));
    add(&mut document, "post", "labels", Json::Null);
    let respond = |server: &mut Server, request: &Request| match request.path() {
        "/widgets/1/labels" => {
            Response::new(201, json!({"id": "5"})).header("location", "/labels/5")
        }
        "/labels/5" => Response::new(200, json!({"id": "5"})),
        "/jobs/5" => Response::new(200, json!({"state": "failed"})),
        _ => server.respond(request),
    };
    for (after, url) in [
        ("update", "header:Location"),
        ("create", "header:Location"),
        ("update", "/jobs/{id}"),
    ] {
        let entry = format!(
            "then: [{{when: create, call: 'POST /widgets/{{id}}/labels'}}],
             wait: {{after: [{after}], operation: {{url: '{url}', field: state, done: [done], fail: [failed]}}}}"
        );
        for version in [5, 7] {
            bench(&document, (version, &entry), respond)
                .await
                .converges(&named())
                .await;
        }
    }
}

#[tokio::test]
async fn a_request_before_the_delete_inherits_no_wait() {
    let mut document = document(
        "patch",
        json!({}),
        json!({"verdict": "string", "load": "string"}),
    );
    add(&mut document, "post", "unload", Json::Null);
    let respond = |server: &mut Server, request: &Request| {
        let response = server.respond(request);
        match (request.method(), request.path()) {
            ("POST", "/widgets") => {
                (server.widget["verdict"], server.widget["load"]) = (json!("sound"), json!("full"))
            }
            ("POST", _) => server.widget["load"] = json!("empty"),
            _ => {}
        }
        response
    };
    let entry = "wait: {after: [create, update], field: verdict, done: [sound], fail: [faulty]},
        then: [{when: before_delete, call: 'POST /widgets/{id}/unload', sets: {load: empty}}]";
    for (version, verdict) in [(6, "faulty"), (7, "faulty"), (7, "unchecked")] {
        let mut bench = bench(&document, (version, entry), respond).await;
        bench.converges(&named()).await;
        bench.api.state().widget["verdict"] = json!(verdict);
        bench.destroy().await.unwrap();
        assert!(bench.widget().is_null());
    }
}
