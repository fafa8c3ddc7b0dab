//! The generator decides by typed facts, and only prints the strings of a reason.

use super::{files, report};

/// The module that decodes stored reasons, the scores that become reasons, and `gen explain`, which prints them.
const READERS: [&str; 3] = [
    "generator/model/src/model/facts.rs",
    "generator/lower/src/infer/score.rs",
    "generator/lower/src/report/explain",
];

const TESTS: [&str; 8] = [
    "==",
    "!=",
    ".contains(",
    ".starts_with(",
    ".ends_with(",
    ".strip_",
    ".split",
    ".rsplit",
];

fn faults(name: &str, text: &str) -> Vec<String> {
    let code = text.split("#[cfg(test)]\nmod tests {").next();
    let code: String = code.unwrap_or_default().split_whitespace().collect();
    let code = code.replace(".as_str()", "");
    let patterns = [".rule", ".because"]
        .into_iter()
        .flat_map(|field| TESTS.iter().map(move |test| format!("{field}{test}")));
    patterns
        .chain([".rule{\"".to_owned(), ".because{\"".to_owned()])
        .filter(|pattern| code.contains(pattern))
        .map(|pattern| format!("{name}: has `{pattern}`; ask for a `Fact` or a `Topic` instead"))
        .collect()
}

#[test]
fn reasons_are_only_printed() {
    let mut found = Vec::new();
    for (name, text) in files("generator", ".rs") {
        if !name.contains("tests") && !READERS.iter().any(|reader| name.starts_with(reader)) {
            found.extend(faults(&name, &text));
        }
    }
    report(&found);
}

#[test]
fn a_branch_on_a_reason_is_found() {
    for code in [
        "one.rule == \"a\"",
        "one.because\n    .contains(\"a\")",
        "match one.rule.as_str() {\n    \"a\" => 1,",
    ] {
        assert_eq!(faults("a", code).len(), 1, "{code}");
    }
    assert!(faults("a", "print(&one.because); one.is(Fact::Needed)").is_empty());
}
