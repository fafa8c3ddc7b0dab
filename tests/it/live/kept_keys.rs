//! `--fix` keeps the server's id as the key, although the names of its test objects have the same value. It keeps the old
//! update for the arguments that it has not seen the new one store.

use super::{Project, printed};
use fake_api::FakeApi;
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;

const ZONES: &str = "
openapi: 3.0.3
info: {title: Names, version: '1'}
paths:
  /zones:
    get:
      responses: {'200': {description: All, content: {application/json: {schema: {type: array, items: {type: object, properties: {id: {type: string}, name: {type: string}}}}}}}}
    post:
      requestBody: &body
        content:
          application/json:
            schema: &zone
              type: object
              required: [name]
              properties: {id: {type: string, readOnly: true}, name: {type: string}, note: {type: string}, records: {type: array, items: {type: string}}}
      responses: &one {'200': {description: The zone, content: {application/json: {schema: *zone}}}}
  /zones/{zone_id}:
    parameters: [{name: zone_id, in: path, required: true, schema: {type: string}}]
    get: {responses: *one}
    patch: {requestBody: *body, responses: *one}
    put: {requestBody: *body, responses: *one}
    delete: {responses: {'204': {description: Deleted}}}
";

const WITHOUT_RECORDS: &str = "resources: {names_zone: {update: {records: null}}}";

/// A zone's id is its name, with an escape for a slash. Only the `PUT` updates the note, and it ignores the name and the
/// records. `created` makes the create's response from the zone, and the `PATCH` returns `patch_status`.
fn zones(created: fn(Json) -> Json, patch_status: u16) -> FakeApi {
    let mut zones = BTreeMap::<String, Json>::new();
    FakeApi::scripted(move |line, body| {
        if line == "GET /zones" {
            return (200, zones.values().cloned().collect());
        }
        if line == "POST /zones" {
            let name = body["name"].as_str().unwrap_or_default();
            let id = name.replace('/', "=2F");
            let zone = json!({"id": id, "name": name, "note": body["note"]});
            zones.insert(id, zone.clone());
            return (200, created(zone));
        }
        let Some((method, id)) = line.split_once(" /zones/") else {
            return (405, json!({"error": "method not allowed"}));
        };
        let Some(zone) = zones.get_mut(id) else {
            return (404, json!({"error": "no such zone"}));
        };
        match method {
            "GET" => (200, zone.clone()),
            "PUT" => {
                zone["note"] = body["note"].clone();
                (200, zone.clone())
            }
            "DELETE" => {
                zones.remove(id);
                (204, Json::Null)
            }
            _ => (patch_status, json!({"error": "nothing to do"})),
        }
    })
}

/// Runs `--fix` without a value for the records, and returns its report and the zone's entry.
fn fix(project: &Project) -> (String, Json) {
    project.write("overrides.yaml", WITHOUT_RECORDS);
    let mut command = project.command("--fix --yes --overrides overrides.yaml");
    let report = printed(&command.output().expect("gen runs"));
    let text = project.read("mapping.yaml").unwrap_or_default();
    let mapping: Json = serde_yaml::from_str(&text).expect("YAML");
    (report, mapping["resources"]["zone"].clone())
}

#[test]
fn a_new_update_takes_the_id_by_which_the_read_has_worked() {
    type Created = fn(Json) -> Json;
    let sources: [(&str, Created); 3] = [
        ("{}", |zone| zone),
        ("{id: /created}", |zone| json!({"created": zone["id"]})),
        ("{find: {list: GET /zones, where: {name: name}}}", |_| {
            json!({})
        }),
    ];
    for (entry, created) in sources {
        let api = zones(created, 422);
        let project = Project::new(ZONES, &api.url, &[]);
        if entry.contains("/created") {
            let schema = json!({"type": "object", "properties": {"created": {"type": "string"}}});
            project.edit_document(|document| {
                let response = &mut document["paths"]["/zones"]["post"]["responses"]["200"];
                response["content"]["application/json"]["schema"] = schema;
            });
        }
        project.write(
            "mapping.yaml",
            &format!("version: 7\nresources:\n  zone: {entry}\n"),
        );
        let (report, zone) = fix(&project);
        assert_eq!(zone["update"]["call"], "PUT /zones/{id}", "{report}");
        assert!(!zone.to_string().contains("/{name}"), "{zone}");
        assert_eq!(zone["attributes"]["name"]["replace"], true, "{report}");
        assert_eq!(fix(&project).1, zone);
    }
}

#[test]
fn the_old_update_keeps_an_untested_argument_unless_the_server_lacks_it() {
    let follow_up =
        json!([{"when": "update", "call": "PATCH /zones/{zone_id}", "body": ["records"]}]);
    for (patch_status, expected) in [(422, follow_up), (405, Json::Null)] {
        let api = zones(|zone| zone, patch_status);
        let (report, zone) = fix(&Project::new(ZONES, &api.url, &[]));
        assert_eq!(zone["update"]["call"], "PUT /zones/{id}", "{report}");
        assert_eq!(zone["then"], expected, "{report}");
    }
}

#[test]
fn a_new_update_is_only_suggested_if_the_old_one_takes_no_single_arguments() {
    let api = zones(|zone| zone, 422);
    let project = Project::new(&ZONES.replace("    patch:", "    post:"), &api.url, &[]);
    let old = "version: 7\nresources: {zone: {update: 'POST /zones/{id}'}}";
    project.write("mapping.yaml", old);
    let (report, zone) = fix(&project);
    assert_eq!(zone["then"], Json::Null, "{report}");
    assert!(
        report.contains("no update with it has stored `records`"),
        "{report}"
    );
}
