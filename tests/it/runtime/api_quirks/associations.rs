//! Associations, whose read has no body.

use super::widgets::{api, model, parameters};
use fake_api::FakeApi;
use generator::declared;
use serde_json::{Value as Json, json};
use tfsdk_rest::RestProvider;
use tfsdk_testing::Core;

#[tokio::test]
async fn the_data_source_succeeds_exactly_if_the_association_exists() {
    let empty = json!({"responses": {"204": {"description": ""}}});
    let item = json!({"parameters": parameters(&["team", "user"]), "get": empty, "put": empty, "delete": empty});
    let model = model(&api(json!({"/teams/{team}/members/{user}": item})), "").0;
    let server = FakeApi::scripted(|line, _| match line {
        "GET /teams/a/members/ann" => (204, Json::Null),
        _ => (404, json!({"message": "not found"})),
    });
    let service = tfsdk::serve::service(RestProvider::new(declared::provider(&model)));
    let mut core = Core::direct(service).await.unwrap();
    core.configure(json!({"endpoint": server.url}))
        .await
        .unwrap();
    let member = |user| json!({"team": "a", "user": user});
    let found = core
        .read_data_source("acme_team_member", member("ann"))
        .await;
    let expected = json!({"team": "a", "user": "ann", "exists": true, "ignore_not_found": null});
    assert_eq!(found.unwrap(), expected);
    let missing = core
        .read_data_source("acme_team_member", member("bob"))
        .await;
    assert!(missing.unwrap_err().to_string().contains("404"));
}
