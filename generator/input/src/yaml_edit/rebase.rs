//! Repeats a change of a file on the text that someone else has written meanwhile.
//!
//! | `base` | `ours` | `theirs` | Result |
//! | --- | --- | --- | --- |
//! | `{}` | `{a: 1}` | `{b: 2}` | `{b: 2, a: 1}` |
//! | `{a: 1}` | `{}` | `{a: 1, b: 2}` | `{b: 2}` |
//! | `{}` | `{a: 1}` | `{a: 2}` | `{a: 2}` |

use super::layout::{self, Node};
use super::merge::{below, expanded, is_collection, is_merged};
use super::{Comment, Edit, ITEM, apply, read, remove};
use crate::source::Tree;
use std::collections::BTreeSet;

/// Returns `theirs` with what `ours` has changed in `base`. A value that both have changed stays theirs. `None` if a
/// text cannot be read or edited.
pub fn rebase(base: &str, ours: &str, theirs: &str) -> Option<String> {
    if theirs == base {
        return Some(ours.to_owned());
    }
    let ours = ours.replace("\r\n", "\n");
    let trees = [read(base).ok()?, read(&ours).ok()?, read(theirs).ok()?];
    let mut changes = Changes {
        ours: &ours,
        removals: Vec::new(),
        edits: Vec::new(),
    };
    changes.find(&[], trees.each_ref(), Some(&layout::of(&ours)?), None);
    // From the end, so that the indices of a list stay valid.
    let mut removals = changes.removals.iter().rev();
    let text = removals.try_fold(theirs.to_owned(), |text, keys| remove(&text, keys))?;
    apply(&text, &changes.edits)
}

struct Changes<'a> {
    ours: &'a str,
    removals: Vec<Vec<String>>,
    edits: Vec<Edit>,
}

impl Changes<'_> {
    /// `values` are those of the three texts, and null where absent. `node` and `comment` are ours.
    fn find(
        &mut self,
        keys: &[String],
        values: [&Tree; 3],
        node: Option<&Node>,
        comment: Option<Comment>,
    ) {
        let [base, ours, theirs] = values;
        if ours.says_the_same(base) {
            return;
        }
        let is_untouched = theirs.says_the_same(base) && !keys.is_empty();
        let [base, ours, theirs] = values.map(|value| expanded(keys, value));
        let is_object = |value: &Tree| matches!(value, Tree::Object(_) | Tree::Null);
        let is_list = |value: &Tree| matches!(value, Tree::Array(_) | Tree::Null);
        let all = [&base, &ours, &theirs];
        if is_untouched && ours == Tree::Null {
            self.removals.push(keys.to_vec());
        } else if is_untouched && base == Tree::Null && comment.is_some() {
            self.set(keys, values[1], comment);
        } else if all.into_iter().all(is_object) && is_merged(keys, &theirs, &ours) {
            self.find_in_members(keys, all, node);
        } else if all.into_iter().all(is_list) && (keys.len() == 1 || is_collection(keys)) {
            self.find_in_elements(keys, all, node);
        } else if is_untouched {
            self.set(keys, values[1], comment);
        }
    }

    fn find_in_members(&mut self, keys: &[String], values: [&Tree; 3], node: Option<&Node>) {
        let mut seen = BTreeSet::new();
        let members = values[1].members().iter().chain(values[0].members());
        for (key, _) in members.filter(|(key, _)| seen.insert(key.clone())) {
            let entry = node.and_then(|node| node.member(key));
            let inner = values.map(|value| value.get(key).unwrap_or(&Tree::Null));
            let comment = self.comment(entry);
            self.find(
                &below(keys, key),
                inner,
                entry.map(|one| &one.value),
                comment,
            );
        }
    }

    fn find_in_elements(&mut self, keys: &[String], values: [&Tree; 3], node: Option<&Node>) {
        let [base, ours, theirs] = values.map(Tree::elements);
        let has = |all: &[Tree], one: &Tree| all.iter().any(|own| own.says_the_same(one));
        for (index, element) in theirs.iter().enumerate() {
            if has(base, element) && !has(ours, element) {
                self.removals.push(below(keys, &index.to_string()));
            }
        }
        for (index, element) in ours.iter().enumerate() {
            if !has(base, element) && !has(theirs, element) {
                let comment = self.comment(node.and_then(|node| node.entries.get(index)));
                self.set(&below(keys, ITEM), element, comment);
            }
        }
    }

    fn set(&mut self, keys: &[String], value: &Tree, comment: Option<Comment>) {
        let (keys, value) = (keys.to_vec(), value.clone());
        self.edits.push(Edit {
            keys,
            value,
            comment,
        });
    }

    fn comment(&self, entry: Option<&layout::Entry>) -> Option<Comment> {
        let text = layout::comment_of(self.ours, entry?)
            .trim()
            .strip_prefix('#')?;
        Some(Comment::Evidence(text.trim().to_owned()))
    }
}
