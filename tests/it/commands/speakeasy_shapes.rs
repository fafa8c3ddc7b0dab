//! Configurations that were written for a Speakeasy provider work with the converted one.

use super::Project;
use fake_api::{FakeApi, Request, Response, Store};
use serde_json::{Value as Json, json};
use tests::preview::Preview;
use tfsdk_testing::terraform::Workspace;

const HARBOUR: &str = include_str!("harbour.yaml");

const CONFIGURATION: &str = r#"
resource "harbour_berth" "north" {
  floating = { type = "floating", name = "North", metres = 12 }
  force    = true
  farewell = "Fair winds"
}
resource "harbour_boat" "dinghy" {
  name    = "Tender of ${harbour_berth.north.name}"
  drive   = { canvas = { kind = "sail", area = 9 } }
  draught = { integer = 2 }
  flags   = { array_of_str = ["blue"] }
}
resource "harbour_crew_member" "skipper" {
  boat_id   = harbour_boat.dinghy.id
  sailor_id = "ada"
}
resource "harbour_permit" "summer" {
  holder = harbour_crew_member.skipper.sailor_id
}
"#;

fn converted() -> Project {
    let project = Project::new(HARBOUR);
    project.text("init --from speakeasy");
    project
}

fn members(attribute: &Json) -> Vec<&str> {
    let members = attribute["kind"]["object"].as_object().expect("an object");
    members.keys().map(String::as_str).collect()
}

#[test]
fn variants_have_speakeasys_names_and_all_their_properties() {
    let model = converted().decided();
    let boat = &model["resources"]["harbour_boat"]["attributes"];
    assert_eq!(
        members(&boat["drive"]),
        ["canvas", "diesel_engine", "four", "pair_of_oars"]
    );
    assert_eq!(members(&boat["draught"]), ["integer", "str"]);
    assert_eq!(members(&boat["flags"]), ["array_of_str", "str"]);
    let berth = &model["resources"]["harbour_berth"]["attributes"];
    assert_eq!(berth["name"]["presence"], "computed");
    assert_eq!(
        berth["floating"]["kind"]["object"]["name"]["presence"],
        "required"
    );
}

#[test]
fn every_entity_and_variant_passes_its_lifecycle() {
    let result = converted().json("test --attributes=2");
    for name in ["crew_member", "permit", "signal", "berth.floating.name"] {
        let steps = &result["resources"][format!("harbour_{name}")]["steps"];
        assert_eq!(steps["create"], "passed", "{name}");
    }
}

/// Gives each object the id 1, unless it has one.
fn respond(store: &mut Store, request: &Request) -> Response {
    store.last_id = 0;
    match (request.method(), request.json()) {
        ("POST", body) if body["id"].is_string() => Response::new(200, body),
        ("DELETE", _) => {
            store.remove(request.path());
            Response::empty(204)
        }
        _ => store.respond(request),
    }
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs Terraform"]
async fn an_existing_configuration_is_applied_and_destroyed() {
    let (project, api) = (converted(), FakeApi::start(Store::default(), respond));
    let preview = Preview::start(&mut project.command("preview"));
    let serving = preview.event("serving");
    let mut addresses = serving["reattach"].as_object().expect("providers").keys();
    let source = addresses.next().expect("an address");
    let mut workspace = Workspace::new();
    workspace.env("TF_REATTACH_PROVIDERS", &serving["reattach"].to_string());
    let provider = json!({
        "terraform": {"required_providers": {"harbour": {"source": source}}},
        "provider": {"harbour": {"endpoint": api.url}},
    });
    workspace.write("provider.tf.json", &provider.to_string());
    workspace.write("main.tf", CONFIGURATION);
    workspace.apply().success();
    workspace.expect_empty_plan();
    workspace.destroy().success();
    let boat = json!({
        "name": "Tender of North",
        "drive": {"kind": "sail", "area": 9},
        "draught": 2,
        "flags": ["blue"],
    });
    let expected = [
        (
            "POST /berths",
            json!({"type": "floating", "name": "North", "metres": 12}),
        ),
        ("POST /boats", boat),
        ("POST /boats/1/crew", json!({"id": "ada"})),
        ("POST /permits", json!({"holder": "ada"})),
        ("DELETE /permits/1", Json::Null),
        ("DELETE /boats/1/crew/ada", Json::Null),
        (
            "DELETE /berths/1?force=true",
            json!({"farewell": "Fair winds"}),
        ),
    ];
    let mut writes = api.take();
    writes.retain(|(line, _)| !line.starts_with("GET"));
    assert_eq!(
        writes,
        expected.map(|(request, body)| (request.to_owned(), body))
    );
}
