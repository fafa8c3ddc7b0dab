//! Pins the texts in which released models store data.

use super::data::{
    DocumentedNames, EntryDigests, ImportExample, InVariants, InferredName, MappedByRule,
    MappedEntry, MappedReference, Noun, OtherFormat, PageText, Paired, PathPattern, RefersTo,
    RequestExample, SplitVariant, Title, VendorExtension,
};
use crate::model::{Attribute, Page, Reason, Resource};
use serde_json::json;
use std::collections::BTreeMap;

/// Checks that `$data` is stored as `$text`, and read back from it, but not from the same text under another rule.
macro_rules! pin {
    ($data:expr, $text:literal) => {{
        let reason = Reason::of($data);
        assert_eq!(format!("{}: {}", reason.rule, reason.because), $text);
        assert_eq!(reason.get(), Some($data));
        let other = Reason {
            rule: "other".to_owned(),
            ..reason.clone()
        };
        assert_ne!(other.get(), Some($data));
        reason
    }};
}

fn attribute(reasons: Vec<Reason>) -> Attribute {
    Attribute {
        reasons: reasons.into(),
        ..serde_yaml::from_str("{wire: a, kind: string, presence: optional}").unwrap()
    }
}

#[test]
fn names_of_values() {
    pin!(
        DocumentedNames(vec![("1", "slow"), ("-2", "very_fast")]),
        "kind.documented_names: in the document, `1` is `slow`, `-2` is `very_fast`"
    );
}

#[test]
fn mapped_keys_and_references() {
    let one = attribute(vec![
        pin!(
            MappedEntry(Vec::new()),
            "mapping.attribute: the mapping has an entry for it"
        ),
        pin!(
            MappedEntry(vec!["from", "to"]),
            "mapping.attribute: the mapping sets `from`, `to`"
        ),
        pin!(
            MappedByRule {
                selector: "*: a",
                keys: vec!["read", "equal"]
            },
            "mapping.rule: the rule `*: a` sets `read`, `equal`"
        ),
        pin!(
            MappedReference {
                object: "site",
                wire: "/a/site"
            },
            "mapping.reference: the mapping makes a reference of `site`, which responses have at `/a/site`"
        ),
    ]);
    assert_eq!(Reason::of(MappedEntry(vec!["to", "from"])), one.reasons[1]);
    assert_eq!(
        Vec::from_iter(one.mapped_keys()),
        ["from", "to", "read", "equal"]
    );
    assert_eq!(one.replaced_object().unwrap().wire, "/a/site");
}

#[test]
fn each_reader_takes_only_its_own_reason() {
    let digests = BTreeMap::from([("at".into(), "0a".into()), ("id".into(), "1b".into())]);
    let all = [
        pin!(Title("Is a token"), "page.title: Is a token"),
        pin!(
            OtherFormat {
                format: "time",
                example: "12:00:00Z"
            },
            "page.format: it has the format `time`, as `12:00:00Z` does"
        ),
        pin!(
            InVariants(vec!["cat", "dog"]),
            "page.variants: of the variants, it is only in `cat`, `dog`"
        ),
        pin!(
            SplitVariant {
                variant: "cat",
                entry: "pet"
            },
            "variants.mapping: it is the variant `cat` of `pet`"
        ),
        pin!(
            InferredName {
                rule: "name.noun",
                name: "lamp",
                why: "is a noun"
            },
            "name.noun: `lamp` is a noun"
        ),
        pin!(VendorExtension("x-a"), "extension: `x-a` specifies it"),
        pin!(
            EntryDigests(digests.clone()),
            "lock.entry: `at` is `0a`, `id` is `1b`"
        ),
        pin!(
            Paired(json!({"id": "a"})),
            r#"operations.paired: {"id":"a"}"#
        ),
        pin!(PathPattern("^a+$"), "example.path_pattern: ^a+$"),
        pin!(
            Noun("DNS zone"),
            "page.noun: the document calls it `DNS zone`"
        ),
    ];
    assert_eq!(
        Vec::from_iter(all.iter().filter_map(Reason::split_entry)),
        ["pet"]
    );
    assert_eq!(Reason::all::<InferredName<'_>>(&all).count(), 1);
    assert_eq!(Reason::all::<VendorExtension<'_>>(&all).count(), 1);
    assert_eq!(Reason::all::<Paired>(&all).count(), 1);
    assert_eq!(Reason::all::<PathPattern<'_>>(&all).count(), 1);
    assert_eq!(Reason::find::<MappedByRule<'_>>(&all), None);
    assert_eq!(Page::noun(&all), Some("DNS zone"));
}

#[test]
fn targets_and_examples_of_a_resource() {
    let mut one: Resource = serde_yaml::from_str(
        "{attributes: {}, import: [], operations: {create: {method: POST, path: /a}}}",
    )
    .unwrap();
    one.reasons.extend([
        pin!(
            RefersTo {
                address: "site.id",
                target: "acme_site"
            },
            "page.reference: `site.id` has the schema of `acme_site`"
        ),
        pin!(
            RequestExample(json!({"size": 2})),
            r#"page.example: {"size":2}"#
        ),
        pin!(
            PageText {
                attribute: "size",
                text: "In `GB`."
            },
            "page.text: `size`: In `GB`."
        ),
        pin!(ImportExample("7/a"), "page.import: 7/a"),
    ]);
    assert_eq!(one.referenced_by("site.id"), Some("acme_site"));
    assert_eq!(one.referenced_by("site"), None);
    assert_eq!(one.request_example()["size"], 2);
    assert_eq!(one.page_text("size"), Some("In `GB`."));
    assert_eq!(one.import_example(), Some("7/a"));
}
