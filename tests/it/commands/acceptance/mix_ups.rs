//! The mock fails a provider that takes one object's id for another's.

use super::LIMIT;
use crate::generation::golden::model_of;
use generator::mapping::Mapping;
use generator::mock_resources::Descriptions;
use generator::model::Provider;
use generator::{lifecycle, view};
use openapi_mock::{Document, Mock, Options};
use serde_json::{Value as Json, json};
use tfsdk_acceptance::{Outcome, Step};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;

const MARINA: &str = include_str!("marina.yaml");
const MAPPING: &str = "resources:
  boat: {at: '/piers/{pierId}/boats', delete: 'DELETE /boats/{boatId}'}";
const BOAT: &str = "marina_boat";

/// Tests the boat with a delete whose `{boatId}` gets `attribute`, on a mock with the same binding.
fn with_delete_by(attribute: &str) -> Outcome {
    let mut mapping = Mapping::default();
    let mut model = crate::generation::golden::model_with(
        MARINA.to_owned(),
        Some(MAPPING.to_owned()),
        "marina",
        |_, read| mapping = read.clone(),
    );
    let operations = &mut model.resources.get_mut(BOAT).expect("a boat").operations;
    let delete = operations.delete.as_mut().expect("a delete");
    delete
        .path_parameters
        .insert("boatId".to_owned(), attribute.to_owned());
    let bundle = Descriptions::of(&mapping, &model).add_to_bundle(bundle(MARINA));
    outcome(model, bundle)
}

/// The mock wants the parameters of a path in each of its operations.
fn bundle(text: &str) -> Json {
    let mut document: Json = serde_yaml::from_str(text).expect("YAML");
    let items = document["paths"].as_object_mut().expect("paths");
    for item in items.values_mut().filter_map(Json::as_object_mut) {
        let parameters = item.remove("parameters").unwrap_or(json!([]));
        for operation in item.values_mut() {
            operation["parameters"] = parameters.clone();
        }
    }
    document
}

fn outcome(model: Provider, bundle: Json) -> Outcome {
    let (cases, document) = (
        view::cases(&model),
        Document::new(bundle).expect("a document"),
    );
    let mut outcomes = lifecycle::run(model, &cases, &document, LIMIT, 0, |_| {});
    outcomes.remove(BOAT).expect("a test")
}

#[test]
fn a_delete_with_the_id_of_the_parent_fails() {
    let outcome = with_delete_by("pier_id");
    let (step, failure) = outcome.failure().expect("a failure");
    assert_eq!(step, Step::Destroy);
    assert_eq!(
        failure.detail,
        "DELETE /boats/1 deleted somebody else's object, /piers/1/boats/50"
    );
}

#[test]
fn a_delete_with_the_own_id_passes_and_the_foreign_object_stays_hidden() {
    let outcome = with_delete_by("id");
    assert_eq!(outcome.failure(), None);
    let created = Vec::from_iter(outcome.stored[&Step::Create].keys());
    assert_eq!(created, ["/piers/1/boats/101"]);
}

#[test]
fn the_ids_of_two_parents_differ_and_obey_their_schemas() {
    let parents = [
        ("{type: integer}", json!(["1", "2"])),
        ("{type: integer, minimum: 7}", json!(["7", "8"])),
        ("{type: string}", json!(["example", "example-2"])),
    ];
    for (schema, wanted) in parents {
        let pier = "{name: pierId, in: path, required: true, schema: {type: integer}}";
        let both = format!(
            "{{name: pierId, in: path, required: true, schema: {schema}}}, \
             {{name: bayId, in: path, required: true, schema: {schema}}}"
        );
        let document = MARINA
            .replace(
                "/piers/{pierId}/boats",
                "/bays/{bayId}/piers/{pierId}/boats",
            )
            .replace(", pierId: {type: integer, readOnly: true}", "")
            .replace(
                &format!("- {pier}"),
                &format!("- {}", both.replace("}, {", "}\n      - {")),
            )
            .replace(
                &format!("boats:\n    parameters: [{pier}]"),
                &format!("boats:\n    parameters: [{both}]"),
            );
        let model = model_of(document, None, "marina");
        let cases = view::cases(&model);
        let mut creates = cases.resources.values().map(|case| &case.create);
        let create = creates
            .find(|one| one.contains_key("bay_id"))
            .expect("a boat");
        assert_eq!(json!([create["bay_id"], create["pier_id"]]), wanted);
    }
}

/// Creates a boat with these further properties twice, on a mock that has a foreign object or not.
async fn two_boats(id: &str, further: &str, is_shared: bool) -> Vec<Json> {
    let own = "properties: {id: {type: integer, readOnly: true}, pierId";
    let document = MARINA.replace(own, &format!("properties: {{id: {id}, {further} pierId"))
        .replace("  /boats/{boatId}:", "  /owners/{id}:\n    get: {responses: {'200': {description: Done}}}\n  /boats/{boatId}:")
        .replace("name: boatId, in: path, required: true, schema: {type: integer}", &format!("name: boatId, in: path, required: true, schema: {id}"));
    let document = Document::new(bundle(&document)).expect("a document");
    let mock = Mock::start(document, Options::default())
        .await
        .expect("a mock");
    if is_shared {
        mock.add_foreign_object();
    }
    for _ in 0..2 {
        let (address, body) = (mock.url().replace("http://", ""), r#"{"name": "Dawn"}"#);
        let request = format!(
            "POST /piers/1/boats HTTP/1.0\r\ncontent-type: application/json\r\ncontent-length: {}\r\n\r\n{body}",
            body.len()
        );
        let mut stream = TcpStream::connect(address).await.expect("a connection");
        stream.write_all(request.as_bytes()).await.expect("sent");
        let mut response = String::new();
        stream
            .read_to_string(&mut response)
            .await
            .expect("a response");
        assert!(response.starts_with("HTTP/1.0 201"), "{response}");
    }
    mock.objects().into_values().collect()
}

#[tokio::test]
async fn a_generated_reference_is_not_the_own_id_in_a_test() {
    let (id, owner) = (
        "{type: integer, readOnly: true}",
        "ownerId: {type: integer, readOnly: true},",
    );
    for (is_shared, owner_id) in [(true, 20), (false, 101)] {
        let boats = two_boats(id, owner, is_shared).await;
        assert_eq!(
            json!([boats[0]["id"], boats[0]["ownerId"]]),
            json!([101, owner_id])
        );
    }
}

#[tokio::test]
async fn ids_with_a_maximum_differ() {
    let boats = two_boats("{type: integer, minimum: 1, maximum: 9}", "", false).await;
    assert_eq!(json!([boats[0]["id"], boats[1]["id"]]), json!([8, 9]));
}
