//! Parses JSON or YAML text into a [`Tree`]. The content decides which it is, never a file name or a media type.

pub(super) mod build;
pub(super) mod chunks;
mod digits;
mod error;
mod jsonc;
mod spaces;
mod surrogates;

use super::Tree;
use super::limits::{self, Limit};
use build::{Builder, MergeKeys};
use digits::Digits;
use error::SyntaxError;

#[derive(Default)]
pub(super) struct Parsed {
    pub tree: Tree,
    /// Duplicate keys.
    pub repeated: Vec<Box<str>>,
    /// The original text, if Unicode spaces were replaced in YAML.
    pub verbatim: Option<String>,
}

impl Parsed {
    fn new((tree, repeated): (Tree, Vec<Box<str>>)) -> Self {
        Self {
            tree,
            repeated,
            verbatim: None,
        }
    }
}

/// Parses `text`, and leaves in it the standard JSON or YAML that positions refer to.
pub(super) fn parse(text: &mut String) -> Result<Parsed, SyntaxError> {
    match jsonc::looks_like_json(text) {
        true => lenient_json(text),
        false => lenient_yaml(text),
    }
}

fn lenient_json(text: &mut String) -> Result<Parsed, SyntaxError> {
    match json(text) {
        Err(error) if !error.is_limit => {}
        result => return result,
    }
    let standard = jsonc::to_json(text);
    let result = json(&standard);
    // YAML in flow style starts with a brace too.
    if result.as_ref().is_err_and(|error| !error.is_limit)
        && let Ok(parsed) = lenient_yaml(text)
        && !jsonc::is_misread_as_yaml(text)
    {
        return Ok(parsed);
    }
    *text = standard;
    result
}

fn lenient_yaml(text: &mut String) -> Result<Parsed, SyntaxError> {
    let verbatim = spaces::normalised(text).map(|normal| std::mem::replace(text, normal));
    let mut result = yaml(text);
    if result.as_ref().is_err_and(SyntaxError::is_of_an_escape)
        && let Some(joined) = surrogates::joined(text)
    {
        *text = joined;
        result = yaml(text);
    }
    match (result, verbatim) {
        (Ok(parsed), verbatim) => Ok(Parsed { verbatim, ..parsed }),
        // The spaces may have been content after all.
        (Err(error), Some(verbatim)) if !error.is_limit => {
            let parsed = yaml(&verbatim).map_err(|_| error)?;
            *text = verbatim;
            Ok(parsed)
        }
        (error, _) => error,
    }
}

fn json(text: &str) -> Result<Parsed, SyntaxError> {
    let mut deserializer = serde_json::Deserializer::from_str(text);
    Builder::new(text.len(), MergeKeys::Keep)
        .with_digits(Digits::new(text))
        .build(&mut deserializer)
        .and_then(|built| deserializer.end().map(|()| Parsed::new(built)))
        .map_err(|error| SyntaxError::json(text, &error))
}

fn yaml(text: &str) -> Result<Parsed, SyntaxError> {
    if let Some(offset) = limits::excess_yaml_bracket(text) {
        return Err(SyntaxError::limit("YAML", Limit::YamlBrackets, offset));
    }
    let builder = Builder::new(text.len(), MergeKeys::Apply);
    if let Some(tree) = chunks::build(&builder, text) {
        return Ok(Parsed::new((tree, builder.into_repeated())));
    }
    if let Some(offset) = limits::excess_yaml_entry(text) {
        return Err(match builder.exceeded() {
            Some(limit) => SyntaxError::limit("YAML", limit, 0),
            None => SyntaxError::limit("YAML", Limit::YamlEntries, offset),
        });
    }
    Builder::new(text.len(), MergeKeys::Apply)
        .build(serde_yaml::Deserializer::from_str(text))
        .map(Parsed::new)
        .map_err(|error| SyntaxError::yaml(text, &error))
}
