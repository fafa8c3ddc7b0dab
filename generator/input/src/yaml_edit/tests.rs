//! Lines are merged in the style of the file, once, and without the loss of a comment.

use super::*;
use proptest::prelude::*;
use serde_json::json;

fn merged(file: &str, line: &str) -> Option<String> {
    apply(file, &edits(&read(file).ok()?, &parse_line(line).ok()?))
}

#[test]
fn a_line_is_merged_in_the_style_that_surrounds_it() {
    for (before, line, after) in [
        (
            "",
            "`resources: {pet: {attributes: {tag: {replace: true, required: true}}}}`",
            "resources:\n  pet:\n    attributes:\n      tag: {replace: true, required: true}\n",
        ),
        (
            "resources:\n  pet: /pets  # mine\n",
            "resources: {pet: {skip: [update]}}",
            "resources:\n  pet:  # mine\n    at: /pets\n    skip: [update]\n",
        ),
        (
            "ignore:\n- a  # mine\nversion: 6\n",
            "ignore: [a, b], version: 7",
            "ignore:\n- a  # mine\n- b\nversion: 7\n",
        ),
        (
            "resources: {pet: {update: {body: {a: 1}, wrap: x}}}  # mine\n",
            "resources: {pet: {update: {body: {b: 2}}}}",
            "resources: {pet: {update: {body: {b: 2}, wrap: x}}}  # mine\n",
        ),
        (
            "resources:\n  pet:\n    read:  # mine\n      call: GET /a\n      unwrap: x\n    id: name\n",
            "resources: {pet: {read: GET /b}}",
            "resources:\n  pet:\n    read: GET /b  # mine\n    id: name\n",
        ),
        (
            "resources:\n  pet:\n    read: [GET /a,\n      GET /b]\n    skip: delete\n",
            "resources: {pet: {read: {unwrap: x}, skip: [update]}}",
            "resources:\n  pet:\n    read: [{call: GET /a, unwrap: x}, GET /b]\n    skip: [delete, update]\n",
        ),
        (
            "resources: {pet: {attributes: {body: {required: true}}}}\r\n",
            "resources: {pet: {attributes: {body: {replace: true}}}}",
            "resources: {pet: {attributes: {body: {required: true, replace: true}}}}\r\n",
        ),
    ] {
        assert_eq!(merged(before, line).as_deref(), Some(after), "{line}");
    }
}

#[test]
fn the_evidence_for_a_value_goes_with_it() {
    let line = "heat: {default: 1200}";
    for (before, after) in [
        (
            "heat:\n  default: 900  # live: it is 900\n  clear: omit  # live: kept\n",
            "heat:\n  default: 1200\n  clear: omit  # live: kept\n",
        ),
        (
            "heat: {default: 900}  # live: seen\n",
            "heat: {default: 1200}\n",
        ),
        (
            "# live: seen\nheat: {default: 900}\n",
            "heat: {default: 1200}\n",
        ),
        (
            "# live: it is 900\n# live: kept\nheat: {default: 900, clear: omit}\n",
            "# live: kept\nheat: {default: 1200, clear: omit}\n",
        ),
        (
            "heat: {clear: omit}  # live: kept\n",
            "heat: {clear: omit, default: 1200}  # live: kept\n",
        ),
    ] {
        assert_eq!(merged(before, line).as_deref(), Some(after), "{before}");
    }
}

#[test]
fn a_line_changes_only_its_own_type_and_keeps_what_that_inherits() {
    for (before, line, after) in [
        (
            "resources:\n  pet: &all\n    id: a  # mine\n  cat: *all\n",
            "resources: {pet: {id: b}}",
            "resources:\n  pet:\n    <<: &all\n      id: a  # mine\n    id: b\n  cat: *all\n",
        ),
        (
            "resources:\n  pet: &all {id: a}\n  cat: *all  # mine\n",
            "resources: {cat: {lock: b}}",
            "resources:\n  pet: &all {id: a}\n  cat:  # mine\n    <<: *all\n    lock: b\n",
        ),
        (
            "resources:\n  pet: &all {attributes: {a: {sensitive: true}}}\n  cat:\n    <<: *all\n",
            "resources: {cat: {attributes: {b: {default: 1}}}}",
            "resources:\n  pet: &all {attributes: {a: {sensitive: true}}}\n  cat:\n    <<: *all\n    \
             attributes:\n      a: {sensitive: true}\n      b: {default: 1}\n",
        ),
        (
            "resources: {pet: {skip: &s [update]}, cat: {skip: *s}, dog: {skip: *s}}\n",
            "resources: {pet: {skip: [delete]}}",
            "resources: {pet: {skip: [update, delete]}, cat: {skip: &s [update]}, dog: {skip: *s}}\n",
        ),
    ] {
        assert_eq!(merged(before, line).as_deref(), Some(after), "{line}");
    }
}

#[test]
fn wrapped_lists_and_drafted_paths_keep_their_style() {
    for (before, line, after) in [
        (
            "rules:\n  [\n    { match: a },  # mine\n  ]\n",
            "rules: [{where: x, match: b}]",
            "rules:\n  [\n    { match: a },  # mine\n    {where: x, match: b},\n  ]\n",
        ),
        (
            "ignore: [\n  a  # mine\n]\n",
            "ignore: [b]",
            "ignore: [\n  a,  # mine\n  b\n]\n",
        ),
        (
            "resources:\n  pet: /pets  # drafted\n  # cat: /cats\n",
            "resources: {pet: /animals}",
            "resources:\n  pet: /animals  # drafted\n  # cat: /cats\n",
        ),
    ] {
        assert_eq!(merged(before, line).as_deref(), Some(after), "{line}");
    }
}

#[test]
fn long_lines_and_reasons_are_wrapped() {
    let long = "a".repeat(60);
    let line = format!("ignore: [{long}, b{long}]");
    assert_eq!(
        merged("ignore: [x]  # mine\n", &line),
        Some(format!("ignore:  # mine\n  - x\n  - {long}\n  - b{long}\n"))
    );
    let edit = Edit {
        keys: vec!["id".to_owned()],
        value: Tree::Boolean(true),
        comment: Some(Comment::Reason(format!("{long} {long}"))),
    };
    assert_eq!(
        apply("", &[edit]),
        Some(format!("# {long}\n# {long}\nid: true\n"))
    );
}

#[test]
fn text_without_keys_or_beyond_the_limits_is_refused() {
    let deep = format!("rules: {}{}", "[".repeat(200_000), "]".repeat(200_000));
    for line in ["", "pet", "[a]", "resources: {pet", "a: 1\na: 2", &deep] {
        assert!(parse_line(line).is_err(), "{line:.20}");
    }
}

#[test]
fn a_change_is_repeated_on_a_file_that_has_changed_meanwhile() {
    let base = "rules:\n  - a  # live: a\nresources:\n  pet:\n    id: x  # live: x\n";
    let ours = "rules:\n  - b  # live: b\nresources:\n  cat:\n    id: w  # live: w\n    lock: w\n";
    let theirs = format!("{base}    lock: z\n  cat:\n    lock: z  # mine\n");
    let both = "rules: [b]\nresources: {pet: {lock: z}, cat: {lock: z, id: w}}";
    let rebased = rebase(base, ours, &theirs).expect("merged");
    assert_eq!(parse(&rebased), parse(both));
    assert!(
        rebased.ends_with("lock: z  # mine\n    id: w  # live: w\n"),
        "{rebased}"
    );
}

#[test]
fn an_entry_is_removed_with_its_own_lines() {
    for (before, after) in [
        (
            "resources:\n  pet:\n    id: a\n    # its own\n  # the cat's\n  cat: /cats\n",
            "resources:\n  # the cat's\n  cat: /cats\n",
        ),
        (
            "resources: {pet: /pets, cat: /cats}  # mine\n",
            "resources: {cat: /cats}  # mine\n",
        ),
        (
            "resources:\n  pet: /pets\nversion: 7\n",
            "resources: {}\nversion: 7\n",
        ),
        (
            "resources:\n  pet: &all\n    id: a\n  cat: {<<: *all}\n",
            "resources:\n  cat: {<<: &all {id: a}}\n",
        ),
    ] {
        let keys = ["resources", "pet"].map(str::to_owned);
        assert_eq!(remove(before, &keys).as_deref(), Some(after));
    }
}

fn any_line() -> impl Strategy<Value = Json> {
    let word = prop::sample::select(vec![
        "a",
        "GET /a/long/path/that/soon/fills/the/line/of/its/entry",
        "GET /a/{b}",
        "it's # \"x\"",
        "k: v",
        "no",
    ]);
    let value = (word, 0..3).prop_map(|(word, form)| match form {
        0 => json!(word),
        1 => json!([word]),
        _ => json!({"call": word}),
    });
    let key = prop::sample::select(vec!["read", "update", "then", "id", "body"]);
    let name = prop::sample::select(vec!["pet", "cat"]);
    (name, key, value).prop_map(|(name, key, value)| json!({"resources": {name: {key: value}}}))
}

const STARTS: [&str; 10] = [
    "# mine\n",
    "resources:\n  pet: /pets  # mine\n",
    "resources: {pet: /pets}  # mine\n",
    "# mine\nresources:\n    pet: &all\n        read: &r {call: a}\n        then: &t\n        - b\n    cat: *all\n    dog: {read: *r, then: *t}\n",
    "# mine\nresources: {dog: &all {id: &i a, then: [b]}, pet: {<<: *all, read: *i}, cat: *all}\n",
    "--- # mine\nresources:\n  {\n    'pet': { then: [\n      a,\n      b ] },\n    \"cat\": ~,\n  }\n...\n",
    "resources:  # mine\n  pet:\n    id: >-\n      a: b\n      # c\n    body: 'it''s\n      long'\n  cat:\n",
    "# mine\nresources:\n  pet: &p /pets\n  cat: *p\n",
    "# mine\n{\n  \"resources\": {\"pet\":{\"id\":\"a\"}}\n}\n",
    "resources:  # mine\n  pet:\n    then:\n    - call: a\n      body: b\n    -\n      call: c\n    id: long\n      word\n",
];

proptest! {
    #![proptest_config(ProptestConfig {
        rng_seed: proptest::test_runner::RngSeed::Fixed(1),
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn any_line_is_merged_once_and_keeps_the_comments(
        start in prop::sample::select(&STARTS[..]),
        lines in prop::collection::vec(any_line(), 1..6),
    ) {
        let mut file = start.to_owned();
        for line in lines {
            let line = flow(&ordered(&line));
            file = merged(&file, &line).unwrap_or_else(|| panic!("{line} into {file}"));
            prop_assert_eq!(merged(&file, &line), Some(file.clone()));
            prop_assert!(file.contains("# mine"));
        }
    }
}
