//! Compares the rendered files with the output folder for `--check`, and prints the differences as patches.

use super::plan::{Plan, Update};
use super::{Destination, Problem};
use crate::source::is_invisible;
use serde::Serialize;
use similar::algorithms::{Capture, Replace, myers};
use similar::udiff::UnifiedHunkHeader;
use similar::{ChangeTag, group_diff_ops};
use std::path::Path;
use std::time::{Duration, Instant};
use tfsdk_conventions::collections::OrderBy;

/// Lines of all patches together: about a screenful.
const SCREEN: usize = 60;

/// A file on disk that differs from the generated one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Difference {
    Missing(String),
    /// It would be removed.
    Stale(String),
    Changed {
        path: String,
        /// The numbers of added and removed lines.
        added: usize,
        removed: usize,
        /// A unified diff, with three lines of context.
        patch: String,
    },
}

impl Difference {
    fn path(&self) -> &str {
        match self {
            Self::Missing(path) | Self::Stale(path) | Self::Changed { path, .. } => path,
        }
    }
}

/// Finds out what writing would change.
pub struct Comparison {
    plan: Plan,
    differences: Vec<Difference>,
}

impl Comparison {
    /// # Errors
    /// A file or a broken link obstructs the folder, or its record of generated files is invalid.
    pub fn new(folder: &Path) -> Result<Self, Problem> {
        Ok(Self {
            plan: Plan::new(folder)?,
            differences: Vec::new(),
        })
    }

    /// For a crate without a record of its generated files: `files` derives them from the text of its `model.yaml`.
    ///
    /// # Errors
    /// The model cannot be read.
    pub fn or_recorded(mut self, files: impl FnOnce(&str) -> Vec<String>) -> Result<Self, Problem> {
        self.plan.or_recorded(files)?;
        Ok(self)
    }

    /// Edits a file that is shared with the user: `amend` gets its text, if it exists.
    ///
    /// # Errors
    /// An obstructed path, or an I/O error.
    pub fn amend(
        &mut self,
        path: &str,
        amend: impl FnOnce(Option<&str>) -> String,
    ) -> Result<(), Problem> {
        let update = self.plan.amend(path, amend)?;
        self.add_difference(update);
        Ok(())
    }

    /// Returns all differences.
    ///
    /// # Errors
    /// Anything that would make writing fail beforehand, or an I/O error.
    pub fn finish(mut self) -> Result<Vec<Difference>, Problem> {
        let (record, stale) = self.plan.finish()?;
        // A patch of the record would only repeat the other differences.
        if self.differences.is_empty() && stale.is_empty() {
            self.add_difference(record);
        }
        let mut differences = self.differences;
        differences.order_by(|a, b| a.path().cmp(b.path()));
        differences.extend(stale.into_iter().map(Difference::Stale));
        Ok(differences)
    }

    fn add_difference(&mut self, update: Option<Update>) {
        self.differences
            .extend(update.map(|Update { path, old, new }| match old {
                Some(old) => changed(&path, &old.text, &new),
                None => Difference::Missing(path),
            }));
    }
}

impl Destination for Comparison {
    fn put(&mut self, path: String, text: String) -> Result<(), Problem> {
        let update = self.plan.put(path, text)?;
        self.add_difference(update);
        Ok(())
    }

    fn put_once(&mut self, path: String, text: String) -> Result<(), Problem> {
        let update = self.plan.put_once(path, text)?;
        self.add_difference(update);
        Ok(())
    }
}

fn changed(path: &str, old: &str, new: &str) -> Difference {
    let [old, new] = [old, new].map(|text| text.split_inclusive('\n').collect::<Vec<_>>());
    // Not `TextDiff`, which compiles every algorithm many times over: two megabytes of code.
    let mut capture = Replace::new(Capture::new());
    let deadline = Some(Instant::now() + Duration::from_millis(500));
    let Ok(()) = myers::diff_deadline(
        &mut capture,
        &old,
        0..old.len(),
        &new,
        0..new.len(),
        deadline,
    );
    let mut patch = String::new();
    for hunk in group_diff_ops(capture.into_inner().into_ops(), 3) {
        patch += &format!("{}\n", UnifiedHunkHeader::new(&hunk));
        for change in hunk.iter().flat_map(|edit| edit.iter_changes(&old, &new)) {
            let sign = match change.tag() {
                ChangeTag::Delete => '-',
                ChangeTag::Insert => '+',
                ChangeTag::Equal => ' ',
            };
            let line = change.value();
            patch.push(sign);
            patch += line.trim_end_matches(['\r', '\n']);
            patch.push('\n');
            if !line.ends_with('\n') {
                patch += "\\ no line break at the end\n";
            }
        }
    }
    let count = |sign: char| patch.lines().filter(|line| line.starts_with(sign)).count();
    Difference::Changed {
        path: path.to_owned(),
        added: count('+'),
        removed: count('-'),
        patch,
    }
}

/// Formats the differences for a terminal: first the patches, then the missing and stale files.
pub fn summary(differences: &[Difference]) -> String {
    let mut text = String::new();
    let (mut left, mut hidden) = (SCREEN, 0);
    for difference in differences {
        let Difference::Changed {
            path,
            added,
            removed,
            patch,
        } = difference
        else {
            continue;
        };
        text += &format!("differs  {path} (+{added} -{removed})\n");
        for line in patch.lines() {
            if left == 0 {
                hidden += 1;
                continue;
            }
            left -= 1;
            text += &format!("  {}\n", shown(line));
        }
    }
    if hidden > 0 {
        let lines = if hidden == 1 { "line" } else { "lines" };
        text += &format!("  … and {hidden} more {lines} of differences\n");
    }
    for difference in differences {
        match difference {
            Difference::Missing(path) => text += &format!("missing  {path}\n"),
            Difference::Stale(path) => text += &format!("stale    {path}\n"),
            Difference::Changed { .. } => {}
        }
    }
    let count = |kind: fn(&Difference) -> bool| differences.iter().filter(|one| kind(one)).count();
    let changed = count(|one| matches!(one, Difference::Changed { .. }));
    let missing = count(|one| matches!(one, Difference::Missing(_)));
    let stale = count(|one| matches!(one, Difference::Stale(_)));
    if !differences.is_empty() {
        text +=
            &format!("{changed} would change, {missing} would be new, {stale} would be removed\n");
    } else {
        text += "up to date\n";
    }
    text
}

/// Truncates a line, and escapes its control and invisible characters.
fn shown(line: &str) -> String {
    let mut shown: String = line.chars().take(120).collect();
    if shown.len() < line.len() {
        shown.push('…');
    }
    let mut harmless = String::with_capacity(shown.len());
    for character in shown.chars() {
        match character {
            '\t' => harmless.push('\t'),
            hidden if is_invisible(hidden) => harmless.extend(hidden.escape_unicode()),
            visible => harmless.push(visible),
        }
    }
    harmless
}
