//! A stored value that cannot be read again is dropped only when the mapping says so.

use super::{api, attempt, drinks, next, upgraded};
use generator::evolve::{Rule, diff};
use serde_json::{Value as Json, json};

const NAME: &str = "name: {type: string}";

/// An API in which only the response to the create has `property`.
fn shown_once(property: &str) -> String {
    let mut document: Json = serde_json::from_str(&api(&["/drinks"], NAME)).expect("JSON");
    let response = &mut document["paths"]["/drinks"]["post"]["responses"]["200"];
    response["content"]["application/json"]["schema"]["properties"][property] =
        json!({"type": "string"});
    document.to_string()
}

#[tokio::test]
async fn both_lines_in_the_message_do_what_it_says() {
    let (old, later) = (
        next(None, &shown_once("receipt"), ""),
        shown_once("receipt_code"),
    );
    let error = attempt(Some(&old), &later, "")
        .expect_err("refused")
        .replace('\\', "");
    let mut stored = Vec::new();
    for line in error
        .split('`')
        .filter(|part| part.starts_with("resources: "))
    {
        let entries = &line["resources: {".len()..line.len() - 1];
        let new = next(Some(&old), &later, entries);
        let state = upgraded(&new, &json!({"id": "1", "receipt": "r"})).await;
        stored.push(state.expect("upgraded")["receipt_code"].clone());
    }
    assert_eq!(stored, [json!("r"), Json::Null]);
    let changes = diff(&old, &next(None, &later, ""));
    assert!(
        changes
            .iter()
            .any(|one| one.breaking && one.rule == Rule::State && one.attribute == "receipt")
    );
}

#[test]
fn only_values_that_no_refresh_restores_need_a_decision() {
    const HIDDEN: &str = "x: {type: string, writeOnly: true}";
    const SECRET: &str = "x: {type: string, format: password, readOnly: true}";
    let cups =
        |members| format!("cups: {{type: array, items: {{properties: {{{NAME}, {members}}}}}}}");
    for (before, entry, after, lost) in [
        (HIDDEN, "", "", Some("x")),
        (SECRET, "", "", Some("x")),
        (SECRET, "", "x: {type: object, readOnly: true}", Some("x")),
        (&cups(HIDDEN), "", &cups(""), Some("cups.x")),
        (&cups(HIDDEN), "", "", Some("cups")),
        (&cups(""), "", "", None),
        ("x: {type: string, readOnly: true}", "", "", None),
        (
            HIDDEN,
            "attributes: {x: {write_only: true, version: v}}",
            "",
            None,
        ),
        ("", "protect: true", "", None),
    ] {
        let old = drinks(None, &format!("{NAME}, {before}"), entry);
        let after = format!("{NAME}, {after}");
        let result = attempt(Some(&old), &api(&["/drinks"], &after), "");
        let Some(path) = lost else {
            result.expect(before);
            continue;
        };
        assert!(
            result
                .expect_err(before)
                .contains(&format!("stored value of `{path}`"))
        );
        drinks(
            Some(&old),
            &after,
            &format!("upgrades: {{'0': {{drop: [{path}]}}}}"),
        );
    }
}
