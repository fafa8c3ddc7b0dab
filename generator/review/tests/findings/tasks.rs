//! An API's tasks: drafted where the document leaves no doubt, and otherwise one question with one repair.

use super::{analyse_into, ids, line, patched, try_analyse};
use gen_model::diagnostic::Sink;
use gen_model::model::Resource;
use gen_review::findings::{Entry, Findings};
use serde_json::{Value, json};

const REPAIR: &str = r#"defaults: {wait: {operation: {url: "/tasks/{id}", field: state, done: [success], fail: [failure], message: message, result: target.id}}}"#;

/// Buoys and beacons, whose writes all return a task.
fn api(patch: &str) -> Value {
    let mut document = line(include_str!("tasks.yaml"));
    for (old, new) in [("/buoys", "/beacons"), ("/buoys/{id}", "/beacons/{id}")] {
        document["paths"][new] = document["paths"][old].clone();
    }
    patched(&document, &line(patch))
}

fn draft(document: &Value, mapping: &str) -> (Resource, Vec<Entry>) {
    let analysis = try_analyse(document, &line(mapping)).unwrap();
    let buoy = analysis.model.resources["acme_buoy"].clone();
    (buoy, Findings::new(&analysis).entries())
}

fn waits(buoy: &Resource) -> Value {
    json!(buoy.waiting.waits)
}

#[track_caller]
fn assert_polls(document: &Value, mapping: &str) {
    let (buoy, questions) = draft(document, mapping);
    let wait = "[{after: [create, update, delete], sign: {path: '/tasks/{id}'}, field: state, done: [success],
        fail: [failure], message: message, result: target.id}]";
    assert_eq!(waits(&buoy), line(wait));
    assert_eq!(
        json!(buoy.operations.create.told),
        json!({"answer": "/target/id"})
    );
    assert_eq!(Vec::from_iter(buoy.attributes.keys()), ["colour", "id"]);
    assert_eq!(ids(&questions), [""; 0]);
}

#[test]
fn the_task_is_polled_and_has_the_id() {
    assert_polls(&api("{}"), "{}");
}

#[test]
fn an_unclear_state_of_what_is_not_called_a_task_is_one_question_with_one_line() {
    let document = api(
        "{components: {schemas: {Task: {properties: {state: {enum: [pending, success, failure, parked]}}}}}}",
    );
    let document = line(&document.to_string().replace("/tasks/", "/errands/"));
    let (buoy, questions) = draft(&document, "{}");
    assert_eq!(waits(&buoy), json!([]));
    assert!(
        questions[0]
            .message
            .contains("whether `parked` ends a task")
    );
    assert_eq!(questions[0].resources, ["acme_beacon", "acme_buoy"]);
    assert_eq!(
        questions[0].repair,
        [REPAIR.replace("/tasks/", "/errands/")]
    );
}

#[test]
fn a_task_is_recognised_under_any_name_but_not_if_users_make_it() {
    let mut document = api("{}");
    let poll = document["paths"]
        .as_object_mut()
        .unwrap()
        .remove("/tasks/{id}");
    document["paths"]["/errands/{id}"] = poll.unwrap();
    assert_eq!(
        waits(&draft(&document, "{}").0)[0]["sign"]["path"],
        "/errands/{id}"
    );
    document["paths"]["/errands"] = json!({"post": document["paths"]["/buoys"]["post"]});
    assert_eq!(waits(&draft(&document, "{}").0), json!([]));
}

#[test]
fn a_task_below_a_parent_is_polled_there() {
    let mut document = api("{}");
    let paths = std::mem::take(document["paths"].as_object_mut().unwrap());
    for (path, mut item) in paths {
        let mut parameters = item["parameters"].as_array().cloned().unwrap_or_default();
        parameters.push(line(
            "{name: bayId, in: path, required: true, schema: {type: string}}",
        ));
        item["parameters"] = parameters.into();
        document["paths"][format!("/bays/{{bayId}}{path}")] = item;
    }
    let analysis = try_analyse(&document, &line("{}")).unwrap();
    assert_eq!(analysis.model.resources.len(), 2);
    for resource in analysis.model.resources.values() {
        assert_eq!(
            waits(resource)[0]["sign"]["path"],
            "/bays/{bay_id}/tasks/{id}"
        );
    }
}

#[test]
fn a_write_that_returns_the_object_starts_no_task() {
    let buoy = "{responses: {'200': {content: {application/json: {schema: {$ref: '#/components/schemas/Buoy'}}}}}}";
    let document = api(&format!("{{paths: {{/buoys: {{post: {buoy}}}}}}}"));
    for mapping in ["{}".to_owned(), REPAIR.to_owned()] {
        let (buoy, _) = draft(&document, &mapping);
        assert_eq!(waits(&buoy)[0]["after"], json!(["update", "delete"]));
        assert_eq!(buoy.operations.create.told, None);
    }
}

#[test]
fn a_resources_own_wait_follows_the_task_unless_it_is_none() {
    let with = |wait: &str| {
        draft(
            &api("{}"),
            &format!("{{resources: {{buoy: {{wait: {wait}}}}}}}"),
        )
        .0
    };
    assert_eq!(with("{after: [delete]}").waiting.waits.len(), 2);
    assert_eq!(waits(&with("none")), json!([]));
    assert!(with("none").operations.create.told.is_some());
}

#[test]
fn a_default_wait_that_cannot_work_is_reported() {
    for (wait, message) in [
        ("{field: state, done: [ready]}", "a wait with `operation`"),
        (
            "{operation: {url: '/tasks/{job.id}'}}",
            "no write returns this task",
        ),
        (
            "{operation: {url: '/tasks/{id}', field: state, done: [ok]}}",
            "does not allow the value `ok`",
        ),
    ] {
        let mut sink = Sink::default();
        let mapping = line(&format!("defaults: {{wait: {wait}}}"));
        drop(analyse_into(&api("{}"), &mapping, &mut sink));
        let reported = format!("{:?}", sink.diagnostics());
        assert!(reported.contains(message), "{reported}");
    }
}

#[test]
fn a_task_with_an_unclear_state_is_polled() {
    let document = api(
        "{components: {schemas: {Task: {properties: {state: {enum: [pending, success, failure, parked]}}}}}}",
    );
    assert_polls(&document, "{}");
}

#[test]
fn the_result_is_named_after_the_object_and_is_no_assignee() {
    for (properties, result) in [
        (
            "outcome: {properties: {resourceId: {type: string}}}",
            json!("outcome.resourceId"),
        ),
        ("buoy_id: {type: string}", json!("buoy_id")),
        ("assignee: {properties: {id: {type: string}}}", Value::Null),
    ] {
        let patch = format!(
            "{{components: {{schemas: {{Task: {{properties: {{target: null, {properties}}}}}}}}}}}"
        );
        let (buoy, _) = draft(&api(&patch), "{resources: {buoy: /buoys}}");
        assert_eq!(waits(&buoy)[0]["result"], result, "{properties}");
    }
}

#[test]
fn a_wait_without_a_result_is_a_question() {
    let document = api(
        "{paths: {/buoys: {get: null}}, components: {schemas: {Task: {properties: {target: null}}}}}",
    );
    let (_, questions) = draft(&document, "{resources: {buoy: /buoys}}");
    assert!(
        questions
            .iter()
            .any(|one| one.message.contains("its wait has no `result`"))
    );
}

#[test]
fn an_object_that_users_edit_is_no_task() {
    let document = line(include_str!("chores.yaml"));
    let analysis = try_analyse(&document, &Value::Null).unwrap();
    assert_eq!(waits(&analysis.model.resources["acme_action"]), json!([]));
    assert_eq!(ids(&Findings::new(&analysis).entries()), ["state.gone"]);
}

#[test]
fn no_id_is_read_from_a_property_of_the_simulated_server() {
    let document = line(include_str!("linked_tasks.yaml"));
    let analysis = try_analyse(&document, &Value::Null).unwrap();
    let kiln = &analysis.model.resources["acme_studio_kiln"];
    assert_eq!(
        json!(kiln.operations.create.told),
        json!({"answer": "/outcome/resourceId"})
    );
}

#[test]
fn a_draft_asks_for_an_id_that_only_a_key_of_a_map_may_have() {
    let document = patched(
        &line(include_str!("linked_tasks.yaml")),
        &line("{components: {schemas: {Task: {properties: {outcome: null}}}}}"),
    );
    let analysis = try_analyse(&document, &line("{}")).unwrap();
    let kiln = &analysis.model.resources["acme_studio_kiln"];
    assert_eq!(kiln.operations.create.told, None);
    assert!(ids(&Findings::new(&analysis).entries()).contains(&"key.missing/id"));
}

#[test]
fn the_id_of_a_nested_task_is_not_that_of_the_object() {
    let nested = "{responses: {'200': {content: {application/json: {schema:
        {$ref: null, properties: {task: {$ref: '#/components/schemas/Task'}}}}}}}}";
    let document = api(&format!("{{paths: {{/buoys: {{post: {nested}}}}}}}"));
    let mapping = "resources: {buoy: /buoys}";
    let told = json!(draft(&document, mapping).0.operations.create.told);
    assert_eq!(told, json!({"answer": "/task/target/id"}));
}

#[test]
fn a_stage_is_no_success_and_a_second_enum_may_have_the_outcome() {
    let task = |properties: &str| {
        let patch = format!("{{components: {{schemas: {{Task: {{properties: {properties}}}}}}}}}");
        waits(&draft(&api(&patch), "{}").0)[0].clone()
    };
    let staged = task("{state: {enum: [pending, validation_completed, completed, failed]}}");
    assert_eq!(staged["done"], json!(["completed"]));
    let graded =
        task("{state: {enum: [running, stopped]}, grade: {type: string, enum: [ok, error]}}");
    assert_eq!(
        [&graded["done"], &graded["outcome"], &graded["success"]],
        [&json!(["stopped"]), &json!("grade"), &json!(["ok"])]
    );
}

#[test]
fn a_202_gives_timeouts_and_is_a_question_unless_its_task_is_followed() {
    for (header, is_asked) in [("X-Ticket", true), ("Operation-Location", false)] {
        let accepted =
            json!({"description": "Accepted", "headers": {header: {"schema": {"type": "string"}}}});
        let mut document = super::table().document;
        document["paths"]["/kilns/{id}"]["put"]["responses"]["202"] = accepted;
        let analysis = try_analyse(&document, &line("{}")).unwrap();
        assert!(
            !analysis.model.resources["acme_kiln"]
                .waiting
                .timeouts
                .is_empty()
        );
        let questions = Findings::new(&analysis).entries();
        assert_eq!(
            ids(&questions),
            &["state.unawaited/update"][..usize::from(is_asked)]
        );
    }
}
