//! The pages of the manual that `gen guide` and `gen explain` print, and their sections.

pub const AUTHENTICATION: &str = include_str!("../../manual/guides/authentication.md");
pub const COOKBOOK: &str = include_str!("../../manual/guides/cookbook.md");
pub const MAPPING: &str = include_str!("../../manual/guides/mapping.md");
pub const REVIEW: &str = include_str!("../../manual/guides/review.md");
pub const TEST: &str = include_str!("../../manual/guides/test.md");
pub const ATTRIBUTES: &str = include_str!("../../manual/reference/mapping/attributes.md");
pub const DIAGNOSTICS: &str = include_str!("../../manual/reference/diagnostics.md");
pub const DRIFT: &str = include_str!("../../manual/reference/runtime/drift.md");
pub const FILES: &str = include_str!("../../manual/reference/files.md");
pub const OVERRIDES: &str = include_str!("../../manual/reference/testing/overrides.md");
pub const PROVIDER: &str = include_str!("../../manual/reference/mapping/provider.md");
pub const QUESTIONS: &str = include_str!("../../manual/reference/findings.md");
pub const REQUESTS: &str = include_str!("../../manual/reference/mapping/requests.md");
pub const SEVERAL_REQUESTS: &str =
    include_str!("../../manual/reference/mapping/several-requests.md");
pub const VERSIONING: &str = include_str!("../../manual/reference/versioning.md");
pub const LIMITS: &str = include_str!("../../manual/start/limits.md");
pub const OVERVIEW: &str = include_str!("../../manual/start/overview.md");

/// The lines from `heading` to the next heading of its level or above.
pub fn section(page: &'static str, heading: &str) -> Vec<&'static str> {
    let own_level = heading_level(heading).unwrap_or_default();
    let mut lines = Vec::new();
    let mut is_in_code = false;
    for line in page.lines().skip_while(|line| *line != heading) {
        is_in_code ^= line.starts_with("```");
        let begins_section =
            !is_in_code && heading_level(line).is_some_and(|level| level <= own_level);
        if begins_section && !lines.is_empty() {
            break;
        }
        lines.push(line);
    }
    lines
}

fn heading_level(line: &str) -> Option<usize> {
    let title = line.trim_start_matches('#');
    let level = line.len() - title.len();
    (level > 0 && title.starts_with(' ')).then_some(level)
}

/// The title and the text of each recipe of the cookbook.
pub fn recipes() -> impl Iterator<Item = (&'static str, &'static str)> {
    let sections = chapters().flat_map(|chapter| chapter.split("\n### ").skip(1));
    let titled = sections.filter_map(|section| section.split_once('\n'));
    titled.map(|(title, text)| (title, text.trim()))
}

/// The symptom and the fix in each row of the cookbook's tables.
pub fn fixes() -> impl Iterator<Item = (&'static str, &'static str)> {
    let rows = chapters().flat_map(str::lines).filter_map(|line| {
        let cells = line.strip_prefix("| ")?.strip_suffix(" |")?;
        cells.split_once(" | ")
    });
    rows.filter(|(_, fix)| fix.contains('`'))
}

fn chapters() -> impl Iterator<Item = &'static str> {
    COOKBOOK.split("\n## ").skip(1)
}
