//! Lowering has one way to make a trial, to ask what the mapping has decided, and to read its settings.

use super::layers::is_test;
use super::{files, report, root};

const LOWER: &str = "generator/lower/src/lower/";

/// The code before the tests, without comments and whitespace.
fn code(text: &str) -> String {
    let lines = text.lines().take_while(|line| *line != "#[cfg(test)]");
    lines
        .filter(|line| !line.trim_start().starts_with("//"))
        .flat_map(str::split_whitespace)
        .collect()
}

/// A message for each file of `folder` that is not `exempt` and has the fault.
fn faults(folder: &str, exempt: &[&str], has_fault: fn(&str) -> bool, help: &str) -> Vec<String> {
    let is_checked = |name: &str| {
        let path = &name[folder.len()..];
        !is_test(name) && !exempt.iter().any(|start| path.starts_with(start))
    };
    files(folder, ".rs")
        .into_iter()
        .filter(|(name, text)| is_checked(name) && has_fault(text))
        .map(|(name, _)| format!("{name}: {help}"))
        .collect()
}

fn contains_any(code: &str, patterns: &[&str]) -> bool {
    patterns.iter().any(|pattern| code.contains(pattern))
}

/// Whether it builds a context with collectors of its own, or has a function that lowers a type and makes a sink.
fn makes_own_trial(text: &str) -> bool {
    const COLLECTORS: [&str; 3] = ["without_delete:&", "skip_reasons:&", "Rules::new("];
    const LOWERINGS: [&str; 5] = [
        "resource::lower(",
        "from_crud(",
        "proposals::add(",
        "ephemeral::lower(",
        "action::add(",
    ];
    let mut functions = text.split("fn ").map(code);
    contains_any(&code(text), &COLLECTORS)
        || functions.any(|body| body.contains("Sink::default()") && contains_any(&body, &LOWERINGS))
}

#[test]
fn trial_lowerings_have_one_entry_point() {
    let exempt = ["context/", "mod.rs"];
    let help = "makes a trial lowering of its own; call `context::trial::run`";
    report(&faults(LOWER, &exempt, makes_own_trial, help));
}

/// Whether it reads the mapping's keys from an attribute, or tests an optional entry for a key.
fn asks_the_mapping(text: &str) -> bool {
    const OF_ATTRIBUTES: [&str; 5] = [
        ".mapped_keys(",
        ".has_mapped(",
        ".is_mapped()",
        ".has_any_mapped(",
        "Attribute::is_mapped",
    ];
    const KEYS: [&str; 8] = [
        "attributes.contains_key(",
        "body.is_",
        "call.is_",
        "identity.id.is_",
        "on_destroy.is_",
        "unwrap.is_",
        "variants.is_",
        "wrap.is_",
    ];
    let code = code(text).replace("is_none_or(|", "is_some_and(|");
    let tests_key = |closure: &str| {
        let (parameter, body) = closure.split_once('|').unwrap_or_default();
        KEYS.iter()
            .any(|key| body.starts_with(&format!("{parameter}.{key}")))
    };
    contains_any(&code, &OF_ATTRIBUTES) || code.split("is_some_and(|").skip(1).any(tests_key)
}

#[test]
fn one_module_answers_what_the_mapping_has_decided() {
    let help = "works out what the mapping has decided; ask `decided`";
    let exempt = ["decided.rs", "locked/"];
    report(&faults(LOWER, &exempt, asks_the_mapping, help));
}

fn reads_settings_from_hooks(text: &str) -> bool {
    const FIELDS: [&str; 5] = [
        "hooks.beside",
        "hooks.declined",
        "hooks.default_values",
        "hooks.defaults_in_lists",
        "hooks.dismissed",
    ];
    contains_any(&code(text), &FIELDS)
}

#[test]
fn only_hooks_are_read_from_the_hooks_of_the_provider() {
    let help = "reads another setting from `provider.hooks`; use its accessor";
    let exempt = ["input/src/mapping/provider"];
    let has_fault = reads_settings_from_hooks;
    report(&faults("generator/", &exempt, has_fault, help));
}

#[test]
fn every_row_of_a_sheet_has_a_route_to_its_rule() {
    let read = |path: &str| std::fs::read_to_string(root().join(path)).expect("a text file");
    let routes = read("generator/lower/rules.md");
    let rows = read("generator/review/src/row.rs");
    let labels = rows
        .lines()
        .filter(|line| line.trim_start().starts_with("Label::"))
        .filter_map(|line| line.split('"').nth(1));
    let labels = Vec::from_iter(labels);
    assert!(labels.contains(&"gone"), "{labels:?}");
    for label in labels {
        let is_listed = routes.contains(&format!("`{label}`"));
        assert!(is_listed, "add `{label}` to generator/lower/rules.md");
    }
}

#[test]
fn bypasses_are_found() {
    assert!(makes_own_trial(
        "fn a() { from_crud(&mut Sink::default()) }"
    ));
    assert!(makes_own_trial("Context { skip_reasons: &own, ..context }"));
    assert!(!makes_own_trial(
        "fn a() { Sink::default() } fn b() { from_crud(sink) }"
    ));
    assert!(asks_the_mapping(
        "entry.is_none_or(|read| read.unwrap.is_none())"
    ));
    assert!(asks_the_mapping("attribute\n    .is_mapped()"));
    assert!(!asks_the_mapping(
        "entry.is_some_and(|read| read.undocumented)"
    ));
    assert!(reads_settings_from_hooks(
        "&mapping.provider.hooks.dismissed"
    ));
    assert!(!reads_settings_from_hooks("mapping.hooks.before_request"));
}
