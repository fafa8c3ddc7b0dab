//! `gen test` passes right mappings whose values or paths could mislead the mock or the test.

use super::Project;

const TASKS: &str = "
openapi: 3.0.3
info: {title: Acme, version: '1'}
paths:
  /tasks:
    post:
      requestBody: &body
        content: &content
          application/json: {schema: {$ref: '#/components/schemas/Task'}}
      responses: &task
        '200': {description: The task, content: *content}
  /tasks/{id}:
    parameters: &id [{name: id, in: path, required: true, schema: {type: string}}]
    get: {responses: *task}
    patch: {requestBody: *body, responses: *task}
    delete: &empty {responses: {'204': {description: Done}}}
  /stars/{id}:
    parameters: *id
    post: *empty
    delete: *empty
components:
  schemas:
    Task:
      type: object
      required: [urgent]
      properties:
        id: {type: string, readOnly: true}
        archived: {type: boolean}
        urgent: {type: integer}
        star: {type: object, properties: {lit: {type: boolean}}}
";

#[track_caller]
fn assert_passes(resources: &str) {
    let project = Project::new(TASKS);
    let mapping = format!("version: 5\nresources: {{{resources}}}");
    project.write("mapping.yaml", &mapping);
    let report = project.text("test task --attributes");
    assert!(report.contains(" 0 failed, 0 skipped"), "{report}");
    assert!(!report.contains("not confirmed"), "{report}");
}

#[test]
fn a_boolean_that_is_sent_as_a_number_is_returned_as_one() {
    assert_passes("task: {at: /tasks, attributes: {urgent: {type: bool, to: {as: number}}}}");
}

#[test]
fn the_test_leaves_the_reset_to_the_destroy() {
    assert_passes("task: {at: /tasks, on_destroy: {reset: {archived: true}}}");
}

#[test]
fn the_data_source_of_another_part_of_the_response_is_not_read() {
    assert_passes(
        "task: /tasks, star: {create: 'POST /stars/{id}', delete: 'DELETE /stars/{id}', \
         read: {call: 'GET /tasks/{id}', unwrap: star}, soft_delete: {field: lit, values: [false]}}",
    );
}
