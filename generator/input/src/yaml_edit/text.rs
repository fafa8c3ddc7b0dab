//! Makes one edit in the text of a YAML file: in block style within a block, and in flow style within brackets.
//!
//! A value on the way to the edited one may first have to be rewritten, so that it has keys of its own:
//!
//! | The file has | It becomes |
//! | --- | --- |
//! | `pet: /pets` | `pet: {at: /pets}` |
//! | `cat: *usual` | `cat: {<<: *usual}` |
//! | `pet: &usual {id: name}`, which an alias shares | `pet: {<<: &usual {id: name}}` |
//! | Brackets whose line would get too long | A block |
//!
//! A merge key is shallow, so a key that was inherited is written with all of its inherited value.

use super::block::{self, WIDTH};
use super::layout::{self, Entry, Form, Node, column, line_end, line_start, next_line};
use super::{Edit, ITEM, anchors, flow, shorthand, value_at};
use crate::source::Tree;

const MERGE_KEY: &str = "<<";

/// `expected` is the parsed file with the edit. `text` ends with a line break, or is empty. The caller checks the result.
pub(super) fn set(text: &mut String, edit: &Edit, expected: &Tree) -> Option<()> {
    loop {
        let root = layout::of(text)?;
        let editor = Editor {
            text,
            root: &root,
            edit,
            expected,
        };
        match editor.step()? {
            Step::Prepared(prepared) if prepared == *text => return None,
            Step::Prepared(prepared) => *text = prepared,
            Step::Done(edited) => {
                *text = edited;
                return Some(());
            }
        }
    }
}

/// The next text.
enum Step {
    /// It says the same as before.
    Prepared(String),
    Done(String),
}

/// A node on the way to the edited value.
#[derive(Clone, Copy)]
struct Place<'a> {
    node: &'a Node,
    /// How many keys lead to it.
    depth: usize,
    /// The innermost entry of a block that contains it.
    line: Option<&'a Entry>,
    is_in_flow: bool,
}

struct Editor<'a> {
    text: &'a str,
    root: &'a Node,
    edit: &'a Edit,
    expected: &'a Tree,
}

pub(super) fn replaced(text: &str, range: std::ops::Range<usize>, new: &str) -> String {
    [&text[..range.start], new, &text[range.end..]].concat()
}

impl Editor<'_> {
    fn step(&self) -> Option<Step> {
        let mut place = Place {
            node: self.root,
            depth: 0,
            line: None,
            is_in_flow: false,
        };
        for key in &self.edit.keys {
            if key != ITEM && self.is_shared_object(place.node) {
                return self.nest(place, MERGE_KEY);
            }
            if let Some(text) = anchors::hand_over_own(self.text, self.root, place.node) {
                return Some(Step::Prepared(text));
            }
            let Some(entry) = place.node.member(key) else {
                return self.add(place);
            };
            let is_in_flow = place.node.form == Form::Flow;
            place = Place {
                node: &entry.value,
                depth: place.depth + 1,
                line: if is_in_flow { place.line } else { Some(entry) },
                is_in_flow,
            };
        }
        self.replace(place)
    }

    fn is_shared_object(&self, node: &Node) -> bool {
        node.entries.iter().any(|entry| entry.key.is_some())
            && anchors::is_shared(self.text, self.root, node)
    }

    /// Adds the next key to a node that does not have it in its text.
    fn add(&self, place: Place<'_>) -> Option<Step> {
        let keys = &self.edit.keys[..place.depth];
        let is_element = self.edit.keys[place.depth] == ITEM;
        let written = match place.node.form {
            Form::Block => return self.append_to_block(place),
            Form::Flow => return self.append_to_flow(place),
            Form::Empty if place.line.is_none() && !place.is_in_flow => {
                let lines = self.new_lines(place, 0)?;
                return Some(Step::Done(self.text.to_owned() + &lines));
            }
            Form::Empty => return self.replace(place),
            Form::Alias => anchors::target(self.text, self.root, place.node)?,
            Form::Scalar => place.node,
        };
        match written.form {
            Form::Block | Form::Flow if !is_element => self.nest(place, MERGE_KEY),
            Form::Scalar if anchors::scalar(self.text, written)? != Tree::Null => {
                self.nest(place, shorthand(keys)?)
            }
            _ => self.replace(place),
        }
    }

    /// Makes the node the only member of a new object.
    fn nest(&self, place: Place<'_>, key: &str) -> Option<Step> {
        let (text, node) = (self.text, place.node);
        if place.is_in_flow {
            let object = format!("{{{key}: {}}}", &text[node.start..node.end]);
            return Some(Step::Prepared(replaced(
                text,
                node.start..node.end,
                &object,
            )));
        }
        let entry = place.line?;
        let value = &text[entry.head_end..node.end];
        let indent = match node.entries.first().filter(|_| node.form == Form::Block) {
            Some(first) => column(text, first.start),
            None => column(text, entry.start) + 2,
        };
        let head = format!("\n{:indent$}{key}:", "");
        let end = line_end(text, node.end);
        let comment = &text[node.end..end];
        let lines = match value.contains('\n') {
            true => [&head, &shifted(value), comment].concat(),
            false => [comment, &head, value].concat(),
        };
        Some(Step::Prepared(replaced(text, entry.head_end..end, &lines)))
    }

    /// Writes the node's expected value in its place.
    fn replace(&self, place: Place<'_>) -> Option<Step> {
        let (text, node) = (self.text, place.node);
        if let Some(text) = anchors::hand_over_any(text, self.root, node) {
            return Some(Step::Prepared(text));
        }
        let (keys, way) = self.edit.keys.split_at(place.depth);
        let value = value_at(self.expected, keys)?;
        if place.is_in_flow {
            let gap = if node.form == Form::Empty { " " } else { "" };
            let new = format!("{gap}{}", flow::flow(value));
            return self.finish_flow(place, replaced(text, node.start..node.end, &new));
        }
        let entry = place.line?;
        let (member, indent) = ((entry.key.as_deref(), value), column(text, entry.start));
        let comment = self.edit.comment.as_ref().filter(|_| !way.is_empty());
        let lines = block::entry(member, indent, way, comment);
        let lines = lines.replacen('\n', &format!("{}\n", layout::comment_of(text, entry)), 1);
        let range = line_start(text, entry.start)..next_line(text, node.end);
        let edited = replaced(text, range, &lines);
        Some(Step::Done(match way {
            [] => self.with_comment_above(&edited, entry.start),
            _ => edited,
        }))
    }

    fn append_to_block(&self, place: Place<'_>) -> Option<Step> {
        let last = place.node.entries.last()?;
        let lines = self.new_lines(place, column(self.text, last.start))?;
        let end = layout::after_entry(self.text, last);
        Some(Step::Done(replaced(self.text, end..end, &lines)))
    }

    /// The key and the value that the node at `place` lacks.
    fn new_child(&self, place: Place<'_>) -> Option<(Option<&str>, &Tree)> {
        let keys = &self.edit.keys[..=place.depth];
        let key = keys.last().map(String::as_str).filter(|key| *key != ITEM);
        Some((key, value_at(self.expected, keys)?))
    }

    fn new_lines(&self, place: Place<'_>, indent: usize) -> Option<String> {
        let (way, comment) = (
            &self.edit.keys[place.depth + 1..],
            self.edit.comment.as_ref(),
        );
        Some(block::entry(self.new_child(place)?, indent, way, comment))
    }

    fn append_to_flow(&self, place: Place<'_>) -> Option<Step> {
        let (text, node) = (self.text, place.node);
        let (key, value) = self.new_child(place)?;
        let new = flow::head(key) + &flow::flow(value);
        let Some(last) = node.entries.last() else {
            let inside = node.body + 1;
            return self.finish_flow(place, replaced(text, inside..inside, &new));
        };
        let end = last.value.end;
        let is_wrapped = text[node.body..last.start].contains('\n');
        let is_full = column(text, line_end(text, end)) + new.len() + ", ".len() > WIDTH;
        if !is_wrapped || !is_full && !layout::begins_line(text, last.start) {
            return self.finish_flow(place, replaced(text, end..end, &format!(", {new}")));
        }
        let indent = layout::indentation(text, last.start);
        let comment = self.edit.comment.iter();
        let comment = String::from_iter(comment.map(|one| block::comment_lines(one, indent)));
        let line = format!(
            "\n{comment}{:indent$}{}",
            "",
            flow::wrapped(key, value, indent)
        );
        if line_end(text, end) >= node.end {
            return Some(Step::Done(replaced(text, end..end, &format!(",{line}"))));
        }
        // The last entry keeps its comment, and a list with a comma at its end keeps that.
        let rest = &text[end..line_end(text, end)];
        let lines = match rest.trim_start().starts_with(',') {
            true => format!("{rest}{line},"),
            false => format!(",{rest}{line}"),
        };
        Some(Step::Done(replaced(text, end..end + rest.len(), &lines)))
    }

    /// Accepts a change within brackets, unless their line has become too long.
    fn finish_flow(&self, place: Place<'_>, edited: String) -> Option<Step> {
        let Some(line) = place.line else {
            return Some(Step::Done(
                self.with_comment_above(&edited, self.root.start),
            ));
        };
        let outer = &line.value;
        let is_one_line = !self.text[line.start..outer.end].contains('\n');
        let length = (column(self.text, outer.end) + edited.len()).saturating_sub(self.text.len());
        Some(match is_one_line && length > WIDTH {
            true => Step::Prepared(self.unfolded(line)),
            false => Step::Done(self.with_comment_above(&edited, line.start)),
        })
    }

    /// The text in which each entry within the brackets of `line` has a line of its own.
    fn unfolded(&self, line: &Entry) -> String {
        let (text, outer) = (self.text, &line.value);
        let margin = " ".repeat(column(text, line.start) + 2);
        let is_list = text[outer.body..].starts_with('[');
        let entries = outer.entries.iter().map(|entry| {
            let head = &text[entry.start..entry.head_end];
            let value = &text[entry.value.start..entry.value.end];
            let own = format!("{head} {value}");
            format!(
                "\n{margin}{}{}",
                if is_list { "- " } else { "" },
                own.trim()
            )
        });
        let (start, end) = (
            text[..outer.body].trim_end().len(),
            line_end(text, outer.end),
        );
        let lines = text[outer.end..end].to_owned() + &String::from_iter(entries);
        replaced(text, start..end, &lines)
    }

    /// The line at the offset may have a comment of its own.
    fn with_comment_above(&self, text: &str, at: usize) -> String {
        let start = line_start(text, at);
        let comment = self.edit.comment.as_ref();
        let lines = comment.map(|one| block::comment_lines(one, layout::indentation(text, at)));
        let lines = lines.filter(|lines| !text[..start].ends_with(lines));
        replaced(text, start..start, &lines.unwrap_or_default())
    }
}

/// Indents all lines but the first.
fn shifted(text: &str) -> String {
    let lines = text.split('\n').enumerate();
    let lines = lines.map(|(index, line)| match index == 0 || line.is_empty() {
        true => line.to_owned(),
        false => format!("  {line}"),
    });
    Vec::from_iter(lines).join("\n")
}
