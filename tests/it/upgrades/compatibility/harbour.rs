//! The version 2 crate and the state in `tests/compatibility/harbour`. Each stored fact has a test of its effect.

use super::{Api, REGENERATE, Regenerated, confirm_hooks, copy, frozen, instances, read, succeed};
use serde_json::{Value as Json, json};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use tfsdk::PrivateState;
use tfsdk_rest::findings::{Finding, Mismatch};
use tfsdk_testing::{Action, Core, Failure, Instance, Refreshed};

/// The state has a digest of the URL at which it was recorded.
const RECORDED_PORT: u16 = 18467;
const BERTH: &str = "harbour_berth.normalised";
const CRANE: &str = "harbour_crane.blocks";

/// The arguments in `main.tf`, with `changes`.
fn config(address: &str, changes: Json) -> Json {
    let mut config = match address {
        BERTH => json!({
            "name": "North", "depth": 12, "services": ["water", "power", "fuel"], "labels": {"team": "blue"},
            "fenders": [{"side": "port"}], "password": "example", "pin": "1234",
        }),
        CRANE => json!({
            "name": "tall", "boom": [{"paint": "yellow", "hoist": [{"tonnes": 40}, {"tonnes": 5}]}],
            "shift": [{"day": "monday"}], "owner": {"email": "owner@example.com"}, "timeouts": {"create": "1m"},
        }),
        "harbour_berth.imported" => json!({"name": "south", "services": ["power", "water"]}),
        "harbour_buoy.blanked" => json!({"name": "second", "colour": "red"}),
        "harbour_buoy.mismatched" => json!({"name": "dark"}),
        "harbour_settings.imported" => json!({"motto": "Fair winds"}),
        tug => json!({"name": tug.strip_prefix("harbour_tug.")}),
    };
    for (name, value) in changes.as_object().expect("an object") {
        config[name] = value.clone();
    }
    config
}

async fn start() -> Result<(Api, Core), Failure> {
    load(
        Api::start("harbour").await,
        Regenerated::installed("harbour"),
    )
    .await
}

async fn start_as_recorded() -> Result<(Api, Core), Failure> {
    let provider = Regenerated::installed("harbour");
    load(Api::start_at("harbour", RECORDED_PORT).await, provider).await
}

/// The regenerated provider with the frozen state.
async fn load(api: Api, provider: Regenerated) -> Result<(Api, Core), Failure> {
    let mut core = Core::start(&provider.binary).await?;
    core.configure(json!({"endpoint": api.url})).await?;
    for (address, instance) in instances("harbour") {
        core.set_state(&address, Some(instance));
    }
    Ok((api, core))
}

async fn action(core: &mut Core, address: &str, changes: Json) -> Result<Action, Failure> {
    Ok(core.plan(address, config(address, changes)).await?.action)
}

fn private(instance: &Instance) -> BTreeMap<String, Json> {
    serde_json::from_slice(&instance.private).expect("JSON")
}

#[test]
fn the_state_has_every_key_and_observed_fact() {
    let mut found = BTreeSet::new();
    for (key, value) in instances("harbour").values().flat_map(private) {
        let observed = value.as_object().filter(|_| key == "observed");
        for facts in observed.into_iter().flat_map(|all| all.values()) {
            let facts = facts.as_object().expect("facts").keys();
            found.extend(facts.map(|fact| format!("observed.{fact}")));
        }
        found.insert(key);
    }
    assert_eq!(
        Vec::from_iter(found).join(" "),
        "created endpoint etag findings observed observed.blanks_omitted observed.configured observed.default \
         observed.digest observed.imported observed.sent observed.stored observed.unordered singleton underway write_only"
    );
}

#[tokio::test]
async fn every_object_plans_empty_and_keeps_its_private_data() -> Result<(), Failure> {
    let (api, mut core) = start_as_recorded().await?;
    // No hook removes the prefix.
    api.edit(|all| all["/cranes/1"]["name"] = "tall".into());
    for (address, before) in instances("harbour") {
        let plan = core.plan(&address, config(&address, json!({}))).await?;
        plan.expect_empty();
        let (after, mut expected) = (core.state(&address).expect("a state"), private(&before));
        // The read has finished the wait.
        expected
            .entry("underway".to_owned())
            .and_modify(|wait| *wait = Json::Null);
        assert_eq!(private(after), expected, "{address}");
        assert_eq!(after.json(), before.json(), "{address}");
    }
    let mut polls = api.requests();
    polls.retain(|request| request.contains("/jobs/"));
    assert_eq!(polls, ["GET /jobs/interrupted"]);
    Ok(())
}

#[tokio::test]
async fn only_the_recorded_normalisations_are_hidden() -> Result<(), Failure> {
    for (pointer, value, expected) in [
        ("/services", json!(["power", "fuel", "water"]), Action::NoOp),
        ("/services", json!(["fuel", "power"]), Action::Update),
        ("/name", json!("west"), Action::Update),
        ("/note", json!("dredged"), Action::Update),
        ("/labels/managed-by", json!("others"), Action::Update),
        ("/fenders/0/material", json!("foam"), Action::Update),
        ("/fenders/1/side", json!("bow"), Action::Update),
        ("/password", json!("sha1:other"), Action::Update),
    ] {
        let (api, mut core) = start().await?;
        api.edit(|all| *all["/berths/1"].pointer_mut(pointer).expect(pointer) = value);
        let found = action(&mut core, BERTH, json!({})).await?;
        assert_eq!(found, expected, "{pointer}");
    }
    Ok(())
}

#[tokio::test]
async fn updates_use_the_observed_default_and_repeat_what_would_be_blanked() -> Result<(), Failure>
{
    let (api, mut core) = start().await?;
    for (address, changes, request) in [
        (
            BERTH,
            json!({"depth": null}),
            r#"PATCH /berths/1 "v2" {"depth":5,"name":"North"}"#,
        ),
        (
            "harbour_buoy.blanked",
            json!({"name": "third"}),
            r#"PATCH /buoys/2 {"colour":"red","name":"third"}"#,
        ),
    ] {
        let refused = core.apply(address, config(address, changes)).await;
        assert!(refused.is_err_and(|failure| failure.to_string().contains("400")));
        api.assert_received(request);
    }
    Ok(())
}

#[tokio::test]
async fn values_that_are_never_returned_are_judged_by_private_data() -> Result<(), Failure> {
    let (_api, mut core) = start().await?;
    let plan = core
        .plan(BERTH, config(BERTH, json!({"pin": "4321"})))
        .await?;
    assert_eq!(
        plan.expect(Action::Update)
            .planned
            .member("pin_version")
            .to_string(),
        "2"
    );
    // Only `created` shows that the object has no seal.
    for (address, expected) in [
        (BERTH, Action::Replace),
        ("harbour_berth.imported", Action::Update),
    ] {
        assert_eq!(
            action(&mut core, address, json!({"seal": "wax"})).await?,
            expected
        );
    }
    Ok(())
}

#[tokio::test]
async fn a_404_proves_absence_only_at_the_recorded_endpoint() -> Result<(), Failure> {
    let (api, mut core) = start_as_recorded().await?;
    api.edit(|all| *all = json!({}));
    assert_eq!(core.refresh(BERTH).await?, Refreshed::Gone);
    let (elsewhere, mut core) = start().await?;
    elsewhere.edit(|all| *all = json!({}));
    let failure = core
        .refresh(BERTH)
        .await
        .expect_err("no evidence")
        .to_string();
    assert!(failure.contains("has changed since"), "{failure}");
    Ok(())
}

#[tokio::test]
async fn an_import_stores_the_same_private_data() -> Result<(), Failure> {
    let (_api, mut core) = start_as_recorded().await?;
    for (address, id) in [
        ("harbour_berth.imported", "7"),
        ("harbour_settings.imported", "settings"),
    ] {
        core.set_state(address, None);
        core.import(address, id).await?;
        let found = private(core.state(address).expect("a state"));
        assert_eq!(found, private(&instances("harbour")[address]));
    }
    Ok(())
}

#[test]
fn findings_are_read() {
    let stored = &instances("harbour")["harbour_buoy.mismatched"].private;
    let findings = Finding::load(&PrivateState::decode(stored).expect("private data"));
    let found = findings
        .iter()
        .map(|one| (&*one.attribute, one.mismatch, &*one.mapping));
    assert_eq!(
        Vec::from_iter(found),
        [("light", Mismatch::Missing, "{read: never}")]
    );
}

#[tokio::test]
#[ignore = "slow"]
async fn the_hooks_compile_and_run_on_blocks() -> Result<(), Failure> {
    let provider = Regenerated::compiled("harbour");
    let (api, mut core) = load(Api::start("harbour").await, provider).await?;
    let boom = |paint, tonnes| json!({"boom": [{"paint": paint, "hoist": [{"tonnes": tonnes}, {"tonnes": 5}]}]});
    assert_eq!(
        action(&mut core, CRANE, boom("YELLOW", 40)).await?,
        Action::NoOp
    );
    api.assert_received("GET /cranes/1?crane=1 harbour");
    let invalid = action(&mut core, CRANE, boom("yellow", 1001)).await;
    assert!(invalid.is_err_and(|failure| failure.to_string().contains("at most 1000 tonnes")));
    let refused = core.apply(CRANE, config(CRANE, boom("red", 40))).await;
    assert!(refused.is_err());
    let body = json!({
        "boom": {"hoists": [{"tonnes": 40}, {"tonnes": 5}], "paint": "red"}, "name": "crane:tall",
        "owner": {"email": "owner@example.com"}, "shifts": [{"day": "monday"}],
    });
    api.assert_received(&format!("PUT /cranes/1 harbour {body}"));
    Ok(())
}

#[test]
fn the_crate_regenerates_with_its_lock_and_its_record_of_files() {
    let folder = tempfile::tempdir().expect("a folder");
    let folder = folder.path();
    let text = |file: &str| fs::read_to_string(folder.join(file)).expect(file);
    copy(&frozen("harbour"), folder);
    confirm_hooks(folder);
    let output = succeed(folder, REGENERATE);
    assert!(!output.contains("breaking change"), "{output}");
    succeed(folder, &format!("{REGENERATE} --check"));
    for file in [
        "crate/src/hooks/before_request.rs",
        "crate/src/hooks/crane.rs",
    ] {
        assert_eq!(text(file), read(&format!("harbour/{file}")));
    }

    copy(&frozen("harbour"), folder);
    assert!(folder.join("crate/src/resources/buoy.rs").exists());
    for (file, old, new) in [
        (
            "openapi.yaml",
            "depth: {type: integer}",
            "depth: {type: string}",
        ),
        ("mapping.yaml", "resources:", "ignore: [buoy]\nresources:"),
        (
            "crate/Cargo.toml",
            "Terraform provider for Harbour",
            "Edited",
        ),
    ] {
        fs::write(folder.join(file), text(file).replace(old, new)).expect(file);
    }
    confirm_hooks(folder);
    succeed(folder, REGENERATE);
    let model: Json = serde_yaml::from_str(&text("crate/model.yaml")).expect("YAML");
    assert_eq!(
        model["resources"]["harbour_berth"]["state"]["upgrades"],
        json!([{"version": 1, "derived": [{"to_string": "depth"}]}])
    );
    // Only `.generated.toml` allows the deletion, and distinguishes the user's edit from the old output.
    assert!(!folder.join("crate/src/resources/buoy.rs").exists());
    let manifest = text("crate/Cargo.toml");
    assert!(
        manifest.contains("Edited")
            && manifest.contains(concat!("tfsdk-rest = \"", env!("CARGO_PKG_VERSION"))),
        "{manifest}"
    );
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Terraform"]
async fn the_regenerated_provider_plans_empty_and_sends_the_stored_etag() {
    let api = Api::start("harbour").await;
    // No hook removes the prefix.
    api.edit(|all| all["/cranes/1"]["name"] = "tall".into());
    let mut workspace = Regenerated::installed("harbour").workspace();
    workspace
        .env("HARBOUR_ENDPOINT", &api.url)
        .expect_empty_plan();
    let target = format!("-target={BERTH}");
    workspace
        .run(&["destroy", "-auto-approve", "-refresh=false", &target])
        .failure("400");
    api.assert_received("DELETE /berths/1 \"v2\"");
}
