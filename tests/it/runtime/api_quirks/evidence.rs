//! Objects and values that are found by where the request's fields are in the response.

use super::{Bench, bench, keeping};
use fake_api::{FakeApi, Store};
use serde_json::{Value as Json, json};
use tfsdk_testing::Failure;

const WIDGET: &str = "garden_widget.a";

/// Applies each configuration, without a warning or a further plan.
async fn converge(bench: &mut Bench, address: &str, configs: &[Json]) -> Result<(), Failure> {
    for config in configs {
        let warnings = bench.apply(address, config).await?;
        assert!(warnings.is_empty(), "{warnings:?}");
        bench.settled(address, config).await?;
    }
    Ok(())
}

#[tokio::test]
async fn an_untyped_response_may_lack_what_was_sent() -> Result<(), Failure> {
    let api = keeping(|object| drop(object.remove("layout")));
    let mut bench = bench("untyped-property", api).await?;
    let configs = [2, 3].map(|columns| json!({"name": "a", "layout": {"columns": columns}}));
    converge(&mut bench, WIDGET, &configs).await?;
    bench.core.shut_down().await?;
    Ok(())
}

#[tokio::test]
async fn a_derived_value_follows_an_update() -> Result<(), Failure> {
    let api = keeping(|object| {
        let initial = object["name"].as_str().and_then(|name| name.get(..1));
        object.insert("initials".to_owned(), json!(initial));
    });
    let mut bench = bench("derived-in-updates", api).await?;
    converge(
        &mut bench,
        WIDGET,
        &["Ada", "Ida"].map(|name| json!({"name": name})),
    )
    .await?;
    assert_eq!(bench.state(WIDGET)["initials"], "I");
    bench.core.shut_down().await?;
    Ok(())
}

#[tokio::test]
async fn a_scalar_variant_may_come_back_expanded() -> Result<(), Failure> {
    let api = keeping(|object| {
        if object["engine"].is_string() {
            object["engine"] = json!({"engine": object["engine"], "title": "An engine"});
        }
    });
    let mut bench = bench("variant-read-expanded", api).await?;
    let configs = ["steam", "wind"].map(|text| json!({"name": "a", "engine": {"text": text}}));
    converge(&mut bench, WIDGET, &configs).await?;
    bench.core.shut_down().await?;
    Ok(())
}

#[tokio::test]
async fn a_reference_may_come_back_as_its_target() -> Result<(), Failure> {
    let api = keeping(|object| {
        if object["parent"].is_string() {
            object["parent"] = json!({"id": object["parent"], "name": "parent"});
        }
    });
    let mut bench = bench("reference-of-another-type", api).await?;
    converge(&mut bench, WIDGET, &[json!({"name": "a", "parent": "b7"})]).await?;
    bench.core.shut_down().await
}

#[tokio::test]
async fn an_id_and_a_timestamp_may_be_inside_an_open_object() -> Result<(), Failure> {
    let api = FakeApi::editing(Store::default(), |_, response| {
        let id = response
            .body
            .as_object_mut()
            .and_then(|one| one.remove("id"));
        if let Some(id) = id {
            response.body["data"]["id"] = id;
            response.body["data"]["last_modified"] = json!(7);
        }
    });
    let mut bench = bench("id-inside-an-open-object", api).await?;
    converge(&mut bench, WIDGET, &[json!({"data": {"colour": "red"}})]).await?;
    let state = bench.state(WIDGET);
    assert_eq!(state["id"], "1");
    assert!(!state.to_string().contains("last_modified"), "{state}");
    bench.core.shut_down().await?;
    Ok(())
}

#[tokio::test]
async fn each_request_sends_its_own_constant() -> Result<(), Failure> {
    let api = FakeApi::editing(Store::default(), |_, response| {
        if matches!(response.status, 200 | 201) {
            response.body = json!({"data": response.body});
        }
    });
    let mut bench = bench("constant-of-each-request", api).await?;
    converge(
        &mut bench,
        WIDGET,
        &["a", "b"].map(|name| json!({"name": name})),
    )
    .await?;
    for (method, constant) in [("POST", "widget_create"), ("PATCH", "widget_update")] {
        let bodies = bench.bodies(method);
        let sent = Vec::from_iter(bodies.iter().map(|body| &body["data"]["type"]));
        assert_eq!(sent, [constant]);
    }
    bench.core.shut_down().await?;
    Ok(())
}

#[tokio::test]
async fn an_empty_array_of_one_means_that_the_object_is_gone() -> Result<(), Failure> {
    let api = FakeApi::editing(Store::default(), |request, response| {
        match response.status {
            404 if request.line.starts_with("GET") => {
                (response.status, response.body) = (200, json!([]))
            }
            _ if response.body.is_object() => response.body = json!([response.body]),
            _ => {}
        }
    });
    let mut bench = bench("envelopes-by-their-fields", api).await?;
    converge(&mut bench, "garden_pond.a", &[json!({"name": "a"})]).await?;
    bench.api.put("/ponds/1", None);
    bench.core.refresh("garden_pond.a").await?;
    assert!(bench.core.state("garden_pond.a").is_none());
    bench.core.shut_down().await
}
