//! A command about one resource of a large document lowers only the types near it, and says what it says with all of them.

use super::set::{OVENS, set};
use super::{Project, assert_has};

/// Ovens, their racks, and so many other types that a command leaves those out.
fn bakery(mapping: &str) -> Project {
    let resource = |path: &str, schema: &str| {
        let body = format!(
            "content: {{application/json: {{schema: {{$ref: '#/components/schemas/{schema}'}}}}}}"
        );
        let (takes, gives) = (
            format!("requestBody: {{{body}}}"),
            format!("responses: {{'200': {{description: Done, {body}}}}}"),
        );
        format!(
            "  {path}: {{post: {{{takes}, {gives}}}}}\n  {path}/{{id}}: {{parameters: *id, get: {{{gives}}}, \
            put: {{{takes}, {gives}}}, delete: {{responses: {{'204': {{description: Done}}}}}}}}\n"
        )
    };
    let schema = |name: &str, property: &str| {
        format!(
            "    {name}: {{type: object, properties: {{id: {{type: string, readOnly: true}}, {property}: {{type: string}}}}}}\n"
        )
    };
    let mut paths = resource("/oven-racks", "Rack");
    let mut schemas = schema("Rack", "oven_id");
    for number in 0..25 {
        paths += &resource(&format!("/kind{number}-buns"), &format!("Bun{number}"));
        schemas += &schema(&format!("Bun{number}"), "crust");
    }
    let document = OVENS.replace("components:\n", &format!("{paths}components:\n")) + &schemas;
    let project = Project::new(&document);
    project.write("mapping.yaml", mapping);
    project
}

#[test]
fn a_sheet_and_an_explanation_are_those_of_the_whole_provider() {
    let project = bakery("rules: [{match: '*:crust', replace: true}]\n");
    project.text("review --accept oven");
    for command in [
        "review oven --full",
        "explain oven",
        "explain acme_oven.heat",
    ] {
        assert_eq!(
            project.text(command),
            project.text(&format!("{command} --verbose"))
        );
    }
    assert_has(
        &project.text("review oven --full"),
        &["POST /ovens/{id}/warm"],
    );
}

#[test]
fn a_test_has_the_results_of_the_whole_provider_and_follows_its_own_overrides() {
    let project = bakery("{}\n");
    let results = |options: &str| {
        let mut results = project.json(format!("test oven_rack {options}").trim_end());
        results["resources"]["acme_oven_rack"].take()
    };
    let (near, whole) = (results(""), results("--verbose"));
    assert_eq!(near["steps"]["create"], "passed");
    assert_eq!(near["steps"], whole["steps"]);

    let overrides = "resources: {acme_kind3_bun: {skip: far}, acme_oven_rack: {skip: too hot}}\n";
    project.write("own.yaml", overrides);
    assert_eq!(results("--overrides own.yaml")["skipped"], "too hot");
}

#[test]
fn only_the_errors_of_near_types_stop_it() {
    let misspelled = "{attributes: {crumb: {replace: true}}}";
    let project = bakery(&format!("resources: {{kind3_bun: {misspelled}}}\n"));
    project.text("review oven");
    assert_has(&project.error("review kind3_bun"), &["`crumb`"]);
    assert_has(&project.error("review"), &["`crumb`"]);
    project.write(
        "mapping.yaml",
        "rules: [{match: 'oven:crumb', replace: true}]\n",
    );
    assert_has(&project.error("review oven"), &["`oven:crumb`"]);
}

#[test]
fn a_line_shows_its_effect_and_is_refused_if_a_rule_no_longer_matches() {
    let project = bakery("rules: [{match: '*:heat', clear: send_null}]\n");
    let line = "resources: {oven: {attributes: {name: {replace: true}}}}";
    let printed = set(&project, &[line], 0);
    assert_has(&printed.out, &["forces replacement"]);
    assert!(!printed.out.contains("bun"), "{}", printed.out);
    assert!(!printed.err.contains("matches"), "{}", printed.err);

    let line = "resources: {oven: {attributes: {heat: {computed: true}}}}";
    assert_has(
        &set(&project, &[line], 1).err,
        &["`*:heat`", "nothing was written"],
    );
}
