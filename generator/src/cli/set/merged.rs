//! Merges the lines of a command into the text of a file, and writes that.

use crate::cli::{whole_file, yaml_file};
use crate::files::Problem;
use crate::report::one_line;
use crate::source::{Pointer, Tree};
use gen_input::yaml_edit::{self, Comment, Edit, ITEM, flow};
use serde_json::{Value as Json, json};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// What a printed dismissal has in place of the user's reason.
const REASON: &str = "REASON";
/// How many characters of a wrong line its error repeats.
const LONGEST_QUOTE: usize = 200;
const RESOURCES: &str = "resources";
/// Keys of a resource that add or remove types, or that take effect after all types are lowered.
const BEYOND_RESOURCE: [&str; 10] = [
    "at",
    "data_sources",
    "deprecated",
    "description",
    "docs",
    "example",
    "examples",
    "list",
    "safeguards",
    "variants",
];

/// The parsed lines of one command.
pub struct Lines {
    all: Vec<Tree>,
    comment: Option<String>,
}

impl Lines {
    pub fn parse(texts: &[String], because: Option<&str>) -> Result<Self, Problem> {
        let because = because.map(one_line).filter(|text| !text.trim().is_empty());
        let mut all = Vec::new();
        let mut comment = because.clone();
        for text in texts {
            let mut line = yaml_edit::parse_line(text).map_err(|why| not_a_line(text, &why))?;
            for reason in missing_reasons(&mut line) {
                *reason = Tree::String(because.as_deref().ok_or_else(no_reason)?.into());
                comment = None;
            }
            all.push(line);
        }
        Ok(Self { all, comment })
    }
}

fn missing_reasons(line: &mut Tree) -> impl Iterator<Item = &mut Tree> {
    let by_name = line.at_mut(&Pointer::root().child("declined"));
    let dismissals = by_name.into_iter().flat_map(children).flat_map(children);
    let reasons = dismissals.flat_map(children);
    reasons.filter(|reason| reason.as_str() == Some(REASON))
}

fn children(tree: &mut Tree) -> Vec<&mut Tree> {
    match tree {
        Tree::Array(elements) => elements.iter_mut().collect(),
        Tree::Object(members) => members.iter_mut().map(|(_, value)| value).collect(),
        _ => Vec::new(),
    }
}

fn not_a_line(text: &str, why: &str) -> Problem {
    let start = String::from_iter(text.chars().take(LONGEST_QUOTE));
    Problem {
        sentence: one_line(&format!("`{start}` is not YAML with keys: {why}")),
        help: "pass the whole line in single quotes, as in `gen set 'resources: {pet: {skip: [update]}}'`".to_owned(),
    }
}

fn no_reason() -> Problem {
    Problem {
        sentence: "a dismissal needs a reason".to_owned(),
        help: "add `--because 'why nothing is wrong'`".to_owned(),
    }
}

/// One value that a line has set.
struct Change {
    keys: Vec<String>,
    before: Tree,
    now: Tree,
}

/// A file with the lines, before it is written.
pub struct Merged {
    path: PathBuf,
    pub original: String,
    pub text: String,
    changes: Vec<Change>,
}

impl Merged {
    /// A missing file counts as empty.
    pub fn new(path: &Path, lines: &Lines) -> Result<Self, Problem> {
        let original = read(path)?;
        let mut merged = Self {
            path: path.to_owned(),
            text: original.clone(),
            original,
            changes: Vec::new(),
        };
        let mut comment = lines.comment.clone().map(Comment::Reason);
        for line in &lines.all {
            merged.add(line, &mut comment).ok_or_else(|| Problem {
                sentence: format!(
                    "the line cannot be merged into `{}` without changing anything else, so nothing was written",
                    path.display()
                ),
                help: "its place may have a value of another type; edit the file by hand".to_owned(),
            })?;
        }
        Ok(merged)
    }

    /// The first edit takes the comment.
    fn add(&mut self, line: &Tree, comment: &mut Option<Comment>) -> Option<()> {
        let mut parsed = yaml_edit::read(&self.text).ok()?;
        let mut edits = yaml_edit::edits(&parsed, line);
        if let Some(first) = edits.first_mut() {
            first.comment = comment.take();
            self.text = yaml_edit::apply(&self.text, &edits)?;
        }
        for edit in edits {
            let before = edit.set_in(&mut parsed)?;
            let Edit {
                keys, value: now, ..
            } = edit;
            self.changes.push(Change { keys, before, now });
        }
        self.remove_ignored(line, &parsed)
    }

    /// A resource cannot be both listed and ignored, so `ignore: [pet]` takes the place of the entry `pet`.
    fn remove_ignored(&mut self, line: &Tree, file: &Tree) -> Option<()> {
        let ignored = line.list("ignore").iter().filter_map(Tree::as_str);
        for name in BTreeSet::from_iter(ignored) {
            if let Some(entry) = file.get(RESOURCES).and_then(|all| all.get(name)) {
                let keys = vec![RESOURCES.to_owned(), name.to_owned()];
                self.text = yaml_edit::remove(&self.text, &keys)?;
                let (before, now) = (entry.clone(), Tree::Null);
                self.changes.push(Change { keys, before, now });
            }
        }
        Some(())
    }

    /// The names of the entries that the lines change.
    pub fn entries(&self) -> Vec<String> {
        Vec::from_iter(
            self.changes
                .iter()
                .filter_map(|change| change.keys.get(1).cloned()),
        )
    }

    /// Whether the node is in a value that the lines set, or in a list to which they add.
    pub fn touches(&self, node: &Pointer) -> bool {
        self.changes.iter().any(|change| {
            let mut segments = node.segments();
            let mut keys = change.keys.iter();
            keys.all(|key| {
                segments
                    .next()
                    .is_some_and(|own| key == ITEM || *key == own)
            })
        })
    }

    /// The name of the resource, if the lines can change nothing but its requests and attributes.
    pub fn only_resource(&self) -> Option<&str> {
        let mut names = self.changes.iter().map(Change::resource);
        let first = names.next()??;
        names.all(|name| name == Some(first)).then_some(first)
    }

    pub fn is_unchanged(&self) -> bool {
        self.changes.is_empty()
    }

    pub fn write(&self) -> Result<(), Problem> {
        let failed = whole_file::with_help("make the file and its folder writable");
        whole_file::rewrite(&self.path, &self.text).map_err(failed)
    }

    pub fn describe(&self, is_written: bool) -> String {
        let file = one_line(&self.path.display().to_string());
        let verb = match (self.is_unchanged(), is_written) {
            (true, _) => return format!("{file} says that already\n"),
            (false, true) => "now has",
            (false, false) => "would have",
        };
        let lines = self
            .changes
            .iter()
            .map(|change| format!("  {}\n", one_line(&change.describe())));
        format!("{file} {verb}:\n{}", String::from_iter(lines))
    }

    pub fn to_json(&self, is_written: bool) -> Json {
        json!({
            "file": self.path.display().to_string(),
            "written": is_written && !self.is_unchanged(),
            "edits": Vec::from_iter(self.changes.iter().map(Change::to_json)),
        })
    }
}

impl Change {
    /// The resource in which alone it takes effect.
    fn resource(&self) -> Option<&str> {
        match &Vec::from_iter(self.keys.iter().map(String::as_str))[..] {
            [RESOURCES, name, key, ..] if !BEYOND_RESOURCE.contains(key) => Some(name),
            ["declined", name, ..] => Some(name),
            ["rules", ITEM] => Some(self.now.get("match")?.as_str()?.split_once(':')?.0),
            _ => None,
        }
    }

    fn to_json(&self) -> Json {
        json!({"keys": self.keys, "before": self.before.to_value(), "now": self.now.to_value()})
    }

    /// `resources.pet.update.body: echo (was full)`
    fn describe(&self) -> String {
        let now = flow(&self.now);
        match (&self.keys[..], &self.before) {
            ([list @ .., last], _) if last == ITEM => format!("{}: + {now}", list.join(".")),
            (keys, Tree::Null) => format!("{}: {now}", keys.join(".")),
            (keys, before) if self.now == Tree::Null => {
                format!("{}: nothing (was {})", keys.join("."), flow(before))
            }
            (keys, before) => format!("{}: {now} (was {})", keys.join("."), flow(before)),
        }
    }
}

fn read(path: &Path) -> Result<String, Problem> {
    if !path.exists() {
        return Ok(String::new());
    }
    let file = yaml_file::read(path, "correct the file by hand")?;
    if let Some(duplicate) = file.duplicates.into_iter().next() {
        return Err(duplicate);
    }
    // A file that has only comments is read as empty.
    let comments = || tfsdk_conventions::text::of_yaml(std::fs::read(path).ok()?).ok();
    Ok(Some(file.text)
        .filter(|text| !text.is_empty())
        .or_else(comments)
        .unwrap_or_default())
}
