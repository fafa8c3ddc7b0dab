//! Every write ends in the same way.

use super::*;

#[tokio::test]
async fn a_failed_request_before_the_delete_stops_it() {
    let mut document = document("patch", json!({}), json!({}));
    add(&mut document, "post", "backup", Json::Null);
    let (full, no_vault) = (
        (200, json!({"success": false, "message": "full"})),
        (404, json!({"message": "no such vault"})),
    );
    for (keys, (status, refusal), is_deleted) in [
        ("}]", full.clone(), false),
        ("}]", no_vault.clone(), false),
        (", gone: [404]}]", no_vault.clone(), true),
        ("}], exact_writes: false", full, true),
        ("}], exact_writes: false", no_vault, true),
    ] {
        let entry =
            format!("then: [{{when: before_delete, call: 'POST /widgets/{{id}}/backup'{keys}");
        let respond = move |server: &mut Server, request: &Request| match request.path() {
            "/widgets/1/backup" => Response::new(status, refusal.clone()),
            _ => server.respond(request),
        };
        let mut bench = bench(&document, (7, &entry), respond).await;
        bench.converges(&json!({"name": "a"})).await;
        assert_eq!(
            bench.destroy().await.is_ok(),
            is_deleted,
            "{entry} {status}"
        );
        assert_eq!(bench.widget().is_null(), is_deleted);
    }
}

#[tokio::test]
async fn an_error_in_a_200_after_the_delete_fails_the_destroy() {
    let mut document = document("patch", json!({}), json!({}));
    add(&mut document, "post", "purge", Json::Null);
    for (keys, succeeds) in [
        ("}]", false),
        ("}], exact_writes: false", false),
        (", gone: [{status: 200, body: {message: idle}}]}]", true),
    ] {
        let entry = format!("then: [{{when: delete, call: 'POST /widgets/{{id}}/purge'{keys}");
        let respond = |server: &mut Server, request: &Request| match request.path() {
            "/widgets/1/purge" => Response::new(200, json!({"success": false, "message": "idle"})),
            _ => server.respond(request),
        };
        let mut bench = bench(&document, (7, &entry), respond).await;
        bench.converges(&json!({"name": "a"})).await;
        assert_eq!(bench.destroy().await.is_ok(), succeeds, "{entry}");
    }
}

/// A widget whose backup, and no other write, returns the id of a task. That task fails.
async fn with_a_failing_backup(when: &str) -> Bench {
    let mut document = document("patch", json!({}), json!({}));
    add(&mut document, "post", "backup", Json::Null);
    document["paths"]["/widgets/{id}/backup"]["post"]["responses"] =
        json!({"202": body(&json!({"task_id": "string"}))});
    let mut task = body(&json!({"id": "string", "status": "string"}));
    task["content"]["application/json"]["schema"]["properties"]["status"]["enum"] =
        json!(["running", "succeeded", "failed"]);
    document["paths"]["/tasks/{task_id}"] =
        json!({"parameters": parameters(&["task_id"]), "get": {"responses": {"200": task}}});
    let respond = |server: &mut Server, request: &Request| match request.path() {
        "/widgets/1/backup" => Response::new(202, json!({"task_id": "t"})),
        "/tasks/t" => Response::new(200, json!({"id": "t", "status": "failed"})),
        _ => server.respond(request),
    };
    let entry = format!("then: [{{when: {when}, call: 'POST /widgets/{{id}}/backup'}}]");
    bench(&document, (6, &entry), respond).await
}

#[tokio::test]
async fn a_failed_task_before_the_delete_stops_it() {
    let mut bench = with_a_failing_backup("before_delete").await;
    bench.converges(&json!({"name": "a"})).await;
    assert_has(&bench.destroy().await.unwrap_err(), "failed");
    assert!(!bench.widget().is_null());
}

#[tokio::test]
async fn a_failed_task_of_a_follow_up_fails_the_create() {
    let mut bench = with_a_failing_backup("create").await;
    assert_has(
        &bench.apply(&json!({"name": "a"})).await.unwrap_err(),
        "failed",
    );
    assert_eq!(bench.bodies("GET /tasks/t").len(), 1);
}

#[tokio::test]
async fn a_failed_delete_names_the_request_before_it() {
    let document = document(
        "patch",
        json!({"powered": "boolean"}),
        json!({"powered": "boolean"}),
    );
    let entry =
        "then: [{when: before_delete, call: 'PATCH /widgets/{id}', body: {powered: false}}]";
    let respond = |server: &mut Server, request: &Request| match request.method() {
        "DELETE" => Response::new(403, json!({"error": "not you"})),
        _ => server.respond(request),
    };
    let mut bench = bench(&document, (5, entry), respond).await;
    bench
        .converges(&json!({"name": "a", "powered": true}))
        .await;
    assert_has(
        &bench.destroy().await.unwrap_err(),
        "already accepted PATCH /widgets/{id}",
    );
}

#[tokio::test]
async fn a_later_delete_is_confirmed_like_the_first() {
    let respond = |server: &mut Server, request: &Request| {
        if request.method() == "DELETE" && server.widget["name"] == "stuck" {
            server.widget["status"] = json!("DELETE_FAILED");
            return Response::empty(204);
        }
        server.respond(request)
    };
    let mut bench = bench(&document("patch", json!({}), json!({})), (5, ""), respond).await;
    bench.converges(&json!({"name": "free"})).await;
    assert_eq!(bench.destroy().await.as_deref(), Ok(""));
    bench.converges(&json!({"name": "stuck"})).await;
    assert_has(&bench.destroy().await.unwrap_err(), "DELETE_FAILED");
}

#[tokio::test]
async fn an_update_that_fails_after_the_first_poll_is_an_error() {
    let document = document(
        "patch",
        json!({"size": "integer"}),
        json!({"size": "integer", "status": "string"}),
    );
    let respond = |server: &mut Server, request: &Request| {
        if request.method() == "PATCH" {
            server.other = json!(["failed", "updating", "ready"]);
            return Response::new(202, server.widget.clone());
        }
        server.respond(request);
        if request.method() == "POST" {
            server.widget["status"] = json!("ready");
        }
        if let Some(status) = server.other.as_array_mut().and_then(Vec::pop) {
            server.widget["status"] = status;
        }
        Response::new(200, server.widget.clone())
    };
    let entry = "wait: {field: status, done: [ready], fail: [failed]}";
    let mut bench = bench(&document, (5, entry), respond).await;
    bench.converges(&json!({"name": "a", "size": 1})).await;
    assert_has(
        &bench
            .apply(&json!({"name": "a", "size": 2}))
            .await
            .unwrap_err(),
        "`status` is `failed`",
    );
    assert_eq!(bench.bodies("PATCH /widgets/1").len(), 1);
    assert_eq!(bench.core.state(WIDGET).unwrap().get("/size"), 1);
}

#[tokio::test]
async fn a_secret_that_the_update_renews_is_stored() {
    let mut document = document("put", json!({}), json!({}));
    let issued = body(&json!({"id": "string", "name": "string", "client_secret": "string"}));
    document["paths"]["/widgets"]["post"]["responses"]["200"] = issued.clone();
    document["paths"]["/widgets/{id}"]["put"]["responses"]["200"] = issued;
    let respond = |server: &mut Server, request: &Request| {
        let response = server.respond(request);
        if request.method() == "GET" {
            return response;
        }
        let name = server.widget["name"].as_str().unwrap();
        Response::new(
            200,
            json!({"id": "1", "name": name, "client_secret": format!("secret-of-{}", &name[..1])}),
        )
    };
    let mut bench = bench(&document, (6, ""), respond).await;
    bench.converges(&json!({"name": "a"})).await;
    bench.converges(&json!({"name": "aa"})).await;
    assert_has(
        &bench.apply(&json!({"name": "b"})).await.unwrap_err(),
        "renewed `client_secret`",
    );
    assert_eq!(
        bench.core.state(WIDGET).unwrap().get("/client_secret"),
        "secret-of-b"
    );
    bench.plan(&json!({"name": "b"})).await.expect(Action::NoOp);
}

#[tokio::test]
async fn an_ignored_reset_fails_the_destroy() {
    let document = document(
        "patch",
        json!({"mode": "string"}),
        json!({"mode": "string"}),
    );
    let respond = |server: &mut Server, request: &Request| match request.method() {
        "PATCH" => Response::empty(204),
        _ => server.respond(request),
    };
    let mut bench = bench(
        &document,
        (5, "on_destroy: {reset: {mode: closed}}"),
        respond,
    )
    .await;
    bench.converges(&json!({"name": "a", "mode": "open"})).await;
    assert_has(
        &bench.destroy().await.unwrap_err(),
        "still returns the old value of `mode`",
    );
}

#[tokio::test]
async fn a_further_read_may_turn_a_list_into_an_object() {
    let mut document = document("patch", json!({}), json!({}));
    add(
        &mut document,
        "get",
        "firings",
        json!([{"degrees": "integer"}]),
    );
    let entry = "read: ['GET /widgets/{id}', {call: 'GET /widgets/{id}/firings', from: {jq: '{hottest: (map(.degrees) | max)}'}}], \
                 attributes: {hottest: {undocumented: true, computed: true, type: integer, read: always}}";
    let respond = |server: &mut Server, request: &Request| match request.path() {
        "/widgets/1/firings" => Response::new(200, json!([{"degrees": 900}, {"degrees": 1200}])),
        _ => server.respond(request),
    };
    let mut bench = bench(&document, (5, entry), respond).await;
    bench.converges(&json!({"name": "a"})).await;
    assert_eq!(bench.core.state(WIDGET).unwrap().get("/hottest"), 1200);
}

#[tokio::test]
async fn the_default_of_a_new_element_causes_no_warning() {
    let pool = json!({"name!": "string", "disk": "integer"});
    let mut document = document("patch", json!({}), json!({"pools": [pool]}));
    add(&mut document, "post", "pools", pool);
    add(
        &mut document,
        "patch",
        "pools/{name}",
        json!({"disk": "integer"}),
    );
    add(&mut document, "delete", "pools/{name}", Json::Null);
    let entry = "members: {pools: {key: name, add: 'POST /widgets/{id}/pools', update: 'PATCH /widgets/{id}/pools/{name}', \
                 remove: 'DELETE /widgets/{id}/pools/{name}'}}";
    let respond = |server: &mut Server, request: &Request| {
        let Some(rest) = request.path().strip_prefix("/widgets/1/pools") else {
            return server.respond(request);
        };
        let mut pools = server.widget["pools"]
            .as_array()
            .cloned()
            .unwrap_or_default();
        if request.method() == "POST" {
            let sent = request.json();
            pools.push(json!({"name": sent["name"], "disk": sent["disk"].as_u64().unwrap_or(50)}));
        } else {
            pools.retain(|pool| request.method() != "DELETE" || pool["name"] != rest[1..]);
        }
        server.widget["pools"] = pools.into();
        Response::empty(204)
    };
    let mut bench = bench(&document, (5, entry), respond).await;
    bench.converges(&json!({"name": "a", "pools": [{"name": "a", "disk": 200}, {"name": "b"}, {"name": "c"}]})).await;
    bench
        .converges(&json!({"name": "a", "pools": [{"name": "b"}, {"name": "d"}, {"name": "c"}]}))
        .await;
}

#[tokio::test]
async fn the_values_of_a_removed_element_cause_no_warning() {
    let properties = json!({"routes": [{"target!": "string"}]});
    let respond = |server: &mut Server, request: &Request| {
        let response = server.respond(request);
        if request.line == "GET /widgets" {
            return response;
        }
        for route in server.widget["routes"].as_array_mut().unwrap() {
            route["origin"] = json!(format!("added for {}", route["target"]));
        }
        Response::new(200, server.widget.clone())
    };
    let mut bench = bench(
        &document("put", properties.clone(), properties),
        (5, ""),
        respond,
    )
    .await;
    for target in ["east", "west"] {
        bench
            .converges(&json!({"name": "a", "routes": [{"target": target}]}))
            .await;
    }
}
