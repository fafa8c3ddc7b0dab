//! The id of a new object is proved by reading it back.

use super::*;
use crate::declaration::operation_at;
use crate::mock::{Answer, Front, Mock, answer, text};
use crate::resource::identity::evidence;
use proptest::prelude::*;
use tfsdk::Value;
use tfsdk::resource::{ImportRequest, ImportResponse};
use tfsdk::value::json::Json;

static CUP: &[Attribute] = &[
    string("id").computed().keeps_prior_value(),
    string("name").required(),
];
const CUPS: Binding = Binding::new()
    .create(post("/cups"))
    .read(get("/cups/{name_or_ref}"))
    .path_parameters(&[("name_or_ref", "id")])
    .import_id("{id}");
static BY_ID: Resource = Resource::new("kiosk_cup", CUP, &CUPS);
static BY_NAME: Resource = Resource::new(
    "kiosk_cup",
    CUP,
    &CUPS.path_parameters(&[("name_or_ref", "name")]),
);
static BY_TASK: Resource = Resource::new(
    "kiosk_cup",
    CUP,
    &CUPS.waits(&[operation_at("/tasks/{id}").field("status").done(&["done"])]),
);

/// The new cup is at `/cups/c7`, someone else's at `/cups/1`.
async fn server(created: Answer) -> Mock {
    Mock::start(move |call| match call.line.as_str() {
        "POST /cups" => created.clone(),
        "GET /cups/c7" | "GET /cups/alias" => answer(200, r#"{"id": "c7", "name": "Tea"}"#),
        "GET /cups/1" => answer(200, r#"{"id": "1", "name": "Foreign"}"#),
        "GET /tasks/1" => answer(200, r#"{"id": 1, "status": "done", "cupId": "c7"}"#),
        "GET /tasks/2" => answer(
            200,
            r#"{"id": 2, "state": "FAILED", "error": {"message": "no clay"}}"#,
        ),
        _ => answer(404, "{}"),
    })
    .await
}

async fn create(resource: &'static Resource, created: Answer) -> (Value, String, usize) {
    let mock = server(created).await;
    let response = Front::new(resource, &mock)
        .await
        .create(&[("name", "Tea".into())])
        .await;
    (
        response.state().cloned().unwrap_or_default(),
        text(&response.diagnostics),
        mock.calls().len(),
    )
}

#[tokio::test]
async fn any_evidence_in_the_response_leads_to_the_object() {
    for created in [
        answer(201, r#"{"id": "c7", "name": "Tea"}"#),
        answer(201, r#"{"id": "1", "name": "Tea"}"#).header("location", "/cups/c7"),
        answer(201, r#"{"id": "1", "uuid": "c7", "name": "Tea"}"#),
        answer(201, r#"{"owner": {"id": "1"}, "data": {"id": "c7"}}"#),
        answer(201, r#"{"ok": true, "cup": {"id": "c7"}}"#),
        answer(201, r#"{"cup_id": "c7"}"#),
        answer(201, r#"{"parent": "/cups/1", "shop_href": "/cups/c7"}"#),
        answer(
            201,
            r#"{"_links": {"self": {"href": "https://h/v1/cups/c7"}}}"#,
        ),
        answer(201, r#""c7""#),
        answer(202, r#"{"id": 1}"#).header("location", "/tasks/1"),
    ] {
        let body = String::from_utf8(created.raw.clone().unwrap()).unwrap();
        let budget = if created.status == 202 { 4 } else { 3 };
        let (state, messages, requests) = create(&BY_ID, created).await;
        assert_eq!(
            (state.attribute("id"), messages.as_str()),
            (Some(&"c7".into()), ""),
            "{body}"
        );
        assert!(requests <= budget, "{body}: {requests}");
    }
}

#[tokio::test]
async fn the_id_of_a_task_is_not_that_of_the_object() {
    let (state, messages, _) = create(&BY_TASK, answer(202, r#"{"id": 1}"#)).await;
    assert_eq!(
        (state.attribute("id"), messages.as_str()),
        (Some(&"c7".into()), "")
    );
}

#[tokio::test]
async fn an_undeclared_task_fails_the_create() {
    let (state, messages, _) = create(&BY_ID, answer(202, r#"{"task": "/tasks/2"}"#)).await;
    assert!(
        state.is_null() && messages.contains("no clay"),
        "{messages}"
    );
}

#[tokio::test]
async fn an_id_that_reads_another_object_is_not_stored() {
    for body in [r#"{"id": "1", "name": "Tea"}"#, r#"{"data": {"id": "1"}}"#] {
        let (state, messages, _) = create(&BY_ID, answer(201, body)).await;
        assert_eq!(state, Value::Null, "{body}");
        assert!(
            messages.contains("with the configured `name`")
                && messages.contains("under `id`")
                && !messages.contains("id: "),
            "{messages}"
        );
    }
}

#[tokio::test]
async fn an_object_that_its_name_does_not_address_can_be_destroyed() {
    let (state, messages, _) =
        create(&BY_NAME, answer(201, "").header("location", "/cups/c7")).await;
    assert_eq!(state.attribute("name"), Some(&"c7".into()));
    assert!(
        messages.contains(r#"{id: "header:Location"}"#),
        "{messages}"
    );
}

#[tokio::test]
async fn an_import_takes_a_name_a_path_or_a_url() {
    let front = Front::new(&BY_ID, &server(answer(500, "")).await).await;
    for id in [
        "c7",
        "alias",
        "cups/c7",
        "/cups/c7/",
        "https://h/v1/cups/c7",
    ] {
        let mut response = ImportResponse {
            state: front.object(&[]),
            ..ImportResponse::default()
        };
        let request = ImportRequest {
            context: &front.context,
            id,
            identity: None,
        };
        front.resource.import_state(request, &mut response).await;
        assert_eq!(response.state.attribute("id"), Some(&"c7".into()), "{id}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: prop::test_runner::RngSeed::Fixed(17), ..ProptestConfig::default() })]

    #[test]
    fn no_candidate_leaves_the_collection(link in "(https://h)?(/(cups|\\.\\.|%2e%2e|%2F|a|é|\\?|)){0,5}") {
        let resource = crate::resource::RestResource::new(&BY_ID, None);
        let mut evidence = evidence::evidence(resource.declaration).unwrap();
        evidence.add_link(&link, "");
        evidence.add_body(&Json::String(link), "", crate::resource::identity::evidence::Source::Id);
        for candidate in evidence.candidates {
            if let Ok((path, _)) = crate::wire::request::path::expand("/cups/{id}", |_| Ok(candidate.text.clone())) {
                let url = reqwest::Url::parse(&format!("http://h{path}")).unwrap();
                let id = url.path().strip_prefix("/cups/");
                prop_assert!(id.is_some_and(|id| !id.is_empty() && !id.contains('/')), "{}", url);
            }
        }
    }
}
