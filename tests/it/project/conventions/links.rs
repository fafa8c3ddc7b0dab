//! The manual's links lead to files and headings that exist.

use super::{files, root};
use std::path::Path;

/// Their pages are output, or a frozen copy of it.
const GENERATED: [&str; 3] = ["generated/", "tests/cases/", "tests/compatibility/depot/"];

fn outside_code(text: &str) -> String {
    text.split("```").step_by(2).collect()
}

/// As GitHub derives them from headings.
fn anchors(text: &str) -> Vec<String> {
    let prose = outside_code(text);
    let headings = prose.lines().filter(|line| line.starts_with('#'));
    headings
        .map(|line| {
            let title = line.trim_start_matches('#').trim().to_lowercase();
            let is_kept = |one: &char| one.is_alphanumeric() || "-_ ".contains(*one);
            String::from_iter(title.chars().filter(is_kept)).replace(' ', "-")
        })
        .collect()
}

fn resolves(page: &Path, link: &str) -> bool {
    let (file, anchor) = link.split_once('#').unwrap_or((link, ""));
    let target = match file {
        "" => page.to_owned(),
        _ => page.with_file_name(file),
    };
    let has_anchor = |text: String| anchors(&text).iter().any(|one| one == anchor);
    target.exists() && (anchor.is_empty() || std::fs::read_to_string(target).is_ok_and(has_anchor))
}

fn broken(name: &str, text: &str) -> Vec<String> {
    let prose = outside_code(text);
    let links = prose.split("](").skip(1);
    links
        .filter_map(|rest| Some(rest.split_once(')')?.0))
        // URLs, and rustdoc's links to items.
        .filter(|link| !link.contains(':'))
        .filter(|link| !resolves(&root().join(name), link))
        .map(|link| format!("{name}: `{link}` cannot be resolved"))
        .collect()
}

#[test]
fn links_in_markdown_resolve() {
    let faults: Vec<_> = files("", ".md")
        .iter()
        .filter(|(name, _)| !GENERATED.iter().any(|folder| name.starts_with(folder)))
        .flat_map(|(name, text)| broken(name, text))
        .collect();
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn a_missing_file_or_heading_is_reported() {
    let text =
        "[a](README.md#status-and-limits) [b](README.md#none) [c](none.md) ```[d](code.md)```";
    assert_eq!(
        broken("CHANGELOG.md", text),
        [
            "CHANGELOG.md: `README.md#none` cannot be resolved",
            "CHANGELOG.md: `none.md` cannot be resolved"
        ]
    );
}
