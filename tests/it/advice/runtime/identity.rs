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
async fn possible_id_for_a_response_with_an_unknown_property() {
    let server = answering(|widget| json!({"ticket": widget["id"]}));
    cures_applies((&plain(), ""), server, &[named("a")], "id: /ticket").await;
}

#[tokio::test]
async fn proven_id_for_an_object_that_its_name_does_not_address() {
    let server = |store: &mut Store, line: &str, body: &Json| store.respond(line, body);
    cures_applies((&by_name(), ""), server, &[named("a")], "id: /id").await;
}

#[tokio::test]
async fn computed_for_a_required_id_that_the_server_assigns() {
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
async fn find_for_a_response_without_an_id() {
    cures_applies(
        (&plain(), ""),
        answering(|_| json!({})),
        &[named("a")],
        "find: {list",
    )
    .await;
}

#[tokio::test]
async fn find_for_a_response_with_the_id_of_another_object() {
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
async fn wrap_for_a_name_that_only_the_create_has_in_an_object() {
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
async fn read_retry_for_a_read_that_lags() {
    let server = |store: &mut Store, line: &str, body: &Json| {
        store.count += usize::from(line == "GET /widgets/w1");
        match line {
            "GET /widgets/w1" if store.count < 5 => (404, json!({"message": "no such widget"})),
            "POST /widgets" => (201, json!({"id": store.respond(line, body).1["id"]})),
            _ => store.respond(line, body),
        }
    };
    let mut document = plain();
    document["paths"]["/widgets"]
        .as_object_mut()
        .unwrap()
        .remove("get");
    let subject = (&document, "consistency: {read_retry: 1s}");
    cures_applies(subject, server, &[named("a")], "read_retry").await;
}

#[tokio::test]
async fn adopt_for_an_object_that_always_exists() {
    let script = async |api: &mut Api| {
        api.store().widgets.insert("a".to_owned(), named("a"));
        let warning = apply_all(api, &with_it([json!("x")])).await;
        match warning.starts_with("The object (`name` = \"a\") already existed") {
            true => unless_planned(api, &with_it([json!("x")])[0], Action::NoOp).await,
            false => warning,
        }
    };
    let server = |store: &mut Store, line: &str, body: &Json| store.respond(line, body);
    cures((&by_name(), ""), server, script, "on_conflict: adopt").await;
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
async fn find_first_for_a_create_that_returns_an_existing_object() {
    cures_get_or_create("", "on_conflict: error").await;
}

#[tokio::test]
async fn refuse_existing_for_a_create_that_returns_the_object_that_was_found() {
    cures_get_or_create(
        "find: {list: GET /widgets, where: {name: name}}",
        "{on_conflict: error}",
    )
    .await;
}

#[tokio::test]
async fn volatile_for_an_id_that_an_update_changes() {
    let server = |store: &mut Store, line: &str, body: &Json| match line.starts_with("PUT") {
        true => {
            store.widgets.clear();
            (200, store.respond("POST /widgets", body).1)
        }
        false => store.respond(line, body),
    };
    cures_applies(
        (&plain(), ""),
        server,
        &with_it([json!("x"), json!("y")]),
        "id: {volatile: true}",
    )
    .await;
}

#[tokio::test]
async fn replace_for_a_name_that_an_update_does_not_change() {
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
    cures_applies(
        subject,
        server,
        &[named("a"), named("b")],
        "name: {replace: true}",
    )
    .await;
}
