//! The evidence that a provider looks at before it destroys or replaces something.

use super::WIDGET;
use super::api::{Api, Response, Store, api, content, document};
use super::mismatches::text;
use super::writes::mapping;
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

fn object(properties: Json) -> Json {
    json!({"type": "object", "properties": properties})
}

fn in_path(name: &str) -> Json {
    json!({"name": name, "in": "path", "required": true, "schema": text()})
}

/// Without an update, each argument is create-only. Only the regions in `showing` return its `vault`.
async fn with_vaults(showing: &'static [&'static str], vault: Json) -> Api {
    let document = document("", json!({"region": text(), "vault": vault}));
    api(&document, "", move |store, line, body| {
        store.editing(line, body, |widget| {
            if !showing.iter().any(|region| widget["region"] == *region) {
                widget["vault"] = Json::Null;
            }
        })
    })
    .await
}

fn in_region(region: &str, vault: &Json) -> Json {
    json!({"name": "a", "region": region, "vault": vault})
}

#[tokio::test]
async fn a_create_fails_for_a_null_where_other_objects_show_the_value() {
    let nested = (object(json!({"label": text()})), json!({"label": "one"}));
    for (schema, vault) in [(text(), json!("one")), nested] {
        let mut api = with_vaults(&["eu"], schema).await;
        api.converges(&in_region("eu", &vault)).await;
        api.core.set_state(WIDGET, None);
        let error = api.fails(&in_region("us", &vault)).await;
        assert!(error.contains("returns null for `vault`"), "{error}");
    }
}

#[tokio::test]
async fn a_create_succeeds_with_a_null_that_all_objects_have() {
    let mut api = with_vaults(&[], text()).await;
    api.converges(&in_region("eu", &json!("one"))).await;
    api.core.set_state(WIDGET, None);
    api.converges(&in_region("us", &json!("one"))).await;
}

#[tokio::test]
async fn only_the_404_of_the_api_unsets_a_part() {
    let hosts = json!({"hosts": {"type": "array", "items": text()}});
    let plain = document("put", json!({}));
    let mut document = document("put", hosts.clone());
    document["paths"]["/widgets/{id}"]["get"] = plain["paths"]["/widgets/{id}"]["get"].clone();
    document["paths"]["/widgets/{id}/acl"] = json!({
        "parameters": [in_path("id")],
        "get": {"responses": {"200": content(&object(hosts))}},
    });
    let mapping = mapping("{read: ['GET /widgets/{id}', 'GET /widgets/{id}/acl']}");
    for (message, is_unset) in [("no such list", true), ("no route to the upstream", false)] {
        let mut api = api(&document, &mapping, move |store, line, body| {
            match line.strip_suffix("/acl") {
                Some(_) if store.count > 0 => (404, json!({"message": message})),
                Some(line) => store.respond(line, body),
                None => store.respond(line, body),
            }
        })
        .await;
        let config = json!({"name": "a", "hosts": ["one"]});
        api.converges(&config).await;
        api.store().count = 1;
        if is_unset {
            api.plan(&config).await.expect(Action::Update);
        } else {
            let error = api.refused_plan(&config).await;
            assert!(error.contains("may come from a gateway"), "{error}");
        }
    }
}

/// Only their own list returns the `users` of a widget. `respond` may answer first.
async fn with_users(respond: fn(&mut Store, &str, &Json) -> Option<Response>) -> Api {
    let user = json!({"type": "object", "required": ["login"], "properties": {"login": text(), "role": text()}});
    let users = json!({"type": "array", "items": user});
    let write = json!({"requestBody": content(&user), "responses": {"200": content(&user)}});
    let mut document = document("patch", json!({}));
    document["paths"]["/widgets/{id}/users"] = json!({
        "parameters": [in_path("id")],
        "get": {"responses": {"200": content(&users)}},
        "post": write,
    });
    document["paths"]["/widgets/{id}/users/{login}"] = json!({
        "parameters": [in_path("id"), in_path("login")],
        "put": write,
        "delete": {"responses": {"204": {"description": ""}}},
    });
    let mapping = mapping(
        "{members: {users: {key: login, list: 'GET /widgets/{id}/users', add: 'POST /widgets/{id}/users', \
         update: 'PUT /widgets/{id}/users/{login}', remove: 'DELETE /widgets/{id}/users/{login}'}}}",
    );
    api(&document, &mapping, move |store, line, body| {
        respond(store, line, body).unwrap_or_else(|| serve_users(store, line, body))
    })
    .await
}

/// Keeps the users under the id `users`, by their logins.
fn serve_users(store: &mut Store, line: &str, body: &Json) -> Response {
    let Some((method, login)) = line.split_once(" /widgets/w1/users") else {
        return store.respond(line, body);
    };
    let mut users = store.widgets.get("users").cloned().unwrap_or(json!({}));
    let all = users.as_object_mut().unwrap();
    match method {
        "GET" => return (200, all.values().cloned().collect()),
        "DELETE" => all.remove(&login[1..]),
        _ => all.insert(body["login"].as_str().unwrap().to_owned(), body.clone()),
    };
    store.widgets.insert("users".to_owned(), users);
    (200, body.clone())
}

fn with_user(login: &str, role: &str) -> Json {
    json!({"name": "a", "users": [{"login": login, "role": role}]})
}

#[tokio::test]
async fn an_old_member_stays_if_its_successor_has_another_role() {
    let mut api = with_users(|store, line, body| {
        let guest = json!({"login": "bob", "role": "guest"});
        (body["login"] == "bob").then(|| serve_users(store, line, &guest))
    })
    .await;
    api.converges(&with_user("ann", "admin")).await;
    let error = api.fails(&with_user("bob", "admin")).await;
    assert!(error.contains("another value for `users.role`"), "{error}");
    assert_eq!(api.store().widgets["users"]["ann"]["role"], "admin");
    // Another spelling is no other role.
    api.converges(&with_user("bob", "Guest ")).await;
}

#[tokio::test]
async fn the_retry_for_a_member_reads_its_own_list_again() {
    let mut api = with_users(|store, line, _| {
        let ann = &mut store.widgets.get_mut("users")?["ann"];
        if !line.starts_with("PUT") || ann["suspended"] == true {
            return None;
        }
        ann["suspended"] = json!(true);
        Some((429, json!({"message": "slow down"})))
    })
    .await;
    api.converges(&with_user("ann", "reader")).await;
    api.store().widgets.get_mut("users").unwrap()["ann"]["suspended"] = json!(false);
    let error = api.fails(&with_user("ann", "writer")).await;
    assert!(error.contains("Changed outside Terraform"), "{error}");
    assert_eq!(api.store().widgets["users"]["ann"]["suspended"], true);
}

/// The state has the revision 2. The next `count` reads show the revision 1, with another `note`.
async fn with_revisions(entry: &str) -> Api {
    let revision = json!({"type": "integer", "readOnly": true});
    let document = document(
        "put",
        json!({"note": text(), "mode": text(), "revision": revision}),
    );
    let mut api = api(&document, &mapping(entry), |store, line, body| {
        let (status, mut widget) =
            store.editing(line, body, |widget| widget["revision"] = json!(2));
        if line == "GET /widgets/w1" && store.count > 0 {
            store.count -= 1;
            (widget["revision"], widget["note"]) = (json!(1), json!("old"));
        }
        (status, widget)
    })
    .await;
    api.converges(&json!({"name": "a", "note": "new", "mode": "on"}))
        .await;
    api
}

#[tokio::test]
async fn a_refresh_repeats_a_read_that_is_older_than_the_state() {
    let config = json!({"name": "a", "note": "new", "mode": "on"});
    for (old_reads, action) in [(1, Action::NoOp), (usize::MAX, Action::Update)] {
        let mut api = with_revisions("{}").await;
        api.store().count = old_reads;
        api.plan(&config).await.expect(action);
    }
}

#[tokio::test]
async fn a_reset_is_not_built_from_a_read_that_is_older_than_the_state() {
    let mut api = with_revisions("{on_destroy: {reset: {mode: 'off'}}}").await;
    let config = json!({"name": "a", "note": "new", "mode": "on"});
    let mut plan = api.plan(&config).await;
    plan.action = Action::Delete;
    api.store().count = usize::MAX;
    let error = api
        .core
        .apply_plan(&plan, config)
        .await
        .unwrap_err()
        .to_string();
    assert!(error.contains("older revision"), "{error}");
    assert_eq!(api.first()["note"], "new");
    assert!(api.core.state(WIDGET).is_some());
}

#[tokio::test]
async fn an_element_that_gets_the_documented_default_has_kept_no_removed_value() {
    let rule = object(
        json!({"port": {"type": "integer"}, "protocol": {"type": "string", "default": "tcp"}}),
    );
    let document = document("put", json!({"rules": {"type": "array", "items": rule}}));
    let mut api = api(&document, "", |store, line, body| {
        store.editing(line, body, |widget| {
            for rule in widget["rules"].as_array_mut().unwrap() {
                rule["protocol"] = json!(rule["protocol"].as_str().unwrap_or("tcp"));
            }
        })
    })
    .await;
    api.converges(&json!({"name": "a", "rules": [{"port": 80}, {"port": 53, "protocol": "udp"}]}))
        .await;
    api.converges(&json!({"name": "a", "rules": [{"port": 22}, {"port": 80}]}))
        .await;
}
