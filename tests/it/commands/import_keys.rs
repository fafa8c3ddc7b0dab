//! `gen import` counts objects only after a request, also where their ids are not in a path.

use super::{Project, assert_has};
use fake_api::FakeApi;
use serde_json::json;

const START: &str = "
openapi: 3.0.3
info: {title: Acme, version: '1'}
x-parts:
  - &schema {type: object, required: [name], properties: {name: {type: string}, colour: {type: string}}}
  - &one {description: ok, content: {application/json: {schema: *schema}}}
  - &all {'200': {description: ok, content: {application/json: {schema: {type: array, items: *schema}}}}}
  - &key {content: {application/json: {schema: {type: object, required: [name], properties: {name: {type: string}}}}}}
  - &shop {name: shop, in: query, required: true, schema: {type: string}}
  - &name {name: name, in: query, required: true, schema: {type: string}}
paths:";

const IN_BODY: &str = "
  /widgets/create: {post: {requestBody: *one, responses: {'200': *one}}}
  /widgets/get: {post: {requestBody: *key, responses: {'200': *one}}}
  /widgets/delete: {post: {requestBody: *key, responses: {'204': {description: ok}}}}
  ";

const IN_QUERY: &str = "
  /widgets/create: {post: {parameters: [*shop], requestBody: *one, responses: {'200': *one}}}
  /widgets/get: {get: {parameters: [*shop, *name], responses: {'200': *one}}}
  /widgets/delete: {post: {parameters: [*shop, *name], responses: {'204': {description: ok}}}}
  /widgets/list: {get: {parameters: [*shop], responses: *all}}";

const LIST: &str = "/widgets/list: {post: {responses: *all}}";

/// The report and the first request.
fn import(paths: &[&str], mapping: &str, words: &str) -> (String, Option<String>) {
    let api = FakeApi::scripted(|line, body| match line.split_once("name=") {
        _ if line.contains("/list") => (200, json!([{"name": "a"}, {"name": "b"}])),
        Some((_, name)) => (200, json!({"name": name[..1]})),
        None => (200, body.clone()),
    });
    let project = Project::new(&(START.to_owned() + &paths.concat()));
    project.write("mapping.yaml", &format!("version: 3\n{mapping}"));
    let output = project
        .command(words)
        .env("ACME_ENDPOINT", &api.url)
        .output()
        .expect("gen runs");
    let report = String::from_utf8([output.stdout, output.stderr].concat()).expect("UTF-8");
    assert!(
        output.status.success() && !report.contains("review"),
        "{report}"
    );
    (report, api.take().into_iter().next().map(|(line, _)| line))
}

#[test]
fn objects_with_a_key_in_the_body_or_query_are_imported() {
    for (paths, words, request) in [
        (&[IN_BODY, LIST][..], "import", "POST /widgets/list"),
        (
            &[IN_BODY],
            "import --set name=a --set name=b",
            "POST /widgets/get",
        ),
        (
            &[IN_QUERY],
            "import --set shop=s",
            "GET /widgets/list?shop=s",
        ),
    ] {
        let (report, first) = import(paths, "", words);
        assert_has(&report, &["2 acme_widget"]);
        assert_eq!(first.as_deref(), Some(request));
    }
}

#[test]
fn without_a_safe_list_the_type_is_skipped() {
    for (paths, mapping) in [
        ([IN_BODY, ""], ""),
        ([IN_QUERY, ""], ""),
        ([IN_BODY, LIST], "ignore: [POST /widgets/list]"),
        ([IN_BODY, "/widgets/index: {post: {responses: *all}}"], ""),
        (
            [
                IN_BODY,
                "/widgets/list: {post: {summary: Create a list, responses: *all}}",
            ],
            "",
        ),
        (
            [
                IN_BODY,
                "/widgets/list: {post: {requestBody: *key, responses: *all}}",
            ],
            "",
        ),
    ] {
        let (report, first) = import(&paths, mapping, "import");
        assert_has(&report, &["skipped: acme_widget: ", "=VALUE`"]);
        assert!(first.is_none() && !report.contains("0 acme"), "{report}");
    }
}

#[test]
fn the_children_of_a_failed_list_are_not_counted() {
    let api = FakeApi::scripted(|_, _| (403, json!({})));
    let project = Project::new(include_str!("club.yaml"));
    let output = project
        .command("import")
        .env("CLUB_ENDPOINT", &api.url)
        .output();
    let report = String::from_utf8(output.expect("gen runs").stdout).expect("UTF-8");
    assert_has(
        &report,
        &["member: its parent `club_team` could not be listed"],
    );
    assert!(!report.contains("member\n"), "{report}");
    assert!(!report.contains("0 club_"), "{report}");
}
