//! Prints the coverage report for a terminal, or as Markdown for a pull request.

use super::{Counts, Coverage, Status};
use crate::model::{Confidence, Doubt};
use crate::report::one_line;

/// The most lines of each list that are printed without `--verbose`.
const SHOWN: usize = 10;

impl Coverage {
    pub fn text(&self, all: bool) -> String {
        self.text_with_pages(all, Vec::new())
    }

    pub fn markdown(&self, all: bool) -> String {
        self.markdown_with_pages(all, Vec::new())
    }

    /// `pages` has a line for each finding about the registry pages.
    #[doc(hidden)]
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
    #[doc(hidden)]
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

    fn headline(&self) -> [String; 2] {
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
        [
            format!(
                "{used} of {} operations used, {ignored} ignored, {unused} unused",
                self.operations.len()
            ),
            format!(
                "resources by confidence: {} high, {} medium, {} low; {} not generated",
                count(Confidence::High),
                count(Confidence::Medium),
                count(Confidence::Low),
                self.candidates.len()
            ),
        ]
    }

    fn lists(&self, all: bool, pages: Vec<String>) -> Vec<(String, Vec<String>)> {
        let doubtful = self.types.iter().filter(|one| !one.doubts.is_empty());
        let mut lists = vec![
            (
                "Resources to review",
                doubtful
                    .map(|one| format!("{}: {}", one.address, Doubt::summary(&one.doubts)))
                    .collect(),
            ),
            (
                "Not generated until the mapping lists them",
                self.candidates
                    .iter()
                    .map(|(name, one)| {
                        format!("{name}: {}  # {}", one.at, Doubt::summary(&one.doubts))
                    })
                    .collect(),
            ),
            (
                "Likely secrets not marked sensitive",
                self.unmarked_secrets.clone(),
            ),
            ("Unused operations", self.operation_lines(Status::Unused)),
            ("Pages to review", pages),
        ];
        if all {
            lists.push(("Ignored operations", self.operation_lines(Status::Ignored)));
            lists.push(("Used operations", self.operation_lines(Status::Used)));
        }
        lists.retain(|(_, lines)| !lines.is_empty());
        let most = if all { usize::MAX } else { SHOWN };
        let lists = lists.into_iter().map(|(title, lines)| {
            let mut shown: Vec<_> = lines.iter().take(most).map(|line| one_line(line)).collect();
            if lines.len() > most {
                shown.push(format!(
                    "and {} more: `--verbose` lists all",
                    lines.len() - most
                ));
            }
            (format!("{title} ({})", lines.len()), shown)
        });
        lists.collect()
    }

    fn operation_lines(&self, status: Status) -> Vec<String> {
        let operations = self.operations.iter().filter(|one| one.status == status);
        operations
            .map(|one| {
                let uses: Vec<_> = one
                    .used_by
                    .iter()
                    .map(|by| format!("{} of {}", by.role, by.address))
                    .collect();
                format!(
                    "{} {}: {}{}",
                    one.method,
                    one.path,
                    one.reason,
                    uses.join(", ")
                )
            })
            .collect()
    }
}
