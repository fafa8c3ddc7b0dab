//! Includes hand-written files in the output, and reports those that no longer fit.
//!
//! They are separate files, not marked regions of pages: there is no marker to damage, and deleting a page loses nothing.

use super::shared_modules::HookModules;
use crate::diagnostic::nearest;
use crate::files::{HANDWRITTEN, Handwritten, Problem, has_marker};
use crate::view::{ExampleView, HookView, addition};
use std::collections::BTreeSet;

const INDEX: &str = "docs/index.md";

/// Tracks which hand-written files a run has used.
pub struct Inclusion<'a> {
    files: &'a Handwritten,
    /// Every path at which a hand-written file is used, whether or not there is one.
    expected: BTreeSet<String>,
    /// Generated examples, each with the text that replaces it.
    replaced: Vec<(ExampleView, &'a str)>,
    warnings: Vec<Problem>,
}

impl<'a> Inclusion<'a> {
    pub fn new(files: &'a Handwritten) -> Self {
        Self {
            files,
            expected: BTreeSet::new(),
            replaced: Vec::new(),
            warnings: Vec::new(),
        }
    }

    fn display_path(&self, path: &str) -> String {
        self.files.folder.join(path).display().to_string()
    }

    fn documentation(&mut self, path: &str) -> Option<&'a str> {
        self.expected.insert(path.to_owned());
        self.files.documentation.get(path).map(String::as_str)
    }

    /// Marks a hand-written module as expected, and returns its code if it exists yet.
    pub fn module(&mut self, path: &str) -> Option<&'a str> {
        self.expected.insert(path.to_owned());
        self.files.code.get(path).map(String::as_str)
    }

    /// The modules of `src/hooks`: those of the mapping, and the shared ones, which it marks as expected.
    pub fn hook_modules<'m>(&mut self, listed: &'m [String]) -> HookModules<'m>
    where
        'a: 'm,
    {
        let (modules, paths) = HookModules::find(listed, self.files);
        self.expected.extend(paths.into_iter().map(str::to_owned));
        modules
    }

    /// Replaces the example if there is a hand-written one. Call it before `page` for the page that shows it.
    pub fn example(&mut self, example: &mut ExampleView) {
        let Some(text) = self.documentation(&format!("{HANDWRITTEN}/{}", example.path)) else {
            return;
        };
        let text = match text.split_once('\n') {
            // It began as a copy of the generated file.
            Some((first, rest)) if has_marker(first) => rest.trim_end(),
            _ => text.trim_end(),
        };
        self.replaced.push((example.clone(), text));
        text.clone_into(&mut example.text);
    }

    /// The index page shows more than its file of `examples/`, and a hand-written one replaces all of that.
    pub fn index_example(&mut self, text: &str) {
        for (example, _) in self
            .replaced
            .iter_mut()
            .filter(|(one, _)| one.page == INDEX)
        {
            text.clone_into(&mut example.text);
        }
    }

    /// The README begins with the example of the index page.
    pub fn readme(&self, readme: String) -> String {
        let mut replaced = self.replaced.iter().filter(|(one, _)| one.page == INDEX);
        replaced
            .find_map(|(example, own)| addition::replace_example(&readme, &example.text, own))
            .unwrap_or(readme)
    }

    /// Puts the hand-written examples and text into a generated page.
    pub fn page(&mut self, path: &str, mut page: String) -> Result<String, Problem> {
        for (example, own) in self.replaced.iter().filter(|(one, _)| one.page == path) {
            if example.text.starts_with("import {") {
                page = addition::add_import_block(&page, own);
                continue;
            }
            page = addition::replace_example(&page, &example.text, own)
                .ok_or_else(|| Problem::bug(&format!("`{path}` lacks `{}`", example.path)))?;
        }
        let path = format!("{HANDWRITTEN}/{path}");
        let Some(text) = self.documentation(&path) else {
            return Ok(page);
        };
        let display_path = self.display_path(&path);
        if text.starts_with("---\n") {
            return Err(Problem {
                sentence: format!("`{display_path}` has front matter, like a whole page"),
                help: "keep only the text to add to the generated page".to_owned(),
            });
        }
        if let Some(line) = addition::unclosed_fence(text) {
            return Err(Problem {
                sentence: format!("the code block at `{display_path}:{line}` is not closed"),
                help: "add the closing fence".to_owned(),
            });
        }
        Ok(addition::merge(&page, text))
    }

    /// Warns of hooks that were listed after the stub was written.
    pub fn hooks(&mut self, path: &str, stub: &HookView) {
        if let Some(missing) = self.module(path).and_then(|code| stub.missing_from(code)) {
            self.warnings.push(Problem {
                sentence: format!(
                    "`{}` lacks a hook that the mapping lists for `{}`",
                    self.display_path(path),
                    stub.type_name
                ),
                help: format!("add this to the file:\n\n{missing}\n"),
            });
        }
    }

    /// All warnings, with one for each file that nothing has used.
    pub fn finish(mut self) -> Vec<Problem> {
        let Handwritten {
            documentation,
            code,
            ..
        } = self.files;
        for (files, prefix, what) in [
            (
                documentation,
                HANDWRITTEN,
                "matches no generated page or example",
            ),
            (
                code,
                "src",
                "is not compiled, because the mapping does not list it",
            ),
        ] {
            for path in files.keys().filter(|path| !self.expected.contains(*path)) {
                let free = self
                    .expected
                    .iter()
                    .filter(|one| one.starts_with(prefix) && !files.contains_key(*one));
                self.warnings.push(Problem {
                    sentence: format!("`{}` {what}", self.display_path(path)),
                    help: match nearest(free, path) {
                        _ if path.contains("/docs/guides/") => {
                            "a guide of your own belongs in the crate's `docs/guides/`".to_owned()
                        }
                        Some(near) => format!("move or delete it; the closest match is `{near}`"),
                        None if prefix == "src" => {
                            "list its hooks under `hooks` in the mapping, or its type under \
                             `custom`; or delete the file"
                                .to_owned()
                        }
                        None => "delete it, or move it to the path of a generated page or example"
                            .to_owned(),
                    },
                });
            }
        }
        self.warnings
    }
}
