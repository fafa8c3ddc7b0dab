//! Warns of each mapping that a user may expect a run to read. Reading it would change what a command line generates.

use super::{files, quoted, search};
use crate::cli::arguments::InputArguments;
use crate::cli::report;
use crate::files::Problem;
use std::path::{Path, PathBuf};

/// `used` is the run's mapping.
pub fn warn(input: &InputArguments, used: Option<&Path>) {
    let mut known = Vec::from_iter(used.map(Path::to_owned));
    for path in candidates(input, used) {
        if !path.is_file() || known.iter().any(|other| files::is_same(other, &path)) {
            continue;
        }
        let mut help = format!("to use it, pass `--mapping {}`", report::shell_word(&path));
        if let Some(used) = used {
            help += &format!(
                "; otherwise remove it, or pass `--mapping {}`",
                report::shell_word(used)
            );
        }
        let sentence = format!("this run does not read the mapping {}", quoted(&path));
        report::message("warning", &Problem { sentence, help }, input.format);
        known.push(path);
    }
}

fn candidates(input: &InputArguments, used: Option<&Path>) -> Vec<PathBuf> {
    let mut paths = Vec::new();
    for document in &input.spec {
        for name in files::MAPPINGS {
            paths.extend(files::mappings_beside(document, name));
        }
    }
    match used {
        Some(used) => paths.push(used.with_extension("yml")),
        None => paths.extend(files::MAPPINGS.map(PathBuf::from)),
    }
    if let Ok(Some(project)) = search::nearest_manifest() {
        let is_read = |own: &PathBuf| {
            let own = project.resolve(own);
            input
                .spec
                .iter()
                .any(|document| files::is_same(document, &own))
        };
        if used.is_none() || project.manifest.specs.iter().any(is_read) {
            paths.push(project.mapping());
        }
    }
    paths
}
