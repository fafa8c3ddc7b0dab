//! Merges the lines of a command into the text of a file and of those that it includes, and writes them.

use super::Lines;
use crate::cli::{whole_file, yaml_file};
use crate::files::Problem;
use crate::mapping;
use crate::report::one_line;
use crate::source::{Pointer, Tree};
use gen_input::yaml_edit::{self, Comment, Edit, ITEM, flow};
use serde_json::{Value as Json, json};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

const RESOURCES: &str = "resources";

/// One value that a line has set.
struct Change {
    keys: Vec<String>,
    before: Tree,
    now: Tree,
}

/// A file before and after the lines.
pub struct File {
    pub path: PathBuf,
    pub original: String,
    pub text: String,
    changes: Vec<Change>,
}

impl File {
    /// A missing file counts as empty.
    fn read(path: &Path) -> Result<Self, Problem> {
        let original = read(path)?;
        Ok(Self {
            path: path.to_owned(),
            text: original.clone(),
            original,
            changes: Vec::new(),
        })
    }

    /// Takes the entries and sections out of `line` that this file has, and merges them.
    fn add_own(&mut self, line: &mut Tree, comment: &mut Option<Comment>) -> Option<()> {
        let own = mapping::definitions(&yaml_edit::read(&self.text).ok()?);
        let stated = mapping::definitions(line);
        for keys in stated.iter().filter(|keys| own.contains(keys)) {
            let (place, section) = (Pointer::of(keys), Pointer::of(&keys[..1]));
            self.add(&yaml_edit::nested(keys, line.at(&place)?), comment)?;
            line.remove(&place);
            if line
                .at(&section)
                .is_some_and(|rest| rest.members().is_empty())
            {
                line.remove(&section);
            }
        }
        Some(())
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
        Some(())
    }

    /// A resource cannot be both listed and ignored, so `ignore: [pet]` takes the place of the entry `pet`.
    fn remove_ignored(&mut self, line: &Tree) -> Option<()> {
        let ignored = line.list("ignore").iter().filter_map(Tree::as_str);
        for name in BTreeSet::from_iter(ignored) {
            let keys = vec![RESOURCES.to_owned(), name.to_owned()];
            if let Some(entry) = yaml_edit::read(&self.text).ok()?.at(&Pointer::of(&keys)) {
                self.remove(keys, entry)?;
            }
        }
        Some(())
    }

    /// Removes the entries that have only a path which `line` gives to another, as a drafted `pet: /pets` for `animal: /pets`
    /// or `animal: {create: POST /pets}`.
    fn remove_displaced(&mut self, line: &Tree) -> Option<()> {
        let Some(stated) = line.get(RESOURCES) else {
            return Some(());
        };
        let paths = Vec::from_iter(
            stated
                .members()
                .iter()
                .filter_map(|(_, one)| claimed_path(one)),
        );
        let parsed = yaml_edit::read(&self.text).ok()?;
        for (name, entry) in parsed.get(RESOURCES).map_or(&[][..], Tree::members) {
            let has_settings = entry.members().len() > 1;
            let is_claimed = path_of(entry).is_some_and(|path| paths.contains(&path));
            if is_claimed && !has_settings && stated.get(name).is_none() {
                self.remove(vec![RESOURCES.to_owned(), name.to_string()], entry)?;
            }
        }
        Some(())
    }

    /// Removes the values that `line` states.
    fn take_back(&mut self, line: &Tree) -> Option<()> {
        let parsed = yaml_edit::read(&self.text).ok()?;
        for keys in yaml_edit::stated_places(&parsed, line) {
            let value = parsed.at(&Pointer::of(&keys))?;
            self.remove(keys, value)?;
        }
        Some(())
    }

    fn remove(&mut self, keys: Vec<String>, value: &Tree) -> Option<()> {
        self.text = yaml_edit::remove(&self.text, &keys)?;
        let (before, now) = (value.clone(), Tree::Null);
        self.changes.push(Change { keys, before, now });
        Some(())
    }

    /// What an alias or a merge key brings in belongs to other entries too.
    fn unremovable(&self) -> Problem {
        Problem {
            sentence: format!(
                "the line cannot be removed from `{}` without changing anything else, so nothing was written",
                self.path.display()
            ),
            help: "if the value comes from an anchor, set the value that this entry needs instead"
                .to_owned(),
        }
    }

    fn unmergeable(&self) -> Problem {
        Problem {
            sentence: format!(
                "the line cannot be merged into `{}` without changing anything else, so nothing was written",
                self.path.display()
            ),
            help: "its place may have a value of another type; edit the file by hand".to_owned(),
        }
    }

    fn name(&self) -> String {
        self.path.display().to_string()
    }
}

/// The files with the lines, before they are written.
pub struct Merged {
    pub main: File,
    included: Vec<File>,
    is_removal: bool,
}

impl Merged {
    /// An entry or a section goes into the `included` file that has it, and all else into the file at `path`.
    pub fn new(path: &Path, included: &[PathBuf], lines: &Lines) -> Result<Self, Problem> {
        let included = included.iter().map(|path| File::read(path));
        let mut merged = Self {
            main: File::read(path)?,
            included: included.collect::<Result<_, _>>()?,
            is_removal: lines.are_removed,
        };
        match lines.are_removed {
            true => merged.take_back(lines)?,
            false => merged.add(lines)?,
        }
        Ok(merged)
    }

    fn add(&mut self, lines: &Lines) -> Result<(), Problem> {
        let Self { main, included, .. } = self;
        let mut comment = lines.comment.clone().map(Comment::Reason);
        for line in &lines.all {
            let mut rest = line.clone();
            for file in included.iter_mut() {
                let added = file.add_own(&mut rest, &mut comment);
                added.ok_or_else(|| file.unmergeable())?;
            }
            let added = main.add(&rest, &mut comment);
            added.ok_or_else(|| main.unmergeable())?;
            for file in included.iter_mut().chain([&mut *main]) {
                file.remove_ignored(line)
                    .ok_or_else(|| file.unmergeable())?;
            }
        }
        Ok(())
    }

    /// Lets the entries of the lines take the place of drafted ones on their paths. Returns whether there were any.
    pub fn displace_drafts(&mut self, lines: &Lines) -> Result<bool, Problem> {
        if self.is_removal {
            return Ok(false);
        }
        let earlier = self.changes().count();
        for line in &lines.all {
            for file in self.included.iter_mut().chain([&mut self.main]) {
                file.remove_displaced(line)
                    .ok_or_else(|| file.unmergeable())?;
            }
        }
        Ok(self.changes().count() > earlier)
    }

    fn take_back(&mut self, lines: &Lines) -> Result<(), Problem> {
        for line in &lines.all {
            let earlier = self.changes().count();
            for file in self.included.iter_mut().chain([&mut self.main]) {
                file.take_back(line).ok_or_else(|| file.unremovable())?;
            }
            if self.changes().count() == earlier {
                return Err(Problem {
                    sentence: one_line(&format!("`{}` does not have `{}`", self.main.name(), flow(line))),
                    help: "spell the keys and values as the file does, or write `KEY: null` for any value".to_owned(),
                });
            }
        }
        Ok(())
    }

    /// The included files that the lines change.
    pub fn included(&self) -> impl Iterator<Item = &File> {
        self.included.iter().filter(|file| !file.changes.is_empty())
    }

    fn changed_files(&self) -> impl Iterator<Item = &File> {
        let all = std::iter::once(&self.main).chain(&self.included);
        all.filter(|file| !file.changes.is_empty())
    }

    fn changes(&self) -> impl Iterator<Item = &Change> {
        self.changed_files().flat_map(|file| &file.changes)
    }

    /// The names of the entries that the lines change.
    pub fn entries(&self) -> Vec<String> {
        let names = self.changes().filter_map(|change| {
            let entry = change.keys.get(1).map(String::as_str);
            change.resource().or(entry)
        });
        names.map(str::to_owned).collect()
    }

    /// The names of the resources, if the lines are about nothing else.
    pub fn resources(&self) -> Option<Vec<String>> {
        let names = self.changes().map(Change::resource);
        names.map(|name| name.map(str::to_owned)).collect()
    }

    pub fn is_unchanged(&self) -> bool {
        self.changes().next().is_none()
    }

    pub fn write(&self) -> Result<(), Problem> {
        let encoded = |file: &File| whole_file::encoded_like(&file.path, &file.text);
        let texts = Vec::from_iter(self.changed_files().map(encoded));
        let files = self.changed_files().zip(&texts);
        let files = Vec::from_iter(files.map(|(file, text)| (&*file.path, &text[..])));
        let failed = whole_file::with_help("make the file and its folder writable");
        whole_file::write_all(&files).map_err(failed)
    }

    /// Without `is_complete` it lists only the values that the lines have replaced.
    pub fn describe(&self, is_written: bool, is_complete: bool) -> String {
        if self.is_unchanged() {
            return format!("{} says that already\n", one_line(&self.main.name()));
        }
        let verb = if is_written { "now has" } else { "would have" };
        let mut text = String::new();
        for file in self.changed_files() {
            let listed = file
                .changes
                .iter()
                .filter(|change| is_complete || change.before != Tree::Null);
            let listed =
                String::from_iter(listed.map(|one| format!("  {}\n", one_line(&one.describe()))));
            let name = one_line(&file.name());
            text += &match (is_complete, listed.is_empty()) {
                _ if self.is_removal && is_written => format!("{name} has changed:\n{listed}"),
                _ if self.is_removal => format!("{name} would change:\n{listed}"),
                (true, _) => format!("{name} {verb}:\n{listed}"),
                (false, true) => format!("{name} {verb} the line\n"),
                (false, false) => format!("{name} {verb} the line, which changes:\n{listed}"),
            };
        }
        text
    }

    pub fn to_json(&self, is_written: bool) -> Json {
        let mut edits = Vec::new();
        for file in self.changed_files() {
            edits.extend(file.changes.iter().map(|change| change.to_json(file)));
        }
        json!({
            "file": self.main.name(),
            "written": is_written && !self.is_unchanged(),
            "edits": edits,
        })
    }
}

impl Change {
    /// The resource that it is about.
    fn resource(&self) -> Option<&str> {
        match &Vec::from_iter(self.keys.iter().map(String::as_str))[..] {
            [RESOURCES | "declined", name, ..] => Some(name),
            ["rules", ITEM] => Some(self.now.get("match")?.as_str()?.split_once(':')?.0),
            _ => None,
        }
    }

    fn to_json(&self, file: &File) -> Json {
        let (before, now) = (self.before.to_value(), self.now.to_value());
        json!({"file": file.name(), "keys": self.keys, "before": before, "now": now})
    }

    /// `resources.pet.update.body: full -> echo`
    fn describe(&self) -> String {
        let now = flow(&self.now);
        match (&self.keys[..], &self.before) {
            ([list @ .., last], _) if last == ITEM => format!("{}: + {now}", list.join(".")),
            (keys, Tree::Null) => format!("{}: {now}", keys.join(".")),
            ([section, name], before) if section == RESOURCES && self.now == Tree::Null => {
                format!("removed `{name}`, which was {}", flow(before))
            }
            (keys, before) => format!("{}: {} -> {now}", keys.join("."), flow(before)),
        }
    }
}

fn path_of(entry: &Tree) -> Option<&str> {
    entry.get("at").unwrap_or(entry).as_str()
}

/// The entry's path, or else that of its create.
fn claimed_path(entry: &Tree) -> Option<&str> {
    path_of(entry).or_else(|| {
        let create = entry.get("create")?;
        let call = create.get("call").unwrap_or(create).as_str()?;
        Some(call.split_once(' ')?.1)
    })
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
