//! `gen coverage`

use super::{GARDEN, Project, assert_has};
use serde_json::json;

#[test]
fn each_operation_is_used_ignored_or_unused() {
    let project = Project::new(GARDEN);
    project.write("mapping.yaml", "version: 1\nignore: [\"tag:Upkeep\"]\n");
    let coverage = project.json("coverage");
    assert_eq!(
        coverage["total"],
        json!({"used": 7, "ignored": 1, "unused": 1})
    );
    assert_eq!(
        coverage["tags"]["Beds"],
        json!({"used": 4, "ignored": 0, "unused": 1})
    );
    assert_eq!(
        coverage["operations"][0]["used_by"],
        json!([{"address": "garden_bed", "role": "create"}])
    );
    assert_has(
        &project.text("coverage"),
        &[
            "7 of 9 operations used",
            "1 high, 1 medium",
            "POST /v1/beds/{bedId}/reset: ",
        ],
    );
    assert_has(&project.error("coverage --strict"), &["--strict"]);
}

#[test]
fn text_of_the_document_stays_text_in_every_format() {
    let hostile = r#""</script><!--<img src=x>\e[2J\n# heading `|""#;
    let project = Project::new(
        &GARDEN
            .replace("Upkeep", hostile)
            .replace("Pull all weeds", hostile),
    );
    for format in ["text", "json", "markdown", "html"] {
        let report = project.text(&format!("coverage --verbose --format {format}"));
        assert_has(&report, &["heading"]);
        for forbidden in ["\u{1b}", "\n# heading", "swordfish"] {
            assert!(!report.contains(forbidden), "{forbidden:?} in {format}");
        }
    }
    let page = project.text("coverage --format html");
    assert_eq!(page.matches("</script").count(), 1);
    assert!(!page.contains("<img") && !page.contains("://"));
}

#[test]
fn an_unused_delete_has_its_effect_in_text_and_its_stored_reason_in_json() {
    let document = crate::generation::inference::conventions::document(
        "post /beds name Bed=id,name
        get /beds/{id} - Bed=id,name
        delete /beds/{id} - -
        delete /beds/{id}/weeds - -",
    );
    let project = Project::new(&document.to_string());
    assert_has(&project.text("coverage"), &["/weeds: no destroy sends it"]);
    assert_has(
        &project.text("coverage --format json"),
        &["no resource uses this DELETE"],
    );
}
