//! `gen review`: its sheets, its record, and the instructions.

mod answers;
mod check;
mod credentials;
mod format_4;
mod instructions;
mod mutations;
mod notes;
mod record;
mod sheets;
mod statements;
mod status;
mod types;

use super::Project;

const DEPOTS: &str = include_str!("depots.yaml");

/// `text` with one occurrence of `old` replaced.
#[track_caller]
fn edited(text: &str, old: &str, new: &str) -> String {
    assert!(text.contains(old), "no `{old}`");
    text.replacen(old, new, 1)
}

fn depots() -> Project {
    let project = Project::new(DEPOTS);
    project.write("mapping.yaml", "version: 5\n");
    project
}
