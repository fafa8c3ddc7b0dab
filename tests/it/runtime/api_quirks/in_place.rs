//! Changes that have operations of their own, and associations that either of two keys finds.

use crate::generation::cases;
use fake_api::FakeApi;
use generator::declared;
use serde_json::{Value as Json, json};
use tfsdk_rest::RestProvider;
use tfsdk_testing::{Action, Core, Failure};

async fn connect(case: &str, url: &str) -> Result<Core, Failure> {
    let model = cases::model(&cases::folder(case));
    let service = tfsdk::serve::service(RestProvider::new(declared::provider(&model)));
    let mut core = Core::direct(service).await?;
    core.configure(json!({"endpoint": url})).await?;
    Ok(core)
}

/// One object, which only its current name addresses and nothing deletes.
fn one_object() -> FakeApi<Json> {
    FakeApi::scripted_with(json!({}), |object, line, body| {
        let named = line.split('/').nth(2);
        let is_create = line.starts_with("POST") && object["name"].is_null();
        if !is_create && named != object["name"].as_str() || line.starts_with("DELETE") {
            return (404, Json::Null);
        }
        if let Some(name) = named {
            object["name"] = name.into();
        }
        for (key, value) in body.as_object().into_iter().flatten() {
            match key.as_str() {
                "new_name" => object["name"] = value.clone(),
                "value" => object["berth"] = value.clone(),
                key => object[key] = value.clone(),
            }
        }
        (200, object.clone())
    })
}

#[tokio::test]
async fn properties_and_names_change_in_place() -> Result<(), Failure> {
    let boat = |name, colour, berth| json!({"name": name, "colour": colour, "berth": berth, "keel": "long"});
    let dock = |name, depth| json!({"name": name, "depth": depth});
    let widget = |name| json!({"name": name, "colour": "red"});
    let lives = [
        (
            "updates-at-subpaths",
            "acme_boat.a",
            [boat("a", "red", 1), boat("b", "blue", 2)],
        ),
        (
            "updates-at-subpaths",
            "acme_dock.a",
            [dock("a", 1), dock("b", 2)],
        ),
        (
            "rename-after-create-at-name",
            "acme_widget.a",
            [widget("a"), widget("b")],
        ),
    ];
    for (case, address, [first, second]) in &lives {
        let server = one_object();
        let mut core = connect(case, &server.url).await?;
        core.allow_identity_changes();
        core.apply(address, first.clone()).await?;
        let plan = core.plan(address, second.clone()).await?;
        assert_eq!(plan.action, Action::Update, "{address}");
        core.apply_plan(&plan, second.clone()).await?;
        assert_eq!(*server.state(), *second);
        core.refresh(address).await?;
        core.plan(address, second.clone()).await?.expect_empty();
    }
    Ok(())
}

#[tokio::test]
async fn an_association_is_found_by_its_id_or_its_name() -> Result<(), Failure> {
    let server = FakeApi::scripted(|line, _| match line.starts_with("GET") {
        true => (200, json!([{"id": "7", "name": "clock"}])),
        false => (204, Json::Null),
    });
    let mut core = connect("association-listed-above", &server.url).await?;
    for (key, exists) in [("7", true), ("clock", true), ("8", false)] {
        let address = "widgets_board_widget_association.a";
        let state = json!({"board_identifier": "b", "widget_identifier": key});
        core.set_state(address, None);
        let imported = core.import(address, &format!("b/{key}")).await;
        assert_eq!(imported.is_ok(), exists, "{key}");
        if exists {
            core.plan(address, state).await?.expect_empty();
        }
    }
    Ok(())
}
