//! `gen explain`

use super::{GARDEN, Project, assert_has, elements};
use crate::generation::cases;

#[test]
fn an_attribute_leads_to_its_lines_in_document_and_mapping() {
    let project = Project::new(GARDEN);
    project.write(
        "mapping.yaml",
        "version: 1\nrules:\n  - {match: \"*:**.sand_*\", sensitive: true}\nresources:\n  bed:\n    attributes:\n      soil.sand_share: {rename: sand}\n",
    );
    let text = project.text("explain garden_bed.soil.sand");
    assert_has(
        &text,
        &[
            "openapi.yaml:55:13 (create request",
            "mapping.yaml:3:",
            "mapping.yaml:7:7",
            "{soil.sand_share: {required: true}}",
        ],
    );
    assert_eq!(text, project.text("explain bed.soil.sandShare"));
}

#[test]
fn a_resource_leads_to_its_operations() {
    let project = Project::new(GARDEN);
    assert_has(
        &project.text("explain bed"),
        &[
            "high confidence",
            "openapi.yaml:15:5 (update: PATCH /v1/beds/{bedId})",
        ],
    );
    assert_has(
        &project.text("explain data.bed.name"),
        &["data.garden_bed.name: string, computed"],
    );
}

#[test]
fn every_offered_line_is_valid_and_changes_the_provider() {
    let (plain, changed) = (Project::new(GARDEN), Project::new(GARDEN));
    let before = plain.decided();
    let mut tried = std::collections::BTreeSet::new();
    for subject in [
        "bed",
        "bed.id",
        "bed.name",
        "bed.gate_pin",
        "bed.password",
        "bed.status",
        "bed.soil.sand_share",
    ] {
        let explanation = plain.json(&format!("explain {subject}"));
        for line in elements(&explanation["decisions"])
            .iter()
            .flat_map(|one| elements(&one["change"]))
        {
            let line = line.as_str().expect("a text").replace("NAME", "other");
            if !line.contains(char::is_uppercase) && tried.insert(line.clone()) {
                changed.write(
                    "mapping.yaml",
                    &format!("version: 2\nresources:\n  bed:\n    {line}\n"),
                );
                assert!(changed.decided() != before, "`{line}` changes nothing");
            }
        }
    }
    assert!(tried.len() > 25, "{tried:?}");
}

#[test]
fn a_misspelt_name_gets_the_nearest() {
    let project = Project::new(GARDEN);
    assert_has(&project.error("explain bad.name"), &["did you mean `bed`?"]);
    assert_has(
        &project.error("explain bed.soil.sand"),
        &["`garden_bed.soil` has no", "`sand_share`?"],
    );
}

#[test]
fn the_offered_entry_works_for_every_kind_of_type() {
    let subjects = [
        ("a-resource-for-each-form", "plant_tree.height"),
        ("actions-and-sessions", "data.drink.id"),
        ("actions-and-sessions", "ephemeral.session.id"),
        ("names-that-terraform-keeps", "data.beds.for_each"),
        ("one-and-many", "data.addresses.id"),
    ];
    for (case, subject) in subjects {
        let read = |file| std::fs::read_to_string(cases::folder(case).join(file));
        let project = Project::new(&read("openapi.yaml").expect("a document"));
        let yaml = |text: &str| serde_yaml::from_str::<serde_json::Value>(text).expect("YAML");
        let mut mapping = yaml(read("mapping.yaml").as_deref().unwrap_or("{}"));
        mapping["version"] = 7.into();
        project.write("mapping.yaml", &mapping.to_string());
        let explanation = project.json(&format!("explain {subject}"));
        let text = |pointer| {
            explanation
                .pointer(pointer)
                .and_then(|one| one.as_str())
                .unwrap_or_default()
        };
        let entry = &mut mapping[text("/under/0")][text("/under/1")];
        if !entry.is_object() {
            *entry = yaml(text("/beside"));
        }
        let name = subject.rsplit('.').next().expect("an attribute");
        let change = yaml(&text("/decisions/0/change/0").replace("NAME", "other"));
        for (key, settings) in change["attributes"].as_object().expect("entries") {
            entry["attributes"][key] = settings.clone();
        }
        project.write("mapping.yaml", &mapping.to_string());
        let renamed = format!("explain {}other", subject.trim_end_matches(name));
        assert_has(&project.text(&renamed), &[".other: "]);
    }
}

#[test]
fn a_secret_with_a_reserved_name_is_hidden_in_lists_too() {
    let project = Project::new(include_str!(
        "../../cases/names-that-terraform-keeps/openapi.yaml"
    ));
    project.write(
        "mapping.yaml",
        "resources: {bed: {attributes: {bed_for_each: {sensitive: true}}}}",
    );
    assert_has(
        &project.text("explain data.beds.for_each"),
        &["computed, sensitive"],
    );
}

#[test]
fn a_code_needs_no_document() {
    let explain = |subject| {
        let mut command = std::process::Command::new(tests::build::program("gen"));
        command.args(["explain", subject]).output().unwrap()
    };
    let text = String::from_utf8(explain("G403").stdout).unwrap();
    assert!(
        text.starts_with("G403: ") && text.contains("upgrades"),
        "{text}"
    );
    assert_eq!(explain("G999").status.code(), Some(1));
    assert_eq!(explain("widget").status.code(), Some(2));
}

#[test]
fn removing_a_create_only_value_replaces_the_object_or_keeps_the_value() {
    let document = crate::generation::inference::conventions::document(
        "post /beds name,engraving,covered?,soil@Soil Bed=id,name,engraving,covered?,soil@Soil
        get /beds/{id} - Bed=id,name,engraving,covered?,soil@Soil
        patch /beds/{id} name -
        get /soil - Soil=wet?",
    );
    let project = Project::new(&document.to_string());
    for (name, effect) in [
        ("covered", "removing it replaces the object"),
        ("engraving", "the value stays"),
        ("soil.wet", "the value stays"),
    ] {
        let text = project.text(&format!("explain bed.{name}"));
        assert_has(&text, &[effect]);
        assert!(!text.contains("restores"), "{text}");
    }
}

const CLUBS: &str = "
openapi: 3.0.3
info: {title: Clubs, version: '1'}
paths:
  /clubs/{club_id}/members:
    post:
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/New'}}}}
      responses: {'201': {$ref: '#/components/responses/Member'}}
  /clubs/{club_id}/members/{id}:
    get: {responses: {'200': {$ref: '#/components/responses/Member'}}}
    delete: {responses: {'204': {description: Deleted}}}
  /audits:
    post:
      summary: Start an audit
      requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/New'}}}}
      responses: {'201': {$ref: '#/components/responses/Member'}}
  /audits/{id}:
    get: {responses: {'200': {$ref: '#/components/responses/Member'}}}
components:
  schemas:
    New: {type: object, required: [name], properties: {name: {type: string}}}
  responses:
    Member:
      description: The object
      content:
        application/json:
          schema: {type: object, properties: {id: {type: string}, club_id: {type: string}, name: {type: string}}}
";

#[test]
fn a_reason_that_a_later_rule_has_overruled_is_not_shown() {
    let text = Project::new(CLUBS).text("explain club_member.club_id");
    assert_has(&text, &["parent.path_parameter", "replace.path"]);
    assert!(
        !text.contains("presence.answer_only") && !text.contains("plan."),
        "{text}"
    );
}

#[test]
fn a_candidate_has_the_ids_of_its_doubts() {
    let error = Project::new(CLUBS).error("explain audit");
    assert_has(&error, &["[create.harmful, delete.none]"]);
}

#[test]
fn a_symptom_begins_with_its_recipe_and_not_with_fixes_that_share_a_common_word() {
    let project = Project::new(GARDEN);
    let mut command = project.command("explain");
    let symptom = command.arg("server lowercases the name");
    let text = String::from_utf8(symptom.output().unwrap().stdout).unwrap();
    assert!(text.starts_with("Recipe: The server lowercases"), "{text}");
}

#[test]
fn a_symptom_in_a_reviewers_words_leads_to_its_fix() {
    let project = Project::new(GARDEN);
    for (symptom, fix) in [
        (
            "wait for the element of status.conditions whose type is Ready",
            "wait: {field: ready",
        ),
        (
            "apply answers 200 with results.0.status failed",
            "error: {field: results",
        ),
        (
            "stop a running pipeline before a change of its code",
            "requires: {status: stopped}",
        ),
        ("reading the links back", "into: groups"),
        ("ids are only the ends of IRIs", r#"split("/")"#),
        (
            "gen fills {scope} of the list with the id",
            "GET /roles/{scope}",
        ),
        (
            "the server ignores an empty description",
            "replace: {when: unset}",
        ),
        ("request without credentials", "update: {security:"),
    ] {
        let output = project.command("explain").arg(symptom).output().unwrap();
        assert!(output.status.success(), "{symptom}");
        assert_has(&String::from_utf8_lossy(&output.stdout), &[fix]);
    }
}
