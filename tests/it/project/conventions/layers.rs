//! Which module may use which, and who may touch files, processes and the wire.

use super::files;

/// The generator's crates, whose order the compiler enforces, each with its modules in the order of the
/// pipeline. Modules of one row do not see each other, except those of [`FOUNDATION`]. A module may be
/// a path, such as `fix/derive`.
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
            &["focus", "for_review"],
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
            &[
                "clause",
                "digest",
                "if_removed",
                "prose",
                "spelling",
                "table",
            ],
            &["row"],
            &["decisions"],
            &["behaviour"],
            &["record"],
            &["findings"],
            &["evidence", "sheet"],
            &["standing", "view"],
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
            &["server", "table", "fix/scope"],
            &["outcome", "fix/derive", "options", "hooks"],
            &["log"],
            &["context"],
            &["fixture", "fix/mapping"],
            &["fix/search", "fix/experiment", "lifecycle"],
            &["fix/trials", "replay"],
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

/// The layers of the crate that has the file `name`, each with its row.
fn layers(name: &str) -> impl Iterator<Item = (usize, &'static str)> {
    let found = CRATES.iter().find(|(folder, _)| name.starts_with(folder));
    let rows = found.map(|(_, rows)| *rows).unwrap_or_default();
    rows.iter()
        .enumerate()
        .flat_map(|(row, layers)| layers.iter().map(move |layer| (row, *layer)))
}

fn is_within(path: &str, folder: &str) -> bool {
    path.strip_prefix(folder)
        .is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

/// The paths that a line names from the crate's root: `crate::fix::{derive, scope}` → `fix/derive`, `fix/scope`.
fn used_paths(line: &str) -> Vec<String> {
    let leading_path = |text: &str| -> String {
        text.chars()
            .take_while(|c| c.is_alphanumeric() || "_:".contains(*c))
            .collect()
    };
    let mut paths = Vec::new();
    for rest in line.split("crate::").skip(1) {
        let prefix = leading_path(rest);
        match rest[prefix.len()..].strip_prefix('{') {
            Some(group) => paths.extend(
                group
                    .split(", ")
                    .map(|member| format!("{prefix}{}", leading_path(member))),
            ),
            None => paths.push(prefix),
        }
    }
    let with_slashes = |path: &String| path.trim_end_matches(':').replace("::", "/");
    paths.iter().map(with_slashes).collect()
}

/// The top-level module of a file: `generator/emit/src/view/cases.rs` → `view`.
fn module(name: &str) -> Option<&str> {
    let (_, rest) = name.split_once("/src/")?;
    let first = rest.split('/').next()?;
    Some(first.strip_suffix(".rs").unwrap_or(first))
}

fn layer_faults(name: &str, text: &str) -> Vec<String> {
    let layer_of = |path: &str| layers(name).find(|(_, layer)| is_within(path, layer));
    let Some((_, file)) = name.split_once("/src/") else {
        return Vec::new();
    };
    let file = file.trim_end_matches(".rs").trim_end_matches("/mod");
    let Some((own_row, own)) = layer_of(file) else {
        return Vec::new();
    };
    let parent = match own.rsplit_once('/') {
        Some((folder, _)) => format!("crate::{}::", folder.replace('/', "::")),
        None => "crate::".to_owned(),
    };
    let mut faults = Vec::new();
    for (number, line) in code(text) {
        // Rust that is printed into crates stands in quotes.
        let mut line = line.split('"').step_by(2).collect::<String>();
        // In a layer's top file, `super` leads out of the layer.
        if file == own {
            line = line.replace("super::", &parent);
        }
        for path in used_paths(&line) {
            if is_within(&path, "openapi") && MODEL_ONLY.contains(&own) {
                faults.push(format!(
                    "{name}:{number}: `{own}` uses `openapi`; put what it needs into the model"
                ));
            } else if let Some((used_row, used)) = layer_of(&path) {
                let allowed = used == own
                    || used_row < own_row
                    || (FOUNDATION.contains(&own) && FOUNDATION.contains(&used));
                if !allowed {
                    faults.push(format!(
                        "{name}:{number}: `{own}` uses `{used}`, which stands to its right; move what is shared to the left"
                    ));
                }
            } else if layers(name).any(|(_, layer)| is_within(layer, &path)) {
                faults.push(format!(
                    "{name}:{number}: `{path}` holds several layers; import each by its own path"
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
        if name != "generator/src/cli/package/signature.rs" {
            let rule = "only the SDK and the signing of a release start a process";
            faults.extend(word_faults(&name, &text, "std::process::Command", rule));
        }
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
    let derive = "generator/live/src/fix/derive/mod.rs";
    assert_eq!(fault(derive, "use super::mapping::Fixer;"), 1);
    assert_eq!(fault(derive, "use crate::fix::{scope, search, trials};"), 2);
    assert_eq!(fault(derive, "use crate::fix::scope::{self, uses};"), 0);
    assert_eq!(fault(derive, "use crate::fix;"), 1);
    assert_eq!(
        fault(
            "generator/live/src/plan/ids.rs",
            "use crate::fix::derive::Fix;"
        ),
        1
    );
    assert_eq!(word_faults("a", "use std::fs;", "std::fs", "no").len(), 1);
    assert_eq!(word_faults("a", "// std::fs", "std::fs", "no").len(), 0);
}
