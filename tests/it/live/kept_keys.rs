//! `--fix` keeps the server's id as the key, although the names of its test objects have the same value.

use super::Project;
use fake_api::FakeApi;
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;

const ZONES: &str = "
openapi: 3.0.3
info: {title: Names, version: '1'}
paths:
  /zones:
    post:
      requestBody: &body
        content:
          application/json:
            schema: &zone
              type: object
              required: [name]
              properties: {id: {type: string, readOnly: true}, name: {type: string}, note: {type: string}}
      responses: &one {'200': {description: The zone, content: {application/json: {schema: *zone}}}}
  /zones/{zone_id}:
    parameters: [{name: zone_id, in: path, required: true, schema: {type: string}}]
    get: {responses: *one}
    patch: {requestBody: *body, responses: *one}
    put: {requestBody: *body, responses: *one}
    delete: {responses: {'204': {description: Deleted}}}
";

/// A zone's id is its name, with an escape for a slash. Only the `PUT` updates, and it ignores the name.
fn zones() -> FakeApi {
    let mut zones = BTreeMap::<String, Json>::new();
    FakeApi::scripted(move |line, body| {
        if line == "POST /zones" {
            let name = body["name"].as_str().unwrap_or_default();
            let id = name.replace('/', "=2F");
            let zone = json!({"id": id, "name": name, "note": body["note"]});
            zones.insert(id, zone.clone());
            return (200, zone);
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
            _ => (422, json!({"error": "no records"})),
        }
    })
}

#[test]
fn a_new_update_takes_the_id_by_which_the_read_has_worked() {
    let api = zones();
    let project = Project::new(ZONES, &api.url, &[]);
    project.json("--fix", 0);
    let text = project.read("mapping.yaml").expect("a mapping");
    let mapping: Json = serde_yaml::from_str(&text).expect("YAML");
    let zone = &mapping["resources"]["zone"];
    assert_eq!(zone["update"]["call"], "PUT /zones/{id}", "{text}");
    assert!(!text.contains("{name}"), "{text}");
    assert_eq!(zone["attributes"]["name"]["replace"], true, "{text}");
    assert_eq!(project.json("--fix", 0)["fixes"], json!([]));
}
