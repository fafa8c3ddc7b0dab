//! A key by which a `then` finds the object is not updated by it, wherever the read has that key.

use super::*;
use crate::runtime::convergence::api::Store;
use tfsdk_testing::Action;

const CALLS: &str = "post /widgets/add shop!,name!,size -
    get /widgets/show?shop!&name! - shop,name,size
    post /widgets/get shop!,name! shop,name,size
    get /widgets/all - *shop,name,size
    post /widgets/remove shop!,name! -
    post /widgets/resize shop!,name!,size -
    post /widgets/scale?shop! name!,size -";
const KEYS: &str = "shop: '{shop}', name: '{name}'";

/// Objects by their shop and name, which a request has in its query or its body.
fn by_keys(store: &mut Store, line: &str, body: &Json) -> Response {
    let (call, query) = line.split_once('?').unwrap_or((line, ""));
    let key = |name: &str| {
        let mut pairs = query.split('&').filter_map(|pair| pair.split_once('='));
        let in_query = pairs.find(|pair| pair.0 == name).map(|pair| pair.1);
        in_query.or(body[name].as_str()).unwrap_or_default()
    };
    let id = format!("{}/{}", key("shop"), key("name"));
    match (call, store.widgets.get_mut(&id)) {
        ("GET /widgets/all", _) => return (200, store.widgets.values().cloned().collect()),
        ("POST /widgets/add", None) => drop(store.widgets.insert(id, body.clone())),
        (_, None) => return (404, json!({"message": "no such widget"})),
        ("GET /widgets/show" | "POST /widgets/get", Some(widget)) => return (200, widget.clone()),
        ("POST /widgets/remove", _) => drop(store.widgets.remove(&id)),
        (_, Some(widget)) => widget["size"] = body["size"].clone(),
    }
    (204, Json::Null)
}

#[tokio::test]
async fn a_changed_key_replaces_the_object() {
    for read in [
        format!("call: GET /widgets/show, query: {{{KEYS}}}"),
        format!("call: POST /widgets/get, body: {{{KEYS}}}"),
        "list: GET /widgets/all, where: {shop: shop, name: name}".to_owned(),
    ] {
        for then in [
            format!("call: POST /widgets/resize, body: {{{KEYS}, size: '{{size}}'}}"),
            "call: POST /widgets/scale, query: {shop: '{shop}'}, body: {name: '{name}', size: '{size}'}".to_owned(),
        ] {
            let entry = format!(
                "create: POST /widgets/add, read: {{{read}}}, delete: {{call: POST /widgets/remove, body: {{{KEYS}}}}}, \
                 then: [{{when: update, {then}}}], skip: [update]"
            );
            eprintln!("{entry}");
            let mut api = api(&document(CALLS), &mapping(4, &entry), by_keys).await;
            for (shop, name, size, action) in [
                ("s", "a", "small", Action::Create),
                ("s", "a", "large", Action::Update),
                ("s", "b", "large", Action::Replace),
                ("t", "b", "small", Action::Replace),
            ] {
                let config = json!({"shop": shop, "name": name, "size": size});
                assert_eq!(api.plan(&config).await.action, action, "{config}");
                api.converges(&config).await;
                assert_eq!(Vec::from_iter(api.store().widgets.values()), [&config]);
            }
        }
    }
}

#[test]
fn a_request_that_has_another_address_sets_the_key() {
    let document = document(
        "post /widgets name!,size id!,name,size\nget /widgets - *id!,name,size\ndelete /widgets/{id} - -
        post /widgets/resize name!,size -\npost /widgets/rename id!,name! -\nput /widgets/{id}/title name! -",
    );
    for (then, replaces) in [
        (
            "call: POST /widgets/resize, body: {name: '{name}', size: '{size}'}",
            true,
        ),
        (
            "call: POST /widgets/rename, body: {id: '{id}', name: '{name}'}",
            false,
        ),
        (
            "call: 'PUT /widgets/{id}/title', body: {name: '{name}'}",
            false,
        ),
    ] {
        let entry = format!(
            "read: {{list: GET /widgets, where: {{name: name}}}}, skip: [update], then: [{{when: update, {then}}}]"
        );
        let model = regenerated(None, &document, &mapping(4, &entry));
        assert_eq!(
            model.resources["acme_widget"].attributes["name"].replaces, replaces,
            "{then}"
        );
    }
}
