//! Attributes that the mapping turns into blocks.

use super::{MAPPING, PATH, WIDGET, api, converge, core, document, next};
use crate::commands::Project;
use serde_json::json;
use tests::preview::Preview;
use tfsdk_testing::terraform::Workspace;
use tfsdk_testing::{Action, Value};

#[tokio::test]
async fn blocks_are_sent_as_objects_and_converge() {
    let api = api();
    let mut core = core(&api, MAPPING).await;
    let mut config = json!({"rack": "r", "name": "a", "spec": [{"port": [{"number": 80}, {"number": 81}]}],
        "rule": [{"action": "deny"}], "owner": {"email": "a@example.com"}});
    converge(&mut core, &config, Action::Create).await;
    let stored = api.object(PATH).unwrap();
    assert_eq!(
        stored["spec"]["ports"],
        json!([{"number": 80}, {"number": 81}])
    );
    assert_eq!(stored["owner"], json!({"email": "a@example.com"}));
    let state = core.state(WIDGET).unwrap().json();
    assert_eq!(state["id"], "r/1");
    assert_eq!(state["status"], json!([{"phase": "ready"}]));
    assert_eq!(state["tune"], json!([{"mode": "fast", "ttl": "1h"}]));

    config = json!({"rack": "r", "name": "a", "spec": [{"labels": {"a": "b"}}], "tune": [{"ttl": "2h", "mode": null}]});
    let plan = core.plan(WIDGET, config.clone()).await.unwrap();
    assert_eq!(
        plan.planned.pointer("/spec/0/address"),
        Some(&Value::text("192.0.2.1")),
        "the one block is the same object"
    );
    assert_eq!(plan.planned.member("id"), &Value::text("r/1"));
    converge(&mut core, &config, Action::Update).await;
    let mut stored = api.object(PATH).unwrap();
    assert_eq!(stored["tune"], json!({"ttl": "2h", "mode": "fast"}));
    for removed in [
        &stored["owner"],
        &stored["rules"][0],
        &stored["spec"]["ports"][0],
    ] {
        assert!(removed.is_null(), "{stored}");
    }

    core.set_state(WIDGET, None);
    core.import(WIDGET, "r/1").await.unwrap();
    assert_eq!(next(&mut core, &config).await, Action::NoOp);
    stored["tune"]["ttl"] = "3h".into();
    api.put(PATH, Some(stored));
    assert_eq!(next(&mut core, &config).await, Action::Update);
}

#[tokio::test]
async fn a_change_inside_a_block_can_replace_the_object() {
    let api = api();
    let mapping = MAPPING.replace("{default: server}", "{replace: true}");
    let mut core = core(&api, &mapping).await;
    let config = |address| json!({"rack": "r", "name": "a", "spec": [{"address": address}]});
    converge(&mut core, &config("x"), Action::Create).await;
    converge(&mut core, &config("y"), Action::Replace).await;
    assert_eq!(core.state(WIDGET).unwrap().json()["id"], "r/2");
}

#[tokio::test]
async fn an_object_takes_one_block() {
    let api = api();
    let mut core = core(&api, MAPPING).await;
    let tune = json!({"ttl": "2h", "mode": null});
    let config = json!({"rack": "r", "name": "a", "spec": [{}], "tune": [tune, tune]});
    let failure = core.validate(WIDGET, config).await.unwrap_err().to_string();
    assert!(
        failure.contains("At most one block is allowed"),
        "{failure}"
    );
}

#[test]
fn a_layout_that_terraform_would_reject_is_an_error() {
    let project = Project::new(&document().to_string());
    for (from, to, message) in [
        (
            "spec: {block: list}",
            "spec: {}",
            "it is inside the attribute `spec`",
        ),
        (
            "rule, block: set",
            "rule, block: single",
            "it is a collection",
        ),
        (
            "owner: {block: single}",
            "name: {block: list}",
            "it is not an object",
        ),
        (
            "owner: {block: single}",
            "owner: {}",
            "make `owner` a block too",
        ),
        ("{rack}/", "{shelf}/", "there is no attribute `shelf`"),
        (
            "derived: {id",
            "derived: {name",
            "already has an attribute of this name",
        ),
    ] {
        project.write("mapping.yaml", &MAPPING.replace(from, to));
        let output = project.command("model").output().unwrap();
        let errors = String::from_utf8_lossy(&output.stderr);
        assert!(
            !output.status.success() && errors.contains(message),
            "{to}: {errors}"
        );
    }
}

#[test]
#[ignore = "needs Terraform"]
fn terraform_accepts_the_example_and_dynamic_blocks() {
    let (api, project) = (api(), Project::new(&document().to_string()));
    project.write("mapping.yaml", MAPPING);
    assert!(
        project
            .command("provider --out crate")
            .status()
            .unwrap()
            .success()
    );
    let example = project.read("crate/examples/resources/acme_widget/resource.tf");
    assert!(example.contains("  spec {"), "{example}");
    let page = project.read("crate/docs/resources/widget.md");
    assert!(page.contains("`spec` (Block List, Max: 1)"), "{page}");

    let preview = Preview::start(&mut project.command("preview"));
    let mut workspace = Workspace::new();
    preview.attach(&mut workspace);
    workspace.env("ACME_ENDPOINT", &api.url);
    let provider = project.read("crate/examples/provider/provider.tf");
    workspace.write(
        "provider.tf",
        &provider.replace("https://api.example.com", &api.url),
    );
    workspace.write("main.tf", &example);
    workspace.validate().success();
    workspace.write(
        "main.tf",
        r#"
        resource "terraform_data" "ports" { input = [80, 81] }
        resource "acme_widget" "w" {
          rack = "r"
          name = "a"
          spec {
            dynamic "port" {
              for_each = terraform_data.ports.output
              content { number = port.value }
            }
          }
          rule { action = "deny" }
          tune { ttl = "2h" }
          timeouts { create = "1m" }
        }
        output "address" { value = acme_widget.w.spec[0].address }"#,
    );
    workspace.apply().success();
    workspace.expect_empty_plan();
    let stored = api.object(PATH).unwrap();
    assert_eq!(
        stored["spec"]["ports"],
        json!([{"number": 80}, {"number": 81}])
    );
    assert_eq!(stored["tune"]["ttl"], "2h");
    workspace.destroy().success();
    assert_eq!(api.object(PATH), None);
}
