//! A credential that writes take as a field of their form.

use super::*;
use crate::language::regenerated;

const FORM: &str = "application/x-www-form-urlencoded";

/// Widgets whose writes have `access_token` in a body of `media_type`. The others have it in the query, if `is_shared`.
fn forms(media_type: &str, is_shared: bool) -> Json {
    let request = widgets::schema(&json!({"name!": "string", "access_token!": "string"}));
    let write = json!({
        "requestBody": {"content": {media_type: {"schema": request}}},
        "responses": {"200": widgets::body(&json!({"id": "string", "name": "string"}))},
    });
    let token = json!({"name": "access_token", "in": "query", "required": true, "schema": {"type": "string"}});
    let other = json!({"parameters": Vec::from_iter(is_shared.then_some(token)), "responses": write["responses"]});
    widgets::api(json!({
        "/widgets": {"post": write},
        "/widgets/{id}": {"parameters": widgets::parameters(&["id"]), "get": other, "put": write, "delete": other},
    }))
}

fn is_argument(model: &generator::model::Provider) -> bool {
    model.resources["acme_widget"]
        .attributes
        .contains_key("access_token")
}

#[tokio::test]
async fn it_is_set_once_and_sent_where_each_request_takes_it() {
    let stated = "provider: {auth: {api_key: {to: 'form:access_token'}}}";
    let part = "name=\"access_token\"\r\n\r\nt&1\r\n--";
    for (document, mapping, field) in [
        (forms(FORM, true), "", "access_token=t%261&name=a"),
        (forms("multipart/form-data", true), "", part),
        (forms(FORM, false), stated, "access_token=t%261&name=a"),
    ] {
        let (model, messages) = model(&document, mapping);
        assert!(
            !is_argument(&model) && !messages.contains("access_token"),
            "{messages}"
        );
        let api = FakeApi::with_log(one_widget);
        let mut core = core(&document, mapping, None).await;
        create(&mut core, json!({"endpoint": api.url, "api_key": "t&1"}))
            .await
            .unwrap();
        core.refresh(WIDGET).await.unwrap();
        let mut requests = api.take_requests();
        assert_eq!(
            requests.pop().unwrap().line,
            "GET /widgets/1?access_token=t%261"
        );
        assert_eq!(requests[0].line, "POST /widgets");
        assert!(requests[0].body.contains(field), "{}", requests[0].body);
    }
}

#[test]
fn a_field_that_only_the_writes_of_an_object_have_is_its_own_secret() {
    assert!(is_argument(&model(&forms(FORM, false), "").0));
}

#[test]
fn a_lock_keeps_the_argument_or_the_credential() {
    let (own, shared) = (forms(FORM, false), forms(FORM, true));
    for (before, expected) in [(&own, true), (&shared, false)] {
        let lock = regenerated(None, before, "version: 7");
        assert_eq!(
            is_argument(&regenerated(Some(&lock), &shared, "version: 7")),
            expected
        );
    }
}

#[test]
fn the_mock_knows_the_form_as_the_document_has_it() {
    let mut document = forms(FORM, true);
    let section = json!({"type": "object", "properties": {"size": {"type": "string"}}});
    for (path, method) in [
        ("/widgets", "post"),
        ("/widgets/{id}", "put"),
        ("/widgets/{id}", "get"),
    ] {
        let operation = &mut document["paths"][path][method];
        for at in [
            "/requestBody/content/application~1x-www-form-urlencoded/schema/properties",
            "/responses/200/content/application~1json/schema/properties",
        ] {
            if let Some(properties) = operation.pointer_mut(at) {
                properties["limits"] = section.clone();
            }
        }
    }
    // A mock without the form's schema takes `limits` for the server's, and fills it in.
    let text = crate::commands::Project::new(&document.to_string()).text("test");
    assert!(text.contains("1 passed"), "{text}");
}
