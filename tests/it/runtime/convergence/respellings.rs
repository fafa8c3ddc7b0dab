//! A similar value is an error, also after an import. A collection that the server rearranges settles.

use super::api::{Api, api, document};
use super::mismatches::text;
use super::verdicts::{Place, map_of, with};
use serde_json::{Value as Json, json};
use tfsdk_testing::Action;

const PAIRS: [[&str; 2]; 8] = [
    ["North Field", "northfield"],
    ["main", "refs/heads/main"],
    ["My Café!", "my-cafe"],
    ["3.10", "3.1"],
    ["www", "www.example.com."],
    ["b a", "a b"],
    ["1d", "86400"],
    ["Reports/Q1", "reports/q1"],
];

fn list_of(schema: Json) -> Json {
    json!({"type": "array", "items": schema})
}

fn objects() -> Json {
    list_of(json!({"type": "object", "required": ["mode"], "properties": {"mode": text()}}))
}

/// Schemas, each with a sent and a stored value, and whether they differ in a scalar.
fn cases() -> Vec<(Json, [Json; 2], bool)> {
    let mut set = list_of(text());
    set["uniqueItems"] = json!(true);
    let places: [Place; 5] = [
        (list_of(text()), |one| json!(["x", one])),
        (set.clone(), |one| json!([one, "x"])),
        (map_of(text()), |one| json!({"k": one})),
        (objects()["items"].clone(), |one| json!({"mode": one})),
        (objects(), |one| json!([{"mode": one}])),
    ];
    let strings = PAIRS.map(|pair| (text(), pair.map(Json::from), true));
    let nested = places.into_iter().flat_map(|(schema, place)| {
        [PAIRS[0], PAIRS[1]].map(|pair| (schema.clone(), pair.map(place), true))
    });
    let [a, b] = ["a", "b"].map(|mode| json!({"mode": mode}));
    let document = [r#"{"a":1}"#, r#"{"a":1,"b":true}"#].map(Json::from);
    let collections = [
        (
            list_of(text()),
            [json!(["b", "a"]), json!(["a", "b"])],
            false,
        ),
        (objects(), [json!([b, a]), json!([a, b])], false),
        (list_of(text()), [json!(["a", "a"]), json!(["a"])], false),
        (list_of(text()), [json!(["a"]), json!(["a", "own"])], false),
        (set, [json!(["a"]), json!(["a", "own"])], false),
        (objects(), [json!([a]), json!([a, b])], false),
        (
            map_of(text()),
            [json!({"a": "1"}), json!({"a": "1", "own": "2"})],
            false,
        ),
        (text(), document, false),
        (
            text(),
            [r#"["deny","allow"]"#, r#"["allow","deny"]"#].map(Json::from),
            false,
        ),
    ];
    strings
        .into_iter()
        .chain(nested)
        .chain(collections)
        .collect()
}

/// A server that stores `stored` for `sent` in `it`, also if the request tries to remove a key by null.
async fn storing(update: &str, schema: Json, [sent, stored]: [Json; 2]) -> Api {
    let document = document(update, json!({"it": schema}));
    api(&document, "", move |store, line, body| {
        store.editing(line, body, |widget| {
            if let Some(entries) = widget["it"].as_object_mut() {
                entries.retain(|_, value| !value.is_null());
            }
            if widget["it"] == sent {
                widget["it"] = stored.clone();
            }
        })
    })
    .await
}

async fn settles(api: &mut Api, config: &Json) {
    let warning = api.apply(config).await;

    assert!(!warning.contains("replace"), "{config}: {warning}");
    api.stays_settled(config).await;
    assert_eq!(api.ids(), ["w1"]);
}

#[tokio::test]
async fn an_import_accepts_no_further_difference() {
    for (index, (schema, pair, is_scalar)) in cases().into_iter().enumerate() {
        let config = with(&pair[0]);
        let is_completed = pair[1].to_string().len() > pair[0].to_string().len();
        let mut api = storing(["put", "patch"][index % 2], schema, pair).await;
        if is_scalar {
            assert!(
                api.fails(&config).await.contains("equal: similar"),
                "{config}"
            );
            api.import("w1").await;
            assert!(api.fails(&config).await.contains("`it"), "{config}");
            continue;
        }
        api.apply(&config).await;
        if is_completed {
            // The plan removes what the server has added, and the server adds it again.
            api.import("w1").await;
            assert!(api.fails(&config).await.contains("`it"), "{config}");
            continue;
        }
        api.stays_settled(&config).await;
        api.set("name", json!("a"));
        api.import("w1").await;
        settles(&mut api, &config).await;
    }
}

#[tokio::test]
async fn an_update_that_returns_the_old_value_stays_a_diff() {
    let respelled = cases().into_iter().filter(|(.., is_scalar)| *is_scalar);
    // Each apply waits for a lagging read, so the cases run side by side.
    let runs = tokio::task::LocalSet::new();
    let mut checks = tokio::task::JoinSet::new();
    for (index, (schema, pair, _)) in respelled.enumerate() {
        let check = async move {
            let [sent, stored] = pair.each_ref().map(with);
            let mut api = storing(["patch", "put"][index % 2], schema, pair).await;
            api.converges(&stored).await;
            for _ in 0..2 {
                assert!(api.fails(&sent).await.contains("`it"), "{sent}");
                assert_eq!(api.plan(&sent).await.action, Action::Update, "{sent}");
            }
        };
        checks.spawn_local_on(check, &runs);
    }
    runs.run_until(checks.join_all()).await;
}

#[tokio::test]
async fn an_old_value_settles_if_the_mapping_accepts_it() {
    let mapping = "rules: [{match: '*:it', equal: similar}]";
    let pair = ["main", "refs/heads/main"].map(Json::from);
    let mut api = super::verdicts::storing("put", text(), mapping, pair.clone()).await;
    api.converges(&with(&pair[1])).await;
    api.converges(&with(&pair[0])).await;
}

#[tokio::test]
async fn the_spelling_of_the_server_ends_the_error() {
    let pair = ["admin", "admin-readonly"].map(Json::from);
    let mut api = storing("put", text(), pair.clone()).await;
    api.converges(&with(&json!("none"))).await;
    api.fails(&with(&pair[0])).await;
    api.plan(&with(&pair[1])).await.expect_empty();
}

#[tokio::test]
async fn letter_case_matters_in_a_regular_expression() {
    let regex = json!({"type": "string", "format": "regex"});
    for (schema, sent) in [(regex, "^Admin$"), (text(), "[A-Z]+"), (text(), r"\D+")] {
        let pair = [sent.to_owned(), sent.to_lowercase()].map(Json::from);
        let config = with(&pair[0]);
        let mut api = storing("put", schema, pair).await;
        assert!(api.fails(&config).await.contains("`it`"), "{sent}");
    }
}

#[tokio::test]
async fn a_removed_element_and_an_ignored_order_stay_diffs() {
    for sent in [json!(["a"]), json!(["b", "a"])] {
        let pair = [sent, json!(["a", "b"])];
        let [sent, stored] = pair.each_ref().map(with);
        let mut api = storing("put", list_of(text()), pair).await;
        api.converges(&stored).await;
        api.fails(&sent).await;
        assert_eq!(api.plan(&sent).await.action, Action::Update, "{sent}");
    }
}

#[tokio::test]
async fn another_value_after_an_import_stays_a_diff_and_no_line_replaces_the_object() {
    let mut api = storing("put", text(), ["moon", "north"].map(Json::from)).await;
    api.converges(&with(&json!("north"))).await;
    api.import("w1").await;
    let config = with(&json!("moon"));
    for _ in 0..2 {
        let error = api.fails(&config).await;
        assert!(
            error.contains("`it`") && !error.contains("replace"),
            "{error}"
        );
        assert_eq!(api.plan(&config).await.action, Action::Update);
    }
}

#[tokio::test]
async fn only_the_same_letters_spare_an_imported_object_its_replacement() {
    for (schema, sent, stored, action) in [
        (
            text(),
            json!("North Field"),
            json!("northfield"),
            Action::Update,
        ),
        (text(), json!("Café"), json!("cafe"), Action::Update),
        (
            list_of(text()),
            json!(["b", "a"]),
            json!(["a", "b"]),
            Action::Update,
        ),
        (text(), json!("prod"), json!("prod-2"), Action::Replace),
        (text(), json!("1.5"), json!("15"), Action::Replace),
        (text(), json!("500m"), json!("500M"), Action::Replace),
    ] {
        let document = document("", json!({"it": schema}));
        let mut api = api(&document, "", super::api::Store::respond).await;
        api.converges(&with(&stored)).await;
        api.import("w1").await;
        let config = with(&sent);
        assert_eq!(api.plan(&config).await.action, action, "{sent}");
        if action == Action::Update {
            api.converges(&config).await;
        }
    }
}

#[tokio::test]
async fn trailing_zeros_count_in_a_version_and_not_in_an_amount() {
    for (name, is_equal) in [
        ("unit_price", true),
        ("runtime_version", false),
        ("cost_center", false),
    ] {
        let document = document("patch", json!({name: text()}));
        let mut api = api(&document, "", move |store, line, body| {
            store.editing(line, body, |widget| widget[name] = json!("0.5"))
        })
        .await;
        let config = json!({"name": "a", name: "0.50"});
        if is_equal {
            api.converges(&config).await;
        } else {
            api.fails(&config).await;
        }
    }
}
