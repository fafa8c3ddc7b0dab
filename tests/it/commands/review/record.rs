//! The record of accepted sheets: what makes one stale, what does not, and how the file fares in Git.

use super::{DEPOTS, depots, edited};
use crate::commands::{Project, assert_has};
use std::process::Command;

const RECORD: &str = "review.record.yaml";

fn accepted() -> Project {
    let project = depots();
    project.text("review --accept provider depot van");
    project
}

fn check(project: &Project, code: i32) -> String {
    String::from_utf8(project.output("review --check", code).stdout).expect("UTF-8")
}

#[test]
fn the_check_fails_until_every_resource_is_accepted() {
    let project = depots();
    assert_has(&check(&project, 1), &["not reviewed: depot, van"]);
    project.text("review --accept acme_depot");
    assert_has(&check(&project, 1), &["not reviewed: van"]);
    project.text("review --check depot");
    project.text("review --accept van");
    check(&project, 0);
    project.output("review --check provider", 1);
    assert!(!project.text("review depot").contains("Close a depot"));
    assert_has(
        &project.text("review depot --full"),
        &["== acme_depot: reviewed", "Close a depot"],
    );
}

/// 0.2.0 recorded no `false`, and `true` also for a request after the delete.
#[test]
fn exact_writes_as_an_earlier_release_recorded_it_stays_fresh() {
    let project = Project::new(&edited(
        DEPOTS,
        "  /vans:",
        "  /depots/{id}/empty:\n    post: {responses: {'204': {description: OK}}}\n  /vans:",
    ));
    let map = |when: &str, is_exact: bool| {
        let then = format!("[{{when: {when}, call: 'POST /depots/{{id}}/empty'}}]");
        let entry = format!("{{then: {then}, exact_writes: {is_exact}}}");
        let mapping = format!("version: 5\nresources: {{depot: {entry}}}\n");
        project.write("mapping.yaml", &mapping);
    };
    let accept_as = |now: &str, then: &str| {
        project.text("review --accept depot");
        project.write(RECORD, &edited(&project.read(RECORD), now, then));
        project.output("review --check depot", 0);
    };

    map("before_delete", false);
    accept_as(r#","writes.exact":false"#, "");
    map("before_delete", true);
    project.output("review --check depot", 1);

    map("delete", true);
    accept_as(
        r#""schema_version":0"#,
        r#""schema_version":0,"writes.exact":true"#,
    );
    map("delete", false);
    project.output("review --check depot", 1);
}

#[test]
fn an_edit_that_matters_shows_as_a_short_difference() {
    const LONGEST: usize = 19;
    let project = accepted();
    let of_document = [
        (
            "for 30 days",
            "for ever",
            "  + > A closed depot can still be read for ever.",
        ),
        (
            "summary: Close a depot",
            "summary: Disable a depot",
            "  - > Close a depot",
        ),
        (
            "Painted on the floor.",
            "Painted on the floor. Cannot be changed.",
            "attribute bays.label\n  + > Cannot be changed.",
        ),
        (
            "[open, shut]",
            "[open, razed, shut]",
            "the API returns one of open, razed, shut",
        ),
        (
            "size: {type: integer}",
            "size: {type: integer}\n        door_url: {type: string}",
            "attribute door_url: new",
        ),
        (
            "name: purge",
            "name: cascade",
            "not sent: destroy query cascade: new",
        ),
        (
            "\"204\": {description: Closed}",
            "\"202\": {description: Closed}",
            "may return 202",
        ),
        (
            "  /vans:",
            "  /depots/{id}/reopen:\n    post: {summary: Undo, responses: {'204': {description: OK}}}\n  /vans:",
            "/reopen: new",
        ),
        ("name: X-Key", "name: X-Token", "X-Token: {"),
    ];
    let of_mapping = [
        (
            "attributes: {gate: {sensitive: true}}",
            "drift is not detected; sensitive",
        ),
        (
            "attributes: {name: {replace: true}}",
            "  + string, required; forces replacement",
        ),
        (
            "attributes: {bays: {ignore: true}}",
            "attribute bays: removed",
        ),
        ("on_destroy: forget", "  + sends nothing"),
        (
            "soft_delete: {field: phase, values: [shut]}",
            "phase is one of shut",
        ),
        ("delete: {query: {purge: true}}", "query purge=true"),
        (
            "wait: {field: phase, done: [open]}",
            "polls the object's phase; succeeds on open",
        ),
    ];
    let documents = of_document.map(|(old, new, shown)| (edited(DEPOTS, old, new), "", shown));
    let mappings = of_mapping.map(|(entry, shown)| (DEPOTS.to_owned(), entry, shown));
    for (document, entry, shown) in documents.iter().chain(&mappings) {
        project.write("openapi.yaml", document);
        project.write(
            "mapping.yaml",
            &format!("version: 5\nresources: {{depot: {{{entry}}}}}\n"),
        );
        let text = project.text("review");
        assert_has(
            &text,
            &["changed since its review", shown, "van       accepted"],
        );
        let (_, sheets) = text.split_once("== provider").expect(&text);
        let (sheets, _) = sheets.rsplit_once("\n\n").expect(&text);
        let lines = sheets.lines().filter(|line| {
            !line.starts_with("  dismiss")
                && !line.starts_with("  repair")
                && !line.starts_with("question ")
        });
        assert!(lines.count() <= LONGEST, "{text}");
    }
    assert_has(&check(&project, 1), &["changed since the review: depot"]);
}

#[test]
fn a_harmless_edit_changes_nothing() {
    let project = accepted();
    let record = project.read(RECORD);
    let mut tree: serde_json::Value = generator::source::from_yaml(DEPOTS).expect("YAML");
    tree.sort_all_objects();
    let carts = DEPOTS
        [DEPOTS.find("  /vans:").expect("vans")..DEPOTS.find("components:\n").expect("components")]
        .replace("/vans", "/carts")
        .replace(
            r##"{$ref: "#/components/schemas/Van"}"##,
            "{properties: {id: {type: string}, wheels: {type: integer}}}",
        );
    let documents = [
        tree.to_string(),
        DEPOTS.replace('\n', "\r\n"),
        edited(
            DEPOTS,
            "description: A closed depot can still",
            "description: |\n        A closed depot\n        can  still",
        ),
        edited(DEPOTS, "version: \"1\"", "version: \"2\""),
        DEPOTS
            .replace("Bay\"", "Slot\"")
            .replace("    Bay:", "    Slot:"),
        edited(DEPOTS, "[loading, parking]", "[parking, loading]"),
        edited(
            DEPOTS,
            "summary: Get a depot",
            "summary: Get a depot\n      operationId: getDepot\n      tags: [Depots]",
        ),
        edited(DEPOTS, "    Van:", "    Unused: {type: string}\n    Van:"),
        edited(DEPOTS, "components:\n", &format!("{carts}components:\n")),
    ];
    for document in documents {
        project.write("openapi.yaml", &document);
        project.text("review --check provider depot van");
    }
    project.write("openapi.yaml", DEPOTS);
    let mappings = [
        "# A comment.\nversion: 5\nresources: {depot: {at: /depots, delete: \"DELETE /depots/{id}\"}}\n",
        "version: 5\nresources: {van: {on_destroy: forget}, depot: {description: Ours.}}\n",
        "version: 5\nprovider: {name: other}\nignore: [van, \"POST /depots/{id}/resize\"]\n",
    ];
    for mapping in mappings {
        project.write("mapping.yaml", mapping);
        project.text("review --check provider depot");
    }
    assert_eq!(project.read(RECORD), record);
}

/// The file is never regenerated: a later `gen` must find it fresh, however it words the rows.
#[test]
fn a_stored_record_stays_fresh() {
    let project = depots();
    let stored = include_str!("depots.record.yaml");
    project.write(
        RECORD,
        &stored.replace("\"text\":\"", "\"text\":\"reworded "),
    );
    project.text("review --check provider depot van");
}

#[test]
fn a_damaged_record_is_an_error_and_is_never_overwritten() {
    let project = accepted();
    let record = project.read(RECORD);
    let row = record
        .lines()
        .find(|line| line.contains("\"destroy\""))
        .expect("a row");
    let damaged = [
        (String::new(), "it is empty"),
        (
            edited(&record, "format: 2", "format: 3"),
            "this version reads formats 1 to 2",
        ),
        (
            edited(
                &record,
                row,
                &format!("<<<<<<< HEAD\n{row}\n=======\n>>>>>>> other"),
            ),
            "a merge conflict at line",
        ),
        (
            edited(&record, row, &format!("{row}\n{row}")),
            "the row `destroy` twice",
        ),
        (edited(&record, "\"van\":", "\"depot\":"), "duplicated"),
        (edited(&record, "\"decision\"", "\"verdict\""), "verdict"),
        (record[..record.len() - 9].to_owned(), "line"),
    ];
    for (text, problem) in damaged {
        project.write(RECORD, &text);
        assert_has(&project.error("review --accept van"), &[RECORD, problem]);
        assert_eq!(project.read(RECORD), text);
    }
    let run = project.output("provider --out crate --sdk 1.0.0", 0);
    assert_has(&String::from_utf8_lossy(&run.stderr), &["note: ", RECORD]);
}

#[test]
#[ignore = "needs git"]
fn branches_that_accept_neighbouring_resources_merge() {
    let project = depots();
    project.text("review --accept");
    let base = project.read(RECORD);
    project.write("base", &base);
    for (name, file) in [("depot", "ours"), ("van", "theirs")] {
        project.write(RECORD, &base);
        project.text(&format!("review --accept {name}"));
        project.write(file, &project.read(RECORD));
    }
    let merge = Command::new("git")
        .args(["merge-file", "ours", "base", "theirs"])
        .current_dir(project.0.path())
        .status();
    assert!(merge.expect("git runs").success());
    project.write(RECORD, &project.read("ours"));
    check(&project, 0);
}

#[test]
fn other_commands_count_the_reviews_and_keep_their_exit_codes() {
    let project = depots();
    // The formats of an import ID enter the model last.
    project.write(
        "mapping.yaml",
        "version: 5\nresources: {van: {import: \"vans/{id}\"}}\n",
    );
    let generate = "provider --out crate --sdk 1.0.0";
    // A new crate has decisions instead.
    assert_has(&project.text(generate), &["Decide before release:"]);
    assert_has(
        &project.text(generate),
        &["review: 0 of 2 resources reviewed, 0 changed"],
    );
    project.text("review --accept --all");
    assert_has(
        &project.text("diff crate"),
        &["review: 2 of 2 resources reviewed, 0 changed"],
    );
    project.write("openapi.yaml", &edited(DEPOTS, "for 30 days", "for ever"));
    let counts = serde_json::json!({"resources": 2, "reviewed": 1, "changed": 1, "proven": 0});
    assert_eq!(project.json("diff crate")["review"], counts);
    assert_eq!(project.json(generate)["review"], counts);
    assert_has(
        &project.text("diff crate --format markdown"),
        &["### Review\n\n1 of 2 resources reviewed, 1 changed"],
    );
}
