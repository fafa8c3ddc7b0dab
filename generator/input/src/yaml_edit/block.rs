//! Writes members and elements in block style. A value is in flow style while it fits its line.
//!
//! ```text
//! pet:
//!   update: {call: PUT /pets, body: full}  # the reason
//! ```

use super::flow::{children, flow};
use super::{Comment, ITEM};
use crate::source::{Tree, quote};

/// The length of a line from which it is wrapped.
pub(super) const WIDTH: usize = 120;

/// The lines of a new member, or of an element if `key` is `None`. Each of the keys on the `way` to the edited value gets
/// a line of its own, and that value gets the comment.
pub(super) fn entry(
    (key, value): (Option<&str>, &Tree),
    indent: usize,
    way: &[String],
    comment: Option<&Comment>,
) -> String {
    let Some((next, rest)) = way.split_first() else {
        return commented(&lines(key, value, indent), indent, comment);
    };
    let last = children(value).count().saturating_sub(1);
    let inner = children(value).enumerate().map(|(index, child)| {
        match child
            .0
            .map_or(next == ITEM && index == last, |key| key == next)
        {
            true => entry(child, indent + 2, rest, comment),
            false => lines(child.0, child.1, indent + 2),
        }
    });
    format!("{}\n{}", head(key, indent), String::from_iter(inner))
}

/// A member or an element, on one line if it fits.
pub(super) fn lines(key: Option<&str>, value: &Tree, indent: usize) -> String {
    let head = head(key, indent);
    let line = format!("{head} {}\n", flow(value));
    if line.len() <= WIDTH || children(value).next().is_none() {
        return line;
    }
    let inner = String::from_iter(children(value).map(|(key, one)| lines(key, one, indent + 2)));
    match key {
        Some(_) => format!("{head}\n{inner}"),
        None => format!("{head} {}", inner.trim_start()),
    }
}

fn head(key: Option<&str>, indent: usize) -> String {
    let start = key.map_or_else(|| ITEM.to_owned(), |key| quote::scalar(key) + ":");
    " ".repeat(indent) + &start
}

fn commented(lines: &str, indent: usize, comment: Option<&Comment>) -> String {
    let length = lines.find('\n').unwrap_or_default();
    match comment {
        None => lines.to_owned(),
        Some(long @ Comment::Reason(text)) if length + "  # ".len() + text.len() > WIDTH => {
            comment_lines(long, indent) + lines
        }
        Some(Comment::Reason(text) | Comment::Evidence(text)) => {
            lines.replacen('\n', &format!("  # {text}\n"), 1)
        }
    }
}

/// The comment on lines of its own.
pub(super) fn comment_lines(comment: &Comment, indent: usize) -> String {
    let start = format!("{:indent$}#", "");
    let text = match comment {
        Comment::Evidence(text) => return format!("{start} {text}\n"),
        Comment::Reason(text) => text,
    };
    let mut lines: Vec<String> = Vec::new();
    for word in text.split_whitespace() {
        match lines
            .last_mut()
            .filter(|line| line.len() + word.len() < WIDTH)
        {
            Some(line) => *line += &format!(" {word}"),
            None => lines.push(format!("{start} {word}")),
        }
    }
    lines.join("\n") + "\n"
}
