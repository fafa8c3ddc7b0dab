//! Each request binds an attribute alike in its path, query and body, and further reads count as a part of the object.

use super::*;
use tfsdk_testing::Action;

const NAMED: &str = "post /widgets name!,note,mode W=name!,note,mode
    get /widgets/{name} - W=name!,note,mode
    patch /widgets/{name} note W=name!,note,mode
    delete /widgets/{name} - -
    post /widgets/{name}/become?to - -
    post /widgets/{name}/become/{other} - -
    post /widgets/{name}/switch/{mode} - -
    post /widgets/{name}/switch?to - -
    post /relabel?old&new old,new -";

/// The writes of an update from the widget `a` to `next`, on a server that takes any of them as that update.
async fn writes(entry: &str, next: Json) -> Vec<String> {
    let updated = next.clone();
    let mut api = serving(
        &document(NAMED),
        &mapping(5, entry),
        move |object, line, body| {
            match line.strip_prefix("GET /widgets/") {
                Some(name) if object["name"] != name => {
                    return Some(or_404(&Json::Null, Json::Null));
                }
                Some(_) => {}
                None if line == "POST /widgets" => *object = body.clone(),
                None => *object = updated.clone(),
            }
            Some((200, object.clone()))
        },
    )
    .await;
    api.core.allow_identity_changes();
    api.converges(&json!({"name": "a", "mode": "slow"})).await;
    api.server.take();
    api.converges(&next).await;
    let mut requests = api.server.take();
    requests.retain(|(line, _)| !line.starts_with("GET"));
    requests
        .iter()
        .map(|(line, body)| format!("{line} {body}"))
        .collect()
}

#[tokio::test]
async fn a_rename_has_the_old_key_and_the_new_one() {
    const IN_PLACE: &str = "attributes: {name: {replace: false}}";
    const RELABEL: &str = r#"POST /relabel {"new":"b","old":"a"}"#;
    for (request, rest, expected) in [
        (
            "'POST /widgets/{name}/become', query: {to: '{name}'}",
            IN_PLACE,
            "POST /widgets/a/become?to=b null",
        ),
        (
            "'POST /widgets/{name}/become', query: {to: '{name.new-value}'}",
            "",
            "POST /widgets/a/become?to=b null",
        ),
        (
            "'POST /widgets/{name}/become/{name.new-value}'",
            "",
            "POST /widgets/a/become/b null",
        ),
        (
            "'POST /widgets/{name}/become/{name}'",
            IN_PLACE,
            "POST /widgets/a/become/b null",
        ),
        (
            "POST /relabel, body: {new: '{name}', old: '{name.old-value}'}",
            "",
            RELABEL,
        ),
        (
            "POST /relabel, body: {new: '{name}'}, to: {jq: '.old = $prior.name'}",
            IN_PLACE,
            RELABEL,
        ),
        (
            "POST /relabel, body: none, query: {new: '{name}', old: '{name.old-value}'}",
            "",
            "POST /relabel?new=b&old=a null",
        ),
    ] {
        let entry = format!("then: [{{when: update, call: {request}}}], {rest}");
        assert_eq!(
            writes(&entry, json!({"name": "b", "mode": "slow"})).await,
            [expected],
            "{entry}"
        );
        let noted = writes(&entry, json!({"name": "a", "mode": "slow", "note": "x"})).await;
        assert_eq!(noted, [r#"PATCH /widgets/a {"note":"x"}"#], "{entry}");
    }
}

#[tokio::test]
async fn a_parameter_updates_its_value_at_the_current_key() {
    let rename = "{when: update, call: 'POST /widgets/{name}/become/{name.new-value}'}";
    for (request, expected) in [
        (
            "'POST /widgets/{name}/switch/{mode}'",
            "POST /widgets/b/switch/fast null",
        ),
        (
            "'POST /widgets/{name}/switch', query: {to: '{mode}'}",
            "POST /widgets/b/switch?to=fast null",
        ),
    ] {
        let entry = format!("then: [{rename}, {{when: update, call: {request}}}]");
        let sent = writes(&entry, json!({"name": "b", "mode": "fast"})).await;
        assert_eq!(sent, ["POST /widgets/a/become/b null", expected]);
        let noted = writes(&entry, json!({"name": "a", "mode": "slow", "note": "x"})).await;
        assert_eq!(noted.len(), 1, "{noted:?}");
    }
}

#[tokio::test]
async fn a_returned_value_in_the_creates_query_is_an_argument() {
    let calls = "put /widgets/{name}?size! - W=size\nget /widgets/{name} - W=size\ndelete /widgets/{name} - -";
    let write = "{call: 'PUT /widgets/{name}', query: {size: '{size}'}}";
    let entry = format!("create: {write}, update: {write}, read: 'GET /widgets/{{name}}'");
    let mut api = serving(&document(calls), &mapping(5, &entry), |object, line, _| {
        if let Some(size) = line.strip_prefix("PUT /widgets/a?size=") {
            *object = json!({"size": size});
        }
        Some(or_404(object, object.clone()))
    })
    .await;
    let [small, large] = sizes();
    api.converges(&small).await;
    assert_eq!(api.plan(&large).await.action, Action::Update);
    api.converges(&large).await;
}

/// A widget whose `phase` only a further read returns. It is `cold` in the first two reads, and `scrapped` after a delete.
async fn with_progress(entry: &str) -> Api {
    let calls = "crud /widgets name! W=id,name,label\nget /widgets/{id}/progress - phase";
    let entry = format!("read: ['GET /widgets/{{id}}', 'GET /widgets/{{id}}/progress'], {entry}");
    let mut api = serving(
        &document(calls),
        &mapping(5, &entry),
        |object, line, body| {
            match line {
                "POST /widgets" => *object = json!({"first": ["cold", "cold"], "phase": "hot"}),
                "DELETE /widgets/w1" => *object = json!({"first": [], "phase": "scrapped"}),
                "PUT /widgets/w1" => object["name"] = body["name"].clone(),
                "GET /widgets/w1/progress" => {
                    let phase = object["first"].as_array_mut()?.pop();
                    return Some((
                        200,
                        json!({"phase": phase.unwrap_or(object["phase"].clone())}),
                    ));
                }
                _ => {}
            }
            let name = object["name"].as_str().unwrap_or("a");
            Some((200, json!({"id": "w1", "name": name})))
        },
    )
    .await;
    assert_eq!(api.apply(&json!({"name": "a"})).await, "");
    api
}

#[tokio::test]
async fn a_further_read_can_mark_the_object_as_deleted() {
    let entry = "soft_delete: {field: phase, values: [scrapped]}, wait: {after: [delete]}, timeouts: {delete: 5s}";
    with_progress(entry)
        .await
        .core
        .destroy(WIDGET)
        .await
        .unwrap();
    let mut api = with_progress(entry).await;
    api.set("first", json!(["scrapped"]));
    assert_eq!(api.plan(&json!({"name": "a"})).await.action, Action::Create);
}

#[tokio::test]
async fn an_expression_and_a_wait_see_the_further_reads() {
    let entry = "from: {jq: '{id, name, label: (.name + .phase)}'}, \
        wait: {field: label, done: [ahot], every: 1ms}, timeouts: {create: 5s}";
    let state = with_progress(entry)
        .await
        .core
        .state(WIDGET)
        .unwrap()
        .json();
    assert_eq!([&state["label"], &state["phase"]], ["ahot", "hot"]);
}

#[tokio::test]
async fn current_has_the_named_properties_of_further_reads() {
    let mut api = with_progress("update: {to: {jq: '.seen = ($current.phase | type)'}}").await;
    api.apply(&json!({"name": "b"})).await;
    let mut requests = api.server.take().into_iter();
    let (_, body) = requests.find(|(line, _)| line.starts_with("PUT")).unwrap();
    assert_eq!(body["seen"], "string");
}
