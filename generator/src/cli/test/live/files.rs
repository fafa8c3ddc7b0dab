//! Reads the mapping of a live test, and keeps the journal of objects to clean up.

pub use crate::cli::whole_file::write;

use super::problem;
use crate::cli::arguments::InputArguments;
use crate::cli::whole_file;
use crate::files::Problem;
use crate::source;
use gen_live::{Journal, Store};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};

/// Keeps the journal, and never replaces or removes that of another run.
pub fn store(path: PathBuf) -> Store {
    let read = |path: &Path| path.is_file().then(|| std::fs::read(path).ok()).flatten();
    let own = Mutex::new(read(&path));
    Box::new(move |text| {
        let _turn = whole_file::take_turn(&path);
        let mut own = own.lock().unwrap_or_else(PoisonError::into_inner);
        let is_foreign = read(&path).is_some_and(|present| Some(present) != *own);
        match text {
            Some(_) if is_foreign => {
                return Err(format!(
                    "another run uses `{}`; give each run its own `--journal`",
                    path.display()
                ));
            }
            Some(text) => write(&path, text)?,
            None if is_foreign || !path.is_file() => {}
            None => std::fs::remove_file(&path)
                .map_err(|error| format!("`{}` cannot be removed: {error}", path.display()))?,
        }
        *own = text.map(|text| text.as_bytes().to_vec());
        Ok(())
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
