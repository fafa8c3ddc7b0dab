//! Removes a member or an element from the text of a YAML file, with the comments that belong to it.

use super::anchors;
use super::layout::{self, Entry, Form, Node};
use super::text::replaced;

/// The last key may be the index of an element. The caller checks the result.
pub(super) fn remove(text: &mut String, keys: &[String]) -> Option<()> {
    let (last, outer_keys) = keys.split_last()?;
    loop {
        let root = layout::of(text)?;
        let (mut outer, mut holder) = (&root, None);
        for key in outer_keys {
            holder = outer.member(key);
            outer = &holder?.value;
        }
        let index = outer
            .entries
            .iter()
            .enumerate()
            .position(|(index, entry)| {
                *last == entry.key.clone().unwrap_or_else(|| index.to_string())
            })?;
        match anchors::hand_over_any(text, &root, &outer.entries[index].value) {
            Some(prepared) => *text = prepared,
            None => {
                *text = match outer.form {
                    Form::Flow => without_flow_entry(text, outer, index),
                    _ => without_lines(text, holder, outer, index),
                };
                return Some(());
            }
        }
    }
}

fn without_flow_entry(text: &str, outer: &Node, index: usize) -> String {
    let range = match outer.entries.split_at(index) {
        (_, [own, next, ..]) => own.start..next.start,
        ([.., previous], [own]) => previous.value.end..own.value.end,
        _ => outer.body + 1..outer.end - 1,
    };
    replaced(text, range, "")
}

/// A block that loses its only entry becomes empty brackets.
fn without_lines(text: &str, holder: Option<&Entry>, outer: &Node, index: usize) -> String {
    let entry = &outer.entries[index];
    let lines = layout::line_start(text, entry.start)..layout::after_entry(text, entry);
    let text = replaced(text, lines, "");
    let Some(holder) = holder.filter(|_| outer.entries.len() == 1) else {
        return text;
    };
    let end = outer.anchor.as_ref().map_or(holder.head_end, |one| one.end);
    replaced(
        &text,
        end..end,
        if entry.key.is_some() { " {}" } else { " []" },
    )
}
