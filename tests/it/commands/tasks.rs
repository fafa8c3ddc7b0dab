//! A provider for an API whose writes return tasks, on the mock and on a server.

use super::{Project, assert_has};
use fake_api::FakeApi;
use generator::diagnostic::Sink;
use generator::source::Sources;
use generator::{Inputs, declared, understand};
use serde_json::json;
use tfsdk_rest::RestProvider;
use tfsdk_testing::{Core, Failure};

const DOCUMENT: &str = include_str!("../../../generator/review/tests/findings/tasks.yaml");

#[test]
fn the_mock_fails_a_provider_that_does_not_poll_the_task() {
    let errands = DOCUMENT.replace("/tasks", "/errands");
    for document in [DOCUMENT, &errands] {
        assert_has(
            &Project::new(document).text("test"),
            &["1 passed, 0 failed"],
        );
    }

    // Inference leaves a state that it does not know to the mapping.
    let project = Project::new(&errands.replace("failure]", "failure, parked]"));
    let report = String::from_utf8(project.output("test", 1).stdout).expect("UTF-8");
    assert_has(&report, &["0 passed, 1 failed", "state.unawaited/task"]);

    let repair = project.json("coverage")["questions"][0]["repair"][0].clone();
    project.write("mapping.yaml", repair.as_str().expect("a repair"));
    assert_has(&project.text("test"), &["1 passed, 0 failed"]);
}

#[test]
fn a_wait_that_lacks_its_result_does_not_pass() {
    let mut document: serde_json::Value = serde_yaml::from_str(DOCUMENT).expect("YAML");
    document["paths"]["/buoys"]
        .as_object_mut()
        .expect("a path")
        .remove("get");
    let task = document["components"]["schemas"]["Task"]["properties"].as_object_mut();
    task.expect("properties").remove("target");
    let project = Project::new(&document.to_string());
    let wait = "{operation: {url: '/tasks/{id}', field: state, done: [success]}}";
    project.write(
        "mapping.yaml",
        &format!("{{defaults: {{wait: {wait}}}, resources: {{buoy: /buoys}}}}"),
    );
    assert_has(
        &project.text("test"),
        &["0 passed", "its wait has no `result`"],
    );
}

/// The verdict of the step in which the mock makes each task fail.
fn failed_task(project: &Project, exit_code: i32) -> serde_json::Value {
    let output = project.output("test --format json", exit_code);
    let report: serde_json::Value = serde_json::from_slice(&output.stdout).expect("JSON");
    let mut resources = report["resources"].as_object().expect("resources").values();
    resources.next().expect("a resource")["steps"]["failed_task"].clone()
}

fn with_wait(document: &str, safeguards: &str, wait: &str) -> Project {
    let project = Project::new(document);
    let wait = format!("{{url: '/tasks/{{id}}', field: state, result: target.id, {wait}}}");
    let mapping =
        format!("{{defaults: {{safeguards: {{{safeguards}}}, wait: {{operation: {wait}}}}}}}");
    project.write("mapping.yaml", &mapping);
    project
}

#[test]
fn an_inferred_wait_fails_the_apply_whose_task_fails() {
    let linked = include_str!("../../../generator/review/tests/findings/linked_tasks.yaml");
    for document in [DOCUMENT, linked] {
        assert_eq!(failed_task(&Project::new(document), 0), "passed");
    }
}

#[test]
fn the_mock_takes_no_to_do_item_for_a_task() {
    let chores = include_str!("../../../generator/review/tests/findings/chores.yaml");
    assert!(failed_task(&Project::new(chores), 0).is_null());
}

#[test]
fn a_wait_that_takes_another_state_for_success_does_not_pass() {
    let project = with_wait(DOCUMENT, "", "done: [success], fail: [failure]");
    assert_eq!(failed_task(&project, 0), "passed");

    for done in ["done: [success, failure]", "done: [success, pending]"] {
        let verdict = failed_task(&with_wait(DOCUMENT, "", done), 1).to_string();
        assert_has(&verdict, &["succeeds although its task fails"]);
    }
}

#[test]
fn without_the_safeguard_a_wait_that_lacks_its_failure_is_reported_and_passes() {
    let verdict = failed_task(
        &with_wait(DOCUMENT, "known_outcomes: false", "done: [success]"),
        0,
    );
    assert_has(
        verdict["not_applicable"].as_str().expect("a reason"),
        &["polls until its timeout if `state` is `failure`"],
    );
}

#[test]
fn the_mock_gives_no_other_object_in_a_task_the_id() {
    let mut document: serde_json::Value = serde_yaml::from_str(DOCUMENT).expect("YAML");
    let collection = document["paths"]["/buoys"].as_object_mut();
    collection.expect("a path").remove("get");
    let document = document.to_string().replace("target", "assignee");
    let project = Project::new(&document);
    project.write("mapping.yaml", "{version: 7, resources: {buoy: /buoys}}");
    let report = String::from_utf8(project.output("test", 1).stdout).expect("UTF-8");
    assert_has(&report, &["0 passed", "its wait has no `result`"]);
}

#[tokio::test]
async fn the_id_may_appear_only_in_the_finished_task() -> Result<(), Failure> {
    let api = FakeApi::scripted(|line, _| match line {
        "GET /tasks/t1" => (
            200,
            json!({"id": "t1", "state": "success", "target": {"id": "b1"}}),
        ),
        "GET /buoys/b1" => (200, json!({"id": "b1", "colour": "red"})),
        "POST /buoys" => (200, json!({"id": "t1", "state": "pending"})),
        _ => (404, json!({})),
    });
    let sources = Sources::default();
    let document = sources.add("openapi.yaml".as_ref(), DOCUMENT.to_owned());
    let inputs = Inputs {
        document: document.expect("a document"),
        ..Inputs::default()
    };
    let model = understand(sources, &inputs, &mut Sink::default())
        .1
        .expect("a model");
    let service = tfsdk::serve::service(RestProvider::new(declared::provider(&model)));
    let mut core = Core::direct(service).await?;
    core.configure(json!({"endpoint": api.url})).await?;

    let config = json!({"colour": "red"});
    let plan = core.plan("acme_buoy.b", config.clone()).await?;
    assert!(core.apply_plan(&plan, config).await?.is_empty());
    assert_eq!(
        core.state("acme_buoy.b").expect("a state").json()["id"],
        "b1"
    );
    assert_eq!(
        api.lines(),
        [
            "GET /buoys",
            "POST /buoys",
            "GET /tasks/t1",
            "GET /buoys/b1"
        ]
    );
    core.shut_down().await
}
