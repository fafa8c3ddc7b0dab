//! The fast path against the writer and the general parser.

use crate::source::{from_yaml, to_yaml};
use proptest::collection::{btree_map, vec};
use proptest::prelude::*;
use std::collections::BTreeMap;

type Document = BTreeMap<String, Vec<BTreeMap<String, Vec<String>>>>;

fn parse<T: serde::de::DeserializeOwned>(text: &str) -> Option<T> {
    super::parse(&mut text.as_bytes(), &mut |_, _, _| false).ok()
}

fn documents() -> impl Strategy<Value = Document> {
    let string = "([-a1é :#'\"\n\t|~{]|null|true){0,5}";
    let inner = btree_map("[-ay1<?@' \t]{1,2}|k{130}", vec(string, 0..3), 0..3);
    btree_map("[a-c]", vec(inner, 0..3), 1..3)
}

proptest! {
    #![proptest_config(ProptestConfig {
        rng_seed: proptest::test_runner::RngSeed::Fixed(1),
        ..ProptestConfig::with_cases(1000)
    })]

    #[test]
    fn reads_what_the_writer_prints(document in documents()) {
        let text = to_yaml(&document).expect("YAML");
        prop_assert_eq!(parse(&text.replace('\n', "\r\n")), Some(document.clone()));
        prop_assert_eq!(parse(&text), Some(document));
    }

    #[test]
    fn an_edited_file_is_declined_or_read_as_by_the_general_parser(
        document in documents(),
        (at, removed, inserted) in (any::<prop::sample::Index>(), 0..3_usize, "[-a :#'\n]{0,2}"),
    ) {
        let mut text = to_yaml(&document).expect("YAML");
        let start = text.floor_char_boundary(at.index(text.len()));
        text.replace_range(start..text.floor_char_boundary(start + removed), &inserted);
        if let Some(read) = parse::<Document>(&text) {
            prop_assert_eq!(Ok(read), from_yaml(&text), "{}", text);
        }
    }
}

#[test]
fn duplicate_keys_conflict_markers_and_deep_nesting_are_declined() {
    let deep = "- ".repeat(100_000) + "a\n";
    for text in ["a: b\nc: d\na: e\n", "a: b\n=======\nc: d\n", &deep] {
        assert_eq!(parse::<serde_json::Value>(text), None);
    }
}
