//! The reader against `serde_yaml`, which wraps libyaml.

use crate::source::parse::build::Builder;
use crate::source::parse::parse;
use crate::source::tests::seeded;
use crate::source::{Place, Pointer, Tree};
use proptest::prelude::*;

fn read(text: &str) -> Result<Tree, String> {
    let parsed = parse(&mut text.to_owned());
    parsed
        .map(|parsed| parsed.tree)
        .map_err(|error| error.message)
}

fn json(text: &str) -> String {
    read(text).expect(text).to_json()
}

fn by_libyaml(text: &str) -> Option<Tree> {
    let built = Builder::new(text.len()).build(serde_yaml::Deserializer::from_str(text));
    built.ok().map(|(tree, _)| tree)
}

#[test]
fn scalars_have_the_types_of_yaml_1_2() {
    for (written, expected) in [
        (
            "1e3, 0o7, 0x1F, -0b11, +1, 1.50, .5, -0",
            "1000,7,31,-3,1,1.5,0.5,0",
        ),
        ("~, Null, True, FALSE", "null,null,true,false"),
        (
            "010, yes, off, 1_000, 2020-01-01",
            r#""010","yes","off","1_000","2020-01-01""#,
        ),
        (".inf, -.Inf, .nan, 1e999", r#""inf","-inf","NaN","1e999""#),
        (
            "18446744073709551616, -9223372036854775809",
            "18446744073709551616,-9223372036854775809",
        ),
        (
            "!!str 1, !!int '2', !!float 3, !own 4, !own '5', !!binary 6",
            r#""1",2,3,4,"5","6""#,
        ),
        (
            r#""\ud83c\udf55", '\ud83c\udf55'"#,
            r#""🍕","\\ud83c\\udf55""#,
        ),
    ] {
        assert_eq!(json(&format!("--- [{written}]")), format!("[{expected}]"));
    }
}

#[test]
fn keys_are_as_they_are_written() {
    let text =
        "--- {200: a, 1.10: &n 1.0, 0x1F: c, True: d, ~: e, 'q': f, !!int 7: g, 01: h, *n : i}";
    let tree = read(text).expect(text);
    let names: Vec<&str> = tree.members().iter().map(|(name, _)| &**name).collect();
    assert_eq!(
        names,
        ["200", "1.10", "0x1F", "True", "~", "q", "7", "01", "1.0"]
    );
}

#[test]
fn merge_keys_add_what_is_missing() {
    let text = "b: &b {x: 1, y: 2}\nc: &c {y: 3, z: 4}\na: {y: own, <<: [*b, *c]}";
    assert!(json(text).ends_with(r#""a":{"y":"own","x":1,"z":4}}"#));
}

#[test]
fn aliases_cannot_fill_the_memory_or_the_stack() {
    let long = format!(
        "a: &a {}\nb: [{}]",
        "x".repeat(100_000),
        "*a,".repeat(9_000)
    );
    let long_key = format!(
        "a: &a {}\nb: [{}]",
        "x".repeat(100_000),
        "{*a : 1},".repeat(9_000)
    );
    let nested: String = (1..200)
        .map(|n| format!("- &a{n} [*a{}]\n", n - 1))
        .collect();
    for (text, expected) in [
        (long, "expands too far"),
        (long_key, "expands too far"),
        (format!("- &a0 a\n{nested}"), "nests too deep"),
        ("a: &a [*a]".to_owned(), "nests too deep"),
    ] {
        assert!(read(&text).expect_err(expected).contains(expected));
    }
}

#[test]
fn what_only_libyaml_allows_is_read() {
    for text in [
        "a: \"b\"# c\nd: [e]#f\n",
        "a: [+, -]\nb: {c: -, d: [-,-]}\n",
        "a:\n  b:\n  |\n   c\n  d:\n  >\n    e\n",
        "a: [\n  b\n]\nc: 'd\ne'\n",
        "a: [\n\t\tb,\n\t'c'\n\t]\ne:\n- {\n\tf: 1}\n",
        "a: 'b'\u{2028}\n",
        "a: &b c\n*b: d\ne:\n  f: 1\n  *b:\n    g: 2\n",
        "a: |\n  no line feed",
        "a:\n  b: |\n    c\u{85}  d: 'e\u{2028}f'\n",
    ] {
        assert_eq!(
            read(text).ok(),
            Some(by_libyaml(text).expect(text)),
            "{text}"
        );
    }
    let text = "a:\n  b: |\n    c\u{2028}  d: e\n";
    assert_eq!(json(text), r#"{"a":{"b":"c\n","d":"e"}}"#);
}

fn value() -> impl Strategy<Value = serde_yaml::Value> {
    let text = prop_oneof!["[ -;=-~\n\t\r\u{85}é]{0,12}", "[a-z]{1,5}"];
    let leaf = prop_oneof![
        text.clone().prop_map(serde_yaml::Value::from),
        any::<i64>().prop_map(serde_yaml::Value::from),
        Just(serde_yaml::Value::Null),
    ];
    leaf.prop_recursive(5, 40, 6, move |inner| {
        let map = prop::collection::btree_map(text.clone(), inner.clone(), 0..6);
        prop_oneof![
            map.prop_map(|map| serde_yaml::to_value(map).expect("a value")),
            prop::collection::vec(inner, 0..4).prop_map(serde_yaml::Value::from),
        ]
    })
}

proptest! {
    #![proptest_config(seeded())]

    #[test]
    fn any_document_is_read_as_by_libyaml(value in value()) {
        let text = serde_yaml::to_string(&value).expect("written");
        for text in [text.replace('\n', "\r\n"), text] {
            prop_assert_eq!(read(&text).ok(), by_libyaml(&text), "{}", text);
        }
    }

    #[test]
    fn any_text_that_libyaml_reads_means_the_same(
        text in "k:( |\t|\n|\n |a|b: |- |-|\\[|\\]|\\{|\\}|, |\"x\"|'|#| \\|\n| &a |\\*a | \\? | \\[a\\]){1,8}",
    ) {
        if let Some(tree) = by_libyaml(&text) {
            prop_assert_eq!(read(&text), Ok(tree));
        }
    }

    #[test]
    fn any_number_is_read_as_by_libyaml(text in "[-+]{0,2}(0[xob]?)?[-+]?[0-9]{0,42}[.eEf_]?[-+]?[0-9]{0,2}") {
        let text = format!("k: {text}0");
        prop_assert_eq!(read(&text).ok(), by_libyaml(&text));
    }

    #[test]
    fn each_key_is_found_where_it_is_written(value in value()) {
        let mut text = serde_yaml::to_string(&[("é", value)].into_iter().collect::<std::collections::BTreeMap<_, _>>())
            .expect("written");
        let Ok(parsed) = parse(&mut text) else { panic!("{text}") };
        let (spans, mut waiting) = (parsed.spans.expect("YAML"), vec![(Pointer::root(), &parsed.tree)]);
        while let Some((pointer, node)) = waiting.pop() {
            for (key, member) in node.members() {
                let child = pointer.child(key);
                if !key.is_empty() && key.chars().all(char::is_lowercase) {
                    let written = &text[spans.find(&text, &child, Place::Key)];
                    prop_assert_eq!(written.trim_matches('\''), &**key);
                }
                waiting.push((child, member));
            }
        }
    }
}
