//! The lines in the help of `gen`'s diagnostics. Those about lines of the user's mapping are in `language::lines`.

use super::*;
use crate::language::regenerated;
use crate::runtime::convergence::api::{Store, api};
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

#[test]
fn an_argument_that_no_update_sends_replaces_the_object() {
    cured(
        &serde_yaml::from_str(include_str!(
            "../../../errors/G400-no-update-for-an-argument/openapi.yaml"
        ))
        .unwrap(),
        include_str!("../../../errors/G400-no-update-for-an-argument/mapping.yaml"),
        Code::ModelInvariant,
        "replace: true",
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
fn a_candidate_is_confirmed() {
    let document = described(&format!("crud /gadgets name id,name\n{UNDELETED}"));
    let mapping = "version: 4\ngenerate: {confidence: high}\nlint: {low_confidence: error}";
    cured(&document, mapping, Code::Lint, "at: /widgets");
}

/// The help of the first diagnostic with `code` names keys, and has no line.
#[track_caller]
fn has_no_line(document: &Json, mapping: &str, code: Code) {
    let all = diagnostics(document, mapping);
    let help = all
        .iter()
        .find(|one| one.code == code)
        .and_then(|one| one.help.as_deref());
    assert_eq!(help.map(suggested), Some(Vec::new()), "{all:#?}");
}

#[tokio::test]
async fn a_lookup_is_by_a_unique_argument() {
    let calls = "crud /widgets name!,size id!,name,size\nget /widgets - *id!,name,size";
    for entry in ["find: {list: GET /widgets}", "on_conflict: adopt"] {
        let before = format!("version: 4\nresources: {{widget: {{{entry}}}}}");
        let mapping = cured(
            &described(calls),
            &before,
            Code::MappingValue,
            "where: {name: name}",
        );
        let respond = |store: &mut Store, line: &str, body: &Json| match store.respond(line, body) {
            (201, _) => (204, Json::Null),
            other => other,
        };
        let mut api = api(&described(calls), &mapping, respond).await;
        api.converges(&json!({"name": "a"})).await;
        api.core.destroy("acme_widget.w").await.unwrap();
        assert_eq!(api.ids(), [""; 0]);
        has_no_line(
            &described(&calls.replace("name", "colour")),
            &before,
            Code::MappingValue,
        );
    }
}

#[tokio::test]
async fn the_id_of_a_new_object_is_named_and_that_of_a_request_is_not() {
    let document = |id: &str| {
        described(&format!(
            "post /widgets size {id},message\nget /widgets/{{id}} - id!,size\ndelete /widgets/{{id}} - -"
        ))
    };
    let listed = "resources: {widget: {at: /widgets}}";
    let mapping = cured(
        &document("insertedId"),
        listed,
        Code::IdUntold,
        "id: /insertedId",
    );
    let respond = |store: &mut Store, line: &str, body: &Json| match store.respond(line, body) {
        (201, widget) => (201, json!({"insertedId": widget["id"]})),
        other => other,
    };
    let mut api = api(&document("insertedId"), &mapping, respond).await;
    api.converges(&json!({"size": "a"})).await;
    assert_eq!(api.ids(), ["w1"]);
    has_no_line(&document("request_id"), listed, Code::IdUntold);
}

#[test]
fn of_two_properties_with_one_name_the_other_or_both_are_sent() {
    let document = described("crud /widgets litAt,lit_at id!,litAt,lit_at");
    for (version, part, count) in [
        (1, "lit_at: ", 1),
        (4, "lit_at: ", 1),
        (1, "lit_at_2", 2),
        (4, "lit_at_2", 2),
    ] {
        let mapping = cured(
            &document,
            &format!("version: {version}"),
            Code::NameCollision,
            part,
        );
        assert_eq!(complaints(&document, &mapping), [""; 0]);
        let model = regenerated(None, &document, &mapping);
        let all = model.resources["acme_widget"].attributes.iter();
        let sent = Vec::from_iter(
            all.filter(|one| one.0 != "id")
                .map(|one| one.1.request_property()),
        );
        assert!(
            sent.len() == count && sent.contains(&"litAt".to_owned()),
            "{mapping}: {sent:?}"
        );
    }
}

#[test]
fn an_attribute_without_a_possible_value_is_left_out() {
    let mut document = described("crud /widgets Widget=id,name,size Widget=id,name,size");
    document["components"]["schemas"]["Widget"]["properties"]["size"] =
        json!({"allOf": [{"type": "string"}, {"type": "integer"}]});
    for entries in ["", "widget: {at: /widgets}"] {
        let before = format!("generate: {{data_sources: none}}\nresources: {{{entries}}}");
        cured(&document, &before, Code::Conflict, "ignore: true");
    }
}

#[test]
fn an_envelope_that_the_document_lacks_is_confirmed() {
    let document = described("crud /widgets name,size,colour id!,result");
    for before in [
        "resources: {widget: {create: {wrap: spec}}}",
        "resources: {widget: {unwrap: data}}",
        "defaults: {unwrap: data}",
    ] {
        let message = complaints(&document, before).concat();
        let after = merged(before, line_with(&message, "undocumented: true"));
        assert!(
            !complaints(&document, &after)
                .concat()
                .contains("undocumented"),
            "{after}"
        );
    }
}

#[test]
fn a_list_that_would_hide_drift_gives_way_to_reads() {
    let document = described("crud /widgets name,size id!,name,size\nget /widgets - *id!,name");
    cured(
        &document,
        "defaults: {refresh: list}",
        Code::RuleUnmatched,
        "refresh: read",
    );
}

#[test]
fn lines_for_a_variant_name_its_entry() {
    let variants = "Cat=name!,lives!,routing_key|Dog=name!,breed!";
    let calls = format!("post /pets {variants} {variants}\nget /pets/{{name}} - {variants}");
    let before = "version: 4\nresources: {pet: {variants: {split: {}}}}";
    cured(
        &described(&calls),
        before,
        Code::NoDelete,
        "pet: {on_destroy",
    );
    let document = described(&format!("{calls}\ncrud /cats name id!,name"));
    let before = "version: 4\nresources: {pet: {variants: {split: {cat: cat}}}}";
    cured(&document, before, Code::NameCollision, "pet: {variants");
}

#[test]
fn a_security_scheme_that_is_not_used_gets_an_entry_or_a_hook() {
    let http = |scheme: &str| json!({"type": "http", "scheme": scheme});
    let key = |name: &str| json!({"type": "apiKey", "in": "header", "name": name});
    for (scheme, code, part) in [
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

#[test]
fn two_schemes_that_share_an_attribute_are_separated() {
    let mut document = described("crud /widgets name id,name");
    let scheme = |url| json!({"type": "oauth2", "flows": {"clientCredentials": {"tokenUrl": url, "scopes": {}}}});
    document["components"]["securitySchemes"] =
        json!({"main": scheme("/a"), "partnerLogin": scheme("/b")});
    cured(&document, "version: 4", Code::Conflict, "partner_login");
}
