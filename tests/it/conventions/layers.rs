//! Which module may use which, and who may touch files, processes and the wire.

use super::files;

/// The generator's crates, whose order the compiler enforces, each with its modules in the order of the
/// pipeline. Modules of one row do not see each other, except those of [`FOUNDATION`].
const CRATES: [(&str, &[&[&str]]); 9] = [
    ("generator/model/src/", &[FOUNDATION, &["model"]]),
    ("generator/input/src/", &[&["openapi", "mapping"]]),
    (
        "generator/lower/src/",
        &[
            &["lexicon"],
            &["infer", "check", "compare"],
            &["fit"],
            &["audit"],
            &["lower"],
            &["replay"],
            &["evolve", "report"],
            &["inputs", "old_types", "warned"],
            &["for_review"],
        ],
    ),
    (
        "generator/search/src/",
        &[
            &["tree"],
            &["document"],
            &["call"],
            &["log", "forecast"],
            &["observe"],
            &["probe", "conclude"],
            &["simulated_server"],
        ],
    ),
    (
        "generator/review/src/",
        &[
            &["digest", "prose", "spelling"],
            &["row"],
            &["decisions"],
            &["behaviour"],
            &["record"],
            &["findings"],
            &["evidence", "sheet"],
            &["tally", "print"],
            &["review"],
        ],
    ),
    ("generator/emit/src/", &[&["view"], &["files"], &["render"]]),
    ("generator/declared/src/", &[]),
    (
        "generator/live/src/",
        &[
            &["walk"],
            &["body"],
            &["marks", "instance"],
            &["plan", "draft"],
            &["server", "table", "searches"],
            &["outcome", "derive", "options", "hooks"],
            &["log"],
            &["context"],
            &["fixture", "fix"],
            &["search", "experiment", "lifecycle"],
            &["repair", "replay"],
            &["report"],
            &["schedule", "round"],
        ],
    ),
    (
        "generator/src/",
        &[
            &["mock_steps", "mock_waivers"],
            &["mock_moves"],
            &["mock_resources"],
            &["provider_schema"],
            &["draft", "lifecycle"],
            &["adopt"],
            &["cli"],
        ],
    ),
];

/// Diagnostics need source locations, and reading a source reports diagnostics.
const FOUNDATION: &[&str] = &["source", "diagnostic", "naming"];

/// Their crates can see OpenAPI, but they must not, so that `--model` gives the same result.
const MODEL_ONLY: [&str; 5] = ["check", "replay", "evolve", "lifecycle", "adopt"];

/// The lines of code of a file before its tests, with their numbers.
fn code(text: &str) -> impl Iterator<Item = (usize, &str)> {
    text.lines()
        .enumerate()
        .map(|(index, line)| (index + 1, line))
        .take_while(|(_, line)| !line.starts_with("#[cfg(test)]"))
        .filter(|(_, line)| !line.trim_start().starts_with("//"))
}

pub(super) fn is_test(name: &str) -> bool {
    name.ends_with("tests.rs") || name.contains("/tests/")
}

fn generator_sources() -> impl Iterator<Item = (String, String)> {
    let all = CRATES.iter().flat_map(|(folder, _)| files(folder, ".rs"));
    all.filter(|(name, _)| !is_test(name))
}

/// The row of `module`, if it is in the same crate as the file `name`.
fn row(name: &str, module: &str) -> Option<usize> {
    let (_, rows) = CRATES.iter().find(|(folder, _)| name.starts_with(folder))?;
    rows.iter().position(|row| row.contains(&module))
}

/// The top-level module of a file: `generator/emit/src/view/cases.rs` → `view`.
fn module(name: &str) -> Option<&str> {
    let (_, rest) = name.split_once("/src/")?;
    let first = rest.split('/').next()?;
    Some(first.strip_suffix(".rs").unwrap_or(first))
}

fn layer_faults(name: &str, text: &str) -> Vec<String> {
    let Some(own) = module(name) else {
        return Vec::new();
    };
    let Some(own_row) = row(name, own) else {
        return Vec::new();
    };
    let mut faults = Vec::new();
    for (number, line) in code(text) {
        // Rust that is printed into crates stands in quotes.
        let line = line.split('"').step_by(2).collect::<String>();
        // In a top-level module, `super` is the crate.
        let is_top = name.ends_with(&format!("/src/{own}.rs"))
            || name.ends_with(&format!("/src/{own}/mod.rs"));
        let line = line.replace(if is_top { "super::" } else { "crate::" }, "crate::");
        let paths = line
            .split("crate::")
            .skip(1)
            .flat_map(|rest| match rest.strip_prefix('{') {
                Some(group) => group.split(", ").collect(),
                None => vec![rest],
            });
        for used in paths {
            let used: String = used
                .chars()
                .take_while(|c| c.is_alphanumeric() || *c == '_')
                .collect();
            let allowed = used == own
                || row(name, &used).is_none_or(|used_row| used_row < own_row)
                || (FOUNDATION.contains(&own) && FOUNDATION.contains(&used.as_str()));
            if used == "openapi" && MODEL_ONLY.contains(&own) {
                faults.push(format!(
                    "{name}:{number}: `{own}` uses `openapi`; put what it needs into the model"
                ));
            } else if !allowed {
                faults.push(format!(
                    "{name}:{number}: `{own}` uses `{used}`, which stands to its right; move what is shared to the left"
                ));
            }
        }
    }
    faults
}

fn word_faults(name: &str, text: &str, word: &str, rule: &str) -> Vec<String> {
    code(text)
        .filter(|(_, line)| line.contains(word))
        .map(|(number, _)| format!("{name}:{number}: names `{word}`; {rule}"))
        .collect()
}

#[test]
fn modules_use_only_what_stands_to_their_left() {
    let faults: Vec<String> = generator_sources()
        .flat_map(|(name, text)| layer_faults(&name, &text))
        .collect();
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn files_and_processes_have_few_owners() {
    let mut faults = Vec::new();
    for (name, text) in generator_sources() {
        let owner = module(&name).unwrap_or_default();
        if !["source", "files", "cli", "main"].contains(&owner) {
            let rule = "only `source`, `files` and `cli` touch the file system";
            faults.extend(word_faults(&name, &text, "std::fs", rule));
        }
        if owner != "source" {
            let rule = "only `source` knows the YAML parser";
            faults.extend(word_faults(&name, &text, "serde_yaml", rule));
        }
        let rule = "only the SDK starts a process";
        faults.extend(word_faults(&name, &text, "std::process::Command", rule));
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn the_wire_is_named_at_its_edge_only() {
    let mut faults = Vec::new();
    for (name, text) in files("sdk/tfsdk/src", ".rs") {
        let edge = name.starts_with("sdk/tfsdk/src/proto6/") || name == "sdk/tfsdk/src/serve.rs";
        if !edge {
            let rule = "only `proto6` and `serve` see the protocol";
            faults.extend(word_faults(&name, &text, "tfplugin6", rule));
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn generated_code_uses_the_vocabulary_alone() {
    let mut faults = Vec::new();
    let is_generated = |text: &str| generator::files::has_marker(text);
    let all = files("generated", ".rs").into_iter();
    for (name, text) in all.filter(|(name, text)| is_generated(text) && !is_test(name)) {
        for (number, line) in code(&text) {
            let import = line
                .strip_prefix("use ")
                .or_else(|| line.strip_prefix("pub use "));
            let known = import
                .is_none_or(|path| path.starts_with("tfsdk_rest::") || path.starts_with("crate::"));
            if !known {
                faults.push(format!(
                    "{name}:{number}: imports more than the vocabulary; correct the template"
                ));
            }
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn these_rules_can_fail() {
    let fault = |name, text| layer_faults(name, text).len();
    assert_eq!(
        fault("generator/emit/src/view/mod.rs", "use crate::render::x;"),
        1
    );
    assert_eq!(
        fault(
            "generator/lower/src/check.rs",
            "let a = crate::evolve::x();"
        ),
        1
    );
    assert_eq!(
        fault("generator/lower/src/lower/a.rs", "use crate::openapi::Api;"),
        0
    );
    assert_eq!(
        fault("generator/src/adopt/a.rs", "let a = \"crate::cli\";"),
        0
    );
    assert_eq!(
        fault("generator/src/adopt/a.rs", "use crate::{model, openapi};"),
        1
    );
    assert_eq!(
        fault("generator/live/src/derive/mod.rs", "use super::fix::Fixer;"),
        1
    );
    assert_eq!(word_faults("a", "use std::fs;", "std::fs", "no").len(), 1);
    assert_eq!(word_faults("a", "// std::fs", "std::fs", "no").len(), 0);
}
