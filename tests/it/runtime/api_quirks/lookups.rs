//! Data sources that find an object by its name.

use fake_api::FakeApi;
use generator::declared;
use serde_json::{Value as Json, json};
use tfsdk_rest::RestProvider;
use tfsdk_testing::Core;

#[tokio::test]
async fn an_object_is_found_by_its_name_wherever_there_is_a_list() {
    let document = include_str!("../../../cases/catalogues-and-other-reads/openapi.yaml");
    let model = crate::generation::golden::model_of(document.to_owned(), None, "garden");
    let pair = |key: &str| json!([{"id": 1, key: "first"}, {"id": 2, key: "second"}]);
    let server = FakeApi::scripted(move |line, _| match line {
        "GET /soils" => (200, pair("code")),
        "GET /beds" => (200, pair("slug")),
        "GET /labels" | "GET /climates" => (200, pair("name")),
        "GET /climates/2" => (200, pair("name")[1].clone()),
        "GET /beds/2" => (200, pair("slug")[1].clone()),
        _ => (404, Json::Null),
    });
    let service = tfsdk::serve::service(RestProvider::new(declared::provider(&model)));
    let mut core = Core::direct(service).await.unwrap();
    core.configure(json!({"endpoint": server.url}))
        .await
        .unwrap();
    for (noun, key) in [
        ("soil", "code"),
        ("bed", "slug"),
        ("label", "name"),
        ("climate", "name"),
    ] {
        let name = format!("garden_{noun}");
        let found = core.read_data_source(&name, json!({key: "second"})).await;
        assert_eq!(found.unwrap()["id"], 2, "{noun}");
        let missing = core.read_data_source(&name, json!({key: "third"})).await;
        assert!(missing.unwrap_err().to_string().contains(key), "{noun}");
    }
}
