//! Inputs as users supply them: encodings, pipes, dangling references and names.

use generator::model::{Kind, Presence, Provider};
use serde_json::{Value, json};
use std::process::Command;

struct Folder(tempfile::TempDir);

impl Folder {
    fn with(document: &Value) -> Self {
        let folder = Self(tempfile::tempdir().expect("a folder"));
        folder.write("api.json", document.to_string());
        folder
    }

    fn write(&self, name: &str, content: impl AsRef<[u8]>) {
        std::fs::write(self.0.path().join(name), content).expect("written");
    }

    /// Standard output and standard error of a script that must exit with `code`.
    fn run(&self, script: &str, code: i32) -> (String, String) {
        let output = Command::new("bash")
            .args([
                "-c",
                &format!("gen() {{ \"$0\" \"$@\"; }}; {script}"),
                env!("CARGO_BIN_EXE_gen"),
            ])
            .current_dir(self.0.path())
            .output()
            .expect("bash runs");
        let [out, err] =
            [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).expect("UTF-8"));
        assert_eq!(output.status.code(), Some(code), "{script}: {err}");
        (out, err)
    }

    fn model(&self, options: &str) -> (Provider, String) {
        let (out, err) = self.run(&format!("gen model --spec api.json {options}"), 0);
        (generator::source::from_yaml(&out).expect("a model"), err)
    }
}

const GEAR: &str = "/components/schemas/Gear";

fn document() -> Value {
    let object = json!({"type": "object", "properties": {
        "id": {"type": "string", "readOnly": true},
        "name": {"type": "string"},
        "size": {"type": "integer"},
    }});
    let mut document = json!({
        "openapi": 3.0,
        "info": {"title": "Acme", "version": "1"},
        "components": {
            "schemas": {"Gear": object, "Lamp": object},
            "securitySchemes": {"token": {"type": "http", "scheme": "bearer"}},
        },
    });
    for (path, schema) in [("/gears", "Gear"), ("/lamps", "Lamp")] {
        let body = json!({"content": {"application/json": {"schema": {"$ref": format!("#/components/schemas/{schema}")}}}});
        document["paths"][path] =
            json!({"post": {"requestBody": body, "responses": {"201": body}}});
        document["paths"][format!("{path}/{{id}}")] = json!({
            "parameters": [{"name": "id", "in": "path", "schema": {"type": "string"}}],
            "get": {"responses": {"200": body}},
            "put": {"requestBody": body, "responses": {"200": body}},
            "delete": {"responses": {"204": {}}},
        });
    }
    document
}

fn document_with(pointer: &str, value: Value) -> Value {
    let mut document = document();
    *document.pointer_mut(pointer).expect(pointer) = value;
    document
}

#[test]
fn every_input_may_be_utf_16_or_a_pipe() {
    let document = document_with(
        &format!("{GEAR}/properties/size"),
        json!({"$ref": "size.yaml"}),
    );
    let folder = Folder::with(&document);
    let files = [
        ("api.json", &*document.to_string()),
        ("size.yaml", "type: integer\ndescription: Größe\n"),
        ("mapping.yaml", "provider:\n  name: shop\n"),
        (
            "overlay.yaml",
            "overlay: 1.0\nactions: [{target: $.info, update: {title: Changed}}]\n",
        ),
    ];
    for (name, text) in files {
        folder.write(name, text);
    }
    let plain = "gen model --spec api.json --overlay overlay.yaml";
    let expected = folder.run(plain, 0);
    assert!(
        ["Größe", "shop_gear", "Changed"]
            .iter()
            .all(|word| expected.0.contains(word))
    );
    for (name, text) in files {
        let text = format!("\u{feff}{}", text.replace('\n', "\r\n"));
        folder.write(
            name,
            text.encode_utf16()
                .flat_map(u16::to_le_bytes)
                .collect::<Vec<_>>(),
        );
    }
    for script in [
        plain,
        "cat api.json | gen model --spec - --overlay <(cat overlay.yaml)",
        "gen model --spec /dev/stdin --overlay overlay.yaml < api.json",
        "cat mapping.yaml | gen model --spec <(cat api.json) --mapping - --overlay overlay.yaml",
    ] {
        assert_eq!(folder.run(script, 0), expected, "{script}");
    }
    for (script, message) in [
        (
            "gen model --spec - --mapping - < api.json",
            "more than once",
        ),
        ("true | gen model --spec -", "`<stdin>` is empty"),
        ("gen model --spec mapping.yaml", "this is a mapping"),
        (
            "gen model --spec api.json --mapping api.json",
            "not a mapping",
        ),
        (
            "rm size.yaml; mkfifo size.yaml; gen model --spec api.json",
            "not a regular file",
        ),
    ] {
        let (_, err) = folder.run(script, 1);
        assert!(err.contains(message), "{script}: {err}");
    }
}

#[test]
fn a_dangling_reference_does_not_affect_other_resources() {
    let (intact, _) = Folder::with(&document()).model("");
    for (pointer, consequence) in [
        ("/paths/~1gears", "this path is skipped"),
        ("/paths/~1gears/post", "this operation is skipped"),
        ("/paths/~1gears/post/requestBody", "any JSON value"),
        ("/paths/~1gears/post/responses/201", "without a body"),
        (
            "/paths/~1gears~1{id}/parameters/0",
            "this parameter is skipped",
        ),
        ("/paths/~1gears~1{id}/put/requestBody", "any JSON value"),
        ("/paths/~1gears~1{id}/get/responses/200", "without a body"),
        ("/components/securitySchemes/token", "scheme is skipped"),
        ("/components/schemas/Gear/properties", "any properties"),
        ("/components/schemas/Gear/properties/id", "any JSON value"),
        (GEAR, "any JSON value"),
    ] {
        for target in ["#/missing", "missing.yaml", &format!("#{pointer}")] {
            let folder = Folder::with(&document_with(pointer, json!({"$ref": target})));
            let (model, err) = folder.model("");
            assert!(
                err.contains("warning[G103]") && err.contains(consequence),
                "{pointer}: {err}"
            );
            assert_eq!(
                model.resources["acme_lamp"], intact.resources["acme_lamp"],
                "{pointer}"
            );
        }
    }
}

#[test]
fn a_dangling_property_is_json_and_keeps_its_sibling_keywords() {
    let size = json!({"$ref": "#/missing", "readOnly": true});
    let folder = Folder::with(&document_with(&format!("{GEAR}/properties/size"), size));
    let (model, _) = folder.model("");
    let attributes = &model.resources["acme_gear"].attributes;
    assert_eq!(attributes["size"].kind, Kind::Json);
    assert_eq!(attributes["size"].presence, Presence::Computed);
    assert_eq!(attributes["name"].kind, Kind::String);
    folder.run("gen model --spec api.json --strict", 1);
}

#[test]
fn underscores_are_refused_only_for_a_new_provider() {
    let folder = Folder::with(&document());
    let provider = "gen provider --spec api.json --out out --sdk 0.1 --strict";
    let named = format!("{provider} --name big_widget");
    assert!(folder.run(&named, 1).1.contains("hyphen"));
    folder.write("old.yaml", "provider: {name: big_widget}");
    assert!(
        folder
            .run(&format!("{provider} --mapping old.yaml"), 0)
            .1
            .contains("`big-widget`")
    );
    folder.run(&named, 0);
}

#[test]
fn a_hyphenated_provider_regenerates_and_passes_its_lifecycle() {
    let mut document = document();
    for schema in ["Gear", "Lamp"] {
        document["components"]["schemas"][schema]["properties"]["size"] =
            json!({"properties": {"width": {"type": "integer"}}});
    }
    let folder = Folder::with(&document);
    let (model, _) = folder.model("--name big-widget");
    assert!(model.resources.contains_key("big-widget_gear"));
    assert_eq!(model.objects.len(), 1);
    assert_eq!(model.endpoint.environment, "BIG_WIDGET_ENDPOINT");
    assert!(!format!("{model:?}").contains("BIG-"));
    let provider = "gen provider --spec api.json --name big-widget --out out --sdk 0.1";
    folder.run(&format!("{provider} && {provider} --check"), 0);
    folder.run("gen test --spec api.json --name big-widget", 0);
}

#[test]
fn a_transliterated_property_yields_to_a_latin_one() {
    let string = json!({"type": "string"});
    let properties = json!({"Razmer": string, "размер": string, "用户ID": string});
    let size = json!({"properties": properties});
    let (model, err) =
        Folder::with(&document_with(&format!("{GEAR}/properties/size"), size)).model("");
    let size = model.resources["acme_gear"].attributes["size"]
        .kind
        .object()
        .expect("an object");
    assert_eq!(size["yong_hu_id"].wire, "用户ID");
    assert_eq!(size["razmer"].wire, "Razmer");
    assert!(err.contains("размер"), "{err}");
}

#[test]
fn one_method_on_identical_paths_is_reported() {
    let mut document = document();
    document["paths"]["/gears/{key}"] = json!({"get": document["paths"]["/gears/{id}"]["get"]});
    let (_, err) = Folder::with(&document).model("");
    assert!(
        err.contains("`GET /gears/{id}` and `GET /gears/{key}` differ"),
        "{err}"
    );
}

#[test]
fn an_operation_may_be_pasted_with_a_no_break_space() {
    let folder = Folder::with(&document());
    folder.write(
        "mapping.yaml",
        "resources: {gear: {read: 'GET /gears/{id}'}}",
    );
    let expected = folder.model("");
    folder.write(
        "mapping.yaml",
        "resources: {gear: {read: 'GET\u{a0}/gears/{id}'}}",
    );
    assert_eq!(folder.model(""), expected);
}
