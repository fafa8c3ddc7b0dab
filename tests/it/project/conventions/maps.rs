//! A folder with many modules begins with a map: a table of the questions that its modules answer.

use super::{hand_written, report};
use std::collections::{BTreeMap, BTreeSet};

const MANY: usize = 10;

/// The modules of each folder of sources. Tests need no map, because they are named after what they test.
fn modules_by_folder<'a>(
    files: impl Iterator<Item = &'a str>,
) -> BTreeMap<&'a str, BTreeSet<&'a str>> {
    let mut folders = BTreeMap::<_, BTreeSet<_>>::new();
    for file in files.filter(|file| file.contains("/src/") && !file.contains("/tests")) {
        let path = file.trim_end_matches("/mod.rs").trim_end_matches(".rs");
        let (folder, module) = path.rsplit_once('/').expect("a file in a folder");
        if !["lib", "main"].contains(&module) {
            folders.entry(folder).or_default().insert(module);
        }
    }
    folders
}

/// A module such as `token_tests` counts as a test: a map may name it, but need not.
fn needs_entry(module: &str) -> bool {
    !module.ends_with("_tests")
}

/// The names in backticks.
fn quoted(text: &str) -> impl Iterator<Item = &str> {
    text.split('`').skip(1).step_by(2)
}

fn faults(file: &str, text: &str, modules: &BTreeSet<&str>) -> Vec<String> {
    let header = text.lines().map_while(|line| line.strip_prefix("//!"));
    let header = Vec::from_iter(header.map(str::trim));
    let rows = header.iter().filter(|line| line.starts_with('|'));
    let named = BTreeSet::from_iter(rows.flat_map(|row| quoted(row)));
    let unnamed = modules.difference(&named);
    let missing = unnamed.filter(|module| needs_entry(module)).map(|module| {
        format!("{file}:1: the map lacks `{module}`; add it to a table `| Question | Modules |`")
    });

    let questions = header
        .iter()
        .skip_while(|row| !row.starts_with("| Question | Module"));
    let questions = questions.take_while(|row| row.starts_with('|'));
    let answers = questions.filter_map(|row| row.rsplit('|').nth(1));
    let stale = answers
        .flat_map(quoted)
        .filter(|name| !modules.contains(name));
    let stale =
        stale.map(|name| format!("{file}:1: `{name}` is no module here; remove it from the map"));
    missing.chain(stale).collect()
}

#[test]
fn large_folders_have_a_map() {
    let sources = BTreeMap::from_iter(hand_written());
    let mut folders = modules_by_folder(sources.keys().map(String::as_str));
    folders.retain(|_, modules| modules.iter().filter(|name| needs_entry(name)).count() >= MANY);
    assert!(folders.contains_key("generator/lower/src/infer"));
    let mut found = Vec::new();
    for (folder, modules) in folders {
        let mut roots = ["/mod.rs", "/lib.rs", "/main.rs", ".rs"].iter();
        let root = roots.find_map(|ending| sources.get_key_value(&format!("{folder}{ending}")));
        let (file, text) = root.expect("a file that declares the modules");
        found.extend(faults(file, text, &modules));
    }
    report(&found);
}

#[test]
fn a_missing_or_stale_module_is_found() {
    let map = "//! Mentions `c`.\n//!\n//! | Question | Modules |\n//! | --- | --- |\n//! | Is it `x`? | `a`, `b` |\n";
    let count = |modules: &[&str]| faults("mod.rs", map, &modules.iter().copied().collect()).len();
    assert_eq!(count(&["a", "b"]), 0);
    assert_eq!(count(&["a", "b", "c"]), 1);
    assert_eq!(count(&["a", "b", "c_tests"]), 0);
    assert_eq!(count(&["a"]), 1);
}
