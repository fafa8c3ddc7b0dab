//! The document that the mock is given.

use generator::{diagnostic::Sink, openapi, source::Sources};
use serde_json::json;

const SWAGGER: &str = "
swagger: '2.0'
info: {title: Keys, version: '1'}
paths:
  /keys:
    post:
      consumes: [application/x-www-form-urlencoded]
      parameters: [{name: bits, in: formData, type: integer, required: true}]
      responses: {'200': {description: prose, schema: {$ref: 'shared.yaml#/Key'}}}
";
const SHARED: &str = "
Key: {description: prose, properties: {description: {type: string, example: hunter2}}}
Unused: {type: string}
";

#[test]
fn a_bundle_has_only_reachable_schemas_without_prose() {
    let folder = tempfile::tempdir().expect("a folder");
    for (name, text) in [("api.yaml", SWAGGER), ("shared.yaml", SHARED)] {
        std::fs::write(folder.path().join(name), text).expect("written");
    }
    let sources = Sources::default();
    let file = sources.read(&folder.path().join("api.yaml")).expect("read");
    let prefixes = [(file, "/v1".to_owned())].into();
    let api = openapi::load_prefixed(
        sources,
        &[file],
        &prefixes,
        openapi::Families::new(),
        &mut Sink::default(),
    );
    let bundle = openapi::bundle(&api.expect("an API"));
    assert_eq!(
        bundle["components"]["schemas"],
        json!({"Key": {"properties": {"description": {"type": "string"}}}})
    );
    let content = &bundle["paths"]["/v1/keys"]["post"]["requestBody"]["content"];
    assert_eq!(
        content["application/x-www-form-urlencoded"]["schema"],
        json!({"type": "object", "required": ["bits"], "properties": {"bits": {"type": "integer"}}})
    );
}
