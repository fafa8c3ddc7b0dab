//! Real differences, and those that one write cannot distinguish from them. A line comes only with a condition.

use super::*;

#[tokio::test]
async fn a_value_that_is_stored_as_another_gets_no_line() {
    let choice = json!({"type": "string", "enum": ["low", "high"]});
    let text = || of_type("string");
    for (schema, sent, stored) in [
        (of_type("boolean"), json!(true), json!(false)),
        (of_type("boolean"), json!(true), Json::Null),
        (of_type("integer"), json!(100), json!(30)),
        (of_type("integer"), json!(5), json!("unlimited")),
        (choice, json!("high"), json!("low")),
        (text(), json!("a long sentence"), json!("a long se")),
        (text(), json!("x"), Json::Null),
        (text(), json!("read"), json!("read-write")),
        (text(), json!("http://a/B"), json!("http://a/b")),
        (texts(), json!(["view"]), json!(["view", "admin"])),
        (texts(), json!(["view", "edit"]), json!(["view"])),
        (json!({}), json!(r#"{"a":1}"#), json!({"a": 2})),
    ] {
        let configs = with_it([sent]);
        for (update, entry) in [
            ("put", ""),
            ("", ""),
            ("patch", "attributes: {it: {equal: exact}}"),
        ] {
            // A create-only value that no response has is no difference.
            if update.is_empty() && stored.is_null() {
                continue;
            }
            let problem = no_line_for(
                (&with(update, schema.clone()), entry),
                storing(stored.clone()),
                &configs,
            )
            .await;
            assert!(problem.contains("`it"), "{problem}");
        }
    }
}

#[tokio::test]
async fn an_update_that_is_ignored_gets_no_line() {
    let configs = with_it([json!("x"), json!("y")]);
    let server = choosy(|name, _| name != "it");
    let problem = no_line_for((&with("patch", of_type("string")), ""), server, &configs).await;
    assert!(
        problem.contains("configure a value that the API keeps"),
        "{problem}"
    );
}

#[tokio::test]
async fn a_patch_that_only_adds_gets_no_line() {
    let labels = json!({"type": "object", "additionalProperties": of_type("string")});
    for (schema, before, after, stored) in [
        (
            texts(),
            json!(["view", "admin"]),
            json!(["view", "edit"]),
            json!(["view", "admin", "edit"]),
        ),
        (
            labels,
            json!({"a": "1", "b": "2"}),
            json!({"a": "1"}),
            json!({"a": "1", "b": "2"}),
        ),
    ] {
        let server =
            move |store: &mut Store, line: &str, body: &Json| match line.starts_with("PATCH") {
                true => store.respond(line, &json!({"it": stored})),
                false => store.respond(line, body),
            };
        no_line_for(
            (&with("patch", schema), ""),
            server,
            &with_it([before, after]),
        )
        .await;
    }
}

#[tokio::test]
async fn a_removed_value_that_stays_gets_no_guessed_default() {
    let choice = json!({"type": "string", "enum": ["container", "network", "host"]});
    for (schema, value) in [(of_type("integer"), json!(5)), (choice, json!("host"))] {
        let server = choosy(|_, value| !value.is_null() && *value != "");
        let problem = no_line_for(
            (&with("patch", schema), ""),
            server,
            &with_it([value, Json::Null]),
        )
        .await;
        assert!(problem.contains("If it is the API's default"), "{problem}");
    }
}

/// The server stores `stored` for `main`.
async fn cures_main(stored: &str, line: &str) {
    let (document, configs) = (with("patch", of_type("string")), with_it([json!("main")]));
    cures_applies((&document, ""), storing(json!(stored)), &configs, line).await;
}

/// The message for a server that stores `stored` for `main`.
async fn problem_with_main(stored: &str) -> String {
    let (document, configs) = (with("patch", of_type("string")), with_it([json!("main")]));
    no_line_for((&document, ""), storing(json!(stored)), &configs).await
}

#[tokio::test]
async fn respelled_with_a_prefix() {
    cures_main("refs/heads/main", "equal: similar").await;
}

#[tokio::test]
async fn respelled_lookalike_is_another_word() {
    let problem = problem_with_main("trunk").await;
    assert!(!problem.contains("equal: similar"), "{problem}");
}

#[tokio::test]
async fn never_shown_behind_a_placeholder() {
    cures_main("hidden", "read: never").await;
}

#[tokio::test]
async fn never_shown_lookalike_is_shown_in_another_spelling() {
    let problem = problem_with_main("refs/heads/main").await;
    assert!(!problem.contains("read: never"), "{problem}");
}

#[tokio::test]
async fn never_cleared_by_null_or_an_empty_string() {
    let document = with("patch", of_type("string"));
    let server = choosy(|_, value| !value.is_null() && *value != "");
    let configs = with_it([json!("x"), Json::Null]);
    cures_applies((&document, ""), server, &configs, "default: server").await;
}

#[tokio::test]
async fn never_cleared_lookalike_is_an_ignored_change() {
    let document = with("patch", of_type("string"));
    let configs = with_it([json!("x"), json!("y")]);
    let problem = no_line_for((&document, ""), choosy(|name, _| name != "it"), &configs).await;
    assert!(!problem.contains("default: server"), "{problem}");
}
