//! A generated provider's program against an API: through the small core, and through the real
//! terraform where there is one.

use fake_api::{FakeApi, Request, Response, Store};
use serde_json::{Value as Json, json};
use std::path::PathBuf;
use std::sync::OnceLock;
use tfsdk_testing::terraform::{Mirror, Workspace};
use tfsdk_testing::{Action, Core, Failure, Refreshed};

mod debug_mode;
mod destroying;
mod every_resource;
mod handwritten;
mod hooks;
mod removal;
mod secrets;
mod signing_in;
mod spellings;
mod updating;

/// The generated provider of the kiosk API, built once.
fn program() -> &'static PathBuf {
    static PROGRAM: OnceLock<PathBuf> = OnceLock::new();
    PROGRAM.get_or_init(|| tests::build::program("terraform-provider-kiosk"))
}

fn api() -> FakeApi {
    FakeApi::start(store(), respond)
}

fn store() -> Store {
    Store::default().on_write(|_, object| {
        let object = object.as_object_mut().expect("an object");
        object.entry("neighbours").or_insert(json!([]));
        object.entry("state").or_insert(json!("READY"));
    })
}

/// Stands have codes, drinks have envelopes and numeric ids, and three creates return no object.
fn respond(store: &mut Store, request: &Request) -> Response {
    let path = request.path().trim_end_matches('/');
    let is_in = |name| path.rsplit('/').take(2).any(|segment| segment == name);
    store.key = if path.ends_with("/stands") {
        "code"
    } else {
        "id"
    };
    store.format_id = match is_in("drinks") {
        true => Json::from,
        false => |number| json!(number.to_string()),
    };
    let mut response = match is_in("drinks") {
        true => store
            .handle(request.method(), path, &request.json()["drink"])
            .into(),
        false => store.respond(request),
    };
    let body = &mut response.body;
    match (response.status, request.line.as_str()) {
        (200, _) if is_in("drinks") && body.is_array() => *body = json!({"drinks": body}),
        (200 | 201, _) if is_in("drinks") => *body = json!({"drink": body}),
        (201, "POST /cards") => return Response::empty(204),
        (201, "POST /shifts") => {
            let id = body["id"].as_str().unwrap_or_default();
            return Response::empty(201).header("location", format!("/v2/shifts/{id}/"));
        }
        (201, "POST /tallies") => *body = body["id"].take(),
        (204, _) if request.method() == "DELETE" => {
            store.retain(|other, _| !other.starts_with(&format!("{path}/")))
        }
        _ => {}
    }
    response
}

/// A folder in which terraform finds the provider as `example.com/acme/kiosk`, and signs in.
fn workspace(folder: &std::path::Path, api: &FakeApi) -> Result<Workspace, std::io::Error> {
    let mirror = Mirror::new(folder);
    mirror.add(program(), ("acme", "kiosk"), "0.1.0")?;
    let mut workspace = Workspace::with_mirror(&mirror);
    workspace
        .env("KIOSK_ENDPOINT", &api.url)
        .env("KIOSK_TOKEN", "s3cret");
    Ok(workspace)
}

async fn core(api: &FakeApi) -> Result<Core, Failure> {
    let environment = [
        ("KIOSK_ENDPOINT", api.url.as_str()),
        ("KIOSK_TOKEN", "s3cret"),
    ];
    Core::start_with(program(), &environment).await
}

fn stand(city: &str) -> Json {
    json!({"code": "east", "city": city})
}

#[tokio::test]
async fn a_stand_lives() -> Result<(), Failure> {
    let api = api();
    let mut core = core(&api).await?;
    let address = "kiosk_stand.a";
    core.apply(address, stand("Graz"))
        .await?
        .expect(Action::Create);
    assert_eq!(
        api.object("/stands/east").expect("a stand")["city"],
        json!("Graz")
    );
    assert!(
        api.requests()
            .iter()
            .all(|call| call.header("authorization") == "Bearer s3cret")
    );
    core.plan(address, stand("Graz")).await?.expect_empty();

    core.apply(address, stand("Linz"))
        .await?
        .expect(Action::Update);
    assert_eq!(
        api.object("/stands/east").expect("a stand")["city"],
        json!("Linz")
    );
    core.plan(address, stand("Linz")).await?.expect_empty();

    let mut drifted = api.object("/stands/east").expect("a stand");
    drifted["city"] = json!("Wien");
    api.put("/stands/east", Some(drifted));
    assert_eq!(core.refresh(address).await?, Refreshed::Changed);
    core.apply(address, stand("Linz"))
        .await?
        .expect(Action::Update);

    api.put("/stands/east", None);
    core.plan(address, stand("Linz"))
        .await?
        .expect(Action::Create);
    core.apply(address, stand("Linz")).await?;
    core.destroy(address).await?;
    assert!(api.object("/stands/east").is_none());
    core.shut_down().await
}

#[tokio::test]
async fn a_supplier_of_ones_own_name_is_imported() -> Result<(), Failure> {
    let api = api();
    let mut core = core(&api).await?;
    let config = json!({"supplier_id": "leaf", "company": "Leaf & Sons"});
    core.apply("kiosk_supplier.a", config.clone()).await?;
    core.set_state("kiosk_supplier.a", None);
    core.import("kiosk_supplier.a", "leaf").await?;
    core.plan("kiosk_supplier.a", config).await?.expect_empty();
    core.destroy("kiosk_supplier.a").await?;
    assert!(api.object("/suppliers/leaf").is_none());
    core.shut_down().await
}

#[tokio::test]
async fn a_silent_update_is_read_back() -> Result<(), Failure> {
    let api = FakeApi::start(store(), |store, request| match respond(store, request) {
        response if request.method() != "GET" && response.status == 200 => Response::empty(204),
        response => response,
    });
    let mut core = core(&api).await?;
    core.apply("kiosk_stand.a", stand("Graz")).await?;
    core.apply("kiosk_stand.a", stand("Linz"))
        .await?
        .expect(Action::Update);
    core.plan("kiosk_stand.a", stand("Linz"))
        .await?
        .expect_empty();
    core.shut_down().await
}

#[tokio::test]
async fn a_refused_update_is_planned_again() -> Result<(), Failure> {
    let api = api();
    let mut core = core(&api).await?;
    core.apply("kiosk_stand.a", stand("Graz")).await?;
    let plan = core.plan("kiosk_stand.a", stand("Linz")).await?;
    api.fail(422);
    let failure = core
        .apply_plan(&plan, stand("Linz"))
        .await
        .expect_err("refused");
    assert!(
        failure.to_string().contains("a failure on request"),
        "{failure}"
    );
    assert!(!failure.to_string().contains("s3cret"));
    core.apply("kiosk_stand.a", stand("Linz"))
        .await?
        .expect(Action::Update);
    core.shut_down().await
}

#[test]
#[ignore = "needs Terraform"]
fn terraform_runs_the_same_provider() -> Result<(), std::io::Error> {
    let api = api();
    let folder = tempfile::tempdir()?;
    let workspace = workspace(folder.path(), &api)?;
    let configure = |city: &str| {
        workspace.write(
            "main.tf",
            &format!(
                "terraform {{\n  required_providers {{\n    kiosk = {{ source = \"example.com/acme/kiosk\" }}\n  }}\n}}\n\
                 resource \"kiosk_stand\" \"a\" {{\n  code = \"east\"\n  city = \"{city}\"\n}}\n"
            ),
        );
    };
    configure("Graz");
    workspace.init().success();
    workspace.validate().success();
    workspace.apply().success();
    workspace.expect_empty_plan();
    configure("Linz");
    let plan = workspace.plan_json();
    assert_eq!(
        plan["resource_changes"][0]["change"]["actions"],
        json!(["update"])
    );
    workspace.apply().success();
    workspace.expect_empty_plan();
    let attributes = workspace
        .attributes("kiosk_stand.a")
        .expect("a stored stand");
    assert_eq!(attributes["city"], json!("Linz"));
    workspace.destroy().success();
    assert!(api.object("/stands/east").is_none());
    Ok(())
}
