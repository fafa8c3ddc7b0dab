//! Notes the inputs of `gen init` in the project's manifest.

use super::manifest::{self, Manifest};
use super::{Project, files, git_files, quoted, search};
use crate::cli::arguments::InputArguments;
use crate::cli::{beside, report, sdk};
use crate::files::Problem;
use crate::source::{normal, stream_name};
use std::path::{Path, PathBuf};

/// Writes the manifest for the new `mapping`, or says why not. Returns the options that the next command still needs.
pub fn remember(input: &InputArguments, mapping: &Path) -> Vec<String> {
    match write(input, mapping) {
        Ok(project) => {
            let file = quoted(&project.root.join(manifest::FILE));
            let note = format!("{file} now names the document and the mapping for all commands");
            report::note(&note, input.format);
            if search::is_nearest(&project) {
                return Vec::from_iter(input.allow_remote.then(|| "--allow-remote".to_owned()));
            }
        }
        Err(why) => {
            let note = Problem {
                sentence: format!("the document is not remembered: {why}"),
                help: "pass `--spec` to each command, or see `gen explain projects`".to_owned(),
            };
            report::message("note", &note, input.format);
        }
    }
    let mut options = input.spelled();
    if files::mapping(input).is_none() {
        options.push(format!("--mapping {}", report::shell_word(mapping)));
    }
    options
}

fn write(input: &InputArguments, mapping: &Path) -> Result<Project, String> {
    for path in input.spec.iter().chain(&input.overlay) {
        if stream_name(path).is_some() {
            return Err("an input is a stream".to_owned());
        }
        if files::may_have_credentials(path) {
            return Err("a URL may contain credentials".to_owned());
        }
    }
    let (root, earlier) = match search::of_mapping(mapping) {
        Some(project) => (project.root, project.manifest),
        None => (new_root(mapping)?, Manifest::default()),
    };
    let all =
        |paths: &[PathBuf]| Vec::from_iter(paths.iter().map(|path| relative_file(&root, path)));
    let manifest = Manifest {
        specs: all(&input.spec),
        overlays: all(&input.overlay),
        mapping: relative_file(&root, mapping),
        ref_root: input
            .ref_root
            .as_ref()
            .map(|folder| relative_folder(&root, folder)),
        ..earlier
    };
    let is_new = !root.join(manifest::FILE).exists();
    manifest.write(&root)?;
    if is_new && let Err(why) = git_files::write(&root) {
        report::note(&why, input.format);
    }
    Ok(Project::new(root, manifest))
}

/// The current folder, or the mapping's if that is unrelated or the current one belongs to another mapping.
fn new_root(mapping: &Path) -> Result<PathBuf, String> {
    let is_below = std::env::current_dir().is_ok_and(|current| mapping.starts_with(current));
    let is_related = mapping.is_relative() || is_below;
    if is_related && is_free(Path::new(""), mapping)? {
        return Ok(PathBuf::new());
    }
    let folder = mapping.with_file_name("");
    if is_free(&folder, mapping)? {
        return Ok(folder);
    }
    Err("its folder is the project of another mapping".to_owned())
}

fn is_free(folder: &Path, mapping: &Path) -> Result<bool, String> {
    let owners = match search::declared(folder).map_err(|problem| problem.sentence)? {
        Some(project) => vec![project.mapping()],
        None => files::MAPPINGS.map(|name| folder.join(name)).to_vec(),
    };
    let owner = owners.iter().find(|path| path.exists());
    Ok(owner.is_none_or(|path| files::is_same(path, mapping)))
}

pub(super) fn relative_file(root: &Path, path: &Path) -> PathBuf {
    let is_relative_to_root = root.as_os_str().is_empty() && path.is_relative();
    if is_relative_to_root || files::is_url(path) {
        return path.to_owned();
    }
    normal(Path::new(&beside::relative_file(root, path)))
}

pub fn relative_folder(root: &Path, folder: &Path) -> PathBuf {
    let [from, to] = [root, folder].map(|path| Path::new(".").join(path));
    let way = sdk::relative(&from, &to);
    if way.is_empty() {
        ".".into()
    } else {
        way.into()
    }
}
