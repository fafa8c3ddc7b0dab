//! Adds the changes between two models to the provider's `CHANGELOG.md` (Keep a Changelog). No line is removed.

use super::{Change, Entry, Rule};

/// The file's name in the crate. It has no "generated" marker, because the author edits it too.
pub const FILE: &str = "CHANGELOG.md";

const UNRELEASED: &str = "## [Unreleased]";
const HEAD: &str =
    "# Changelog\n\nThe format follows [Keep a Changelog](https://keepachangelog.com/en/1.1.0/).\n";
const HEADINGS: [&str; 7] = [
    "### Breaking changes",
    "### Added",
    "### Changed",
    "### Deprecated",
    "### Removed",
    "### Fixed",
    "### Security",
];

/// The `[Unreleased]` section for `changes`, without the rest of the file.
pub fn section(changes: &[Change]) -> String {
    merged(Some(UNRELEASED), changes)
}

/// Adds `changes` to the unreleased section of `changelog`, or of a new one, and skips entries that it already has.
pub fn merged(changelog: Option<&str>, changes: &[Change]) -> String {
    let text = changelog.unwrap_or(HEAD);
    let mut lines: Vec<String> = text.lines().map(str::to_owned).collect();
    let is_unreleased =
        |line: &str| line.starts_with("## ") && line.to_lowercase().contains("unreleased");
    let mut start = next(&lines, 0, is_unreleased);
    if start == lines.len() {
        let first = next(&lines, 0, ends_release);
        start = paragraph(&mut lines, first, vec![UNRELEASED.to_owned()]);
    }
    let mut changes = Vec::from_iter(changes.iter().filter_map(for_users));
    changes.dedup();
    let all = super::entries(&changes);
    for (rank, heading) in HEADINGS.into_iter().enumerate() {
        let release = &lines[..next(&lines, start + 1, ends_release)];
        let under_heading = all
            .iter()
            .filter(|entry| heading_of(entry.first()) == heading);
        let mut entries: Vec<_> = under_heading
            .map(line)
            .filter(|entry| !release[start..].contains(entry))
            .collect();
        entries.dedup();
        if entries.is_empty() {
            continue;
        }
        let found = next(release, start, |line| line.trim_end() == heading);
        if found == release.len() {
            let at = next(release, start, |line| {
                HEADINGS[rank..].contains(&line.trim_end())
            });
            let head = [heading.to_owned(), String::new()];
            paragraph(&mut lines, at, head.into_iter().chain(entries).collect());
        } else {
            let group = &release[..next(release, found + 1, |line| line.starts_with("### "))];
            let at = group
                .iter()
                .rposition(|line| !line.trim().is_empty())
                .unwrap_or(found)
                + 1;
            lines.splice(at..at, entries);
        }
    }
    let ending = if text.contains("\r\n") { "\r\n" } else { "\n" };
    lines.join(ending) + ending
}

/// Another release, or the link definitions at the end of the file.
fn ends_release(line: &str) -> bool {
    line.starts_with("## ") || line.starts_with('[') && line.contains("]: ")
}

/// The first wanted line from `from` on that is not in a code block, or the end.
fn next(lines: &[String], from: usize, wanted: impl Fn(&str) -> bool) -> usize {
    let mut fenced = false;
    let found = lines[from..].iter().position(|line| {
        fenced ^= line.starts_with("```");
        !fenced && wanted(line)
    });
    found.map_or(lines.len(), |offset| from + offset)
}

/// Inserts lines with a blank one on either side, and returns where they begin.
fn paragraph(lines: &mut Vec<String>, mut at: usize, mut new: Vec<String>) -> usize {
    if at < lines.len() {
        new.push(String::new());
    }
    if lines[..at].last().is_some_and(|line| !line.is_empty()) {
        lines.insert(at, String::new());
        at += 1;
    }
    lines.splice(at..at, new);
    at
}

fn heading_of(change: &Change) -> &'static str {
    match change.rule {
        _ if change.breaking => HEADINGS[0],
        Rule::Added => "### Added",
        Rule::Deprecated => "### Deprecated",
        Rule::Removed => "### Removed",
        _ => "### Changed",
    }
}

/// Omits a harmless change of a request, unless it concerns a credential, and never names a field of the model.
fn for_users(change: &Change) -> Option<Change> {
    let mut change = change.clone();
    let is_credential = change.kind == "provider" && !change.attribute.is_empty();
    let is_request = matches!(change.rule, Rule::Request) && !is_credential;
    if is_request {
        "is exchanged with the API in another way".clone_into(&mut change.what);
    }
    change.hint.clear();
    (change.breaking || !is_request).then_some(change)
}

fn line(entry: &Entry<'_>) -> String {
    let mut sentence = entry.sentence();
    if let Some(first) = sentence.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    match entry.first().breaking {
        true => format!("- **Breaking:** {sentence}. {}", entry.advice()),
        false => format!("- {sentence}."),
    }
}
