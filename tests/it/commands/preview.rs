//! `gen preview`

use super::{Project, assert_has};
use std::path::Path;
use tests::preview::Preview;
use tfsdk_testing::terraform::Workspace;

const CLUB: &str = include_str!("club.yaml");
const CONFIGURATION: &str = r#"
terraform {
  required_providers {
    club = { source = "acme/club" }
  }
}

resource "club_team" "main" {
  name = "otters"
}
"#;
const SENSITIVE: &str =
    "version: 1\nresources: {team: {at: /teams, attributes: {name: {sensitive: true}}}}";

#[test]
#[ignore = "needs Terraform"]
fn terraform_sees_each_saved_mapping_and_the_last_good_one_after_an_error() {
    let project = Project::new(CLUB);
    let preview = Preview::start(&mut project.command("preview --watch"));
    let mut workspace = Workspace::new();
    preview.attach(&mut workspace);
    workspace.write("main.tf", CONFIGURATION);
    assert_has(&workspace.plan().text(), &["= \"otters\"", "1 to add"]);
    for (mapping, event) in [(SENSITIVE, "serving"), ("resources: [", "rejected")] {
        project.write("mapping.yaml", mapping);
        preview.event(event);
        assert_has(&workspace.plan().text(), &["(sensitive value)", "1 to add"]);
    }
}

#[test]
fn it_names_the_code_that_it_cannot_run_and_cleans_up_after_ctrl_c() {
    let (document, mapping) = crate::generation::golden::inputs("kiosk");
    let project = Project::new(&document);
    project.write("mapping.yaml", &mapping.expect("a mapping"));
    let mut preview = Preview::start(&mut project.command("preview --watch"));
    let event = preview.event("serving");
    assert_has(
        &event["not_served"].to_string(),
        &["the hooks of `kiosk_mill`", "the function `label`"],
    );
    let socket = &event["reattach"]["registry.opentofu.org/acme/kiosk"]["Addr"]["String"];
    let socket = Path::new(socket.as_str().expect("a path"));
    assert!(socket.exists());
    assert!(preview.interrupt().expect("it ends").success());
    assert!(!socket.exists());
}

#[test]
fn without_watch_an_error_ends_it() {
    assert_has(&Project::new("paths: [").error("preview"), &["G101"]);
}
