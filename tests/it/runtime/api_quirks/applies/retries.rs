//! Retries, links and absence by the standards.

use super::*;

fn unavailable() -> Response {
    Response::new(503, json!({"message": "upstream reset"})).header("retry-after", "0")
}

#[tokio::test]
async fn a_create_is_repeated_after_a_503_unless_the_list_shows_it() {
    for is_applied in [false, true] {
        let respond = move |server: &mut Server, request: &Request| {
            if request.method() != "POST" || !server.other.is_null() {
                return server.respond(request);
            }
            server.other = json!(true);
            if is_applied {
                server.respond(request);
            }
            unavailable()
        };
        let mut bench = bench(&document("patch", json!({}), json!({})), (6, ""), respond).await;
        let result = bench.apply(&json!({"name": "a"})).await;
        assert_eq!(
            bench.api.count("POST /widgets"),
            if is_applied { 1 } else { 2 }
        );
        assert_eq!(
            result.is_err_and(|error| error.contains("import the one")),
            is_applied
        );
    }
}

#[tokio::test]
async fn without_its_safeguard_a_look_alike_is_named_and_does_not_stop_the_create() {
    // An upsert returns the listed object itself.
    for (listed, is_named) in [("0", true), ("1", false)] {
        let respond = move |server: &mut Server, request: &Request| match request.line.as_str() {
            "GET /widgets" if !server.other.is_null() => {
                Response::new(200, json!([{"id": listed, "name": "a"}]))
            }
            "POST /widgets" if server.other.is_null() => {
                server.other = json!(true);
                unavailable()
            }
            _ => server.respond(request),
        };
        let mut bench = bench(
            &document("patch", json!({}), json!({})),
            (7, "safeguards: {duplicates: false}"),
            respond,
        )
        .await;
        let warnings = bench.apply(&json!({"name": "a"})).await.unwrap();
        assert_eq!(bench.api.count("POST /widgets"), 2);
        if is_named {
            assert_has(&warnings, "The create was repeated after a 503");
            assert_has(&warnings, r#"the import ID is "0""#);
        } else {
            assert_eq!(warnings, "");
        }
    }
}

#[tokio::test]
async fn a_member_is_not_added_twice() {
    for (method, is_applied) in [
        ("POST", true),
        ("POST", false),
        ("PATCH", true),
        ("PATCH", false),
    ] {
        let mut document = document("patch", json!({}), json!({"tags": ["string"]}));
        add(
            &mut document,
            &method.to_lowercase(),
            "tags",
            json!({"tag": "string"}),
        );
        add(&mut document, "delete", "tags/{tag}", Json::Null);
        let respond = move |server: &mut Server, request: &Request| {
            if request.path() != "/widgets/1/tags" {
                return server.respond(request);
            }
            let is_first = std::mem::replace(&mut server.other, json!(true)).is_null();
            if is_applied || !is_first {
                server.widget["tags"] = json!([request.json()["tag"]]);
            }
            match (is_first, method) {
                (true, "POST") => unavailable(),
                (true, _) => Response::empty(502),
                (false, _) => Response::empty(204),
            }
        };
        let entry = format!(
            "members: {{tags: {{add: '{method} /widgets/{{id}}/tags', remove: 'DELETE /widgets/{{id}}/tags/{{tag}}'}}}}"
        );
        let mut bench = bench(&document, (5, &entry), respond).await;
        bench
            .converges(&json!({"name": "a", "tags": ["red"]}))
            .await;
        assert_eq!(
            bench.api.count(&format!("{method} /widgets/1/tags")),
            if is_applied { 1 } else { 2 },
            "{method}"
        );
    }
}

#[tokio::test]
async fn an_idempotent_request_outlasts_a_500() {
    for (update, is_retried) in [("put", true), ("patch", false)] {
        let respond = |server: &mut Server, request: &Request| {
            let is_new = request.path() == "/widgets/1" && server.other[request.method()].is_null();
            if !is_new {
                return server.respond(request);
            }
            server.other[request.method()] = json!(true);
            Response::empty(500)
        };
        let mut bench = bench(&document(update, json!({}), json!({})), (5, ""), respond).await;
        bench.converges(&json!({"name": "a"})).await;
        assert_eq!(bench.apply(&json!({"name": "b"})).await.is_ok(), is_retried);
        assert_eq!(bench.destroy().await.as_deref(), Ok(""));
    }
}

#[tokio::test]
async fn the_last_500_names_the_setting_and_a_mapped_one_is_not_retried() {
    let respond = |server: &mut Server, request: &Request| match server.other.as_str() {
        Some(code) if request.path() == "/widgets/1" => Response::new(500, json!({"code": code})),
        _ => server.respond(request),
    };
    let entry = "gone: [404, {status: 500, body: {code: NO_ROW}}]";
    let mut bench = bench(
        &document("patch", json!({}), json!({})),
        (5, entry),
        respond,
    )
    .await;
    bench.converges(&json!({"name": "a"})).await;
    bench.api.state().other = json!("OOPS");
    assert_has(
        &bench.core.refresh(WIDGET).await.unwrap_err().to_string(),
        "`max_retries` allows: 3",
    );
    bench.api.state().other = json!("NO_ROW");
    bench.api.take_lines();
    bench.core.refresh(WIDGET).await.unwrap();
    assert!(bench.core.state(WIDGET).is_none());
    assert_eq!(bench.api.count("GET /widgets/1"), 1);
}

#[tokio::test]
async fn a_relative_link_starts_from_the_url_that_has_responded() {
    let respond = |_: &mut Server, request: &Request| match request.line.as_str() {
        "GET /widgets" => Response::empty(301).header("location", "/v2/widgets/"),
        "GET /v2/widgets/" => Response::new(200, json!([{"id": "1", "name": "a"}]))
            .header("link", "<?page=2>; rel=\"next\""),
        "GET /v2/widgets/?page=2" => Response::new(200, json!([{"id": "2", "name": "second"}])),
        _ => Response::empty(404),
    };
    let entry = "list: {pagination: link_header}";
    let mut bench = bench(
        &document("patch", json!({}), json!({})),
        (5, entry),
        respond,
    )
    .await;
    let found = bench
        .core
        .read_data_source("acme_widgets", json!({}))
        .await
        .unwrap();
    assert_has(&found.to_string(), "second");
}

#[tokio::test]
async fn a_web_page_drops_no_association_in_silence() {
    let mut document = document("patch", json!({}), json!({}));
    add(&mut document, "get", "users", json!([{"id": "string"}]));
    for method in ["put", "delete"] {
        add(&mut document, method, "users/{user_id}", Json::Null);
    }
    document["paths"]["/widgets/{id}/users/{user_id}"]["get"] =
        json!({"responses": {"204": {"description": ""}}});
    let api = FakeApi::start(
        false,
        |is_broken: &mut bool, request: &Request| match request.path() {
            "/widgets/1" => Response::new(200, json!({"id": "1", "name": "a"})),
            _ if *is_broken => {
                Response::raw(404, "<html>Not Found</html>").header("content-type", "text/html")
            }
            _ => Response::empty(204),
        },
    );
    let mapping = "defaults: {safeguards: {absence: false}}\ngenerate: {resources: listed}\nresources: {link: '/widgets/{id}/users'}";
    let mut core = attach_in(Path::new(""), &document, mapping, &api.url).await;
    core.import("acme_link.l", "1/ann").await.unwrap();
    let state = core.state("acme_link.l").cloned();
    *api.state() = true;
    core.refresh("acme_link.l").await.unwrap();
    assert_has(&text_of(core.read_warnings()), "may come from a gateway");
    core.set_state("acme_link.l", state);
    core.destroy("acme_link.l").await.unwrap();
    assert_has(
        &(text_of(core.delete_warnings()) + &text_of(core.read_warnings())),
        "may come from a gateway",
    );
}
