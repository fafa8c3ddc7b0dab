//! Values that look like a changed argument by chance. An unknown one would replace the resources that refer to it.

use super::WIDGET;
use super::api::{Api, Store, api, document};
use super::mismatches::text;
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

/// A server with one widget, whose id and further values are `chosen`.
async fn choosing(update: &str, chosen: Json) -> Api {
    let properties = json!({"owner": text(), "account": text(), "code": text(), "region": text(), "dns_name": text(),
        "team_id": text(), "page": text(), "team": {"type": "object", "properties": {"id": text(), "name": text()}}});
    let mut document = document(update, properties);
    document["paths"]["/widgets"]["post"]["requestBody"]["content"]["application/json"]["schema"]
        ["required"] = json!(["name", "account"]);
    let mapping = "rules: [{match: '*:region', default: server}, {match: '*:dns_name', default: server}, \
        {match: '*:page', default: server}, {match: '*:team', default: server}]";
    api(&document, mapping, move |store: &mut Store, _, body| {
        let widget = store.widgets.entry("w1".to_owned()).or_insert(json!({}));
        for source in [body, &chosen] {
            let members = source.as_object().cloned().unwrap_or_default();
            widget.as_object_mut().unwrap().extend(members);
        }
        (200, widget.clone())
    })
    .await
}

#[tokio::test]
async fn a_resemblance_makes_nothing_unknown() {
    let config = json!({"name": "Initech", "account": "acme", "owner": "hooli", "code": "k-one"});
    for (changed, chosen) in [
        ("owner", json!({"id": "hooli"})),
        (
            "owner",
            json!({"id": "hooli.test.", "region": "hooli", "dns_name": "hooli"}),
        ),
        ("account", json!({"id": "acme"})),
        (
            "account",
            json!({"id": "acme-17", "dns_name": "acme.test.", "page": "https://acme/7"}),
        ),
        (
            "name",
            json!({"id": "initech-17", "region": "initech", "team_id": "initech"}),
        ),
        (
            "name",
            json!({"id": "w1", "page": "/initech/pages/7", "region": "initech-1"}),
        ),
        (
            "name",
            json!({"id": "w1", "team": {"id": "t", "name": "Initech"}}),
        ),
    ] {
        for update in ["put", "patch"] {
            let mut api = choosing(update, chosen.clone()).await;
            api.apply(&config).await;
            let mut config = config.clone();
            config[changed] = json!("other");
            let plan = api.plan(&config).await;
            assert_eq!(plan.action, Action::Update);
            for name in chosen.as_object().unwrap().keys() {
                let planned = plan.planned.member(name);
                assert!(planned.is_wholly_known(), "`{name}` of {chosen}");
            }
            api.converges(&config).await;
        }
    }
}

#[tokio::test]
async fn an_id_that_another_key_explains_survives_a_rename() {
    let mut api = choosing("patch", json!({"id": "initech"})).await;
    let mut config = json!({"name": "Initech", "account": "a", "code": "initech"});
    api.apply(&config).await;
    config["name"] = json!("Hooli");
    assert!(!api.plan(&config).await.planned.member("id").is_unknown());
    api.converges(&config).await;
    assert_eq!(api.core.state(WIDGET).unwrap().get("/id"), "initech");
}
