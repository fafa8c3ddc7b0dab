//! Each request has the scopes and the required parameters that its operation takes. `sweep::inferred` draws those of
//! a resource's own requests.

use super::api::{Api, api};
use serde_json::{Value as Json, json};

const SCOPE: &str = "provider: {parameters: {org_id: {in: [query]}}}";

/// Widgets with the parameters `query` in each of their operations, and the operations in `more`.
fn document(query: &str, more: &str) -> Json {
    let mut document = crate::generation::inference::conventions::document(&format!(
        "post /widgets{query} name! W=id,name\nget /widgets{query} - *W=id,name
         get /widgets/{{id}}{query} - W=id,name\ndelete /widgets/{{id}}{query} - -{more}"
    ));
    document["info"]["title"] = json!("Acme");
    document
}

/// An API whose writes to a widget start a task that succeeds.
async fn serve(document: &Json, mapping: &str) -> Api {
    let mut api = api(document, mapping, |store, line, body| {
        match line.split('?').next().unwrap() {
            "GET /tasks/k1" => (200, json!({"status": "succeeded"})),
            "POST /widgets/w1/polish" => (202, json!({"taskId": "k1"})),
            line => store.respond(line, body),
        }
    })
    .await;
    let block = json!({"endpoint": api.server.url, "org_id": "north"});
    api.core.configure(block).await.unwrap();
    api
}

#[tokio::test]
async fn an_action_polls_with_the_scope_that_its_task_takes() {
    let mapping = format!(
        "version: 4\n{SCOPE}\nactions: {{widget_polish: {{call: 'POST /widgets/{{id}}/polish',
         wait: {{operation: {{url: '/tasks/{{taskId}}', field: status, done: [succeeded]}}}}}}}}"
    );
    for (query, poll) in [
        ("?orgId", "GET /tasks/k1?orgId=north"),
        ("", "GET /tasks/k1"),
    ] {
        let more = format!(
            "\npost /widgets/{{id}}/polish?orgId - R=taskId\nget /tasks/{{taskId}}{query} - T=status"
        );
        let mut api = serve(&document("?orgId", &more), &mapping).await;
        api.core
            .invoke("acme_widget_polish", json!({"id": "w1"}))
            .await
            .unwrap();
        assert_eq!(api.lines(), ["POST /widgets/w1/polish?orgId=north", poll]);
    }
}

#[tokio::test]
async fn a_list_with_chosen_filters_keeps_its_scope() {
    let mut document = document("?orgId", "");
    let parameters = &mut document["paths"]["/widgets"]["get"]["parameters"];
    let filter = json!({"name": "colour", "in": "query", "schema": {"type": "string"}});
    parameters.as_array_mut().unwrap().push(filter);
    let mapping = format!(
        "version: 4\n{SCOPE}\nresources: {{widget: {{data_sources: {{many: {{filters: [colour]}}}}}}}}"
    );
    let mut api = serve(&document, &mapping).await;
    api.core
        .read_data_source("acme_widgets", json!({}))
        .await
        .unwrap();
    assert_eq!(api.lines(), ["GET /widgets?orgId=north"]);
}

#[tokio::test]
async fn a_find_looks_where_the_read_does() {
    let mut document = document("?orgId", "");
    for item in document["paths"].as_object_mut().unwrap().values_mut() {
        let hall =
            json!({"name": "hall", "in": "query", "required": true, "schema": {"type": "string"}});
        item["get"]["parameters"].as_array_mut().unwrap().push(hall);
    }
    let mapping = format!(
        "version: 4\n{SCOPE}\nresources: {{widget: {{on_conflict: adopt, find: {{list: GET /widgets, where: {{name: name}}}}}}}}"
    );
    let mut api = serve(&document, &mapping).await;
    api.converges(&json!({"name": "a", "hall": "east"})).await;
    let lists = Vec::from_iter(
        api.lines()
            .into_iter()
            .filter(|line| line.starts_with("GET /widgets?")),
    );
    assert_eq!(lists, ["GET /widgets?hall=east&orgId=north"]);
}
