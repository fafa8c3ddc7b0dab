//! What the provider cannot read goes back as it came: variants that the document lacks, and values of another type.

use super::api::{Api, Store, api, document};
use super::mismatches::text;
use serde_json::{Value as Json, json};

fn union() -> Json {
    let variant = |kind: &str, member: &str| {
        json!({"title": kind, "type": "object", "required": ["kind", member],
            "properties": {"kind": {"type": "string", "enum": [kind]}, member: text()}})
    };
    json!({"oneOf": [variant("bucket", "path"), variant("disk", "size")], "discriminator": {"propertyName": "kind"}})
}

fn object(properties: Json) -> Json {
    json!({"type": "object", "properties": properties})
}

async fn created(update: &str, schema: &Json, config: &Json) -> Api {
    let mut api = api(&document(update, json!({"it": schema})), "", Store::respond).await;
    api.converges(config).await;
    api
}

#[tokio::test]
async fn an_unconfigured_value_survives_an_update_whole() {
    // Its members are named like those of known variants, and one has the old name.
    let managed = json!({"kind": "managed", "size": "9", "name": "managed", "days": 30});
    let disk = json!({"kind": "disk", "size": "1"});
    let mut shared = union();
    shared["properties"] = json!({"note": text()});
    for (schema, value) in [
        (union(), managed.clone()),
        (union(), json!("automatic")),
        (shared, managed.clone()),
        (object(json!({"inner": union()})), json!({"inner": managed})),
        (
            json!({"type": "array", "items": union()}),
            json!([disk, managed]),
        ),
        (
            json!({"type": "object", "additionalProperties": union()}),
            json!({"k": managed}),
        ),
        (json!({"type": "integer"}), json!("unlimited")),
    ] {
        let filled = value.clone();
        let document = document("put", json!({"it": schema}));
        let mut api = api(&document, "", move |store, line, body| {
            store.editing(line, body, |widget| {
                if line.starts_with("POST") {
                    widget["it"] = filled.clone();
                }
            })
        })
        .await;
        for name in ["managed", "b", "c"] {
            api.apply(&json!({"name": name})).await;
            assert_eq!(api.first()["it"], value, "{schema}");
            api.plan(&json!({"name": name})).await.expect_empty();
        }
    }
}

#[tokio::test]
async fn an_unknown_variant_survives_a_change_of_the_object_around_it() {
    let managed = json!({"kind": "managed", "size": "9"});
    let around = object(json!({"note": text(), "inner": union()}));
    for update in ["put", "patch"] {
        let config = |note| json!({"name": "a", "it": {"note": note}});
        let mut api = created(update, &around, &config("one")).await;
        api.set("it", json!({"note": "one", "inner": managed}));
        api.apply(&config("two")).await;
        assert_eq!(api.first()["it"], json!({"note": "two", "inner": managed}));
    }
}

#[tokio::test]
async fn a_configured_variant_takes_the_place_of_an_unknown_one() {
    let mut api = created("put", &union(), &json!({"name": "a"})).await;
    api.set("it", json!({"kind": "managed", "days": 30}));
    api.converges(&json!({"name": "a", "it": {"disk": {"size": "1"}}}))
        .await;
    assert_eq!(api.first()["it"], json!({"kind": "disk", "size": "1"}));
}

#[tokio::test]
async fn an_unknown_variant_with_a_mask_stops_the_update() {
    let mut api = created("put", &union(), &json!({"name": "a"})).await;
    api.set("it", json!({"kind": "managed", "password": "****"}));
    api.stops(&json!({"name": "b"}), "`it").await;
}

#[tokio::test]
async fn a_list_of_unknown_variants_that_someone_has_set_is_no_drift() {
    let list = json!({"type": "array", "items": union()});
    let mut api = created("put", &list, &json!({"name": "a"})).await;
    let managed = json!([{"kind": "managed", "days": 30}]);
    api.set("it", managed.clone());
    api.plan(&json!({"name": "a"})).await.expect_empty();
    api.apply(&json!({"name": "b"})).await;
    assert_eq!(api.first()["it"], managed);
}

#[tokio::test]
async fn an_expanded_object_goes_with_its_reference_without_a_warning() {
    let mut api = api(
        &document("put", json!({"owner_id": text()})),
        "",
        Store::respond,
    )
    .await;
    api.converges(&json!({"name": "a", "owner_id": "u7"})).await;
    api.set("owner", json!({"id": "u7", "password": "****"}));
    assert_eq!(api.apply(&json!({"name": "a"})).await, "");
    assert_eq!(api.first().get("owner"), None);
}
