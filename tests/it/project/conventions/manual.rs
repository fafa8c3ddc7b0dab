//! The manual describes today's product: only the changelog and one page name releases.

use super::files;

const VERSIONING: &str = "docs/reference/versioning.md";
/// Its example and its retired keys come from the table of keys.
const KEYS: &str = "docs/reference/mapping.md";

/// A release of `gen`, as in `0.1.7`. A provider's version, such as `1.2.3` or `0.0.3481920`, is none.
fn is_release(word: &str) -> bool {
    let parts = Vec::from_iter(word.trim_start_matches('v').split('.'));
    let is_number = |part: &str| part.parse::<u32>().is_ok();
    matches!(parts[..], ["0", minor, patch] if minor != "0" && is_number(minor) && is_number(patch))
}

fn tells_history(line: &str) -> bool {
    let line = line.to_lowercase();
    let is_numbered = |start: &str| {
        let mut rests = line.split(start).skip(1);
        rests.any(|rest| rest.starts_with(|sign: char| sign.is_ascii_digit()))
    };
    let mut words = line.split(|sign: char| !sign.is_alphanumeric() && sign != '.');
    words.any(|word| is_release(word.trim_end_matches('.')))
        || ["mapping version ", "`version: ", "seed "]
            .into_iter()
            .any(is_numbered)
        || line.starts_with("version: ")
}

#[test]
fn no_page_names_a_release_a_mapping_version_or_a_seed() {
    let mut pages = files("docs", ".md");
    pages.retain(|(name, _)| name != VERSIONING && name != KEYS);
    pages.push((
        "README.md".into(),
        include_str!("../../../../README.md").into(),
    ));
    let mut faults = Vec::new();
    for (name, text) in &pages {
        let lines = (1..).zip(text.lines());
        let found = lines.filter(|(_, line)| tells_history(line));
        faults.extend(found.map(|(number, line)| format!("{name}:{number}: {line}")));
    }
    assert!(
        faults.is_empty(),
        "describe today's behaviour, and leave the rest to CHANGELOG.md:\n{}",
        faults.join("\n")
    );
}

#[test]
fn history_is_told_from_other_numbers() {
    for line in [
        "Up to 0.1.6.",
        "Mapping version 6 had",
        "From `version: 7` on",
        "version: 7",
        "It fails for seed 314",
    ] {
        assert!(tells_history(line), "{line}");
    }
    for line in [
        "Push v1.2.3, or install 0.0.3481920",
        "http://127.0.0.1:8080",
        "schema version 1",
    ] {
        assert!(!tells_history(line), "{line}");
    }
}
