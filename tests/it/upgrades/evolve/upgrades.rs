//! States that one generation wrote, read by a later one: in our harness and in Terraform.

use super::{api, attempt, core, drinks, next, upgraded};
use fake_api::FakeApi;
use generator::evolve::diff;
use generator::model::Provider;
use serde_json::{Value as Json, json};
use std::sync::Arc;
use tfsdk_rest::RestProvider;
use tfsdk_testing::terraform::Workspace;
use tfsdk_testing::{Failure, Source};

const FIRST: &str = "colour: {type: string}, size: {type: string}, tag: {type: string}, \
    old: {type: string}, pin: {type: string, writeOnly: true}";
const SECOND: &str = "color: {type: string}, size: {type: integer}, tag: {type: string}, \
    pin: {type: string, writeOnly: true}";
const THIRD: &str = "color: {type: string}, size: {type: integer}, \
    tag: {type: array, items: {type: string}}, pin: {type: string, writeOnly: true}";

/// Version 0, version 2, and version 2 under another name. Only the state knows `pin`.
fn generations() -> [Provider; 3] {
    let first = drinks(None, FIRST, "");
    let second = drinks(
        Some(&first),
        SECOND,
        "upgrades: {'0': {rename: {colour: color}}}",
    );
    let entry = "attributes: {pin: {rename: code}, id: {rename: number}}";
    let third = drinks(Some(&second), THIRD, entry);
    assert_eq!(third.resources["bar_drink"].schema_version, 2);
    let renamed = next(
        Some(&third),
        &api(&["/drinks"], THIRD),
        &format!("beverage: {{at: /drinks, {entry}}}"),
    );
    [first, third, renamed]
}

fn before() -> Json {
    json!({"colour": "red", "size": "3", "tag": "hot", "old": "x", "pin": "1234"})
}

fn after() -> Json {
    json!({"color": "red", "size": 3, "tag": ["hot"], "code": "1234"})
}

/// The API moves on to its third generation.
fn migrate(api: &FakeApi, id: &Json) {
    let path = format!("/drinks/{}", id.as_str().expect("an id"));
    api.put(
        &path,
        Some(json!({"id": id, "color": "red", "size": 3, "tag": ["hot"]})),
    );
}

#[tokio::test]
async fn a_state_is_upgraded_over_two_versions_and_moved() -> Result<(), Failure> {
    let api = FakeApi::rest();
    let [first, third, renamed] = generations();
    let mut old = core(&first, &api.url).await;
    old.apply("bar_drink.a", before()).await?;
    let stored = old.state("bar_drink.a").expect("a state").clone();

    migrate(&api, &stored.get("/id"));
    let mut new = core(&third, &api.url).await;
    new.set_state("bar_drink.a", Some(stored.clone()));
    new.plan("bar_drink.a", after()).await?.expect_empty();

    let mut new = core(&renamed, &api.url).await;
    let mut source = Source {
        provider: "registry.terraform.io/acme/bar".to_owned(),
        type_name: "bar_drink".to_owned(),
        schema_version: stored.schema_version,
        attributes: stored.attributes,
        private: stored.private,
    };
    new.move_state("bar_beverage.a", &source).await?;
    new.plan("bar_beverage.a", after()).await?.expect_empty();
    source.type_name = "bar_other".to_owned();
    assert!(new.move_state("bar_beverage.b", &source).await.is_err());
    Ok(())
}

/// Serves `model` in this process; the value of `TF_REATTACH_PROVIDERS` that leads to it.
async fn served(model: &Provider) -> String {
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0")
        .await
        .expect("a port");
    let address = listener.local_addr().expect("an address").to_string();
    let declaration = generator::declared::provider(model);
    tokio::spawn(async move {
        while let Ok((stream, _)) = listener.accept().await {
            let service = tfsdk::serve::service(RestProvider::new(declaration));
            tokio::spawn(tfplugin6::serve_connection(Arc::new(service), stream));
        }
    });
    let process = json!({
        "Protocol": "grpc", "ProtocolVersion": 6, "Pid": std::process::id(), "Test": true,
        "Addr": {"Network": "tcp", "String": address},
    });
    json!({"acme/bar": process}).to_string()
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Terraform"]
async fn terraform_upgrades_and_moves_the_state_file_of_the_old_provider() {
    let api = FakeApi::rest();
    let [first, third, renamed] = generations();
    let config = |type_name: &str, values: Json, moved: Json| {
        let config = json!({
            "terraform": {"required_providers": {"bar": {"source": "acme/bar"}}},
            "provider": {"bar": {"endpoint": api.url}},
            "resource": {type_name: {"a": values}},
            "moved": moved,
        });
        config.to_string()
    };
    let mut workspace = Workspace::new();
    let file = workspace.path().join("terraform.tfstate");
    workspace.env("TF_REATTACH_PROVIDERS", &served(&first).await);
    workspace.write("main.tf.json", &config("bar_drink", before(), json!([])));
    workspace.apply().success();
    let written = std::fs::read_to_string(&file).expect("a state file");
    let id = workspace.attributes("bar_drink.a").expect("a drink")["id"].clone();
    migrate(&api, &id);
    let calls = api.requests().len();

    let moved = json!([{"from": "bar_drink.a", "to": "bar_beverage.a"}]);
    for (model, type_name, moved) in [
        (third, "bar_drink", json!([])),
        (renamed, "bar_beverage", moved),
    ] {
        workspace.write("terraform.tfstate", &written);
        workspace.env("TF_REATTACH_PROVIDERS", &served(&model).await);
        workspace.write("main.tf.json", &config(type_name, after(), moved));
        workspace
            .run(&["apply", "-auto-approve", "-refresh=false"])
            .success();
        workspace.expect_empty_plan();
        let state: Json =
            serde_json::from_slice(&std::fs::read(&file).expect("a state")).expect("JSON");
        let (resource, mut expected) = (&state["resources"][0], after());
        expected["number"] = id.clone();
        assert_eq!(resource["type"], type_name);
        assert_eq!(resource["instances"][0]["schema_version"], 2);
        assert_eq!(resource["instances"][0]["attributes"], expected);
    }
    assert!(
        api.requests()[calls..]
            .iter()
            .all(|call| call.line.starts_with("GET"))
    );
}

#[tokio::test]
async fn a_property_is_followed_out_of_its_object_and_back() {
    let maker = "maker: {type: object, properties: {city: {type: string}, name: {type: string}}}";
    let nested = (
        "",
        json!({"id": "1", "maker": {"city": "Graz", "name": "A"}}),
    );
    let lifted = (
        "attributes: {town: {from: maker.city}, brand: {from: maker.name}}",
        json!({"id": "1", "town": "Graz", "brand": "A"}),
    );
    for (old, new) in [(&nested, &lifted), (&lifted, &nested)] {
        let model = drinks(Some(&drinks(None, maker, old.0)), maker, new.0);
        assert_eq!(upgraded(&model, &old.1).await.as_ref(), Ok(&new.1));
    }
}

#[tokio::test]
async fn a_value_that_does_not_convert_is_an_error_that_does_not_show_it() {
    let old = drinks(None, "size: {type: array, items: {type: string}}", "");
    let new = drinks(Some(&old), "size: {type: integer}", "");
    for (size, why) in [
        (json!(["s3cret"]), "not a number"),
        (json!(["1", "2"]), "more than one"),
    ] {
        let error = upgraded(&new, &json!({"id": "1", "size": size}))
            .await
            .expect_err("refused");
        assert!(error.contains(why) && !error.contains("s3cret"), "{error}");
    }
}

#[test]
fn what_cannot_be_derived_is_settled_by_the_line_in_the_message() {
    let old = drinks(None, "size: {type: string}", "");
    let size = "size: {type: object, properties: {litres: {type: number}}}";
    let error = attempt(Some(&old), &api(&["/drinks"], size), "").expect_err("refused");
    let line = error
        .split('`')
        .find_map(|part| {
            part.strip_prefix("resources: {drink: {")?
                .strip_suffix("}}")
        })
        .expect("a line");
    drinks(Some(&old), size, &line.replace('\\', ""));
    drinks(
        Some(&old),
        size,
        "upgrades: {'0': {move: {size: size.litres}}}",
    );
}

#[tokio::test]
async fn every_format_and_the_identity_import_to_a_clean_plan() -> Result<(), Failure> {
    let api = FakeApi::rest();
    api.put("/drinks/7", Some(json!({"id": "7", "name": "tea"})));
    let entry = "import: ['drinks/{id}', '{name}:{id}'], identity: [id, name], schema_version: 1";
    let mut core = core(&drinks(None, "name: {type: string}", entry), &api.url).await;
    core.import("bar_drink.a", "drinks/7").await?;
    core.import("bar_drink.b", "tea:7").await?;
    core.import_by_identity("bar_drink.c", json!({"id": "7"}))
        .await?;
    for address in ["bar_drink.a", "bar_drink.b", "bar_drink.c"] {
        core.plan(address, json!({"name": "tea"}))
            .await?
            .expect_empty();
        assert_eq!(
            core.identity(address),
            Some(json!({"id": "7", "name": "tea"}))
        );
    }
    let error = core
        .import("bar_drink.d", "7")
        .await
        .expect_err("no format fits");
    assert!(
        error.to_string().contains("drinks/<id> or <name>:<id>"),
        "{error}"
    );
    Ok(())
}

/// The identity calls `badge.name` just `name`, until an attribute has that name.
#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Terraform"]
async fn terraform_reads_an_identity_whose_attribute_has_lost_its_short_name() {
    const NESTED: &str =
        "badge: {type: object, required: [name], properties: {name: {type: string}}}";
    const ENTRY: &str = "identity: [id, badge.name]";
    let old = drinks(None, NESTED, ENTRY);
    let new = drinks(
        Some(&old),
        &format!("{NESTED}, name: {{type: string}}"),
        ENTRY,
    );
    let breaks = diff(&old, &new).into_iter().filter(|one| one.breaking);
    assert_eq!(
        Vec::from_iter(breaks.map(|one| one.what)),
        ["has `badge_name` instead of `name` in its identity"]
    );

    let api = FakeApi::rest();
    let config = json!({
        "terraform": {"required_providers": {"bar": {"source": "acme/bar"}}},
        "provider": {"bar": {"endpoint": api.url}},
        "resource": {"bar_drink": {"a": {"badge": {"name": "tea"}}}},
    });
    let mut workspace = Workspace::new();
    workspace.write("main.tf.json", &config.to_string());
    workspace.env("TF_REATTACH_PROVIDERS", &served(&old).await);
    workspace.apply().success();
    workspace.env("TF_REATTACH_PROVIDERS", &served(&new).await);
    workspace.expect_empty_plan();
}
