//! `gen init`

use super::{GARDEN, Project, assert_has};
use serde_json::json;

#[test]
fn the_draft_changes_nothing_and_is_not_overwritten() {
    let project = Project::new(GARDEN);
    let inferred = project.decided();
    project.text("init");
    assert_has(
        &project.read("mapping.yaml"),
        &[
            "$schema=mapping.schema.json",
            "\n  bed: /v1/beds\n",
            "\n  tree: /v1/trees\n",
        ],
    );
    assert_has(
        &project.read("mapping.schema.json"),
        &["additionalProperties"],
    );
    let draft = project.read("mapping.yaml");
    assert!(draft.matches('#').count() < 6, "{draft}");
    assert_eq!(project.decided(), inferred);
    assert_has(&project.error("init"), &["exists already", "--force"]);
}

#[test]
fn the_commented_sections_work_when_uncommented() {
    let project = Project::new(GARDEN);
    let draft = project.text("init --print --verbose");
    let lines = draft.lines().map(|line| match line.strip_prefix("# ") {
        Some(rest) if rest.starts_with("  ") || rest.ends_with(':') => rest,
        _ => line,
    });
    project.write("mapping.yaml", &lines.collect::<Vec<_>>().join("\n"));
    let coverage = project.json("coverage");
    assert_eq!(
        coverage["total"],
        json!({"used": 8, "ignored": 1, "unused": 0})
    );
}

#[test]
fn a_candidate_is_one_line_that_works_when_uncommented() {
    let post = "    post:\n";
    let paid = format!("{post}      summary: Pay a bed\n");
    let project = Project::new(&GARDEN.replacen(post, &paid, 1));
    let draft = project.text("init --print --verbose");
    assert_has(&draft, &["\n  # bed: /v1/beds  # `POST /v1/beds` "]);
    assert!(!draft.contains(": POST /v1/beds\n"), "{draft}");
    let reason = "because `POST /v1/beds`";
    assert_eq!(project.text("coverage").matches(reason).count(), 1);
    project.write("mapping.yaml", &draft.replace("# bed:", "bed:"));
    assert!(project.json("model")["resources"]["garden_bed"].is_object());
}

#[test]
fn from_a_generator_config() {
    let project = Project::new(GARDEN);
    let config = json!({
        "provider": {"name": "plot", "schema_ref": "#/components/schemas/Tree"},
        "resources": {"patch": {
            "create": {"path": "/v1/beds", "method": "POST"},
            "read": {"path": "/v1/beds/{bedId}", "method": "GET"},
            "schema": {
                "ignores": ["gatePin", "absent"],
                "attributes": {"aliases": {"bedId": "id"}, "overrides": {"soil.sandShare": {"description": "Share: 0 to 1\n# at most"}}},
            },
        }},
        "data_sources": {"oak": {"read": {"path": "/v1/trees/{id}", "method": "GET"}}},
    });
    project.write("config.yml", &config.to_string());
    let result = project.json("init --from config.yml");
    assert_eq!(result["resources"], json!(["plot_patch"]));
    assert_has(
        &result["not_carried_over"].to_string(),
        &["provider.schema_ref", "attributes.absent` is commented out"],
    );
    let model = project.decided();
    assert!(model["resources"]["plot_patch"]["attributes"]["gate_pin"].is_null());
    assert_eq!(
        model["data_sources"]["plot_oak"]["read"]["path"],
        "/v1/trees/{id}"
    );
    assert_has(&model.to_string(), &["Share: 0 to 1"]);
}

/// The garden with lines added to the first operation of each method.
fn annotated(lines: &[(&str, &str)]) -> String {
    lines
        .iter()
        .fold(GARDEN.to_owned(), |text, (method, line)| {
            text.replacen(
                &format!("{method}:\n"),
                &format!("{method}:\n      {line}\n"),
                1,
            )
        })
}

#[test]
fn from_speakeasy() {
    let project = Project::new(&annotated(&[
        ("post", "x-speakeasy-entity-operation: RaisedBed#create"),
        ("post", "x-speakeasy-transform-to-api: {jq: .}"),
        ("get", "x-speakeasy-entity-operation: RaisedBed#read"),
        ("get", "x-speakeasy-entity-missing-codes: [403, 404]"),
        (
            "get",
            r#"x-speakeasy-polling: [{intervalSeconds: 2, successCriteria: [{condition: '$response.body#/status == "dug"'}]}]"#,
        ),
    ]));
    let result = project.json("init --from speakeasy");
    assert_eq!(result["resources"], json!(["garden_raised_bed"]));
    assert_eq!(
        result["not_carried_over"],
        json!([
            "`x-speakeasy-transform-to-api` (1 of 1 uses): see `jq` in the mapping reference; at openapi.yaml:7"
        ])
    );
    let mapping = project.read("mapping.yaml");
    let offer = mapping.lines().find(|line| line.contains("to: {jq: "));
    assert!(
        offer.is_some_and(|line| line.trim_start().starts_with('#')),
        "{mapping}"
    );
    let bed = &project.decided()["resources"]["garden_raised_bed"];
    assert_eq!(bed["operations"]["read"]["gone"][0]["status"], 403);
    assert_eq!(bed["waiting"]["waits"][0]["done"], json!(["dug"]));
}

#[test]
fn from_dikhan() {
    let document = annotated(&[
        ("post", "x-terraform-resource-name: plot"),
        ("post", "x-terraform-resource-timeout: 90s"),
    ]);
    let polled = "x-terraform-resource-poll-enabled: true, x-terraform-resource-poll-completed-statuses: \"dug, sown\", description: Created.";
    let project = Project::new(&document.replacen("description: Created.", polled, 1));
    let result = project.json("init --from dikhan --strict");
    assert_eq!(
        result["resources"],
        json!(["garden_plot_v1", "garden_trees_v1"])
    );
    let waiting = &project.decided()["resources"]["garden_plot_v1"]["waiting"];
    assert_eq!(waiting["timeouts"]["create"], 90);
    assert_eq!(waiting["waits"][0]["done"], json!(["dug", "sown"]));
}

#[test]
fn a_draft_has_the_newest_version_also_beside_an_older_mapping() {
    let project = Project::new(GARDEN);
    assert_has(&project.text("init --print"), &["version: 7"]);
    project.write("mapping.yaml", "version: 1\n");
    project.text("provider --out out --sdk 1");
    assert_has(&project.text("init --print --lock out"), &["version: 7"]);
}

#[test]
fn a_list_with_the_schema_of_the_read_is_suggested_for_refreshes() {
    let club = include_str!("club.yaml");
    let count = |document: &str| {
        Project::new(document)
            .text("init --print --verbose")
            .matches("# refresh: list")
            .count()
    };
    let summary = "items: {type: object, properties: {id: {type: string}}}";
    let summarised = club.replace(r##"items: {$ref: "#/components/schemas/Team"}"##, summary);
    assert_eq!(count(club), count(&summarised) + 1);
}
