//! An operation that the mapping names gets its inputs, keys and replacements like an inferred one.

use super::set::OVENS;
use super::{Project, assert_has};
use serde_json::{Value, json};

const CALLSIGN: &str = "apply/mapping/data-source-sends-its-required-body";

/// The document and the mapping of a scenario.
fn scenario(path: &str) -> Project {
    let read = |file| {
        std::fs::read_to_string(format!(
            "{}/scenarios/{path}/{file}",
            env!("CARGO_MANIFEST_DIR")
        ))
    };
    let project = Project::new(&read("openapi.yaml").expect("a document"));
    project.write(
        "mapping.yaml",
        &read("mapping.yaml").unwrap_or_else(|_| "version: 7".to_owned()),
    );
    project
}

fn model(path: &str) -> Value {
    scenario(path).json("model --name acme")
}

#[test]
fn a_part_of_the_import_id_replaces_although_the_update_sends_it() {
    let model = model("apply/mapping/changed-part-of-the-import-id-replaces");
    assert_eq!(
        model["resources"]["acme_option"]["attributes"]["component"]["replaces"],
        true
    );
}

#[test]
fn a_data_source_sends_its_required_body_or_says_what_is_missing() {
    let source = &model(CALLSIGN)["data_sources"]["acme_callsign"];
    let arguments = Vec::from_iter(source["arguments"].as_object().expect("a map").keys());
    assert_eq!(arguments, ["role", "site"]);
    assert_eq!(
        source["read"]["body"]["fixed"],
        r#"{"role":"{role}","site":"{site}"}"#
    );

    let project = scenario(CALLSIGN);
    let nested = "site: {type: object, properties: {city: {type: string}}}";
    project.write(
        "openapi.yaml",
        &project
            .read("openapi.yaml")
            .replace("site: {type: string}", nested),
    );
    assert_has(
        &project.error("model"),
        &["requires `site`", "add `body: {"],
    );
}

#[test]
fn the_path_of_a_list_takes_the_argument_of_that_name() {
    let model = model("apply/mapping/mapped-list-is-filled-from-the-argument-of-that-name");
    let glove = &model["resources"]["acme_glove"];
    assert_eq!(
        glove["operations"]["read"]["path_parameters"],
        json!({"shelf": "shelf"})
    );
    assert_eq!(glove["import"], json!(["shelf", "id"]));
}

#[test]
fn a_removed_setting_gets_the_default_of_the_response() {
    let model = model("apply/writes/settings-return-to-the-documented-default");
    let reset = &model["resources"]["acme_settings"]["attributes"]["idle_minutes"]["reset"];
    assert_has(&reset.to_string(), &["30"]);
}

#[test]
fn an_error_or_a_warning_has_the_line_that_mends_it() {
    let lone_post = scenario("apply/inference/lone-post-leads-to-a-data-source");
    assert_has(
        &lone_post.error("model"),
        &["`data_sources: {callsign: POST /get_callsign}`"],
    );
    let shared_delete = scenario("apply/inference/missing-delete-names-the-unused-one");
    let warning = shared_delete.output("model", 0).stderr;
    assert_has(
        &String::from_utf8_lossy(&warning),
        &[r#"delete: "DELETE /v1/shelves/{shelfName}""#],
    );
}

#[test]
fn the_key_error_finds_a_failure_only_in_a_documented_property() {
    let with_error = |error: &str| {
        let example = "{schema: *oven, example: {name: denied, heat: 0}}";
        let project = Project::new(&OVENS.replace("{schema: *oven}", example));
        project.write(
            "mapping.yaml",
            &format!("resources: {{oven: {{create: {{error: {error}}}}}}}"),
        );
        project
    };
    for (error, result) in [
        ("name", r#""denied""#),
        ("heat", "false"),
        ("{field: name, values: [denied], message: heat}", r#""0""#),
        ("{field: name, values: [failed]}", "false"),
        ("{field: name, except: [ok, done]}", r#""denied""#),
        ("{field: name, except: [denied]}", "false"),
        ("{field: id, except: [ok]}", "false"),
        (
            "{field: 'a b.*.0', except: [ok]}, undocumented: true",
            "false",
        ),
    ] {
        assert_has(
            &with_error(error).text("review oven"),
            &[&format!("gives {result}")],
        );
    }
    assert_has(&with_error("nmae").error("model"), &["no such property"]);
    assert_has(&with_error("{except: [ok]}").error("model"), &["`field`"]);
}

#[test]
fn an_action_and_an_ephemeral_resource_show_and_check_their_error() {
    let project = scenario("apply/mapping/error-inside-a-success-of-other-types");
    let sheets = project.text("review action.flush ephemeral.pass");
    assert_has(&sheets, &["invoke.error", "open.error", "close.error"]);
    let misspelled = "actions: {flush: {call: POST /flush, error: outcmoe}}";
    project.write("mapping.yaml", misspelled);
    assert_has(&project.error("model"), &["no such property"]);
}

#[test]
fn a_named_read_without_a_schema_returns_what_the_create_returns() {
    let undescribed = "get: {responses: {\"200\": {description: Done}}}";
    let document = OVENS
        .replace("get: {responses: {\"200\": *found}}", undescribed)
        .replace(
            "{schema: *oven}",
            "{schema: {allOf: [*oven, {properties: {soot: {type: integer}}}]}}",
        );
    let project = Project::new(&document);
    let soot = |entry: &str| {
        project.write(
            "mapping.yaml",
            &format!("version: 7\nresources: {{oven: {entry}}}"),
        );
        project.decided()["resources"]["acme_oven"]["attributes"]["soot"].clone()
    };
    let inferred = soot("/ovens");
    assert!(inferred.is_object());
    assert_eq!(soot(r#"{read: "GET /ovens/{id}"}"#), inferred);
}

#[test]
fn a_constant_that_only_the_create_accepts_is_valid() {
    let entry = "{attributes: {heat: {const: 3}}}";
    let without_heat = "put: {requestBody: {content: {application/json: {schema: {type: object, properties: {name: {type: string}}}}}},";
    let project = Project::new(&OVENS.replace("put: {requestBody: *body,", without_heat));
    project.write("mapping.yaml", &format!("resources: {{oven: {entry}}}"));
    let model = project.json("model");
    assert_eq!(
        model["resources"]["acme_oven"]["attributes"]["heat"]["replaces"],
        true
    );
}
