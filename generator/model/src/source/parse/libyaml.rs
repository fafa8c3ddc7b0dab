//! Respells the little that libyaml and PyYAML read, and YAML 1.2 does not. Documents that pass their authors' tools have it.
//!
//! | Written | Read as |
//! | --- | --- |
//! | `a: "b"# c` | `a: "b" # c` |
//! | `*a: b` | `*a : b` |
//! | `[+, -]` | `[+, '-']` |
//! | `\|` or `>` below its key, and not indented | The same, indented |
//! | Tabs that indent a line inside brackets | A space |
//! | A line break of YAML 1.1: U+0085, and U+2028 or U+2029 before whitespace | A line feed |

use super::yaml::open_bracket;
use granit_parser::ErrorKind;
use std::ops::Range;

/// A change of the text.
pub(super) struct Respelling {
    bytes: Range<usize>,
    replacement: &'static str,
}

impl Respelling {
    /// The change that mends the parser's error at `offset`.
    pub fn of(text: &str, error: &ErrorKind, offset: usize) -> Option<Self> {
        let replacement = match (error, text.as_bytes().get(offset)?) {
            (ErrorKind::CommentNotSeparated, b'#') => " #",
            (ErrorKind::PlainScalarStartsWithDashFlowIndicator, b'-') => "'-'",
            (ErrorKind::SimpleKeyExpected, b'|') => " |",
            (ErrorKind::SimpleKeyExpected, b'>') => " >",
            (ErrorKind::UnknownAnchor | ErrorKind::SimpleKeyExpected, b'*') => {
                return Self::of_alias_as_key(text, offset + 1);
            }
            _ if is_about_a_tab(error) => return Self::of_tabs(text, offset),
            _ => return None,
        };
        Some(Self {
            bytes: offset..offset + 1,
            replacement,
        })
    }

    /// In YAML 1.2, the colon would belong to the name that begins at `start`.
    fn of_alias_as_key(text: &str, start: usize) -> Option<Self> {
        let is_in_name = |c: char| c.is_ascii_alphanumeric() || matches!(c, '-' | '_');
        let end = text.len() - text[start..].trim_start_matches(is_in_name).len();
        (end > start && text[end..].starts_with(':')).then_some(Self {
            bytes: end..end,
            replacement: " ",
        })
    }

    fn of_tabs(text: &str, offset: usize) -> Option<Self> {
        let start = text[..offset].trim_end_matches([' ', '\t']).len();
        let end = text.len() - text[offset..].trim_start_matches([' ', '\t']).len();
        let is_allowed = text[start..end].contains('\t') && open_bracket(text, start).is_some();
        is_allowed.then_some(Self {
            bytes: start..end,
            replacement: " ",
        })
    }

    pub fn apply(self, text: &mut String) {
        text.replace_range(self.bytes, self.replacement);
    }
}

pub(super) fn is_about_a_tab(error: &ErrorKind) -> bool {
    matches!(
        error,
        ErrorKind::TabNotAllowed
            | ErrorKind::TabInBlockIndentation
            | ErrorKind::TabInIndentation
            | ErrorKind::TabInPlainScalar
            | ErrorKind::TabAtBlockScalarStart
    )
}

/// Without this, the entry after such a line break would silently become part of the string before it.
pub(super) fn replace_line_breaks(text: &mut String) {
    const BREAKS: [char; 3] = ['\u{85}', '\u{2028}', '\u{2029}'];
    if !BREAKS.iter().any(|character| text.contains(*character)) {
        return;
    }
    let respelled = text.char_indices().map(|(offset, character)| {
        let next = text[offset..].chars().nth(1);
        match character {
            '\u{85}' => '\n',
            '\u{2028}' | '\u{2029}' if next.is_none_or(char::is_whitespace) => '\n',
            other => other,
        }
    });
    *text = respelled.collect();
}
