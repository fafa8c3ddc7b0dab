//! Reads and writes the files of a live test: the mapping, its overlay, and the journal of objects to clean up.

pub use crate::cli::whole_file::write;

use super::problem;
use crate::cli::arguments::InputArguments;
use crate::files::Problem;
use crate::source;
use gen_live::{self as live, Files, Journal, Store};
use std::path::{Path, PathBuf};
use tfsdk_conventions::text::Encoding;

pub fn save_mapping(path: &Path, (text, overlay): &Files) -> Result<(), String> {
    if let Some(overlay) = overlay {
        rewrite(&path.with_file_name(live::OVERLAY), overlay)?;
    }
    rewrite(path, text)
}

/// Replaces a user's file, in the encoding that it has.
fn rewrite(path: &Path, text: &str) -> Result<(), String> {
    let encoding = Encoding::of(&std::fs::read(path).unwrap_or_default());
    write(path, encoding.encode(text))
}

pub fn store(path: PathBuf) -> Store {
    Box::new(move |text| match text {
        Some(text) => write(&path, text),
        None if path.is_file() => std::fs::remove_file(&path)
            .map_err(|error| format!("`{}` cannot be removed: {error}", path.display())),
        None => Ok(()),
    })
}

/// A missing journal is an empty one, so that CI can always clean up.
pub fn read_journal(path: &Path, url: &str) -> Result<Journal, Problem> {
    if !path.exists() {
        return Ok(Journal {
            url: url.to_owned(),
            token: String::new(),
            objects: Vec::new(),
        });
    }
    let text = std::fs::read_to_string(path).map_err(|error| error.to_string());
    let journal = text.and_then(|text| Journal::parse(&text));
    let journal = journal.map_err(|why| {
        problem(
            format!("`{}` is not a journal: {why}", path.display()),
            "name the right file with `--journal`",
        )
    })?;
    match journal.url.trim_end_matches('/') == url.trim_end_matches('/') {
        true => Ok(journal),
        false => Err(problem(
            format!("`{}` belongs to {}", path.display(), journal.url),
            "pass that URL to `--live`",
        )),
    }
}

pub fn read_mapping(input: &InputArguments, path: &Path) -> Result<String, Problem> {
    let is_file = |path: &Path| path.is_file() && source::stream_name(path).is_none();
    let is_remote = |path: &Path| input.mapping.is_some() && path.to_string_lossy().contains("://");
    if !input
        .spec
        .iter()
        .chain(&input.overlay)
        .chain(&input.mapping)
        .all(|path| is_file(path) || is_remote(path))
    {
        return Err(problem(
            "`--fix` reads its inputs several times, and one is not a file",
            "save it to a file first",
        ));
    }
    match path.exists() {
        true => source::read_text(path)
            .map_err(|fault| problem(fault.message, &fault.help.unwrap_or_default())),
        false => Ok(String::new()),
    }
}
