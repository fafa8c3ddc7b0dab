//! The lines in the help of `gen`'s diagnostics. Those about lines of the user's mapping are in `language::lines`.

use super::*;
use crate::convergence::api::api;
use generator::diagnostic::Code;

/// The mapping with the line that has `part`, in the help of the first diagnostic with `code`. Nothing is reported of it.
#[track_caller]
fn cured(document: &Json, mapping: &str, code: Code, part: &str) -> String {
    let before = diagnostics(document, mapping);
    let help = before
        .iter()
        .find(|one| one.code == code)
        .and_then(|one| one.help.as_deref());
    let after = merged(
        mapping,
        line_with(help.unwrap_or_else(|| panic!("{before:#?}")), part),
    );
    let left = diagnostics(document, &after);
    assert!(
        left.iter().all(|one| one.code != code),
        "{after}: {left:#?}"
    );
    after
}

const UNDELETED: &str =
    "post /widgets Widget=name!,size Widget=name!,size\nget /widgets/{name} - Widget=name!,size";

#[test]
fn objects_that_nothing_deletes_are_forgotten() {
    cured(
        &described(UNDELETED),
        "version: 4",
        Code::NoDelete,
        "on_destroy: forget",
    );
}

#[tokio::test]
async fn a_delete_that_takes_a_list_of_keys_is_named() {
    let document = described(&format!("{UNDELETED}\npost /widgets/delete widgets[] -"));
    for before in ["version: 3", "version: 4"] {
        let mapping = cured(
            &document,
            before,
            Code::NoDelete,
            r#"body: {widgets: ["{name}"]}"#,
        );
        let mut api = api(&document, &mapping, |store, line, body| {
            match line {
                "POST /widgets" => drop(store.widgets.insert("a".to_owned(), body.clone())),
                "POST /widgets/delete" if *body == json!({"widgets": ["a"]}) => {
                    store.widgets.clear()
                }
                _ => return store.respond(line, body),
            }
            (200, body.clone())
        })
        .await;
        api.converges(&json!({"name": "a"})).await;
        api.core.destroy("acme_widget.w").await.unwrap();
        assert_eq!(api.ids(), [""; 0]);
    }
}

#[tokio::test]
async fn a_path_that_has_only_a_create_gets_its_read() {
    let document = described("crud /gadgets name id,name\npost /widgets name! id,name");
    for version in [3, 4] {
        let before = format!(
            "version: {version}\nresources: {{widget: {{at: /widgets, on_destroy: forget}}}}"
        );
        let mapping = cured(
            &document,
            &before,
            Code::MappingUnmatched,
            "undocumented: true",
        );
        let mut api = api(&document, &mapping, |store, line, body| {
            store.respond(line, body)
        })
        .await;
        api.converges(&json!({"name": "a"})).await;
        api.set("name", json!("b"));
        assert_ne!(
            api.plan(&json!({"name": "a"})).await.action,
            tfsdk_testing::Action::NoOp
        );
    }
}

#[test]
fn a_possible_envelope_is_confirmed_or_denied() {
    let document = described(
        "post /widgets Draft=name!,size id
        get /widgets/{id} - id,owner,region,result@Draft
        delete /widgets/{id} - -",
    );
    for part in ["unwrap: result", r#"unwrap: """#] {
        cured(&document, "version: 1", Code::Envelope, part);
    }
}

#[test]
fn a_likely_secret_is_marked() {
    for (calls, part) in [
        ("crud /widgets name,key id,name,key", "resources: "),
        (
            "crud /widgets name id,name\nget /gadgets/{id} - id,name,key",
            "rules: ",
        ),
    ] {
        let document = described(&calls.replace("key", "routing_key"));
        let mapping = cured(&document, "version: 1", Code::LikelySecret, part);
        assert_eq!(
            complaints(&document, &mapping.replace("true", "false")),
            [""; 0]
        );
    }
}

#[test]
fn a_candidate_is_confirmed() {
    let document = described(&format!("crud /gadgets name id,name\n{UNDELETED}"));
    let mapping = "version: 4\ngenerate: {confidence: high}\nlint: {low_confidence: error}";
    cured(&document, mapping, Code::Lint, "at: /widgets");
}

#[test]
fn a_security_scheme_that_is_not_used_gets_an_entry_or_a_hook() {
    let http = |scheme: &str| json!({"type": "http", "scheme": scheme});
    let key = |name: &str| json!({"type": "apiKey", "in": "header", "name": name});
    for (scheme, code, part) in [
        (Some(http("digest")), Code::Unread, "digest: true"),
        (
            Some(http("negotiate")),
            Code::Unread,
            "token: {scheme: own}",
        ),
        (Some(http("negotiate")), Code::Unread, "before_request"),
        (
            Some(key("X-Signature")),
            Code::Unread,
            "api_key: {scheme: own}",
        ),
        (None, Code::Malformed, "token: {}"),
    ] {
        let mut document = described("crud /widgets name id,name");
        document["security"] = json!([{"own": []}]);
        if let Some(scheme) = scheme {
            document["components"]["securitySchemes"]["own"] = scheme;
        }
        let mapping = cured(&document, "version: 1", code, part);
        assert_eq!(complaints(&document, &mapping), [""; 0]);
    }
}
