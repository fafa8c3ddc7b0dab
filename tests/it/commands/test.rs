//! `gen test`, and the test files of `gen provider`.

use super::{Project, assert_has};
use crate::commands::acceptance::FARM;

#[test]
fn steps_that_do_not_apply_are_reported_with_the_reason() {
    let text = Project::new(FARM).text("test");
    assert!(
        text.contains("ok      ok    n/a     ok      n/a    ok          ok"),
        "{text}"
    );
    assert!(
        text.contains("the resource has no update operation"),
        "{text}"
    );
    assert!(text.ends_with("2 passed, 0 failed, 0 skipped\n"), "{text}");
}

#[test]
fn each_attribute_gets_a_test_that_finds_what_the_small_configuration_misses() {
    let more = "        roof: {type: object, properties: {pitch: {type: integer}, colour: {type: string}}}\n";
    let project = Project::new(&format!("{FARM}{more}"));
    let names = |words: &str| {
        let result = project.json(words);
        let tests = result["resources"].as_object().expect("a map");
        tests.keys().cloned().collect::<Vec<_>>()
    };
    assert_eq!(
        names("test barn --attributes"),
        ["farm_barn", "farm_barn.roof"]
    );
    assert_eq!(
        names("test barn --attributes=2"),
        ["farm_barn", "farm_barn.roof.colour", "farm_barn.roof.pitch"]
    );

    project.write(
        "mapping.yaml",
        "resources: {barn: {attributes: {roof.pitch: {type: string}}}}",
    );
    project.text("test barn");
    let output = project.output("test barn --attributes=2", 1);
    assert_has(
        &String::from_utf8_lossy(&output.stdout),
        &[
            "farm_barn.roof.pitch\n  create: invalid-request",
            "2 passed, 1 failed",
        ],
    );
}

#[test]
fn tests_of_attributes_inherit_overrides() {
    let project = Project::new(&format!("{FARM}        age: {{type: integer}}\n"));
    project.write(
        "own.yaml",
        "resources: {farm_cow: {create: {barn_id: north}}}",
    );
    let result = project.json("test cow --attributes --overrides own.yaml");
    assert_eq!(
        result["resources"]["farm_cow.age"]["requests"][1],
        "POST /barns/north/cows 200"
    );
}

#[test]
fn owners_give_values_and_skip_tests() {
    let project = Project::new(FARM);
    let command = "test barn --overrides own.yaml";
    project.write(
        "own.yaml",
        "resources: {farm_barn: {update: {name: far more than twenty letters}}}",
    );
    assert!(String::from_utf8_lossy(&project.output(command, 1).stdout).contains("FAIL"));
    project.write(
        "own.yaml",
        "resources: {farm_barn: {skip: needs a licence}}",
    );
    assert!(
        project
            .text(command)
            .ends_with("SKIPPED: needs a licence\n\nexamples: 0 applied, 2 only validated, 0 wrong\n0 passed, 0 failed, 1 skipped\n")
    );
    project.write("own.yaml", "resources: {farm_barn: {skip: true}}");
    assert!(project.error(command).contains("`skip: REASON`"));
    project.write("own.yaml", "resources: {farm_shed: {skip: gone}}");
    assert!(project.error(command).contains("no resource `farm_shed`"));
    assert!(project.error("test barns").contains("did you mean `barn`?"));
}

#[test]
fn failures_are_recorded_and_survive_regeneration() {
    let project = Project::new(FARM);
    project.text("provider --out crate --sdk 0.1");
    project.write(
        "crate/tests/overrides.yaml",
        "resources: {farm_cow: {create: {name: null}}}",
    );
    project.text("test --lock crate --record");
    project.text("provider --out crate --sdk 0.1");
    assert!(
        project
            .read("crate/tests/known_failures.yaml")
            .ends_with("farm_cow: \"create: invalid-configuration\"\n")
    );
    project.output("test cow --lock crate", 1);
}

#[test]
fn replaying_a_model_keeps_the_document() {
    let project = Project::new(FARM);
    project.text("provider --out first --sdk 0.1");
    let document = project.read("first/tests/openapi.json");
    for out in ["first", "second"] {
        let mut replay = std::process::Command::new(tests::build::program("gen"));
        replay.args([
            "provider",
            "--model",
            "first/model.yaml",
            "--sdk",
            "0.1",
            "--out",
            out,
        ]);
        assert!(
            replay
                .current_dir(project.0.path())
                .output()
                .expect("gen runs")
                .status
                .success()
        );
        assert_eq!(project.read(&format!("{out}/tests/openapi.json")), document);
    }
}

#[test]
fn the_test_library_is_found_where_the_runtime_is() {
    let project = Project::new(FARM);
    for (listed, expected) in [
        ("tfsdk-rest = '0.3'", "tfsdk-acceptance = \"0.3\""),
        (
            "tfsdk-rest.path = 'sdk/tfsdk-rest'",
            "tfsdk-acceptance = { path = \"../sdk/tfsdk-acceptance\" }",
        ),
    ] {
        project.write("Cargo.toml", &format!("[workspace.dependencies]\n{listed}"));
        project.text("provider --out crate --sdk workspace");
        assert!(
            project.read("crate/Cargo.toml").contains(expected),
            "{listed}"
        );
    }
    project.write("mapping.yaml", "generate: {tests: none}");
    project.text("provider --out crate --sdk workspace");
    assert!(!project.read("crate/Cargo.toml").contains("acceptance"));
    assert!(!project.0.path().join("crate/tests/openapi.json").exists());
}

#[test]
fn defects_found_in_real_documents_stay_fixed() {
    for case in [
        "computed-inside-create-only",
        "unreturned-inside-create-only",
        "constant-only-in-create",
        "default-only-in-responses",
        "envelope-named-like-a-property",
        "parent-is-not-the-id",
        "upload-is-not-the-id",
        "patch-requires-the-form",
        "create-takes-a-batch",
        "import-by-an-object",
        "item-above-an-item",
        "one-parameter-name-two-meanings",
        "required-in-an-optional-wrapper",
        "required-by-one-variant",
        "required-inside-an-update-only-list",
    ] {
        let path = format!("{}/cases/{case}/openapi.yaml", env!("CARGO_MANIFEST_DIR"));
        let text = Project::new(&std::fs::read_to_string(path).unwrap()).text("test");
        let counts = text.lines().last().and_then(|line| line.split(';').next());
        assert_eq!(
            counts,
            Some("1 passed, 0 failed, 0 skipped"),
            "{case}: {text}"
        );
    }
}

#[test]
fn a_corrected_schema_needs_a_live_test_and_a_converted_type_does_not() {
    let project = Project::new(&format!("{FARM}        rights: {{type: string}}\n"));
    let barn = |entry: &str| {
        project.write(
            "mapping.yaml",
            &format!("resources: {{barn: {{attributes: {{{entry}}}}}}}"),
        );
    };
    barn("rights: {type: map(set(string)), required: true}");
    assert_has(
        &project.text("test barn"),
        &["needs a live test", "1 skipped"],
    );
    barn("rights: {type: integer, required: true}");
    project.output("test barn", 1);
}

#[test]
fn only_a_failure_that_a_statement_about_the_server_explains_needs_a_live_test() {
    let project = Project::new(&format!("{FARM}        from: {{type: string}}\n"));
    project.write(
        "own.yaml",
        "resources: {farm_barn: {create: {name: null, from: a}}}",
    );
    let command = "test barn --overrides own.yaml";
    project.write(
        "mapping.yaml",
        "resources: {barn: {attributes: {name: {optional: true}}}}",
    );
    assert_has(
        &project.text(command),
        &[
            "needs a live test",
            "`optional`",
            "0 passed, 0 failed, 1 skipped",
        ],
    );
    project.output(&format!("{command} --strict"), 1);

    // Neither the name of an attribute nor a statement about other steps explains a failed update.
    project.write(
        "mapping.yaml",
        "resources: {barn: {gone: [403], attributes: {from: {replace: true}}}}",
    );
    project.write("own.yaml", "resources: {farm_barn: {update: {from: b}}}");
    project.output(command, 1);
}

#[test]
fn overrides_have_the_encodings_and_limits_of_a_mapping() {
    let project = Project::new(include_str!("club.yaml"));
    let text = "\u{feff}resources:\r\n  club_team:\r\n    create: {name: wide}\r\n";
    let bytes = Vec::from_iter(text.encode_utf16().flat_map(u16::to_be_bytes));
    std::fs::write(project.0.path().join("own.yaml"), bytes).unwrap();
    assert_has(
        &project.text("test team --overrides own.yaml"),
        &["1 passed"],
    );
    project.write("own.yaml", &format!("resources: {}", "[".repeat(100_000)));
    let error = project.error("test --overrides own.yaml");
    assert_has(&error, &["`own.yaml`, line 1", "too deep"]);
}

#[test]
fn steps_that_are_untested_for_one_reason_share_a_line() {
    let document = crate::generation::inference::conventions::document(
        "post /beds name Bed=id,name
        get /beds/{id} - Bed=id,name
        delete /beds/{id} - -",
    );
    assert_has(
        &Project::new(&document.to_string()).text("test"),
        &["`update`, `drift` in 1 test: the resource has no update operation"],
    );
}
