//! An API that reads only through a list whose rows wrap the object, and whose create takes a list of one object.

use super::Project;
use fake_api::FakeApi;
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;

const DOCUMENT: &str = r"
openapi: 3.1.0
info: {title: Post, version: '1'}
paths:
  /parcels:
    post:
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, required: [parcels], properties: {parcels: {type: array, items: {$ref: '#/components/schemas/Input'}}}}}}
      responses: {'200': {$ref: '#/components/responses/Parcel'}}
    get:
      responses:
        '200':
          description: All.
          content:
            application/json:
              schema:
                type: object
                properties:
                  hits: {type: array, items: {type: object, properties: {score: {type: integer}, source: {$ref: '#/components/schemas/Parcel'}}}}
  /parcels/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    put:
      requestBody: {required: true, content: {application/json: {schema: {$ref: '#/components/schemas/Input'}}}}
      responses: {'200': {$ref: '#/components/responses/Parcel'}}
    delete: {responses: {'204': {description: Deleted.}}}
components:
  responses:
    Parcel: {description: One., content: {application/json: {schema: {$ref: '#/components/schemas/Parcel'}}}}
  schemas:
    Input: {type: object, required: [label], properties: {label: {type: string}, comment: {type: string}}}
    Parcel: {type: object, properties: {id: {type: string}, label: {type: string}, comment: {type: string}}}
";

fn post_office(id_prefix: &'static str) -> (Project, FakeApi) {
    let (mut parcels, mut last) = (BTreeMap::<String, Json>::new(), 1000);
    let api = FakeApi::scripted(move |line, body| {
        let (method, path) = line.split_once(' ').expect("a request line");
        let (id, sent) = match (method, path.strip_prefix("/parcels/")) {
            ("GET", None) => {
                let hits = parcels
                    .values()
                    .map(|parcel| json!({"score": 1, "source": parcel}));
                return (200, json!({"hits": Json::from_iter(hits)}));
            }
            ("POST", None) => {
                last += 1;
                (format!("{id_prefix}{last}"), &body["parcels"][0])
            }
            ("PUT", Some(id)) if parcels.contains_key(id) => (id.to_owned(), body),
            ("DELETE", Some(id)) if parcels.remove(id).is_some() => return (204, Json::Null),
            _ => return (404, json!({"message": "not found"})),
        };
        if !sent["label"].is_string() {
            return (400, json!({"message": "label is required"}));
        }
        let parcel = json!({"id": id, "label": sent["label"], "comment": sent["comment"]});
        parcels.insert(id, parcel.clone());
        (200, parcel)
    });
    (Project::new(DOCUMENT, &api.url, &[]), api)
}

#[test]
fn the_rows_are_unwrapped() {
    // A short id counts as the object's only under the name of an id, and a long one anywhere.
    for id_prefix in ["parcel-0000", ""] {
        let (project, _api) = post_office(id_prefix);
        let report = project.json("--fix", 0);
        assert_eq!(report["passed"], 1, "{report}");
        let mapping = project.read("mapping.yaml").expect("a mapping");
        assert!(mapping.contains("hits.*.source"), "{mapping}");
        assert!(!mapping.contains("from:"), "{mapping}");
    }
}
