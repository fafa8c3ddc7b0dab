//! The table on which `gen review` opens, and the columns of a sheet.

use super::{DEPOTS, depots, edited};
use crate::commands::project::run;
use crate::commands::set::OVENS;
use crate::commands::{Project, assert_has};

const RECORD: &str = r#"format: 1
resources:
  acme_depot:
    "(object)": {create: proven, update: failed}
    "name": {update: failed}
  acme_van:
    "(object)": {create: proven}
    "plate": {create: accepted}
"#;

/// The cells of the line whose first cell is `first`.
#[track_caller]
fn cells<'t>(text: &'t str, first: &str) -> Vec<&'t str> {
    let mut rows = text.lines().map(|line| {
        let cells = line.split("  ").map(str::trim);
        cells.filter(|cell| !cell.is_empty()).collect::<Vec<_>>()
    });
    rows.find(|cells| cells.first() == Some(&first))
        .expect(text)
}

#[test]
fn the_review_opens_on_the_table_and_then_the_questions() {
    let text = depots().text("review");
    assert!(text.starts_with("acme: 2 resources, "), "{text}");
    assert_eq!(
        cells(&text, "RESOURCE")[..4],
        ["RESOURCE", "REVIEW", "LIVE", "QUESTIONS"]
    );
    assert_eq!(cells(&text, "van")[..3], ["van", "not read", "untested"]);
    let order = ["\ndepot ", "\nvan ", "\nquestion depot: ", "\n== provider"];
    let positions = order.map(|part| text.find(part).expect(&text));
    assert!(positions.is_sorted(), "{text}");
    assert!(
        text.ends_with("Next: gen review depot --spec openapi.yaml\n"),
        "{text}"
    );
}

#[test]
fn unused_operations_have_the_count_of_the_draft() {
    let project = Project::new(DEPOTS);
    let count = "1 operation is unused (gen coverage)\n";
    let drafted = run(&project, "", "init --spec openapi.yaml", 0).out;
    let reviewed = run(&project, "", "review", 0).out;
    assert_has(&drafted, &[count]);
    assert_has(&reviewed, &[count]);
    assert!(!reviewed.contains("\nunused"), "{reviewed}");
    assert_has(
        &project.text("review --full"),
        &["unused   POST /depots/{id}/resize"],
    );
}

#[test]
fn the_table_agrees_with_the_check_after_a_change_of_the_mapping_or_the_document() {
    let states = |project: &Project| {
        let text = project.text("review");
        ["depot", "van"].map(|name| cells(&text, name)[1].to_owned())
    };
    let project = depots();
    project.text("review --accept --all");
    assert_eq!(states(&project), ["accepted", "accepted"]);

    let document = edited(DEPOTS, "As the authority issued it.", "Never reused.");
    project.write("openapi.yaml", &document);
    assert_eq!(states(&project), ["accepted", "changed"]);

    let mapping = "version: 5\nresources: {depot: {attributes: {name: {sensitive: true}}}}\n";
    project.write("mapping.yaml", mapping);
    assert_eq!(states(&project), ["changed", "changed"]);
    let checked = run(&project, "", "review --check --spec openapi.yaml", 1).out;
    assert_has(&checked, &["changed since the review: depot, van\n"]);
}

#[test]
fn a_recorded_failure_is_waived_only_with_a_reason() {
    let project = depots();
    project.write("live.record.yaml", RECORD);
    let live = |overrides: &str| {
        project.write("overrides.yaml", overrides);
        cells(&project.text("review"), "depot")[2].to_owned()
    };
    // The record has no digests, so nothing shows that it still holds.
    let (failed, waived) = ("failed: update (stale)", "failed, waived (stale)");
    for (overrides, expected) in [
        ("{}", failed),
        ("resources: {acme_depot: {skip: ' '}}", failed),
        (
            "resources: {acme_depot: {not_applicable: {drift: cached}}}",
            failed,
        ),
        (
            "resources: {acme_depot: {not_applicable: {update: frozen}}}",
            waived,
        ),
        (
            "resources: {acme_depot: {skip: it needs a licence}}",
            waived,
        ),
    ] {
        assert_eq!(live(overrides), expected, "{overrides}");
    }
    project.write("overrides.yaml", "{}");
    let text = project.text("review");
    assert_eq!(cells(&text, "van")[2..4], ["stale", "1"]);
    assert_has(&text, &["Next: gen test depot --live URL --record"]);
}

#[test]
fn a_damaged_live_record_is_reported_and_proves_nothing() {
    let project = depots();
    project.write("live.record.yaml", "format: 1\nresources: [\n");
    let printed = run(&project, "", "review --spec openapi.yaml", 0);
    assert_has(&printed.err, &["warning", "live.record.yaml"]);
    assert_eq!(cells(&printed.out, "van")[2], "untested");
}

#[test]
fn a_sheet_has_its_arguments_in_columns() {
    let properties = "        heat: {type: integer, minimum: 50, maximum: 300}
        lit: {type: boolean}
        note: {type: string, minLength: 1, maxLength: 256}
";
    let project = Project::new(&edited(
        OVENS,
        "        heat: {type: integer}\n",
        properties,
    ));
    let sheet = project.text("review oven");
    for row in [
        &["ARGUMENT", "TYPE", "IF REMOVED", "NOTES"][..],
        &["heat:", "integer", "server default", "50 to 300"],
        &["lit:", "bool", "sends false"],
        &["name:", "string", "required"],
    ] {
        assert_eq!(cells(&sheet, row[0]), row, "{sheet}");
    }
    assert_has(&sheet, &["1 to 256 characters"]);
    assert!(
        !sheet.contains("must") && !sheet.contains("unsetting"),
        "{sheet}"
    );

    let json = project.json("review oven").to_string();
    for text in [json, project.text("review oven --full")] {
        assert_has(&text, &["must be at most 300", "clears or resets"]);
    }
}

#[test]
fn the_table_has_the_changes_since_the_last_release() {
    let project = depots();
    let mapping = |resources: &str| {
        let text = format!("version: 7\nprovider: {{registry: acme/acme}}\n{resources}\n");
        project.write("mapping.yaml", &text);
    };
    mapping("ignore: [van]");
    project.release("1.2.0");

    mapping("resources: {depot: {attributes: {gate: {required: true}}}}");
    let text = project.text("review");
    assert!(cells(&text, "RESOURCE").contains(&"SINCE 1.2.0"), "{text}");
    assert!(cells(&text, "van").contains(&"new"), "{text}");
    assert!(
        cells(&text, "depot").contains(&"1 change, 1 breaking"),
        "{text}"
    );
}
