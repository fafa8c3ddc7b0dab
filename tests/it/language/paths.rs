//! Every key takes dots or a pointer, indices, and attributes as steps.

use super::*;

const READ: &str = "/paths/~1widgets~1{name}/get/responses/200/content/application~1json/schema";

#[tokio::test]
async fn a_response_may_be_keyed_by_the_name() {
    let mut document = named_document("Widget=size", "Widget=size");
    let widget = document.pointer(READ).unwrap().clone();
    *document.pointer_mut(READ).unwrap() =
        json!({"type": "object", "additionalProperties": widget});
    for (version, path) in [(3, "{name}"), (3, "/{name}"), (4, "*"), (4, "/*")] {
        let is_named = path.contains("name");
        let show = move |object: &Json| match (object, is_named) {
            (Json::Null, true) => (200, json!({"theirs": {"size": "huge"}})),
            (Json::Null, false) => (200, json!({})),
            (_, true) => (200, json!({"theirs": {"size": "huge"}, "a": object})),
            (_, false) => (200, json!({"a": object})),
        };
        let mapping = mapping(version, &format!("read: {{unwrap: '{path}'}}"));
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
async fn an_omitted_list_of_one_means_that_the_object_is_gone() {
    for path in ["entries.0.it", "'entries[0].it'", "/entries/0/it"] {
        let show = |object: &Json| match object {
            Json::Null => (200, json!({"count": 0})),
            _ => (200, json!({"entries": [{"it": object}]})),
        };
        let mapping = mapping(4, &format!("read: {{unwrap: {path}}}"));
        let api = serving(&named_document("size", "size"), &mapping, by_name(show)).await;
        lifecycle(api, sizes(), ("size", json!("odd")), "a").await;
    }
}

#[tokio::test]
async fn null_under_gone_matches_an_omitted_property_of_a_read_only() {
    let show = |object: &Json| {
        (
            200,
            if object.is_null() {
                json!({})
            } else {
                object.clone()
            },
        )
    };
    let respond = move |object: &mut Json, line: &str, body: &Json| {
        let (status, response) = by_name(show)(object, line, body)?;
        Some(if status == 204 {
            (200, json!({}))
        } else {
            (status, response)
        })
    };
    let mapping = mapping(3, "gone: {status: 200, body: {size: null}}");
    let api = serving(&named_document("size", "size"), &mapping, respond).await;
    lifecycle(api, sizes(), ("size", json!("odd")), "a").await;
}

#[tokio::test]
async fn from_to_and_wrap_take_indices_and_attributes() {
    let mut document = named_document("rows", "rows");
    let rows = json!({"type": "array", "items": {"type": "object", "properties": {"size": {"type": "string"}}}});
    let request =
        "/paths/~1widgets~1{name}/put/requestBody/content/application~1json/schema/properties/rows";
    *document.pointer_mut(request).unwrap() = rows;
    *document.pointer_mut(READ).unwrap() = json!({"type": "object", "properties": {"sizes": {"type": "object", "additionalProperties": {"type": "string"}}}});
    let respond = |object: &mut Json, line: &str, body: &Json| {
        let flat = json!({"size": body["a"]["rows"][0]["size"]});
        by_name(|object| or_404(object, json!({"sizes": {"a": object["size"], "b": "huge"}})))(
            object, line, &flat,
        )
    };
    let wrap = "{wrap: '{name}', undocumented: true}";
    let entry = format!(
        "create: {wrap}, update: {wrap}, attributes: {{rows: {{ignore: true}}, size: {{from: 'sizes.{{name}}', to: rows.0.size}}}}"
    );
    lifecycle(
        serving(&document, &mapping(4, &entry), respond).await,
        sizes(),
        ("size", json!("odd")),
        "a",
    )
    .await;
}

#[test]
fn both_spellings_of_a_path_give_the_same_model() {
    let document = document(
        "post /others Meta=state,login,revision -
         post /widgets name!,meta@Meta made@Meta
         get /widgets - *Widget=id,name,meta@Meta
         get /widgets/{id} - Widget=id,name,meta@Meta
         put /widgets/{id} name!,meta@Meta -
         delete /widgets/{id} - -",
    );
    for line in [
        "id: PATH(made,login)",
        "find: {where: {PATH(meta,login): name}}",
        "soft_delete: {field: PATH(meta,state), values: [gone]}",
        "wait: {field: PATH(meta,state), done: [ready]}",
        "etag: {field: PATH(meta,revision)}",
    ] {
        let (before, rest) = line.split_once("PATH(").unwrap();
        let (steps, after) = rest.split_once(')').unwrap();
        let [dots, pointer] = [
            steps.replace(',', "."),
            format!("/{}", steps.replace(',', "/")),
        ]
        .map(|path| {
            let (model, messages) =
                lowered(&document, &mapping(3, &format!("{before}{path}{after}")));
            model.unwrap_or_else(|| panic!("{line}: {messages:#?}"))
        });
        assert_eq!(dots, pointer, "{line}");
    }
}

#[test]
fn a_property_with_a_dot_in_its_name_stays_one_property() {
    let document = document(
        "post /others Widget=size -\nput /widgets/{name} size -\nget /widgets/{name} - odata.value@Widget",
    );
    let model = lowered(&document, &mapping(4, "read: {unwrap: odata.value}"))
        .0
        .unwrap();
    assert_eq!(
        model.resources["acme_widget"]
            .operations
            .read
            .as_ref()
            .unwrap()
            .unwraps,
        "/odata.value"
    );
}
