//! The provider block's `ignore_labels`.

use super::WIDGET;
use super::api::{Api, Store, api, document};
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

const MAPPING: &str = "provider: {default_values: [labels]}";

/// The schema of `labels`, and its value for entries such as `team=a`.
type Shape = (Json, fn(&[&str]) -> Json);

fn pairs<'a>(entries: &[&'a str]) -> Vec<(&'a str, &'a str)> {
    Vec::from_iter(entries.iter().map(|one| one.split_once('=').unwrap()))
}

fn map() -> Shape {
    (
        json!({"type": "object", "additionalProperties": {"type": "string"}}),
        |all| {
            pairs(all)
                .into_iter()
                .map(|(key, value)| (key, json!(value)))
                .collect()
        },
    )
}

fn shapes() -> [Shape; 4] {
    let text = json!({"type": "string"});
    let pair = json!({"type": "object", "required": ["key", "value"], "properties": {"key": text, "value": text}});
    [
        map(),
        (json!({"type": "array", "items": text}), |all| json!(all)),
        (
            json!({"type": "array", "items": text, "uniqueItems": true}),
            |all| json!(all),
        ),
        (json!({"type": "array", "items": pair}), |all| {
            pairs(all)
                .into_iter()
                .map(|(key, value)| json!({"key": key, "value": value}))
                .collect()
        }),
    ]
}

async fn ignore(api: &mut Api) {
    let ignored = json!({"keys": ["owner"], "key_prefixes": ["scan/"]});
    let block = json!({"endpoint": api.server.url, "ignore_labels": ignored});
    api.core.configure(block).await.unwrap();
}

async fn expect_no_drift(api: &mut Api, config: &Json) {
    api.core.refresh(WIDGET).await.unwrap();
    assert_eq!(api.plan(config).await.action, Action::NoOp, "{config}");
}

fn sorted(mut labels: Json) -> Json {
    if let Some(all) = labels.as_array_mut() {
        all.sort_by_key(Json::to_string);
    }
    labels
}

#[tokio::test]
async fn ignored_entries_cause_no_diff_and_survive_each_update() {
    for (schema, labels) in shapes() {
        for update in ["put", "patch"] {
            let mut api = api(
                &document(update, json!({"labels": schema})),
                MAPPING,
                Store::respond,
            )
            .await;
            println!("{update} {schema}");
            ignore(&mut api).await;
            let config = json!({"name": "w", "labels": labels(&["team=a"])});
            api.converges(&config).await;
            api.set("labels", labels(&["scan/at=1", "team=a"]));
            expect_no_drift(&mut api, &config).await;
            // No refresh has seen this value.
            api.set("labels", labels(&["scan/at=2", "team=a"]));
            for (config, stored) in [
                (
                    json!({"name": "x", "labels": labels(&["team=a"])}),
                    &["scan/at=2", "team=a"][..],
                ),
                (
                    json!({"name": "x", "labels": labels(&["team=b"])}),
                    &["scan/at=2", "team=b"],
                ),
                (json!({"name": "x"}), &["scan/at=2"]),
                (json!({"name": "y"}), &["scan/at=2"]),
            ] {
                api.converges(&config).await;
                assert_eq!(
                    sorted(api.first()["labels"].clone()),
                    labels(stored),
                    "{update} {config}"
                );
                expect_no_drift(&mut api, &config).await;
            }
        }
    }
}

#[tokio::test]
async fn an_entry_that_the_server_adds_to_a_create_stays() {
    for (schema, labels) in shapes() {
        let respond =
            move |store: &mut Store, line: &str, body: &Json| match line.starts_with("POST") {
                true => store.editing(line, body, |widget| {
                    widget["labels"] = labels(&["scan/at=1", "team=a"])
                }),
                false => store.respond(line, body),
            };
        let mut api = api(
            &document("put", json!({"labels": schema})),
            MAPPING,
            respond,
        )
        .await;
        println!("{schema}");
        ignore(&mut api).await;
        for team in ["team=a", "team=b"] {
            let config = json!({"name": "w", "labels": labels(&[team])});
            api.converges(&config).await;
            assert_eq!(
                sorted(api.first()["labels"].clone()),
                labels(&["scan/at=1", team])
            );
            expect_no_drift(&mut api, &config).await;
        }
    }
}

#[tokio::test]
async fn a_key_leaves_an_earlier_state_and_cannot_be_configured() {
    let mut api = api(
        &document("put", json!({"labels": map().0})),
        MAPPING,
        Store::respond,
    )
    .await;
    let config = json!({"name": "w"});
    api.converges(&config).await;
    api.set("labels", json!({"owner": "ops"}));
    api.core.refresh(WIDGET).await.unwrap();
    assert_eq!(api.plan(&config).await.action, Action::Update);
    ignore(&mut api).await;
    expect_no_drift(&mut api, &config).await;
    let error = api
        .refused_plan(&json!({"name": "w", "labels": {"owner": "me"}}))
        .await;
    assert!(error.contains("narrow `ignore_labels`"), "{error}");
    api.set("labels", json!({"owner": "ops", "owners": "x"}));
    api.core.refresh(WIDGET).await.unwrap();
    api.converges(&config).await;
    assert_eq!(api.first()["labels"], json!({"owner": "ops"}));
}

/// `metadata` is computed because of its `uid`, so removing it plans all of it as unknown.
#[tokio::test]
async fn ignored_entries_survive_the_removal_of_a_computed_object_around_them() {
    let members = json!({"labels": map().0, "note": {"type": "string"}, "uid": {"type": "string", "readOnly": true}});
    let properties = json!({"metadata": {"type": "object", "properties": members}});
    let respond = |store: &mut Store, line: &str, body: &Json| {
        store.editing(line, body, |widget| widget["metadata"]["uid"] = json!("u1"))
    };
    let plain = "provider: {default_values: [metadata.labels]}";
    let computed = format!(
        "{plain}\nresources: {{widget: {{attributes: {{metadata.labels: {{optional: true, computed: true}}}}}}}}"
    );
    for (update, mapping) in [
        ("put", plain),
        ("patch", plain),
        ("put", computed.as_str()),
        ("patch", computed.as_str()),
    ] {
        for (metadata, defaults) in [
            (json!({"labels": {"team": "a"}, "note": "n"}), Json::Null),
            (json!({"note": "n"}), Json::Null),
            (Json::Null, json!({"env": "prod"})),
        ] {
            println!("{update} {mapping} {metadata} {defaults}");
            let mut api = api(&document(update, properties.clone()), mapping, respond).await;
            let block = json!({"endpoint": api.server.url, "default_labels": defaults});
            api.core.configure(block).await.unwrap();
            api.converges(&json!({"name": "w", "metadata": metadata}))
                .await;
            ignore(&mut api).await;
            let mut stored = api.first()["metadata"].clone();
            stored["labels"]["scan/at"] = json!("1");
            api.set("metadata", stored);
            for name in ["w", "x"] {
                let config = json!({"name": name});
                api.converges(&config).await;
                let stored = api.first()["metadata"].clone();
                assert_eq!(stored["labels"], json!({"scan/at": "1"}));
                assert_eq!(stored["note"], Json::Null);
                expect_no_drift(&mut api, &config).await;
            }
        }
    }
}

#[tokio::test]
async fn ignored_entries_survive_updates_of_computed_labels() {
    let mapping = format!(
        "{MAPPING}\nresources: {{widget: {{attributes: {{labels: {{optional: true, computed: true}}}}}}}}"
    );
    for update in ["put", "patch"] {
        let document = document(update, json!({"labels": map().0}));
        let mut api = api(&document, &mapping, Store::respond).await;
        ignore(&mut api).await;
        api.converges(&json!({"name": "w"})).await;
        api.set("labels", json!({"owner": "ops"}));
        for config in [
            json!({"name": "x"}),
            json!({"name": "x", "labels": {"team": "a"}}),
            json!({"name": "y"}),
        ] {
            api.converges(&config).await;
            assert_eq!(api.first()["labels"]["owner"], "ops", "{update} {config}");
            expect_no_drift(&mut api, &config).await;
        }
    }
}

#[tokio::test]
async fn entries_that_the_server_fills_in_stop_no_update() {
    for (schema, labels) in shapes() {
        for (update, stored) in [
            ("put", &["scan/at=1"][..]),
            ("patch", &["scan/at=1"]),
            ("put", &["scan/at=1", "team=a"]),
        ] {
            let respond =
                move |store: &mut Store, line: &str, body: &Json| match line.starts_with("POST") {
                    true => store.editing(line, body, |widget| {
                        widget["labels"] = labels(&["scan/at=1"])
                    }),
                    false => store.respond(line, body),
                };
            let mut api = api(
                &document(update, json!({"labels": schema})),
                MAPPING,
                respond,
            )
            .await;
            println!("{update} {schema} {stored:?}");
            ignore(&mut api).await;
            api.converges(&json!({"name": "w"})).await;
            for name in ["x", "y"] {
                let own = (stored.len() > 1).then(|| labels(&stored[1..]));
                let config = json!({"name": name, "labels": own});
                api.converges(&config).await;
                assert_eq!(sorted(api.first()["labels"].clone()), labels(stored));
                expect_no_drift(&mut api, &config).await;
            }
        }
    }
}

#[tokio::test]
async fn an_update_keeps_ignored_entries_and_others_that_the_server_fills_in() {
    for (schema, labels) in shapes() {
        for update in ["put", "patch"] {
            let filled = move || labels(&["scan/at=1", "tier=free"]);
            let respond = move |store: &mut Store, line: &str, body: &Json| match line {
                "POST /widgets" => store.editing(line, body, |widget| widget["labels"] = filled()),
                _ => store.respond(line, body),
            };
            let mut api = api(
                &document(update, json!({"labels": schema})),
                MAPPING,
                respond,
            )
            .await;
            println!("{update} {schema}");
            ignore(&mut api).await;
            for name in ["w", "x", "y"] {
                api.converges(&json!({"name": name})).await;
                assert_eq!(sorted(api.first()["labels"].clone()), filled());
            }
            api.apply(&json!({"name": "y", "labels": labels(&["team=a"])}))
                .await;
            let stored = api.first()["labels"].to_string();
            assert!(
                stored.contains("scan/at") && stored.contains("team"),
                "{stored}"
            );
        }
    }
}

#[tokio::test]
async fn an_entry_that_appears_while_an_update_waits_for_a_retry_stays() {
    for (schema, labels) in shapes() {
        for update in ["put", "patch"] {
            let document = document(update, json!({"labels": schema}));
            let mut api = api(&document, MAPPING, move |store, line, body| {
                if line.starts_with("GET") || store.count == 0 {
                    return store.respond(line, body);
                }
                store.count -= 1;
                store.widgets.get_mut("w1").unwrap()["labels"] = labels(&["scan/at=1", "team=a"]);
                (429, json!({"message": "slow down"}))
            })
            .await;
            ignore(&mut api).await;
            api.converges(&json!({"name": "w", "labels": labels(&["team=a"])}))
                .await;
            api.store().count = 1;
            api.converges(&json!({"name": "x", "labels": labels(&["team=b"])}))
                .await;
            let stored = sorted(api.first()["labels"].clone());
            assert_eq!(
                stored,
                labels(&["scan/at=1", "team=b"]),
                "{update} {schema}"
            );
        }
    }
}
