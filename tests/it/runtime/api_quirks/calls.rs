//! Objects whose calls are not those of a collection and its items.

use crate::generation::cases;
use fake_api::FakeApi;
use generator::declared;
use serde_json::json;
use tfsdk_rest::RestProvider;
use tfsdk_testing::{Action, Core, Failure};

async fn core(case: &str, api: &FakeApi) -> Result<Core, Failure> {
    let model = cases::model(&cases::folder(case));
    let service = tfsdk::serve::service(RestProvider::new(declared::provider(&model)));
    let mut core = Core::direct(service).await?;
    core.configure(json!({"endpoint": api.url})).await?;
    Ok(core)
}

/// One shed, which has its new name only when the operation was asked twice.
fn sheds() -> FakeApi {
    let (mut name, mut next, mut asked) = (String::new(), String::new(), 0);
    FakeApi::scripted(move |line, body| match line {
        "GET /jobs/1" => {
            asked += 1;
            match (next.as_str(), asked) {
                ("taken", _) => (200, json!({"status": "failed", "why": "in use"})),
                ("hidden", 1) => (403, json!({})),
                (_, 1) => (200, json!({"status": "running"})),
                _ => {
                    name.clone_from(&next);
                    (200, json!({"status": "done"}))
                }
            }
        }
        "POST /sheds?plot=p" => {
            name = "a".to_owned();
            (200, json!({"type": "sync", "metadata": null}))
        }
        _ if line == format!("GET /sheds/{name}?plot=p") => {
            (200, json!({"metadata": {"name": name, "type": "wood"}}))
        }
        _ if line == format!("POST /sheds/{name}?plot=p") => {
            (next, asked) = (body["name"].as_str().expect("a name").to_owned(), 0);
            (202, json!({"operation": "/jobs/1"}))
        }
        _ => (404, json!({})),
    })
}

#[tokio::test]
async fn the_operation_of_a_following_call_is_waited_for() -> Result<(), Failure> {
    let mut core = core("renamed-by-an-operation", &sheds()).await?;
    core.allow_identity_changes();
    let (address, named) = ("garden_shed.a", |name| json!({"name": name, "plot": "p"}));
    let name = |core: &Core| core.state(address).expect("a state").get("/name");
    core.apply(address, named("a")).await?;
    core.apply(address, named("b"))
        .await?
        .expect(Action::Update);

    let failed = core
        .apply(address, named("taken"))
        .await
        .expect_err("it fails");
    assert!(failed.to_string().contains("in use"), "{failed}");
    assert_eq!(name(&core), "b");

    // A wait that breaks off goes on with the next read, which would else find nothing.
    assert!(core.apply(address, named("hidden")).await.is_err());
    core.refresh(address).await?;
    assert_eq!(name(&core), "hidden");

    core.set_state(address, None);
    core.import(address, "hidden/p").await?;
    core.plan(address, named("hidden")).await?.expect_empty();
    // What the import could not know replaces nothing, also inside an object.
    let config = json!({"name": "hidden", "plot": "p", "kit": {"maker": "m"}});
    core.plan(address, config).await?.expect(Action::Update);
    core.shut_down().await?;
    Ok(())
}

#[tokio::test]
async fn an_object_travels_as_a_list_of_one_and_goes_by_its_keys() -> Result<(), Failure> {
    let row = |side| json!({"crop": "kale", "side": side, "plants": 3});
    let mut rows = vec![row("north")];
    let api = FakeApi::scripted(move |line, _| match line {
        "GET /beds/7" => (200, json!({"rows": rows})),
        _ => {
            rows.push(row("south"));
            (204, json!(null))
        }
    });
    let mut core = core("written-in-a-list-of-one", &api).await?;
    let address = "garden_row.a";
    let config = |side| json!({"bed": "7", "crop": "kale", "side": side, "plants": 3});
    core.apply(address, config("south")).await?;
    assert_eq!(api.take()[1].1, json!({"rows": [row("south")]}));
    core.set_state(address, None);
    core.import(address, "7/kale/south").await?;
    core.plan(address, config("south")).await?.expect_empty();
    core.plan(address, config("east"))
        .await?
        .expect(Action::Replace);
    core.shut_down().await?;
    Ok(())
}
