//! Each invariant, broken in a model that holds them all.

use super::{Origins, check};
use crate::diagnostic::Sink;
use crate::mapping::Mapping;
use crate::model::Provider;

const SOUND: &str = r#"{
  "name": "kiosk", "registry": "acme/kiosk", "version": "0.1.0", "title": "Kiosk",
  "endpoint": {"default": "", "environment": "KIOSK_ENDPOINT"},
  "resources": {"kiosk_drink": {
    "attributes": {
      "id": {"wire": "id", "kind": "integer", "presence": "computed", "plan": "keeps_prior_value"},
      "name": {"wire": "name", "kind": "string", "presence": "required"},
      "tags": {"wire": "tags", "kind": {"list": "string"}, "presence": "optional"}
    },
    "operations": {
      "create": {"method": "POST", "path": "/drinks"},
      "read": {"method": "GET", "path": "/drinks/{id}", "path_parameters": {"id": "id"}},
      "update": {"method": "PUT", "path": "/drinks/{id}", "path_parameters": {"id": "id"}},
      "delete": {"method": "DELETE", "path": "/drinks/{id}", "path_parameters": {"id": "id"}}
    },
    "import": ["id"]
  }}
}"#;

/// What is found when `from` of the sound model is replaced by `to`.
fn found(from: &str, to: &str) -> String {
    assert!(from.is_empty() || SOUND.contains(from), "{from}");
    let text = SOUND.replacen(from, to, usize::from(!from.is_empty()));
    let provider: Provider = serde_json::from_str(&text).expect("a model");
    let mut sink = Sink::default();
    let mapping = Mapping::default();
    let origins = Origins {
        mapping: &mapping,
        document: 0,
    };
    check(&provider, origins, &mut sink);
    let messages: Vec<&str> = sink
        .diagnostics()
        .iter()
        .map(|diagnostic| diagnostic.message.as_str())
        .collect();
    messages.join("\n")
}

#[test]
fn a_sound_model_passes() {
    assert_eq!(found("", ""), "");
}

#[test]
fn a_harmful_guess_is_found() {
    let doubt = r#""doubts": [{"rule": "create.harmful", "because": "it pays", "confidence": "low"}], "import""#;
    assert!(found(r#""import""#, doubt).contains("it pays"));
    let text = SOUND
        .replace(
            r#""POST", "path": "/drinks""#,
            r#""POST", "path": "/stands/drinks""#,
        )
        .replace(
            r#""DELETE", "path": "/drinks"#,
            r#""DELETE", "path": "/clerks/drinks"#,
        );
    let reason = |rule| format!(r#""reasons": [{{"rule": "{rule}", "because": ""}}], "import""#);
    let with = |rule| found(SOUND, &text.replace(r#""import""#, &reason(rule)));
    assert!(with("delete.evidence").contains("its delete is below another parent"));
    assert_eq!(with("delete.mapping"), "");
}

#[test]
fn broken_models_are_found() {
    for (from, to, expected) in [
        (
            r#""kiosk_drink""#,
            r#""other_drink""#,
            "start with the provider",
        ),
        (
            r#""kiosk_drink""#,
            r#""kiosk_Drink""#,
            "not a valid Terraform name",
        ),
        (
            r#""name": {"wire""#,
            r#""count": {"wire""#,
            "reserved by Terraform",
        ),
        (
            r#""name": {"wire""#,
            r#""Name": {"wire""#,
            "not a valid Terraform name",
        ),
        (
            r#""import": ["id"]"#,
            r#""import": ["key"]"#,
            "`key` of `drink`: import needs this attribute",
        ),
        (r#", "plan": "keeps_prior_value""#, "", "needs a plan rule"),
        (
            r#""presence": "required""#,
            r#""presence": "required", "plan": "changes_on_update""#,
            "only a computed attribute",
        ),
        (
            r#""presence": "optional""#,
            r#""presence": "optional", "default": {"json": "[]"}"#,
            "a default needs",
        ),
        (
            r#""presence": "optional""#,
            r#""presence": "optional_computed", "plan": "keeps_prior_value", "default": {"string": "x"}"#,
            "`tags` of `drink`: its default is the string \"x\", but must be a list, each element a string",
        ),
        (
            r#"{"list": "string"}, "presence": "optional""#,
            r#"{"list": "integer"}, "presence": "optional", "equality": "json""#,
            "applies only to JSON strings, but the attribute is a list",
        ),
        (
            r#""wire": "name", "kind": "string""#,
            r#""wire": "name", "kind": "string", "equality": {"form": "float64"}"#,
            "applies only to numbers, but the attribute is a string",
        ),
        (
            r#""presence": "optional""#,
            r#""presence": "optional_computed", "plan": "keeps_prior_value", "default": {"json": "[]"},
               "validators": [{"size_at_least": 1}]"#,
            "its default is a list, which violates a constraint: it must have at least 1 elements",
        ),
        (
            r#""name", "kind": "string", "presence": "required""#,
            r#""name", "kind": "string", "presence": "optional_computed", "plan": "keeps_prior_value",
               "default": {"string": "A 1"}, "validators": [{"pattern": "^[a-z]$"}]"#,
            "its default is the string \"A 1\", which violates a constraint: it must match `^[a-z]$`",
        ),
        (
            r#""name", "kind": "string", "presence": "required""#,
            r#""name", "kind": "number", "presence": "optional_computed", "plan": "keeps_prior_value",
               "default": {"number": "0.3"}, "validators": [{"multiple_of": "0.25"}]"#,
            "its default is the number 0.3, which violates a constraint: it must be a multiple of 0.25",
        ),
        (
            r#"{"list": "string"}, "presence": "optional""#,
            r#"{"list": {"object": {"key": {"wire": "key", "kind": {"list": "string"}, "presence": "required"}}}},
               "presence": "optional", "equality": {"keyed_by": "key"}"#,
            "elements must be matched by a scalar, but their `key` is a list",
        ),
        (
            r#""path_parameters": {"id": "id"}"#,
            r#""path_parameters": {}"#,
            "no attribute supplies",
        ),
        (
            r#""path_parameters": {"id": "id"}"#,
            r#""path_parameters": {"id": "tags"}"#,
            "needs it as a scalar",
        ),
        (
            r#""path_parameters": {"id": "id"}"#,
            r#""path_parameters": {"id": "key"}"#,
            "`key` of `drink`: `GET /drinks/{id}` needs this attribute",
        ),
        (
            r#""path": "/drinks""#,
            r#""path": "drinks""#,
            "does not start with",
        ),
        (r#""path": "/drinks""#, r#""path": "/drinks/{""#, "braces"),
        (
            r#"
      "update": {"method": "PUT", "path": "/drinks/{id}", "path_parameters": {"id": "id"}},"#,
            "",
            "a change must replace it",
        ),
        (
            r#",
      "delete": {"method": "DELETE", "path": "/drinks/{id}", "path_parameters": {"id": "id"}}"#,
            "",
            "needs a delete operation",
        ),
    ] {
        let messages = found(from, to);
        assert!(messages.contains(expected), "{to}\nfound: {messages}");
    }
}
