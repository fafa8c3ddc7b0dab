//! Envelopes, expressions and data sources on a resource's sheet, and the sheets of the other types.

use super::edited;
use crate::commands::{Project, assert_has};
use serde_json::Value;

pub(super) const KILNS: &str = include_str!("kilns.yaml");
pub(super) const MAPPING: &str = "\
version: 5
data_sources: {door: {call: GET /door}}
actions: {fire: 'POST /kilns/{id}/fire'}
ephemeral: {visit: POST /visits}
resources:
  kiln:
    create: {wrap: order.kiln, unwrap: kiln}
    read: {unwrap: kiln}
";

pub(super) fn project(document: &str, mapping: &str) -> Project {
    let project = Project::new(document);
    project.write("mapping.yaml", mapping);
    project
}

#[test]
fn properties_around_the_object_are_named_at_each_level() {
    for envelope in ["wrap: order.kiln", "body: {order: {kiln: '{*}'}}"] {
        let mapping = edited(MAPPING, "wrap: order.kiln", envelope);
        let sheet = project(KILNS, &mapping).text("review kiln");
        assert_has(
            &sheet,
            &[
                "> Burns gas at once.",
                "not sent: property order.urgent",
                "omitted  no attribute stores weather, outside /kiln in the response to the read",
                "  receipt:  string ",
            ],
        );
        assert!(!sheet.contains("stores receipt"), "{sheet}");
        assert_eq!(
            sheet.matches("not sent: property preheat").count(),
            1,
            "{sheet}"
        );
    }
}

#[test]
fn a_property_that_a_template_or_an_expression_adds_is_not_unsent() {
    for envelope in [
        "wrap: order.kiln, to: {jq: '.preheat = true'}",
        "body: {preheat: true, order: {kiln: '{*}'}}",
    ] {
        let mapping = edited(MAPPING, "wrap: order.kiln", envelope);
        let sheet = project(KILNS, &mapping).text("review kiln");
        assert!(!sheet.contains("not sent: property preheat"), "{sheet}");
    }
}

#[test]
fn a_sample_shows_the_part_that_changes_with_all_its_digits() {
    let mapping = edited(
        MAPPING,
        "unwrap: kiln",
        "unwrap: kiln, to: {jq: '.order.kiln.weight += 2'}",
    );
    let change = r#"{"order":{"kiln":{…,"weight":9007199254740993},…},…} gives {"order":{"kiln":{…,"weight":9007199254740995},…},…}"#;
    assert_has(&project(KILNS, &mapping).text("review kiln"), &[change]);
    let unchanged = project(KILNS, &edited(&mapping, "+= 2", "+= 0"));
    assert_has(&unchanged.text("review kiln"), &["stays as it is"]);
}

#[test]
fn a_resource_has_its_data_sources_with_the_lookups_that_they_could_have() {
    let kilns = project(KILNS, MAPPING);
    assert_has(
        &kilns.text("review kiln"),
        &[
            "data.kiln finds one object by id, or by name; the API could also find it by slug\n",
            "data.kilns lists the objects by slug",
        ],
    );
    assert_has(
        &kilns.text("review data.kiln"),
        &["== data.acme_kiln\n", "lookup   GET /kilns", "weight"],
    );
    assert_has(
        &kilns.error("review --accept data.kiln"),
        &["name its resource"],
    );
    kilns.write(
        "mapping.yaml",
        &format!("{MAPPING}    data_sources: {{one: {{by: [slug]}}}}\n"),
    );
    assert_has(
        &kilns.text("review kiln"),
        &["data.kiln finds one object by id, or by slug\n"],
    );
}

#[test]
fn a_value_that_only_a_data_source_shows_is_named() {
    let kiln = r##"{$ref: "#/components/schemas/Kiln"}"##;
    let wider = format!(
        "items: {{allOf: [{kiln}, {{type: object, properties: {{recipe: {{type: string}}}}}}]}}"
    );
    let document = edited(KILNS, &format!("items: {kiln}"), &wider);
    assert_has(
        &project(&document, MAPPING).text("review kiln"),
        &["unlike the resource, it has recipe"],
    );
}

#[test]
fn a_secret_of_the_resource_that_another_data_source_shows_is_named() {
    let mapping = edited(
        MAPPING,
        "door: {call: GET /door}",
        "ovens: {call: GET /kilns}",
    ) + "    attributes: {about: {sensitive: true}}\n";
    let sheet = project(KILNS, &mapping).text("review kiln");
    let leaks = Vec::from_iter(
        sheet
            .lines()
            .filter(|line| line.contains("shows about, which is sensitive in the resource")),
    );
    assert!(
        matches!(leaks[..], [line] if line.contains("data.ovens")),
        "{sheet}"
    );
}

#[test]
fn each_other_type_has_a_sheet() {
    let kilns = project(KILNS, MAPPING);
    assert_has(
        &kilns.text("review --full"),
        &[
            "Other types: 3 not read\n",
            "not reviewed: data.door, action.fire, ephemeral.visit",
        ],
    );
    assert_has(
        &kilns.text("review data.acme_door action.fire visit"),
        &[
            "== data.acme_door: not reviewed\nread     GET /door  a missing object is an error, or with ignore_not_found = true gives exists = false\n",
            "  combination:  string\n    > Opens the workshop.\n",
            "invoke   POST /kilns/{id}/fire  ",
            "does not wait for the work to finish; may return 202",
            "  cone:     integer\n    > Higher is hotter.\n",
            "open     POST /visits",
            "close    sends nothing",
        ],
    );
    assert!(
        !kilns
            .text("review data.door.street")
            .contains("combination")
    );
    assert_has(
        &kilns.error("review data.dor"),
        &["did you mean `data.door`?"],
    );
}

#[test]
fn the_coverage_page_has_the_state_of_each_sheet() {
    let kilns = project(KILNS, MAPPING);
    kilns.text("review --accept kiln data.door");
    kilns.write(
        "mapping.yaml",
        &format!("{MAPPING}    on_destroy: forget\n"),
    );
    let page = kilns.text("coverage --format html");
    for (address, state) in [
        ("provider", "not read"),
        ("acme_kiln", "changed"),
        ("data.acme_door", "accepted"),
    ] {
        let sheet = crate::commands::report::sheet(&page, address);
        assert_has(sheet, &[&format!("Review: {state}<")]);
    }
}

#[test]
fn the_json_of_all_sheets_keeps_other_types_apart_from_resources() {
    let printed = project(KILNS, MAPPING).text("review --all --format json");
    let all: Value = serde_json::from_str(&printed).expect("JSON");
    let count = |list: &str, kind: &str| {
        let sheets = all[list].as_array().expect("a list");
        sheets.iter().filter(|sheet| sheet["kind"] == kind).count()
    };
    assert_eq!(count("sheets", "resource"), 1);
    assert_eq!(count("sheets", "action"), 0);
    assert_eq!(count("other_types", "action"), 1);
}
