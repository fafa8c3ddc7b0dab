//! Prints the changes of `gen diff`, for a terminal or for a pull request.

use crate::cli::arguments::{Format, InputArguments};
use crate::cli::regenerate::tally;
use crate::cli::released::{self, Released};
use crate::cli::report;
use crate::evolve::{self, Change, Entry, changelog};
use crate::model::Provider;

pub fn text(changes: &[Change]) -> String {
    let lines: String = evolve::entries(changes).iter().map(line).collect();
    format!("{lines}{}\n", tally(changes))
}

fn line(entry: &Entry<'_>) -> String {
    let sentence = entry.short_sentence();
    if !entry.first().breaking {
        return format!("compatible  {sentence}\n");
    }
    let mut text = format!(
        "breaking    {sentence}\n            For users: {}\n",
        entry.advice()
    );
    for hint in entry.hints() {
        text += &format!("            To avoid it: {hint}\n");
    }
    text
}

/// The changelog's section, and then the mapping lines that would avoid breaking changes.
pub fn markdown(changes: &[Change], release: Option<&Released>, summary: &str) -> String {
    let mut text = changelog::section(changes);
    if let Some(release) = release {
        let (_, groups) = text.split_once('\n').unwrap_or_default();
        text = format!(
            "## Changes since {}\n\n{}. {summary}{groups}",
            release.version,
            tally(changes)
        );
    }
    let entries = evolve::entries(changes);
    let hints: String = entries
        .iter()
        .flat_map(Entry::hints)
        .map(|hint| format!("- {hint}\n"))
        .collect();
    if !hints.is_empty() {
        text += &format!("\n### To avoid breaking changes\n\n{hints}");
    }
    text
}

/// One line about the last release, or nothing. `release` is the old side of `changes`, under `--released`.
pub fn release_summary(
    input: &InputArguments,
    release: Option<&Released>,
    changes: &[Change],
    model: &Provider,
) -> String {
    if let Some(release) = release {
        return verdict(release, changes);
    }
    if input.project.is_none() || input.format != Format::Text {
        return String::new();
    }
    // The lock moves on with every install, so a committed branch has no changes since its lock.
    match released::since(input, model) {
        Ok(Some(since)) if !since.changes.is_empty() && since.changes != changes => format!(
            "Since the release {}: {} (gen diff --released)\n",
            since.version,
            tally(&since.changes)
        ),
        Ok(_) => String::new(),
        Err(problem) => {
            report::message("warning", &problem, input.format);
            String::new()
        }
    }
}

fn verdict(release: &Released, changes: &[Change]) -> String {
    let version = &release.version;
    if changes.is_empty() {
        format!("This is the provider of {version}.\n")
    } else if changes.iter().any(|change| change.breaking) {
        format!(
            "After {version}, this needs version {}.\n",
            release.next_major()
        )
    } else {
        format!("Nothing breaks the users of {version}.\n")
    }
}
