//! A deprecated argument and its successor are two names of one setting. As in Vault, responses have both, and the
//! successor wins in a request that has both.

use super::api::{Api, Response, Store, api, document};
use serde_json::{Value as Json, json};

fn roles(method: &str, description: &str) -> Json {
    let list = json!({"type": "array", "items": {"type": "string"}});
    let mut alias = list.clone();
    alias["deprecated"] = json!(true);
    alias["description"] = json!(description);
    document(method, json!({"policies": alias, "token_policies": list}))
}

fn with_alias(store: &mut Store, line: &str, body: &Json) -> Response {
    let before = store.widgets.get("w1").map(|old| old["policies"].clone());
    let mut sent = ["token_policies", "policies"].into_iter();
    let value = sent.find_map(|name| body.get(name).cloned()).or(before);
    store.editing(line, body, |widget| {
        let value = value.clone().filter(Json::is_array).unwrap_or(json!([]));
        (widget["policies"], widget["token_policies"]) = (value.clone(), value);
    })
}

async fn start(method: &str, presence: &Json) -> Api {
    let attributes = json!({"policies": presence, "token_policies": presence});
    let mapping = json!({"resources": {"widget": {"attributes": attributes}}});
    let document = roles(method, "Use \"token_policies\" instead.");
    api(&document, &mapping.to_string(), with_alias).await
}

#[tokio::test]
async fn the_unconfigured_name_does_not_undo_a_change() {
    for method in ["put", "patch"] {
        for presence in [json!({"optional": true}), json!({"default": "server"})] {
            for name in ["policies", "token_policies"] {
                let mut api = start(method, &presence).await;
                for (title, policy) in [("a", "read"), ("a", "write"), ("b", "write")] {
                    api.converges(&json!({"name": title, name: [policy]})).await;
                    let case = format!("{method} {presence} {name}");
                    assert_eq!(api.first()["token_policies"], json!([policy]), "{case}");
                }
            }
        }
    }
}

#[tokio::test]
async fn the_unconfigured_name_does_not_undo_a_removal() {
    for method in ["put", "patch"] {
        for name in ["policies", "token_policies"] {
            let mut api = start(method, &json!({"optional": true})).await;
            api.converges(&json!({"name": "a", name: ["read"]})).await;
            api.converges(&json!({"name": "a"})).await;
            assert_eq!(api.first()["token_policies"], json!([]), "{method} {name}");
        }
    }
}

#[tokio::test]
async fn a_sibling_with_a_value_of_its_own_is_no_alias() {
    let document = roles("put", "Ignored if `token_policies` has `root`.");
    let mapping = "resources: {widget: {attributes: {token_policies: {default: server}}}}";
    let mut api = api(&document, mapping, Store::respond).await;
    api.converges(&json!({"name": "a", "policies": ["read"], "token_policies": ["login"]}))
        .await;
    api.converges(&json!({"name": "a", "policies": ["write"]}))
        .await;
    let requests = api.server.requests();
    let update = requests.iter().find(|request| request.method() == "PUT");
    assert_eq!(update.unwrap().json()["token_policies"], json!(["login"]));
}

/// The server shows the value under the unconfigured name from the create on, which is no default.
#[tokio::test]
async fn users_move_to_the_other_name_and_then_remove_the_setting() {
    for method in ["put", "patch"] {
        for [old, new] in [
            ["policies", "token_policies"],
            ["token_policies", "policies"],
        ] {
            for moved in ["admin", "read"] {
                let mut api = start(method, &json!({"optional": true})).await;
                api.converges(&json!({"name": "a", old: ["admin"]})).await;
                api.converges(&json!({"name": "a", new: [moved]})).await;
                assert_eq!(api.first()[old], json!([moved]), "{method} {old}");
                api.converges(&json!({"name": "a"})).await;
                assert_eq!(api.first()[old], json!([]), "{method} {old}");
            }
        }
    }
}
