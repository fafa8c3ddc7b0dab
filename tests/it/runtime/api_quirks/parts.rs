//! Entries of a parent's map and associations, with the words that other resources have.

use super::{bench, keeping};
use crate::generation::cases;
use fake_api::FakeApi;
use serde_json::{Value as Json, json};
use tfsdk_rest::RestProvider;
use tfsdk_testing::{Core, Failure};

const CASE: &str = "parts-of-a-parent";

async fn core(api: &FakeApi) -> Result<Core, Failure> {
    let model = cases::model(&cases::folder(CASE));
    let provider = RestProvider::new(generator::declared::provider(&model));
    let mut core = Core::direct(tfsdk::serve::service(provider)).await?;
    core.configure(json!({"endpoint": api.url})).await?;
    Ok(core)
}

#[tokio::test]
async fn a_merge_patch_removes_an_entry_by_null() -> Result<(), Failure> {
    let drops_nulls = keeping(|bed| {
        let labels = bed["labels"].as_object_mut().expect("labels");
        labels.retain(|_, value| !value.is_null());
    });
    let (mut bench, address) = (bench(CASE, drops_nulls).await?, "garden_label.a");
    bench
        .api
        .put("/beds/1", Some(json!({"labels": {"x": "0"}})));
    let label = |name, value| json!({"bed": "1", "name": name, "value": value});
    let taken = bench.apply(address, &label("x", "1")).await;
    assert!(taken.is_err_and(|failure| failure.to_string().contains("Import it")));
    bench.apply(address, &label("a/b", "1")).await?;
    bench.apply(address, &label("a/b", "2")).await?;
    bench.core.set_state(address, None);
    bench.core.import(address, "1/a/b").await?;
    bench.settled(address, &label("a/b", "2")).await?;
    bench.core.destroy(address).await?;
    let sent: Vec<_> = bench
        .bodies("PATCH")
        .iter()
        .map(|body| body["labels"].clone())
        .collect();
    assert_eq!(
        sent,
        [Some("1"), Some("2"), None].map(|own| json!({"x": "0", "a/b": own}))
    );
    let last = bench.api.requests().pop().expect("a call");
    assert_eq!(last.headers["content-type"], "application/merge-patch+json");
    bench.core.shut_down().await?;
    Ok(())
}

#[tokio::test]
async fn an_entry_is_waited_for_and_protected() -> Result<(), Failure> {
    let others = json!({"taps": {"x": {"litres": 9}}});
    let (mut bed, mut reads) = (others.clone(), 0);
    let api = FakeApi::scripted(move |line, body| {
        if line == "PUT /beds/1" {
            (bed, reads) = (body.clone(), 0);
            return (204, Json::Null);
        }
        reads += 1;
        if let Some(tap) = bed.pointer_mut("/taps/a") {
            tap["state"] = json!(if reads < 3 { "opening" } else { "open" });
        }
        (200, bed.clone())
    });
    let (mut core, address) = (core(&api).await?, "garden_tap.a");
    let mut config = json!({"bed": "1", "name": "a", "litres": 1, "timeouts": {"create": "5m"}});
    core.apply(address, config.clone()).await?;
    assert_eq!(api.take()[1].1["taps"]["a"], json!({"litres": 1}));
    assert_eq!(core.state(address).expect("a state").get("/state"), "open");
    assert!(core.destroy(address).await.is_err());
    (config["litres"], config["deletion_protection"]) = (json!(2), json!(false));
    core.apply(address, config).await?;
    assert_eq!(core.state(address).expect("a state").get("/state"), "open");
    core.destroy(address).await?;
    let mut calls = api.take();
    assert_eq!(calls.pop().expect("a read").0, "GET /beds/1");
    assert_eq!(calls.pop().expect("a write").1, others);
    core.shut_down().await?;
    Ok(())
}

#[tokio::test]
async fn an_association_is_waited_for_and_protected() -> Result<(), Failure> {
    const READ: &str = "GET /beds/1/helpers/ann";
    let script = [
        (READ, 400, Json::Null),
        ("PUT /beds/1/helpers/ann?role=dig", 202, json!({"job": "7"})),
        ("GET /jobs/7", 200, json!({"state": "running"})),
        ("GET /jobs/7", 200, json!({"state": "done"})),
        (READ, 204, Json::Null),
        (READ, 204, Json::Null),
        // The update and the two attempts to destroy it each refresh first.
        (READ, 204, Json::Null),
        (READ, 204, Json::Null),
        (READ, 204, Json::Null),
        ("DELETE /beds/1/helpers/ann", 204, Json::Null),
        (READ, 204, Json::Null),
        (READ, 400, Json::Null),
    ];
    let mut answers = script
        .clone()
        .into_iter()
        .map(|(_, status, body)| (status, body));
    let api = FakeApi::scripted(move |_, _| answers.next().expect("no more calls"));
    let (mut core, address) = (core(&api).await?, "garden_helper.a");
    let mut config = json!({"bed": "1", "helper": "ann", "role": "dig"});
    core.apply(address, config.clone()).await?;
    assert!(core.destroy(address).await.is_err());
    (config["timeouts"], config["deletion_protection"]) = (json!({"delete": "5m"}), json!(false));
    core.apply(address, config).await?;
    core.destroy(address).await?;
    let lines: Vec<_> = api.take_lines();
    assert_eq!(lines, script.map(|(line, ..)| line));
    core.shut_down().await?;
    Ok(())
}
