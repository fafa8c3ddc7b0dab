//! The mock fails only a wrong provider: the origin of an invalid value decides, in `gen test` and in the crate.

use super::{Project, assert_has};
use crate::generation::inference::conventions::document;
use openapi_mock::Document;
use serde_json::{Value, json};
use std::time::Duration;
use tfsdk_acceptance::{Cases, Checks, Report, Target, Test};

fn body(schema: &Value) -> Value {
    json!({"description": "Done", "content": {"application/json": {"schema": schema}}})
}

/// Keys below projects. The create requires `name` and `properties`.
fn keys(project: Value, properties: Value) -> Value {
    let mut key = json!({"type": "object", "properties": properties});
    key["properties"]["name"] = json!({"type": "string"});
    key["required"] = Value::from_iter(key["properties"].as_object().unwrap().keys().cloned());
    key["properties"]["id"] = json!({"type": "string", "readOnly": true});
    let parameter =
        |name, schema| json!({"name": name, "in": "path", "required": true, "schema": schema});
    let (project, id) = (
        parameter("project", project),
        parameter("id", json!({"type": "string"})),
    );
    let write = json!({"requestBody": body(&key), "responses": {"200": body(&key)}});
    json!({
        "openapi": "3.0.3",
        "info": {"title": "Acme", "version": "1"},
        "paths": {
            "/projects/{project}/keys": {"parameters": [project], "post": write},
            "/projects/{project}/keys/{id}": {
                "parameters": [project, id],
                "get": {"responses": {"200": body(&key)}},
                "put": write,
                "delete": {"responses": {"204": {"description": "Done"}}},
            },
        },
    })
}

fn plain_keys(properties: Value) -> Value {
    keys(json!({"type": "string"}), properties)
}

fn schema<'a>(document: &'a mut Value, method: &str, at: &str) -> &'a mut Value {
    let operation = &mut document["paths"]["/projects/{project}/keys/{id}"][method];
    let pointer = format!("{at}/content/application~1json/schema");
    operation.pointer_mut(&pointer).expect("a schema")
}

fn failed(project: &Project, command: &str) -> String {
    String::from_utf8(project.output(command, 1).stdout).expect("UTF-8")
}

/// The result of the files that `gen provider` writes for `cargo test`.
fn in_crate(project: &Project, name: &str) -> Report {
    project.text("provider --out crate --sdk 0.1");
    let read = |file| project.read(&format!("crate/tests/{file}"));
    let document = Document::new(serde_json::from_str(&read("openapi.json")).unwrap()).unwrap();
    let cases: Cases = serde_yaml::from_str(&read("cases.yaml")).unwrap();
    let checks: Checks = serde_yaml::from_str(&read("checks.yaml")).unwrap();
    let model = serde_json::from_value(project.json("model")).expect("a model");
    let target = Target::Declaration(generator::declared::provider(&model));
    let test = Test::new(&cases, &checks, name, Duration::from_secs(60));
    test.generated_except(&Value::Null)
        .on_mock(&document, target)
}

#[test]
fn ids_obey_every_operation_and_null_removes_an_entry() {
    assert_has(
        &Project::new(include_str!("origins/depot.yaml")).text("test"),
        &[
            "\nA pass does not prove that the real API behaves as its document says. Next: gen test --live",
            "3 passed, 0 failed, 0 skipped",
        ],
    );
}

#[test]
fn a_generated_value_is_replaced_and_the_owners_is_not() {
    for limit in [
        json!({"type": "string", "minLength": 20}),
        json!({"type": "string", "pattern": "^p-[0-9]{3}$"}),
        json!({"type": "integer", "not": {"enum": [1, 2]}}),
    ] {
        let project = Project::new(&keys(limit.clone(), json!({})).to_string());
        assert_has(&project.text("test"), &["1 passed, 0 failed, 0 skipped"]);
        let report = in_crate(&project, "acme_key");
        assert_eq!((report.failure(), &report.outcome.skipped), (None, &None));

        let own = if limit["type"] == "string" {
            "short"
        } else {
            "1"
        };
        project.write(
            "own.yaml",
            &format!("resources: {{acme_key: {{create: {{project: {own}}}}}}}"),
        );
        assert_has(
            &failed(&project, "test --overrides own.yaml"),
            &["1 failed"],
        );
    }
}

#[test]
fn a_limit_that_no_sample_meets_is_a_skip() {
    let size = json!({"type": "integer", "not": {"maximum": 5000}});
    let project = Project::new(&plain_keys(json!({"size": size})).to_string());
    assert_has(
        &project.text("test"),
        &["the test has no valid value", "0 failed, 1 skipped"],
    );
    assert!(in_crate(&project, "acme_key").outcome.skipped.is_some());
}

#[test]
fn a_string_that_responses_have_as_a_number_is_one() {
    let mut document = plain_keys(json!({"size": {"type": "string"}}));
    schema(&mut document, "get", "/responses/200")["properties"]["size"] =
        json!({"type": "integer"});
    let project = Project::new(&document.to_string());
    project.write("mapping.yaml", "version: 4");
    assert_has(&project.text("test"), &["1 passed, 0 failed, 0 skipped"]);
}

#[test]
fn a_value_of_the_mock_is_excused_only_under_its_own_name() {
    let mut document = plain_keys(json!({}));
    let text = json!({"type": "string", "readOnly": true});
    let read = schema(&mut document, "get", "/responses/200");
    (read["properties"]["revision"], read["properties"]["author"]) = (text.clone(), text);
    let revision = json!({"type": "string", "pattern": "^r[0-9]+$"});
    document["paths"]["/projects/{project}/keys/{id}"]["delete"]["parameters"] =
        json!([{"name": "revision", "in": "query", "schema": revision}]);
    let project = Project::new(&document.to_string());
    let delete_with = |attribute: &str| {
        let call = "DELETE /projects/{project}/keys/{id}";
        let delete = json!({"call": call, "query": {"revision": format!("{{{attribute}}}")}});
        let key = json!({"at": "/projects/{project}/keys", "delete": delete});
        project.write(
            "mapping.yaml",
            &json!({"resources": {"key": key}}).to_string(),
        );
    };

    delete_with("revision");
    let report = project.json("test")["resources"]["acme_key"].take();
    assert_has(
        &report["skipped"].to_string(),
        &["the mock has made up", "destroy fails"],
    );
    assert_eq!(report["steps"]["update"], "passed");

    delete_with("author");
    assert_has(&failed(&project, "test"), &["destroy: invalid-request"]);
}

#[test]
fn a_corrected_schema_excuses_only_its_own_property() {
    let text = json!({"type": "string"});
    let project = Project::new(&plain_keys(json!({"rights": text, "note": text})).to_string());
    let correct = |more: &str| {
        let attributes = format!("rights: {{type: map(set(string))}}, {more}");
        project.write(
            "mapping.yaml",
            &format!("resources: {{key: {{attributes: {{{attributes}}}}}}}"),
        );
    };
    correct("");
    assert_has(
        &project.text("test"),
        &["`attributes.rights`", "0 failed, 1 skipped"],
    );

    correct("note: {type: integer}");
    assert_has(&failed(&project, "test"), &["body/note: want string"]);

    correct("");
    assert!(in_crate(&project, "acme_key").outcome.skipped.is_some());
}

#[test]
fn each_kind_at_one_path_has_its_own_schema() {
    for separator in ["?kind=", "#"] {
        let (mut paths, mut resources) = (json!({}), json!({}));
        for (kind, property) in [("ant", "legs"), ("bee", "wings")] {
            let text = json!({"type": "string"});
            let schema = json!({
                "type": "object",
                "additionalProperties": false,
                "required": ["name", property],
                "properties": {"name": text, property: text},
            });
            let (apply, item) = (
                format!("/apply{separator}{kind}"),
                format!("/{kind}s/{{name}}"),
            );
            let done = json!({"200": {"description": "Done"}});
            paths[&apply] = json!({"post": {"requestBody": body(&schema), "responses": done}});
            paths[&item] = json!({
                "parameters": [{"name": "name", "in": "path", "required": true, "schema": text}],
                "get": {"responses": {"200": body(&schema)}},
                "delete": {"responses": done},
            });
            resources[kind] = json!({
                "create": format!("POST {apply}"),
                "read": format!("GET {item}"),
                "delete": format!("DELETE {item}"),
            });
        }
        let info = json!({"title": "Acme", "version": "1"});
        let project =
            Project::new(&json!({"openapi": "3.0.3", "info": info, "paths": paths}).to_string());
        project.write("mapping.yaml", &json!({"resources": resources}).to_string());
        assert_has(&project.text("test"), &["2 passed, 0 failed, 0 skipped"]);
    }
}

#[test]
fn the_mock_finds_an_item_below_the_name_of_its_key() {
    let document = document(
        "post /bed/new Bed=id,name,soil Bed=id,name,soil Create a bed
        get /bed/by-id/{id} - Bed=id,name,soil Get a bed
        put /bed/by-id/{id} Bed=id,name,soil Bed=id,name,soil Update a bed
        delete /bed/by-id/{id} - - Delete a bed",
    );
    let text = Project::new(&document.to_string()).text("test");
    assert_has(&text, &["1 passed, 0 failed, 0 skipped"]);
}

#[test]
fn the_example_of_an_anonymous_data_source_gets_no_credentials() {
    let mut document = document(
        "post /beds name Bed=id,name
        get /beds/{id} - Bed=id,name
        delete /beds/{id} - -
        get /zones/{id} - Zone=id,name",
    );
    document["components"]["securitySchemes"] =
        json!({"key": {"type": "http", "scheme": "bearer"}});
    document["security"] = json!([{"key": []}]);
    document["paths"]["/zones/{id}"]["get"]["security"] = json!([]);
    let project = Project::new(&document.to_string());
    project.write("mapping.yaml", "data_sources: {zone: 'GET /zones/{id}'}");
    let examples = project.json("test")["examples"].to_string();
    assert!(
        examples.contains("zone") && !examples.contains("failed"),
        "{examples}"
    );
}

#[test]
fn an_argument_of_two_types_gets_the_valid_one_and_a_wrong_type_fails() {
    let document = include_str!("../../cases/reference-of-another-type/openapi.yaml");
    let project = Project::new(document);
    project.write("mapping.yaml", "version: 4");
    assert_has(&project.text("test"), &["1 passed, 0 failed, 0 skipped"]);

    // Only the step `remove` sets this argument.
    let project = Project::new(&document.replace("type: integer", "type: string"));
    project.write(
        "mapping.yaml",
        "resources: {widget: {attributes: {parent: {type: integer}}}}",
    );
    assert_has(&failed(&project, "test"), &["remove: invalid-request"]);
}
