//! Adds the changes between two models to the provider's `CHANGELOG.md` (Keep a Changelog). No entry is removed.
//!
//! `gen provider` adds to the section `[Unreleased]`, and `gen package` moves that under the version's heading.

use super::{Change, Entry, Rule};
use tfsdk_conventions::collections::OrderBy;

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
    let mut lines = lines_of(text);
    let start = unreleased(&mut lines);
    add(&mut lines, start, entries_of(changes));
    joined(&lines, text)
}

/// What the section of a new version is made of, beside the unreleased entries.
pub struct Release<'a> {
    pub version: &'a str,
    /// Since the last release.
    pub changes: &'a [Change],
    /// Another changelog of the provider, whose unreleased entries count too.
    pub other_changelog: Option<&'a str>,
    /// The text for a section without entries.
    pub otherwise: &'a str,
}

/// Moves the unreleased entries of `changelog` into the section of the version, and adds the missing ones.
pub fn released(changelog: Option<&str>, release: &Release<'_>) -> String {
    let text = changelog.unwrap_or(HEAD);
    let mut lines = lines_of(text);
    let start = open_version(&mut lines, release.version);
    if let Some(other) = release.other_changelog {
        let mut other = lines_of(other);
        let other_start = unreleased(&mut other);
        let mut entries = entries_at(&other, other_start);
        entries.retain(|(_, entry)| !lines.contains(&entry[0]));
        add(&mut lines, start, entries);
    }
    add(&mut lines, start, entries_of(release.changes));
    if body(&lines, start).iter().all(|line| is_blank(line)) {
        let end = next(&lines, start + 1, ends_release);
        paragraph(&mut lines, end, vec![release.otherwise.to_owned()]);
    }
    joined(&lines, text)
}

/// Each version with the Markdown below its heading for breaking changes, if it has any.
pub fn breaking_changes(changelog: &str) -> Vec<(String, String)> {
    let lines = lines_of(changelog);
    let mut found = Vec::new();
    let mut start = next(&lines, 0, ends_release);
    while start < lines.len() {
        let section = body(&lines, start);
        let heading = next(section, 0, |line| {
            line.trim_end().eq_ignore_ascii_case(HEADINGS[0])
        });
        if let Some(version) = version_of(&lines[start])
            && heading < section.len()
        {
            let end = next(section, heading + 1, is_group);
            let text = section[heading + 1..end].join("\n");
            found.push((version.to_owned(), text.trim().to_owned()));
        }
        start += 1 + section.len();
    }
    found.retain(|(_, text)| !text.is_empty());
    found
}

/// The version of the first section that has one.
pub fn latest_version(changelog: &str) -> Option<&str> {
    changelog.lines().find_map(version_of)
}

/// The heading of a group, such as `### Added`, and the lines of one entry in it.
type Listed = (String, Vec<String>);

fn lines_of(text: &str) -> Vec<String> {
    text.lines().map(str::to_owned).collect()
}

/// With the line ends of `original`.
fn joined(lines: &[String], original: &str) -> String {
    let ending = if original.contains("\r\n") {
        "\r\n"
    } else {
        "\n"
    };
    lines.join(ending) + ending
}

/// The position of the heading of the unreleased section, which it adds if it is missing.
fn unreleased(lines: &mut Vec<String>) -> usize {
    let start = next(lines, 0, is_unreleased);
    if start < lines.len() {
        return start;
    }
    let first = next(lines, 0, ends_release);
    paragraph(lines, first, vec![UNRELEASED.to_owned()])
}

/// The position of the heading of `version`, whose section then has the unreleased entries.
fn open_version(lines: &mut Vec<String>, version: &str) -> usize {
    let is_version = |line: &str| version_of(line) == Some(version);
    let heading = vec![format!("## [{version}]")];
    let unreleased = next(lines, 0, is_unreleased);
    let has_unreleased = unreleased < lines.len();
    if next(lines, 0, is_version) == lines.len() {
        if has_unreleased {
            let rest = lines.split_off(unreleased + 1);
            let start = paragraph(lines, unreleased + 1, heading);
            lines.extend(rest);
            return start;
        }
        let first = next(lines, 0, ends_release);
        return paragraph(lines, first, heading);
    }
    let mut entries = Vec::new();
    if has_unreleased {
        entries = entries_at(lines, unreleased);
    }
    if !entries.is_empty() {
        let end = next(lines, unreleased + 1, ends_release);
        lines.splice(unreleased + 1..end, [String::new()]);
    }
    let start = next(lines, 0, is_version);
    add(lines, start, entries);
    start
}

/// The lines of the section whose heading is at `start`.
fn body(lines: &[String], start: usize) -> &[String] {
    &lines[start + 1..next(lines, start + 1, ends_release)]
}

/// The entries of the section at `start`. Those above its first group count as changed.
fn entries_at(lines: &[String], start: usize) -> Vec<Listed> {
    let section = body(lines, start);
    let is_item = |line: &str| line.starts_with(['-', '*']);
    let mut entries = Vec::new();
    let mut heading = "### Changed";
    let mut position = section.iter().take_while(|line| is_blank(line)).count();
    while position < section.len() {
        if is_group(&section[position]) {
            heading = section[position].trim_end();
            position += 1;
        } else {
            let is_other = |line: &str| is_group(line) || is_item(line);
            let from = position + usize::from(is_item(&section[position]));
            let end = next(section, from, is_other);
            let text = section[position..end].join("\n");
            entries.push((heading.to_owned(), lines_of(text.trim_end())));
            position = end;
        }
        position += section[position..]
            .iter()
            .take_while(|line| is_blank(line))
            .count();
    }
    entries
}

fn entries_of(changes: &[Change]) -> Vec<Listed> {
    let mut changes: Vec<Change> = changes.iter().filter_map(for_users).collect();
    changes.dedup();
    super::entries(&changes)
        .iter()
        .map(|entry| (heading_of(entry.first()).to_owned(), vec![line(entry)]))
        .collect()
}

/// Adds the entries that the section at `start` lacks.
fn add(lines: &mut Vec<String>, start: usize, mut entries: Vec<Listed>) {
    let section = body(lines, start);
    entries.retain(|(_, entry)| !section.windows(entry.len()).any(|own| own == entry));
    entries.order_by_key(|(heading, _)| rank(heading));
    entries.dedup();
    for group in entries.chunk_by(|first, second| first.0 == second.0) {
        let new = group.iter().flat_map(|(_, entry)| entry.clone()).collect();
        add_to_group(lines, start, &group[0].0, new);
    }
}

fn add_to_group(lines: &mut Vec<String>, start: usize, heading: &str, new: Vec<String>) {
    let release = &lines[..next(lines, start + 1, ends_release)];
    let found = next(release, start, |line| line.trim_end() == heading);
    if found == release.len() {
        let later = &HEADINGS[rank(heading)..];
        let at = next(release, start, |line| later.contains(&line.trim_end()));
        let head = [heading.to_owned(), String::new()];
        paragraph(lines, at, head.into_iter().chain(new).collect());
        return;
    }
    let group = &release[..next(release, found + 1, is_group)];
    let last = group.iter().rposition(|line| !is_blank(line));
    let at = last.unwrap_or(found) + 1;
    lines.splice(at..at, new);
}

/// A group of the author's own comes last.
fn rank(heading: &str) -> usize {
    let position = HEADINGS.iter().position(|known| *known == heading);
    position.unwrap_or(HEADINGS.len())
}

fn is_blank(line: &str) -> bool {
    line.trim().is_empty()
}

fn is_group(line: &str) -> bool {
    line.starts_with("### ")
}

fn is_unreleased(line: &str) -> bool {
    line.starts_with("## ") && line.to_lowercase().contains("unreleased")
}

/// `1.2.0` for `## [1.2.0] - DATE` or `## v1.2.0`.
fn version_of(heading: &str) -> Option<&str> {
    if is_unreleased(heading) {
        return None;
    }
    let title = heading.strip_prefix("## ")?;
    let title = title.trim_start_matches([' ', '[', 'v']);
    title.split([']', ' ']).next()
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
