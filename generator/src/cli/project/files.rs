//! The places of the mapping, and of the files beside it: the overrides and the records.

use crate::cli::arguments::InputArguments;
use crate::source::stream_name;
use std::path::{Path, PathBuf};

const MAPPING: &str = "mapping.yaml";
/// The names that users give a mapping. `--spec` reads only the first.
pub const MAPPINGS: [&str; 2] = [MAPPING, "mapping.yml"];
const OVERRIDES: [&str; 2] = ["overrides.yaml", "overrides.yml"];
const LIVE_RECORD: &str = "live.record.yaml";
const REVIEW_RECORD: &str = "review.record.yaml";

/// The folder for a command's default paths: the project's, or the current one if the command line names the document.
pub fn root(input: &InputArguments) -> &Path {
    match &input.project {
        Some(project) => &project.root,
        None => Path::new(""),
    }
}

/// The mapping that the run reads.
pub fn mapping(input: &InputArguments) -> Option<PathBuf> {
    if input.mapping.is_some() {
        return input.mapping.clone();
    }
    mappings_beside(input.spec.first()?, MAPPING)
        .into_iter()
        .next()
}

/// Those of `STEM.NAME` and `NAME` that exist in the folder of the document.
pub fn mappings_beside(document: &Path, name: &str) -> Vec<PathBuf> {
    let document = stream_name(document).unwrap_or_else(|| document.to_owned());
    let stem = document.file_stem().unwrap_or_default().to_string_lossy();
    let mut paths = vec![
        document.with_file_name(format!("{stem}.{name}")),
        document.with_file_name(name),
    ];
    paths.retain(|path| path.is_file());
    paths
}

/// The mapping that the run reads, or the place for a new one.
pub fn mapping_place(input: &InputArguments) -> PathBuf {
    mapping(input).unwrap_or_else(|| match input.spec.first() {
        Some(document) if is_local(document) => document.with_file_name(MAPPING),
        _ => MAPPING.into(),
    })
}

/// The overrides beside the mapping, if there are any.
pub fn overrides(input: &InputArguments) -> Option<PathBuf> {
    let mapping = mapping_place(input);
    let paths = OVERRIDES.map(|name| mapping.with_file_name(name));
    paths.into_iter().find(|path| path.is_file())
}

/// Beside the mapping. `folder` is the crate, for a command that reads only models.
pub fn live_record(input: &InputArguments, folder: &Path) -> PathBuf {
    if input.has_files() {
        mapping_place(input).with_file_name(LIVE_RECORD)
    } else {
        in_crate_or_here(folder, LIVE_RECORD)
    }
}

/// Beside the mapping, or else the document. `folder` is the crate, for a command that reads only models.
pub fn review_record(input: &InputArguments, folder: &Path) -> PathBuf {
    let mapping = mapping(input);
    // Several documents in one folder have a mapping each, `STEM.mapping.yaml`, and so a record each.
    let stem = mapping
        .as_ref()
        .and_then(|path| path.file_name()?.to_str()?.strip_suffix(".mapping.yaml"));
    let name = stem.map_or(REVIEW_RECORD.to_owned(), |stem| {
        format!("{stem}.{REVIEW_RECORD}")
    });
    let mut inputs = mapping.iter().chain(input.spec.first());
    match inputs.find(|path| is_local(path)) {
        Some(path) => path.with_file_name(name),
        None => in_crate_or_here(folder, REVIEW_RECORD),
    }
}

fn in_crate_or_here(folder: &Path, name: &str) -> PathBuf {
    let in_crate = folder.join(name);
    if in_crate.exists() {
        in_crate
    } else {
        name.into()
    }
}

pub fn is_url(path: &Path) -> bool {
    path.to_string_lossy().contains("://")
}

pub fn may_have_credentials(path: &Path) -> bool {
    is_url(path) && path.to_string_lossy().contains(['@', '?', '#'])
}

/// Neither a URL nor a stream.
pub fn is_local(path: &Path) -> bool {
    !is_url(path) && stream_name(path).is_none()
}

pub fn is_same(first: &Path, second: &Path) -> bool {
    let real = |path: &Path| Path::new(".").join(path).canonicalize().ok();
    first == second || real(first).is_some_and(|path| Some(path) == real(second))
}
