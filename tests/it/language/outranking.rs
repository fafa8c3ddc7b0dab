//! What the mapping states holds, where the document is silent or spells it otherwise.

use super::*;

fn flat(object: &Json) -> Response {
    or_404(object, object.clone())
}

#[tokio::test]
async fn a_named_read_needs_no_usable_schema() {
    let mut union = named_document("size", "-");
    let schema = json!({"oneOf": [{"type": "string"}, {"type": "array", "items": {}}]});
    union["paths"]["/widgets/{name}"]["get"]["responses"]["200"]["content"] =
        json!({"application/json": {"schema": schema}});
    let unread = document("put /widgets/{name} size -\ndelete /widgets/{name} - -");
    let named = "create: 'PUT /widgets/{name}', update: 'PUT /widgets/{name}', delete: 'DELETE /widgets/{name}'";
    for (document, read) in [
        (named_document("size", "-"), "'GET /widgets/{name}'"),
        (union, "'GET /widgets/{name}'"),
        (unread, "{call: 'GET /widgets/{name}', undocumented: true}"),
    ] {
        let api = serving(
            &document,
            &mapping(3, &format!("{named}, read: {read}")),
            by_name(flat),
        )
        .await;
        lifecycle(api, sizes(), ("size", json!("odd")), "a").await;
    }
}

#[tokio::test]
async fn replace_false_holds_where_the_update_spells_the_property_otherwise() {
    let document = document(
        "post /widgets name!,disk_size -\nget /widgets/{name} - name,disk_size\npatch /widgets/{name} diskSize -\ndelete /widgets/{name} - -",
    );
    let respond = |object: &mut Json, line: &str, body: &Json| match line {
        "POST /widgets" => by_name(flat)(object, "PUT /widgets/a", body),
        "PATCH /widgets/a" if body.get("disk_size").is_none() => by_name(flat)(
            object,
            "PUT /widgets/a",
            &json!({"name": "a", "disk_size": body["diskSize"]}),
        ),
        _ => by_name(flat)(object, line, body),
    };
    let api = serving(
        &document,
        &mapping(3, "attributes: {disk_size: {replace: false}}"),
        respond,
    )
    .await;
    let configs = ["1", "2"].map(|size| json!({"name": "a", "disk_size": size}));
    lifecycle(api, configs, ("disk_size", json!("9")), "a").await;
}

#[tokio::test]
async fn from_alone_keeps_the_argument() {
    let show = |object: &Json| {
        or_404(
            object,
            json!({"size": "counts down", "granted": object["size"]}),
        )
    };
    for (version, response, more) in [
        (4, "size,granted", ""),
        (4, "size", ""),
        (3, "size", ", read: always"),
    ] {
        let mapping = mapping(
            version,
            &format!("attributes: {{size: {{from: granted{more}}}}}"),
        );
        let document = named_document("size", response);
        assert_eq!(lowered(&document, &mapping).0.unwrap().skipped, []);
        lifecycle(
            serving(&document, &mapping, by_name(show)).await,
            sizes(),
            ("size", json!("odd")),
            "a",
        )
        .await;
    }
}

#[tokio::test]
async fn with_clear_omit_a_removal_is_a_put_without_the_property() {
    let mapping = mapping(4, "attributes: {password: {clear: omit}}");
    let mut api = serving(
        &named_document("password,size", "password,size"),
        &mapping,
        by_name(flat),
    )
    .await;
    api.converges(&json!({"name": "a", "size": "small", "password": "secret"}))
        .await;
    api.converges(&sizes()[0]).await;
    assert_eq!(api.first(), json!({"size": "small"}));
}

#[tokio::test]
async fn a_read_by_list_outranks_inferred_settings_at_that_path() {
    let mut document = document(
        "post /widgets Widget=name!,size -\nget /widgets - widgets,more?\npatch /widgets name!,size -\npost /widgets/drop name! -",
    );
    let page = &mut document["paths"]["/widgets"]["get"]["responses"]["200"]["content"];
    page["application/json"]["schema"]["properties"]["widgets"] =
        json!({"type": "array", "items": {"$ref": "#/components/schemas/Widget"}});
    let respond = |object: &mut Json, line: &str, body: &Json| {
        match line {
            "POST /widgets" | "PATCH /widgets" => *object = body.clone(),
            "POST /widgets/drop" if body["name"] == "a" => *object = Json::Null,
            "GET /widgets" => {
                let all = [json!({"name": "theirs"}), object.clone()];
                let all = Vec::from_iter(all.into_iter().filter(|one| !one.is_null()));
                return Some((200, json!({"widgets": all, "more": false})));
            }
            _ => return None,
        }
        Some((204, Json::Null))
    };
    let entry = "create: POST /widgets, update: {call: PATCH /widgets, body: full}, \
        read: {list: GET /widgets, where: {name: name}}, delete: {call: POST /widgets/drop, body: {name: '{name}'}}";
    let api = serving(&document, &mapping(4, entry), respond).await;
    lifecycle(api, sizes(), ("size", json!("odd")), "a").await;
}

#[tokio::test]
async fn a_write_that_returns_nothing_does_not_mean_gone_where_a_read_of_null_does() {
    let respond = |object: &mut Json, line: &str, body: &Json| {
        let (_, body) = by_name(|object| (200, object.clone()))(object, line, body)?;
        Some((200, body))
    };
    let mapping = mapping(4, "gone: [404, {status: 200, body: null}]");
    let api = serving(&named_document("size", "size"), &mapping, respond).await;
    lifecycle(api, sizes(), ("size", json!("odd")), "a").await;
}

#[test]
fn a_named_list_may_be_a_variant_of_a_union() {
    let mut document = document(
        "post /widgets size W=id,size\nget /widgets - *W=id,size\ndelete /widgets/{id} - -",
    );
    let list = &mut document["paths"]["/widgets"]["get"]["responses"]["200"]["content"]["application/json"]
        ["schema"];
    *list = json!({"anyOf": [{"type": "object", "properties": {"page": list}}, list]});
    for (more, pointer) in [("", ""), (", unwrap: page", "/page")] {
        let entry = format!(
            "create: POST /widgets, read: {{list: GET /widgets{more}}}, delete: 'DELETE /widgets/{{id}}'"
        );
        let model = regenerated(None, &document, &mapping(4, &entry));
        let read = model.resources["acme_widget"]
            .operations
            .read
            .as_ref()
            .unwrap();
        assert_eq!((&*read.unwraps, &*read.among["id"]), (pointer, "id"));
    }
}

#[test]
fn an_object_that_is_taken_from_another_of_its_kind_has_its_own_id_and_no_list_of_free_ones() {
    let document = document(
        "crud /plots span P=id,span\npost /plots/{id}/widgets size P=id,span\nget /plots/{id}/widgets - *span",
    );
    let entry = "create: 'POST /plots/{pool}/widgets', read: 'GET /plots/{id}', delete: 'DELETE /plots/{id}'";
    let widget = &regenerated(None, &document, &mapping(4, entry)).resources["acme_widget"];
    assert_eq!(
        widget.attributes["id"].presence,
        generator::model::Presence::Computed
    );
    assert_eq!(widget.operations.create.path_parameters["id"], "pool");
    assert_eq!(widget.operations.list, None);
}
