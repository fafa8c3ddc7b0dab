//! Answers without a body, with another one, with a mark before it, or to calls that failed.

use super::{bench, keeping, storing};
use fake_api::{FakeApi, Response, Store};
use serde_json::{Map, Value as Json, json};
use tfsdk_testing::{Action, Failure};

fn count_revision(object: &mut Map<String, Json>) {
    let revision = object.get("revision").and_then(Json::as_u64);
    object.insert("revision".to_owned(), json!(revision.unwrap_or(0) + 1));
}

#[tokio::test]
async fn a_silent_update_is_read_back_and_a_failed_one_leaves_the_state() -> Result<(), Failure> {
    let counting = FakeApi::editing(storing(count_revision), |request, response| {
        if request.method() != "GET" && response.status == 200 {
            *response = Response::empty(204);
        }
    });
    let mut bench = bench("update-answers-nothing", counting).await?;
    let address = "faults_door.a";
    bench.apply(address, &json!({"name": "a"})).await?;
    bench.apply(address, &json!({"name": "b"})).await?;
    assert_eq!(bench.state(address)["revision"], 2);
    let before = bench.state(address);
    bench.api.fail(422);
    let failed = bench.apply(address, &json!({"name": "c"})).await;
    assert!(failed.is_err());
    assert_eq!(bench.state(address), before);
    bench.core.shut_down().await?;
    Ok(())
}

#[tokio::test]
async fn an_update_that_answers_in_part_is_read_back() -> Result<(), Failure> {
    let partly = FakeApi::editing(storing(count_revision), |request, response| {
        if request.method() == "PATCH" {
            response.body = json!({"name": response.body["name"]});
        }
    });
    let mut bench = bench("update-answers-nothing", partly).await?;
    let address = "faults_door.a";
    bench.apply(address, &json!({"name": "a"})).await?;
    let config = json!({"name": "b"});
    bench.apply(address, &config).await?;
    assert_eq!(bench.state(address)["revision"], 2);
    bench.settled(address, &config).await?;
    bench.core.shut_down().await?;
    Ok(())
}

#[tokio::test]
async fn a_receipt_a_mark_and_other_statuses_are_understood() -> Result<(), Failure> {
    let store = storing(|object| {
        object.entry("price").or_insert(json!(2.5));
    });
    let strange = FakeApi::editing(store, |request, response| {
        match request.method() {
            "POST" => response.body = json!({"id": response.body["id"], "number": 7}),
            "PUT" => response.status = 202,
            "DELETE" => response.status = 200,
            _ => {}
        }
        if !response.body.is_null() {
            *response = Response::raw(response.status, format!("\u{feff}{}", response.body))
                .header("content-type", "application/json");
        }
    });
    let mut bench = bench("several-success-bodies", strange).await?;
    let address = "faults_order.a";
    bench.apply(address, &json!({"item": "tea"})).await?;
    assert_eq!(bench.state(address)["price"], 2.5);
    let config = json!({"item": "coffee"});
    bench.apply(address, &config).await?;
    bench.settled(address, &config).await?;
    bench.core.destroy(address).await?;
    assert_eq!(bench.api.object("/orders/1"), None);
    bench.core.shut_down().await?;
    Ok(())
}

#[tokio::test]
async fn errors_of_any_shape_are_shown() -> Result<(), Failure> {
    let mut bench = bench("several-success-bodies", FakeApi::rest()).await?;
    let shapes: [fn() -> Json; 4] = [
        || json!({"title": "No tea left", "status": 409}),
        || json!({"errors": [{"detail": "No tea left"}]}),
        || json!(["No tea left"]),
        || json!("No tea left"),
    ];
    for shape in shapes {
        let list = Response::new(200, json!([]));
        bench
            .api
            .queue()
            .extend([list, Response::new(409, shape())]);
        let refused = bench.apply("faults_order.a", &json!({"item": "tea"})).await;
        let told = refused.expect_err("refused").to_string();
        assert!(told.contains("No tea left"), "{told}");
    }
    bench.core.shut_down().await?;
    Ok(())
}

#[tokio::test]
async fn an_empty_envelope_is_an_error_and_no_panic() -> Result<(), Failure> {
    let nothing = FakeApi::editing(Store::default(), |request, response| {
        let data = (request.method() != "GET").then_some(&response.body);
        response.body = json!({"data": data});
    });
    let mut bench = bench("opaque-attributes", nothing).await?;
    let config = json!({"attributes": "{\"rows\": 2}"});
    let made = bench.apply("garden_bed.a", &config).await;
    if made.is_ok() {
        let read = bench.core.refresh("garden_bed.a").await;
        let told = read.expect_err("no object").to_string();
        assert!(told.contains("/beds/"), "{told}");
    }
    bench.core.shut_down().await?;
    Ok(())
}

#[tokio::test]
async fn what_only_the_create_takes_survives_an_import() -> Result<(), Failure> {
    let forgetful = keeping(|object| {
        object.remove("auth_type");
    });
    let mut bench = bench("only-the-create-takes-it", forgetful).await?;
    let address = "faults_portal.a";
    let config = json!({"name": "a", "auth_type": "sso"});
    bench.apply(address, &config).await?;
    bench.settled(address, &config).await?;
    let plan = bench
        .core
        .plan(address, json!({"name": "a", "auth_type": "basic"}));
    plan.await?.expect(Action::Replace);
    bench.core.set_state(address, None);
    bench.core.import(address, "1").await?;
    // The value that it was created with is unknown, which is no reason to replace it.
    let plan = bench.core.plan(address, config.clone()).await?;
    assert_ne!(plan.action, Action::Replace, "{:?}", plan.replace_paths);
    bench.core.apply_plan(&plan, config.clone()).await?;
    bench.settled(address, &config).await?;
    bench.core.shut_down().await?;
    Ok(())
}

#[tokio::test]
async fn what_answers_never_have_is_kept() -> Result<(), Failure> {
    let forgetful = keeping(|object| {
        object.remove("seed");
        object.remove("note");
    });
    let mut bench = bench("never-returned", forgetful).await?;
    let config = json!({"name": "a", "seed": "s"});
    bench.apply("garden_bed.a", &config).await?;
    assert_eq!(bench.state("garden_bed.a")["seed"], "s");
    bench.settled("garden_bed.a", &config).await?;
    bench.core.shut_down().await?;
    Ok(())
}

#[tokio::test]
async fn secrets_in_a_list_stay_with_their_elements() -> Result<(), Failure> {
    let hiding = keeping(|object| {
        for gate in object["gates"].as_array_mut().into_iter().flatten() {
            if let Some(gate) = gate.as_object_mut() {
                gate.remove("code");
            }
        }
    });
    let mut bench = bench("write-only-in-a-list", hiding).await?;
    let gate = |label: &str, code: &str| json!({"label": label, "code": code});
    let config = json!({"name": "a", "gates": [gate("n", "1"), gate("s", "2")]});
    bench.apply("garden_bed.a", &config).await?;
    bench.settled("garden_bed.a", &config).await?;
    let config = json!({"name": "a", "gates": [gate("s", "2"), gate("n", "1")]});
    bench.apply("garden_bed.a", &config).await?;
    assert_eq!(bench.state("garden_bed.a")["gates"][0]["code"], "2");
    bench.settled("garden_bed.a", &config).await?;
    bench.core.shut_down().await?;
    Ok(())
}

#[tokio::test]
async fn what_the_mapping_calls_unread_in_a_list_is_kept() -> Result<(), Failure> {
    let hiding = keeping(|object| {
        for gate in object["gates"].as_array_mut().into_iter().flatten() {
            gate["hint"] = json!("***");
        }
    });
    let mut bench = bench("never-read-in-a-list", hiding).await?;
    let config = json!({"name": "a", "gates": [{"label": "n", "hint": "knock"}]});
    bench.apply("garden_bed.a", &config).await?;
    assert_eq!(bench.state("garden_bed.a")["gates"][0]["hint"], "knock");
    bench.settled("garden_bed.a", &config).await?;
    bench.core.shut_down().await?;
    Ok(())
}

#[tokio::test]
async fn setting_what_only_a_create_takes_replaces_what_was_made_without() -> Result<(), Failure> {
    let mut bench = bench("create-only-and-never-returned", keeping(|_| ())).await?;
    let (address, plain) = ("garden_bed.a", json!({"name": "a"}));
    bench.apply(address, &plain).await?;
    bench.settled(address, &plain).await?;
    let set = json!({"name": "a", "template": "herbs"});
    bench
        .core
        .plan(address, set.clone())
        .await?
        .expect(Action::Replace);
    bench.core.set_state(address, None);
    bench.core.import(address, "1").await?;
    bench.core.plan(address, set).await?.expect(Action::Update);
    bench.core.shut_down().await?;
    Ok(())
}

#[tokio::test]
async fn an_inferred_wait_fails_with_the_words_of_the_server() -> Result<(), Failure> {
    let failing = keeping(|object| {
        object.insert("status".to_owned(), json!("failed"));
        object.insert("statusMessage".to_owned(), json!("no room left"));
    });
    let mut bench = bench("failures-say-why", failing).await?;
    let failed = bench.apply("garden_bed.a", &json!({"name": "a"})).await;
    let text = failed.expect_err("it has failed").to_string();
    assert!(text.contains("no room left"), "{text}");
    bench.core.shut_down().await?;
    Ok(())
}

#[tokio::test]
async fn a_replacement_counts_unchanged_secrets_anew() -> Result<(), Failure> {
    let mut bench = bench("versions-of-secrets", keeping(|_| ())).await?;
    let door = |seed| json!({"name": "a", "pin": "1234", "seed": seed});
    bench.apply("vault_door.a", &door("first")).await?;
    bench
        .core
        .apply("vault_door.a", door("second"))
        .await?
        .expect(Action::Replace);
    assert_eq!(bench.state("vault_door.a")["pin_version"], 1);
    assert_eq!(bench.bodies("POST")[1], door("second"));
    bench.settled("vault_door.a", &door("second")).await?;
    bench.core.shut_down().await?;
    Ok(())
}

#[tokio::test]
async fn only_a_real_change_inside_an_imported_object_replaces_it() -> Result<(), Failure> {
    let mut bench = bench("unreturned-inside-create-only", FakeApi::rest()).await?;
    let address = "garden_bed.a";
    let lock = |brand: &str, digits: &str| json!({"lock": {"brand": brand, "digits": digits}});
    bench.apply(address, &lock("a", "1")).await?;
    let id = bench.state(address)["id"].clone();
    bench.core.set_state(address, None);
    bench
        .core
        .import(address, id.as_str().expect("an id"))
        .await?;
    let plan = bench.core.plan(address, lock("b", "1")).await?;
    assert_eq!(plan.action, Action::Replace);
    bench.apply(address, &lock("a", "1")).await?;
    bench.settled(address, &lock("a", "1")).await?;
    assert_eq!(bench.bodies("POST").len(), 1);
    let plan = bench.core.plan(address, lock("a", "2")).await?;
    assert_eq!(plan.action, Action::Replace);
    bench.core.shut_down().await?;
    Ok(())
}
