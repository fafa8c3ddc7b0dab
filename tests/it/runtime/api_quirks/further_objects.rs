//! An object that a `then` writes and a further read returns, with entries for it in the mapping.

use super::widgets::{body, parameters};
use crate::runtime::convergence::api::{api, document};
use serde_json::json;
use tfsdk_testing::Action;

#[tokio::test]
async fn it_shows_drift_however_the_response_wraps_it() {
    let access = json!({"audience": "string", "referrer": "string"});
    for attributes in ["{access.audience: {validate: {min_length: 1}}}", "{}"] {
        for (pointer, response) in [("", json!({"access": access})), ("/access", access.clone())] {
            let mut document = document("patch", json!({}));
            document["paths"]["/widgets/{id}/access"] = json!({
                "parameters": parameters(&["id"]),
                "get": {"responses": {"200": body(&response)}},
                "put": {"requestBody": body(&json!({"access": access})), "responses": {"204": {"description": ""}}},
            });
            let mapping = format!(
                "resources:
                   widget:
                     read: ['GET /widgets/{{id}}', 'GET /widgets/{{id}}/access']
                     then: [{{call: 'PUT /widgets/{{id}}/access', body: [access]}}]
                     attributes: {attributes}"
            );
            let mut api = api(&document, &mapping, move |store, line, body| {
                let (status, widget) = match line {
                    "PUT /widgets/w1/access" => store.respond("PATCH /widgets/w1", body),
                    "GET /widgets/w1/access" => store.respond("GET /widgets/w1", body),
                    _ => {
                        let (status, widget) = store.respond(line, body);
                        return (status, json!({"id": widget["id"], "name": widget["name"]}));
                    }
                };
                let holder = json!({"access": widget["access"]});
                (status, holder.pointer(pointer).unwrap().clone())
            })
            .await;
            let config = json!({"name": "a", "access": {"audience": "staff"}});
            api.converges(&config).await;
            api.set("access", json!({"audience": "everyone"}));
            api.plan(&config).await.expect(Action::Update);
        }
    }
}
