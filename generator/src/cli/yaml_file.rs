//! Reads the overrides and the record of a test, with the limits and the located errors of every other input.

use crate::diagnostic::{Code, Diagnostic, to_json};
use crate::files::Problem;
use crate::source::Sources;
use serde_json::Value as Json;
use std::path::Path;

#[derive(Default)]
pub struct YamlFile {
    pub text: String,
    /// One for each duplicate key, of which a parser keeps only the last.
    pub duplicates: Vec<Problem>,
}

/// `help` is for an error that has none of its own.
pub fn read(path: &Path, help: &str) -> Result<YamlFile, Problem> {
    let sources = Sources::default();
    let located = |fault: Diagnostic| {
        let place = &to_json(&fault, &sources)["places"][0];
        let place = match (&place["line"], &place["column"]) {
            (Json::Null, _) => String::new(),
            (line, column) => format!("`{}`, line {line}, column {column}: ", path.display()),
        };
        Problem {
            sentence: format!("{place}{}", fault.message),
            help: fault.help.unwrap_or_else(|| help.to_owned()),
        }
    };
    let number = match sources.read(path) {
        Err(fault) if Sources::is_about_nothing(&fault) => return Ok(YamlFile::default()),
        read => read.map_err(|fault| located(*fault))?,
    };
    let duplicates = sources.repeated(number, |key| {
        let message = format!("the key `{key}` is duplicated, which hides its first value");
        Diagnostic::warning(Code::Malformed, message).help("merge the two entries, or remove one")
    });
    Ok(YamlFile {
        text: sources.file(number).text.clone(),
        duplicates: duplicates.into_iter().map(located).collect(),
    })
}
