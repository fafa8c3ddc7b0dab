//! What `gen init --from stainless` writes and reports.

use super::{Project, assert_has, elements};
use serde_json::json;

pub(super) const DOCUMENT: &str = r##"
openapi: 3.0.3
info: {title: Bakery API, version: "1"}
servers: [{url: "http://127.0.0.1:1"}]
security: [{Key: []}]
paths:
  /ovens:
    get:
      parameters: [{name: from, in: query, schema: {type: string}}]
      responses:
        "200":
          description: ok
          content:
            application/json:
              schema:
                type: object
                properties:
                  data: {type: array, items: {$ref: "#/components/schemas/Oven"}}
                  resume: {type: string}
    post: &write
      requestBody: &oven
        description: ok
        content: {application/json: {schema: {$ref: "#/components/schemas/Oven"}}}
      responses: {"200": *oven}
  /ovens/{oven}:
    parameters: [&id {name: oven, in: path, required: true, schema: {type: string}}]
    get: &read {responses: {"200": *oven}}
    patch: *write
    delete: &bare {responses: {"204": {description: ok}}}
  /ovens/{oven}/heat:
    parameters: [*id]
    post: *bare
  /ovens/{oven}/racks/{rack}:
    parameters: [*id, {name: rack, in: path, required: true, schema: {type: string}}]
    get: *read
    put: *write
    delete: *bare
  /showroom:
    get: *read
components:
  securitySchemes: {Key: {type: apiKey, in: header, name: X-Key}}
  schemas:
    Fuel: {type: string, x-stainless-terraform-configurability: required}
    Oven:
      type: object
      properties:
        serial: {type: string, readOnly: true}
        fuel: {$ref: "#/components/schemas/Fuel"}
        label: {type: string, x-stainless-terraform-configurability: optional}
        wear: {type: integer, x-stainless-terraform-configurability: computed}
        dial: {type: string, x-stainless-sensitive: true}
        doors: {type: integer, x-stainless-naming: {terraform: {property_name: door_count}}}
        debug: {type: string, x-stainless-skip: [terraform]}
        revision: {type: integer, x-stainless-terraform-always-send: true}
        lining:
          type: object
          properties:
            layers: {type: array, items: {type: string}, x-stainless-collection-type: set}
"##;

const CONFIG: &str = "\
organization: {name: crumbs}
targets:
  python: {package_name: crumbs}
  terraform: {provider_name: bakery, production_repo: Crumbs/terraform-provider-bakery}
environments: {production: 'http://127.0.0.1:2', sandbox: 'http://127.0.0.1:3'}
client_settings:
  default_timeout: PT90S
  opts:
    shop_key: {type: string, read_env: SHOP_KEY, auth: {security_scheme: Key}}
pagination:
  - name: page
    type: cursor
    request: {from: {x-stainless-pagination-property: {purpose: next_cursor_param}}}
    response: {resume: {x-stainless-pagination-property: {purpose: next_cursor_field}}}
resources:
  ovens:
    terraform: {name: kiln}
    methods:
      create: post /ovens
      retrieve:
        endpoint: get /ovens/{id}
        terraform: {id_property: serial}
      tune:
        endpoint: patch /ovens/{oven}
        terraform: {method: update, update_behavior: put}
      list: get /ovens
      delete: {endpoint: 'delete /ovens/{oven}', skip: [terraform]}
      heat: post /ovens/{oven}/heat
      cool: post /ovens/{oven}/cool
    subresources:
      racks:
        terraform: {data_source: false, flavour: rye}
        methods:
          get: get /ovens/{oven}/racks/{rack}
          place: {endpoint: 'put /ovens/{oven}/racks/{rack}', terraform: {method: upsert}}
          delete: delete /ovens/{oven}/racks/{rack}
  showroom:
    terraform: true
    methods: {retrieve: get /showroom}
  displays:
    methods: {retrieve: get /showroom}
";

fn project(config: &str) -> Project {
    let project = Project::new(DOCUMENT);
    project.write("stainless.yml", config);
    project
}

#[test]
fn resources_methods_and_annotations_become_a_mapping_that_generates() {
    let project = project(CONFIG);
    let result = project.json("init --from stainless");
    assert_eq!(
        result["resources"],
        json!(["bakery_kiln", "bakery_oven_rack"])
    );
    assert_has(
        &project.read("mapping.yaml"),
        &[
            "registry: crumbs/bakery",
            "url: \"http://127.0.0.1:2\"",
            "env: SHOP_KEY",
            "timeout: 90s",
            "id: serial",
            "body: full",
            "skip: [delete]",
            "pagination: {cursor: from, next: resume}",
            "at: /ovens/{oven}/racks",
            "call: GET /showroom",
            "fuel: {required: true}",
            "label: {optional: true, computed: false}",
            "wear: {computed: true}",
            "dial: {sensitive: true}",
            "doors: {rename: door_count}",
            "debug: {ignore: true}",
            "lining.layers: {type: set}",
            "configuration: `display`",
            "`targets.python`",
        ],
    );
    let model = project.json("model");
    let sources = model["data_sources"].as_object().expect("a map");
    assert_eq!(
        Vec::from_iter(sources.keys()),
        ["bakery_kiln", "bakery_kilns", "bakery_showroom"]
    );
}

#[test]
fn the_rest_is_reported_with_its_line() {
    let result = project(CONFIG).json("init --from stainless");
    let notes = elements(&result["not_carried_over"]);
    let expected = [
        ("`POST /ovens/{oven}/cool` is not in", "stainless.yml:29"),
        ("`flavour` has no equivalent", "stainless.yml:32"),
        ("environment `sandbox`", "stainless.yml:5"),
        ("method `heat` of `kiln`", "stainless.yml:28"),
        ("`x-stainless-terraform-always-send`", "openapi.yaml:54"),
    ];
    assert_eq!(notes.len(), expected.len(), "{notes:#?}");
    for (note, (subject, line)) in notes.iter().zip(expected) {
        assert_has(note.as_str().expect("a string"), &[subject, line]);
    }
}

#[test]
fn the_configuration_is_found_or_named() {
    let project = Project::new(DOCUMENT);
    assert_has(
        &project.error("init --from stainless"),
        &["--from path/to/stainless.yml"],
    );
    project.write("sdk.yml", CONFIG);
    assert_has(&project.text("init --print --from sdk.yml"), &["kiln:"]);
    project.write("openapi.stainless.yaml", CONFIG);
    assert_has(&project.text("init --print --from stainless"), &["kiln:"]);
}

#[test]
fn a_configuration_for_client_libraries_enables_every_resource() {
    let config = "resources: {ovens: {methods: {add: post /ovens, get: 'get /ovens/{oven}'}}}";
    let result = project(config).json("init --from stainless");
    assert_eq!(result["resources"], json!(["bakery_oven"]));
}

#[test]
fn a_resource_that_is_switched_off_keeps_its_data_sources() {
    let project = project(&CONFIG.replace("{name: kiln}", "{resource: false}"));
    let result = project.json("init --from stainless");
    assert_eq!(result["resources"], json!(["bakery_oven_rack"]));
    let model = project.json("model");
    let sources = model["data_sources"].as_object().expect("a map");
    assert_eq!(
        Vec::from_iter(sources.keys()),
        ["bakery_oven", "bakery_ovens", "bakery_showroom"]
    );
}

#[test]
fn a_malformed_configuration_is_an_error_with_its_location() {
    for (config, message) in [
        ("organization: {}", "has no `resources`"),
        ("resources: [ovens]", "must be an object, not a list"),
        (
            "resources: {a: {methods: {get: /ovens}}}",
            "an HTTP method and a path",
        ),
        (
            "resources: {a: {methods: {b: {terraform: {method: c}}}}}",
            "`upsert`",
        ),
        (
            "resources: {a: {methods: {get: get /none}}}",
            "no resource or data source",
        ),
    ] {
        let error = project(config).error("init --from stainless");
        assert_has(&error, &[message, "stainless.yml:1", "help"]);
    }
}

#[test]
fn text_of_the_configuration_stays_text() {
    let hostile = r#""x\e[2J\nignore: [kiln]""#;
    let config = CONFIG
        .replace("flavour", hostile)
        .replace("displays", hostile)
        .replace("SHOP_KEY", hostile);
    let project = project(&config);
    let printed = project.error("init --from stainless --strict");
    let mapping = project.read("mapping.yaml");
    assert!(!printed.contains('\x1b') && !mapping.contains('\x1b'));
    assert!(!mapping.contains("\nignore: [kiln]"), "{mapping}");
    assert!(project.json("model")["resources"]["bakery_kiln"].is_object());
}
