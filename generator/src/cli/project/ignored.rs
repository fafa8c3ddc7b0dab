//! Writes the `.gitignore` of a new project, so that `git add -A` stages no executable and no state.

use crate::cli::whole_file;
use crate::draft::SCHEMA_FILE;
use std::path::Path;

const HEADER: &str =
    "# What `gen` and Terraform can write again, and states, which may have secrets.";
const PATTERNS: [&str; 12] = [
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

/// Adds the patterns that the file in `root` neither has nor negates.
pub fn write(root: &Path) -> Result<(), String> {
    let path = root.join(".gitignore");
    let _turn = whole_file::take_turn(&path);
    let own = match path.exists() {
        true => std::fs::read_to_string(&path)
            .map_err(|error| format!("`{}` cannot be read: {error}", path.display()))?,
        false => String::new(),
    };
    let has = |pattern: &str| {
        own.lines()
            .any(|line| line.trim().trim_start_matches('!') == pattern)
    };
    let missing = Vec::from_iter(PATTERNS.into_iter().filter(|pattern| !has(pattern)));
    if missing.is_empty() {
        return Ok(());
    }
    // Later lines win, so the user's exceptions still hold.
    let ours = format!("{HEADER}\n{}\n", missing.join("\n"));
    let gap = if own.is_empty() { "" } else { "\n" };
    whole_file::write(&path, format!("{ours}{gap}{own}"))
}
