//! `gen review --check` on a provider with every kind of type: edits, removals, the lock, and the records of releases.

use super::edited;
use crate::commands::{Project, assert_has};
use generator::source::from_yaml;
use serde_json::{Value as Json, json};

const DOCUMENT: &str = include_str!("yard/openapi.yaml");
const MAPPING: &str = include_str!("yard/mapping.yaml");
const RECORD: &str = "review.record.yaml";
/// Written by that release, and never regenerated.
const RECORD_OF_0_1_5: &str = include_str!("yard/0.1.5.record.yaml");

fn yard() -> Project {
    let project = Project::new(DOCUMENT);
    project.write("mapping.yaml", MAPPING);
    project
}

fn accepted() -> Project {
    let project = yard();
    project.text("review --accept --all");
    project
}

/// Both streams.
fn check(project: &Project, code: i32) -> String {
    let output = project.output("review --check", code);
    String::from_utf8([output.stdout, output.stderr].concat()).expect("UTF-8")
}

fn patch_mapping(project: &Project, patch: &Json) {
    let mut mapping: Json = from_yaml(MAPPING).expect("YAML");
    json_patch::merge(&mut mapping, patch);
    project.write("mapping.yaml", &mapping.to_string());
}

fn apply(project: &Project, edit: &Json) {
    let patch = match (edit.get("mapping"), edit.get("tray")) {
        (Some(patch), _) => patch.clone(),
        (_, Some(entry)) => json!({"resources": {"tray": entry}}),
        _ => json!({}),
    };
    patch_mapping(project, &patch);
    let [old, new] = [0_usize, 1].map(|side| edit["document"][side].as_str().unwrap_or_default());
    assert!(DOCUMENT.contains(old), "no `{old}`");
    project.write("openapi.yaml", &DOCUMENT.replace(old, new));
}

#[test]
fn the_deprecation_of_a_resource_is_an_effect() {
    let project = accepted();
    apply(&project, &json!({"tray": {"deprecated": "Use pots."}}));
    let text = check(&project, 1);
    assert_has(&text, &["deprecated: (default) -> true"]);
    assert!(!text.contains("has no effect"), "{text}");
}

#[test]
fn a_removal_fails_until_it_is_accepted() {
    let project = accepted();
    patch_mapping(&project, &json!({"ignore": ["hose"]}));
    project.text("review --accept tray");
    assert_has(
        &check(&project, 1),
        &["accepted, but no longer generated: hose"],
    );
    let record = project.read(RECORD);
    for names in ["hose", "acme_hose", "provider"] {
        project.write(RECORD, &record);
        project.text(&format!("review --accept {names}"));
        check(&project, 0);
    }
}

#[test]
fn other_types_are_required_only_if_they_are_new_since_the_providers_review() {
    let project = yard();
    project.text("review --accept provider hose tray");
    assert_has(
        &check(&project, 0),
        &["not accepted yet: data.door, action.ring, ephemeral.pass"],
    );
    project.output("review --check data.door", 1);
    patch_mapping(&project, &json!({"actions": {"issue": "POST /passes"}}));
    project.text("review --accept provider tray");
    assert_has(&check(&project, 1), &["not reviewed: action.issue\n"]);
    project.text("review --accept action.issue");
    check(&project, 0);
}

#[test]
fn a_released_record_stays_valid_for_what_it_covered() {
    let project = yard();
    project.write(RECORD, RECORD_OF_0_1_5);
    let uncovered = json!({"ignore": ["hose"], "provider": {"http": {"retry": {"max": 0}}}});
    for patch in [&json!({}), &uncovered] {
        patch_mapping(&project, patch);
        assert_has(
            &check(&project, 0),
            &["accepted with gen 0.1.5", "hose", "retries", "data.door"],
        );
    }
    apply(&project, &json!({"tray": {"on_destroy": "forget"}}));
    assert_has(
        &check(&project, 1),
        &["changed since the review: tray\n", "- DELETE"],
    );
    project.text("review --accept tray");
    assert_has(
        &check(&project, 0),
        &["accepted with gen 0.1.5: hose, provider."],
    );
}

#[test]
fn the_lock_counts_also_for_a_released_record() {
    let project = accepted();
    let delete = "    delete: {responses: {\"204\": {description: Deleted}}}\n";
    project.write("openapi.yaml", &edited(DOCUMENT, delete, ""));
    project.text("provider --sdk 1.0.0");
    project.write("openapi.yaml", DOCUMENT);
    assert_has(
        &check(&project, 1),
        &["changed since the review: tray\n", "- DELETE"],
    );
    project.write(RECORD, RECORD_OF_0_1_5);
    assert_has(&check(&project, 1), &["changed since the review: tray\n"]);
}

#[test]
fn generating_the_accepted_provider_changes_nothing() {
    let project = accepted();
    assert_has(
        &project.text("provider --sdk 1.0.0"),
        &["2 of 2 resources reviewed"],
    );
    check(&project, 0);
}

#[test]
fn a_changed_secret_is_noticed_and_never_stored_or_printed() {
    let with = |secret: &str| {
        json!({
            "provider": {"headers": {"X-Api-Token": secret}},
            "resources": {"tray": {"attributes": {"name": {"sensitive": true, "default": secret}}}},
            "actions": {"ring": {"query": {"access_token": secret}}},
        })
    };
    let project = yard();
    patch_mapping(&project, &with("swordfish"));
    project.text("review --accept --all");
    patch_mapping(&project, &with("catfish"));
    let text = check(&project, 1);
    assert_has(
        &text,
        &["changed since the review: tray, action.ring, provider\n"],
    );
    for text in [text, project.read(RECORD)] {
        assert!(!text.contains("fish"), "{text}");
    }
}

/// The file is never regenerated. This fails if a new field of the model is stored with its default, or a part is respelled.
#[test]
fn a_stored_record_with_the_model_stays_fresh() {
    let path = concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/it/commands/review/yard/format-2.record.yaml"
    );
    let project = yard();
    project.write(RECORD, &std::fs::read_to_string(path).expect(path));
    // Its mapping version lacked most safeguards, and a provider without a lock gains `ca_certificate`.
    let changes = check(&project, 1);
    assert_has(
        &changes,
        &[
            "changed since the review: provider\n",
            "\n    connection.authority.attribute: (default) -> ca_certificate; connection.authority.environment: ",
            "; safeguards: (default) -> [",
        ],
    );
    assert_eq!(changes.matches(';').count(), 2, "{changes}");
    project.text("review --accept provider");
    assert_eq!(project.text("review --check"), "6 sheets reviewed\n");
}

#[test]
fn rows_have_plausible_samples_steps_and_defaults() {
    let project = yard();
    apply(
        &project,
        &json!({"tray": {"skip": ["update"], "attributes": {"lit": {"from": {"as": {"true": "on", "false": "off"}}}}}}),
    );
    project.write(
        "openapi.yaml",
        &edited(
            DOCUMENT,
            "times: {type: integer}",
            "times: {type: integer, default: 2}",
        ),
    );
    assert_has(
        &project.text("review tray action.ring"),
        &[
            "the sample 60 gives 1\n",
            "the sample 1 gives 60\n",
            "after create: polls",
            "true: \"on\"",
            "the API's default is 2",
        ],
    );
}

/// A 400 that names the object as missing then no longer means gone.
#[test]
fn stating_404_and_410_is_a_change_except_for_a_released_record() {
    let project = accepted();
    apply(&project, &json!({"tray": {"gone": [404, 410]}}));
    assert_has(&check(&project, 1), &["gone: (default) ->"]);
    project.write(RECORD, RECORD_OF_0_1_5);
    check(&project, 0);
}

#[test]
fn the_order_of_a_table_counts_only_if_a_value_matches_two_rows() {
    let project = Project::new(DOCUMENT);
    for (side, before, after, code) in [
        ("from", "a: X, b: null", "b: null, a: X", 0),
        ("from", "a: '1.1', b: '1.10'", "b: '1.10', a: '1.1'", 0),
        ("to", "a: 1, b: '1'", "b: '1', a: 1", 0),
        ("from", "a: 1, b: '1'", "b: '1', a: 1", 1),
        ("from", "a: true, b: 'true'", "b: 'true', a: true", 1),
        ("to", "a: X, b: Z", "a: Z, b: X", 1),
    ] {
        let write_table = |rows: &str| {
            let name = format!("name: {{{side}: {{as: {{{rows}}}}}}}");
            let mapping = format!("resources:\n  tray:\n    attributes:\n      {name}\n");
            project.write("mapping.yaml", &mapping);
        };
        write_table(before);
        project.text("review --accept --all");
        write_table(after);
        let has_changed = check(&project, code).contains("changed since the review");
        assert_eq!(has_changed, code == 1, "{side}: {after}");
    }
}

mod exhaustive {
    use super::*;

    #[test]
    #[ignore = "slow"]
    fn only_the_edits_that_matter_fail_and_each_is_shown() {
        let project = accepted();
        let edits: Vec<Json> = from_yaml(include_str!("yard/edits.yaml")).expect("YAML");
        let mut wrong = String::new();
        for edit in &edits {
            apply(&project, edit);
            let output = project
                .command("review --check")
                .output()
                .expect("gen runs");
            let text = String::from_utf8_lossy(&output.stdout);
            let is_right = match edit["shows"].as_str() {
                Some(shown) => output.status.code() == Some(1) && text.contains(shown),
                None => output.status.success(),
            };
            if !is_right || text.contains("+ …\n") || text.contains("- …\n") {
                wrong += &format!(
                    "{edit}\n{text}{}\n",
                    String::from_utf8_lossy(&output.stderr)
                );
            }
        }
        assert!(wrong.is_empty(), "{wrong}");
    }
}
