//! Pins the texts in which released models store data.

use crate::model::{Argument, Attribute, Page, Poll, Reason, Resource, WireForm};
use std::collections::BTreeMap;

#[track_caller]
fn stored(reason: Reason, text: &str) -> Reason {
    assert_eq!(format!("{}: {}", reason.rule, reason.because), text);
    reason
}

fn attribute(reasons: Vec<Reason>) -> Attribute {
    Attribute {
        reasons: reasons.into(),
        ..serde_yaml::from_str("{wire: a, kind: string, presence: optional}").unwrap()
    }
}

#[test]
fn mapped_keys_and_references() {
    let rule = stored(
        Reason::of_rule("*: a", &["read", "equal"]),
        "mapping.rule: the rule `*: a` sets `read`, `equal`",
    );
    assert_eq!(rule.rule_selector(), Some("*: a"));
    let one = attribute(vec![
        stored(
            Reason::of_entry(Vec::new()),
            "mapping.attribute: the mapping has an entry for it",
        ),
        stored(
            Reason::of_entry(vec!["to", "from"]),
            "mapping.attribute: the mapping sets `from`, `to`",
        ),
        rule,
        stored(
            Reason::of_reference("site", "/a/site"),
            "mapping.reference: the mapping makes a reference of `site`, which responses have at `/a/site`",
        ),
    ]);
    assert_eq!(
        Vec::from_iter(one.mapped_keys()),
        ["from", "to", "read", "equal"]
    );
    assert_eq!(one.replaced_object(), Some(("site", "/a/site")));
}

#[test]
fn polls_and_read_only_properties() {
    let poll = Poll {
        path: "/tasks/{id}".to_owned(),
        query: BTreeMap::from([("teamId".into(), Argument::Attribute("team_id".into()))]),
        headers: BTreeMap::new(),
    };
    let text = r#"wait.poll: {"path":"/tasks/{id}","query":{"teamId":{"attribute":"team_id"}}}"#;
    assert_eq!(stored(Reason::of_poll(&poll), text).poll(), Some(poll));
    stored(
        Reason::of_read_only(&["/_links".to_owned(), "/rules/*/href".to_owned()]),
        "update.read_only: updates do not send back the read-only `/_links`, `/rules/*/href`",
    );
}

#[test]
fn wire_forms() {
    let mut one = attribute(Vec::new());
    one.set_wire_forms([Some(WireForm::String), Some(WireForm::Number)]);
    one.set_wire_forms([None, Some(WireForm::Values(vec![(true.into(), 1.into())]))]);
    stored(one.reasons[0].clone(), "mapping.read_as: string");
    stored(one.reasons[1].clone(), "mapping.sent_as: [[true,1]]");
    assert_eq!(one.wire_forms(), [Some("string"), Some("[[true,1]]")]);
}

#[test]
fn each_reader_takes_only_its_own_reason() {
    let digests = BTreeMap::from([("at".into(), "0a".into()), ("id".into(), "1b".into())]);
    let all = [
        stored(
            Reason::of_split("cat", "pet"),
            "variants.mapping: it is the variant `cat` of `pet`",
        ),
        stored(
            Reason::of_name("name.noun", "lamp", "is a noun"),
            "name.noun: `lamp` is a noun",
        ),
        stored(Reason::of_extension("x-a"), "extension: `x-a` specifies it"),
        stored(
            Reason::of_digests(&digests),
            "lock.entry: `at` is `0a`, `id` is `1b`",
        ),
        stored(
            Reason::of_pairing(&serde_json::json!({"id": "a"})),
            r#"operations.paired: {"id":"a"}"#,
        ),
        stored(
            Reason::of_path_pattern("^a+$"),
            "example.path_pattern: ^a+$",
        ),
        stored(
            Reason::of_noun("DNS zone"),
            "page.noun: the document calls it `DNS zone`",
        ),
    ];
    let read = |reader: fn(&Reason) -> Option<&str>| Vec::from_iter(all.iter().filter_map(reader));
    assert_eq!(read(Reason::split_entry), ["pet"]);
    assert_eq!(read(Reason::inferred_name), ["lamp"]);
    assert_eq!(read(Reason::extension), ["x-a"]);
    assert_eq!(read(Reason::paired_entry), [r#"{"id":"a"}"#]);
    assert_eq!(read(Reason::path_pattern), ["^a+$"]);
    assert!(read(Reason::rule_selector).is_empty());
    assert_eq!(all.iter().find_map(Reason::digests), Some(digests));
    assert_eq!(Page::noun(&all), Some("DNS zone"));
}

#[test]
fn limits_and_targets_of_a_resource() {
    let mut one: Resource = serde_yaml::from_str(
        "{attributes: {}, import: [], operations: {create: {method: POST, path: /a}}}",
    )
    .unwrap();
    let mut switch = crate::model::Switch::default();
    switch.sets.insert(
        "state".to_owned(),
        crate::model::Switched::To("up".to_owned()),
    );
    switch
        .requires
        .insert("host".to_owned(), vec![crate::model::Switched::Null]);
    let text =
        r#"mapping.sets: {"then":0,"sets":{"state":{"to":"up"}},"requires":{"host":["null"]}}"#;
    stored(Reason::of_switch(&switch), text);
    assert_eq!(Reason::of_switch(&switch).switch(), Some(switch));
    one.set_max_properties(3);
    stored(one.reasons[0].clone(), "update.max_properties: 3");
    assert_eq!(one.max_properties(), Some(3));
    one.reasons.push(stored(
        Reason::of_target("site.id", "acme_site"),
        "page.reference: `site.id` has the schema of `acme_site`",
    ));
    assert_eq!(one.referenced_by("site.id"), Some("acme_site"));
    assert_eq!(one.referenced_by("site"), None);
    one.set_request_example(&serde_json::json!({"size": 2}));
    stored(one.reasons[2].clone(), r#"page.example: {"size":2}"#);
    assert_eq!(one.request_example()["size"], 2);
    one.reasons.push(stored(
        Reason::of_page_text("size", "In `GB`."),
        "page.text: `size`: In `GB`.",
    ));
    assert_eq!(one.page_text("size"), Some("In `GB`."));
    one.set_import_example("7/a");
    stored(one.reasons[4].clone(), "page.import: 7/a");
    assert_eq!(one.import_example(), Some("7/a"));
}
