//! `gen test` on documents whose requests and responses describe one object differently.

use super::{Project, assert_has};
use serde_json::{Value, json};

const ITEM: &str = "/beds/{id}";
const ALL_STEPS: &str = "ok      ok    ok      ok      ok     ok          ok";

fn body(schema: &Value) -> Value {
    json!({"description": "", "content": {"application/json": {"schema": schema}}})
}

fn write(request: &Value, response: &Value) -> Value {
    json!({"requestBody": body(request), "responses": {"200": body(response)}})
}

fn read(response: &Value) -> Value {
    json!({"responses": {"200": body(response)}})
}

fn delete() -> Value {
    json!({"responses": {"204": {"description": ""}}})
}

fn of(kind: &str) -> Value {
    json!({"type": kind})
}

fn list(element: &Value) -> Value {
    json!({"type": "array", "items": element})
}

fn named(name: &str) -> Value {
    json!({"$ref": format!("#/components/schemas/{name}")})
}

fn with_name(value: &Value) -> Value {
    json!({"required": ["name"], "properties": {"name": of("string"), "value": value}})
}

fn requiring(value: &Value) -> Value {
    let mut object = with_name(value);
    object["required"] = json!(["name", "value"]);
    object
}

fn only(value: &Value) -> Value {
    json!({"properties": {"value": value}})
}

fn garden(create: &Value, (method, update): (&str, &Value), response: &Value) -> Value {
    let mut response = response.clone();
    response["properties"]["id"] = of("string");
    let bed = named("Bed");
    json!({
        "openapi": "3.0.3",
        "info": {"title": "Garden", "version": "1"},
        "paths": {
            "/beds": {"post": write(create, &bed)},
            ITEM: {"get": read(&bed), method: write(update, &bed), "delete": delete()},
        },
        "components": {"schemas": {"Bed": response}},
    })
}

fn uniform(method: &str, object: &Value) -> Value {
    garden(object, (method, object), object)
}

fn project(document: &Value) -> Project {
    Project::new(&document.to_string())
}

#[track_caller]
fn passes(document: &Value) -> Project {
    let project = project(document);
    assert_has(&project.text("test"), &[ALL_STEPS]);
    project
}

#[test]
fn the_update_has_a_narrower_enum() {
    let wide = only(&json!({"enum": ["dug", "sown", "ripe"]}));
    passes(&garden(
        &wide,
        ("patch", &only(&json!({"enum": ["ripe", "dug"]}))),
        &wide,
    ));
}

#[test]
fn the_default_is_outside_the_enum() {
    passes(&uniform(
        "put",
        &with_name(&json!({"enum": ["raised"], "default": ""})),
    ));
}

#[test]
fn a_form_field_is_a_flag_that_updates_only_switch_on() {
    let on = only(&json!({"type": "boolean", "enum": [true]}));
    let mut document = garden(&on, ("patch", &on), &only(&of("boolean")));
    document["paths"]["/beds"]["post"]["requestBody"]["content"] =
        json!({"multipart/form-data": {"schema": only(&of("string"))}});
    passes(&document);
}

#[test]
fn the_create_takes_an_id_and_the_update_an_object() {
    let expanded = with_name(&json!({"properties": {"id": of("string")}}));
    let project = passes(&garden(
        &requiring(&of("string")),
        ("put", &expanded),
        &expanded,
    ));
    assert_has(&project.text("explain bed.value"), &["forces replacement"]);
}

#[test]
fn a_duration_is_returned_in_seconds() {
    let request = only(&json!({"type": "string", "format": "duration"}));
    passes(&garden(&request, ("put", &request), &only(&of("integer"))));
}

#[test]
fn required_properties_are_not_described() {
    let bed = only(&of("string"));
    let [create, update] = ["soil", "id"].map(|name| json!({"allOf": [bed], "required": [name]}));
    for method in ["put", "patch"] {
        passes(&garden(&create, (method, &update), &bed));
    }
}

#[test]
fn properties_are_a_reference() {
    let request = json!({"required": ["value"], "properties": named("Bed/properties")});
    let project = passes(&garden(&request, ("put", &request), &only(&of("integer"))));
    assert_has(&project.text("explain bed.value"), &["number, required"]);
}

#[test]
fn a_merge_patch_removes_keys_of_json_text() {
    let bed = only(&json!({"type": "object", "example": {"sun": "full"}}));
    let mut document = uniform("patch", &bed);
    passes(&document);
    document["paths"][ITEM]["patch"]["requestBody"]["content"] =
        json!({"application/merge-patch+json": {"schema": bed}});
    passes(&document);
}

#[test]
fn only_one_branch_is_read_only() {
    let value = json!({"oneOf": [{"type": "string", "readOnly": true}, of("string")]});
    passes(&uniform("put", &requiring(&list(&list(&only(&value))))));
}

#[test]
fn responses_have_only_one_form_of_the_elements() {
    let union = json!({"anyOf": [of("string"), requiring(&of("integer"))]});
    let [request, response] = [union, of("string")]
        .map(|element| requiring(&json!({"additionalProperties": list(&element)})));
    passes(&garden(&request, ("put", &request), &response));
}

#[test]
fn json_text_must_fit_a_union() {
    let union =
        json!({"oneOf": [requiring(&of("integer")), list(&of("string")), list(&of("integer"))]});
    for value in [list(&union), union] {
        passes(&uniform("put", &requiring(&value)));
    }
}

#[test]
fn the_create_returns_a_page() {
    let mut document = uniform("put", &only(&of("string")));
    let page = json!({"properties": {"data": list(&named("Bed")), "has_more": of("boolean")}});
    document["paths"]["/beds"]["post"]["responses"]["200"] = body(&page);
    assert_has(&passes(&document).text("model"), &["unwraps: /data/0"]);
}

#[test]
fn a_request_requires_more_than_its_data() {
    let bed = only(&of("string"));
    let request = json!({"required": ["meta"], "properties": {"data": bed, "meta": of("string")}});
    assert_has(
        &project(&garden(&request, ("put", &request), &bed)).text("test"),
        &["1 passed"],
    );
}

#[test]
fn a_version_is_beside_the_object() {
    let mut document = uniform("put", &only(&of("string")));
    document["paths"]["/beds"]["get"] = read(&list(&named("Bed")));
    document["paths"][ITEM]["get"] =
        read(&json!({"properties": {"version": of("integer"), "bed": named("Bed")}}));
    assert_has(&passes(&document).text("model"), &["unwraps: /bed"]);
}

#[test]
fn a_listed_object_is_found_by_both_parts_of_its_key() {
    let bed = requiring(&of("string"));
    let mut document = uniform("put", &bed);
    document["paths"] = json!({
        "/beds": {"post": write(&bed, &bed), "get": read(&list(&bed))},
        "/beds/{name}/{value}": {"delete": delete()},
    });
    let model = project(&document).json("model");
    let read = &model["resources"]["garden_bed"]["operations"]["read"];
    assert_eq!(read["among"], json!({"name": "name", "value": "value"}));
}

#[test]
fn a_singleton_without_values_is_imported() {
    let (request, response) = (only(&of("string")), of("object"));
    let mut document = uniform("put", &request);
    document["paths"] =
        json!({"/gate": {"get": read(&response), "put": write(&request, &response)}});
    assert_has(
        &project(&document).text("test"),
        &["ok      ok    ok      ok"],
    );
}

#[test]
fn an_update_is_no_substitute_for_an_unusable_create() {
    let bed = with_name(&of("string"));
    let mut document = garden(&of("string"), ("put", &bed), &bed);
    document["paths"][ITEM]["put"]["summary"] = json!("Update a bed");
    let model = Project::new(&document.to_string().replace("{id}", "{name}")).json("model");
    assert_eq!(
        model["candidates"]["bed"]["doubts"][0]["rule"],
        "create.only_updates"
    );
}

#[test]
fn a_free_form_object_needs_the_place_of_its_id() {
    let mut document = uniform("put", &of("object"));
    document["components"]["schemas"]["Bed"] = of("object");
    document["paths"]["/weather"]["get"] = read(&only(&of("string")));
    let project = project(&document);
    assert_eq!(
        project.json("model")["candidates"]["bed"]["doubts"][0]["rule"],
        "identity.unknown"
    );
    project.write("mapping.yaml", "resources: {bed: {id: /id}}");
    assert!(project.json("model")["resources"]["garden_bed"].is_object());
}

#[test]
fn a_create_by_patch_sends_constants() {
    let gate = requiring(&json!({"enum": ["wooden"]}));
    let mut document = uniform("put", &gate);
    document["paths"] = json!({"/gate": {"get": read(&gate), "patch": write(&gate, &gate)}});
    assert_has(&project(&document).text("test"), &["1 passed"]);
}

#[test]
fn a_union_beside_a_string_does_not_admit_an_object() {
    let mut document = uniform("put", &with_name(&of("string")));
    let results = [json!({"anyOf": [of("object"), of("string")]}), of("string")];
    let parts = results.map(|result| json!({"properties": {"result": result}}));
    document["paths"][ITEM]["get"] = read(&json!({"allOf": parts}));
    assert_has(&project(&document).text("test"), &["1 passed"]);
}

#[test]
fn responses_expand_and_respell_request_fields() {
    let team = json!({"properties": {"id": of("integer"), "slug": of("string")}});
    let request = json!({"required": ["admin", "lead_id", "teams"], "properties":
        {"admin": of("boolean"), "lead_id": of("integer"), "teams": list(&of("string"))}});
    let response = json!({"required": ["is_admin", "lead"], "properties":
        {"id": of("string"), "is_admin": of("boolean"), "lead": team, "teams": list(&team)}});
    let project = passes(&garden(&request, ("put", &request), &response));
    assert_has(&project.text("explain bed.teams"), &["teams.*.slug"]);
}

#[test]
fn a_parent_in_the_path_has_a_pattern() {
    let project = Project::new(include_str!("../mock/docks.yaml"));
    assert_has(
        &project.text("test -v"),
        &[ALL_STEPS, "POST /ports/port-abcd/cranes"],
    );
}

#[test]
fn only_the_update_repeats_the_id() {
    let bed = with_name(&of("string"));
    let mut update = bed.clone();
    update["properties"]["bed_uuid"] = of("string");
    let text = garden(&bed, ("put", &update), &bed).to_string();
    let project = Project::new(
        &text
            .replace(ITEM, "/beds/{bed_uuid}")
            .replace(r#""id""#, r#""uuid""#),
    );
    let tests = project.json("test --attributes");
    assert_eq!(tests["resources"]["garden_bed.bed_uuid"], Value::Null);
    assert_eq!(
        tests["resources"]["garden_bed"]["steps"]["update"],
        "passed"
    );
}

#[test]
fn the_update_takes_another_structure_than_a_list_of_strings() {
    let create = with_name(&list(&of("string")));
    for other in [list(&of("object")), only(&list(&of("string")))] {
        let project = project(&garden(&create, ("patch", &with_name(&other)), &create));
        let steps = &project.json("test --attributes")["resources"]["garden_bed.value"]["steps"];
        assert_eq!(steps["create"], "passed");
    }
}

#[test]
fn only_the_request_has_variants() {
    let kind = |values: Value| json!({"type": "string", "enum": values});
    let variants = [
        json!({"required": ["kind"], "properties": {"kind": kind(json!(["open"]))}}),
        json!({"required": ["kind", "key"], "properties": {"kind": kind(json!(["locked"])), "key": of("string")}}),
    ];
    let request = with_name(&json!({"oneOf": variants}));
    let response = with_name(&json!({"properties": {"kind": kind(json!(["locked", "open"]))}}));
    let project = project(&garden(&request, ("put", &request), &response));
    let excuse = "update: its sample may switch the variant";
    project.write(
        "own.yaml",
        &format!("resources: {{garden_bed: {{not_applicable: {{{excuse}}}}}}}"),
    );
    let tests = project.json("test --attributes --overrides own.yaml");
    assert_eq!(
        tests["resources"]["garden_bed.value"]["steps"]["create"],
        "passed"
    );
}

#[test]
fn a_second_read_with_a_status_is_no_task() {
    let status = json!({"type": "string", "enum": ["IN_PROGRESS", "COMPLETE"], "readOnly": true});
    let created =
        json!({"properties": {"id": of("string"), "name": of("string"), "move_status": status}});
    let request = json!({"required": ["name"], "properties": {"name": of("string")}});
    let mut whole = created.clone();
    whole["properties"]["rows"] = of("integer");
    let mut document = garden(&request, ("patch", &request), &whole);
    document["paths"][ITEM]
        .as_object_mut()
        .unwrap()
        .remove("patch");
    document["paths"]["/beds"]["post"] = write(&request, &created);
    document["paths"]["/beds/by-uuid/{uuid}"] = json!({"get": read(&created)});
    assert_eq!(project(&document).json("test")["passed"], 1);
}

#[test]
fn an_update_selects_its_element_by_a_key_below_a_parent_with_the_same_kind_of_id() {
    let values = json!({"key": of("string"), "value": of("string")});
    let request = json!({"required": ["key", "value"], "properties": values});
    let mut knob = request.clone();
    knob["properties"]["uuid"] = of("string");
    let mut document = garden(&request, ("patch", &request), &knob);
    document["paths"] = json!({
        "/programs/{uuid}/knobs": {
            "get": read(&list(&knob)),
            "post": write(&request, &json!({"properties": {"uuid": of("string")}})),
            "patch": write(&request, &knob),
        },
        "/programs/{uuid}/knobs/{knob_uuid}": {"delete": delete()},
    });
    let report = project(&document).json("test");
    assert_eq!(report["passed"], 1, "{report}");
}

#[test]
fn a_stop_that_a_question_predicts_is_a_skip() {
    let secret = json!({"type": "string", "format": "password"});
    let shown = json!({"type": "object", "required": ["bio"], "properties": {"bio": of("string")}});
    let request =
        json!({"type": "object", "properties": {"bio": of("string"), "password": secret}});
    let mut document = uniform("put", &shown);
    document["paths"] = json!({"/profile": {"get": read(&shown), "put": write(&request, &shown)}});
    let project = project(&document);
    project.write("mapping.yaml", "version: 7\nresources: {profile: /profile}");
    let report = project.json("test");
    let skipped = report["resources"]["garden_profile"]["skipped"].to_string();
    assert!(
        skipped.contains("the question `secret.omitted/password`"),
        "{report}"
    );
    assert_eq!(report["causes"], json!({}), "{report}");
}
