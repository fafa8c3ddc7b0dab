//! A write changes only what the plan changes.

use super::*;

/// What follows an entry in the tests of a behaviour that `exact_writes` does not change.
const EITHER_WAY: [&str; 2] = ["", ", exact_writes: false"];

#[tokio::test]
async fn a_stated_patch_keeps_the_change_of_another_writer() {
    let properties = json!({"note": "string", "mode": "string"});
    let document = document("patch", properties.clone(), properties);
    for (version, body, sent) in [
        (6, "[note, mode]", json!({"note": "two"})),
        (
            6,
            "{note: '{note}', mode: '{mode}'}",
            json!({"note": "two"}),
        ),
    ] {
        let entry = format!(
            "skip: [update], then: [{{when: update, call: 'PATCH /widgets/{{id}}', body: {body}}}]"
        );
        let mut bench = bench(&document, (version, &entry), Server::respond).await;
        bench
            .converges(&json!({"name": "a", "note": "one", "mode": "on"}))
            .await;
        let config = json!({"name": "a", "note": "two", "mode": "on"});
        let warnings = bench
            .apply_after(&config, |server| server.widget["mode"] = json!("off"))
            .await;
        assert_eq!(warnings.unwrap(), "");
        assert_eq!(bench.bodies("PATCH /widgets/1"), [sent], "{version} {body}");
    }
}

#[tokio::test]
async fn without_exact_writes_a_patch_has_all_that_it_lists() {
    let properties = json!({"note": "string", "mode": "string"});
    let document = document("patch", properties.clone(), properties);
    let entry = "update: {body: [note, mode]}, exact_writes: false";
    let mut bench = bench(&document, (7, entry), Server::respond).await;
    for note in ["one", "two"] {
        let config = json!({"name": "a", "note": note, "mode": "on"});
        bench.converges(&config).await;
    }
    let sent = json!({"note": "two", "mode": "on"});
    assert_eq!(bench.bodies("PATCH /widgets/1"), [sent]);
}

#[tokio::test]
async fn without_exact_writes_a_put_repeats_an_unchanged_secret() {
    let document = document("put", json!({"password": "string"}), json!({}));
    let entry = "attributes: {password: {write_only: true, version: password_version}}, exact_writes: false";
    let mut bench = bench(&document, (7, entry), Server::respond).await;
    for name in ["a", "b"] {
        let config = json!({"name": name, "password": "hush", "password_version": 1});
        bench.converges(&config).await;
    }
    assert_eq!(bench.bodies("PUT /widgets/1")[0]["password"], "hush");
}

#[tokio::test]
async fn a_json_patch_with_an_expression_replaces_the_whole_map() {
    let text = json!({"type": "string"});
    let properties = json!({"stages": {"=": {"type": "object", "additionalProperties": text}}});
    let document = document("patch", properties.clone(), properties);
    let respond = |server: &mut Server, request: &Request| {
        if request.method() == "PATCH" {
            server.widget["stages"] = request.json()[0]["value"].clone();
        }
        server.respond(request)
    };
    let entry = "update: {body: json_patch, to: {jq: .}}";
    let mut bench = bench(&document, (7, entry), respond).await;
    for test in ["one", "two"] {
        let config = json!({"name": "a", "stages": {"test": test, "live": "one"}});
        bench.converges(&config).await;
    }
    assert_eq!(bench.bodies("PATCH /widgets/1")[0][0]["path"], "/stages");
}

#[tokio::test]
async fn a_server_that_demands_a_listed_property_gets_it() {
    let properties = json!({"note": "string", "mode": "string"});
    let document = document("patch", properties.clone(), properties);
    let respond = |server: &mut Server, request: &Request| {
        if request.method() == "PATCH" && request.json()["mode"].is_null() {
            return Response::new(400, json!({"message": "mode is required"}));
        }
        server.respond(request)
    };
    let entry =
        "skip: [update], then: [{when: update, call: 'PATCH /widgets/{id}', body: [note, mode]}]";
    let mut bench = bench(&document, (6, entry), respond).await;
    bench
        .converges(&json!({"name": "a", "note": "one", "mode": "on"}))
        .await;
    bench
        .converges(&json!({"name": "a", "note": "two", "mode": "on"}))
        .await;
}

#[tokio::test]
async fn a_shared_object_keeps_the_argument_that_another_writer_has_changed() {
    let properties = json!({"options": {"note": "string", "mode": "string"}});
    let document = document("patch", properties.clone(), properties);
    let respond = |server: &mut Server, request: &Request| {
        if request.method() != "PATCH" {
            return server.respond(request);
        }
        for (name, value) in request.json()["options"].as_object().unwrap() {
            server.widget["options"][name] = value.clone();
        }
        Response::new(200, server.widget.clone())
    };
    let entry = "attributes: {note: {from: /options/note, to: /options/note}, mode: {from: /options/mode, to: /options/mode}}";
    let mut bench = bench(&document, (5, entry), respond).await;
    bench
        .converges(&json!({"name": "a", "note": "one", "mode": "on"}))
        .await;
    let config = json!({"name": "a", "note": "two", "mode": "on"});
    bench
        .apply_after(&config, |server| {
            server.widget["options"]["mode"] = json!("off")
        })
        .await
        .unwrap();
    assert_eq!(
        bench.widget()["options"],
        json!({"note": "two", "mode": "off"})
    );
}

#[tokio::test]
async fn a_server_that_replaces_a_shared_object_keeps_the_value_of_another_writer() {
    let properties = json!({"options": {"note": "string", "mode": "string"}});
    let document = document("patch", properties.clone(), properties);
    let entry = "attributes: {note: {from: /options/note, to: /options/note}, mode: {from: /options/mode, to: /options/mode}}";
    let mut bench = bench(&document, (5, entry), Server::respond).await;
    let config = |note| json!({"name": "a", "note": note, "mode": "on"});
    bench.converges(&config("one")).await;
    let switch_off = |server: &mut Server| server.widget["options"]["mode"] = json!("off");
    bench.apply_after(&config("two"), switch_off).await.unwrap();
    assert_eq!(
        bench.widget()["options"],
        json!({"note": "two", "mode": "off"})
    );
}

#[tokio::test]
async fn the_plan_stops_for_an_unsent_secret_in_a_shared_object() {
    let written = json!({"smtp": {"host": "string", "password": "string"}});
    let document = document("patch", written, json!({"smtp": {"host": "string"}}));
    let entry = "attributes: {host: {from: /smtp/host, to: /smtp/host}, \
        password: {from: /smtp/password, to: /smtp/password, write_only: true, version: password_version}}";
    let mut bench = bench(&document, (6, entry), Server::respond).await;
    let config =
        |name, host| json!({"name": name, "host": host, "password": "pw", "password_version": 1});
    bench.converges(&config("a", "one")).await;
    assert_eq!(text_of(&bench.plan(&config("b", "one")).await.warnings), "");
    let error = bench
        .core
        .plan(WIDGET, config("a", "two"))
        .await
        .err()
        .unwrap();
    assert_has(&error.to_string(), "may erase a secret: `password`");
}

#[tokio::test]
async fn the_follow_up_of_a_member_ignores_its_siblings() {
    for more in EITHER_WAY {
        let properties = json!({"layout": {"colour": "string", "stalls": ["string"]}});
        let mut document = document("patch", properties.clone(), properties);
        add(&mut document, "put", "stalls", json!(["string"]));
        let entry =
            "then: [{when: update, call: 'PUT /widgets/{id}/stalls', body: '{layout.stalls}'}]";
        let mut bench = bench(&document, (6, &format!("{entry}{more}")), Server::respond).await;
        for layout in [
            json!({"colour": "red"}),
            json!({"colour": "blue"}),
            json!({"colour": "blue", "stalls": ["a"]}),
            json!({"colour": "red", "stalls": ["a"]}),
        ] {
            bench
                .converges(&json!({"name": "a", "layout": layout}))
                .await;
        }
        assert_eq!(bench.bodies("PUT /widgets/1/stalls"), [json!(["a"])]);
    }
}

#[tokio::test]
async fn a_follow_up_put_starts_from_the_newest_read() {
    for more in EITHER_WAY {
        let mut document = document("patch", json!({}), json!({}));
        for method in ["get", "put"] {
            add(
                &mut document,
                method,
                "protection",
                json!({"reviews": "integer", "days": "integer"}),
            );
        }
        let respond = |server: &mut Server, request: &Request| {
            if request.path() != "/widgets/1/protection" {
                return server.respond(request);
            }
            if request.method() == "PUT" {
                if request.json().get("url").is_some() {
                    return Response::new(422, json!({"message": "url is read-only"}));
                }
                server.other = request.json();
            }
            server.other["url"] = json!("https://acme.example/protection");
            Response::new(200, server.other.clone())
        };
        let entry = "read: ['GET /widgets/{id}', 'GET /widgets/{id}/protection'], \
                 then: [{call: 'PUT /widgets/{id}/protection', body: [reviews, days]}], attributes: {days: {default: server}}";
        let mut bench = bench(&document, (6, &format!("{entry}{more}")), respond).await;
        bench.converges(&json!({"name": "a", "reviews": 1})).await;
        bench.api.state().other["days"] = json!(3);
        let change = |server: &mut Server| {
            (server.other["signed"], server.other["days"]) = (json!(true), json!(7))
        };
        bench
            .apply_after(&json!({"name": "a", "reviews": 2}), change)
            .await
            .unwrap();
        let stored = bench.api.state().other.clone();
        assert_eq!(
            [&stored["reviews"], &stored["signed"], &stored["days"]],
            [&json!(2), &json!(true), &json!(7)]
        );
    }
}

#[tokio::test]
async fn the_retry_after_a_412_keeps_the_change_that_caused_it() {
    let properties = json!({"editors": ["string"]});
    let document = document("put", properties.clone(), properties);
    let respond = |server: &mut Server, request: &Request| {
        if request.method() == "PUT" && server.other.is_null() {
            (server.widget["editors"], server.other) = (json!(["ann", "bob"]), json!(true));
            return Response::new(412, json!({"message": "changed"}));
        }
        let tag = if server.other.is_null() {
            "\"1\""
        } else {
            "\"2\""
        };
        server.respond(request).header("etag", tag)
    };
    let mut bench = bench(
        &document,
        (5, "etag: required, attributes: {editors: {ignore: true}}"),
        respond,
    )
    .await;
    bench.converges(&json!({"name": "a"})).await;
    bench.api.state().widget["editors"] = json!(["ann"]);
    bench.converges(&json!({"name": "b"})).await;
    assert_eq!(bench.widget()["editors"], json!(["ann", "bob"]));
}

#[tokio::test]
async fn a_json_patch_has_only_the_changed_entries() {
    for more in EITHER_WAY {
        let stage = widgets::schema(&json!({"level": "integer"}));
        let properties =
            json!({"stages": {"=": {"type": "object", "additionalProperties": stage}}});
        let document = document("patch", properties.clone(), properties);
        let wanted = json!({"test": {"level": 2}, "live": {"level": 1}, "new": {"level": 3}});
        let stages = wanted.clone();
        let respond = move |server: &mut Server, request: &Request| {
            if request.method() == "PATCH" {
                server.widget["stages"] = stages.clone();
            }
            server.respond(request)
        };
        let mut bench = bench(
            &document,
            (6, &format!("update: {{body: json_patch}}{more}")),
            respond,
        )
        .await;
        bench.converges(&json!({"name": "a", "stages": {"test": {"level": 1}, "live": {"level": 1}, "old": {"level": 1}}})).await;
        bench
            .converges(&json!({"name": "a", "stages": wanted}))
            .await;
        let patch = json!([
            {"op": "remove", "path": "/stages/old"},
            {"op": "add", "path": "/stages/new", "value": {"level": 3}},
            {"op": "add", "path": "/stages/test/level", "value": 2},
        ]);
        assert_eq!(bench.bodies("PATCH /widgets/1"), [patch]);
    }
}

#[tokio::test]
async fn a_json_patch_removes_a_part_that_reads_omit() {
    let written = json!({"login": {"user": "string", "password": "string"}});
    let document = document("patch", written, json!({"login": {"user": "string"}}));
    let respond = |server: &mut Server, request: &Request| {
        server.respond(request);
        server.widget["login"] = json!({"user": "ann"});
        Response::new(200, server.widget.clone())
    };
    let entry = "update: {body: json_patch}";
    let mut bench = bench(&document, (6, entry), respond).await;
    bench
        .converges(&json!({"name": "a", "login": {"user": "ann", "password": "hush"}}))
        .await;
    bench
        .converges(&json!({"name": "a", "login": {"user": "ann"}}))
        .await;
    let patch = json!([
        {"op": "add", "path": "/login/password", "value": "hush"},
        {"op": "remove", "path": "/login/password"},
    ]);
    assert_eq!(bench.bodies("PATCH /widgets/1"), [patch]);
}

#[tokio::test]
async fn a_write_only_secret_waits_for_its_version() {
    let document = document("put", json!({"password": "string"}), json!({}));
    let config = |name, password, version| json!({"name": name, "password": password, "password_version": version});
    for fact in ["", ", kept_by: omission"] {
        let entry = format!(
            "attributes: {{password: {{write_only: true, version: password_version{fact}}}}}"
        );
        let mut bench = bench(&document, (6, &entry), Server::respond).await;
        bench.converges(&config("a", "first", 1)).await;
        if fact.is_empty() {
            let error = bench
                .core
                .plan(WIDGET, config("b", "second", 1))
                .await
                .err()
                .unwrap();
            assert_has(&error.to_string(), "Change `password_version`");
        } else {
            bench.converges(&config("b", "second", 1)).await;
        }
        assert_eq!(bench.widget()["password"], "first");
        bench.converges(&config("b", "third", 2)).await;
        assert_eq!(bench.widget()["password"], "third");
    }
}

#[tokio::test]
async fn members_are_compared_as_the_server_stores_them() {
    let mut document = document("patch", json!({}), json!({}));
    add(&mut document, "get", "users", json!([{"login": "string"}]));
    for method in ["put", "delete"] {
        add(&mut document, method, "users/{login}", Json::Null);
    }
    let respond = |server: &mut Server, request: &Request| {
        let Some(rest) = request.path().strip_prefix("/widgets/1/users") else {
            return server.respond(request);
        };
        let mut users = server.other.as_array().cloned().unwrap_or_default();
        let user = json!({"login": rest.trim_start_matches('/').to_lowercase()});
        match request.method() {
            "PUT" => users.push(user),
            "DELETE" => users.retain(|other| *other != user),
            _ => {}
        }
        server.other = users.into();
        Response::new(200, server.other.clone())
    };
    for own in ["", ", attributes: {users: {own: listed}}"] {
        let entry = format!(
            "members: {{users: {{list: 'GET /widgets/{{id}}/users', key: login, add: 'PUT /widgets/{{id}}/users/{{login}}', \
             remove: 'DELETE /widgets/{{id}}/users/{{login}}'}}}}{own}"
        );
        let mut bench = bench(&document, (5, &entry), respond).await;
        for users in [json!(["Alice"]), json!(["Alice", "bob"]), json!(["bob"])] {
            bench.converges(&json!({"name": "a", "users": users})).await;
        }
        assert_eq!(bench.api.state().other, json!([{"login": "bob"}]), "{own}");
        assert_eq!(bench.api.count("PUT /widgets/1/users/Alice"), 1, "{own}");
    }
}

#[tokio::test]
async fn a_plan_does_not_reveal_the_only_allowed_value_of_a_secret() {
    let constant = json!({"=": {"type": "string", "enum": ["hush"]}});
    let document = document("patch", json!({"word": constant}), json!({}));
    for (setting, is_shown) in [
        ("sensitive: false", true),
        ("sensitive: true", false),
        ("write_only: true", false),
    ] {
        let entry = format!("attributes: {{word: {{{setting}}}}}");
        let mut bench = bench(&document, (7, &entry), Server::respond).await;
        let config = json!({"name": "a", "word": "guess"});
        let error = bench.core.plan(WIDGET, config).await.err().unwrap();
        let error = error.to_string();
        assert_has(&error, "`word` must be");
        assert_eq!(error.contains("hush"), is_shown, "{error}");
    }
}
