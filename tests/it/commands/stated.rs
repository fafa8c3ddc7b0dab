//! The mock follows what a mapping states, within the document's schemas, and `gen test` says so.

mod elements;

use super::{Project, assert_has};
use openapi_mock::{Document, Mock, Options};
use serde_json::{Value, json};
use std::time::Duration;
use tfsdk_acceptance::{Cases, Checks, Target, Test};

const MILLS: &str = include_str!("stated/mills.yaml");
const FROM: &str = "attributes: {sails: {from: rigging.count}}";
const STAFF: &str = "list: 'GET /mills/{id}/staff', key: login, add: 'POST /mills/{id}/enrol'";

fn mill(entry: &str) -> Project {
    let project = Project::new(MILLS);
    let mapping = format!("generate: {{resources: listed}}\nresources: {{mill: {{{entry}}}}}");
    project.write("mapping.yaml", &mapping);
    project
}

fn report(entry: &str) -> Value {
    mill(entry).json("test --timeout 20")["resources"]["acme_mill"].take()
}

/// The keys of the statements that were `followed`, or not.
fn keys(report: &Value, followed: bool) -> Vec<&str> {
    let statements = report["mapping"].as_array().into_iter().flatten();
    let chosen = statements.filter(|one| one["followed"] == followed);
    chosen.filter_map(|one| one["key"].as_str()).collect()
}

#[test]
fn a_right_correction_passes_on_the_mappings_word() {
    let members = format!("members: {{staff: {{{STAFF}, remove: 'POST /mills/{{id}}/dismiss'}}}}");
    for (key, entry) in [
        ("from", FROM),
        (
            "from",
            "attributes: {turning: {from: {at: brake, as: {'true': released, 'false': applied}}}}",
        ),
        ("members", &members),
        ("wait", "wait: {field: phase, done: [milling]}"),
        (
            "wait",
            "wait: {after: [create], operation: {url: 'header:Work', field: stage, done: [over]}}",
        ),
        (
            "wait",
            "wait: {operation: {url: '/chores/{chore}', field: stage, done: [over]}}",
        ),
        ("gone", "gone: {status: 400, body: {code: NO_MILL}}"),
        (
            "soft_delete",
            "soft_delete: {field: phase, values: [raised]}",
        ),
        (
            "then",
            "then: ['POST /mills/{id}/paint'], read: ['GET /mills/{id}', 'GET /mills/{id}/look']",
        ),
    ] {
        let report = report(entry);
        assert_eq!(report["steps"]["destroy"], "passed", "{entry}: {report}");
        assert!(keys(&report, true).contains(&key), "{entry}: {report}");
        assert!(keys(&report, false).is_empty(), "{entry}: {report}");
    }
}

#[test]
fn the_mock_and_the_sheet_follow_switched_values() {
    for (exercise, name, effect, on_sheet) in [
        (
            "status-is-set-by-two-operations",
            "pump",
            "sets status to INACTIVE",
            "sets status to INACTIVE",
        ),
        (
            "disk-is-attached-and-moved",
            "disk",
            "requires that host_id is null",
            "needs host_id to be null: otherwise other follow-up requests set that first",
        ),
    ] {
        let folder = tests::build::root().join("tests/exercises").join(exercise);
        let read = |file| std::fs::read_to_string(folder.join(file)).unwrap();
        let project = Project::new(&read("openapi.yaml"));
        project.write("mapping.yaml", &read("mapping.yaml"));
        let report = project.json("test --timeout 20")["resources"][format!("acme_{name}")].take();
        assert_eq!(report["steps"]["destroy"], "passed", "{report}");
        assert!(keys(&report, true).contains(&"then"), "{report}");
        assert!(keys(&report, false).is_empty(), "{report}");
        assert_has(
            &project.text(&format!("review {name}")),
            &[on_sheet, "changed by calling POST"],
        );
        assert_has(&project.text(&format!("explain {name}")), &[effect]);
    }
}

#[test]
fn only_a_pass_that_rests_on_the_mapping_says_so() {
    assert_has(
        &mill(FROM).text("test"),
        &[
            "assumes the mapping is right",
            "  acme_mill: from, operations\n",
            "1 passed, 0 failed, 0 skipped",
        ],
    );
    assert_has(
        &mill(FROM).text("test --verbose"),
        &["from: responses have `sails` at `/rigging/count`"],
    );
    let plain = report("attributes: {name: {description: Its name.}}");
    assert_eq!(plain["steps"]["destroy"], "passed");
    assert_eq!(plain.get("mapping"), None);
}

#[test]
fn a_property_that_the_schema_excludes_is_a_skip_with_that_reason() {
    let text = mill("attributes: {sails: {from: vanes, undocumented: true}}").text("test");
    assert_has(
        &text,
        &[
            "needs a live test",
            "not followed (from): the response of `GET /mills/{id}` has no `/vanes`",
            "0 passed, 0 failed, 1 skipped",
        ],
    );
}

#[test]
fn a_wrong_line_that_the_small_configuration_misses_is_not_confirmed() {
    let members = format!("members: {{staff: {{{STAFF}, remove: 'POST /mills/{{id}}/enrol'}}}}");
    for (key, entry) in [
        ("from", "attributes: {grain: {from: brake}}"),
        ("members", &members),
        ("gone", "gone: [404, {status: 200, body: {phase: lost}}]"),
        (
            "wait",
            "wait: {operation: {url: 'header:Job', field: stage, done: [over]}}",
        ),
    ] {
        let report = report(entry);
        assert!(keys(&report, false).contains(&key), "{entry}: {report}");
    }
    assert_has(&mill(&members).text("test"), &["mapping not confirmed"]);
}

#[test]
fn the_delete_of_another_collection_still_fails() {
    let output = mill("delete: 'DELETE /pumps/{id}'").output("test", 1);
    assert_has(
        &String::from_utf8_lossy(&output.stdout),
        &["`DELETE /pumps/{id}` belongs to `POST /pumps`"],
    );
}

#[test]
fn a_login_returns_its_token_where_the_mapping_has_it() {
    let project = mill("at: /mills");
    let login = "provider: {auth: {login: {call: POST /entry, token: pass}}}";
    let mapping = format!("{}\n{login}", project.read("mapping.yaml"));
    project.write("mapping.yaml", &mapping);
    let report = project.json("test")["resources"]["acme_mill"].take();
    assert_eq!(report["requests"][0], "POST /entry 200");
    assert_eq!(report["steps"]["destroy"], "passed");
}

#[test]
fn a_create_that_sends_and_gets_a_list_of_one_passes() {
    let project = Project::new(include_str!("stated/edges.yaml"));
    project.write(
        "mapping.yaml",
        r#"
resources:
  app_dependency:
    create: {call: POST /app_dependencies/associate, wrap: edges.0}
    read: {list: "GET /app_dependencies/apps/{upstream_id}", where: {id: id}}
    delete:
      call: POST /app_dependencies/disassociate
      body: {edges: [{upstream: {id: "{upstream_id}"}, downstream: {id: "{downstream_id}"}}]}
    import: "{upstream_id}/{id}"
"#,
    );
    assert_has(&project.text("test"), &["1 passed, 0 failed, 0 skipped"]);
}

#[test]
fn objects_with_requests_of_their_own_are_added_and_changed() {
    let document = include_str!("../../exercises/elements-have-own-requests/openapi.yaml");
    let project = Project::new(document);
    let mapping = include_str!("../../exercises/elements-have-own-requests/mapping.yaml");
    project.write("mapping.yaml", mapping);
    let report = project.json("test rack --name acme")["resources"]["acme_rack"].take();
    assert_eq!(
        keys(&report, true),
        ["operations", "members", "members", "members"]
    );
    assert!(keys(&report, false).is_empty(), "{report}");
}

fn document_of_crate(project: &Project) -> Document {
    project.text("provider --out crate --sdk 0.1");
    let text = project.read("crate/tests/openapi.json");
    Document::new(serde_json::from_str(&text).expect("JSON")).expect("a document")
}

#[test]
fn the_tests_of_a_crate_follow_the_mapping_too() {
    let project = mill(FROM);
    let document = document_of_crate(&project);
    let cases: Cases = serde_yaml::from_str(&project.read("crate/tests/cases.yaml")).unwrap();
    let model = serde_json::from_value(project.json("model")).expect("a model");
    let target = Target::Declaration(generator::declared::provider(&model));
    let checks = Checks::default();
    let test = Test::new(&cases, &checks, "acme_mill", Duration::from_secs(60));
    let report = test.on_mock(&document, target);
    assert_eq!((report.failure(), report.followed().len()), (None, 2));
    let unaided = test.on_mock(&document.following(&[]), target);
    assert!(unaided.outcome.skipped.is_some(), "{unaided:?}");
}

#[tokio::test]
async fn a_mock_follows_every_description_by_default() {
    let document = document_of_crate(&mill(FROM));
    let mock = Mock::start(document, Options::default()).await.unwrap();
    let body = json!({"name": "Old", "sails": 4}).to_string();
    let request = format!(
        "POST /mills HTTP/1.0\r\ncontent-type: application/json\r\ncontent-length: {}\r\n\r\n{body}",
        body.len()
    );
    let address = mock.url().replace("http://", "");
    let send = move || {
        let mut stream = std::net::TcpStream::connect(address)?;
        std::io::Write::write_all(&mut stream, request.as_bytes())?;
        std::io::read_to_string(stream)
    };
    let response = tokio::task::spawn_blocking(send).await.unwrap().unwrap();
    assert_has(&response, &[r#""rigging":{"count":4}"#]);
    assert_eq!(Vec::from_iter(mock.objects().keys()), ["/mills/id101"]);
}
