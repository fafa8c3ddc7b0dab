//! Adds lines to a project's `.gitignore`, so that `git add -A` stages no executable and no state, and to its
//! `.gitattributes`, so that GitHub and GitLab fold the generated files in a review.

use crate::cli::whole_file;
use crate::draft::SCHEMA_FILE;
use std::path::{Path, PathBuf};

const IGNORED_HEADER: &str =
    "# What `gen` and Terraform can write again, and states, which may have secrets.";
const IGNORED: [&str; 12] = [
    ".terraform/",
    "terraform.d/",
    "registry.terraform.io/",
    "registry.opentofu.org/",
    "terraform-provider-*_v[0-9]*",
    "*.tfstate",
    "*.tfstate.*",
    SCHEMA_FILE,
    "gen-live-journal.json",
    "/report.html",
    ".gen-*",
    "target/",
];

const FOLDED_HEADER: &str = "# A review folds what `gen` writes. To see a file, negate its attributes, as in `-linguist-generated`.";
const FOLDED: [&str; 3] = ["*_*.lock.yaml", "*_*.released.yaml", "*review.record.yaml"];

/// For a new project.
pub fn write(root: &Path) -> Result<(), String> {
    let ignored = IGNORED.map(str::to_owned);
    add_lines(&root.join(".gitignore"), IGNORED_HEADER, &ignored)?;
    fold_generated(root, &[]).map(drop)
}

/// Folds the lock, the records that repeat it, and `further` patterns. Returns the file if it has changed.
pub fn fold_generated(root: &Path, further: &[String]) -> Result<Option<PathBuf>, String> {
    let patterns = FOLDED.into_iter().chain(further.iter().map(String::as_str));
    let lines: Vec<String> = patterns
        .map(|pattern| format!("{pattern} linguist-generated gitlab-generated"))
        .collect();
    let path = root.join(".gitattributes");
    Ok(add_lines(&path, FOLDED_HEADER, &lines)?.then_some(path))
}

/// Adds the lines whose patterns the file neither has nor negates. Returns whether there were any.
fn add_lines(path: &Path, header: &str, lines: &[String]) -> Result<bool, String> {
    let _turn = whole_file::take_turn(path);
    let own = if path.exists() {
        std::fs::read_to_string(path)
            .map_err(|error| format!("`{}` cannot be read: {error}", path.display()))?
    } else {
        String::new()
    };
    let missing: String = lines
        .iter()
        .filter(|line| !own.lines().any(|other| pattern(other) == pattern(line)))
        .map(|line| format!("{line}\n"))
        .collect();
    if missing.is_empty() {
        return Ok(false);
    }
    // Later lines win, so the user's exceptions still hold.
    let ours = format!("{header}\n{missing}");
    let text = match own.split_once(&format!("{header}\n")) {
        Some((before, after)) => format!("{before}{ours}{after}"),
        None if own.is_empty() => ours,
        None => format!("{ours}\n{own}"),
    };
    whole_file::write(path, text).map(|()| true)
}

fn pattern(line: &str) -> Option<&str> {
    Some(line.split_whitespace().next()?.trim_start_matches('!'))
}
