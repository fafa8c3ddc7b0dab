//! Features of OpenAPI 3.1 and 3.2 are read as the specification defines them, or are reported.

use crate::loading::{load, messages, schema};
use generator::model::Style;
use generator::openapi::{Api, Shape};
use generator::source::Tree;

fn property(api: &Api, owner: &str, name: &str) -> Shape {
    let owner = schema(api, &format!("/components/schemas/{owner}"));
    let property = owner.property(name).expect("a property");
    api.schema(&property.schema).shape.clone()
}

#[test]
fn media_types_parameters_and_schemes_may_be_references() {
    let (api, sink) = load(
        r##"
openapi: 3.2.0
security: [{"#/components/securitySchemes/key": []}]
paths:
  /kilns:
    put:
      parameters:
        - {$ref: "#/components/parameters/Site", description: Own text.}
      requestBody: {content: {application/json: {$ref: "#/components/mediaTypes/Kiln"}}}
      responses: {"200": {content: {application/json: {$ref: "#/components/mediaTypes/Kiln"}}}}
components:
  securitySchemes: {key: {type: apiKey, in: header, name: X-Key}}
  parameters:
    Site: {name: site, in: query, description: Shared text., content: {application/json: {$ref: "#/components/mediaTypes/Kiln"}}}
  mediaTypes:
    Kiln: {schema: {properties: {name: {type: string}}}, examples: {first: {dataValue: {name: a}}}}
"##,
    );
    assert_eq!(messages(&sink), [""; 0]);
    let operation = &api.operations[0];
    let (body, parameter) = (operation.body().unwrap(), &operation.parameters[0]);
    for position in [
        body.schema.as_ref(),
        operation.success(),
        parameter.schema.as_ref(),
    ] {
        assert!(api.schema(position.unwrap()).property("name").is_some());
    }
    assert_eq!(body.example.as_ref().unwrap().pointer.last(), "dataValue");
    assert_eq!(parameter.description, "Own text.");
    assert_eq!(api.security, Some(vec![vec!["key".to_owned()]]));
}

#[test]
fn a_form_as_the_query_string_gives_query_parameters() {
    let (api, sink) = load(
        r#"
openapi: 3.2.0
paths:
  /kilns:
    get:
      parameters:
        - name: all
          in: querystring
          required: true
          content:
            application/x-www-form-urlencoded:
              schema: {required: [site], properties: {site: {type: string}, near: {type: object}, tags: {type: array}}}
              encoding: {tags: {explode: false}}
"#,
    );
    assert_eq!(messages(&sink), [""; 0]);
    let parameters = api.operations[0].parameters.iter();
    let found: Vec<_> = parameters
        .map(|parameter| (parameter.name.as_str(), parameter.required, parameter.style))
        .collect();
    let expected = [
        ("near", false, Some(Style::Json)),
        ("site", true, None),
        ("tags", false, Some(Style::Commas)),
    ];
    assert_eq!(found, expected);
}

#[test]
fn references_are_relative_to_the_nearest_id() {
    let (api, _) = load(
        r##"
openapi: 3.2.0
$self: https://pottery.example/api/openapi
components:
  schemas:
    Glaze: {$id: schemas/glaze, type: boolean, $defs: {size: {$anchor: size, type: string}}}
    Kiln:
      $id: https://pottery.example/api/schemas/kiln
      $defs: {size: {$anchor: size, type: integer}}
      properties:
        by_pointer: {$ref: "#/$defs/size"}
        by_anchor: {$ref: "#size"}
        beside: {$ref: glaze}
        by_self: {$ref: "../openapi#/components/schemas/Glaze"}
        in_document: {$ref: "#/components/schemas/Glaze"}
"##,
    );
    for name in ["by_pointer", "by_anchor"] {
        assert_eq!(property(&api, "Kiln", name), Shape::Integer, "{name}");
    }
    for name in ["beside", "by_self", "in_document"] {
        assert_eq!(property(&api, "Kiln", name), Shape::Boolean, "{name}");
    }
}

#[test]
fn numbers_in_quotes_are_numbers() {
    let (api, mut sink) = load(
        r##"
openapi: 3.0.3
components:
  schemas:
    Size: {type: integer, default: "10", minimum: "1.0", exclusiveMaximum: "1e2"}
    Other: {$ref: "#/components/schemas/Size", default: " 7"}
    Code: {type: string, default: "10", maxLength: "4"}
    Lit: {type: boolean, default: "true"}
"##,
    );
    let [size, other, code, lit] = ["Size", "Other", "Code", "Lit"]
        .map(|name| schema(&api, &format!("/components/schemas/{name}")));
    assert_eq!(size.default, Some(Tree::Number("10".into())));
    assert_eq!(
        (size.minimum.as_deref(), size.maximum.as_deref()),
        (Some("1"), Some("99"))
    );
    assert_eq!(other.default, Some(Tree::Number("7".into())));
    assert_eq!(
        (&code.default, code.max_length),
        (&Some(Tree::String("10".into())), Some(4))
    );
    assert_eq!(lit.default, Some(Tree::Boolean(true)));
    api.report(&mut sink);
    assert_eq!(messages(&sink), [""; 0]);
}

#[test]
fn what_is_not_supported_is_reported() {
    let (api, mut sink) = load(
        r##"
openapi: 3.2.0
jsonSchemaDialect: https://pottery.example/dialect
paths:
  /kilns: {$ref: "#/components/pathItems/Kilns"}
components:
  pathItems:
    Kilns:
      query: {}
      post:
        servers: [{url: v2}]
        parameters: [{name: id, in: path, content: {application/json: {schema: {type: string}}}}]
        requestBody:
          content:
            multipart/form-data:
              schema: {properties: {site: {properties: {city: {type: string}}}, note: {type: string}}}
              encoding:
                site: {contentType: application/xml}
                note: {headers: {X-Sum: {required: true}}, prefixEncoding: []}
  schemas:
    List: {$defs: {item: {$dynamicAnchor: item}}, properties: {first: {$dynamicRef: "#item"}}}
    Names: {$ref: "#/components/schemas/List", $defs: {item: {$dynamicAnchor: item, type: string}}}
    Fuel:
      oneOf: [{$ref: "#/components/schemas/Gas"}, {$ref: "#/components/schemas/Other"}]
      discriminator: {propertyName: kind, defaultMapping: Other}
    Gas: {properties: {kind: {type: string}, bar: {type: integer}}}
    Other: {properties: {kind: {type: string}}}
"##,
    );
    assert_eq!(property(&api, "List", "first"), Shape::Any);
    schema(&api, "/components/schemas/Fuel");
    api.report(&mut sink);
    let messages = messages(&sink).join("\n");
    for part in [
        "dialect of JSON Schema is unknown",
        "ignored: `prefixEncoding`, `query`",
        "the server URL `v2` is relative",
        "`id` cannot be exploded or sent as JSON",
        "`site` is sent as JSON",
        "required header `X-Sum`",
        "dynamic scopes are not supported",
        "`defaultMapping` is supported only",
    ] {
        assert!(messages.contains(part), "{part}: {messages}");
    }
}
