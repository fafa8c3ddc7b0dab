//! Questions in each command, and the verdicts of `gen test` that depend on them.

use super::{Project, assert_has};
use serde_json::{Value, json};

/// An API of kilns, whose objects have these further properties.
fn kilns(properties: Value) -> Value {
    let mut all = json!({"id": {"type": "string", "readOnly": true}, "name": {"type": "string"}});
    all.as_object_mut()
        .unwrap()
        .extend(properties.as_object().unwrap().clone());
    let content = body(json!({"type": "object", "required": ["name"], "properties": all}));
    let found = json!({"200": {"description": "Done", "content": content}});
    json!({
        "openapi": "3.0.3",
        "info": {"title": "Acme", "version": "1"},
        "paths": {
            "/kilns": {"post": {"requestBody": {"content": content}, "responses": found}},
            "/kilns/{id}": {
                "parameters": [{"name": "id", "in": "path", "required": true, "schema": {"type": "string"}}],
                "get": {"responses": found},
                "delete": {"responses": {"204": {"description": "Gone"}}},
            },
        },
    })
}

fn body(schema: Value) -> Value {
    json!({"application/json": {"schema": schema}})
}

fn object_of(document: &Value) -> Value {
    document["paths"]["/kilns"]["post"]["requestBody"]["content"]["application/json"]["schema"]
        .clone()
}

fn project(document: &Value) -> Project {
    Project::new(&document.to_string())
}

fn failed_test(project: &Project) -> String {
    String::from_utf8(project.output("test", 1).stdout).expect("UTF-8")
}

#[track_caller]
fn assert_passes(document: &Value) {
    assert_has(
        &project(document).text("test"),
        &["1 passed, 0 failed, 0 skipped\n"],
    );
}

const WAIT: &str = "wait: {field: burner.phase, done: [READY]}";

/// Inference leaves the status of a part alone.
fn unawaited() -> Value {
    let phase = json!({"type": "string", "enum": ["PROVISIONING", "READY"]});
    kilns(json!({"burner": {"type": "object", "readOnly": true, "properties": {"phase": phase}}}))
}

#[test]
fn each_command_shows_a_finding() {
    let project = project(&unawaited());
    for command in [
        "init --print --format json",
        "coverage",
        "coverage --format markdown",
        "explain kiln",
        "test --verbose",
    ] {
        assert_has(&project.text(command), &["state.unawaited", WAIT, "REASON"]);
    }
    assert_has(
        &project.text("coverage --format html"),
        &["state.unawaited"],
    );
    assert_has(
        &project.text("test"),
        &[
            "1 question: state.unawaited",
            "Should apply wait for it? [state.unawaited]\n",
            "1 passed with questions",
        ],
    );
    assert_has(
        &project.text("provider --out out --sdk 1"),
        &[
            "Decide before release:\n  1. acme_kiln: ",
            "gen review kiln",
        ],
    );
    assert_eq!(
        project.json("test")["findings"]["acme_kiln"][0]["id"],
        "state.unawaited"
    );

    project.write(
        "mapping.yaml",
        "declined: {kiln: [{state.unawaited: it is usable at once}]}",
    );
    assert_has(&project.text("provider --out out --check"), &["up to date"]);
    assert_eq!(project.json("coverage")["findings"], json!([]));
}

#[test]
fn a_draft_lists_its_questions_and_leaves_them_to_the_review() {
    let project = project(&unawaited());
    // The second is the provider's, which has no credential.
    assert_has(
        &project.text("init"),
        &[
            "  1. acme_kiln: ",
            "  2. The provider sends no credential",
            "Next: gen review kiln\n",
        ],
    );
    assert!(project.read("mapping.yaml").ends_with("  kiln: /kilns\n"));
    let question = &project.json("coverage")["questions"][0];
    for line in [&question["repair"][0], &question["dismissal"]] {
        project.write("mapping.yaml", line.as_str().expect("a line"));
        assert_eq!(project.json("coverage")["questions"], json!([]), "{line}");
    }
}

#[test]
fn text_of_the_document_stays_text_in_a_question_and_a_remark() {
    let hostile = "x\u{1b}[2J\n# headline";
    let phase = json!({"type": "string", "enum": ["PROVISIONING", "READY", hostile]});
    let burner = json!({"type": "object", "readOnly": true, "properties": {"phase": phase}});
    let mut document = kilns(json!({"burner": burner}));
    document["paths"]["/kilns"]["post"]["requestBody"]["content"]["application/json"]["example"] =
        json!({hostile: 1});
    let project = project(&document);
    assert_has(&project.text("explain kiln"), &["Remarks\n  the example"]);
    for command in [
        "coverage",
        "coverage --format markdown",
        "explain kiln",
        "test --verbose",
    ] {
        let text = project.text(command);
        assert_has(&text, &["state.unawaited", "headline"]);
        assert!(
            !text.contains('\u{1b}') && !text.contains("\n# headline"),
            "{text}"
        );
    }
}

#[test]
fn a_failure_names_its_cause_in_the_document() {
    let mut document = kilns(json!({}));
    document["paths"]["/kilns"]["post"]["responses"] = json!({"201": {"description": "Done"}});
    let text = failed_test(&project(&document));
    assert_has(
        &text,
        &[
            "likely cause: `GET /kilns/{id}` needs `id`",
            "openapi.yaml:1:",
        ],
    );
    assert!(
        !text.contains("correct the resource in the mapping"),
        "{text}"
    );
}

#[test]
fn the_mock_lists_below_a_suffix() {
    let mut document = kilns(json!({}));
    let text = json!({"type": "string"});
    let page = json!({"end": text, "uri": text, "kilns": {"type": "array", "items": object_of(&document)}});
    let content = body(json!({"type": "object", "properties": page}));
    document["paths"]["/kilns"]["get"] =
        json!({"responses": {"200": {"description": "All", "content": content}}});
    let paths = document["paths"].take();
    document["paths"] =
        json!({"/Kilns.json": paths["/kilns"], "/Kilns/{id}.json": paths["/kilns/{id}"]});
    assert_passes(&document);
}

#[test]
fn the_mock_finds_an_object_by_a_key_that_the_document_leaves_open() {
    let text = kilns(json!({"sign_label": {"type": "string"}})).to_string();
    let text = text
        .replace("{id}", "{sign}")
        .replace(r#""name":"id""#, r#""name":"sign""#);
    let project = Project::new(&text);
    project.write(
        "mapping.yaml",
        "resources: {kiln: {at: /kilns, id: sign_label}}",
    );
    assert_has(&project.text("test"), &["1 passed, 0 failed"]);
}

#[test]
fn the_mock_takes_a_json_patch_as_its_standard_has_it() {
    let mut document = kilns(json!({}));
    let text = json!({"type": "string"});
    let command = json!({"type": "object", "properties": {"op": {"enum": ["Add", "Replace"]}, "path": text, "value": {"type": "object"}}});
    let content =
        json!({"application/json-patch+json": {"schema": {"type": "array", "items": command}}});
    let item = &mut document["paths"]["/kilns/{id}"];
    item["patch"] =
        json!({"requestBody": {"content": content}, "responses": item["get"]["responses"]});
    assert_passes(&document);
}

#[test]
fn the_mock_returns_the_id_under_the_name_of_the_noun() {
    let mut document = kilns(json!({}));
    let content = body(json!({"type": "object", "properties": {"KilnID": {"type": "string"}}}));
    document["paths"]["/kilns"]["post"]["responses"]["200"]["content"] = content;
    assert_passes(&document);
}

#[test]
fn a_resource_without_authentication_is_tested_without_credentials() {
    let mut document = kilns(json!({}));
    document["components"] =
        json!({"securitySchemes": {"key": {"type": "http", "scheme": "bearer"}}});
    document["security"] = json!([{"key": []}]);
    for (path, method) in [
        ("/kilns", "post"),
        ("/kilns/{id}", "get"),
        ("/kilns/{id}", "delete"),
    ] {
        document["paths"][path][method]["security"] = json!([]);
    }
    assert_has(
        &project(&document).text("test"),
        &[
            "1 passed, 0 failed, 0 skipped;",
            "1 question: credential.unset",
        ],
    );
}

#[test]
fn a_failure_that_only_the_mocks_guess_causes_is_a_skip() {
    let mut document = kilns(json!({"heat": {"type": "integer"}}));
    let list = json!({"type": "array", "items": object_of(&document)});
    let text = json!({"type": "string"});
    let page = json!({"title": text, "note": text, "legend": text, "id": text, "fired": list});
    let content = body(json!({"type": "object", "properties": page}));
    document["paths"]["/kilns"]["get"] =
        json!({"responses": {"200": {"description": "All", "content": content}}});
    assert_has(
        &project(&document).text("test"),
        &["needs a live test", "0 failed, 1 skipped"],
    );
}

#[test]
fn a_finding_fails_strict_until_it_is_repaired_or_dismissed() {
    let project = project(&unawaited());
    for command in ["model --strict", "coverage --strict"] {
        project.write("mapping.yaml", "version: 5");
        let errors = String::from_utf8(project.output(command, 1).stderr).expect("UTF-8");
        assert_has(&errors, &["G206", "state.unawaited"]);
        let repair = format!("resources: {{kiln: {{{WAIT}}}}}");
        for line in [
            &repair,
            "resources: {kiln: {wait: none}}",
            "declined: {kiln: [{state.unawaited: it is usable at once}]}",
        ] {
            project.write("mapping.yaml", &format!("version: 5\n{line}"));
            project.text(command);
        }
    }
}
