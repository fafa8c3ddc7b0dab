//! Values that travel at different places, that change one way only, or that others use too.

use super::bench;
use fake_api::{FakeApi, Store};
use serde_json::json;
use tfsdk_testing::{Action, Failure};

const BED: &str = "garden_bed.a";

#[tokio::test]
async fn a_value_is_read_at_one_place_and_sent_at_another() -> Result<(), Failure> {
    let api = FakeApi::editing(Store::default(), |_, response| {
        let bed = &mut response.body;
        if bed.is_array() {
            return;
        }
        bed["owner"] = json!({"id": bed["owner"], "name": "Ann"});
        bed["stock"] = json!({"availableUnits": bed["stock"]["units"]});
    });
    let mut bench = bench("read-here-sent-there", api).await?;
    let mut config = json!({"owner": "a", "stock": {"count": 3}, "width": 1, "length": 2});
    assert!(bench.apply(BED, &config).await?.is_empty());
    let sent = json!({"owner": "a", "stock": {"units": 3}, "size": {"width": 1, "length": 2}});
    assert_eq!(bench.bodies("POST"), [sent]);
    config["width"] = json!(5);
    assert!(bench.apply(BED, &config).await?.is_empty());
    let sent = json!({"owner": "a", "size": {"width": 5, "length": 2}});
    assert_eq!(bench.bodies("PATCH"), [sent]);
    bench.core.set_state(BED, None);
    bench.core.import(BED, "1").await?;
    bench.settled(BED, &config).await?;
    assert_eq!(bench.state(BED)["owner_name"], "Ann");
    bench.core.shut_down().await?;
    Ok(())
}

#[tokio::test]
async fn only_the_changes_that_are_named_replace() -> Result<(), Failure> {
    let mut bench = bench("some-changes-replace", FakeApi::rest()).await?;
    let pot = |name: &str, litres: u8| json!({"name": name, "litres": litres});
    let pots = [pot("a", 5), pot("b", 2)];
    let first = json!({"name": "a", "size": 9, "cover": "net", "soil": "clay", "pots": pots});
    for (name, value, action) in [
        ("size", json!(10), Action::Update),
        ("size", json!(8), Action::Replace),
        ("cover", json!("glass"), Action::Update),
        ("cover", json!(null), Action::Replace),
        ("soil", json!("peat"), Action::Update),
        ("soil", json!("sand"), Action::Replace),
        ("pots", json!([pot("b", 3)]), Action::Update),
        ("pots", json!([pot("b", 2), pot("a", 4)]), Action::Replace),
    ] {
        bench.apply(BED, &first).await?;
        let mut config = first.clone();
        config[name] = value;
        let plan = bench.core.apply(BED, config.clone()).await?;
        assert_eq!(plan.action, action, "{config}");
        bench.settled(BED, &config).await?;
        bench.core.destroy(BED).await?;
    }
    bench.core.shut_down().await?;
    Ok(())
}

#[tokio::test]
async fn what_others_have_in_a_nested_map_survives_adoption_and_updates() -> Result<(), Failure> {
    let mut bench = bench("some-changes-replace", FakeApi::rest()).await?;
    let there = json!({"id": "7", "name": "a", "size": 5, "about": {"labels": {"x": "0"}}});
    bench.api.put("/beds/7", Some(there));
    let smaller = bench.apply(BED, &json!({"name": "a", "size": 4})).await;
    assert!(smaller.is_err_and(|failure| failure.to_string().contains("differs in `size`")));
    for (note, labels, all) in [
        ("a", json!({"own": "1"}), json!({"own": "1", "x": "0"})),
        ("b", json!({"own": "1"}), json!({"own": "1", "x": "0"})),
        ("b", json!(null), json!({"x": "0"})),
    ] {
        let config = json!({"name": "a", "about": {"note": note, "labels": labels}});
        bench.apply(BED, &config).await?;
        bench.settled(BED, &config).await?;
        let expected = json!({"note": note, "labels": all});
        let sent = bench.bodies("PATCH /beds/7");
        assert!(sent.iter().any(|one| one["about"] == expected), "{sent:?}");
        let stored = bench.api.object("/beds/7").expect("the bed");
        for key in ["own", "x"] {
            assert_eq!(stored["about"]["labels"][key], all[key]);
        }
    }
    bench.core.shut_down().await?;
    Ok(())
}

#[tokio::test]
async fn removed_keys_are_sent_as_null_only_if_they_survive() -> Result<(), Failure> {
    let before = json!({"labels": {"a": "1", "b": "2"}, "notes": r#"{"soil":{"wet":true}}"#});
    let after = json!({"labels": {"a": "3"}, "notes": r#"{"soil":{}}"#});
    let bodies = [
        json!({"labels": {"a": "3"}, "notes": {"soil": {}}}),
        json!({"labels": {"a": "3", "b": null}, "notes": {"soil": {"wet": null}}}),
    ];
    let replacing = super::keeping(|bed| {
        if bed["labels"]["a"] == "3" {
            bed["labels"] = json!({"a": "3"});
            bed["notes"] = json!({"soil": {}});
        }
    });
    let rejecting = FakeApi::start(Store::default(), |store, request| {
        if request.json()["labels"].get("b") == Some(&json!(null)) {
            let mut refusal = Store::default().respond(request);
            refusal.status = 400;
            refusal
        } else {
            store.respond(request)
        }
    });
    for (api, count, fails) in [
        (replacing, 1, false),
        (FakeApi::rest(), 2, false),
        (rejecting, 2, true),
    ] {
        let mut bench = bench("keys-and-nested-collections", api).await?;
        bench.apply(BED, &before).await?;
        if fails {
            let error = bench.core.apply(BED, after.clone()).await.unwrap_err();
            assert!(error.to_string().contains("kept removed keys"), "{error}");
        } else {
            assert_eq!(bench.apply(BED, &after).await?, []);
        }
        assert_eq!(bench.bodies("PATCH"), bodies[..count]);
        bench.core.shut_down().await?;
    }
    Ok(())
}

#[tokio::test]
async fn what_the_server_fills_into_a_list_of_lists_is_no_drift() -> Result<(), Failure> {
    let api = super::keeping(|bed| bed["rows"][0][0]["depth"] = json!(3));
    let mut bench = bench("keys-and-nested-collections", api).await?;
    let config = json!({"rows": [[{"plant": "leek", "depth": null}]]});
    assert!(bench.apply(BED, &config).await?.is_empty());
    bench.settled(BED, &config).await?;
    bench.core.shut_down().await?;
    Ok(())
}
