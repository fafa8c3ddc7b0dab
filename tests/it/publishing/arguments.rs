//! A page says what each argument takes, and nothing that tells customers nothing.

use super::assert_has;
use crate::generation::golden::{model_of, sdk};
use generator::generate;
use serde_json::{Value as Json, json};

const INHERITED: &str = "A serializer that takes further options.";

fn schema(name: &str) -> Json {
    json!({"$ref": format!("#/components/schemas/{name}")})
}

/// An API of tracks, and of talks with these `properties`.
fn document(properties: &str, required: &[&str]) -> Json {
    let own = json!({"id": {"type": "integer", "readOnly": true}, "name": {"type": "string"}});
    let mut document = json!({
        "openapi": "3.0.3",
        "info": {"title": "Acme", "version": "1"},
        "components": {"schemas": {
            "Track": {"type": "object", "required": ["name"], "properties": own},
            "Talk": {"type": "object", "required": ([&["name"], required].concat()), "properties": own},
            "Slot": {"type": "object", "description": INHERITED, "properties": {"hour": {"type": "integer"}}},
            "Room": {"type": "object", "description": INHERITED, "properties": {"floor": {"type": "integer"}}},
            "Answer": {"type": "object", "description": INHERITED, "properties": {"text": {"type": "string"}}},
        }},
    });
    let more: serde_json::Map<String, Json> = serde_yaml::from_str(properties).expect("YAML");
    for (name, property) in more {
        document["components"]["schemas"]["Talk"]["properties"][name] = property;
    }
    for (path, name) in [("/tracks", "Track"), ("/talks", "Talk")] {
        let body =
            json!({"description": "It", "content": {"application/json": {"schema": schema(name)}}});
        document["paths"][path] =
            json!({"post": {"requestBody": body, "responses": {"201": body}}});
        document["paths"][format!("{path}/{{id}}")] = json!({
            "parameters": [{"name": "id", "in": "path", "required": true, "schema": {"type": "integer"}}],
            "get": {"responses": {"200": body}},
            "patch": {"requestBody": body, "responses": {"200": body}},
            "delete": {"responses": {"204": {"description": "Gone"}}},
        });
    }
    document
}

fn page(document: &Json, mapping: &str) -> String {
    let mapping = format!("provider: {{name: acme}}\n{mapping}");
    let model = model_of(document.to_string(), Some(mapping), "acme");
    let files = generate(&model, &sdk()).expect("files");
    files
        .get("docs/resources/talk.md")
        .expect("a page")
        .to_owned()
}

/// What the page says of a top-level argument after its type.
#[track_caller]
fn description<'p>(page: &'p str, name: &str) -> &'p str {
    let start = format!("- `{name}` (");
    let line = page.lines().find(|line| line.starts_with(&start));
    let (_, text) = line.and_then(|line| line.split_once(')')).expect(name);
    text.trim()
}

#[test]
fn an_argument_has_its_format_its_target_or_its_title() {
    let properties = "
        valid_until: {type: string, format: date-time}
        ends: {type: string, format: date-time, description: 'The end, as in RFC 3339.'}
        hosts: {type: array, items: {type: string, format: email}}
        opens: {type: string, format: time, description: When the doors open}
        website: {type: string, format: uri, example: 'https://example.org/talk'}
        day: {type: string, format: date, description: 'As YYYY-MM-DD.'}
        track: {type: integer, description: Where it belongs.}
        is_token: {type: boolean, title: Uses token authentication}
        is_public: {type: boolean, title: Is Public}
        level: {type: string, title: LevelEnum}";
    let page = page(&document(properties, &[]), "");
    for (name, expected) in [
        (
            "valid_until",
            "An RFC 3339 timestamp, such as `2030-01-31T12:00:00Z`.",
        ),
        (
            "hosts",
            "Each element is an email address, such as `someone@example.com`.",
        ),
        (
            "opens",
            "When the doors open. In the format `time`, such as `12:00:00Z`.",
        ),
        ("website", "A URL, such as `https://example.org/talk`."),
        (
            "ends",
            "The end, as in RFC 3339. Example: `2030-01-31T12:00:00Z`.",
        ),
        ("day", "As YYYY-MM-DD."),
        (
            "track",
            "Where it belongs. The `id` of an [`acme_track`](../resources/track.md).",
        ),
        ("is_token", "Uses token authentication."),
        ("is_public", ""),
        ("level", ""),
    ] {
        assert_eq!(description(&page, name), expected);
    }
    assert_has(&page, &["track = acme_track.example.id"]);
}

#[test]
fn an_argument_of_merged_variants_names_its_variant() {
    let mut document = document("{}", &[]);
    let variant = |kind: &str, own: &str| {
        let properties =
            json!({"venue": {"type": "string", "enum": [kind]}, own: {"type": "string"}});
        json!({"type": "object", "required": ["venue"], "properties": properties})
    };
    let mut request = document["components"]["schemas"]["Track"].clone();
    request["oneOf"] = json!([variant("hall", "door"), variant("online", "stream")]);
    let create = &mut document["paths"]["/talks"]["post"];
    create["requestBody"]["content"]["application/json"]["schema"] = request;
    let page = page(&document, "");
    assert_eq!(description(&page, "door"), "Only for the variant `hall`.");
    assert_eq!(
        description(&page, "stream"),
        "Only for the variant `online`."
    );
}

#[test]
fn the_limits_of_a_type_and_an_inherited_text_are_omitted() {
    let properties = "
        position: {type: integer, minimum: -9223372036854775808, maximum: 9223372036854775807}
        depth: {type: integer, minimum: 3, maximum: 2147483647}
        bytes: {type: integer, maximum: 4294967296}
        code: {type: string, maxLength: 2147483647}
        room: {$ref: '#/components/schemas/Room'}
        slots: {type: array, items: {$ref: '#/components/schemas/Slot'}}";
    let mut document = document(properties, &[]);
    let omitted = page(&document, "");
    for (name, expected) in [
        ("position", ""),
        ("depth", "Must be at least `3`."),
        ("bytes", "Must be at most `4294967296`."),
        ("code", ""),
    ] {
        assert_eq!(description(&omitted, name), expected);
    }
    assert!(!omitted.contains(INHERITED), "{omitted}");

    document["components"]["schemas"]["Answer"]["description"] = json!("An answer.");
    assert_has(&page(&document, ""), &[INHERITED]);
}

#[test]
fn an_example_has_an_array_for_an_open_list_and_the_value_that_a_description_quotes() {
    let properties = r#"
        grants: {type: array}
        engine: {type: string, description: 'The backend. Example: "transit"'}"#;
    let page = page(&document(properties, &["grants", "engine"]), "");
    assert_has(&page, &["grants = jsonencode([])", "engine = \"transit\""]);
    assert_eq!(description(&page, "grants"), "A JSON array.");
}

#[test]
fn an_example_prefers_a_string_to_an_object_that_needs_an_id() {
    let mut document = document("{}", &[]);
    document["components"]["schemas"]["Talk"] = json!({"type": "object", "properties": {
        "id": {"type": "integer", "readOnly": true},
        "motto": {"type": "string"},
        "grant": {"type": "object", "required": ["key_id"], "properties": {"key_id": {"type": "string"}, "level": {"type": "string"}}},
    }});
    let page = page(&document, "");
    assert_has(&page, &["motto = \"example-motto\""]);
    assert!(!page.contains("var."), "{page}");
}

#[test]
fn the_mapping_states_the_arguments_of_an_example() {
    let properties = "
        track_id: {type: integer}
        password: {type: string}
        minutes: {type: integer}
        extra: {}
        room: {$ref: '#/components/schemas/Room'}";
    let stated = r#"{name: "{acme_track.name}-${x}", track_id: null, password: null, extra: {a: [1]}, room: {floor: 2}}"#;
    let mapping = format!("resources: {{talk: {{docs: {{example: {stated}}}}}}}");
    let page = page(&document(properties, &[]), &mapping);
    let expected = r#"resource "acme_talk" "example" {
  name     = "${acme_track.example.name}-$${x}"
  password = var.password
  track_id = acme_track.example.id

  extra = jsonencode({
    a = [1]
  })

  room = {
    floor = 2
  }
}"#;
    assert_has(&page, &[expected, "resource \"acme_track\" \"example\""]);
}
