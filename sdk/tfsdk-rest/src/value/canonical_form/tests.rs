//! Which values get the known spelling, and which keep their own.
#![cfg(feature = "jq")]

use super::Respelling;
use crate::declaration::*;
use crate::value::{View, decode_quietly};
use tfsdk::Value;
use tfsdk::value::json::Json;

static READERS: CanonicalForms = canonical_forms("", "{readers: (.readers + .writers | unique)}");
static BYTES: CanonicalForms = canonical_forms("", ".size * .factor");
static NAMES: CanonicalForms = canonical_forms("map(.name |= ascii_downcase) | sort", "");
static MAJOR: CanonicalForms = canonical_forms("tonumber | floor", "");

static ACCESS: &[Attribute] = &[
    list("readers", &INTEGER).optional().equal_by(&READERS),
    list("writers", &INTEGER).optional().equal_by(&READERS),
];
static DISK: &[Attribute] = &[
    integer("size").required().equal_by(&BYTES),
    integer("factor").required().equal_by(&BYTES),
    string("note").optional(),
];
static RULE: &[Attribute] = &[string("name").required(), integer("id").computed()];
static RULES: &[Attribute] = &[list("rules", &object_of(RULE)).optional().equal_by(&NAMES)];
static ENGINE: &[Attribute] = &[string("version").required().equal_by(&MAJOR)];

fn value(attributes: &'static [Attribute], text: &str) -> Value {
    decode_quietly(&Kind::Object(attributes), &Json::parse(text).unwrap())
}

#[track_caller]
fn check(attributes: &'static [Attribute], known: &str, stored: &str, wanted: &str) {
    let [known, stored, wanted] = [known, stored, wanted].map(|text| value(attributes, text));
    let kind = Kind::Object(attributes);
    let respelled = Respelling::new(View::Returned).everywhere(&kind, &known, &stored);
    assert_eq!(respelled, wanted);
}

#[test]
fn only_an_argument_in_the_result_is_respelled() {
    let known = r#"{"readers": [1], "writers": [2]}"#;
    let implied = r#"{"readers": [1, 2], "writers": [2]}"#;
    check(ACCESS, known, implied, known);
    let added = r#"{"readers": [1, 2, 7], "writers": [2]}"#;
    check(ACCESS, known, added, added);
    let promoted = r#"{"readers": [1, 2], "writers": [1, 2]}"#;
    let wanted = r#"{"readers": [1], "writers": [1, 2]}"#;
    check(ACCESS, known, promoted, wanted);
}

#[test]
fn a_spelling_that_would_change_the_form_is_not_taken() {
    let known = r#"{"readers": [1], "writers": [2]}"#;
    let demoted = r#"{"readers": [1, 2], "writers": []}"#;
    check(ACCESS, known, demoted, demoted);
}

#[test]
fn an_unset_list_is_empty() {
    let known = r#"{"writers": [2]}"#;
    check(ACCESS, known, r#"{"readers": [2], "writers": [2]}"#, known);
}

#[test]
fn one_form_stands_for_the_arguments_that_it_reads() {
    check(
        DISK,
        r#"{"size": 2, "factor": 1024, "note": "a"}"#,
        r#"{"size": 2048, "factor": 1, "note": "b"}"#,
        r#"{"size": 2, "factor": 1024, "note": "b"}"#,
    );
}

#[test]
fn computed_members_stay_as_the_server_has_them() {
    check(
        RULES,
        r#"{"rules": [{"name": "Web", "id": 1}]}"#,
        r#"{"rules": [{"name": "web", "id": 9}]}"#,
        r#"{"rules": [{"name": "Web", "id": 9}]}"#,
    );
}

#[test]
fn a_failed_expression_makes_nothing_equal() {
    let [known, stored] = [r#"{"version": "new"}"#, r#"{"version": "old"}"#];
    let [known, stored] = [known, stored].map(|text| value(ENGINE, text));
    let mut respelling = Respelling::new(View::Returned);
    let respelled = respelling.everywhere(&Kind::Object(ENGINE), &known, &stored);
    assert_eq!(respelled, stored);
    assert!(respelling.failures.contains_key("version"));
}

#[test]
fn a_nested_member_that_the_result_lacks_is_not_respelled() {
    static NESTED: CanonicalForms = canonical_forms(
        "",
        "{access: {readers: (.access.readers + .access.writers | unique)}}",
    );
    static LISTS: &[Attribute] = &[
        list("readers", &INTEGER).optional(),
        list("writers", &INTEGER).optional(),
    ];
    static CRATE: &[Attribute] = &[object("access", LISTS).optional().equal_by(&NESTED)];
    let known = r#"{"access": {"readers": [1], "writers": [2]}}"#;
    let implied = r#"{"access": {"readers": [1, 2], "writers": [2]}}"#;
    check(CRATE, known, implied, known);
    let demoted = r#"{"access": {"readers": [1, 2], "writers": []}}"#;
    check(CRATE, known, demoted, demoted);
}
