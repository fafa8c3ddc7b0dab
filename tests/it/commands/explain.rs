//! `gen explain`

use super::{GARDEN, Project, assert_has, elements};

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
                    &format!("version: 1\nresources:\n  bed:\n    {line}\n"),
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
