//! A change is reported as breaking exactly if an unchanged configuration then fails or plans something.

use super::{api, attempt_in, core};
use fake_api::FakeApi;
use generator::evolve::diff;
use serde_json::{Value as Json, json};
use std::sync::{Arc, Mutex};

const ADDRESS: &str = "bar_drink.a";

/// Whether the change is reported, and whether it breaks `config` when the server has `stored`. A version consists of
/// its properties and the keys of its mapping entry.
async fn outcome(versions: [(&str, &str); 2], config: Json, stored: Json) -> [bool; 2] {
    let model = |previous, (properties, keys): (&str, &str)| {
        let entry = format!("drink: {{{keys}}}");
        attempt_in(3, previous, &api(&["/drinks"], properties), &entry).expect("a model")
    };
    let old = model(None, versions[0]);
    let new = model(Some(&old), versions[1]);
    let object = Arc::new(Mutex::new(config.clone()));
    let served = object.clone();
    let server = FakeApi::scripted(move |_, _| {
        let mut object = served.lock().expect("unpoisoned").clone();
        object["id"] = json!("1");
        (200, object)
    });
    let mut before = core(&old, &server.url).await;
    before
        .apply(ADDRESS, config.clone())
        .await
        .expect("created");
    *object.lock().expect("unpoisoned") = stored;
    let mut after = core(&new, &server.url).await;
    after.set_state(ADDRESS, before.state(ADDRESS).cloned());
    let plan = after.plan(ADDRESS, config).await;
    [
        diff(&old, &new).iter().any(|one| one.breaking),
        !plan.is_ok_and(|plan| plan.planned == plan.prior),
    ]
}

#[tokio::test]
async fn an_added_attribute_breaks_only_by_a_default_that_is_planned() {
    type Place = (&'static str, &'static str, fn(Json) -> Json);
    let places: [Place; 5] = [
        ("@", "", |one| one),
        (
            "cup: {type: object, properties: {@}}",
            "cup.",
            |one| json!({"cup": one}),
        ),
        (
            "cups: {type: array, items: {type: object, properties: {@}}}",
            "cups.",
            |one| json!({"cups": [one]}),
        ),
        (
            "cups: {type: array, uniqueItems: true, items: {type: object, properties: {@}}}",
            "cups.",
            |one| json!({"cups": [one]}),
        ),
        (
            "cups: {type: object, additionalProperties: {type: object, properties: {@}}}",
            "cups.",
            |one| json!({"cups": {"a": one}}),
        ),
    ];
    let mut wrong = Vec::new();
    for (around, at, nest) in places {
        for (schema, keys, value, breaks) in [
            ("type: string", "", json!("x"), false),
            ("type: string", "replace: true", json!("x"), false),
            ("type: string", "sensitive: true", json!("x"), false),
            ("type: string, default: usual", "", json!("x"), false),
            ("type: boolean", "", json!(true), false),
            (
                "type: array, items: {type: string}",
                "",
                json!(["x"]),
                false,
            ),
            (
                "type: object, properties: {hot: {type: boolean}}",
                "",
                json!({"hot": true}),
                false,
            ),
            ("type: string", "default: usual", json!("x"), true),
            ("type: string", "required: true", json!("x"), true),
        ] {
            let old = around.replace('@', "name: {type: string}");
            let new = around.replace('@', &format!("name: {{type: string}}, note: {{{schema}}}"));
            let keys = format!("attributes: {{{at}note: {{{keys}}}}}");
            let [config, stored] =
                [json!({"name": "a"}), json!({"name": "a", "note": value})].map(nest);
            let found = outcome([(&old, ""), (&new, &keys)], config, stored).await;
            wrong.extend((found != [breaks; 2]).then(|| format!("{new} {keys}: {found:?}")));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[tokio::test]
async fn a_rule_that_every_configuration_follows_breaks_nothing() {
    const ONE: &str = "mode: {type: string, enum: [big, small]}";
    const TWO: &str = "mode: {type: string, enum: [big, small]}, note: {type: string}";
    let with = |keys: &str| format!("mode: {{type: string, {keys}}}");
    let cup =
        |more: &str| format!("cup: {{type: object, properties: {{lid: {{type: boolean}}}}{more}}}");
    let (mode, lid) = (json!({"mode": "small"}), json!({"cup": {"lid": true}}));
    for (old, new, keys, config, breaks) in [
        (ONE, with("minLength: 0").as_str(), "", &mode, false),
        (ONE, &with("maxLength: 5"), "", &mode, false),
        (ONE, &with("maxLength: 4"), "", &mode, false),
        (
            &with("maxLength: 5"),
            &with("maxLength: 4"),
            "",
            &mode,
            true,
        ),
        (
            ONE,
            TWO,
            "relations: [{conflicts: [mode, note]}]",
            &mode,
            false,
        ),
        (
            ONE,
            TWO,
            "relations: [{requires: {mode: [note]}}]",
            &mode,
            true,
        ),
        (&cup(", required: [lid]"), &cup(""), "", &lid, false),
    ] {
        let found = outcome([(old, ""), (new, keys)], config.clone(), config.clone()).await;
        assert_eq!(found, [breaks; 2], "{new} {keys}");
    }
}
