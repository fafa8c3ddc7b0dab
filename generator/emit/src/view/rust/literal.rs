//! Prints any text as a Rust string literal, continued over several lines if it is long.

pub use crate::source::is_invisible;
use std::borrow::Cow;
use unicode_width::UnicodeWidthStr;

/// The widest line of a literal, quotes included. Declarations indent by 24 columns at most, so
/// that no line passes 100.
const WIDTH: usize = 72;

/// The most characters of one raw string, which leaves room for its delimiters.
const RAW_WIDTH: usize = WIDTH - 8;

/// The lines of the literal. All but the last end with `\`; indentation is added when they are
/// laid out, which Rust skips after such a line end.
pub fn lines(text: &str) -> Vec<String> {
    if text.len() + 2 <= WIDTH && text.bytes().all(is_plain) {
        return vec![format!("\"{text}\"")];
    }
    if text.bytes().all(is_plain) && !text.contains("  ") {
        return plain_lines(text);
    }
    escaped_lines(text)
}

/// Literals that together are `text`, with raw strings wherever it has quotes or backslashes. `None` if it has neither, or
/// has a character that must be escaped so that a reader sees it.
pub fn unescaped(text: &str) -> Option<Vec<String>> {
    let is_printable = text.bytes().all(|byte| matches!(byte, b' '..=b'~' | b'\n'));
    if !is_printable || !text.contains(['"', '\\']) {
        return None;
    }
    let mut pieces = Vec::new();
    for line in text.split_inclusive('\n') {
        let mut rest = line.trim_end_matches('\n');
        while !rest.is_empty() {
            let length = match rest.get(..RAW_WIDTH) {
                Some(start) if start != rest => start.rfind(' ').map_or(RAW_WIDTH, |at| at + 1),
                _ => rest.len(),
            };
            pieces.push(raw(&rest[..length]));
            rest = &rest[length..];
        }
        pieces.extend(line.ends_with('\n').then(|| "\"\\n\"".to_owned()));
    }
    Some(pieces)
}

/// A raw string, with more hashes than follow any quote in `text`.
fn raw(text: &str) -> String {
    let after_quotes = text.split('"').skip(1);
    let runs = after_quotes.map(|rest| rest.len() - rest.trim_start_matches('#').len() + 1);
    let hashes = "#".repeat(runs.max().unwrap_or(0));
    format!("r{hashes}\"{text}\"{hashes}")
}

/// A fast path of [`escaped_lines`] for long text without escapes, as most descriptions are.
fn plain_lines(text: &str) -> Vec<String> {
    let (mut lines, mut rest) = (Vec::new(), text);
    loop {
        let quote = if lines.is_empty() { "\"" } else { "" };
        if rest.starts_with(' ') {
            return escaped_lines(text);
        }
        if rest.len() <= WIDTH - 2 {
            lines.push([quote, rest, "\""].concat());
            return lines;
        }
        let length = rest[..WIDTH - 2].rfind(' ').map_or(WIDTH - 2, |at| at + 1);
        lines.push([quote, &rest[..length], "\\"].concat());
        rest = &rest[length..];
    }
}

fn escaped_lines(text: &str) -> Vec<String> {
    let units = escape(text);
    let width: usize = units.iter().map(|unit| unit.width).sum();
    if width + 2 <= WIDTH {
        return vec![finish(&units, true) + "\""];
    }
    let mut lines = Vec::new();
    let mut rest = units.as_slice();
    while let Some(length) = break_after(rest, WIDTH - 2) {
        lines.push(finish(&rest[..length], lines.is_empty()) + "\\");
        rest = &rest[length..];
    }
    lines.push(finish(rest, lines.is_empty()) + "\"");
    lines
}

/// Whether the byte needs no escape and takes one column.
fn is_plain(byte: u8) -> bool {
    matches!(byte, b' '..=b'~') && byte != b'"' && byte != b'\\'
}

/// A character or an escape sequence, which a line break must not split.
struct Unit<'a> {
    text: Cow<'a, str>,
    width: usize,
}

impl Unit<'_> {
    fn is(&self, text: &str) -> bool {
        self.text == text
    }
}

fn finish(units: &[Unit], first: bool) -> String {
    let mut line = String::with_capacity(WIDTH + 2);
    let mut units = units;
    if first {
        line.push('"');
    } else if let [space, rest @ ..] = units
        && space.is(" ")
    {
        // Rust would skip a space at the start of a continued line.
        line.push_str("\\u{20}");
        units = rest;
    }
    for unit in units {
        line.push_str(&unit.text);
    }
    line
}

/// How many units the next line takes; `None` when all of them fit.
fn break_after(units: &[Unit], limit: usize) -> Option<usize> {
    let mut used = 0;
    let mut after_space = None;
    for (index, unit) in units.iter().enumerate() {
        // A leading space may have to be spelled `\u{20}`.
        used += if index == 0 && unit.is(" ") {
            6
        } else {
            unit.width
        };
        if used > limit {
            return Some(after_space.unwrap_or(index));
        }
        let next = units.get(index + 1);
        if unit.is("\\n") && next.is_some_and(|next| !next.is("\\n")) {
            return Some(index + 1);
        }
        if unit.is(" ") && next.is_some_and(|next| !next.is(" ")) {
            after_space = Some(index + 1);
        }
    }
    None
}

/// The literal's content in units.
fn escape(text: &str) -> Vec<Unit<'_>> {
    let mut units = Vec::with_capacity(text.len());
    for (start, character) in text.char_indices() {
        let escaped: String = match character {
            ' '..='~' if character != '"' && character != '\\' => {
                let text = Cow::Borrowed(&text[start..=start]);
                units.push(Unit { text, width: 1 });
                continue;
            }
            _ if character.is_ascii() || is_invisible(character) => escaped(character),
            // The letter before it keeps a combining mark as it is.
            _ => format!("a{character}").escape_debug().skip(1).collect(),
        };
        units.push(Unit {
            width: escaped.width(),
            text: Cow::Owned(escaped),
        });
    }
    units
}

fn escaped(character: char) -> String {
    match character {
        '"' | '\\' | '\n' | '\r' | '\t' | '\0' => character.escape_default().collect(),
        _ => character.escape_unicode().collect(),
    }
}

pub(super) fn columns(text: &str) -> usize {
    let plain = |byte: u8| matches!(byte, b' '..=b'~' | b'\n');
    match text.bytes().fold(true, |all, byte| all & plain(byte)) {
        true => text.len(),
        false => text.width(),
    }
}

#[cfg(test)]
mod tests {
    use super::unescaped;

    proptest::proptest! {
        #[test]
        fn plain_words_are_broken_as_any_text_is(text in "( ?[a-z]{1,9}| ?x{60,80}){0,30} ?") {
            proptest::prop_assert_eq!(super::lines(&text), super::escaped_lines(&text));
        }
    }

    #[test]
    fn source_code_keeps_its_quotes_and_cannot_end_its_literal() {
        assert_eq!(unescaped(".a + 1"), None);
        assert_eq!(unescaped("\"\u{202e}\""), None);
        let pieces = unescaped("test(\"\\\\d\")\n| \"#\" + .a").unwrap();
        assert_eq!(
            pieces,
            [
                r##"r#"test("\\d")"#"##,
                r#""\n""#,
                r###"r##"| "#" + .a"##"###
            ]
        );
    }
}
