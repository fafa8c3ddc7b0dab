//! Parses JSON or YAML text into a [`Tree`]. The content decides which it is, never a file name or a media type.

mod build;
mod digits;
mod error;
mod jsonc;
mod libyaml;
mod scalar;
mod spaces;
mod yaml;

use super::locate::Spans;
use super::{Tree, limits};
use build::Builder;
use digits::Digits;
use error::SyntaxError;

#[derive(Default)]
pub(super) struct Parsed {
    pub tree: Tree,
    /// Absent for JSON.
    pub spans: Option<Spans>,
    /// Duplicate keys.
    pub repeated: Vec<Box<str>>,
    /// The original text, if Unicode spaces were replaced in YAML.
    pub verbatim: Option<String>,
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
    match (yaml(text), verbatim) {
        (Ok(parsed), verbatim) => Ok(Parsed { verbatim, ..parsed }),
        // The spaces may have been content after all.
        (Err(error), Some(mut verbatim)) if !error.is_limit => {
            let parsed = yaml(&mut verbatim).map_err(|_| error)?;
            *text = verbatim;
            Ok(parsed)
        }
        (error, _) => error,
    }
}

fn json(text: &str) -> Result<Parsed, SyntaxError> {
    let mut deserializer = serde_json::Deserializer::from_str(text);
    let (tree, repeated) = Builder::new(text.len())
        .with_digits(Digits::new(text))
        .build(&mut deserializer)
        .and_then(|built| deserializer.end().map(|()| built))
        .map_err(|error| SyntaxError::json(text, &error))?;
    Ok(Parsed {
        tree,
        repeated,
        ..Parsed::default()
    })
}

/// Parses `text` as YAML with its Unicode spaces, and leaves in it the YAML 1.2 that positions refer to.
pub(super) fn yaml(text: &mut String) -> Result<Parsed, SyntaxError> {
    libyaml::replace_line_breaks(text);
    let mut read_again = 0;
    loop {
        match yaml::read(text) {
            Err(SyntaxError {
                respelling: Some(respelling),
                ..
            }) if read_again < limits::READ_AGAIN => respelling.apply(text),
            result => return result,
        }
        read_again += text.len();
    }
}

/// Whether `text` is a spelling of `value`, as `1e3` is of 1000.
pub(super) fn means(text: &str, value: &Tree) -> bool {
    yaml::read(text).is_ok_and(|parsed| parsed.tree == *value)
}
