//! Files as people save them: read like the clean file, or refused with the cause.

use super::{FileType, SourceFile, Sources, to_yaml, typed};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use std::path::Path;
use std::rc::Rc;

pub(super) fn seeded() -> ProptestConfig {
    ProptestConfig {
        rng_seed: RngSeed::Fixed(1),
        failure_persistence: None,
        ..ProptestConfig::default()
    }
}

fn read(text: &str) -> Result<Rc<SourceFile>, String> {
    let sources = Sources::default();
    let number = sources.add(Path::new("f"), text.to_owned());
    Ok(sources.file(number.map_err(|error| error.message)?))
}

fn json(text: &str) -> String {
    read(text).expect(text).tree.to_json()
}

#[test]
fn json_comments_and_trailing_commas_are_skipped() {
    let text = "// é\n{/* \" */ \"a\": [1, /**/ 2, // two\r\n],\u{a0}\"b//\": \"/* \\\" */\u{a0}\",}/* end */";
    assert_eq!(json(text), "{\"a\":[1,2],\"b//\":\"/* \\\" */\u{a0}\"}");
}

#[test]
fn broken_json_is_not_misread_as_yaml() {
    for text in [
        "{/* c */ \"a\": 'b'}",
        "{a: true // c\n}",
        "{“a”: 1}",
        "{a\": 1}",
    ] {
        assert!(read(text).expect_err(text).contains("not JSON"), "{text}");
    }
    assert_eq!(
        json("{url: https://a/*, /b/*: '// c'}"),
        r#"{"url":"https://a/*","/b/*":"// c"}"#
    );
}

#[test]
fn unicode_spaces_between_yaml_tokens_are_spaces() {
    let clean = "a:\n  b: c \n  d:\n    - e: [f, 'g' ] # h\n      i: |\n        j\n\n        k\n      l: { m: 1 }\n";
    for space in ["\u{a0}", "\u{2003}", "\u{202f}", "\u{3000}"] {
        assert_eq!(json(&clean.replace(' ', space)), json(clean));
        for (offset, _) in clean
            .match_indices(' ')
            .filter(|(offset, _)| !clean[*offset..].trim_start().starts_with(['j', 'k']))
        {
            let text = format!("{}{space}{}", &clean[..offset], &clean[offset + 1..]);
            assert_eq!(json(&text), json(clean), "{text}");
        }
    }
    assert_eq!(
        json("a\u{200b}: b\u{200b}\n\u{feff}c: 1"),
        r#"{"a":"b","c":1}"#
    );
}

#[test]
fn unicode_spaces_in_yaml_strings_stay() {
    for text in [
        "a: '_b''_'\n\"_c\\\"_\": 1",
        "a: |\n  _b:_c_\n  -_d\n",
        "a: Note:_b c_\n  _d:_e\n",
        "- a: \"b_\n    _c:_d\"\n",
        "a: issue_#1",
    ] {
        assert_eq!(
            json(&text.replace('_', "\u{a0}")),
            json(text).replace('_', "\u{a0}")
        );
    }
}

#[test]
fn limits_are_stated() {
    let aliases = (0..8).map(|n| format!("x{n}: &a{} [{}]\n", n + 1, format!("*a{n},").repeat(9)));
    for (text, expected) in [
        ("- ".repeat(200), "more than 125"),
        ("[".repeat(200), "more than 125"),
        (format!("a: {}", "[".repeat(5_001)), "more than 125"),
        (
            format!("a: &a0 [a]\n{}", aliases.collect::<String>()),
            "expands too far",
        ),
        (
            format!("[{}1]", "true,".repeat(5_000_000)),
            "more than 5,000,000",
        ),
    ] {
        let message = read(&text).map(drop).expect_err(expected);
        assert!(
            message.contains(expected) && !message.contains("is not"),
            "{message}"
        );
    }
}

#[test]
fn a_typed_value_takes_what_a_person_writes() {
    #[derive(Debug, PartialEq, serde::Deserialize)]
    #[serde(deny_unknown_fields)]
    struct Sample {
        texts: Vec<String>,
        counts: Vec<u8>,
    }
    let sample = |text: &str| {
        let result = typed::<Sample>(&read(text).expect(text));
        result.map_err(|(message, bytes)| format!("{message} <{}>", &text[bytes]))
    };
    let edited = sample("texts: [1.0, 1e3, True, &a 7, *a]\ncounts:\n").expect("valid");
    assert_eq!(edited.texts, ["1.0", "1e3", "True", "7", "7"]);
    assert!(edited.counts.is_empty());
    for (text, start, end) in [
        ("counts: [1, x]", "counts.1: invalid type", "<x>"),
        ("count: 1", "unknown field `count`", "<count>"),
        ("{\"texts\": 2}", "texts: invalid type: a number", "<2>"),
    ] {
        let error = sample(text).expect_err(text);
        assert!(error.starts_with(start) && error.ends_with(end), "{error}");
    }
}

#[test]
fn other_formats_are_named() {
    for (text, expected) in [
        ("<!DOCTYPE html>\n<style>\nb { a: 0; c: d }", "an HTML page"),
        ("<html><div id=swagger-ui>", "Swagger UI"),
        ("<?xml version='1.0'?><wsdl:definitions>", "WSDL"),
        (
            "version https://git-lfs.github.com/spec/v1\noid sha256:1\nsize 1",
            "Git LFS",
        ),
        ("#%RAML 1.0\ntitle: A", "RAML"),
        ("# A\ntype Query {\n  a: Int\n}", "GraphQL"),
        ("// A\nsyntax = \"proto3\";", "Protocol Buffers"),
        ("HTTP/2 200\nserver: a\n\n{}", "headers"),
        ("404: Not Found", "error response"),
        ("{message: Bad credentials}", "error response"),
        ("{info: {name: A}, item: []}", "Postman"),
        ("{__export_format: 4, resources: []}", "Insomnia"),
        ("{discoveryVersion: v1, resources: {}}", "Google"),
        ("{log: {entries: []}}", "HAR"),
        ("{swaggerVersion: '1.2'}", "Swagger 1.x"),
        ("{type: object, properties: {}}", "JSON Schema"),
        ("{$schema: a, resources: {}}", "a mapping"),
        ("{data: {openapi: 3.0.0, paths: {}}}", "wrapper"),
        (
            "a: 1\n<<<<<<< HEAD\nb: 1\n=======\nb: 2\n>>>>>>> c\n",
            "merge conflict",
        ),
        ("a: 1\n---\nb: 2\n", "several YAML documents"),
    ] {
        let found = read(text).map(|file| FileType::of(&file).expect(text).name.to_owned());
        let (Ok(found) | Err(found)) = found;
        assert!(found.contains(expected), "{text}: {found}");
    }
}

proptest! {
    #![proptest_config(seeded())]

    #[test]
    fn no_text_panics(text in "[-a:,#'\"/*|&?é\\\\\\[\\]{} \n\u{a0}\u{200b}]{0,24}") {
        for start in ["", "{", "a:\n "] {
            let result = read(&format!("{start}{text}"));
            prop_assert!(result.err().is_none_or(|message| !message.is_empty()));
        }
    }

    #[test]
    fn comments_do_not_change_json(strings: Vec<String>, comment in "[ -)+-~]*") {
        let text = serde_json::to_string_pretty(&strings).expect("JSON");
        let commented = text.replace('\n', &format!("/*{comment}*/ //{comment}\n"));
        prop_assert_eq!(json(&commented), json(&text));
    }

    #[test]
    fn stored_values_keep_their_unicode_spaces(
        strings in prop::collection::vec("[-a: \u{a0}\u{3000}]{1,4}", 1..4),
    ) {
        let file = read(&to_yaml(&strings).expect("YAML")).expect("valid");
        prop_assert_eq!(typed(&file), Ok(strings));
    }
}
