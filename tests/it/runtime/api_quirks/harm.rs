//! Guesses that would change, delete or lose something, and their harmless lookalikes.

use super::widgets::{api, body, model, parameters};
use fake_api::FakeApi;
use generator::declared;
use generator::model::{Presence, Resource};
use serde_json::{Value as Json, json};
use tfsdk_rest::RestProvider;
use tfsdk_testing::{Action, Core, Failure};

const WIDGET: &str = "acme_widget.w";

fn write(summary: &str, request: Json, status: &str, response: Json) -> Json {
    let response = match response {
        Json::Null => json!({"description": ""}),
        object => body(&object),
    };
    json!({"summary": summary, "requestBody": body(&request), "responses": {status: response}})
}

fn with(mut operation: Json, key: &str, value: Json) -> Json {
    operation[key] = value;
    operation
}

fn query(operation: Json, name: &str, schema: Json) -> Json {
    let parameter = json!({"name": name, "in": "query", "schema": super::widgets::schema(&schema)});
    with(operation, "parameters", json!([parameter]))
}

/// Widgets of a shop, with further operations on the `collection` and on the `item`.
fn shop(object: &Json, key: &str, mut collection: Json, mut item: Json) -> Json {
    collection["parameters"] = parameters(&["shop"]);
    collection["get"] = json!({"responses": {"200": body(&json!([object]))}});
    item["parameters"] = parameters(&["shop", key]);
    item["get"] = json!({"responses": {"200": body(object)}});
    item["delete"] = json!({"responses": {"204": {"description": ""}}});
    let path = format!("/shops/{{shop}}/widgets/{{{key}}}");
    api(json!({"/shops/{shop}/widgets": collection, path: item}))
}

fn resource(document: &Json) -> Option<Resource> {
    let provider = model(document, "").0;
    provider.resources.into_values().next()
}

async fn serve(
    document: &Json,
    mapping: &str,
    respond: impl FnMut(&str, &Json) -> (u16, Json) + Send + 'static,
) -> Result<(Core, FakeApi), Failure> {
    let server = FakeApi::scripted(respond);
    let provider = declared::provider(&model(document, mapping).0);
    let mut core = Core::direct(tfsdk::serve::service(RestProvider::new(provider))).await?;
    core.configure(json!({"endpoint": server.url})).await?;
    Ok((core, server))
}

fn state(core: &Core) -> Json {
    serde_json::from_str(&core.state(WIDGET).unwrap().attributes).unwrap()
}

fn ticket() -> Json {
    json!({"id": "string", "title": "string", "status": "string", "starred": "boolean", "owner": {"id": "string"}})
}

fn change() -> Json {
    json!({"status!": "string", "starred": "boolean"})
}

fn tickets(method: &str, operation: Json) -> Json {
    let update = write("Update a widget", change(), "200", ticket());
    shop(
        &ticket(),
        "id",
        json!({method: operation}),
        json!({"put": update}),
    )
}

#[test]
fn a_write_that_changes_existing_objects_is_no_create() {
    let changed = json!({"status": "string", "starred": "boolean", "owner": {"id": "string"}});
    let plain = |request, response| write("", request, "200", response);
    let count = || json!({"count": "integer"});
    let writes = [
        query(plain(change(), changed.clone()), "id", json!(["string"])),
        query(plain(change(), ticket()), "ids", json!("string")),
        query(plain(change(), changed.clone()), "title", json!("string")),
        query(
            plain(change(), Json::Null),
            "labelSelector",
            json!("string"),
        ),
        plain(
            json!({"widget_ids": ["string"], "status": "string"}),
            ticket(),
        ),
        plain(
            json!({"filter": {"title": "string"}, "set": change()}),
            count(),
        ),
        query(
            write("Add a star to widgets", change(), "200", count()),
            "filter",
            json!("string"),
        ),
        plain(change(), changed),
        plain(change(), json!([ticket()])),
        write("", change(), "204", Json::Null),
        write(
            "Replace the widgets",
            json!({"widgets": [ticket()]}),
            "200",
            json!([ticket()]),
        ),
        write(
            "Update widgets",
            json!({"id!": "string", "status": "string"}),
            "200",
            ticket(),
        ),
    ];
    for (operation, method) in writes
        .iter()
        .flat_map(|one| ["put", "patch", "post"].map(|method| (one, method)))
    {
        let found = resource(&tickets(method, operation.clone()));
        assert!(found.is_none(), "{method} {operation}");
    }
}

#[test]
fn a_put_with_an_unexplained_filter_is_no_create() {
    let put = write("Set widgets", json!({"title!": "string"}), "200", ticket());
    let document = tickets("put", query(put, "floor", json!("string")));
    assert!(resource(&document).is_none());
}

#[test]
fn a_create_may_resemble_such_a_write() {
    let creates = [
        ("post", write("", change(), "200", ticket())),
        ("post", write("", change(), "200", Json::Null)),
        ("post", write("", change(), "201", Json::Null)),
        (
            "post",
            write(
                "",
                json!({"status": "string", "filter": "string"}),
                "200",
                ticket(),
            ),
        ),
        (
            "post",
            write(
                "",
                json!({"title": "string", "tag_ids": ["string"]}),
                "200",
                ticket(),
            ),
        ),
        (
            "post",
            query(
                write("Create a widget", change(), "200", ticket()),
                "title",
                json!("string"),
            ),
        ),
        ("put", write("Create a widget", change(), "200", ticket())),
    ];
    for (method, operation) in creates {
        let found = resource(&tickets(method, operation.clone()));
        assert!(found.is_some(), "{method} {operation}");
    }
}

fn crew() -> Json {
    let member = json!({"source": "string", "roles": {"=": {"type": "object", "additionalProperties": {"type": "string"}}}});
    json!({"code!": "string", "name!": "string", "members": [member]})
}

#[test]
fn an_upsert_is_the_update_and_a_mere_create_is_not() {
    let named = |summary| write(summary, crew(), "200", crew());
    let described = |text: &str| with(named("Create a widget"), "description", json!(text));
    let keyless = write(
        "Create or update a widget",
        json!({"name": "string", "size": "integer"}),
        "200",
        crew(),
    );
    let cases = [
        ("put", false, named("Create or update a widget"), true),
        ("put", false, named(""), true),
        ("post", false, named("Create or replace a widget"), true),
        ("post", false, named("Add/edit widget"), true),
        ("post", false, named("Upsert a widget"), true),
        (
            "post",
            false,
            described("If the widget exists already, it is updated."),
            true,
        ),
        (
            "post",
            false,
            described("If the widget exists, it is not updated."),
            false,
        ),
        (
            "post",
            false,
            described("Fails if it exists; update it instead."),
            false,
        ),
        ("post", false, described("This is not an upsert."), false),
        ("post", false, named("Get or create a widget"), false),
        ("post", false, named(""), false),
        ("post", false, keyless, false),
        ("put", false, named("Create a widget"), false),
        ("put", true, named("Create a widget"), true),
        (
            "put",
            true,
            write("Create or update a widget", crew(), "201", crew()),
            true,
        ),
        (
            "put",
            true,
            write("Create a widget", crew(), "201", crew()),
            false,
        ),
        (
            "post",
            true,
            write("Create a widget", crew(), "201", crew()),
            false,
        ),
        (
            "post",
            true,
            described("Fails if the widget already exists."),
            false,
        ),
        (
            "post",
            false,
            with(
                write(
                    "",
                    json!({"code": "string", "name": "string"}),
                    "200",
                    json!({"code": "string"}),
                ),
                "description",
                json!("Posts a new widget, or updates one if it exists."),
            ),
            false,
        ),
    ];
    for (method, is_on_item, operation, updates) in cases {
        let (own, none) = (json!({method: operation}), json!({}));
        let document = match is_on_item {
            true => shop(&crew(), "code", none, own),
            false => shop(&crew(), "code", own, none),
        };
        let found = resource(&document).unwrap();
        let what = format!("{method} {operation}");
        assert_eq!(found.operations.update.is_some(), updates, "{what}");
        assert_eq!(found.attributes["name"].replaces, !updates, "{what}");
        assert!(found.attributes["code"].replaces || !updates, "{what}");
    }
}

#[test]
fn an_upsert_outranks_a_setter_and_may_name_its_key_otherwise() {
    let upsert = json!({"post": write("Create or update a widget", crew(), "200", crew())});
    let mut with_setter = shop(&crew(), "code", upsert.clone(), json!({}));
    with_setter["paths"]["/shops/{shop}/widgets/{code}/name"] = json!({
        "parameters": parameters(&["shop", "code"]),
        "put": write("Set the name", json!({"name": "string"}), "204", Json::Null),
    });
    let named = json!({"name!": "string", "members": ["string"]});
    let by_name = json!({"put": write("", named.clone(), "200", named.clone())});
    for document in [with_setter, shop(&named, "id", by_name, json!({}))] {
        let found = resource(&document).unwrap();
        assert!(!found.attributes["members"].replaces, "{document}");
    }
}

fn read_only() -> Json {
    json!({"=": {"type": "string", "readOnly": true}})
}

fn links(summary: &str, request: Json, response: Json) -> Json {
    let create = write(summary, request, "201", response.clone());
    shop(&response, "widget_id", json!({"post": create}), json!({}))
}

#[tokio::test]
async fn a_link_takes_the_id_that_its_schema_calls_read_only() -> Result<(), Failure> {
    let reference = json!({"id!": read_only(), "summary": read_only()});
    let entity = json!({"id!": "string", "type!": "string"});
    let cases = [
        (
            links(
                "Associate a widget",
                json!({"widget!": reference}),
                json!({"widget": reference}),
            ),
            json!({"shop": "s", "widget_id": "7"}),
            json!({"widget": {"id": "7"}}),
            json!({"widget": {"id": "7"}}),
        ),
        (
            links(
                "Create a widget",
                entity.clone(),
                json!({"id": "string", "entity": entity}),
            ),
            json!({"shop": "s", "entity_id": "7", "type": "lamp"}),
            json!({"id": "7", "type": "lamp"}),
            json!({"id": "1", "entity": {"id": "7", "type": "lamp"}}),
        ),
    ];
    for (document, config, sent, stored) in cases {
        let (mapping, stored) = (String::new(), stored.clone());
        let (mut core, server) =
            serve(&document, &mapping, move |_, _| (200, stored.clone())).await?;
        core.apply(WIDGET, config.clone()).await?;
        let create = server
            .take()
            .into_iter()
            .find(|(line, _)| line.starts_with("POST"));
        assert_eq!(create.expect("a create").1, sent);
        core.refresh(WIDGET).await?;
        assert_eq!(
            core.plan(WIDGET, config.clone()).await?.action,
            Action::NoOp
        );
    }
    Ok(())
}

#[test]
fn a_create_that_cannot_say_what_to_add_is_left_out() {
    let (blank, token) = (
        json!({"summary": read_only()}),
        json!({"id!": read_only(), "token": read_only()}),
    );
    let document = links("Attach a widget", blank.clone(), token.clone());
    let provider = model(&document, "").0;
    assert!(provider.resources.is_empty());
    let mut reasons = provider.skipped.iter();
    assert!(reasons.any(|one| one.reason.contains("says what to add")));
    let generated = resource(&links("Create a widget", token.clone(), token.clone()));
    assert_eq!(
        generated.unwrap().attributes["id"].presence,
        Presence::Computed
    );
}

#[tokio::test]
async fn what_only_the_create_returns_reaches_the_state() -> Result<(), Failure> {
    let object = json!({"id": "string", "name": "string", "login": {"user": "string"}});
    let stored = json!({"id": "1", "name": "a", "login": {"user": "u"}});
    let nested = json!({"id": "string", "name": "string", "login": {"user": "string", "password": "string"}});
    let cases = [
        (
            json!({"widgetId": "string", "secretKey": "string"}),
            json!({"widgetId": "1", "secretKey": "once"}),
            "secret_key",
        ),
        (
            json!({"widgetId": "string", "token": "string"}),
            json!({"widgetId": "1", "token": "once"}),
            "token",
        ),
        (
            json!({"data": nested}),
            json!({"data": {"id": "1", "name": "a", "login": {"password": "once"}}}),
            "login_password",
        ),
        (
            json!({"widget": object, "root_password": "string"}),
            json!({"widget": stored, "root_password": "once"}),
            "root_password",
        ),
    ];
    for (schema, created, name) in cases {
        let create = write("", json!({"name!": "string"}), "201", schema);
        let update = write(
            "",
            json!({"name": "string", "secretKey": "string"}),
            "204",
            Json::Null,
        );
        let document = shop(
            &object,
            "widget_id",
            json!({"post": create}),
            json!({"put": update}),
        );
        assert!(
            resource(&document).unwrap().attributes[name].sensitive,
            "{name}"
        );
        let (created, stored) = (created.clone(), stored.clone());
        let respond = move |line: &str, _: &Json| match line {
            "POST /shops/s/widgets" => (201, created.clone()),
            "GET /shops/s/widgets" => (200, json!([])),
            _ => (200, stored.clone()),
        };
        let (mut core, _) = serve(&document, "", respond).await?;
        let config = json!({"shop": "s", "name": "a"});
        core.apply(WIDGET, config.clone()).await?;
        core.refresh(WIDGET).await?;
        assert_eq!(state(&core)[name], "once", "{name}");
        assert_eq!(core.plan(WIDGET, config).await?.action, Action::NoOp);
    }
    Ok(())
}

#[tokio::test]
async fn an_id_that_no_read_confirms_yields_to_find() -> Result<(), Failure> {
    let object = json!({"id": "string", "name": "string"});
    let create = write("", json!({"name!": "string"}), "201", object.clone());
    let document = shop(&object, "id", json!({"post": create}), json!({}));
    let find = "find: {list: 'GET /shops/{shop}/widgets', where: {name: name}}";
    // The returned id is that of nothing, or by chance that of another widget.
    for (entry, returned) in [("", "9"), ("", "2"), ("id: /id, ", "9")] {
        let mut all = vec![json!({"id": "2", "name": "other"})];
        let respond = move |line: &str, _: &Json| match line.split_once("/widgets/") {
            Some((_, id)) => (all.iter().find(|one| one["id"] == id))
                .map_or((404, Json::Null), |one| (200, one.clone())),
            None if line.starts_with("GET") => (200, json!(all)),
            None => {
                all.push(json!({"id": "1", "name": "a"}));
                (201, json!({"id": returned, "name": "a"}))
            }
        };
        let mapping = format!("resources: {{widget: {{{entry}{find}}}}}");
        let (mut core, _) = serve(&document, &mapping, respond).await?;
        core.apply(WIDGET, json!({"shop": "s", "name": "a"}))
            .await?;
        assert_eq!(state(&core)["id"], "1");
    }
    Ok(())
}

#[test]
fn a_create_that_returns_a_part_is_found_in_the_list() {
    let revision = json!({"id": "string", "text": "string", "oven": "string"});
    let request =
        json!({"widget!": {"name!": "string"}, "revision!": {"text!": "string", "oven": "string"}});
    let create = write("", request, "201", revision);
    let document = shop(
        &json!({"id": "string", "name": "string"}),
        "id",
        json!({"post": create}),
        json!({}),
    );
    let find = resource(&document).unwrap().find.unwrap();
    assert_eq!(find.among["name"], "name");
}
