//! `gen set` merges a line, says what it changes, and writes nothing that has an error.

use super::project::Printed;
use super::{Project, assert_has};
use serde_json::{Value, json};

pub(super) const OVENS: &str = include_str!("ovens.yaml");
const MAPPING: &str = "version: 7\nresources:\n  oven: /ovens  # mine\n";
const FOLLOW_UP: &str = r#"resources: {oven: {then: ["POST /ovens/{id}/warm"]}}"#;

fn ovens() -> Project {
    let project = Project::new(OVENS);
    project.write("mapping.yaml", MAPPING);
    project
}

#[track_caller]
pub(super) fn set(project: &Project, arguments: &[&str], code: i32) -> Printed {
    let output = project
        .command("set")
        .args(arguments)
        .output()
        .expect("gen runs");
    let [out, err] =
        [output.stdout, output.stderr].map(|text| String::from_utf8(text).expect("UTF-8"));
    assert_eq!(output.status.code(), Some(code), "{out}{err}");
    Printed { out, err }
}

#[test]
fn a_file_with_carriage_returns_and_a_first_comment_keeps_its_entries() {
    let project = ovens();
    let entry = "resources:\r  oven:\r    attributes:\r      name: {replace: true}\r";
    project.write("mapping.yaml", &format!("# Mine\rversion: 7\r{entry}"));
    let line = "resources: {oven: {attributes: {name: {sensitive: true}}}}";
    set(&project, &[line], 0);
    let model = project.json("model");
    let name = &model["resources"]["acme_oven"]["attributes"]["name"];
    assert_eq!([&name["replaces"], &name["sensitive"]], [true, true]);
}

#[test]
fn a_line_is_merged_once_with_its_reason_and_shows_its_effect_and_its_question() {
    let project = ovens();
    let arguments = [FOLLOW_UP, "--because", "api/warm.go"];
    let printed = set(&project, &arguments, 0).out;
    assert_has(
        &printed,
        &[
            "mapping.yaml now has the line\n",
            "+ POST /ovens/ID/warm",
            "[value.reset/heat]",
        ],
    );
    assert!(
        !printed.contains("model:") && !printed.contains("call.body"),
        "{printed}"
    );
    let merged = "version: 7\nresources:\n  oven:  # mine\n    at: /ovens\n    then: [\"POST /ovens/{id}/warm\"]  # api/warm.go\n";
    assert_eq!(project.read("mapping.yaml"), merged);
    assert_has(&set(&project, &arguments, 0).out, &["says that already"]);
    assert_eq!(project.read("mapping.yaml"), merged);
}

#[test]
fn a_line_repeats_no_question_and_no_warning_that_it_has_not_caused() {
    let project = ovens();
    set(&project, &[FOLLOW_UP], 0);
    let idle = "resources: {oven: {attributes: {name: {order: keep}}}}";
    assert_has(&set(&project, &[idle], 0).err, &["`order`"]);
    let line = "resources: {oven: {attributes: {name: {replace: true}}}}";
    let Printed { out, err } = set(&project, &[line], 0);
    assert_has(&out, &["attribute name: + forces replacement\n"]);
    assert!(
        !out.contains("new question") && !err.contains("warning"),
        "{out}{err}"
    );
}

#[test]
fn a_dry_run_and_a_line_with_an_error_write_nothing() {
    let project = ovens();
    let result = set(&project, &[FOLLOW_UP, "--dry-run", "--format=json"], 0).out;
    let result: Value = serde_json::from_str(&result).expect("JSON");
    assert_eq!(result["written"], false);
    assert_eq!(
        result["edits"][0]["keys"],
        json!(["resources", "oven", "then"])
    );
    assert_eq!(result["questions"][0]["id"], "value.reset/heat");
    for (line, error) in [
        ("resources: {oven: {updat: x}}", "did you mean `update`"),
        (
            "resources: {oven: {delete: DELETE /stoves}}",
            "nothing was written",
        ),
        ("resources: {oven", "is not YAML with keys"),
        ("declined: {oven: [{state.gone: REASON}]}", "--because"),
    ] {
        assert_has(&set(&project, &[line], 1).err, &[error]);
    }
    assert_eq!(project.read("mapping.yaml"), MAPPING);
}

#[test]
fn a_line_repairs_a_mapping_that_has_an_error() {
    let project = ovens();
    project.write(
        "mapping.yaml",
        "resources: {oven: {delete: DELETE /stoves}}\n",
    );
    set(
        &project,
        &[r#"resources: {oven: {delete: "DELETE /ovens/{id}"}}"#],
        0,
    );
    assert_has(&project.text("review oven"), &["DELETE /ovens/{id}"]);
}

#[test]
fn an_ignored_resource_loses_its_entry() {
    let project = ovens();
    project.write(
        "mapping.yaml",
        &format!("{MAPPING}data_sources: {{heat: 'GET /ovens/{{id}}'}}\n"),
    );
    assert_has(
        &set(&project, &["ignore: [oven]"], 0).out,
        &["no longer generated: acme_oven"],
    );
    assert!(!project.read("mapping.yaml").contains("oven: "));
}

#[test]
fn a_line_goes_into_the_included_file_that_has_its_entry() {
    let project = Project::new(OVENS);
    let main = "version: 7\ninclude: [ovens.yaml]\ndata_sources: {heat: 'GET /ovens/{id}'}\n";
    let part = "provider: {name: acme}\nresources:\n  oven: /ovens\n";
    project.write("mapping.yaml", main);
    project.write("ovens.yaml", part);
    set(&project, &["resources: {oven: {updat: x}}"], 1);
    assert_eq!(project.read("ovens.yaml"), part);

    let line = "resources: {oven: {attributes: {name: {replace: true}}}}";
    let printed = set(&project, &[line], 0).out;
    assert_has(&printed, &["ovens.yaml now has", "forces replacement"]);
    assert_has(&project.read("ovens.yaml"), &["replace: true"]);
    assert_eq!(project.read("mapping.yaml"), main);
    assert_has(&set(&project, &[line], 0).out, &["says that already"]);

    set(&project, &["provider: {name: bakery}, ignore: [oven]"], 0);
    assert_has(&project.read("mapping.yaml"), &["ignore:"]);
    let part = project.read("ovens.yaml");
    assert!(
        part.contains("name: bakery") && !part.contains("oven"),
        "{part}"
    );
}

#[test]
fn the_overrides_get_only_lines_that_a_test_accepts() {
    let project = ovens();
    let rule = r#"{match: "oven:name", values: [a, b]}"#;
    set(&project, &["--overrides", &format!("rules: [{rule}]")], 0);
    assert_has(
        &set(&project, &["--overrides", "rule: 1"], 1).err,
        &["nothing was written"],
    );
    assert_eq!(
        project.read("overrides.yaml"),
        format!("rules:\n  - {rule}\n")
    );
    assert_eq!(project.read("mapping.yaml"), MAPPING);
}

#[test]
fn a_line_shows_the_requests_that_it_changes() {
    let project = Project::new(&OVENS.replace("heat: {type: integer}\n", "heat: {type: string}\n"));
    project.write("mapping.yaml", MAPPING);
    let line = "resources: {oven: {attributes: {heat: {clear: send_empty}}}}";
    let removal = r#"removal of all optional arguments: PUT /ovens/ID
    - {"name":"NAME"}
    + {"heat":"","name":"NAME"}"#;
    let printed = set(&project, &[line], 0).out;
    assert_has(&printed, &[removal]);
    assert!(!printed.contains("POST /ovens"), "{printed}");
    let requests = project.json("explain oven --requests");
    assert_eq!(
        requests["removal"][0]["body"],
        r#"{"heat":"","name":"NAME"}"#
    );

    let line = r#"resources: {oven: {to: {jq: '.fuel = "gas"'}}}"#;
    let printed = set(&project, &[line], 0).out;
    assert_has(&printed, &["create: POST /ovens\n", r#""fuel":"gas""#]);
    assert!(!printed.contains("(default)"), "{printed}");
}

#[test]
fn a_changed_request_shows_only_the_headers_that_differ() {
    let project = Project::new(&OVENS.replace("application/json", "application/ld+json"));
    project.write("mapping.yaml", MAPPING);
    let line = "resources: {oven: {attributes: {heat: {computed: true}}}}";
    assert_has(&set(&project, &[line], 0).out, &[r#"+ {"name":"NAME"}"#]);
    let line = "resources: {oven: {create: {headers: {x-mode: slow}}}}";
    assert_has(&set(&project, &[line], 0).out, &["+ [x-mode: slow] {"]);
}

#[test]
fn resources_that_change_alike_are_shown_once() {
    let (_, paths) = OVENS.split_once("paths:\n").expect("paths");
    let (paths, _) = paths.split_once("components:").expect("components");
    let kilns = paths.replace("/ovens", "/kilns") + "components:";
    let project = Project::new(&OVENS.replace("components:", &kilns));
    let printed = set(
        &project,
        &[r#"rules: [{match: "*:heat", ignore: true}]"#],
        0,
    )
    .out;
    assert_has(&printed, &["== kiln, oven\nattribute heat: removed\n\n"]);
}

#[test]
fn sample_requests_state_their_common_headers_and_usual_sources_once() {
    let project = Project::new(&OVENS.replace("application/json", "application/ld+json"));
    let printed = project.text("explain oven --requests");
    assert_eq!(printed.matches("content-type").count(), 1, "{printed}");
    assert_has(
        &printed,
        &[
            "each body has content-type: application/ld+json",
            "Each attribute is read from the property of its name.",
        ],
    );
    set(
        &project,
        &["resources: {oven: {attributes: {heat: {read: never}}}}"],
        0,
    );
    assert_has(
        &project.text("explain oven --requests"),
        &["except:\n  heat  no response"],
    );
}

#[test]
fn a_new_name_for_a_path_replaces_its_entry_unless_that_has_settings() {
    let project = ovens();
    let line = "resources: {stove: {at: /ovens, lock: kitchen}}";
    assert_has(
        &set(&project, &[line], 0).out,
        &["no longer generated: acme_oven"],
    );
    let renamed = project.read("mapping.yaml");
    assert!(
        renamed.contains("stove:") && !renamed.contains("oven:"),
        "{renamed}"
    );
    let refused = set(&project, &["resources: {kiln: /ovens}"], 1);
    assert_has(&refused.err, &["manage the same API object"]);
    assert_eq!(project.read("mapping.yaml"), renamed);
}

#[test]
fn an_entry_with_the_create_of_a_drafted_one_replaces_it_only_if_both_cannot_stand() {
    let line = "resources: {stove: {create: POST /ovens, read: 'GET /ovens/{id}'}}";
    let project = ovens();
    set(&project, &[line], 0);
    assert!(project.read("mapping.yaml").contains("oven: /ovens"));

    // Inference pairs these two operations only while no entry has them.
    let line = "resources: {lease: {create: POST /leased/fields, read: 'GET /fields/{field}'}}";
    let project = Project::new(include_str!(
        "../../cases/list-beside-a-foreign-create/openapi.yaml"
    ));
    project.write(
        "mapping.yaml",
        "version: 7\nresources:\n  field: /leased/fields\n",
    );
    let printed = set(&project, &[line], 0).out;
    assert_has(&printed, &["removed `field`, which was /leased/fields"]);
}

#[test]
fn a_line_is_taken_back_with_its_reason() {
    let project = ovens();
    let own = "version: 7\nrules:\n  - {match: \"*:name\", sensitive: true}  # mine\nresources:\n  oven:\n    at: /ovens\n";
    project.write("mapping.yaml", own);
    for line in [
        FOLLOW_UP,
        "resources: {oven: {attributes: {name: {replace: true}}}}",
        r#"rules: [{match: "oven:name", sensitive: false}]"#,
        r#"ignore: ["POST /ovens/{id}/warm"]"#,
    ] {
        set(&project, &[line, "--because", "a mistake"], 0);
        assert_ne!(project.read("mapping.yaml"), own);
        let printed = set(&project, &["--remove", line], 0).out;
        assert_has(&printed, &["mapping.yaml has changed:\n"]);
        assert_eq!(project.read("mapping.yaml"), own, "{line}");
    }
}

#[test]
fn a_removal_takes_only_what_its_line_states() {
    let project = ovens();
    let entry =
        |settings: &str| format!("resources: {{oven: {{attributes: {{name: {settings}}}}}}}");
    set(&project, &[&entry("{replace: true, sensitive: true}")], 0);
    let both = project.read("mapping.yaml");
    let refused = set(&project, &["--remove", &entry("{replace: false}")], 1);
    assert_has(&refused.err, &["`mapping.yaml` does not have"]);
    assert_eq!(project.read("mapping.yaml"), both);

    let printed = set(&project, &["--remove", &entry("{replace: null}")], 0).out;
    assert_has(&printed, &["attribute name: - forces replacement\n"]);
    let rest = project.read("mapping.yaml");
    assert!(
        rest.contains("sensitive: true") && !rest.contains("replace"),
        "{rest}"
    );
}

#[test]
fn a_removal_leaves_a_shared_value_to_its_other_users() {
    let project = ovens();
    let mapping = "version: 7\nresources:\n  oven:\n    attributes:\n      name: &hidden {sensitive: true, replace: true}\n      heat: *hidden\n";
    project.write("mapping.yaml", mapping);
    for name in ["name", "heat"] {
        let line = format!("resources: {{oven: {{attributes: {{{name}: {{sensitive: true}}}}}}}}");
        let refused = set(&project, &["--remove", &line], 1);
        assert_has(&refused.err, &["cannot be removed"]);
        assert_eq!(project.read("mapping.yaml"), mapping);
    }
}
