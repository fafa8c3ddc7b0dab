//! Turns YAML and JSON parser errors into messages that name the likely cause, rather than the state of the parser.

use super::surrogates;
use crate::diagnostic::{Code, Diagnostic};
use crate::source::limits::Limit;

/// The YAML standard's limit for keys without a `?`.
const LONGEST_KEY: usize = 1_024;

pub(crate) struct SyntaxError {
    pub message: String,
    /// Byte offsets with their annotations, the most useful first.
    pub labels: Vec<(usize, &'static str)>,
    pub help: String,
    /// The text may be valid, but exceeds a limit.
    pub is_limit: bool,
}

const ESCAPE: &str = "invalid Unicode character escape";

impl SyntaxError {
    fn new(message: impl Into<String>, offset: usize, help: &str) -> Self {
        Self {
            message: message.into(),
            labels: vec![(offset, "")],
            help: help.to_owned(),
            is_limit: false,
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
        if let Some(known) = Self::in_any_language("JSON", text, &words, place) {
            return known;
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

    fn in_any_language(language: &str, text: &str, words: &str, place: usize) -> Option<Self> {
        if let Some(limit) = Limit::of_error(words) {
            return Some(Self::limit(language, limit, place));
        }
        let help = "keep one side and remove the markers";
        Some(Self::new(
            "this file has an unresolved merge conflict",
            text.find("<<<<<<< ")?,
            help,
        ))
    }

    pub fn yaml(text: &str, error: &serde_yaml::Error) -> Self {
        let (line, column) = error
            .location()
            .map_or((1, 1), |place| (place.line(), place.column()));
        let words = error.to_string();
        let place = offset(text, line, column);
        if let Some(known) = Self::in_any_language("YAML", text, &words, place) {
            return known;
        }
        if words.contains("more than one document") {
            let separator = text.rfind("\n---").map_or(0, |offset| offset + 1);
            let help = "remove the separator, or save each document as its own file";
            return Self::new("this file has several YAML documents", separator, help);
        }
        if is_long_key(text, place) {
            return Self {
                message: "this is not YAML: a key has more than 1,024 characters".to_owned(),
                labels: vec![(place, "it ends here")],
                is_limit: false,
                help: "shorten the key, or write `? ` before it and the `:` on the next line, or \
                       save the document as JSON"
                    .to_owned(),
            };
        }
        if let Some(what) = unquoted(text, place, &words) {
            return Self::new(
                format!("this is not YAML: {what}"),
                place,
                "put the whole value between double quotes",
            );
        }
        let opened = opened(text, &words);
        let first = text[place..].chars().next().unwrap_or_default();
        let (what, help) = match () {
            () if opened.is_some() => (
                None,
                "add the closing bracket or quote, or correct the YAML between the two marks",
            ),
            () if words.contains("cannot start any token") => match first {
                '\t' => (None, "YAML is indented with spaces; replace tabs by spaces"),
                '`' => (
                    Some("a value begins with a backtick"),
                    "put the value between quotes; is this file an OpenAPI document?",
                ),
                _ => (
                    None,
                    "quote the value: an unquoted value cannot begin with this character",
                ),
            },
            () if words.contains(ESCAPE) && surrogates::is_half(&text[place..]) => (
                Some("this escape is half of a character"),
                "write the character itself, or the escapes of both halves",
            ),
            () if words.contains("mapping values are not allowed") => (
                None,
                "a key has a value or entries, not both: quote a value that contains `: `, and in a mapping \
                 move a resource's path to `at:` below its name",
            ),
            () => (None, "correct the YAML syntax at the marked position"),
        };
        let what = what.unwrap_or_else(|| without_place(&words));
        let what = what.replace("did not find expected node content", "expected a value");
        Self {
            message: format!("this is not YAML: {what}"),
            labels: match opened {
                // The parser gives up long after the mistake.
                Some(start) => vec![(start, "opened here"), (place, "still open here")],
                None => vec![(place, "")],
            },
            help: help.to_owned(),
            is_limit: false,
        }
    }

    pub fn into_diagnostic(self, file: usize) -> Diagnostic {
        let error = Diagnostic::error(Code::Syntax, self.message).help(self.help);
        self.labels
            .into_iter()
            .fold(error, |error, (offset, text)| {
                error.at_bytes(file, offset..offset, text)
            })
    }

    /// Whether the text may be YAML but for escapes that only JSON has.
    pub fn is_of_an_escape(&self) -> bool {
        self.message.contains(ESCAPE) || self.message.contains("half of a character")
    }
}

/// The cause, if the parser stopped at a path template or a pattern without quotes.
fn unquoted(text: &str, place: usize, words: &str) -> Option<&'static str> {
    let (before, after) = text.split_at(place);
    let opens = after.starts_with('{') && before.ends_with(['/', '.', '_', '-']);
    if opens || before.ends_with('}') && after.starts_with('/') {
        return Some("the braces in this value are read as an object");
    }
    words
        .contains("while scanning an alias")
        .then_some("a value that begins with `*` is read as an alias")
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

/// The offset of the bracket or quote that the parser found unclosed.
fn opened(text: &str, words: &str) -> Option<usize> {
    let (_, context) = words.split_once(", while ")?;
    let (what, place) = context.split_once(" at line ")?;
    let (line, column) = place.split_once(" column ")?;
    let closes = ["parsing a flow", "scanning a quoted"];
    closes
        .iter()
        .any(|start| what.starts_with(start))
        .then_some(())?;
    Some(offset(text, line.parse().ok()?, column.parse().ok()?))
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
            ("a:\n\tb: 1\n".to_owned(), "cannot start", "tabs"),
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

    #[test]
    fn characters_in_two_escapes_are_read() {
        let sources = Sources::default();
        let text = "a: \"\\ud83c\\udf55\"\n";
        let file = sources.add(Path::new("a.yaml"), text.to_owned());
        let file = sources.file(file.expect("YAML"));
        let value = file.tree.get("a").and_then(|value| value.as_str());
        assert_eq!(value, Some("\u{1f355}"));
    }
}
