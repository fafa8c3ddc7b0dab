//! Finds the files of a project for every command.
//!
//! `gen init` notes its inputs in the *manifest*. A command line without a document is completed from the nearest one,
//! and one with a document takes no input from it, except in `gen diff`.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Which project is meant, and what does it name? | `search`, `manifest`, `remember` |
//! | Where are the mapping, the overrides and the records? | `files`; `outline` for a mapping's first keys; `unread` for mappings that a run leaves out |
//! | Which files stay out of Git, and which does a review fold? | `git_files` |
//! | Where are earlier generations? | `crates`, `locks` |
//! | Which lock does a command use? | `choice`; `shared` for the copies of the crate and of an install |
//!
//! `gen package` continues the same lock, through `install/successor.rs`. The record of the last release, in `released/`,
//! has its own copy of the model, so it never depends on the lock.

mod choice;
mod crates;
mod files;
mod git_files;
mod locks;
mod manifest;
mod outline;
mod remember;
mod search;
mod shared;
mod unread;

pub use choice::{
    Found, announce_lock, first_lock, follows_lock, lock, lock_at, lock_without_state,
    locked_crate, mention_other_provider, used_lock,
};
pub use crates::{Crates, crate_folder, likely_name, subfolders};
pub use files::{live_record, mapping, mapping_place, overrides, review_record, root};
pub use git_files::fold_generated;
pub use locks::{Locks, lock_folders, locked_model, mention_other_crate, mention_other_name};
pub use outline::Outline;
pub use remember::remember;
pub use shared::{Copies, mention_unequal_copies};

use super::arguments::InputArguments;
use super::{USAGE, report};
use crate::files::Problem;
use crate::report::one_line;
use manifest::Manifest;
use std::path::{Path, PathBuf};

#[derive(Clone, Debug)]
pub struct Project {
    /// As seen from the current folder; empty for that folder itself.
    root: PathBuf,
    manifest: Manifest,
}

impl Project {
    fn new(root: PathBuf, manifest: Manifest) -> Self {
        Self { root, manifest }
    }

    /// A path of the manifest, as seen from the current folder.
    fn resolve(&self, path: &Path) -> PathBuf {
        if files::is_url(path) {
            path.to_owned()
        } else {
            self.root.join(path)
        }
    }

    fn mapping(&self) -> PathBuf {
        self.resolve(&self.manifest.mapping)
    }

    /// Resolves the path of an input, which must exist.
    fn input(&self, path: &Path) -> Result<PathBuf, Problem> {
        let resolved = self.resolve(path);
        if files::is_url(path) || resolved.is_file() {
            return Ok(resolved);
        }
        Err(Problem {
            sentence: format!(
                "{} names {}, but there is no such file",
                quoted(&self.root.join(manifest::FILE)),
                quoted(path)
            ),
            help: "restore the file, or correct its path there".to_owned(),
        })
    }

    fn add_documents(&self, input: &mut InputArguments) -> Result<(), Problem> {
        for path in &self.manifest.specs {
            input.spec.push(self.input(path)?);
        }
        if let (None, Some(folder)) = (&input.ref_root, &self.manifest.ref_root) {
            input.ref_root = Some(self.resolve(folder));
        }
        self.add_overlays(input)
    }

    /// The project's `ref_root`, if it has all `documents`.
    fn ref_root_around(&self, documents: &[PathBuf]) -> Option<PathBuf> {
        let folder = self.resolve(self.manifest.ref_root.as_ref()?);
        let real_folder = folder.canonicalize().ok()?;
        let is_inside = |document: &PathBuf| {
            let real = document.canonicalize();
            real.is_ok_and(|path| path.starts_with(&real_folder))
        };
        documents.iter().all(is_inside).then_some(folder)
    }

    fn add_overlays(&self, input: &mut InputArguments) -> Result<(), Problem> {
        let mut overlays = Vec::new();
        for path in &self.manifest.overlays {
            let path = self.input(path)?;
            if !input
                .overlay
                .iter()
                .any(|named| files::is_same(named, &path))
            {
                overlays.push(path);
            }
        }
        overlays.append(&mut input.overlay);
        input.overlay = overlays;
        Ok(())
    }
}

/// Whether the inputs are those that `gen init` has noted in the project's manifest.
pub fn is_initialised(input: &InputArguments) -> bool {
    input.project.is_some() && root(input).join(manifest::FILE).is_file()
}

/// Adds the project's inputs to a command line that names no document, and reports them. Fails with an exit code.
pub fn complete(input: &mut InputArguments) -> Result<(), u8> {
    complete_for_writing(input)?;
    if input.lock.is_none() && !input.no_lock {
        mention_unequal_copies(input);
    }
    Ok(())
}

/// Like [`complete`], for a command that writes a lock, and compares the project's locks only afterwards.
pub fn complete_for_writing(input: &mut InputArguments) -> Result<(), u8> {
    let names_mapping = input.mapping.is_some();
    add_inputs(input).map_err(|problem| report::problem(&problem, input.format))?;
    if !input.has_files() {
        return Err(no_document(input));
    }
    announce(input);
    if !names_mapping {
        unread::warn(input, mapping(input).as_deref());
    }
    Ok(())
}

/// Like [`complete`] for `gen init`, whose mapping need not exist. A draft is fresh, unless `--lock` names a lock.
pub fn complete_for_draft(input: &mut InputArguments) -> Result<(), u8> {
    input.no_lock = input.lock.is_none();
    let names_mapping = input.mapping.is_some();
    add_inputs_for_draft(input).map_err(|problem| report::problem(&problem, input.format))?;
    if input.spec.is_empty() {
        return Err(no_document(input));
    }
    announce(input);
    if !names_mapping {
        unread::warn(input, Some(&mapping_place(input)));
    }
    Ok(())
}

/// Like [`complete`] for `gen diff`, where `--spec` names a new version of the project's document. The document is
/// on its own if it has another mapping, or if the project's provider is not named `provider`.
pub fn complete_for_comparison(
    input: &mut InputArguments,
    provider: Option<&str>,
) -> Result<(), u8> {
    if !input.spec.is_empty() {
        join_project(input, provider).map_err(|problem| report::problem(&problem, input.format))?;
    }
    complete(input)
}

fn join_project(input: &mut InputArguments, provider: Option<&str>) -> Result<(), Problem> {
    let project = match mapping(input) {
        Some(own) => search::of_mapping(&own),
        // Without a manifest, the search fails among several documents, such as the old and the new one.
        None => search::nearest_manifest()?.or_else(|| search::nearest().ok()?),
    };
    let Some(project) = project else {
        return Ok(());
    };
    let outline = Outline::of(&project.mapping());
    let names = outline.name().zip(provider);
    if names.is_some_and(|(own, other)| own != other) {
        return Ok(());
    }
    if outline.names_documents() {
        let warning = Problem {
            sentence: "`--spec` is added to the mapping's `provider.specs`".to_owned(),
            help:
                "to compare a new version of one of those, save it in its place, and omit `--spec`"
                    .to_owned(),
        };
        report::message("warning", &warning, input.format);
    } else if project.manifest.specs.len() > input.spec.len() {
        let warning = Problem {
            sentence: format!(
                "the project has {} documents, and `--spec` replaces all of them",
                project.manifest.specs.len()
            ),
            help: "pass `--spec` for the unchanged ones too".to_owned(),
        };
        report::message("warning", &warning, input.format);
    }
    project.add_overlays(input)?;
    if input.ref_root.is_none() {
        input.ref_root = project.ref_root_around(&input.spec);
    }
    input.mapping = Some(project.input(&project.manifest.mapping)?);
    input.project = Some(project);
    Ok(())
}

/// Lets the commands that continue the project's lock take turns.
pub fn keep_turn(input: &InputArguments) {
    let waiting = || report::note("waiting for another `gen` in this folder", input.format);
    super::whole_file::keep_turn(root(input), waiting);
}

/// The outline of the nearest project's mapping. `None` outside a project.
pub fn outline() -> Option<Outline> {
    match search::nearest() {
        Ok(project) => Some(Outline::of(&project?.mapping())),
        // A command that needs the project reports the error.
        Err(_) => Some(Outline::default()),
    }
}

fn add_inputs(input: &mut InputArguments) -> Result<(), Problem> {
    if !input.spec.is_empty() {
        return Ok(());
    }
    let found = match &input.mapping {
        None => search::nearest()?,
        Some(named) if Outline::of(named).lacks_documents() => match search::of_mapping(named) {
            None => search::nearest_manifest()?,
            own => own,
        },
        Some(_) => None,
    };
    let Some(project) = found else {
        return Ok(());
    };
    project.add_documents(input)?;
    if input.mapping.is_none() {
        input.mapping = Some(project.input(&project.manifest.mapping)?);
    }
    input.project = Some(project);
    Ok(())
}

fn add_inputs_for_draft(input: &mut InputArguments) -> Result<(), Problem> {
    if input.spec.is_empty()
        && let Some(project) = search::nearest()?
    {
        project.add_documents(input)?;
        input.mapping.get_or_insert_with(|| project.mapping());
        input.project = Some(project);
    }
    Ok(())
}

/// The options that a suggested command needs beyond the project. `None` if this run has not used a project.
pub fn further_options(input: &InputArguments) -> Option<Vec<String>> {
    let project = input.project.as_ref()?;
    let manifest = &project.manifest;
    let own_documents = manifest.specs.iter().map(|path| project.resolve(path));
    if !own_documents.eq(input.spec.iter().cloned()) {
        return None;
    }
    let mut options = Vec::new();
    for (flag, used, remembered) in [
        (
            "mapping",
            input.mapping.as_slice(),
            std::slice::from_ref(&manifest.mapping),
        ),
        (
            "overlay",
            input.overlay.as_slice(),
            manifest.overlays.as_slice(),
        ),
        (
            "ref-root",
            input.ref_root.as_slice(),
            manifest.ref_root.as_slice(),
        ),
    ] {
        for path in used {
            let is_remembered = remembered.iter().any(|own| project.resolve(own) == *path);
            let leads_to_project = flag == "mapping" && !search::is_nearest(project);
            if !is_remembered || leads_to_project {
                options.push(format!("--{flag} {}", report::shell_word(path)));
            }
        }
    }
    Some(options)
}

/// How an existing `mapping` becomes a project. `None` if a manifest names it.
pub fn advice_for_existing(mapping: &Path) -> Option<String> {
    search::of_mapping(mapping)
        .is_none()
        .then(|| how_to_declare(mapping))
}

fn how_to_declare(mapping: &Path) -> String {
    let name = mapping.file_name().unwrap_or_default().to_string_lossy();
    format!(
        "write `{{specs: [FILE], mapping: {}}}` into {}",
        one_line(&name),
        quoted(&mapping.with_file_name(manifest::FILE))
    )
}

fn no_document(input: &InputArguments) -> u8 {
    let remedy = match search::nearest_mapping() {
        Some(mapping) => format!(
            "or, to make a project of {}, {}",
            quoted(&mapping),
            how_to_declare(&mapping)
        ),
        None => "after `gen init --spec <FILE>`, no command needs it".to_owned(),
    };
    let problem = Problem {
        sentence: "no OpenAPI document is named, and no project in this folder or above names one"
            .to_owned(),
        help: format!("pass `--spec <FILE>`; {remedy}"),
    };
    report::problem(&problem, input.format);
    USAGE
}

/// A manifest in the current folder leaves no doubt about the inputs.
fn announce(input: &InputArguments) {
    let is_evident = |project: &Project| {
        project.root.as_os_str().is_empty() && Path::new(manifest::FILE).is_file()
    };
    if (input.project.as_ref()).is_some_and(|project| input.verbose || !is_evident(project)) {
        let paths = input
            .spec
            .iter()
            .chain(&input.overlay)
            .chain(&input.mapping);
        let names = Vec::from_iter(paths.map(|path| quoted(path)));
        report::note(&format!("using {}", names.join(", ")), input.format);
    }
}

/// Reports a further file that a command has found, such as the `lock`.
pub fn announce_file(role: &str, path: &Path, input: &InputArguments) {
    report::note(&format!("using the {role} {}", quoted(path)), input.format);
}

fn quoted(path: &Path) -> String {
    if files::may_have_credentials(path) {
        return "a URL".to_owned();
    }
    format!("`{}`", one_line(&path.display().to_string()))
}
