//! Searches the current folder and those above it for a project.

use super::manifest::{self, Manifest};
use super::{Outline, Project, files, quoted};
use crate::files::Problem;
use crate::source::normal;
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};

const DOCUMENT_STEMS: [&str; 4] = ["openapi", "swagger", "api", "spec"];
const DOCUMENT_EXTENSIONS: [&str; 3] = ["yaml", "yml", "json"];

/// The project that the current folder is in.
pub fn nearest() -> Result<Option<Project>, Problem> {
    for folder in upwards(Path::new("")) {
        if let Some(project) = declared(&folder)? {
            return Ok(Some(project));
        }
        let Some(name) = files::MAPPINGS
            .into_iter()
            .find(|name| folder.join(name).is_file())
        else {
            continue;
        };
        return match of_mapping(&folder.join(name)) {
            Some(project) => Ok(Some(project)),
            None => undeclared(folder, name),
        };
    }
    Ok(None)
}

/// The nearest file with the usual name of a mapping.
pub fn nearest_mapping() -> Option<PathBuf> {
    let folders = upwards(Path::new("")).into_iter();
    let mut paths = folders.flat_map(|folder| files::MAPPINGS.map(|name| folder.join(name)));
    paths.find(|path| path.is_file())
}

pub fn is_nearest(project: &Project) -> bool {
    matches!(nearest(), Ok(Some(found)) if files::is_same(&found.root, &project.root))
}

pub fn nearest_manifest() -> Result<Option<Project>, Problem> {
    for folder in upwards(Path::new("")) {
        if let Some(project) = declared(&folder)? {
            return Ok(Some(project));
        }
    }
    Ok(None)
}

/// The project whose manifest names `mapping`.
pub fn of_mapping(mapping: &Path) -> Option<Project> {
    let folders = [upwards(Path::new("")), upwards(mapping.parent()?)].concat();
    let mut projects = folders
        .into_iter()
        .filter_map(|folder| declared(&folder).ok()?);
    projects.find(|project| files::is_same(&project.mapping(), mapping))
}

pub fn declared(folder: &Path) -> Result<Option<Project>, Problem> {
    let manifest = Manifest::read(folder)?;
    Ok(manifest.map(|manifest| Project::new(folder.to_owned(), manifest)))
}

/// A project without a manifest: a mapping that names its documents, or has one with a usual name beside it.
fn undeclared(root: PathBuf, mapping: &str) -> Result<Option<Project>, Problem> {
    // A damaged manifest may be that of this mapping.
    nearest_manifest()?;
    let mut specs = Vec::new();
    let outline = Outline::of(&root.join(mapping));
    if !outline.names_documents() {
        specs = usual_documents(&root);
        if specs.is_empty() && outline.lacks_documents() {
            return Ok(None);
        }
    }
    if specs.len() > 1 {
        let names = Vec::from_iter(specs.iter().map(|name| quoted(name)));
        return Err(Problem {
            sentence: format!(
                "several documents are beside {}: {}",
                quoted(&root.join(mapping)),
                names.join(", ")
            ),
            help: format!(
                "pass `--spec FILE`, or write `{{specs: [FILE], mapping: {mapping}}}` into `{}` there",
                manifest::FILE
            ),
        });
    }
    let manifest = Manifest {
        specs,
        mapping: mapping.into(),
        ..Manifest::default()
    };
    Ok(Some(Project::new(root, manifest)))
}

fn usual_documents(folder: &Path) -> Vec<PathBuf> {
    let mut names = Vec::new();
    for stem in DOCUMENT_STEMS {
        names
            .extend(DOCUMENT_EXTENSIONS.map(|extension| Path::new(stem).with_extension(extension)));
    }
    names.retain(|name| folder.join(name).is_file());
    names
}

/// `start` and the folders above it. Paths stay relative, so that no output depends on the project's location.
fn upwards(start: &Path) -> Vec<PathBuf> {
    let Ok(absolute) = Path::new(".").join(start).canonicalize() else {
        return Vec::new();
    };
    let mut folders = vec![start.to_owned()];
    let mut folder = start.to_owned();
    for parent in absolute.ancestors().skip(1) {
        if is_shared(parent) {
            break;
        }
        folder = normal(&folder.join(".."));
        folders.push(folder.clone());
    }
    folders
}

/// Anyone can leave a mapping in the folder for temporary files, and a mapping can name a program to run.
fn is_shared(folder: &Path) -> bool {
    const STICKY_AND_WORLD_WRITABLE: u32 = 0o1002;
    let mode = folder
        .metadata()
        .map_or(0, |metadata| metadata.permissions().mode());
    mode & STICKY_AND_WORLD_WRITABLE == STICKY_AND_WORLD_WRITABLE
}
