//! Requests that a standard defines: form encodings, SCIM's patches, field masks and revisions.

use super::widgets::{Server, api, body, document, model, parameters, schema, widget};
use fake_api::FakeApi;
use generator::declared;
use generator::model::{Part, Presence};
use serde_json::{Value as Json, json};
use tfsdk_rest::RestProvider;
use tfsdk_testing::Core;

const FORM: &str = "application/x-www-form-urlencoded";

/// Widgets whose update takes another body than the create.
fn updated_by(request: &Json, update: &Json, response: &Json) -> Json {
    let mut document = document(request, response);
    document["paths"]["/widgets/{id}"]["patch"]["requestBody"] = body(update);
    document
}

/// The last write of the second of two applies. Each response is the object that is being applied, with `computed`.
async fn update(document: &Json, computed: Json, configs: [Json; 2]) -> fake_api::Request {
    let objects = configs.clone().map(|mut object| {
        let members = object.as_object_mut().unwrap();
        members.extend(computed.as_object().unwrap().clone());
        object
    });
    let mut writes = 0;
    let api = FakeApi::scripted(move |line, _| {
        writes += usize::from(!line.starts_with("GET"));
        match writes {
            0 => (200, json!([])),
            count => (200, objects[count - 1].clone()),
        }
    });
    let provider = declared::provider(&model(document, "").0);
    let mut core = Core::direct(tfsdk::serve::service(RestProvider::new(provider)))
        .await
        .unwrap();
    core.configure(json!({"endpoint": api.url})).await.unwrap();
    for config in configs {
        core.apply("acme_widget.w", config).await.unwrap();
    }
    let mut requests = api.take_requests().into_iter();
    requests.rfind(|request| request.method() != "GET").unwrap()
}

fn form(media_type: &str, fields: &Json, encoding: Json, response: &Json) -> Json {
    let mut document = document(fields, response);
    let request =
        json!({"content": {media_type: {"schema": schema(fields), "encoding": encoding}}});
    document["openapi"] = json!("3.1.1");
    document["paths"]["/widgets"]["post"]["requestBody"] = request.clone();
    document["paths"]["/widgets/{id}"]["patch"]["requestBody"] = request;
    document
}

#[tokio::test]
async fn a_form_has_the_style_of_each_property() {
    let fields = json!({"site!": {"city": "string"}, "steps!": ["string"]});
    let response = json!({"id": "string", "site": {"city": "string"}, "steps": ["string"]});
    for (encoding, expected) in [
        (
            json!({"explode": true, "contentType": "application/json"}),
            "city=Linz",
        ),
        (json!({"explode": false}), "site=city%2CLinz"),
        (json!({"style": "deepObject"}), "site%5Bcity%5D=Linz"),
        (json!({}), "site=%7B%22city%22%3A%22Linz%22%7D"),
    ] {
        let document = form(FORM, &fields, json!({"site": encoding}), &response);
        let configs =
            ["Graz", "Linz"].map(|city| json!({"site": {"city": city}, "steps": ["a", "b"]}));
        let request = update(&document, json!({"id": "1"}), configs).await;
        assert_eq!(request.body, format!("{expected}&steps=a&steps=b"));
    }
}

#[test]
fn a_part_without_a_type_is_a_file() {
    let fields =
        json!({"name!": "string", "logo": {"=": {}}, "pages": [{"=": {}}], "extra": {"=": {}}});
    let response = json!({"id": "string", "name": "string", "extra": {"=": {}}});
    let document = form(
        "multipart/form-data",
        &fields,
        json!({"logo": {"contentType": "image/png"}}),
        &response,
    );
    let provider = model(&document, "").0;
    let parts = &provider.resources["acme_widget"].operations.create.parts;
    assert_eq!(parts.keys().collect::<Vec<_>>(), ["logo", "pages"]);
    assert_eq!(parts["logo"], Part::File("image/png, */*".to_owned()));
}

#[tokio::test]
async fn a_scim_patch_replaces_lists_and_removes_sub_attributes() {
    let name = json!({"given": "string", "middle": "string"});
    let request = json!({"schemas": ["string"], "name": name, "roles": ["string"]});
    let response =
        json!({"id": "string", "schemas": ["string"], "name": name, "roles": ["string"]});
    let patch = json!({"schemas!": ["string"], "Operations!": [{"op!": "string", "path": "string", "value": {"=": {}}}]});
    let configs = [
        json!({"name": {"given": "A", "middle": "B"}, "roles": ["a"]}),
        json!({"name": {"given": "A"}, "roles": ["b"]}),
    ];
    let sent = update(
        &updated_by(&request, &patch, &response),
        json!({"id": "1"}),
        configs,
    )
    .await
    .json();
    assert_eq!(
        sent["schemas"],
        json!(["urn:ietf:params:scim:api:messages:2.0:PatchOp"])
    );
    let operations = sent["Operations"].as_array().unwrap();
    assert!(
        operations.contains(&json!({"op": "remove", "path": "name.middle"})),
        "{sent}"
    );
    assert!(
        operations.contains(&json!({"op": "replace", "path": "roles", "value": ["b"]})),
        "{sent}"
    );
}

#[tokio::test]
async fn a_mask_in_the_body_names_the_changes() {
    let object = json!({"name": "string", "size": "integer"});
    let response = json!({"id": "string", "name": "string", "size": "integer"});
    for (mask, expected) in [
        (json!("string"), json!("size")),
        (json!(["string"]), json!(["size"])),
        (json!({"paths": ["string"]}), json!({"paths": ["size"]})),
    ] {
        let document = updated_by(
            &object,
            &json!({"widget": object, "fieldMask": mask}),
            &response,
        );
        let configs = [1, 2].map(|size| json!({"name": "a", "size": size}));
        let sent = update(&document, json!({"id": "1"}), configs).await.json();
        assert_eq!(sent, json!({"widget": {"size": 2}, "fieldMask": expected}));
    }
}

#[tokio::test]
async fn a_mask_names_the_properties_of_both_variants() {
    let mut object =
        schema(&json!({"id": {"=": {"type": "string", "readOnly": true}}, "name": "string"}));
    object["oneOf"] = json!([
        schema(&json!({"gas!": "string"})),
        schema(&json!({"oil!": "string"}))
    ]);
    let object = json!({"=": object});
    let document = updated_by(
        &object,
        &json!({"widget": object, "updateMask": "string"}),
        &object,
    );
    let respond = |stored: &Json| match stored.get("widget") {
        Some(widget) => json!({"id": "1", "oil": widget["oil"]}),
        None => json!({"id": "1", "gas": stored["gas"]}),
    };
    let mut server = Server::start(&document, "", respond).await;
    server.apply(&json!({"gas": {"gas": "a"}})).await;
    let sent = server.apply(&json!({"oil": {"oil": "b"}})).await;
    assert_eq!(sent["updateMask"], "gas,oil");
}

#[tokio::test]
async fn a_revision_is_sent_under_the_name_that_the_update_requires() {
    let request = json!({"name!": "string"});
    let response = json!({"id": "string", "name": "string", "revision": "integer"});
    let configs = || ["a", "b"].map(|name| json!({"name": name}));
    let computed = json!({"id": "1", "revision": 7});
    for name in ["ifRevision", "expected_version", "baseRevision"] {
        let in_body = json!({"name": "string", format!("{name}!"): "integer"});
        let sent = update(
            &updated_by(&request, &in_body, &response),
            computed.clone(),
            configs(),
        )
        .await;
        assert_eq!(sent.json(), json!({"name": "b", name: 7}));
    }

    let beside = json!({"widget!": request, "ifRevision!": "integer"});
    let enveloped = updated_by(&request, &beside, &response);
    let sent = update(&enveloped, computed.clone(), configs()).await;
    assert_eq!(
        sent.json(),
        json!({"widget": {"name": "b"}, "ifRevision": 7})
    );

    let mut in_query = document(&request, &response);
    in_query["paths"]["/widgets/{id}"]["patch"]["parameters"] = json!([{"name": "ifRevisionMatch", "in": "query", "required": true, "schema": {"type": "integer"}}]);
    let sent = update(&in_query, computed, configs()).await;
    assert_eq!(sent.query("ifRevisionMatch").as_deref(), Some("7"));

    let in_body = json!({"name": "string", "ifRevision!": "integer"});
    let mut in_both = updated_by(&request, &in_body, &response);
    in_both["paths"]["/widgets/{id}"]["delete"]["parameters"] = json!([{"name": "ifRevision", "in": "query", "required": true, "schema": {"type": "integer"}}]);
    let provider = model(&in_both, "").0;
    let delete = provider.resources["acme_widget"].operations.delete.as_ref();
    assert_eq!(
        delete.unwrap().query["ifRevision"].attribute().unwrap(),
        "revision"
    );

    let upgrade = json!({"name": "string", "targetVersion!": "integer"});
    let provider = model(&updated_by(&request, &upgrade, &response), "").0;
    assert!(
        provider.resources["acme_widget"]
            .attributes
            .contains_key("target_version")
    );
}

#[tokio::test]
async fn the_default_variant_takes_any_other_value_of_the_discriminator() {
    let reference = |name: &str| json!({"$ref": format!("#/components/schemas/{name}")});
    let fuel = json!({"=": {
        "oneOf": [reference("Gas"), reference("Other")],
        "discriminator": {"propertyName": "kind", "mapping": {"gas": "Gas"}, "defaultMapping": "Other"},
    }});
    let mut document = document(
        &json!({"fuel!": fuel}),
        &json!({"id": "string", "fuel": fuel}),
    );
    document["components"]["schemas"] = json!({
        "Gas": schema(&json!({"kind!": {"=": {"const": "gas"}}, "bar": "integer"})),
        "Other": schema(&json!({"kind": "string", "note": "string"})),
    });
    let respond = |stored: &Json| json!({"id": "1", "fuel": stored["fuel"]});
    let mut server = Server::start(&document, "", respond).await;
    for (variant, sent) in [
        (json!({"other": {"note": "a"}}), json!({"note": "a"})),
        (json!({"other": {"kind": "oil"}}), json!({"kind": "oil"})),
        (json!({"gas": {"bar": 2}}), json!({"kind": "gas", "bar": 2})),
    ] {
        let mut body = server.apply(&json!({"fuel": variant})).await;
        body["fuel"]
            .as_object_mut()
            .unwrap()
            .retain(|_, value| !value.is_null());
        assert_eq!(body["fuel"], sent);
    }
}

#[test]
fn a_value_that_every_variant_returns_is_the_servers() {
    let mut look = schema(&json!({"style": "string"}));
    look["nullable"] = true.into();
    let valid = schema(&json!({"id!": "string", "look!": {"style!": "string"}}));
    let invalid = schema(&json!({"id!": "string", "invalid!": "boolean", "look!": {"=": {}}}));
    let resource = widget(
        json!({"look": {"=": look}}),
        json!({"=": {"oneOf": [valid, invalid]}}),
        "",
    );
    assert_eq!(
        resource.attributes["look"].presence,
        Presence::OptionalComputed
    );
}

#[test]
fn source_text_names_its_own_parent() {
    let object = body(&json!({"id!": "string", "folder!": "string"}));
    let write = json!({
        "requestBody": {"content": {"application/yaml": {"schema": {"type": "string"}}}},
        "responses": {"200": object},
    });
    let document = api(json!({
        "/widgets": {"post": write},
        "/widgets/{folder}/{id}": {"parameters": parameters(&["folder", "id"]), "put": write,
            "get": {"responses": {"200": object}}, "delete": {"responses": {"204": {"description": ""}}}},
    }));
    let provider = model(&document, "").0;
    let resource = &provider.resources["acme_widget"];
    assert_eq!(resource.operations.create.call(), "POST /widgets");
    assert_eq!(resource.attributes["folder"].presence, Presence::Computed);
}
