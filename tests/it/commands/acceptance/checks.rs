//! The removal of an argument and the data sources are checked, and each check can fail.

use super::{FARM, LIMIT};
use crate::commands::Project;
use crate::generation::golden::{model_of, model_with};
use generator::model::{Body, Clear, Provider};
use generator::{declared, openapi, view};
use openapi_mock::Document;
use serde_json::json;
use tfsdk_acceptance::{Check, Report, Target, Test, Verdict};

const OPTIONAL: &str = "        motto: {type: string}\n";

fn barn(defect: impl FnOnce(&mut Provider)) -> Report {
    let text = FARM.replace("put:", "patch:") + OPTIONAL;
    let document = Document::new(serde_yaml::from_str(&text).expect("YAML")).expect("a document");
    let mut model = model_of(text, None, "farm");
    let cases = view::cases(&model);
    let checks = view::checks(&model, &cases);
    defect(&mut model);
    let target = Target::Declaration(declared::provider(&model));
    Test::new(&cases, &checks, "farm_barn", LIMIT).on_mock(&document, target)
}

#[test]
fn a_sound_provider_passes_both() {
    let passed = [Check::DataSource, Check::Remove].map(|check| (check, Verdict::Passed));
    assert_eq!(barn(|_| {}).checks, passed.into());
}

#[test]
fn a_removal_that_is_not_sent_fails() {
    let report = barn(|model| {
        let barn = model.resources.get_mut("farm_barn").expect("a barn");
        barn.attributes.get_mut("motto").expect("a motto").clear = Clear::Omit;
        barn.operations.update.as_mut().expect("an update").body = Body::Full;
    });
    assert_eq!(
        report.failure().map(|(step, _)| step).as_deref(),
        Some("remove")
    );
}

#[test]
fn a_data_source_that_returns_other_values_fails() {
    let report = barn(|model| {
        let source = model.data_sources.get_mut("farm_barn").expect("a barn");
        source.attributes.get_mut("name").expect("a name").wire = "motto".to_owned();
    });
    assert_eq!(
        report.remarks(),
        ["data_source: unexpected-plan: data source `farm_barn` returns another value for `name`"]
    );
}

#[test]
fn one_file_overrides_cases_and_checks() {
    let project = Project::new(&format!("{FARM}{OPTIONAL}"));
    let command = "test barn --overrides own.yaml";
    project.write(
        "own.yaml",
        "resources: {farm_barn: {create: {name: '{unique}'}, remove: {motto: Moo}, \
         not_applicable: {data_source: slow index, rename: fixed}}}",
    );
    let steps = &project.json(command)["resources"]["farm_barn"]["steps"];
    assert_eq!(steps["remove"], "passed");
    assert_eq!(
        steps["data_source"],
        json!({"not_applicable": "slow index"})
    );
}

#[test]
fn arguments_that_are_never_read_back_are_flagged() {
    let project = Project::new(&format!(
        "{FARM}        hint: {{type: string, writeOnly: true}}\n"
    ));
    assert_eq!(
        project.json("test barn")["never_read"],
        json!({"farm_barn": ["hint"]})
    );
    assert!(project.text("test barn").contains("\n  farm_barn: hint\n"));
}

#[test]
fn blocks_and_derived_attributes_are_tested_as_terraform_sees_them() {
    let roof = "        roof: {type: object, required: [colour], properties: {colour: {type: string}, \
                vent: {type: object, properties: {size: {type: integer}}}}}\n";
    let project = Project::new(&format!("{FARM}{roof}"));
    project.write(
        "mapping.yaml",
        "resources: {barn: {derived: {label: 'barn-{id}'}, \
         attributes: {roof: {block: list}, roof.vent: {block: set}}}}",
    );
    let result = project.json("test barn --attributes=3");
    for name in [
        "farm_barn",
        "farm_barn.roof.colour",
        "farm_barn.roof.vent.size",
    ] {
        let steps = &result["resources"][name]["steps"];
        for step in ["update", "import", "drift", "data_source", "destroy"] {
            assert_eq!(steps[step], "passed", "{name}: {step}");
        }
    }
    assert_eq!(
        result["resources"]["farm_barn"]["steps"]["remove"],
        "passed"
    );
    project.text("provider --out crate --sdk 0.1");
    let checks: serde_json::Value =
        serde_yaml::from_str(&project.read("crate/tests/checks.yaml")).expect("YAML");
    assert!(checks["resources"]["farm_barn"]["remove"]["roof"][0].is_object());
}

#[test]
fn an_update_that_erases_a_value_of_others_fails() {
    let theme = ("theme", "Read-only users can set it too.");
    assert_eq!(failed_step_without(theme, Body::ByMethod), None);
    assert_eq!(
        failed_step_without(theme, Body::Changed).as_deref(),
        Some("others")
    );
}

#[test]
fn what_the_server_sets_is_no_value_of_others() {
    for property in [
        ("creation_timestamp", ""),
        ("expiry", "Set when a deletion is requested. Read-only."),
        ("region", "Output only. Where it runs."),
    ] {
        let step = failed_step_without(property, Body::Changed);
        assert_eq!(step, None, "{property:?}");
    }
}

/// For a `PUT` with `body`, of a resource that ignores `property`.
fn failed_step_without((property, description): (&str, &str), body: Body) -> Option<String> {
    let schema = json!({"type": "string", "description": description});
    let json = crate::runtime::convergence::api::document("put", json!({property: schema}));
    let mapping = json!({"resources": {"widget": {"attributes": {property: {"ignore": true}}}}});
    let mut bundle = json!({});
    let mut model = model_with(
        json.to_string(),
        Some(mapping.to_string()),
        "acme",
        |api, _| bundle = openapi::bundle(api),
    );
    let document = Document::new(bundle).expect("a document");
    let cases = view::cases(&model);
    let checks = view::checks(&model, &cases);
    let widget = model.resources.get_mut("acme_widget").expect("a widget");
    widget.operations.update.as_mut().expect("an update").body = body;
    let target = Target::Declaration(declared::provider(&model));
    let report = Test::new(&cases, &checks, "acme_widget", LIMIT).on_mock(&document, target);
    report.failure().map(|(step, _)| step)
}
