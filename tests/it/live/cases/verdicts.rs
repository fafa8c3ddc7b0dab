//! A resource that works passes, and one that has passed works.

use super::{WIDGET, case, converge, editing, only_widget, provider};
use serde_json::{Value as Json, json};

#[tokio::test]
async fn a_computed_property_gets_the_type_that_the_server_returns() {
    let shop = case("fix-computed-type", |call| {
        editing(call, |widget| {
            widget["owner"] = json!({"title": "", "email": ""})
        })
    });
    shop.project.json("--fix", 0);
    converge(&mut provider(&shop).await, &json!({"name": "a"})).await;
}

#[tokio::test]
async fn a_flag_in_a_nested_object_of_responses_is_read_back() {
    let shop = case("passes-unread-flag", |call| {
        if let Some(body) = call.body.as_object_mut() {
            body.retain(|_, value| !value.is_null());
        }
        match editing(call, |widget| {
            widget["active"] = json!(widget["active"] != false)
        }) {
            (status @ (200 | 201), widget) => {
                let core = json!({"created": "today", "active": widget["active"]});
                (
                    status,
                    json!({"id": widget["id"], "name": widget["name"], "core": core}),
                )
            }
            other => other,
        }
    });
    shop.project.json("--fix", 0);
    let (mut core, config) = (provider(&shop).await, json!({"name": "a", "active": true}));
    converge(&mut core, &config).await;
    let (path, mut widget) = only_widget(&shop);
    widget["active"] = false.into();
    shop.store().insert(path, widget);
    converge(&mut core, &config).await;
    assert_eq!(only_widget(&shop).1["active"], true);
}

#[test]
fn a_read_has_the_id_in_an_optional_query_parameter() {
    let shop = case("read-omits-query-id", |call| {
        let (method, path) = match (call.path, call.query.strip_prefix("id=")) {
            ("/CreateWidget", _) => ("POST", "/widgets".to_owned()),
            (_, None) => return (400, json!({"message": "give id or search"})),
            ("/GetWidget", Some(id)) => ("GET", format!("/widgets/{id}")),
            ("/UpdateWidget", Some(id)) => ("PUT", format!("/widgets/{id}")),
            (_, Some(id)) => ("DELETE", format!("/widgets/{id}")),
        };
        (call.method, call.path) = (method, path.leak());
        let sent = call.body.clone();
        editing(call, |widget| {
            *widget = json!({"id": widget["id"], "name": sent["name"].as_str().unwrap_or_default(), "note": sent["note"]});
        })
    });
    let mapping = "version: 2
resources:
  widget:
    create: CreateWidget
    read: GetWidget
    update: UpdateWidget
    delete: DeleteWidget
    parameters: [id]
    import: '{id}'
    attributes: {id: {computed: true}}";
    shop.project.write("mapping.yaml", mapping);
    assert_eq!(shop.project.json("", 0)["passed"], 1);
    shop.assert_untouched();
}

#[test]
fn an_optional_reference_that_the_server_requires_gets_an_object() {
    let shop = case("required-reference", |call| {
        if !call.path.starts_with("/widgets") {
            return call.usual();
        }
        let shelf = match call.method {
            "POST" => Some(&call.body["shelf"]),
            _ => call.body.get("shelf"),
        };
        match shelf {
            Some(Json::Null) => (400, json!({"shelf": ["This field is required."]})),
            Some(id) if !call.objects.contains_key(&format!("/shelves/{id}")) => {
                (400, json!({"shelf": ["No such shelf."]}))
            }
            _ => editing(call, |_| ()),
        }
    });
    assert_eq!(shop.project.json("--fix", 0)["passed"], 2);
    shop.assert_untouched();
}

#[tokio::test]
async fn a_member_of_an_open_object_that_every_write_changes_is_the_servers() {
    let mut clock = 1000;
    let shop = case("open-object-stamps", move |call| {
        let spec = call.body["spec"].clone();
        clock += 1;
        editing(call, |widget| {
            *widget = json!({"id": widget["id"], "spec": spec});
            widget["spec"]["touched"] = clock.into();
        })
    });
    shop.project.json("--fix", 0);
    let mut core = provider(&shop).await;
    let last = json!({"spec": {"colour": "blue", "additional_properties": {"size": "1"}}});
    for colour in ["red", "blue"] {
        converge(&mut core, &json!({"spec": {"colour": colour}})).await;
    }
    converge(&mut core, &last).await;
    core.set_state(WIDGET, None);
    let widget = only_widget(&shop).1;
    let id = widget["id"].as_str().expect("an id");
    core.import(WIDGET, id).await.unwrap();
    core.plan(WIDGET, last).await.unwrap().expect_empty();
}
