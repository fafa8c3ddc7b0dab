//! Each RPC reaches the provider that has its type.

use super::{ENDPOINT, OLD, assert_has, mapping, project, widget_server};
use crate::generation::golden::root;
use openapi_mock::{Mock, Options};
use serde_json::{Value as Json, json};
use std::time::Duration;
use tests::build;
use tests::preview::Preview;
use tfsdk_acceptance::{Suite, Target};
use tfsdk_testing::core::Objects;
use tfsdk_testing::terraform::{HOST, Mirror, Workspace};
use tfsdk_testing::{Core, Failure};

fn kiosk_suite() -> Suite<'static> {
    let folder = root().join("generated/terraform-provider-kiosk");
    Suite::new(folder.to_string_lossy().into_owned().leak(), "")
}

#[test]
fn old_resources_pass_their_lifecycle_tests() {
    let project = project(&mapping(ENDPOINT, ""));
    let (binary, suite) = (project.install(), kiosk_suite());
    for type_name in ["kiosk_card", "kiosk_drink", "kiosk_fridge"] {
        let limit = Duration::from_secs(120);
        let outcome = tfsdk_acceptance::run(
            suite.cases(),
            type_name,
            suite.document(),
            Target::Binary(&binary),
            limit,
        );
        assert_eq!(outcome.failure(), None, "{type_name}");
        assert!(outcome.steps.len() > 3, "{outcome:?}");
    }
}

#[tokio::test]
async fn every_kind_of_old_type_works_beside_a_new_one() -> Result<(), Failure> {
    let widgets = widget_server();
    let (project, suite) = (project(&mapping(ENDPOINT, "")), kiosk_suite());
    let options = Options {
        base_path: "/api",
        ..Options::default()
    };
    let mock = Mock::start(suite.document().clone(), options)
        .await
        .expect("a mock");
    let mut core = Core::start(&project.install()).await?;
    let label = core.call("label", &[json!("tea"), json!("2")]).await?;
    assert!(format!("{label:?}").contains("tea: 2"), "{label:?}");
    let mut block: Json = suite.cases().provider.clone().into_iter().collect();
    (block["endpoint"], block["files_endpoint"]) = (mock.url().into(), json!(widgets.url));
    core.configure(block).await?;

    core.apply("kiosk_stand.old", json!({"code": "north", "city": "b"}))
        .await?;
    core.apply("kiosk_widget.new", json!({"name": "a"})).await?;
    assert_eq!(
        core.list("kiosk_stand", json!({}), Objects::Included, 10)
            .await?
            .len(),
        1
    );
    assert_eq!(
        core.list("kiosk_widget", json!({}), Objects::Included, 10)
            .await?
            .len(),
        1
    );
    core.invoke("kiosk_stand_clean", json!({"stand_code": "north"}))
        .await?;
    let pass = core.open("kiosk_pass", json!({"holder": "a"})).await?;
    core.close(pass).await?;
    core.destroy("kiosk_widget.new").await?;
    core.destroy("kiosk_stand.old").await?;
    core.stop_provider().await?;
    core.shut_down().await
}

#[tokio::test]
async fn a_block_that_only_the_old_provider_understands_fails_only_new_types() -> Result<(), Failure>
{
    let widgets = widget_server();
    let project = project(&mapping(ENDPOINT, ""));
    let binary = project.install();
    let mut core = Core::start_with(&binary, &[("WIDGETS_URL", "nonsense")]).await?;
    assert!(
        core.configure(json!({"endpoint": widgets.url}))
            .await?
            .is_empty()
    );
    core.plan("kiosk_stand.old", json!({"code": "north", "city": "b"}))
        .await?;
    let failure = core
        .plan("kiosk_widget.new", json!({"name": "a"}))
        .await
        .expect_err("no endpoint");
    assert_has(
        &failure.to_string(),
        &[
            "not an absolute URL",
            "`endpoint` is taken from `files_endpoint` or `env:WIDGETS_URL`",
        ],
    );

    let mut core = Core::start_with(&binary, &[("WIDGETS_URL", &widgets.url)]).await?;
    core.configure(json!({"endpoint": "http://127.0.0.1:1"}))
        .await?;
    core.apply("kiosk_widget.new", json!({"name": "a"}))
        .await
        .map(drop)
}

#[tokio::test]
async fn a_template_that_is_set_in_part_fails_new_types_without_a_request() -> Result<(), Failure> {
    let widgets = widget_server();
    let project = project(&mapping(
        "arguments: {endpoint: '{env:WIDGETS_SCHEME}://{relay_name}'}",
        &format!("  endpoint: {}\n", widgets.url),
    ));
    let mut core = Core::start(&project.install()).await?;
    core.configure(json!({"relay_name": "127.0.0.1:1", "endpoint": widgets.url}))
        .await?;
    let failure = core.apply("kiosk_widget.new", json!({"name": "a"})).await;
    assert_has(
        &failure.expect_err("no scheme").to_string(),
        &["Set the environment variable WIDGETS_SCHEME too"],
    );
    assert_eq!(widgets.take(), []);
    Ok(())
}

#[tokio::test]
async fn an_old_argument_becomes_a_header_of_the_new_types() -> Result<(), Failure> {
    let project = project(&mapping(
        "arguments: {headers.X-Relay: relay_name}",
        "  extra_headers: true\n",
    ));
    let api = fake_api::FakeApi::scripted(|_, _| (200, json!({"id": "w1", "name": "a"})));
    let mut core = Core::start(&project.install()).await?;
    core.configure(
        json!({"endpoint": api.url, "relay_name": "north", "headers": {"X-Own": "kept"}}),
    )
    .await?;
    core.apply("kiosk_widget.new", json!({"name": "a"})).await?;
    let sent = format!("{:?}", api.requests()[0].headers);
    assert_has(&sent, &["x-relay", "north", "x-own", "kept"]);
    Ok(())
}

const REQUIRED: &str =
    "terraform {\nrequired_providers {\nkiosk = { source = \"acme/kiosk\" }\n}\n}\n";

#[test]
#[ignore = "needs Terraform"]
fn terraform_sees_the_old_schema_and_the_added_arguments() {
    let project = project(&mapping(
        ENDPOINT,
        "  auth: {widget_key: {env: WIDGET_KEY}}\n",
    ));
    let schema = |mirror: &Mirror, source: &str| {
        let workspace = Workspace::with_mirror(mirror);
        workspace.write("main.tf", &REQUIRED.replace("acme/kiosk", source));
        workspace.init().success();
        crate::upgrades::takeover::served_schema(&workspace)
    };
    let alone = Mirror::new(project.path("alone"));
    alone
        .add(
            &build::program("terraform-provider-kiosk"),
            ("acme", "kiosk"),
            "2.7.0",
        )
        .expect("a package");
    project.install();
    let added = crate::upgrades::takeover::additions(
        &schema(&alone, &format!("{HOST}/acme/kiosk")),
        &schema(&Mirror::new(project.path("mirror")), "acme/kiosk"),
    );
    assert_has(
        &added.join(" "),
        &[
            "/provider/block/attributes/widget_key",
            "/resource_schemas/kiosk_widget",
        ],
    );
}

#[test]
#[ignore = "needs Terraform"]
fn a_preview_serves_both_providers() {
    let widgets = widget_server();
    let project = project("provider: {registry: acme/kiosk}");
    let mut command = std::process::Command::new(build::program("gen"));
    command.args(["preview", "--spec", "openapi.yaml", "--beside", OLD]);
    let preview = Preview::start(command.current_dir(project.path("")));
    let mut workspace = Workspace::new();
    preview.attach(&mut workspace);
    let configuration = format!(
        "{REQUIRED}provider \"kiosk\" {{ endpoint = \"{}\" }}\n\
         resource \"kiosk_widget\" \"it\" {{ name = provider::kiosk::label(\"tea\", \"2\") }}\n",
        widgets.url
    );
    workspace.write("main.tf", &configuration);
    workspace.init().success();
    workspace.apply().success();
    assert_eq!(
        workspace.attributes("kiosk_widget.it").expect("a widget")["name"],
        "tea: 2"
    );
}
