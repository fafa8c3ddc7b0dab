//! What a sheet quotes about values that users do not set, and the alarms that it does not raise.

use super::edited;
use crate::commands::set::OVENS;
use crate::commands::{Project, assert_has};

const HEAT: &str = "        heat: {type: integer}\n";

fn scenario(path: &str) -> Project {
    let file = format!(
        "{}/scenarios/{path}/openapi.yaml",
        env!("CARGO_MANIFEST_DIR")
    );
    Project::new(&std::fs::read_to_string(file).expect("a document"))
}

#[test]
fn the_document_is_quoted_about_a_version_that_the_provider_sends() {
    let sheet = scenario("apply/writes/next-version-is-sent-or-shown").text("review recipe");
    assert_has(&sheet, &["Add 1 to the stored number"]);
}

#[test]
fn a_list_that_a_data_source_calls_is_not_unused() {
    let sheet = scenario("apply/inference/sheet-knows-a-list-of-ids-is-used").text("review grid");
    assert!(!sheet.contains("unused"), "{sheet}");
}

#[test]
fn a_response_example_is_shown_only_where_it_differs_from_the_request() {
    let document = edited(
        OVENS,
        r#"Oven"}}}}"#,
        r#"Oven"}, example: {name: Big, heat: 3}}}}"#,
    );
    let document = edited(
        &document,
        "{schema: *oven}",
        "{schema: *oven, example: {name: big, heat: 3}}",
    );
    let sheet = Project::new(&document).text("review oven");
    assert_has(&sheet, &[r#""Big" in the request, "big" in the response"#]);
    assert!(!sheet.contains("3 in the request"), "{sheet}");
}

#[test]
fn a_response_that_many_operations_share_is_only_in_a_full_sheet() {
    const TEXT: &str = "The request names something that this account does not have.";
    const MISSING: &str = "'404': {$ref: '#/components/responses/Missing'}";
    let sheets = |others: usize| {
        let path = |number| format!("  /other{number}: {{get: {{responses: {{{MISSING}}}}}}}\n");
        let paths: String = (0..others).map(path).collect();
        let components =
            format!("{paths}components:\n  responses: {{Missing: {{description: {TEXT}}}}}\n");
        let document = edited(OVENS, "components:\n", &components);
        let deleted = format!("delete: {{responses: {{{MISSING}, ");
        let project = Project::new(&edited(&document, "delete: {responses: {", &deleted));
        ["review oven", "review oven --full"].map(|words| project.text(words).contains(TEXT))
    };
    assert_eq!(sheets(1), [true, true]);
    assert_eq!(sheets(20), [false, true]);
}

#[test]
fn a_type_is_called_no_resource_only_if_its_create_is_known_to_return_nothing() {
    const VERDICT: &str = "it is probably no resource";
    let sheet = |status: &str| {
        let created = format!(
            r#""{status}": {{description: Done}}}}
      x-found: {{"201": &found"#
        );
        let project = Project::new(&edited(OVENS, r#""201": &found"#, &created));
        project.write("mapping.yaml", "version: 7\nresources: {oven: /ovens}\n");
        project.text("review oven")
    };
    assert_has(&sheet("204"), &[VERDICT, "To drop it: `ignore: [oven]`"]);
    assert!(!sheet("201").contains(VERDICT));
}

#[test]
fn a_flag_that_users_set_is_no_status_to_wait_for() {
    const RISK: &str = "apply does not wait for";
    let risks = |property: &str| {
        let document = edited(OVENS, HEAT, &format!("{HEAT}        {property}\n"));
        Project::new(&document).text("review")
    };
    assert!(!risks("active: {type: boolean}").contains(RISK));
    assert_has(&risks("status: {type: string, readOnly: true}"), &[RISK]);
}

#[test]
fn an_action_that_takes_no_argument_is_no_possible_update() {
    const RISK: &str = "may allow an update";
    let without_update = edited(OVENS, "    put:", "    x-put:");
    let risks = |document: &str| {
        let project = Project::new(document);
        project.write(
            "mapping.yaml",
            "resources: {oven: {attributes: {heat: {replace: true}}}}",
        );
        project.text("review")
    };
    assert_has(&risks(&without_update), &[RISK]);
    let rotation = edited(&without_update, "/warm:", "/rotate-secret:");
    let rotation = edited(&rotation, "properties: {heat:", "properties: {reason:");
    assert!(!risks(&rotation).contains(RISK));
}

#[test]
fn a_list_with_a_key_is_offered_as_a_map_unless_it_seems_ordered() {
    let list = |name: &str, member: &str| {
        format!(
            "        {name}: {{type: array, items: {{type: object, properties: {{{member}: {{type: string}}}}}}}}\n"
        )
    };
    let lists = list("racks", "name") + &list("steps", "name") + &list("trays", "colour");
    let project = Project::new(&edited(OVENS, HEAT, &format!("{HEAT}{lists}")));
    let sheet = project.text("review oven");
    assert_has(&sheet, &["{racks: {type: map, order: {key: name}}}"]);
    assert_eq!(sheet.matches("type: map").count(), 1, "{sheet}");
}
