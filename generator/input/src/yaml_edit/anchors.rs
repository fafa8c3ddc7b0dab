//! Keeps the aliases of a value as they are when that value is changed or removed: its first alias takes over the anchor.
//!
//! Before `pet.skip` changes, `{pet: {skip: &s [update]}, cat: {skip: *s}}` becomes
//! `{pet: {skip: [update]}, cat: {skip: &s [update]}}`.

use super::flow;
use super::layout::{Form, Node};
use super::text::replaced;
use crate::source::Tree;

/// The anchored node that an alias repeats.
pub(super) fn target<'a>(text: &str, root: &'a Node, alias: &Node) -> Option<&'a Node> {
    let name = &text[alias.body + 1..alias.end];
    root.descendants().into_iter().rfind(|node| {
        let anchor = node.anchor.clone().filter(|_| node.start < alias.start);
        anchor.is_some_and(|anchor| text[anchor][1..] == *name)
    })
}

/// The first alias of the node that begins after the offset.
fn first_alias<'a>(text: &str, root: &'a Node, node: &Node, after: usize) -> Option<&'a Node> {
    let name = &text[node.anchor.clone()?][1..];
    root.descendants().into_iter().find(|alias| {
        alias.form == Form::Alias
            && alias.start >= after
            && text[alias.body + 1..alias.end] == *name
            && target(text, root, alias).is_some_and(|own| std::ptr::eq(own, node))
    })
}

pub(super) fn is_shared(text: &str, root: &Node, node: &Node) -> bool {
    first_alias(text, root, node, node.end).is_some()
}

/// The text in which nothing shares the node. `None` if nothing does.
pub(super) fn hand_over_own(text: &str, root: &Node, node: &Node) -> Option<String> {
    hand_over(text, root, node, node.end)
}

/// The text in which one shared value fewer is within `outer`. `None` if there is none.
pub(super) fn hand_over_any(text: &str, root: &Node, outer: &Node) -> Option<String> {
    let mut nodes = outer.descendants().into_iter();
    nodes.find_map(|node| hand_over(text, root, node, outer.end))
}

fn hand_over(text: &str, root: &Node, node: &Node, after: usize) -> Option<String> {
    let (alias, anchor) = (first_alias(text, root, node, after)?, node.anchor.clone()?);
    let copy = format!("{} {}", &text[anchor.clone()], on_one_line(text, node)?);
    let text = replaced(text, alias.start..alias.end, &copy);
    let removed = match text[anchor.end..].starts_with(' ') {
        true => anchor.start..anchor.end + 1,
        false => text[..anchor.start].trim_end_matches(' ').len()..anchor.end,
    };
    Some(replaced(&text, removed, ""))
}

/// In flow style, with its aliases and without its anchors.
fn on_one_line(text: &str, node: &Node) -> Option<String> {
    let is_object = match node.form {
        Form::Alias => return Some(text[node.body..node.end].to_owned()),
        Form::Empty | Form::Scalar => return Some(flow::flow(&scalar(text, node)?)),
        Form::Block => node.entries.first()?.key.is_some(),
        Form::Flow => text[node.body..].starts_with('{'),
    };
    let entries = node.entries.iter().map(|entry| {
        let head = match entry.key.as_deref() {
            Some("<<") => "<<: ".to_owned(),
            key => flow::head(key),
        };
        Some(head + &on_one_line(text, &entry.value)?)
    });
    let inside = entries.collect::<Option<Vec<_>>>()?.join(", ");
    Some(match is_object {
        true => format!("{{{inside}}}"),
        false => format!("[{inside}]"),
    })
}

pub(super) fn scalar(text: &str, node: &Node) -> Option<Tree> {
    let member = format!("value: {}\n", &text[node.body..node.end]);
    super::read(&member).ok()?.get("value").cloned()
}
