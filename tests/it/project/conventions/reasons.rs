//! The generator decides by typed facts, and only prints the strings of a reason.

use super::{files, report};

/// The modules that decode stored reasons, the scores that become reasons, and `gen explain`, which prints them.
const READERS: [&str; 4] = [
    "generator/model/src/model/facts",
    "generator/model/src/model/format_4",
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

fn code(text: &str) -> String {
    let code = text.split("#[cfg(test)]\nmod tests {").next();
    code.unwrap_or_default().split_whitespace().collect()
}

fn faults(name: &str, text: &str) -> Vec<String> {
    let code = code(text).replace(".as_str()", "");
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

/// The files that copy an explanation into a message or into another explanation.
const PRINTERS: [&str; 16] = [
    "emit/src/view/docs/page.rs",
    "live/src/fix/derive/update/dialect.rs",
    "live/src/fix/experiment/dialect.rs",
    "lower/src/check/harm.rs",
    "review/src/findings/doubts.rs",
    "lower/src/lower/assembly/candidates/trial.rs",
    "lower/src/lower/assembly/proposals.rs",
    "lower/src/lower/attribute/noise.rs",
    "lower/src/lower/attribute/presence/mod.rs",
    "lower/src/lower/attribute/tree.rs",
    "lower/src/lower/lint/mod.rs",
    "lower/src/lower/overrides/rules/mod.rs",
    "lower/src/report/explain/",
    "model/src/model/confidence.rs",
    "review/src/review.rs",
    "src/draft/inferred.rs",
];

/// Methods of other types than `Reason`.
const OTHER_NAMES: [&str; 3] = ["PAGINATION.names()", "block.names()", "relation.names()"];

const FACTS_WITH_DATA: &str = "EntryDigests ImportExample MappedByRule MappedEntry MappedReference Noun \
    Paired PageText PathPattern RefersTo RequestExample SplitVariant StatedReference";

fn handles_data(name: &str, text: &str) -> bool {
    let code = OTHER_NAMES
        .iter()
        .fold(code(text), |code, other| code.replace(other, ""));
    let prints = PRINTERS
        .iter()
        .any(|one| name.starts_with(&format!("generator/{one}")));
    let writes = |(before, _): (usize, _)| {
        let fact = code[..before].rsplit("::").next();
        FACTS_WITH_DATA.split(' ').any(|one| Some(one) == fact)
    };
    code.contains(".names()")
        || code.contains("Reason::names")
        || !prints && code.replace(".because(", "").contains(".because")
        || code.match_indices(".because(").any(writes)
}

#[test]
fn data_in_reasons_has_one_writer_and_reader() {
    let mut found = Vec::new();
    for (name, text) in files("generator", ".rs") {
        let is_test = name.contains("tests") || name.contains("kitchen_sink");
        let is_decoder = READERS[..2].iter().any(|one| name.starts_with(one));
        if !is_test && !is_decoder && handles_data(&name, &text) {
            found.push(format!("{name}: uses the text of a reason; give it a type in `facts/data.rs`, or list it in `PRINTERS`"));
        }
    }
    report(&found);
}

#[test]
fn data_outside_the_facts_is_found() {
    for code in [
        "one.names().last()",
        "map(Reason::names)",
        "parse(&one.because)",
        "Fact::Noun.because(text)",
    ] {
        assert!(handles_data("a", code), "{code}");
    }
    assert!(!handles_data("a", "Fact::Kept.because(text)"));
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
