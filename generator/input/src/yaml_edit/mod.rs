//! Sets values in the text of a mapping, or of another YAML file of the user. Comments and all other values stay.
//!
//! | Question | Modules |
//! | --- | --- |
//! | Which [`Edit`]s does a line such as `resources: {pet: {skip: [update]}}` need, and where does a file have it? | `merge` |
//! | Which does a file need that someone else has changed meanwhile? | `rebase` |
//! | Where is each value in the text? | `layout` |
//! | How is one edit made, in the style that surrounds it? | `text`, `anchors`, `removal` |
//! | Which comment of the live test does an edit outdate? | `evidence` |
//! | How is a value written? | `flow`, `block` |

mod anchors;
mod block;
mod evidence;
mod flow;
mod layout;
mod merge;
mod rebase;
mod removal;
#[cfg(test)]
mod tests;
mod text;

pub use flow::{flow, ordered, suggested};
pub use merge::{edits, parse_line, stated_places};
pub use rebase::rebase;

use crate::mapping::keys::Trait;
use crate::source::{Sources, Tree};
use serde_json::Value as Json;
use std::path::Path;

/// The last key of an edit that appends to a list.
pub const ITEM: &str = "-";

/// One value to set, at its keys from the root of the file.
#[derive(Clone, Debug, PartialEq)]
pub struct Edit {
    pub keys: Vec<String>,
    pub value: Tree,
    pub comment: Option<Comment>,
}

/// Its text is on one line, without `#`.
#[derive(Clone, Debug, PartialEq)]
pub enum Comment {
    /// Stays on the value's line however long it is, so that it is deleted with the value.
    Evidence(String),
    /// Is wrapped above the value if it does not fit beside it.
    Reason(String),
}

impl Edit {
    /// Sets the value in the parsed file, and returns the one that was there: null if there was none.
    pub fn set_in(&self, mut file: &mut Tree) -> Option<Tree> {
        for (depth, key) in self.keys.iter().enumerate() {
            match &*file {
                Tree::Null if key == ITEM => *file = Tree::Array(Vec::new()),
                Tree::Null => *file = Tree::Object(Vec::new()),
                Tree::String(_) => *file = object(shorthand(&self.keys[..depth])?, file.clone()),
                _ => {}
            }
            file = child_mut(file, key)?;
        }
        Some(std::mem::replace(file, self.value.clone()))
    }
}

/// The member `key`, which is null if it is new, or a new last element.
fn child_mut<'a>(outer: &'a mut Tree, key: &str) -> Option<&'a mut Tree> {
    match outer {
        Tree::Array(elements) if key == ITEM => {
            elements.push(Tree::Null);
            elements.last_mut()
        }
        Tree::Object(members) if key != ITEM => {
            if members.iter().all(|(name, _)| &**name != key) {
                members.push((key.into(), Tree::Null));
            }
            let member = members.iter_mut().find(|(name, _)| &**name == key);
            member.map(|(_, value)| value)
        }
        _ => None,
    }
}

fn object(key: &str, value: Tree) -> Tree {
    Tree::Object(vec![(key.into(), value)])
}

/// `value` below `keys`.
pub fn nested(keys: &[String], value: &Tree) -> Tree {
    let wrap = |value, key: &String| match key == ITEM {
        true => Tree::Array(vec![value]),
        false => object(key, value),
    };
    keys.iter().rev().fold(value.clone(), wrap)
}

/// The value at `keys`, where [`ITEM`] is the last element.
fn value_at<'a>(file: &'a Tree, keys: &[String]) -> Option<&'a Tree> {
    keys.iter().try_fold(file, |outer, key| match key == ITEM {
        true => outer.elements().last(),
        false => outer.get(key),
    })
}

/// The key that a plain string at `keys` abbreviates: `read: GET /x` means `read: {call: GET /x}`.
fn shorthand(keys: &[String]) -> Option<&'static str> {
    let (_, value) = crate::mapping::keys::at(keys)?;
    let short = value.block()?.keys().find(|key| key.is(Trait::Short))?;
    Some(short.name)
}

/// Reads the text as every input is read: within the limits, and with its aliases and merge keys resolved. Null for a
/// file that has only comments.
///
/// # Errors
/// Why the text cannot be read, or which key it has twice.
pub fn read(file: &str) -> Result<Tree, String> {
    if !file.split(['\n', '\r']).any(is_content) {
        return Ok(Tree::Null);
    }
    let sources = Sources::default();
    let added = sources.add(Path::new("the text"), file.to_owned());
    let file = sources.file(added.map_err(|fault| fault.message)?);
    match file.repeated.first() {
        Some(key) => Err(format!("the key `{key}` is duplicated")),
        None => Ok(file.tree.clone()),
    }
}

fn is_content(line: &str) -> bool {
    let line = line.trim();
    !line.is_empty() && !line.starts_with('#') && line != "---"
}

/// Like [`read`], as JSON.
pub fn parse(file: &str) -> Option<Json> {
    read(file).ok().map(|tree| tree.to_value())
}

/// Returns the file with the edits. `None` if that would change anything else.
pub fn apply(file: &str, edits: &[Edit]) -> Option<String> {
    checked(file, |text, expected| {
        edits.iter().try_for_each(|edit| {
            let before = expected.clone();
            let old = edit.set_in(expected)?;
            if old != Tree::Null && old != edit.value {
                evidence::delete(text, &edit.keys, &old, &before);
            }
            text::set(text, edit, expected)
        })
    })
}

/// Returns the file without the member at `keys`, of which the last may be the index of an element. `None` as for
/// [`apply`].
pub fn remove(file: &str, keys: &[String]) -> Option<String> {
    checked(file, |text, expected| {
        let root = crate::source::Pointer::root();
        let pointer = keys.iter().fold(root, |outer, key| outer.child(key));
        evidence::delete(text, keys, expected.at(&pointer)?, expected);
        expected.remove(&pointer).then_some(())?;
        removal::remove(text, keys)
    })
}

/// Lets `change` edit the text and the parsed file alike, and checks that the two still agree.
fn checked(
    file: &str,
    change: impl FnOnce(&mut String, &mut Tree) -> Option<()>,
) -> Option<String> {
    let mut text = file.replace("\r\n", "\n").replace('\r', "\n");
    if !text.is_empty() && !text.ends_with('\n') {
        text.push('\n');
    }
    let mut expected = read(&text).ok()?;
    change(&mut text, &mut expected)?;
    let is_as_expected = read(&text).ok()?.says_the_same(&expected);
    is_as_expected.then(|| match file.contains("\r\n") {
        true => text.replace('\n', "\r\n"),
        false => text,
    })
}
