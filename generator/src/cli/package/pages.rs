//! Renders the provider's pages for a registry, with the project's hand-written parts, and writes them into `docs`.
//!
//! As in a crate, a page is replaced only if it has the `@generated` marker, and deleted only if an earlier run has
//! also recorded it.

use crate::cli::arguments::InputArguments;
use crate::cli::{report, whole_file};
use crate::diagnostic::Sink;
use crate::files::{self, Comparison, Destination, FileSet, Handwritten, Problem, Writing};
use crate::model::Provider;
use crate::render::{self, PageSizes};
use crate::source::Sources;
use crate::view::Sdk;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use tfsdk_conventions::collections::IntoMap;

pub const FOLDER: &str = "docs";

/// The texts by their paths below `docs/`, such as `resources/pet.md`.
pub type Pages = BTreeMap<String, String>;

/// Prints the warnings about them.
pub fn render(model: &Provider, root: &Path, input: &InputArguments) -> Result<Pages, Problem> {
    let mut model = model.clone();
    model.tests = false;
    let handwritten = Handwritten::read(&Path::new(".").join(root))?;
    let (mut files, mut sink) = (FileSet::default(), Sink::default());
    let mut destination = PageSizes::new(&mut files, &mut sink);
    for warning in render::render(&model, &Sdk::vendored(), &handwritten, &mut destination)? {
        report::message("warning", &warning, input.format);
    }
    report::diagnostics(&sink, &Sources::default(), input);
    let page = |(path, text): (&str, &str)| {
        Some((path.strip_prefix("docs/")?.to_owned(), text.to_owned()))
    };
    Ok(files.iter().filter_map(page).into_map())
}

/// Omits the `guides` that the author has written in `docs`.
pub fn without_own(mut guides: Pages, docs: &Path) -> Pages {
    guides.retain(|path, _| match std::fs::read_to_string(docs.join(path)) {
        Ok(text) => files::has_marker(&text),
        Err(_) => true,
    });
    guides
}

/// For a crate, whose other pages `gen provider` writes. Returns the files that have changed.
pub fn write_guides(guides: &Pages, docs: &Path) -> Result<Vec<PathBuf>, Problem> {
    let mut changed = Vec::new();
    for (path, text) in guides {
        let path = docs.join(path);
        if std::fs::read_to_string(&path).is_ok_and(|stored| stored.lines().eq(text.lines())) {
            continue;
        }
        whole_file::create_folder(&path)
            .and_then(|()| whole_file::write(&path, text))
            .map_err(whole_file::with_help(
                "run `gen package` in a writable crate",
            ))?;
        changed.push(path);
    }
    Ok(changed)
}

/// The patterns of `.gitattributes` for the folders without hand-written pages.
pub fn patterns(pages: &Pages) -> Vec<String> {
    let folders: BTreeSet<&str> = pages
        .keys()
        .filter_map(|path| Some(path.split_once('/')?.0))
        .filter(|folder| *folder != "guides")
        .collect();
    folders
        .into_iter()
        .map(|folder| format!("/{FOLDER}/{folder}/**"))
        .chain([format!("/{FOLDER}/{}", files::RECORD)])
        .collect()
}

/// A folder that has a record of the pages that `gen` has written below it.
pub struct PageFolder {
    pub path: PathBuf,
    /// From the folder to the pages.
    prefix: &'static str,
}

impl PageFolder {
    /// The record is inside `docs`, because a crate in the project's folder has its own.
    pub fn of_project(root: &Path) -> Self {
        Self {
            path: root.join(FOLDER),
            prefix: "",
        }
    }

    /// `folder` is `dist/VERSION`.
    pub fn of_release(folder: PathBuf) -> Self {
        Self {
            path: folder,
            prefix: "docs/",
        }
    }

    pub fn has_record(&self) -> bool {
        self.path.join(files::RECORD).exists()
    }

    /// Whether writing `pages` would change a file. Fails if the author's file is in the way.
    pub fn lacks(&self, pages: &Pages) -> Result<bool, Problem> {
        if pages.is_empty() && !self.has_record() {
            return Ok(false);
        }
        let mut comparison = Comparison::new(&self.path)?;
        self.put(pages, &mut comparison)?;
        Ok(!comparison.finish()?.is_empty())
    }

    pub fn write(&self, pages: &Pages) -> Result<(), Problem> {
        let mut writing = Writing::new(&self.path)?;
        self.put(pages, &mut writing)?;
        writing.finish().map(drop)
    }

    fn put(&self, pages: &Pages, destination: &mut impl Destination) -> Result<(), Problem> {
        for (path, text) in pages {
            destination.put(format!("{}{path}", self.prefix), text.clone())?;
        }
        Ok(())
    }
}
