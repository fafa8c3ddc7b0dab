//! A `POST` that adds to a list, and a `DELETE` on the same path that removes all elements unless its body names one.

use super::widgets::{api, body, model, parameters};
use crate::language::lowered_after;
use fake_api::FakeApi;
use generator::declared;
use generator::model::Body;
use serde_json::{Value as Json, json};
use tfsdk_rest::RestProvider;
use tfsdk_testing::Core;

fn badge() -> Json {
    json!({"id": "string", "name": "string", "note": "string"})
}

fn document(delete: &Json) -> Json {
    let done = json!({"204": {"description": ""}});
    api(json!({"/members/{member}/badges/clubs/{club}": {
        "parameters": parameters(&["member", "club"]),
        "post": {"requestBody": body(&badge()), "responses": done},
        "get": {"responses": {"200": body(&json!([badge()]))}},
        "delete": {"requestBody": body(delete), "responses": done},
    }}))
}

#[test]
fn it_is_no_resource_if_nothing_tells_its_element_from_others() {
    let mut document = document(&badge());
    let item = &mut document["paths"]["/members/{member}/badges/clubs/{club}"];
    let unnamed = json!({"colour": "string", "note": "string"});
    item["post"]["requestBody"] = body(&unnamed);
    item["delete"]["requestBody"] = body(&unnamed);
    item["get"]["responses"]["200"] = body(&json!({"items": [unnamed]}));
    let (provider, _) = model(&document, "");
    assert!(provider.resources.is_empty());
    let skipped = format!("{:?}", provider.skipped);
    assert!(skipped.contains("adds to a list"), "{skipped}");
}

#[tokio::test]
async fn the_delete_names_its_element_in_the_documented_shape() {
    let gold = json!({"id": "b1", "name": "gold"});
    for (schema, expected) in [
        (badge(), gold.clone()),
        (json!([badge()]), json!([gold])),
        (json!({"badges": [badge()]}), json!({"badges": [gold]})),
        (json!({"badgeIds": ["string"]}), json!({"badgeIds": ["b1"]})),
        (json!({"names": ["string"]}), json!({"names": ["gold"]})),
    ] {
        let server = FakeApi::scripted_with(false, |exists, line, _| {
            if !line.starts_with("GET") {
                *exists = line.starts_with("POST");
                return (204, Json::Null);
            }
            let mut all = vec![json!({"id": "b0", "name": "theirs"})];
            if *exists {
                all.push(json!({"id": "b1", "name": "gold"}));
            }
            (200, all.into())
        });
        let provider = declared::provider(&model(&document(&schema), "").0);
        let service = tfsdk::serve::service(RestProvider::new(provider));
        let mut core = Core::direct(service).await.unwrap();
        core.configure(json!({"endpoint": server.url}))
            .await
            .unwrap();
        let config = json!({"member": "m1", "club": "chess", "name": "gold"});
        core.apply("acme_club.a", config).await.unwrap();
        core.destroy("acme_club.a").await.unwrap();
        let mut requests = server.take().into_iter();
        let delete = requests.find(|(line, _)| line.starts_with("DELETE"));
        assert_eq!(delete.unwrap().1, expected);
    }
}

#[test]
fn a_lock_does_not_keep_the_delete_without_a_body() {
    let document = document(&badge());
    let fresh = model(&document, "").0;
    let mut lock = fresh.clone();
    let operations = &mut lock.resources.get_mut("acme_club").unwrap().operations;
    operations.delete.as_mut().unwrap().body = Body::ByMethod;
    let read = operations.read.as_mut().unwrap();
    read.among.clear();
    read.unwraps = "/0".to_owned();
    // That read would take someone else's element, so the mapping must correct it first.
    let (refused, errors) = lowered_after(Some(&lock), &document, "version: 4");
    assert!(refused.is_none());
    assert!(format!("{errors:?}").contains("for a singleton"));

    let mapping = "version: 4\nresources: {club: {read: {list: 'GET /members/{member}/badges/clubs/{club}', where: {name: name}}}}";
    let locked = lowered_after(Some(&lock), &document, mapping).0.unwrap();
    let [fresh, locked] = [fresh, locked].map(|one| one.resources["acme_club"].operations.clone());
    assert_eq!(locked.delete, fresh.delete);
}
