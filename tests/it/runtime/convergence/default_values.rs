//! The provider block's `default_labels` and `default_tags`.

use super::WIDGET;
use super::api::{Api, Store, api, document};
use crate::commands::Project;
use fake_api::FakeApi;
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;
use tfsdk_testing::terraform::{Mirror, Workspace};

const MAPPING: &str = "provider: {default_values: [labels, tags]}\n";

fn labelled(update: &str) -> Json {
    let strings = json!({"type": "string"});
    document(
        update,
        json!({
            "labels": {"type": "object", "additionalProperties": strings},
            "tags": {"type": "array", "items": strings, "uniqueItems": true},
        }),
    )
}

async fn set_defaults(api: &mut Api, labels: Json) {
    let block =
        json!({"endpoint": api.server.url, "default_labels": labels, "default_tags": ["managed"]});
    api.core.configure(block).await.unwrap();
}

async fn refreshed_plan(api: &mut Api, config: &Json) -> Action {
    api.core.refresh(WIDGET).await.unwrap();
    api.plan(config).await.action
}

/// The labels on the server, which may keep an empty map or none.
fn stored(api: &Api) -> Json {
    Some(api.first()["labels"].clone())
        .filter(|all| !all.is_null())
        .unwrap_or(json!({}))
}

#[tokio::test]
async fn any_change_of_defaults_or_own_entries_is_one_update() {
    let defaults = [
        Json::Null,
        json!({"team": "a"}),
        json!({"team": "b", "cost": "1"}),
        json!({}),
    ];
    let own = [
        Json::Null,
        json!({"team": "a"}),
        json!({"app": "x"}),
        json!({"team": "c"}),
    ];
    let states = Vec::from_iter(
        defaults
            .iter()
            .flat_map(|one| own.iter().map(move |own| (one, own))),
    );
    // There, labels that are not configured are computed, and stay on the server.
    let computed = "version: 1";
    for (update, more) in [("put", ""), ("patch", ""), ("put", computed)] {
        let mut api = api(
            &labelled(update),
            &format!("{MAPPING}{more}"),
            Store::respond,
        )
        .await;
        // Strides that are coprime to the count reach each state from different ones.
        for step in (0..16).flat_map(|at| [at, at * 7 % 16, at * 11 % 16]) {
            let (defaults, own) = states[step];
            set_defaults(&mut api, defaults.clone()).await;
            let config = json!({"name": "w", "labels": own, "tags": ["own"]});
            api.converges(&config).await;
            assert_eq!(
                refreshed_plan(&mut api, &config).await,
                Action::NoOp,
                "{defaults} {own}"
            );
            let entries = [defaults, own]
                .into_iter()
                .filter_map(Json::as_object)
                .flatten();
            let wanted = Json::Object(
                entries
                    .map(|(key, one)| (key.clone(), one.clone()))
                    .collect(),
            );
            if more.is_empty() || wanted != json!({}) {
                assert_eq!(stored(&api), wanted, "{update} {more} {defaults} {own}");
            }
            assert_eq!(api.first()["tags"], json!(["managed", "own"]));
        }
        assert_eq!(api.ids(), ["w1"]);
    }
}

#[tokio::test]
async fn drift_of_any_entry_is_repaired_and_an_import_plans_nothing() {
    let mut api = api(&labelled("put"), MAPPING, Store::respond).await;
    set_defaults(&mut api, json!({"team": "a"})).await;
    let config = json!({"name": "w", "labels": {"app": "x"}});
    api.converges(&config).await;
    let wanted = json!({"team": "a", "app": "x"});
    for drifted in [
        json!({"team": "z", "app": "x"}),
        json!({"app": "x"}),
        json!({"team": "a"}),
        json!({"team": "a", "app": "x", "b": "c"}),
    ] {
        api.set("labels", drifted);
        assert_eq!(refreshed_plan(&mut api, &config).await, Action::Update);
        api.converges(&config).await;
        assert_eq!(stored(&api), wanted);
    }
    api.import("w1").await;
    assert_eq!(refreshed_plan(&mut api, &config).await, Action::NoOp);
}

#[test]
fn an_attribute_that_replaces_its_object_takes_no_defaults() {
    let project = Project::new(&labelled("").to_string());
    project.write("mapping.yaml", MAPPING);
    let output = project.command("model").output().unwrap();
    let text = String::from_utf8_lossy(&output.stderr);
    assert!(
        !output.status.success() && text.contains("a change would replace the object"),
        "{text}"
    );
}

#[test]
#[ignore = "needs Terraform"]
fn terraform_applies_unknown_defaults_and_entries() {
    let server = FakeApi::scripted_with(Store::default(), Store::respond);
    let project = Project::new(&labelled("put").to_string());
    project.write("mapping.yaml", MAPPING);
    let installed = project.json("install --mirror mirror");
    let workspace = Workspace::with_mirror(&Mirror::new(installed["mirror"].as_str().unwrap()));
    workspace.write(
        "versions.tf",
        installed["required_providers"].as_str().unwrap(),
    );
    let late = "terraform_data.late.output";
    for (team, defaults, own, all) in [
        (
            "a",
            format!("{{ team = {late} }}"),
            format!("{{ app = {late} }}"),
            json!({"team": "a", "app": "a"}),
        ),
        (
            "b",
            format!("{late} == \"b\" ? {{ team = \"b\" }} : {{}}"),
            "null".to_owned(),
            json!({"team": "b"}),
        ),
        (
            "c",
            "{ team = \"b\" }".to_owned(),
            format!("{{ ({late}) = \"x\" }}"),
            json!({"team": "b", "c": "x"}),
        ),
        ("d", "null".to_owned(), "null".to_owned(), Json::Null),
    ] {
        let configuration = format!(
            "resource \"terraform_data\" \"late\" {{ input = \"{team}\" }}\n\
            provider \"acme\" {{\nendpoint = \"{}\"\ndefault_labels = {defaults}\ndefault_tags = [\"managed\"]\n}}\n\
            resource \"acme_widget\" \"w\" {{\nname = \"w\"\nlabels = {own}\ntags = [{late}]\n}}",
            server.url
        );
        workspace.write("main.tf", &configuration);
        workspace.init().success();
        workspace.apply().success();
        workspace.expect_empty_plan();
        let state = workspace.attributes("acme_widget.w").unwrap();
        assert_eq!((&state["id"], &state["labels_all"]), (&json!("w1"), &all));
        assert_eq!(state["tags_all"], json!([team, "managed"]));
    }
}
