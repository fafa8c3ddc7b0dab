//! The errors that customers get for a refused create: at which arguments, with which first sentence, and which advice.

use super::WIDGET;
use super::api::{api, document};
use serde_json::{Value as Json, json};
use tfsdk_testing::{Failure, Message};

fn with_doors() -> Json {
    let text = json!({"type": "string"});
    let door = json!({"type": "object", "required": ["label"],
        "properties": {"label": text, "lockCode": text}});
    document(
        "put",
        json!({"doors": {"type": "array", "items": door}, "motto": text}),
    )
}

/// The errors of a create of `config` that gets `status` and `body`.
async fn errors(
    document: &Json,
    attributes: Json,
    config: Json,
    status: u16,
    body: Json,
) -> Vec<Message> {
    let mapping = json!({"resources": {"widget": {"attributes": attributes}}}).to_string();
    let mut api = api(document, &mapping, move |_, line, _| {
        if line.starts_with("POST") {
            (status, body.clone())
        } else {
            (200, json!([]))
        }
    })
    .await;
    match api.core.apply(WIDGET, config).await.map(drop) {
        Err(Failure::Errors(errors)) => errors,
        other => panic!("{other:?}"),
    }
}

#[tokio::test]
async fn each_rejected_argument_has_an_error_of_its_own() {
    let config = json!({"name": "a", "motto": "b", "doors": [{"label": "x"}, {"label": "y"}]});
    let body = json!({"doors": [{}, {"label": ["Unknown label."]}], "motto": ["Too short."]});
    let errors = errors(&with_doors(), json!({}), config, 400, body).await;
    let details: Vec<&str> = errors.iter().map(|error| error.detail.as_str()).collect();
    assert_eq!(
        details,
        [
            "The API rejected `doors[1].label`: Unknown label. POST /widgets returned 400 Bad Request.\n\n\
             Correct `doors[1].label` in the configuration.\n\nAttribute: doors[1].label",
            "The API rejected `motto`: Too short.\n\nAttribute: motto",
        ]
    );
}

#[tokio::test]
async fn an_error_has_the_key_of_a_map_and_the_name_of_a_twin() {
    let attributes = json!({"doors": {"type": "map", "order": {"key": "label"}},
        "doors.lock_code": {"write_only": "twin"}});
    let front = json!({"lock_code_wo": "kq83vz51", "lock_code_wo_version": 1});
    let config = json!({"name": "a", "doors": {"back": {}, "front": front}});
    let body =
        json!({"detail": [{"loc": ["body", "doors", 1, "lockCode"], "msg": "kq83vz51 is weak"}]});
    let errors = errors(&with_doors(), attributes, config, 422, body).await;
    assert_eq!(errors[0].path, r#"doors["front"].lock_code_wo"#);
    let start = r#"The API rejected `doors["front"].lock_code_wo`: (sensitive) is weak."#;
    assert!(errors[0].detail.starts_with(start), "{}", errors[0]);
}

#[tokio::test]
async fn a_duplicate_suggests_the_import_and_no_report() {
    for (status, body, advice) in [
        (
            400,
            json!({"name": ["Widget already exists."]}),
            "Choose another `name`, or import the existing object with an ID of the format `<id>`.",
        ),
        (
            409,
            json!({"message": "Sorry, that already exists"}),
            "Choose another `name`, or import the existing object with an ID of the format `<id>`.",
        ),
    ] {
        let errors = errors(&with_doors(), json!({}), json!({"name": "a"}), status, body).await;
        let detail = &errors[0].detail;
        assert!(
            detail.contains(advice) && !detail.contains("maintainer"),
            "{detail}"
        );
    }
}

#[tokio::test]
async fn a_missing_parent_is_reported_at_its_argument() {
    let mut document = with_doors();
    let paths = document["paths"].as_object_mut().unwrap();
    for (path, mut item) in std::mem::take(paths) {
        let mut parameters = item["parameters"].as_array().cloned().unwrap_or_default();
        parameters.push(
            json!({"name": "hall", "in": "path", "required": true, "schema": {"type": "string"}}),
        );
        item["parameters"] = parameters.into();
        paths.insert(format!("/halls/{{hall}}{path}"), item);
    }
    let config = json!({"name": "a", "hall": "north"});
    let errors = errors(
        &document,
        json!({}),
        config,
        404,
        json!({"detail": "Page not found"}),
    )
    .await;
    assert_eq!(errors[0].path, "hall");
    let start = "The API did not find this `hall`. POST /halls/north/widgets returned 404";
    assert!(errors[0].detail.starts_with(start), "{}", errors[0]);
}

#[tokio::test]
async fn an_absent_argument_is_to_be_set() {
    let body = json!({"motto": ["This field is required."]});
    let errors = errors(&with_doors(), json!({}), json!({"name": "a"}), 400, body).await;
    assert!(
        errors[0]
            .detail
            .contains("Set `motto` in the configuration."),
        "{}",
        errors[0]
    );
}

#[tokio::test]
async fn a_404_that_quotes_an_id_is_reported_at_its_argument() {
    let document = document("put", json!({"key_id": {"type": "string"}}));
    let config = json!({"name": "a", "key_id": "GK31c2"});
    let body = json!({"message": "No such credential: GK31c2"});
    let errors = errors(&document, json!({}), config, 404, body).await;
    assert_eq!(errors[0].path, "key_id");
}

#[tokio::test]
async fn a_plain_message_is_reported_at_the_argument_that_it_names() {
    let config = json!({"name": "a", "motto": "b"});
    let body = json!({"message": "Widget motto contains invalid characters"});
    let errors = errors(&with_doors(), json!({}), config, 400, body).await;
    assert_eq!(errors[0].path, "motto");
}

#[tokio::test]
async fn a_conflict_without_a_property_is_reported_at_the_key() {
    let text = json!({"type": "string"});
    let document = document("put", json!({"motto": text, "slug": text}));
    for (config, path) in [
        (json!({"name": "a", "motto": "b"}), "name"),
        (json!({"name": "a", "slug": "b"}), ""),
    ] {
        let body = json!({"message": "Conflict"});
        let errors = errors(&document, json!({}), config, 409, body).await;
        assert_eq!(errors[0].path, path);
        assert!(errors[0].detail.contains("import it"), "{}", errors[0]);
    }
}

#[tokio::test]
async fn an_id_that_the_read_before_a_create_rejects_is_to_be_corrected() {
    let mut document = document("put", json!({}));
    document["paths"]
        .as_object_mut()
        .unwrap()
        .remove("/widgets");
    let mapping = "resources: {widget: {create: 'PUT /widgets/{id}', read: 'GET /widgets/{id}', \
        update: 'PUT /widgets/{id}', delete: 'DELETE /widgets/{id}', attributes: {id: {required: true}}}}";
    for (status_if_missing, is_about_id) in [(404, true), (400, false)] {
        let mut api = api(&document, mapping, move |_, line, _| {
            let status = if line.contains("Bad") {
                400
            } else {
                status_if_missing
            };
            (status, json!({"message": "refused"}))
        })
        .await;
        let error = api.fails(&json!({"id": "Bad", "name": "a"})).await;
        assert_eq!(error.contains("Correct `id`"), is_about_id, "{error}");
        assert_eq!(error.contains("gone:"), !is_about_id, "{error}");
    }
}
