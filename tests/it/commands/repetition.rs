//! A command does not repeat what an earlier one has printed, and prints no change that nobody can see.

use super::project::run;
use super::set::{OVENS, set};
use super::{Project, assert_has};

const HEAT: &str = "        heat: {type: integer}\n";
const UNKNOWN_TYPE: &str = "unknown schema type `degrees`";

const FANS: &str = "  /fans:
    post: {requestBody: {content: &fan {application/json: {schema: {$ref: '#/components/schemas/Fan'}}}}, responses: {'201': {description: Done, content: *fan}}}
  /fans/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get: {responses: {'200': {description: Done, content: *fan}}}
    delete: {responses: {'204': {description: Done}}}
components:
";
const FAN: &str = "    Fan: {type: object, properties: {id: {type: string, readOnly: true}, tilt: {type: degrees}}}
";

fn with_flawed_fans() -> String {
    let paths = OVENS.replace("components:\n", FANS);
    format!("{paths}{FAN}")
}

#[test]
fn only_init_and_coverage_print_the_flaws_of_the_document() {
    let project = Project::new(&with_flawed_fans());
    let has_warning = |words: &str| run(&project, "", words, 0).err.contains(UNKNOWN_TYPE);
    assert!(has_warning("init --spec openapi.yaml"));
    for words in ["review", "model", "provider --out out --sdk 1", "model"] {
        assert!(!has_warning(words), "{words}");
    }
    assert!(has_warning("coverage") && has_warning("model --verbose"));

    let grown = with_flawed_fans().replace(HEAT, &format!("{HEAT}        rack: {{type: slot}}\n"));
    project.write("openapi.yaml", &grown);
    assert_has(&run(&project, "", "model", 0).err, &["warning[G105]"]);
}

#[test]
fn a_flaw_in_what_the_mapping_ignores_is_no_warning() {
    let project = Project::new(&with_flawed_fans());
    for (mapping, is_printed) in [
        ("version: 7\n", true),
        ("version: 7\nignore: [/fans, '/fans/{id}']\n", false),
        (
            "version: 7\nrules: [{match: '*:tilt', ignore: true}]\n",
            false,
        ),
        (
            "version: 7\nrules: [{match: '*:heat', ignore: true}]\n",
            true,
        ),
    ] {
        project.write("mapping.yaml", mapping);
        for words in ["coverage --spec openapi.yaml", "model --spec openapi.yaml"] {
            let printed = run(&project, "", words, 0).err;
            assert_eq!(
                printed.contains(UNKNOWN_TYPE),
                is_printed,
                "{mapping}{printed}"
            );
        }
    }
}

#[test]
fn a_kind_of_object_that_the_lock_knows_is_not_new() {
    let project = Project::new(&with_flawed_fans());
    let mapping = "version: 7\ngenerate: {resources: listed}\nresources: {oven: /ovens}\n";
    project.write("mapping.yaml", mapping);
    for _ in 0..2 {
        let printed = run(&project, "", "provider --out out --sdk 1", 0).err;
        assert!(!printed.contains("new kinds of object"), "{printed}");
    }
}

#[test]
fn another_order_of_properties_is_no_change_of_a_request() {
    let project = Project::new(OVENS);
    project.write("mapping.yaml", "version: 7\nresources: {oven: /ovens}\n");
    let line = "resources: {oven: {create: {to: {jq: '{name: .name} + .'}}}}";
    let printed = set(&project, &[line], 0).out;
    assert!(!printed.contains("requests of"), "{printed}");
}

#[test]
fn the_sample_of_a_singleton_has_the_id_that_its_read_supplies() {
    let project = Project::new(
        "openapi: 3.0.3
info: {title: Acme, version: '1'}
paths:
  /climate:
    get: {responses: {'200': &found {description: Done, content: &json {application/json: {schema: {properties: {id: {type: string}, degrees: {type: integer}}}}}}}}
  /climate/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    put: {requestBody: {content: *json}, responses: {'200': *found}}
",
    );
    let mapping = "version: 7
resources:
  climate:
    create: PUT /climate/{id}
    read: GET /climate
    update: PUT /climate/{id}
    on_destroy: forget
    attributes: {id: {computed: true}}
";
    project.write("mapping.yaml", mapping);
    let create = &project.json("explain climate --requests")["requests"][0];
    assert_eq!(create["target"], "/climate/ID", "{create}");
}
