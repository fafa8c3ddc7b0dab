//! Deletes the comment of the live test for a value that an edit changes, since it proves nothing about the new one.
//!
//! ```text
//! default: 900  # live: a new object has 900
//! ```

use super::flow::{children, flow};
use super::layout::{self, Entry, Form, Node, line_start};
use super::text::replaced;
use crate::source::Tree;

const MARK: &str = "# live:";

/// `old` is the value at `keys`, and `file` all that `text` has.
pub(super) fn delete(text: &mut String, keys: &[String], old: &Tree, file: &Tree) {
    let Some(root) = layout::of(text) else {
        return;
    };
    let Some((line, depth)) = line_with(&root, keys) else {
        return;
    };
    let comment = layout::comment_of(text, line).to_owned();
    if comment.trim_start().starts_with(MARK)
        && let Some(offset) = text[line.head_end..].find(&comment)
    {
        let start = line.head_end + offset;
        *text = replaced(text, start..start + comment.len(), "");
    }
    // A comment above a line may be about any value in its brackets.
    let is_whole_line = super::value_at(file, &keys[..depth]).is_some_and(|own| has_only(own, old));
    let old = flow(old);
    let mut end = line_start(text, line.start);
    while end > 0 {
        let start = line_start(text, end - 1);
        let Some(evidence) = text[start..end].trim().strip_prefix(MARK) else {
            return;
        };
        if is_whole_line || mentions(evidence, &old) {
            *text = replaced(text, start..end, "");
        }
        end = start;
    }
}

/// The entry of a block whose line has the value at `keys`, and the number of keys that lead to that entry.
fn line_with<'a>(root: &'a Node, keys: &[String]) -> Option<(&'a Entry, usize)> {
    let (mut node, mut line) = (root, None);
    for (index, key) in keys.iter().enumerate() {
        // A string may abbreviate an object.
        if node.form == Form::Scalar {
            break;
        }
        let entry = node.member(key)?;
        if node.form == Form::Block {
            line = Some((entry, index + 1));
        }
        node = &entry.value;
    }
    line
}

fn has_only(outer: &Tree, value: &Tree) -> bool {
    let mut inner = children(outer);
    match (inner.next(), inner.next()) {
        (Some((_, only)), None) if outer != value => has_only(only, value),
        _ => outer == value,
    }
}

fn mentions(evidence: &str, value: &str) -> bool {
    let mut words = evidence.split_whitespace();
    words.any(|word| word.trim_matches(['`', '"', ',', ';', ':']) == value.trim_matches('"'))
}
