//! No test is left out unless the summary counts it as ignored, with a reason.

use super::{files, hand_written, report};
use std::collections::BTreeMap;

/// Text that hides a skip, and what to write instead.
const HIDDEN_SKIPS: [(&str, &str); 4] = [
    ("#[ignore]", "give the reason"),
    ("terraform_available(", "use `#[ignore = …]`"),
    ("println!(\"skipped", "use `#[ignore = …]`"),
    ("Command::new(\"terraform\")", "use `require_terraform()`"),
];

/// Keys of `[lib]` that turn tests off, and the text of such tests.
const SWITCHES: [(&str, &[&str]); 2] = [
    ("test", &["#[test]", "#[tokio::test"]),
    ("doctest", &["/// ```", "//! ```"]),
];

#[test]
fn tests_do_not_skip_themselves() {
    let mut faults = Vec::new();
    for (name, text) in hand_written() {
        if name.contains("tests") && name != file!() {
            let found = HIDDEN_SKIPS.iter().filter(|(skip, _)| text.contains(skip));
            faults.extend(found.map(|(skip, fix)| format!("{name}: has `{skip}`; {fix}")));
        }
    }
    report(&faults);
}

/// The compiler does not read a file that no module declares, so its tests would silently never run.
#[test]
fn each_file_of_the_tests_is_a_module() {
    let sources: BTreeMap<_, _> = files("tests/it", ".rs").into_iter().collect();
    let mut faults = Vec::new();
    for name in sources.keys().filter(|name| *name != "tests/it/main.rs") {
        let path = name.trim_end_matches("/mod.rs").trim_end_matches(".rs");
        let (folder, module) = path.rsplit_once('/').expect("a file in a folder");
        let parent = ["/mod.rs", "/main.rs", ".rs"]
            .iter()
            .find_map(|ending| sources.get(&format!("{folder}{ending}")));
        let declaration = format!("mod {module};");
        if !parent.is_some_and(|text| text.contains(&declaration)) {
            faults.push(format!("{name}: add `{declaration}` to its parent"));
        }
    }
    report(&faults);
}

#[test]
fn manifests_turn_off_only_tests_that_do_not_exist() {
    let mut faults = Vec::new();
    let folders = ["generator", "sdk", "tools"].into_iter();
    for (manifest, text) in folders.flat_map(|folder| files(folder, "Cargo.toml")) {
        let table: toml::Table = text.parse().expect("TOML");
        let target = table.get("lib").or_else(|| table.get("bin")?.get(0));
        for (key, markers) in SWITCHES {
            if target.and_then(|target| target.get(key)?.as_bool()) != Some(false) {
                continue;
            }
            for (name, source) in files(&manifest.replace("Cargo.toml", "src"), ".rs") {
                if has_tests(&source, markers) {
                    faults.push(format!(
                        "{name}: its tests never run; remove `{key} = false` from {manifest}"
                    ));
                }
            }
        }
    }
    report(&faults);
}

/// Whether a line starts with one of the `markers`. A block that is fenced as `text` is no doctest.
fn has_tests(source: &str, markers: &[&str]) -> bool {
    let mut is_in_text = false;
    for line in source.lines().map(str::trim_start) {
        if !markers.iter().any(|marker| line.starts_with(marker)) {
            continue;
        }
        if !is_in_text && !line.ends_with("```text") {
            return true;
        }
        is_in_text = !is_in_text;
    }
    false
}

#[test]
fn only_a_text_block_is_no_doctest() {
    let (_, markers) = SWITCHES[1];
    let text = "//! ```text\n//! GET /teams\n//! ```\n";
    assert!(!has_tests(text, markers));
    assert!(has_tests(&format!("{text}/// ```\n"), markers));
    assert!(has_tests("/// ```rust\n/// ```\n", markers));
}
