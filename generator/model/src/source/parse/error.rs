//! Turns YAML and JSON parser errors into messages that name the likely cause, rather than the state of the parser.

use super::libyaml::{Respelling, is_about_a_tab};
use super::yaml::open_bracket;
use crate::diagnostic::{Code, Diagnostic};
use crate::source::limits::Limit;
use granit_parser::{ErrorKind, ScanError};

/// The YAML standard's limit for keys without a `?`.
const LONGEST_KEY: usize = 1_024;

const CORRECT_YAML: &str = "correct the YAML syntax at the marked position";

pub(crate) struct SyntaxError {
    pub message: String,
    /// Byte offsets with their annotations, the most useful first.
    pub labels: Vec<(usize, &'static str)>,
    pub help: String,
    /// The text may be valid, but exceeds a limit.
    pub is_limit: bool,
    /// The change after which the parser would go on.
    pub(super) respelling: Option<Respelling>,
}

impl SyntaxError {
    fn new(message: impl Into<String>, offset: usize, help: &str) -> Self {
        Self {
            message: message.into(),
            labels: vec![(offset, "")],
            help: help.to_owned(),
            is_limit: false,
            respelling: None,
        }
    }

    pub fn limit(language: &str, limit: Limit, offset: usize) -> Self {
        Self {
            is_limit: true,
            ..Self::new(
                format!("this {language} {}", limit.problem()),
                offset,
                limit.help(),
            )
        }
    }

    pub fn json(text: &str, error: &serde_json::Error) -> Self {
        let words = error.to_string();
        let place = offset(text, error.line(), error.column());
        if let Some(limit) = Limit::of_error(&words) {
            return Self::limit("JSON", limit, place);
        }
        if let Some(conflict) = Self::merge_conflict(text) {
            return conflict;
        }
        let (what, help) = match text[place..].chars().next() {
            _ if error.is_eof() => (
                "the text ends inside a value",
                "the document ends too early: is the file complete?",
            ),
            Some('“' | '”' | '„' | '‘' | '\'') => (
                "a string has typographic or single quotes",
                "replace them with `\"`",
            ),
            _ => (
                without_place(&words),
                "correct the JSON syntax at the marked position",
            ),
        };
        Self::new(format!("this is not JSON: {what}"), place, help)
    }

    fn merge_conflict(text: &str) -> Option<Self> {
        let help = "keep one side and remove the markers";
        Some(Self::new(
            "this file has an unresolved merge conflict",
            text.find("<<<<<<< ")?,
            help,
        ))
    }

    pub fn yaml(text: &str, error: &ScanError) -> Self {
        let offset = error.marker().byte_offset().unwrap_or_default();
        let (kind, place) = (error.kind(), offset.min(text.trim_end().len()));
        if matches!(kind, ErrorKind::RecursionLimitExceeded) {
            return Self::limit("YAML", Limit::Depth, place);
        }
        let explained = Self::merge_conflict(text)
            .or_else(|| Self::long_key(text, place))
            .or_else(|| Self::unquoted(text, kind, place))
            .or_else(|| Self::unclosed(text, kind, place))
            .unwrap_or_else(|| Self::by_kind(text, kind, place));
        Self {
            respelling: Respelling::of(text, kind, offset),
            ..explained
        }
    }

    fn not_yaml(what: &str, offset: usize, help: &str) -> Self {
        Self::new(format!("this is not YAML: {what}"), offset, help)
    }

    pub fn second_document(text: &str, offset: usize) -> Self {
        let help = "remove the separator, or save each document as its own file";
        Self::merge_conflict(text)
            .unwrap_or_else(|| Self::new("this file has several YAML documents", offset, help))
    }

    pub fn collection_as_key(text: &str, offset: usize) -> Self {
        let help = "quote the key if it contains braces or brackets";
        Self::merge_conflict(text)
            .unwrap_or_else(|| Self::not_yaml("a key must be one value", offset, help))
    }

    pub fn merge(offset: usize) -> Self {
        let help = "give it an alias of an object, such as `<<: *defaults`";
        Self::not_yaml("`<<` takes an object or a list of objects", offset, help)
    }

    pub fn mistagged(offset: usize) -> Self {
        let help = "correct the value, or remove the tag";
        Self::not_yaml("a value does not have the type of its tag", offset, help)
    }

    fn long_key(text: &str, place: usize) -> Option<Self> {
        let help = "shorten the key, or write `? ` before it and the `:` on the next line, or \
                    save the document as JSON";
        // The parser marks the start of a key that a block mapping needs, and the end of any other.
        let colon = place + text[place..].lines().next()?.find(':')?;
        is_long_key(text, colon).then(|| Self {
            labels: vec![(colon, "it ends here")],
            ..Self::not_yaml("a key has more than 1,024 characters", colon, help)
        })
    }

    /// A path template or a pattern without quotes.
    fn unquoted(text: &str, kind: &ErrorKind, place: usize) -> Option<Self> {
        let (before, after) = text.split_at(place);
        let opens = after.starts_with('{') && before.ends_with(['/', '.', '_', '-']);
        let closes = before.ends_with('}') && after.starts_with('/');
        let (what, place) = match (kind, after.as_bytes()) {
            _ if opens || closes => ("the braces in this value are read as an object", place),
            (ErrorKind::UnknownAnchor, [b'*', first, ..]) if first.is_ascii_alphanumeric() => {
                return None;
            }
            (ErrorKind::UnknownAnchor | ErrorKind::MissingAnchorOrAliasName, [b'*', ..]) => (
                "a value that begins with `*` is read as an alias",
                place + 1,
            ),
            _ => return None,
        };
        let help = "put the whole value between double quotes";
        Some(Self::not_yaml(what, place, help))
    }

    /// The parser gives up long after a missing bracket or quote, so this marks both places.
    fn unclosed(text: &str, kind: &ErrorKind, place: usize) -> Option<Self> {
        let (start, end) = match kind {
            ErrorKind::UnclosedQuotedScalar | ErrorKind::UnclosedFlowCollection { .. } => {
                (place, Some(text.trim_end().len()))
            }
            ErrorKind::MismatchedFlowCollectionEnd { .. } => (place, None),
            ErrorKind::ExpectedFlowMappingSeparator | ErrorKind::ExpectedFlowSequenceSeparator => {
                (open_bracket(text, place)?, Some(place))
            }
            // The key before the colon was meant to be outside.
            ErrorKind::InvalidColonPlacement => {
                let line = text[..place].rsplit('\n').next()?.trim_start();
                (open_bracket(text, place)?, Some(place - line.len()))
            }
            _ => return None,
        };
        let what = match text.as_bytes().get(start)? {
            b'{' => "did not find expected ',' or '}'",
            b'[' => "did not find expected ',' or ']'",
            _ => "found unexpected end of stream",
        };
        let help = "add the closing bracket or quote, or correct the YAML between the two marks";
        let mut labels = vec![(start, "opened here")];
        labels.extend(end.map(|end| (end, "still open here")));
        Some(Self {
            labels,
            ..Self::not_yaml(what, start, help)
        })
    }

    fn by_kind(text: &str, kind: &ErrorKind, mut place: usize) -> Self {
        let words = kind.to_string();
        // Such as "while parsing a block mapping, did not find expected key".
        let problem = words
            .strip_prefix("while ")
            .and_then(|rest| rest.split_once(", "));
        let problem = problem.map_or(&*words, |(_, problem)| problem);
        let (what, help) = match kind {
            _ if is_about_a_tab(kind) => {
                place = text[..place].trim_end_matches('\t').len();
                (
                    "a line is indented with a tab",
                    "YAML is indented with spaces; replace tabs by spaces",
                )
            }
            ErrorKind::UnexpectedCharacter { character: '`', .. } => (
                "a value begins with a backtick",
                "put the value between quotes; is this file an OpenAPI document?",
            ),
            ErrorKind::UnexpectedCharacter { character, .. } if !character.is_ascii_graphic() => (
                "control characters are not allowed",
                "remove the character, or write it as an escape between double quotes",
            ),
            ErrorKind::UnexpectedCharacter { .. } => (
                "found character that cannot start any token",
                "quote the value: an unquoted value cannot begin with this character",
            ),
            ErrorKind::MissingLowSurrogate
            | ErrorKind::InvalidLowSurrogate
            | ErrorKind::UnpairedLowSurrogate => (
                "this string has the escape of half of a character",
                "write the character itself, or the escapes of both halves",
            ),
            ErrorKind::MappingValueNotAllowed => (
                problem,
                "a key has a value or entries, not both: quote a value that contains `: `, and in a mapping \
                 move a resource's path to `at:` below its name",
            ),
            ErrorKind::ExpectedNodeContent => ("expected a value", CORRECT_YAML),
            ErrorKind::SimpleKeyExpected => ("could not find expected ':'", CORRECT_YAML),
            _ => (problem, CORRECT_YAML),
        };
        Self::not_yaml(what, place, help)
    }

    pub fn into_diagnostic(self, file: usize) -> Diagnostic {
        let error = Diagnostic::error(Code::Syntax, self.message).help(self.help);
        self.labels
            .into_iter()
            .fold(error, |error, (offset, text)| {
                error.at_bytes(file, offset..offset, text)
            })
    }
}

/// Whether the colon at `place` ends a key that is too long to be one.
fn is_long_key(text: &str, place: usize) -> bool {
    if !text[place..].starts_with(':') {
        return false;
    }
    let before = &text[..place];
    let line = before.rsplit('\n').next().unwrap_or(before);
    let starts: &[&str] = match line.contains(['{', '[']) {
        true => &["{", "[", ", ", ": "],
        false => &["- ", "? ", ": "],
    };
    let last = starts
        .iter()
        .filter_map(|start| Some((line.rfind(start)?, *start)))
        .max();
    match last {
        // A value of any length, with a colon in it.
        Some((_, ": ")) => false,
        Some((place, start)) => is_too_long(&line[place + start.len()..]),
        None => is_too_long(line),
    }
}

fn is_too_long(key: &str) -> bool {
    key.trim().chars().nth(LONGEST_KEY).is_some()
}

fn without_place(message: &str) -> &str {
    message.split(" at line ").next().unwrap_or(message)
}

/// The byte offset of a 1-based line and column, at most the end of the text.
fn offset(text: &str, line: usize, column: usize) -> usize {
    let lines = text.split_inclusive('\n').take(line.saturating_sub(1));
    let start: usize = lines.map(str::len).sum();
    let mut end = (start + column.saturating_sub(1)).min(text.trim_end().len());
    while !text.is_char_boundary(end) {
        end -= 1;
    }
    end
}

#[cfg(test)]
mod tests {
    use crate::source::Sources;
    use std::path::Path;

    fn complaint(text: &str) -> (String, String) {
        let error = Sources::default()
            .add(Path::new("a.yaml"), text.to_owned())
            .expect_err("refused");
        (error.message, error.help.unwrap_or_default())
    }

    #[test]
    fn the_cause_is_told_not_the_parsers_state() {
        let key = "k".repeat(1_100);
        for (text, message, help) in [
            (
                format!("a:\n  {key}: 1\n"),
                "more than 1,024",
                "shorten the key",
            ),
            (format!("a:\n  \"{key}\": 1\n"), "more than 1,024", "JSON"),
            (format!("a: {{{key}: 1}}\n"), "more than 1,024", "`? `"),
            ("`gen` does\n".to_owned(), "a backtick", "quotes"),
            ("a: @b\n".to_owned(), "cannot start", "quote the value"),
            ("a:\n\tb: 1\n".to_owned(), "with a tab", "tabs"),
            (
                "a: \"\\ud83c\"\n".to_owned(),
                "half of a character",
                "both halves",
            ),
            (format!("a: {key}: 1\n"), "mapping values", "`at:`"),
        ] {
            let (told, helped) = complaint(&text);
            assert!(told.contains(message), "{message}: {told}");
            assert!(helped.contains(help), "{help}: {helped}");
        }
    }
}
