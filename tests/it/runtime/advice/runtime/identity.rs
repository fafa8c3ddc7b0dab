//! Creates whose object is not found, or is not new, and updates that move it.

use super::*;

fn plain() -> Json {
    document("put", json!({"it": of_type("string")}))
}

/// Widgets are addressed by their name.
fn by_name() -> Json {
    let widget = "Widget=name!,it";
    described(&format!(
        "post /widgets {widget} {widget}\nget /widgets/{{name}} - {widget}\nput /widgets/{{name}} {widget} {widget}\ndelete /widgets/{{name}} - -"
    ))
}

/// The create responds with `receipt` in place of the widget.
fn answering(receipt: fn(&Json) -> Json) -> impl Server {
    move |store: &mut Store, line: &str, body: &Json| match store.respond(line, body) {
        (201, widget) => (201, receipt(&widget)),
        other => other,
    }
}

#[tokio::test]
async fn read_by_other_id_in_an_unknown_property() {
    let server = answering(|widget| json!({"ticket": widget["id"]}));
    cures_applies((&plain(), ""), server, &[named("a")], "id: /ticket").await;
}

fn unlisted() -> Json {
    let mut document = plain();
    document["paths"]["/widgets"]
        .as_object_mut()
        .unwrap()
        .remove("get");
    document
}

#[tokio::test]
async fn read_by_other_id_lookalike_addresses_another_object() {
    let script = async |api: &mut Api| {
        let theirs = json!({"id": "7", "name": "other"});
        api.store().widgets.insert("7".to_owned(), theirs);
        apply_all(api, &[named("a")]).await
    };
    no_line(
        (&unlisted(), ""),
        answering(|_| json!({"ticket": 7})),
        script,
    )
    .await;
}

#[tokio::test]
async fn read_by_other_id_than_its_name() {
    let server = |store: &mut Store, line: &str, body: &Json| store.respond(line, body);
    cures_applies((&by_name(), ""), server, &[named("a")], "id: /id").await;
}

#[tokio::test]
async fn assigned_id_that_the_document_requires() {
    let widget = "Widget=id!,name!";
    let document = described(&format!("crud /widgets {widget} {widget}"));
    let server = |store: &mut Store, line: &str, body: &Json| store.respond(line, body);
    let script = async |api: &mut Api| {
        let needs_id = api.core.validate(WIDGET, named("a")).await.is_err();
        apply_all(
            api,
            &[json!({"name": "a", "id": needs_id.then_some("mine")})],
        )
        .await
    };
    cures((&document, ""), server, script, "id: {computed: true}").await;
}

#[tokio::test]
async fn assigned_id_lookalike_is_the_configured_one_with_a_suffix() {
    let widget = "Widget=id!,name!";
    let document = described(&format!("crud /widgets {widget} {widget}"));
    let server = |store: &mut Store, line: &str, body: &Json| match line {
        "POST /widgets" => {
            let widget = json!({"id": "mine-2", "name": "a"});
            store.widgets.insert("mine-2".to_owned(), widget.clone());
            (201, widget)
        }
        _ => store.respond(line, body),
    };
    let problem = no_line_for(
        (&document, ""),
        server,
        &[json!({"name": "a", "id": "mine"})],
    )
    .await;
    assert!(problem.contains("mine-2"), "{problem}");
}

#[tokio::test]
async fn no_usable_id_lookalike_has_no_list() {
    no_line_for((&unlisted(), ""), answering(|_| json!({})), &[named("a")]).await;
}

#[tokio::test]
async fn no_usable_id_in_the_response() {
    cures_applies(
        (&plain(), ""),
        answering(|_| json!({})),
        &[named("a")],
        "find: {list",
    )
    .await;
}

#[tokio::test]
async fn no_usable_id_but_that_of_another_object() {
    let server = answering(|_| json!({"data": {"id": "theirs"}}));
    let script = async |api: &mut Api| {
        let theirs = json!({"id": "theirs", "name": "other"});
        api.store().widgets.insert("theirs".to_owned(), theirs);
        apply_all(api, &[named("a")]).await
    };
    let problem = cures((&plain(), ""), server, script, "find: {list").await;
    assert!(!problem.contains("/data/id"), "{problem}");
}

#[tokio::test]
async fn request_envelope_lookalike_has_other_members_than_the_object() {
    let document = described(
        "post /widgets draft@Draft,notify? Widget=id,name
        get /widgets/{id} - Widget=id,name
        delete /widgets/{id} - -
        post /checks Draft=template! -",
    );
    let config = json!({"draft": {"template": "a"}});
    let problem = no_line_for((&document, ""), answering(|_| json!({})), &[config]).await;
    assert!(problem.contains("the response lacks"), "{problem}");
}

#[tokio::test]
async fn request_envelope_that_only_the_create_has() {
    let document = described(
        "post /widgets draft@Draft,notify? Widget=id,name
        get /widgets - *Widget=id,name
        get /widgets/{id} - Widget=id,name
        delete /widgets/{id} - -
        post /checks Draft=name! -",
    );
    let server = |store: &mut Store, line: &str, body: &Json| match line {
        "POST /widgets" => (store.respond(line, &body["draft"]).0, json!({})),
        _ => store.respond(line, body),
    };
    for version in VERSIONS {
        let mut mapping = mapping(version, "");
        let rounds = [
            (json!({"draft": named("a")}), "wrap: /draft"),
            (named("a"), "find: {list"),
        ];
        for (config, part) in rounds {
            let problem = apply_all(&mut api(&document, &mapping, server).await, &[config]).await;
            mapping = merged(&mapping, line_with(&problem, part));
        }
        assert_eq!(
            apply_all(&mut api(&document, &mapping, server).await, &[named("a")]).await,
            ""
        );
    }
}

#[tokio::test]
async fn new_object_not_found_while_reads_lag() {
    let server = |store: &mut Store, line: &str, body: &Json| {
        store.count += usize::from(line == "GET /widgets/w1");
        match line {
            "GET /widgets/w1" if store.count < 5 => (404, json!({"message": "no such widget"})),
            "POST /widgets" => (201, json!({"id": store.respond(line, body).1["id"]})),
            _ => store.respond(line, body),
        }
    };
    let subject = (&unlisted(), "consistency: {read_retry: 1s}");
    cures_applies(subject, server, &[named("a")], "read_retry").await;
}

#[tokio::test]
async fn new_object_not_found_lookalike_is_denied() {
    let server = |store: &mut Store, line: &str, body: &Json| match line {
        "GET /widgets/w1" => (403, json!({"message": "forbidden"})),
        _ => answering(|widget| json!({"id": widget["id"]}))(store, line, body),
    };
    no_line_for((&unlisted(), ""), server, &[named("a")]).await;
}

#[tokio::test]
async fn returned_namesake_lookalike_is_found_before_the_create_and_not_adopted() {
    let script = async |api: &mut Api| {
        api.store().widgets.insert("a".to_owned(), named("a"));
        apply_all(api, &with_it([json!("x")])).await
    };
    let problem = no_line((&by_name(), ""), Store::respond, script).await;
    assert!(problem.contains("Import it"), "{problem}");
}

#[tokio::test]
async fn may_have_existed_lookalike_is_created_with_another_value() {
    let server = |store: &mut Store, line: &str, body: &Json| match line {
        "POST /widgets" => storing(json!("other"))(store, line, body),
        _ => store.respond(line, body),
    };
    let mut api = api(&plain(), "", server).await;
    assert_eq!(apply_all(&mut api, &with_it([json!("x")])).await, "");
}

/// A create returns the widget that has its name already. The script fails if that request is sent.
async fn cures_get_or_create(entry: &str, part: &str) {
    let server = |store: &mut Store, line: &str, body: &Json| match line {
        "POST /widgets" => (200, store.widgets["old"].clone()),
        _ => store.respond(line, body),
    };
    let script = async |api: &mut Api| {
        let old = json!({"id": "old", "name": "a", "it": "someone else's"});
        api.store().widgets.insert("old".to_owned(), old);
        let problem = apply_all(api, &with_it([json!("x")])).await;
        let is_refused = !api.lines().iter().any(|line| line.starts_with('P'));
        if is_refused && problem.contains("already exists") {
            String::new()
        } else {
            problem
        }
    };
    cures((&plain(), entry), server, script, part).await;
}

#[tokio::test]
async fn may_have_existed_with_other_values() {
    cures_get_or_create("", "on_conflict: error").await;
}

#[tokio::test]
async fn returned_namesake_that_was_found() {
    cures_get_or_create(
        "find: {list: GET /widgets, where: {name: name}}",
        "{on_conflict: error}",
    )
    .await;
}

#[tokio::test]
async fn new_id_names_its_price_for_dependents() {
    let server = |store: &mut Store, line: &str, body: &Json| match line.starts_with("PUT") {
        true => {
            store.widgets.clear();
            (200, store.respond("POST /widgets", body).1)
        }
        false => store.respond(line, body),
    };
    let problem = cures_applies(
        (&plain(), ""),
        server,
        &with_it([json!("x"), json!("y")]),
        "volatile: true",
    )
    .await;
    assert!(problem.contains("The state has the new ID"), "{problem}");
    assert!(
        problem.contains("replaces the resources that refer to it"),
        "{problem}"
    );
}

#[tokio::test]
async fn a_name_that_an_update_does_not_change_gets_no_line_that_replaces() {
    let server = |store: &mut Store, line: &str, body: &Json| match line.split_once(' ') {
        Some(("POST", _)) => {
            store
                .widgets
                .insert(body["name"].as_str().unwrap().to_owned(), body.clone());
            (201, body.clone())
        }
        Some(("PUT", path)) => store.respond(&format!("GET {path}"), &Json::Null),
        _ => store.respond(line, body),
    };
    let subject = (&by_name(), "attributes: {name: {replace: false}}");
    let problem = no_line_for(subject, server, &[named("a"), named("b")]).await;
    assert!(problem.contains("still has its old `name`"), "{problem}");
}

#[tokio::test]
async fn new_object_not_found_lookalike_has_a_wrong_id() {
    let server = |_: &mut Store, line: &str, body: &Json| match line {
        "POST /widgets" => (201, body.clone()),
        _ => (404, json!({"message": "no such widget"})),
    };
    let problem = no_line_for((&unlisted(), "id: name"), server, &[named("a")]).await;
    assert!(problem.contains("does not exist"), "{problem}");
}
