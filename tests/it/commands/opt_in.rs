//! Data sources that are opt-in, and guesses that are taken back.

use super::{Project, assert_has};
use serde_json::Value;

const READS: &str = include_str!("../../cases/catalogues-and-other-reads/openapi.yaml");

fn data_sources(model: &Value) -> Vec<&str> {
    let all = model["data_sources"].as_object().expect("data sources");
    all.keys().map(|name| &name["garden_".len()..]).collect()
}

#[test]
fn init_lists_the_other_data_sources_and_their_lines_add_them() {
    let project = Project::new(READS);
    let draft = project.text("init --print --verbose");
    let (_, section) = draft.split_once("# data_sources:\n").expect("a section");
    let lines = section.lines().map_while(|line| line.strip_prefix("# "));
    let lines = Vec::from_iter(lines).join("\n");
    assert_has(&lines, &["me: GET /me\n", "events: GET /events"]);
    let before = data_sources(&project.json("model")).len();
    project.write("mapping.yaml", &format!("data_sources:\n{lines}\n"));
    let model = project.json("model");
    assert_eq!(data_sources(&model).len(), before + lines.lines().count());
    assert_eq!(project.json("coverage")["total"]["ignored"], 0);
}

#[test]
fn a_released_data_source_stays_without_its_line() {
    let project = Project::new(READS);
    project.write("mapping.yaml", "data_sources: {me: GET /me}\n");
    project.text("provider --out crate");
    project.write("mapping.yaml", "{}\n");
    project.text("provider --out crate");
    assert_has(&project.read("crate/model.yaml"), &["\n  garden_me:\n"]);
}

#[test]
fn a_released_create_that_turns_out_to_be_an_action_is_removed_and_reported() {
    let project = Project::new(READS);
    project.write("mapping.yaml", "version: 3\n");
    project.text("provider --out crate");
    let post = "    post:\n";
    project.write(
        "openapi.yaml",
        &READS.replacen(post, "    post:\n      summary: Pay a bed\n", 1),
    );
    let report = project.command("diff crate").output().expect("gen");
    assert_has(
        &String::from_utf8_lossy(&report.stdout),
        &["garden_bed", "removed"],
    );
    assert_eq!(report.status.code(), Some(3));
}
