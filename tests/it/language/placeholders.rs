//! A placeholder takes any path into an attribute, and is never sent as text.

use super::schemas::errors;
use super::*;
use crate::runtime::convergence::api::document as widgets;

fn options() -> Json {
    let text = json!({"type": "string"});
    let value = json!({"type": "object", "required": ["scopeName"], "properties": {"scopeName": text, "ref": {"type": "string", "readOnly": true}}});
    let mut document = widgets(
        "put",
        json!({
            "values": {"type": "array", "items": value},
            "labels": {"type": "object", "additionalProperties": text},
            "zones": {"type": "array", "uniqueItems": true, "items": text},
            "free": {},
        }),
    );
    let parameter = |name| json!({"name": name, "in": "path", "required": true, "schema": text});
    let done = json!({"parameters": [parameter("scope"), parameter("id")], "responses": {"204": {"description": ""}}});
    document["paths"]["/scopes/{scope}/widgets/{id}"] = json!({"delete": done});
    document
}

/// The error of the destroy, or its request.
async fn deleted(version: u8, entry: &str, values: Json) -> Result<String, String> {
    let mut api = api(&options(), &mapping(version, entry), |store, line, body| {
        let line = line
            .split('?')
            .next()
            .unwrap()
            .replace("/scopes/global", "");
        store.editing(&line, body, |widget| {
            let values = widget["values"].as_array_mut().into_iter().flatten();
            values.for_each(|one| one["ref"] = json!("r1"));
        })
    })
    .await;
    let config = json!({"name": "a", "values": values, "labels": {"Team-1": "red"}, "zones": ["eu"], "free": r#"{"a":[{"B":7}]}"#});
    api.converges(&config).await;
    api.core
        .destroy(WIDGET)
        .await
        .map_err(|failure| failure.to_string())?;
    let mut requests = api.server.take().into_iter();
    let (line, body) = requests
        .find(|(line, _)| line.starts_with("DELETE"))
        .unwrap();
    Ok(format!("{line} {body}"))
}

fn two_values() -> Json {
    json!([{"scope_name": "global"}, {"scope_name": "osd"}])
}

#[tokio::test]
async fn each_path_is_filled_in_a_query_and_in_a_body() {
    for (path, in_query, in_body) in [
        ("values.1.scope_name", "osd", r#""osd""#),
        ("values.1.scopeName", "osd", r#""osd""#),
        ("values[1].scope_name", "osd", r#""osd""#),
        ("/values/1/scope_name", "osd", r#""osd""#),
        ("values.0.ref", "r1", r#""r1""#),
        ("values.*.scope_name", "global&x=osd", r#"["global","osd"]"#),
        ("zones.*", "eu", r#"["eu"]"#),
        ("labels.Team-1", "red", r#""red""#),
        ("free.a.0.B", "7", "7"),
    ] {
        for version in [3, 4] {
            let entry =
                format!("delete: {{query: {{x: '{{{path}}}'}}, body: {{x: '{{{path}}}'}}}}");
            let expected = format!("DELETE /widgets/w1?x={in_query} {{\"x\":{in_body}}}");
            assert_eq!(deleted(version, &entry, two_values()).await, Ok(expected));
        }
    }
}

#[tokio::test]
async fn an_element_fills_a_path_parameter_a_key_and_a_then() {
    let entry = "delete: {call: 'DELETE /scopes/{values.0.scope_name}/widgets/{id}', body: {'{values.1.scope_name}': true}}";
    let expected = r#"DELETE /scopes/global/widgets/w1 {"osd":true}"#;
    assert_eq!(
        deleted(4, entry, two_values()).await.as_deref(),
        Ok(expected)
    );
    let entry = "then: [{when: before_delete, call: 'DELETE /scopes/{values.0.scope_name}/widgets/{id}', body: {x: '{labels.Team-1}'}}]";
    let expected = r#"DELETE /scopes/global/widgets/w1 {"x":"red"}"#;
    assert_eq!(
        deleted(4, entry, two_values()).await.as_deref(),
        Ok(expected)
    );
}

#[tokio::test]
async fn the_data_source_has_an_argument_for_an_element_that_the_read_takes() {
    let entry = "read: {query: {x: '{values.0.scope_name}', y: '{labels.Team-1}'}}";
    assert!(deleted(4, entry, two_values()).await.is_ok());
    let model = lowered(&options(), &mapping(4, entry)).0.unwrap();
    let arguments = model.data_sources["acme_widget"].arguments.keys();
    assert_eq!(
        Vec::from_iter(arguments),
        ["id", "labels_team_1", "name", "scope_name"]
    );
}

#[tokio::test]
async fn a_missing_element_stops_the_request() {
    let entry = "delete: {query: {x: '{values.0.scope_name}'}}";
    let error = deleted(4, entry, json!([])).await.unwrap_err();
    assert!(
        error.contains("the value of `values` has nothing at `0`"),
        "{error}"
    );
}

#[test]
fn a_path_that_selects_nothing_is_an_error() {
    for (path, part) in [
        ("values.0.scope", "the object has `ref`, `scope_name`"),
        ("values.scope_name", "a list takes an index or `*`"),
        ("zones.0", "a set has no order"),
        ("name.0", "has no parts"),
        ("valeus.0", "available: `free`, `id`, `labels`"),
        ("Name", "write `\\\"{name}\\\"`"),
        ("values..0", "no valid placeholder"),
    ] {
        for place in ["query", "headers", "body"] {
            let entry = format!("delete: {{{place}: {{x: '{{{path}}}'}}}}");
            let text = errors(&options(), &mapping(4, &entry));
            assert!(text.contains(part), "{entry}: {text}");
        }
    }
}

#[test]
fn a_placeholder_inside_a_string_warns_and_other_braces_are_constants() {
    let messages = |text: &str| {
        let entry = format!("delete: {{body: {{x: '{text}'}}}}");
        let (model, messages) = lowered(&options(), &mapping(4, &entry));
        assert!(model.is_some(), "{messages:?}");
        String::from_iter(messages.into_iter().map(|one| one.message))
    };
    for text in ["old-{name}", "{ name }"] {
        assert!(messages(text).contains("must be a whole string"));
    }
    for text in [
        "{}",
        "{\"a\":1}",
        "{viewer{login}}",
        "Hi {{name}}",
        "{AB12-CD34}",
        "a {nobody}",
    ] {
        assert_eq!(messages(text), "", "{text}");
    }
}

#[test]
fn a_misspelled_member_in_a_create_is_no_new_argument() {
    let limits = json!({"type": "object", "properties": {"maxCpu": {"type": "integer"}}});
    let document = widgets("put", json!({"limits": limits}));
    let create = |path: &str| {
        mapping(
            4,
            &format!("create: {{body: {{x: '{{{path}}}', ...: '{{*}}'}}}}"),
        )
    };
    for (path, part) in [
        ("limits.max_cpus", "available: `max_cpu`"),
        ("name.x", "has no parts"),
    ] {
        let text = errors(&document, &create(path));
        assert!(text.contains(part), "{text}");
    }
    let model = lowered(&document, &create("limits.maxCpu")).0.unwrap();
    let template = model.resources["acme_widget"].operations.create.template();
    assert!(template.unwrap().contains("{limits.max_cpu}"));
}

#[test]
fn a_word_in_braces_that_resembles_no_attribute_is_a_constant() {
    for (version, place) in [(3, "body"), (4, "body"), (4, "query"), (4, "headers")] {
        for text in ["{Hostname}", "{Host.Name}", "{HOST_NAME}"] {
            let entry = format!("delete: {{{place}: {{x: '{text}'}}}}");
            let (model, messages) = lowered(&options(), &mapping(version, &entry));
            let is_note = |one: &Diagnostic| one.severity == generator::diagnostic::Severity::Note;
            assert!(messages.iter().all(is_note), "{messages:?}");
            assert!(to_yaml(&model.unwrap()).unwrap().contains(text));
        }
    }
}
