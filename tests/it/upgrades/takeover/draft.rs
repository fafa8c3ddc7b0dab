//! `gen init --from schema.json`

use super::{Project, assert_has, schema};
use serde_json::{Value as Json, json};

#[test]
fn the_draft_breaks_only_what_it_lists() {
    let project = Project::new();
    let draft = project.draft();
    assert_eq!(
        project.breaking("schema.json"),
        [
            "depot_weather removed",
            "depot.proxy removed",
            "depot_crate.force_destroy removed",
            "depot_crate.hint removed",
            "depot_crate.remark default",
            "depot_invoice removed",
            "depot_zone_robot removed",
        ],
        "{draft}"
    );
    assert_has(
        &draft,
        &[
            "- `depot_crate`: no counterpart for `force_destroy`, `hint`",
            "- resources with an uncertain match, commented out: `depot_zone_robot`",
            "- resources without a match: `depot_invoice`",
            "- data sources without a certain match: `depot_weather`",
            "- arguments of the provider block: `proxy`",
            "# Check that the old provider also deleted and recreated the object",
        ],
    );
    project.run("init --from schema.json --print --strict", 1);
    project.run("provider --out crate --no-lock", 0);
}

#[test]
fn the_draft_states_how_each_attribute_differs() {
    let draft = Project::new().draft();
    let mapping: Json = serde_yaml::from_str(&draft).expect("YAML");
    let wanted = json!({
        "/provider": {"name": "depot", "registry": "acme/depot", "parameters": {"region": "DEPOT_REGION"}},
        "/resources/crate/takes_over": "sdkv2",
        "/resources/crate/derived/id": "{site}/{crate_id}",
        "/resources/crate/update/body": "echo",
        "/resources/crate/attributes/finish": {"default": "raw"},
        "/resources/crate/attributes/cooling_target": {"from": "cooling.target", "optional": true},
        "/resources/crate/attributes/internal_code": {"ignore": true},
        "/resources/crate/attributes/manifest/rename": "manifest_json",
        "/resources/crate/attributes/straps": {"rename": "strap", "block": "set"},
        "/resources/robot/id": ["metadata.zone", "metadata.name"],
        "/resources/robot_v1/derived/id": "{metadata.zone}/{metadata.name}",
        "/resources/robot/attributes/metadata.zone": {"default": "north"},
        "/resources/door/takes_over": "framework",
        "/resources/door/derived": null,
    });
    for (pointer, value) in wanted.as_object().expect("an object") {
        assert_eq!(
            mapping.pointer(pointer).unwrap_or(&Json::Null),
            value,
            "{pointer} of\n{draft}"
        );
    }
}

#[test]
fn uncertain_matches_are_comments_that_work_when_uncommented() {
    let project = Project::new();
    let draft = project.draft();
    let lines = [
        "# remark: {rename: hint",
        "# force_destroy: {extra: true, type: bool}",
    ];
    assert_has(&draft, &lines);
    assert_has(
        &draft,
        &[
            "# Check that `site` is `site_slug`",
            "# An uncertain match.\n  # zone_robot:",
        ],
    );
    let edited = lines
        .iter()
        .fold(draft, |text, line| text.replace(line, &line[2..]));
    project.write("mapping.yaml", &edited);
    let breaking = project.breaking("schema.json");
    assert!(
        !breaking.iter().any(|one| one.starts_with("depot_crate")),
        "{breaking:?}"
    );
}

#[test]
fn a_schema_without_any_match_still_gives_a_draft() {
    let mut schema = schema();
    let resources =
        &mut schema["provider_schemas"]["registry.terraform.io/acme/depot"]["resource_schemas"];
    resources
        .as_object_mut()
        .expect("resources")
        .retain(|name, _| name == "depot_invoice");
    let draft = Project::with_schema(&schema).draft();
    assert_has(
        &draft,
        &[
            "without a match: `depot_invoice`",
            "\n# generate: {resources: listed",
        ],
    );
}

#[test]
fn a_rename_can_take_a_name_that_another_entry_frees() {
    let project = Project::new();
    project.write(
        "mapping.yaml",
        "resources: {door: {attributes: {code: {ignore: true}, title: {rename: code}}}}",
    );
    let model: Json =
        serde_json::from_slice(&project.run("model --format json", 0).stdout).expect("JSON");
    assert_eq!(
        model["resources"]["depot_door"]["attributes"]["code"]["wire"],
        "title"
    );
}

#[test]
fn one_of_several_providers_is_selected_by_name_or_title() {
    let mut several = schema();
    several["provider_schemas"]["registry.terraform.io/acme/other"] = json!({});
    let project = Project::with_schema(&several);
    let errors = project
        .run("init --from schema.json --name third", 1)
        .stderr;
    assert_has(
        &String::from_utf8_lossy(&errors),
        &["several providers", "acme/other", "--name"],
    );
    assert_has(&project.draft(), &["registry: acme/depot"]);
    assert!(
        project
            .breaking("schema.json")
            .contains(&"depot_invoice removed".to_owned())
    );
}

#[test]
fn a_malformed_schema_has_a_located_error() {
    let door = "/provider_schemas/registry.terraform.io~1acme~1depot/resource_schemas/depot_door";
    for (pointer, value, message) in [
        (
            format!("{door}/version"),
            json!(-1),
            "`version` must be an integer",
        ),
        (
            format!("{door}/block"),
            json!([]),
            "expected an object, found a list",
        ),
        (
            format!("{door}/block/attributes"),
            json!({"a\nb: c": {}}),
            "not a valid Terraform name",
        ),
        (
            format!("{door}/block/attributes/title/type"),
            json!(["list"]),
            "expected a type such as",
        ),
        (
            format!("{door}/block/attributes/title/required"),
            json!(false),
            "must be required, or else",
        ),
        ("/provider_schemas".to_owned(), json!({}), "has no provider"),
        ("/format_version".to_owned(), json!("2.0"), "upgrade `gen`"),
    ] {
        let mut broken = schema();
        *broken.pointer_mut(&pointer).expect(&pointer) = value;
        let project = Project::with_schema(&broken);
        for command in ["init --from schema.json", "diff schema.json"] {
            let errors = project.run(command, 1).stderr;
            assert_has(
                &String::from_utf8_lossy(&errors),
                &["error[G105]", "--> schema.json:", message],
            );
        }
    }
}
