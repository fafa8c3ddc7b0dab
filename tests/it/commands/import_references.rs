//! `gen import` writes a reference where the target is imported too and no cycle results.

use super::{Project, assert_has};
use crate::generation::inference::conventions::document;
use fake_api::FakeApi;
use serde_json::json;

const CALLS: &str = "
    crud /racks name!,site_id! Rack=id,name,site_id
    get /racks - *Rack=id,name,site_id
    crud /sites name!,rack_ids[],note,subject Site=id,name,rack_ids[],note,subject
    get /sites - *Site=id,name,rack_ids[],note,subject";
const UUID: &str = "6f1c2a90-55aa-4c1e-9d3b-0a1b2c3d4e5f";

fn import(words: &str) -> Project {
    import_with(words, "version: 7")
}

fn import_with(words: &str, mapping: &str) -> Project {
    let all = json!({
        "racks": [{"id": "1", "name": "a", "site_id": "1"}, {"id": "2", "name": "b", "site_id": "9"}, {"id": UUID, "name": "c", "site_id": "9"}],
        "sites": [{"id": "1", "name": "oslo", "rack_ids": ["1", "2"], "note": "2", "subject": UUID}],
    });
    let api = FakeApi::scripted_with(all, |all, line, _| {
        let mut steps = line.split('/').skip(1);
        let (list, id) = (&all[steps.next().unwrap()], steps.next());
        let found = list
            .as_array()
            .unwrap()
            .iter()
            .find(|one| one["id"].as_str() == id);
        (200, found.unwrap_or(list).clone())
    });
    let project = Project::new(&document(CALLS).to_string());
    project.write("mapping.yaml", mapping);
    let output = project
        .command(&format!("{words} --mapping mapping.yaml"))
        .env("GARDEN_ENDPOINT", &api.url)
        .output()
        .unwrap();
    assert!(output.status.success(), "{output:?}");
    project
}

#[test]
fn ids_become_references_except_in_a_cycle() {
    let project = import("import");
    assert_has(
        &project.read("imported/garden_rack.tf"),
        &["site_id = garden_site.oslo.id", "site_id = \"9\""],
    );
    assert_has(
        &project.read("imported/garden_site.tf"),
        &[
            "[\"1\", garden_rack.b.id]",
            "note     = \"2\"",
            "subject  = garden_rack.c.id",
        ],
    );
}

#[test]
fn the_id_of_an_object_that_is_not_imported_stays() {
    assert_has(
        &import("import --type rack").read("imported/garden_rack.tf"),
        &["site_id = \"1\""],
    );
}

#[test]
fn the_mapping_states_and_denies_references() {
    let mapping = "rules:
  - {match: 'site:note', reference: rack}
  - {match: 'site:subject', reference: false}";
    assert_has(
        &import_with("import", mapping).read("imported/garden_site.tf"),
        &[
            "note     = garden_rack.b.id",
            &format!("subject  = \"{UUID}\""),
        ],
    );
}
