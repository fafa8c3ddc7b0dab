//! `gen import` writes no value that looks like a secret.

use super::{Project, assert_has};
use crate::runtime::advice::{line_with, merged};
use fake_api::FakeApi;
use serde_json::{Value as Json, json};

const DOCUMENT: &str = r##"
openapi: 3.0.3
info: {title: Acme, version: "1"}
servers: [{url: "https://acme.invalid"}]
paths:
  /dbs:
    get:
      responses:
        "200":
          description: ok
          content: {application/json: {schema: {type: array, items: {$ref: "#/components/schemas/Db"}}}}
    post:
      requestBody:
        content: &db {application/json: {schema: {$ref: "#/components/schemas/Db"}}}
      responses: {"201": {description: ok, content: *db}}
  /dbs/{id}:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get: {responses: {"200": {description: ok, content: *db}}}
    delete: {responses: {"204": {description: ok}}}
components:
  schemas:
    Db:
      type: object
      required: [name, signing_key]
      properties:
        id: {type: string, readOnly: true}
        name: {type: string}
        title: {type: string, description: This is confidential.}
        signing_key: {type: string}
        ConnectionString: {type: string}
        access-key2: {type: string}
        material: {type: string, description: The private key in PEM.}
        recoveryCodes: {type: array, items: {type: string}}
        secrets: {type: object, additionalProperties: {type: string}}
        seed: {type: string, enum: [fixed, random]}
        replicas:
          type: array
          items:
            type: object
            required: [SMTPPass]
            properties: {host: {type: string}, SMTPPass: {type: string}, dsn: {type: string}}
"##;

/// The report and all written files.
async fn import(mapping: &str) -> (String, String) {
    let db = json!({
        "id": "1", "name": "main", "title": "hunter2", "seed": "fixed", "signing_key": "hunter2",
        "ConnectionString": "hunter2", "access-key2": "hunter2", "material": "hunter2",
        "recoveryCodes": ["hunter2"], "secrets": {"a": "hunter2"},
        "replicas": [{"host": "db.example", "SMTPPass": "hunter2", "dsn": "hunter2"}],
    });
    let respond = move |line: &str, _: &Json| match line {
        "GET /dbs" => (200, json!([db])),
        _ => (200, db.clone()),
    };
    let api = FakeApi::scripted(respond);
    let project = Project::new(DOCUMENT);
    project.write("mapping.yaml", mapping);
    let out = tempfile::tempdir().expect("a folder");
    let mut command = project.command("import");
    command.arg("--out").arg(out.path());
    let output = command.env("ACME_ENDPOINT", &api.url).output();
    let output = output.expect("gen runs");
    let report = String::from_utf8([output.stdout, output.stderr].concat()).expect("UTF-8");
    assert!(output.status.success(), "{report}");
    let files = std::fs::read_dir(out.path()).expect("a folder");
    let read = files.map(|file| std::fs::read_to_string(file.expect("a file").path()));
    (report, read.map(|text| text.expect("text")).collect())
}

#[tokio::test(flavor = "multi_thread")]
async fn likely_secrets_are_not_written_at_any_depth_or_spelling() {
    let renamed = "resources: {db: {attributes: {connection_string: {rename: target}}}}";
    let (report, files) = import(renamed).await;
    assert!(!files.contains("hunter2"), "{files}");
    assert!(!report.contains("hunter2"), "{report}");
    assert_has(
        &files,
        &["\"main\"", "\"fixed\"", "\"db.example\"", "= var."],
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn the_mapping_can_confirm_that_a_value_is_no_secret() {
    for mapping in [
        "resources: {db: {attributes: {signing_key: {sensitive: false}}}}",
        "rules: [{match: '*:signing_key', sensitive: false}]",
    ] {
        let (report, files) = import(mapping).await;
        assert_eq!(files.matches("hunter2").count(), 1, "{files}");
        assert!(!report.contains("`signing_key` looks like"), "{report}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_type_whose_id_is_a_secret_is_skipped() {
    let (report, files) = import("resources: {db: {id: signing_key}}").await;
    assert!(!files.contains("hunter2"), "{files}");
    assert_has(&report, &["skipped: acme_db"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn an_id_that_looks_like_a_secret_gets_the_line_that_imports_it() {
    let before = "resources: {db: {id: name, attributes: {name: {rename: passphrase}}}}";
    let (report, note) = (import(before).await.0, "its ID looks like a secret");
    assert_has(&report, &[note]);
    let line = line_with(&report, "passphrase: {sensitive: false}");
    let report = import(&merged(before, line)).await.0;
    assert!(!report.contains(note), "{report}");
}
