//! Prints the results and messages of all commands, as text or JSON. A closed pipe is no error.

use super::WRONG;
use super::arguments::{Format, InputArguments};
use super::overview::{self, Unused};
use crate::diagnostic::{Code, Diagnostic};
use crate::diagnostic::{Severity, Sink, Style, digest, harmless, locate_all, to_json};
use crate::files::Problem;
use crate::model::Provider;
use crate::source::{Sources, visible_json};
use crate::view::plain;
use std::io::{IsTerminal as _, Write as _};

/// How many skipped operations and properties are listed without `--verbose`.
const SHOWN: usize = 5;

/// How many lines of diagnostics are printed without `--verbose`: a screenful.
const LINES: usize = 48;

/// Prints to standard output.
pub fn out(text: &str) {
    let _ = std::io::stdout().lock().write_all(text.as_bytes());
}

/// Prints to standard error.
pub fn err(text: &str) {
    let _ = std::io::stderr().lock().write_all(text.as_bytes());
}

/// Prints diagnostics: all of them as JSON or when asked to, else at most a screenful.
pub fn diagnostics(sink: &Sink, sources: &Sources, input: &InputArguments) {
    let all = sink.diagnostics();
    if input.format == Format::Json {
        locate_all(all, sources);
        for diagnostic in all {
            let text = visible_json(&to_json(diagnostic, sources).to_string());
            err(&format!("{text}\n"));
        }
        return;
    }
    err(&screenful(all, sources, input));
}

/// The diagnostics as text: all of them when asked to, else at most a screenful.
pub fn screenful(all: &[Diagnostic], sources: &Sources, input: &InputArguments) -> String {
    let coloured = std::io::stderr().is_terminal() && std::env::var_os("NO_COLOR").is_none();
    let style = if coloured {
        Style::Coloured
    } else {
        Style::Plain
    };
    let most = if input.verbose { usize::MAX } else { LINES };
    let (mut text, rest) = digest(all, sources, style, most);
    if !rest.is_empty() {
        text += &format!("{rest}; `--verbose` prints them\n");
    }
    text
}

/// Prints the warnings about lines of the mapping, unless all diagnostics have been printed.
pub fn mapping_warnings(sink: &Sink, sources: &Sources, input: &InputArguments) {
    let mut warnings = Sink::default();
    for one in sink
        .diagnostics()
        .iter()
        .filter(|_| !input.verbose && !input.strict)
    {
        let is_about_line = matches!(
            one.code,
            Code::MappingKey
                | Code::MappingValue
                | Code::MappingUnmatched
                | Code::RuleUnmatched
                | Code::OverlayUnmatched
        );
        let is_warning_about_line = is_about_line && one.severity == Severity::Warning;
        if is_warning_about_line || one.code == Code::ResourceIncomplete {
            warnings.push(one.clone());
        }
    }
    diagnostics(&warnings, sources, input);
}

/// Prints the hosts from which documents were fetched.
pub fn hosts(sources: &Sources, input: &InputArguments) {
    for (host, documents) in sources.hosts() {
        let host = harmless(&host);
        let documents = count(documents, "document");
        note(&format!("{documents} fetched from {host}"), input.format);
    }
}

/// Prints one line to standard error, as JSON under `--format json`.
pub fn note(message: &str, format: Format) {
    err(&match format {
        Format::Text | Format::Markdown | Format::Html => format!("{message}\n"),
        Format::Json => {
            let line = serde_json::json!({ "severity": "note", "message": message });
            visible_json(&line.to_string()) + "\n"
        }
    });
}

/// The path as an argument of a printed command.
pub fn shell_word(path: &std::path::Path) -> String {
    let text = path.display().to_string();
    if text.is_empty() {
        ".".to_owned()
    } else {
        shell_quoted(&text)
    }
}

pub fn shell_quoted(word: &str) -> String {
    let is_plain = |letter: char| letter.is_alphanumeric() || "/._-:=".contains(letter);
    if word.chars().all(is_plain) {
        word.to_owned()
    } else {
        format!("'{}'", word.replace('\'', r"'\''"))
    }
}

/// Whether `--strict` would pass: there is no warning, and nothing is skipped unintentionally.
pub fn is_complete(sink: &Sink, model: &Provider) -> bool {
    model.losses().is_empty()
        && sink
            .diagnostics()
            .iter()
            .all(|diagnostic| diagnostic.severity == Severity::Note)
}

/// `1 file`, `2 files`.
pub fn count(number: usize, one: &str) -> String {
    match number {
        1 => format!("1 {one}"),
        number => format!("{number} {one}s"),
    }
}

/// Counts the provider's types, and lists up to `how_many` unused operations and properties.
pub fn summary(model: &Provider, how_many: usize) -> String {
    let custom = &model.custom;
    let by_hand = custom.resources.len() + custom.data_sources.len() + custom.functions.len();
    let mut text = format!(
        "{}: {}, {}",
        model.name,
        count(model.resources.len(), "resource"),
        count(model.data_sources.len(), "data source")
    );
    for (number, one) in [
        (model.actions.len(), "action"),
        (model.ephemeral.len(), "ephemeral resource"),
    ] {
        if number > 0 {
            text += &format!(", {}", count(number, one));
        }
    }
    if by_hand > 0 {
        text += &format!(", {by_hand} written by hand");
    }
    let unused = Unused::of(model);
    if let Some(counts) = unused.counts() {
        text += &format!("; {counts}");
    }
    text += "\n";
    if let Some(old) = &model.extensions.beside {
        text += &format!(
            "  all other types are those of {}; `gen diff` lists them\n",
            plain(&old.executable)
        );
    }
    text + &unused.list(how_many)
}

/// Like [`summary`], for a command whose result is not about them: only `--verbose` lists the unused operations.
pub fn short_summary(model: &Provider, input: &InputArguments) -> String {
    if input.verbose {
        return summary(model, usize::MAX);
    }
    let mut text = summary(model, 0);
    if Unused::of(model).counts().is_some() {
        text += &format!(
            "  to see why, run `gen coverage{}`\n",
            harmless(&overview::options(input))
        );
    }
    text
}

/// How many skipped items [`summary`] should list.
pub fn skipped_limit(verbose: bool) -> usize {
    if verbose { usize::MAX } else { SHOWN }
}

/// Returns the exit code `code`, or prints an error if `--strict` is set and the run is not `complete`.
pub fn enforce_strict(input: &InputArguments, complete: bool, code: u8) -> u8 {
    if input.strict && !complete {
        let refusal = Problem {
            sentence: "with `--strict`, warnings and anything left out are errors".to_owned(),
            help: "resolve each item that this run or `gen coverage` reports (list unwanted operations under `ignore` in the \
                mapping), or run without `--strict`"
                .to_owned(),
        };
        return problem(&refusal, input.format);
    }
    code
}

/// Prints a result as one line of JSON.
pub fn json(result: &impl serde::Serialize) {
    match serde_json::to_string(result) {
        Ok(text) => out(&(visible_json(&text) + "\n")),
        Err(error) => err(&format!("error: {}\n", Problem::bug(&error.to_string()))),
    }
}

/// Prints an error that has no place in a file, and returns the exit code.
pub fn problem(problem: &Problem, format: Format) -> u8 {
    message("error", problem, format);
    WRONG
}

/// Prints an error or warning that has no place in a document.
pub fn message(severity: &str, problem: &Problem, format: Format) {
    err(&if format == Format::Json {
        let line = serde_json::json!({"severity": severity, "message": problem.sentence, "help": problem.help});
        visible_json(&line.to_string()) + "\n"
    } else {
        format!("{severity}: {}\n", harmless(&problem.to_string()))
    });
}
