//! An import tells the truth.

use super::*;

/// `more` follows the entry.
async fn imported_gates(more: &str) -> Bench {
    let document = document(
        "",
        json!({"gates": ["string"]}),
        json!({"gates": ["string"]}),
    );
    let mut bench = bench(
        &document,
        (6, &format!("attributes: {{gates: {{own: listed}}}}{more}")),
        Server::respond,
    )
    .await;
    bench.api.state().widget = json!({"id": "1", "name": "a", "gates": ["dock", "yard"]});
    bench.core.import(WIDGET, "1").await.unwrap();
    bench
}

#[tokio::test]
async fn a_partly_owned_create_only_list_is_read_and_compared() {
    for more in ["", ", exact_writes: false"] {
        let mut bench = imported_gates(more).await;
        assert_eq!(
            bench.core.state(WIDGET).unwrap().get("/gates"),
            json!(["dock", "yard"])
        );
        for (gates, action) in [
            (json!(["dock", "yard"]), Action::NoOp),
            (json!(["dock"]), Action::NoOp),
            (json!(["dock", "vault"]), Action::Replace),
        ] {
            bench
                .plan(&json!({"name": "a", "gates": gates}))
                .await
                .expect(action);
        }
    }
}

#[tokio::test]
async fn a_configuration_without_that_list_keeps_the_object() {
    let (mut bench, config) = (imported_gates("").await, json!({"name": "a"}));
    let plan = bench.plan(&config).await;
    assert_has(
        &text_of(&plan.expect(Action::Update).warnings),
        "`gates`, which only a create can set",
    );
    bench.converges(&config).await;
    assert_eq!(bench.api.take_writes(), [""; 0]);
}

#[tokio::test]
async fn a_secret_that_is_only_stored_is_named() {
    let document = document("", json!({"password": "string"}), json!({}));
    let mut bench = bench(&document, (5, ""), Server::respond).await;
    bench.api.state().widget = json!({"id": "1", "name": "a"});
    bench.core.import(WIDGET, "1").await.unwrap();
    let config = json!({"name": "a", "password": "a-new-one"});
    assert_has(
        &bench.apply(&config).await.unwrap(),
        "`password` is now configured, but only a create can send it",
    );
    bench.plan(&config).await.expect(Action::NoOp);
}
