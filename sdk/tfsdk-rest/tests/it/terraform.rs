//! A declared provider under the real `terraform`, where there is one.

use crate::kiosk::api::{self, paths};
use fake_api::{FakeApi, Response};
use serde_json::json;
use std::path::PathBuf;
use tfsdk_testing::terraform::Workspace;

/// The provider program, beside the tests. A run of these tests alone does not build it.
fn program() -> PathBuf {
    tfsdk_testing::cargo::example("kiosk")
}

const HEAD: &str = r#"
terraform {
  required_providers {
    kiosk = { source = "example.com/test/kiosk" }
  }
}
provider "kiosk" {}
"#;

fn configuration(stand: &str, drink: &str) -> String {
    format!(
        r#"{HEAD}
resource "kiosk_stand" "north" {{
  name    = "North"
  kind    = "fixed"
  secret  = "hunter22"
  labels  = {{ a = "1" }}
  hours   = [9, 17]
  tags    = ["b", "a"]
  rules   = [{{ name = "z", limit = 0.1 }}, {{ name = "a" }}]
  owners  = [{{ email = "e@example.com" }}, {{ email = "f@example.com", phone = "1" }}]
  shelves = {{ top = {{ size = 3 }} }}
  address = {{ street = "Main St" }}
  matrix  = [["a"], []]
  extra   = jsonencode({{ b = [1, 2.5], a = null }})
  {stand}
}}
resource "kiosk_drink" "tea" {{
  stand = kiosk_stand.north.id
  name  = "Tea"
  {drink}
}}
resource "kiosk_settings" "all" {{
  theme = "dark"
}}
data "kiosk_stand" "north" {{
  id = kiosk_stand.north.id
}}
data "kiosk_stands" "fixed" {{
  kind       = "fixed"
  depends_on = [kiosk_stand.north]
}}
output "zone" {{ value = data.kiosk_stand.north.address.zone }}
output "found" {{ value = length(data.kiosk_stands.fixed.stands) }}
"#
    )
}

#[test]
#[ignore = "needs Terraform"]
fn a_whole_life() {
    let api = api::start();
    let mut workspace = Workspace::with_override("kiosk", &program());
    workspace.env("KIOSK_ENDPOINT", &api.url);
    workspace.env("KIOSK_TOKEN", "t0ken");
    workspace.write("main.tf", &configuration("", "price = 1.10"));
    workspace.apply().success();
    assert_eq!(
        paths(&api),
        [
            "/settings",
            "/stands/stand%201%2Fx",
            "/stands/stand%201%2Fx/drinks/9007199254740997",
        ]
    );
    workspace.expect_empty_plan();
    api.take_writes();

    workspace.write(
        "main.tf",
        &configuration("open = false\n mode = \"manual\"", "price = 2"),
    );
    workspace.apply().success();
    let mut changes = api.take_writes();
    changes.sort();
    assert_eq!(
        changes,
        [
            r#"PATCH /stands/stand%201%2Fx {"stand":{"open":false,"mode":"manual"}}"#,
            r#"PUT /stands/stand%201%2Fx/drinks/9007199254740997 {"name":"Tea","price":2}"#,
        ]
    );
    workspace.expect_empty_plan();

    api.edit("/stands/stand%201%2Fx", |stand| {
        stand["displayName"] = json!("South")
    });
    api.state()
        .remove("/stands/stand%201%2Fx/drinks/9007199254740997")
        .unwrap();
    workspace.apply().success();
    assert_eq!(api.take_writes().len(), 2);
    workspace.expect_empty_plan();

    workspace.write(
        "main.tf",
        &configuration("open = false", "price = 2").replace("tags    = [\"b\", \"a\"]", ""),
    );
    workspace.apply().success();
    assert_eq!(
        api.take_writes(),
        [r#"PATCH /stands/stand%201%2Fx {"stand":{"tags":[]}}"#]
    );
    workspace.expect_empty_plan();

    workspace.destroy().success();
    assert_eq!(paths(&api), ["/settings"]);
}

#[test]
#[ignore = "needs Terraform"]
fn what_is_removed_survives_a_put() {
    let api = api::start();
    let mut workspace = Workspace::with_override("kiosk", &program());
    workspace.env("KIOSK_ENDPOINT", &api.url);
    let write = |workspace: &mut Workspace, body: &str| {
        let resource = format!("{HEAD}\nresource \"kiosk_settings\" \"x\" {{\n{body}\n}}\n");
        workspace.write("main.tf", &resource);
    };
    write(&mut workspace, "theme = \"dark\"\n layout = \"tall\"");
    workspace.apply().success();
    write(&mut workspace, "theme = \"dark\"");
    workspace.expect_empty_plan();
    write(&mut workspace, "theme = \"light\"");
    workspace.apply().success();
    assert_eq!(
        api.take_writes(),
        [
            r#"PUT /settings {"theme":"dark","layout":"tall"}"#,
            r#"PUT /settings {"theme":"light","layout":"tall"}"#,
        ]
    );
    workspace.expect_empty_plan();
}

#[test]
#[ignore = "needs Terraform"]
fn another_element_takes_nothing_from_the_one_at_its_place() {
    let api = api::start();
    let mut workspace = Workspace::with_override("kiosk", &program());
    workspace.env("KIOSK_ENDPOINT", &api.url);
    workspace.env("KIOSK_TOKEN", "t0ken");
    let rules = |workspace: &mut Workspace, attribute: &str, elements: &str| {
        let body = format!("name = \"North\"\n {attribute} = [{elements}]");
        let resource = format!("{HEAD}\nresource \"kiosk_stand\" \"x\" {{\n{body}\n}}\n");
        workspace.write("main.tf", &resource);
    };
    for attribute in ["rules", "steps"] {
        rules(
            &mut workspace,
            attribute,
            "{ name = \"a\" }, { name = \"b\" }",
        );
        workspace.apply().success();
        // Another one in the middle, another order, and one less.
        for elements in [
            "{ name = \"a\" }, { name = \"c\", limit = 2 }",
            "{ name = \"c\", limit = 2 }, { name = \"a\" }",
            "{ name = \"c\", limit = 3 }, { name = \"d\" }, { name = \"a\" }",
            "{ name = \"a\" }",
        ] {
            rules(&mut workspace, attribute, elements);
            workspace.apply().success();
            workspace.expect_empty_plan();
        }
    }
}

#[test]
#[ignore = "needs Terraform"]
fn refusals_reach_the_practitioner_without_secrets() {
    let api = api::start();
    let mut workspace = Workspace::with_override("kiosk", &program());
    workspace.env("KIOSK_ENDPOINT", &api.url);
    let stand = |body: &str| format!("{HEAD}\nresource \"kiosk_stand\" \"x\" {{\n{body}\n}}\n");
    workspace.write(
        "main.tf",
        &stand("name = \"forbidden\"\n secret = \"hunter22\""),
    );
    let output = workspace
        .apply()
        .failure("The API rejected `name`: not with this name and secret (sensitive).");
    assert!(!output.text().contains("hunter22"), "{}", output.text());
    workspace.write(
        "main.tf",
        &stand("name = \"far too long a name for a stand\""),
    );
    workspace
        .validate()
        .failure("must be at most 20 characters");
    workspace.write("main.tf", &stand("name = \"x\"\n extra = \"{\""));
    workspace.validate().failure("must be a JSON string");
    let mut homeless = Workspace::with_override("kiosk", &program());
    homeless.env("KIOSK_ENDPOINT", "");
    homeless.write("main.tf", &stand("name = \"x\""));
    homeless.plan().failure("KIOSK_ENDPOINT");
}

#[test]
#[ignore = "needs Terraform"]
fn existing_objects_are_imported() {
    let api = api::start();
    let mut workspace = Workspace::with_override("kiosk", &program());
    workspace.env("KIOSK_ENDPOINT", &api.url);
    let plain = configuration("", "size = \"big\"").replace("\"North\"", "\"Plain\"");
    workspace.write("main.tf", &plain);
    workspace.apply().success();
    let drink = "plain/9007199254740997";
    for (address, id) in [("kiosk_stand.north", "plain"), ("kiosk_drink.tea", drink)] {
        workspace.run(&["state", "rm", address]).success();
        workspace.import(address, "").failure("");
        workspace.import(address, id).success();
    }
    api.take_writes();
    // Sets what answers never tell; an unknown size is no reason to make another drink.
    workspace.apply().success();
    let changes = api.take_writes();
    assert!(
        changes.iter().all(|change| !change.starts_with("DELETE")),
        "{changes:?}"
    );
    workspace.expect_empty_plan();
}

#[test]
#[ignore = "needs Terraform"]
fn sessions_last_for_one_run() {
    let server = FakeApi::with_log(|call, _| match call.line.as_str() {
        "POST /sessions" => {
            let id = format!("s{}", call.before);
            Response::new(201, json!({"id": id, "key": "very-s3cret"}))
        }
        line if line.starts_with("DELETE /sessions/") => Response::empty(204),
        _ => Response::empty(404),
    });
    let mut workspace = Workspace::with_override("kiosk", &program());
    workspace.env("KIOSK_ENDPOINT", &server.url);
    workspace.env("KIOSK_TOKEN", "t0ken");
    let configuration = r#"
ephemeral "kiosk_session" "mine" {
  user = "ann"
  lifecycle {
    postcondition {
      condition     = self.user == "ann" && self.key == "very-s3cret"
      error_message = "this is not the session"
    }
  }
}
"#;
    workspace.write("main.tf", &format!("{HEAD}{configuration}"));
    let applied = workspace.apply().success();
    assert!(
        !applied.text().contains("very-s3cret"),
        "{}",
        applied.text()
    );
    let lines = server.lines();
    let opened = lines
        .iter()
        .filter(|line| *line == "POST /sessions")
        .count();
    assert!(opened > 0, "{lines:?}");
    for session in 0..opened {
        let closed = format!("DELETE /sessions/s{session}");
        assert_eq!(server.count(&closed), 1, "{lines:?}");
    }
    let state = workspace.state_json().to_string();
    assert!(!state.contains("s3cret"), "{state}");
}

#[test]
#[ignore = "needs Terraform"]
fn a_provider_block_may_come_from_another_object() {
    let api = api::start();
    let mut workspace = Workspace::with_override("kiosk", &program());
    workspace.env("KIOSK_ENDPOINT", "");
    workspace.env("KIOSK_TOKEN", "");
    let head = HEAD.replace(
        "provider \"kiosk\" {}",
        &format!(
            r#"
resource "terraform_data" "made" {{
  input = {{ endpoint = "{}", token = "t0ken" }}
}}
provider "kiosk" {{
  endpoint = terraform_data.made.output.endpoint
  token    = terraform_data.made.output.token
}}
resource "kiosk_stand" "north" {{
  name = "North"
}}
"#,
            api.url
        ),
    );
    // Nothing is called, and nothing guessed: what is made is planned all the same.
    workspace.write("main.tf", &head);
    let planned = workspace.plan();
    assert_eq!(planned.code, 2, "{}", planned.text());
    assert!(paths(&api).is_empty());

    // What has to be read while terraform plans cannot be, and the message says why.
    let read = |more: &str| {
        format!("{head}\ndata \"kiosk_stands\" \"all\" {{\n  kind = \"fixed\"\n{more}}}\n")
    };
    workspace.write("main.tf", &read(""));
    workspace.plan().failure("only after apply");
    workspace.write("main.tf", &read("  depends_on = [kiosk_stand.north]\n"));
    workspace.apply().success();
    assert_eq!(paths(&api), ["/stands/stand%201%2Fx"]);
    workspace.expect_empty_plan();
    workspace.destroy().success();
    assert!(paths(&api).is_empty());
}
