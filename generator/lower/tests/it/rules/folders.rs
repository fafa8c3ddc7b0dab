//! Finds the smallest folder of `tests/cases` whose expected output has each rule.

use super::Case;
use std::collections::BTreeMap;
use std::path::Path;

fn read(folder: &Path, file: &str) -> String {
    std::fs::read_to_string(folder.join(file)).unwrap_or_default()
}

fn input_size(folder: &Path) -> usize {
    let inputs = ["openapi.yaml", "second.yaml", "mapping.yaml"];
    inputs.iter().map(|file| read(folder, file).len()).sum()
}

/// The rule and the explanation of each reason and doubt among these lines of a model.
fn reasons(lines: &[&str]) -> Vec<(String, String)> {
    let reason = |pair: &[&str]| {
        let rule = pair[0].trim_start().strip_prefix("- rule: ")?;
        let because = pair[1].trim_start().strip_prefix("because: ")?;
        Some((rule.to_owned(), serde_yaml::from_str(because).ok()?))
    };
    lines.windows(2).filter_map(reason).collect()
}

/// A case for each rule that some folder shows.
pub fn cases() -> BTreeMap<String, Case> {
    let mut folders = crate::cases::cases();
    folders.sort_by_cached_key(|folder| input_size(folder));
    let mut cases = BTreeMap::new();
    for folder in &folders {
        let name = folder.file_name().expect("a name").display();
        let text = read(folder, "model.yaml");
        for (rule, reason) in reasons(&Vec::from_iter(text.lines())) {
            let link = format!("[{name}](../../tests/cases/{name})");
            cases.entry(rule).or_insert(Case { reason, link });
        }
    }
    cases
}
