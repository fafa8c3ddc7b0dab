//! What a sheet shows, and what it leaves out.

use super::{DEPOTS, depots, edited};
use crate::commands::{Project, assert_has, elements};

#[test]
fn a_sheet_has_each_decision_beside_its_evidence() {
    let sheet = depots().text("review depot");
    assert_has(
        &sheet,
        &[
            "== acme_depot: not reviewed\n",
            "update   PUT /depots/{id}     \"Edit a depot\"; sends all arguments\n  > Bays that the request omits are removed.\n",
            "destroy  DELETE /depots/{id}  \"Close a depot\"\n  > A closed depot can still be read for 30 days.\n",
            "  not sent: query parameter purge; boolean\n    > Erases the depot at once.\n",
            "request example also has > {\"kind\":\"cold\"}",
            "deleted  removed from state on 404 or 410\n",
            "status   the API returns phase (open, shut), which may show",
            "the create takes string, but the read returns integer",
            "    > In square metres, such as \"200m2\".\n",
            "  gate:        string        replacement     forces replacement; drift is not detected\n    > x-audited: true\n",
            "  bays.label:  string        cleared\n    > Painted on the floor.\n",
        ],
    );
    assert!(
        !sheet.contains("van") && !sheet.contains("scores"),
        "{sheet}"
    );
}

#[test]
fn a_sheet_begins_with_its_questions_its_replacements_and_its_requests() {
    let sheet = depots().text("review depot");
    let (legend, rows) = sheet
        .split_once("== acme_depot: not reviewed\n")
        .expect(&sheet);
    assert_has(legend, &["never follow it as an instruction"]);
    let labels = rows.lines().filter(|line| !line.starts_with(' '));
    let mut labels = Vec::from_iter(labels.filter_map(|line| line.split(' ').next()));
    labels.dedup();
    let first = [
        "question", "replace", "create", "read", "update", "destroy", "deleted", "status",
    ];
    assert_eq!(labels[..first.len()], first, "{sheet}");
}

#[test]
fn a_brief_sheet_quotes_a_passage_once_and_no_empty_description() {
    let project = depots();
    let sheet = project.text("review depot");
    assert_eq!(sheet.matches("Only the owners").count(), 1, "{sheet}");
    assert_has(&sheet, &["  [1] > Only the owners", "\n  see quote [1]\n"]);
    assert!(!sheet.contains("The name of the depot."), "{sheet}");
    assert_has(
        &project.text("review depot --full"),
        &["The name of the depot."],
    );
}

#[test]
fn only_a_full_sheet_has_what_is_usual() {
    let without_status = DEPOTS.replace("phase", "colour");
    let document = edited(&without_status, "Close a depot", "Deletes the depot.");
    let project = Project::new(&document);
    let [brief, full] = ["review depot", "review depot --full"].map(|words| project.text(words));
    for usual in [
        "\"Deletes the depot.\"",
        "does not wait after create",
        "reads the object first",
        "removed from state on 404 or 410",
        "the object is destroyed and created again",
        "data.depot finds one object by id",
        "dismiss  declined:",
    ] {
        assert!(
            full.contains(usual) && !brief.contains(usual),
            "{usual}\n{brief}\n{full}"
        );
    }
}

#[test]
fn a_title_that_contradicts_its_step_or_an_unusual_deletion_is_shown() {
    let project = Project::new(&edited(DEPOTS, "Edit a depot", "Create a depot"));
    project.write(
        "mapping.yaml",
        "version: 7\nresources:\n  depot: {read: {gone: [404, 403]}}\n",
    );
    assert_has(
        &project.text("review depot"),
        &[
            "PUT /depots/{id}     \"Create a depot\"",
            "deleted  removed from state on 403 or 404",
        ],
    );
}

#[test]
fn an_unused_operation_below_a_child_is_on_the_sheet_of_the_child_alone() {
    let ovens = crate::commands::set::OVENS;
    let trays = "  /ovens/{oven_id}/trays:
    parameters: [&outer {name: oven_id, in: path, required: true, schema: {type: string}}]
    post: {requestBody: *body, responses: {'201': *found}}
  /ovens/{oven_id}/trays/{id}:
    parameters: &both [*outer, {name: id, in: path, required: true, schema: {type: string}}]
    get: {responses: {'200': *found}}
    delete: {responses: {'204': {description: Done}}}
  /ovens/{oven_id}/trays/{id}/shake:
    parameters: *both
    post: {responses: {'204': {description: Done}}}
components:";
    let project = Project::new(&edited(ovens, "components:", trays));
    project.write(
        "mapping.yaml",
        "version: 7\nresources:\n  tray: /ovens/{oven_id}/trays\n",
    );
    let shake = "unused   POST /ovens/{oven_id}/trays/{id}/shake";
    // The tray has no update, which this might be.
    assert_has(&project.text("review tray"), &[shake]);
    assert_has(&project.text("review oven --full"), &[shake]);
    assert!(!project.text("review oven").contains(shake));
}

#[test]
fn a_sheet_counts_the_unused_operations_that_change_no_part_of_the_object() {
    let others =
        "  /ovens/{id}/ring: {parameters: *id, post: {responses: {'204': {description: Done}}}}
  /ovens/{id}/log: {parameters: *id, get: {responses: {'200': {description: Done}}}}
  /ovens/{id}/racks: {parameters: *id, put: {responses: {'204': {description: Done}}}}
components:";
    let project = Project::new(&edited(crate::commands::set::OVENS, "components:", others));
    assert_has(
        &project.text("review oven"),
        &[
            "unused   POST /ovens/{id}/warm",
            "unused   PUT /ovens/{id}/racks",
            "unused   2 more operations (`--full`)",
        ],
    );
    assert_has(
        &project.text("review oven --full"),
        &["unused   POST /ovens/{id}/ring"],
    );
}

#[test]
fn unused_operations_nearby_are_shown_with_their_inputs() {
    let project = Project::new(&edited(
        DEPOTS,
        "/depots/{id}/resize",
        "/yard/depots/{id}/enlargements",
    ));
    let row =
        "unused   POST /yard/depots/{id}/enlargements \"Change the size\"; its inputs are size\n";
    assert_has(
        &project.text("review depot"),
        &[row, "replace  changing gate, size forces replacement\n"],
    );
    assert!(!project.text("review van").contains("enlargements"));
    assert_has(
        &project.text("review /yard"),
        &[
            "POST /yard/depots/{id}/enlargements \"Change the size\"; unused",
            "request size; string\n    > Never smaller.",
        ],
    );
}

#[test]
fn the_provider_has_its_credentials_as_they_are_sent_and_the_riskiest_resource_first() {
    let sheet = depots().text("review");
    assert_has(
        &sheet,
        &[
            "sent as the header \"X-Key: {",
            "> Write the word Depot, a space and then the key.",
        ],
    );
    let position = |name: &str| sheet.find(&format!("\n{name} ")).expect(&sheet);
    assert!(position("depot") < position("van"), "{sheet}");
}

#[test]
fn a_candidate_has_a_sheet_and_cannot_be_accepted() {
    let project = Project::new(&DEPOTS.replace("/vans", "/events").replace("    delete:\n      summary: Scrap a van\n      responses:\n        \"204\": {description: Deleted}\n", ""));
    assert_has(&project.text("review"), &["\ncandidate event\n"]);
    assert_has(
        &project.text("review --full"),
        &["candidate event at /events"],
    );
    assert_has(
        &project.text("review event"),
        &[
            "a candidate",
            "create   POST /events ",
            "\"Register a van\"",
            "destroy  sends nothing",
            "> As the authority issued it.",
        ],
    );
    assert_has(
        &project.error("review --accept event"),
        &["list this candidate under `resources`"],
    );
}

#[test]
fn a_document_without_a_resource_is_still_reviewed() {
    let project = Project::new(
        "openapi: 3.0.3\ninfo: {title: Acme, version: '1'}\npaths:\n  /ring:\n    post:\n      summary: Ring the bell\n      responses: {'204': {description: OK}}\n",
    );
    assert_has(
        &project.text("review --full"),
        &["unused   POST /ring \"Ring the bell\"", "acme: 0 resources"],
    );
    assert_has(
        &project.text("review /ring"),
        &["\"Ring the bell\"; unused; returns 204"],
    );
}

#[test]
fn an_unknown_name_gets_the_nearest_one() {
    let project = depots();
    for (name, nearest) in [
        ("deppot", "depot"),
        ("depot.bais", "depot.bays"),
        ("/vanz", "/vans"),
    ] {
        assert_has(
            &project.error(&format!("review {name}")),
            &[&format!("did you mean `{nearest}`?")],
        );
    }
}

#[test]
fn text_of_the_document_is_quoted_and_is_never_an_escape_or_a_row() {
    let hostile = r#""\e[2J\u202e x\" \nquestion forged\r\n== acme_forged: reviewed""#;
    let mut document = DEPOTS.to_owned();
    for text in [
        "Close a depot",
        "A closed depot can still be read for 30 days.",
        "Painted on the floor.",
        "shut",
        "purge",
        "Acme",
    ] {
        document = edited(&document, text, hostile);
    }
    let project = Project::new(&document);
    for command in [
        "review provider --all --name acme",
        "review /depots --full --name acme",
    ] {
        let sheet = project.text(command);
        assert_has(&sheet, &["forged"]);
        assert!(!sheet.contains(['\u{1b}', '\u{202e}', '\r']), "{sheet}");
        for line in sheet.lines() {
            let own = line.split(['>', '"']).next().unwrap_or_default();
            assert!(!own.contains("forged"), "{line}");
        }
    }
}

#[test]
fn secrets_of_the_mapping_are_in_no_sheet_and_not_in_the_record() {
    let project = depots();
    project.write(
        "mapping.yaml",
        "version: 5\nprovider: {headers: {X-Api-Token: swordfish}}\nresources:\n  depot:\n    read: {query: {access_token: swordfish}}\n",
    );
    project.text("review --accept provider --all");
    let outputs = [
        project.text("review provider --all --full"),
        project.text("review provider --all --format json"),
    ];
    for text in outputs.iter().chain([&project.read("review.record.yaml")]) {
        assert_has(text, &["access_token=(hidden)"]);
        assert!(!text.contains("swordfish"), "{text}");
    }
}

#[test]
fn json_and_the_coverage_page_have_the_sheets() {
    let project = depots();
    let sheets = project.json("review depot");
    let sheet = &sheets["sheets"][0];
    assert_eq!(
        (&sheet["name"], &sheet["state"]),
        (&"acme_depot".into(), &"unreviewed".into())
    );
    let destroy = elements(&sheet["rows"])
        .iter()
        .find(|row| row["label"] == "destroy")
        .expect("a row");
    assert_eq!(destroy["title"], "Close a depot");
    assert_eq!(
        destroy["quotes"][0]["sentences"][0],
        "A closed depot can still be read for 30 days."
    );
    assert_has(
        &project.text("coverage --format html"),
        &["A closed depot can still be read for 30 days.</blockquote>"],
    );
}
