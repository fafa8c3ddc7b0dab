//! Tests of the arguments that error responses lead to.

use super::*;
use crate::declaration::{STRING, integer, json, list, map, object, set, string};
use crate::value::secrets::Configured;
use tfsdk::Value;

static RULE: Kind = Kind::Object(&[integer("port").required(), string("name").optional()]);
static GIT: &[Attribute] = &[string("url").required()];
static ARCHIVE: &[Attribute] = &[string("url").required()];
static SOURCE: &[Attribute] = &[
    object("archive", ARCHIVE).optional().inline(),
    object("git", GIT).optional().inline(),
];
static OWNER: &[Attribute] = &[string("email").required()];
static WIDGET: &[Attribute] = &[
    string("id").computed(),
    string("name").required().wire("/metadata/name"),
    string("body").optional(),
    string("kind").optional(),
    string("message").optional(),
    string("time_zone").optional().wire("tz"),
    string("team_id").optional(),
    string("owner_email").optional(),
    object("owner", OWNER).optional(),
    list("rules", &RULE).optional(),
    set("doors", &RULE).optional(),
    set("permissions", &STRING).optional(),
    map("custom_fields", &STRING).optional(),
    map("keys", &STRING).optional().sensitive(),
    json("settings").optional(),
    object("source", SOURCE).optional(),
];

/// The server has `permissions` in another order, and with an element of others.
const SENT: &str = r#"{
    "metadata": {"name": "a"},
    "rules": [{"port": 1}, {"port": 2}],
    "doors": [{"port": 80}, {"port": 443}],
    "permissions": ["theirs", "open_lidd", "lift_crate"],
    "custom_fields": {"kind": "a", "a.io/b": "b"}
}"#;

fn arguments() -> Value {
    let ports = |ports: [i64; 2]| ports.map(|port| Value::object([("port", Value::from(port))]));
    let texts = |keys: [&str; 2]| Value::map(keys.map(|key| (key, Value::string("a"))));
    let git = Value::object([("url", Value::string("u"))]);
    Value::object([
        ("kind", Value::string("lamp post")),
        ("owner", Value::object([("email", Value::string("e"))])),
        ("rules", Value::list(ports([1, 2]))),
        ("doors", Value::set(ports([80, 443]))),
        (
            "permissions",
            Value::set(["lift_crate", "open_lidd"].map(Value::string)),
        ),
        ("custom_fields", texts(["kind", "a.io/b"])),
        ("keys", texts(["main", "spare"])),
        ("source", Value::object([("git", git)])),
    ])
}

fn rejected(body: &str) -> Vec<Rejected> {
    let (arguments, sent) = (arguments(), Json::parse(SENT).unwrap());
    let mut secrets = Secrets::default();
    secrets.set_configured(Configured::of(WIDGET, &[&arguments], &[]));
    let errors = message::fields(&Json::parse(body).unwrap());
    let found = locate(&Part::root(WIDGET, &arguments, &sent), &errors, &secrets);
    by_argument(&errors, &found, &secrets)
}

fn assert_paths(cases: &[(&str, &str)]) {
    for (body, expected) in cases {
        let paths: Vec<String> = rejected(body)
            .iter()
            .map(|found| found.path.to_string())
            .collect();
        assert_eq!(paths.join(" "), *expected, "{body}");
    }
}

#[test]
fn errors_under_the_names_of_properties_lead_to_arguments() {
    assert_paths(&[
        (r#"{"tz": ["x"]}"#, "time_zone"),
        (r#"{"tz": "is not known"}"#, "time_zone"),
        (r#"[{"tz": ["x"]}]"#, "time_zone"),
        (r#"{"rules": {"1": {"port": ["x"]}}}"#, "rules[1].port"),
        (r#"{"rules": [{}, {"name": ["x"]}]}"#, "rules[1].name"),
        (
            r#"{"rules": [{"non_field_errors": ["x"]}, {}]}"#,
            "rules[0]",
        ),
        (
            r#"{"owner": {"email": [{"message": "x", "code": "y"}]}}"#,
            "owner.email",
        ),
        (
            r#"{"custom_fields": {"kind": ["x"]}}"#,
            r#"custom_fields["kind"]"#,
        ),
        (r#"{"message": ["x"]}"#, "message"),
        (r#"{"message": {"tz": ["x"]}}"#, "time_zone"),
        (r#"{"errors": {"tz": "x"}}"#, "time_zone"),
        (r#"{"errors": {"team": ["must exist"]}}"#, "team_id"),
        (
            r#"{"errors": {"Kind": ["x"], "$.tz": ["x"]}}"#,
            "kind time_zone",
        ),
        (
            r#"{"message": "x", "errors": {"rules.1.port": ["x"]}}"#,
            "rules[1].port",
        ),
        (
            r#"{"title": "x", "errors": {"Rules[0].Port": ["x"]}}"#,
            "rules[0].port",
        ),
        (
            r#"{"message": "x", "data": {"tz": {"message": "x"}}}"#,
            "time_zone",
        ),
    ]);
}

#[test]
fn errors_with_a_path_lead_to_arguments() {
    assert_paths(&[
        (
            r#"{"detail": [{"loc": ["body", "tz"], "msg": "x"}]}"#,
            "time_zone",
        ),
        (
            r#"{"detail": [{"loc": ["body", "body"], "msg": "x"}]}"#,
            "body",
        ),
        (
            r#"{"detail": [{"loc": ["body", "rules", 1, "port"]}]}"#,
            "rules[1].port",
        ),
        (
            r#"{"detail": [{"loc": ["body", "source", "Git", "url"]}]}"#,
            "source.git.url",
        ),
        (
            r##"{"errors": [{"pointer": "#/rules/0/other"}]}"##,
            "rules[0]",
        ),
        (
            r#"{"errors": [{"source": {"pointer": "/data/attributes/tz"}}]}"#,
            "time_zone",
        ),
        (
            r#"{"errors": [{"field": "tz"}, {"field": "tz"}]}"#,
            "time_zone",
        ),
        (r#"{"error": {"param": "rules[1][port]"}}"#, "rules[1].port"),
        (
            r#"{"details": {"kind": "W", "causes": [{"field": "metadata.name"}]}}"#,
            "name",
        ),
        (
            r#"{"causes": [{"field": "customFields[a.io/b]"}]}"#,
            r#"custom_fields["a.io/b"]"#,
        ),
        (
            r#"{"error": {"message": "x", "details": [{"fieldViolations": [{"field": "source.url"}]}]}}"#,
            "source.git.url",
        ),
        (
            r#"{"invalid-params": [{"name": "tz", "reason": "x"}]}"#,
            "time_zone",
        ),
        (
            r#"{"issues": [{"path": ["owner", "email"], "message": "x"}]}"#,
            "owner.email",
        ),
        (
            r#"[{"instancePath": "/rules/0", "params": {"missingProperty": "name"}}]"#,
            "rules[0].name",
        ),
        (
            r#"{"errors": [{"message": "x", "extensions": {"field": "tz"}}]}"#,
            "time_zone",
        ),
    ]);
}

#[test]
fn a_message_leads_to_the_argument_that_it_names_or_quotes() {
    assert_paths(&[
        (
            r#"{"error": "Key: 'Request.Rules[1].Port' Error:Field validation for 'Port' failed"}"#,
            "rules[1].port",
        ),
        (r#"{"message": "[Kind]: Required"}"#, "kind"),
        (
            r#"{"message": "Key 'url' is not present"}"#,
            "source.git.url",
        ),
        (
            r#"{"message": "Validation failed: Time zone can't be blank"}"#,
            "time_zone",
        ),
        (
            r#"{"statusCode": 400, "message": ["tz must be set", "kind is long"]}"#,
            "time_zone kind",
        ),
        (
            r#"{"message": "no such type [id: 0, name: lamp post]"}"#,
            "kind",
        ),
    ]);
}

#[test]
fn other_words_lead_nowhere() {
    assert_paths(&[
        (
            r#"{"details": {"kind": "W"}, "path": "/kind", "name": "kind"}"#,
            "",
        ),
        (r#"{"errors": [{"field": "id"}, {"field": "other"}]}"#, ""),
        (r#"{"errors": [{"field": "metadata.kind"}]}"#, ""),
        (
            r#"{"message": "exists", "existing": {"permissions": ["a"]}}"#,
            "",
        ),
        (
            r#"{"message": "the server cannot do that kind of thing"}"#,
            "",
        ),
        (
            r#"{"message": "unknown variant `x`, expected `kind` or `name`"}"#,
            "",
        ),
        (r#"{"message": "kind.example.org is too long"}"#, ""),
    ]);
}

#[test]
fn an_element_of_a_set_has_its_index_in_the_plan() {
    assert_paths(&[
        (r#"{"permissions": {"2": ["x"]}}"#, "permissions[0]"),
        (r#"{"permissions": {"0": ["x"]}}"#, "permissions"),
        (r#"{"doors": {"0": {"port": ["x"]}}}"#, "doors[1].port"),
    ]);
    let path = "doors[1].port".parse().unwrap();
    assert_eq!(outside_sets(WIDGET, &path).to_string(), "doors");
}

#[test]
fn a_sentence_has_the_place_and_the_reason_but_no_value_or_secret_key() {
    for (body, sentence) in [
        (
            r#"{"permissions": ["Entry with code=open_lidd does not exist."]}"#,
            "The API rejected `permissions[1]`: Entry with code=(value of `permissions[1]`) does not exist.",
        ),
        (
            r#"{"settings": {"hosts": [{"port": ["is required"]}]}}"#,
            "The API rejected `settings`: hosts[0].port: is required.",
        ),
        (
            r#"{"keys": {"spare": ["is too short", "is weak"]}}"#,
            "The API rejected `keys`: is too short; is weak.",
        ),
    ] {
        assert_eq!(rejected(body)[0].sentence(), sentence);
    }
}
