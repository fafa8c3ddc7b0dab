//! Prints the coverage report for a terminal, or as Markdown for a pull request.

use super::{Counts, Coverage, Operation, Status};
use crate::lower::lint::unused_operations::why_unassigned;
use crate::model::Confidence;
use crate::report::one_line;

/// The most lines of a list that are printed without `--verbose`.
const SHOWN: usize = 10;

impl Coverage {
    pub fn text(&self, all: bool) -> String {
        self.text_with_pages(all, Vec::new())
    }

    pub fn markdown(&self, all: bool) -> String {
        self.markdown_with_pages(all, Vec::new())
    }

    /// `pages` has a line for each finding about the registry pages.
    pub fn text_with_pages(&self, all: bool, pages: Vec<String>) -> String {
        let mut text = format!("{}: {}\n\n", self.provider, self.headline().join("\n"));
        text += "  used  ignored  unused  tag\n";
        for (tag, counts) in &self.tags {
            let (used, ignored, unused) = (counts.used, counts.ignored, counts.unused);
            text += &format!("{used:>6} {ignored:>8} {unused:>7}  {}\n", one_line(tag));
        }
        for (title, lines) in self.lists(all, pages) {
            text += &format!("\n{title}\n");
            text.extend(lines.iter().map(|line| format!("  {line}\n")));
        }
        text
    }

    /// Text from the document appears only in code spans and indented blocks, so it is never markup.
    pub fn markdown_with_pages(&self, all: bool, pages: Vec<String>) -> String {
        let mut text = format!(
            "## API coverage of `{}`\n\n- {}\n",
            self.provider,
            self.headline().join("\n- ")
        );
        let mut table = "| Tag | Used | Ignored | Unused |\n| --- | --: | --: | --: |\n".to_owned();
        for (tag, counts) in &self.tags {
            let (used, ignored, unused) = (counts.used, counts.ignored, counts.unused);
            let tag = one_line(tag).replace(['`', '|', '\\'], " ");
            table += &format!("| `{tag}` | {used} | {ignored} | {unused} |\n");
        }
        let lists = self.lists(all, pages).into_iter().map(|(title, lines)| {
            (
                title,
                lines.iter().map(|line| format!("    {line}\n")).collect(),
            )
        });
        for (title, body) in std::iter::once(("By tag".to_owned(), table)).chain(lists) {
            text += &format!("\n<details><summary>{title}</summary>\n\n{body}\n</details>\n");
        }
        text
    }

    fn headline(&self) -> Vec<String> {
        let Counts {
            used,
            ignored,
            unused,
        } = self.total;
        let count = |level| {
            self.types
                .iter()
                .filter(|one| one.confidence == Some(level))
                .count()
        };
        let mut lines = vec![
            format!(
                "{used} of {} operations used, {ignored} ignored, {unused} unused",
                self.operations.len()
            ),
            format!(
                "confidence that a resource is inferred correctly: {} high, {} medium, {} low",
                count(Confidence::High),
                count(Confidence::Medium),
                count(Confidence::Low),
            ),
        ];
        if !self.candidates.is_empty() {
            lines.push(format!(
                "possible resources that are not generated until the mapping lists them: {}",
                self.candidates.len()
            ));
        }
        lines
    }

    fn lists(&self, all: bool, pages: Vec<String>) -> Vec<(String, Vec<String>)> {
        let mut lists = vec![
            (
                "Unused operations",
                self.operation_lines(Status::Unused),
                SHOWN,
            ),
            ("Pages to review", pages, 0),
        ];
        if all {
            lists.push((
                "Ignored operations",
                self.operation_lines(Status::Ignored),
                0,
            ));
            lists.push(("Used operations", self.operation_lines(Status::Used), 0));
        }
        lists.retain(|(_, lines, _)| !lines.is_empty());
        let lists = lists.into_iter().map(|(title, lines, most)| {
            let most = if all { usize::MAX } else { most };
            let mut shown: Vec<_> = lines.iter().take(most).map(|line| one_line(line)).collect();
            match lines.len().saturating_sub(most) {
                0 => {}
                _ if shown.is_empty() => shown
                    .push("`--verbose` lists what the provider's documentation lacks".to_owned()),
                more => shown.push(format!("and {more} more: `--verbose` lists all")),
            }
            (format!("{title} ({})", lines.len()), shown)
        });
        lists.collect()
    }

    /// The question about a candidate has the reason, so its operations only name it.
    fn operation_lines(&self, status: Status) -> Vec<String> {
        let operations = self.operations.iter().zip(self.candidates_of_operations());
        let operations = operations.filter(|(one, _)| one.status == status);
        let lines = operations.map(|(operation, candidate)| {
            let uses = operation.used_by.iter();
            let uses = Vec::from_iter(uses.map(|by| format!("{} of {}", by.role, by.address)));
            let text = match candidate {
                Some(name) => format!("its resource `{name}` is not generated"),
                None if let Some(advice) = advice_for_write(operation) => advice.to_owned(),
                None => format!("{}{}", operation.reason, uses.join(", ")),
            };
            format!("{} {}: {text}", operation.method, operation.path)
        });
        lines.collect()
    }
}

/// What an unused update or delete means for users. The model and JSON have a reason that names no effect.
fn advice_for_write(operation: &Operation) -> Option<&'static str> {
    if operation.reason != why_unassigned(operation.method) {
        return None;
    }
    match operation.method {
        "PUT" | "PATCH" => {
            Some("no apply sends it; to use it, name it under a resource's `update` or `then`")
        }
        "DELETE" => Some("no destroy sends it; to use it, name it under a resource's `delete`"),
        _ => None,
    }
}
