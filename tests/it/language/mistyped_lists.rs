//! What the mapping calls a list is one, whatever type the document gives it.

use super::*;

/// The schema of the list's response, and the mapping's `unwrap`.
fn responses() -> Vec<(Json, &'static str)> {
    let text = json!({"type": "string"});
    let object = |properties: Json| json!({"type": "object", "properties": properties});
    let widget = object(json!({"name": text, "size": text}));
    let grants = json!({"type": "array", "items": object(json!({"role": text}))});
    let in_items = |schema: &Json| (object(json!({"items": schema, "total": text})), "items");
    vec![
        in_items(&text),
        in_items(&json!({"type": "integer"})),
        in_items(&json!({"type": "array", "items": text})),
        in_items(&object(json!({"other": text}))),
        in_items(&widget),
        (widget.clone(), ""),
        (widget, "items"),
        (
            object(json!({"name": text, "size": text, "grants": grants})),
            "",
        ),
    ]
}

fn documented(response: &Json, more: &str) -> Json {
    let mut document = document(&format!(
        "post /widgets name!,size -\nget /widgets - name\nput /widgets/{{name}} size -\ndelete /widgets/{{name}} - -\n{more}"
    ));
    document["paths"]["/widgets"]["get"]["responses"] =
        json!({"200": crate::runtime::convergence::api::content(response)});
    document
}

fn key(unwrap: &str) -> String {
    match unwrap {
        "" => String::new(),
        _ => format!(", unwrap: {unwrap}"),
    }
}

#[tokio::test]
async fn an_object_is_read_in_it() {
    for (response, unwrap) in responses() {
        eprintln!("{response} {unwrap}");
        let entry = format!("at: /widgets, read: {{list: GET /widgets{}}}", key(unwrap));
        let respond = move |object: &mut Json, line: &str, body: &Json| {
            match line {
                "POST /widgets" => *object = body.clone(),
                "PUT /widgets/a" => object["size"] = body["size"].clone(),
                "DELETE /widgets/a" => *object = Json::Null,
                "GET /widgets" => {
                    let all = [json!({"name": "b", "size": "other"}), object.clone()];
                    let all = Json::from_iter(all.into_iter().filter(|one| !one.is_null()));
                    return Some((
                        200,
                        if unwrap.is_empty() {
                            all
                        } else {
                            json!({unwrap: all})
                        },
                    ));
                }
                _ => return None,
            }
            Some((204, Json::Null))
        };
        let api = serving(&documented(&response, ""), &mapping(4, &entry), respond).await;
        lifecycle(api, sizes(), ("size", json!("odd")), "a").await;
    }
}

#[test]
fn it_lists_the_objects_of_a_resource() {
    for (response, unwrap) in responses() {
        let document = documented(&response, "get /widgets/{name} - name,size");
        let entry = format!("list: {{call: GET /widgets{}}}", key(unwrap));
        let model = regenerated(None, &document, &mapping(4, &entry));
        let list = model.resources["acme_widget"].operations.list.as_ref();
        for call in [
            list.expect("a list"),
            &model.data_sources["acme_widgets"].read,
        ] {
            assert_eq!(call.unwraps.trim_start_matches('/'), unwrap, "{response}");
        }
    }
}

#[test]
fn a_place_that_an_envelope_lacks_is_still_an_error() {
    let document = documented(&responses()[0].0, "");
    let entry = "at: /widgets, read: {list: GET /widgets, unwrap: itmes}";
    let (model, messages) = lowered(&document, &mapping(4, entry));
    assert_eq!(model, None);
    assert_eq!(messages[0].help.as_deref(), Some("did you mean `items`?"));
}
