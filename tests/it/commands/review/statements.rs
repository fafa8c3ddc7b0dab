//! What a sheet states of validators, body templates and `unwrap`. `sweep::claims` compares such statements with the runtime.

use super::edited;
use super::types::project;
use crate::commands::assert_has;

const AISLES: &str = include_str!("aisles.yaml");

#[test]
fn a_format_is_shown_however_values_are_compared() {
    let mapping =
        "version: 5\nresources: {kiln: {at: /kilns, attributes: {yard: {equal: exact}}}}\n";
    let sheet = project(include_str!("yard_kilns.yaml"), mapping).text("review kiln");
    let row = sheet.lines().find(|line| line.starts_with("  yard:"));
    assert_has(row.expect(&sheet), &["a UUID"]);
}

#[test]
fn only_a_full_sheet_has_all_of_a_long_pattern() {
    let pattern = format!("pattern: '{}last'", "zone|".repeat(100));
    let document = include_str!("yard_kilns.yaml").replace("format: uuid", &pattern);
    let project = project(&document, "version: 5\nresources: {kiln: /kilns}\n");
    let sheet = project.text("review kiln");
    assert_has(&sheet, &["must match a pattern of 504 characters"]);
    assert!(!sheet.contains("zone|last"), "{sheet}");
    assert_has(&project.text("review kiln --full"), &["zone|last"]);
}

#[test]
fn a_property_is_sent_if_any_element_of_a_template_has_it() {
    let mapping = "\
version: 5
resources:
  aisle:
    update:
      call: POST /aisles/{id}
      body: {actions: [{action: changeName, name: '{name}'}, {action: changeSortHint, sortHint: '{sort_hint}'}]}
";
    let sheet = project(AISLES, mapping).text("review aisle");
    assert_has(&sheet, &["changeSortHint", "is left out while unset"]);
    assert!(!sheet.contains("not sent:"), "{sheet}");

    let without = edited(mapping, ", sortHint: '{sort_hint}'", "");
    let sheet = project(AISLES, &without).text("review aisle");
    assert_has(&sheet, &["not sent: property actions.sortHint"]);
}

#[test]
fn a_star_in_the_unwrap_of_a_further_read_is_reported() {
    let goods = "  /aisles/{id}/goods:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      responses:
        '200':
          description: All
          content: {application/json: {schema: {type: array, items: {properties: {item: {properties: {sku: {type: string}}}}}}}}
";
    let report = |unwrap: &str| {
        let mapping = format!(
            "resources: {{aisle: {{read: ['GET /aisles/{{id}}', \
             {{call: 'GET /aisles/{{id}}/goods', into: goods, unwrap: '{unwrap}'}}]}}}}\n"
        );
        let output =
            project(&format!("{AISLES}{goods}"), &mapping).output("review aisle --verbose", 0);
        String::from_utf8_lossy(&[output.stderr, output.stdout].concat()).into_owned()
    };
    let on_sheet = "`*` matches only a list of one element";
    assert_has(
        &report("*.item"),
        &["warning[G201]: `unwrap` reads nothing", on_sheet],
    );
    let first = report("0.item");
    assert!(
        !first.contains("reads nothing") && !first.contains(on_sheet),
        "{first}"
    );
}
