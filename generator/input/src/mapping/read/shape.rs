//! Helpers that parse a mapping value of an expected shape: an object, a list or a keyword. Anything else is an error,
//! even where it would have no effect.

use super::Reader;
use crate::mapping::Placed;
use crate::model::Literal;
use crate::source::{Position, Text, Tree};

/// The members of an object that belong to `block`.
pub(crate) fn part(tree: &Tree, block: &crate::mapping::keys::Block) -> Tree {
    let members = tree.members().iter();
    Tree::Object(
        members
            .filter(|(key, _)| block.owns(key))
            .cloned()
            .collect(),
    )
}

impl Reader<'_> {
    /// The entries of an object. A block that is left empty has none.
    pub(crate) fn entries_of<'t>(
        &mut self,
        tree: &'t Tree,
        at: &Position,
        wanted: &str,
    ) -> &'t [(Text, Tree)] {
        if !matches!(tree, Tree::Object(_) | Tree::Null) {
            self.reject(at, tree, wanted);
        }
        tree.members()
    }

    /// The elements of a list, with their positions. One that is left empty has none.
    pub(crate) fn elements_of<'t>(
        &mut self,
        tree: &'t Tree,
        at: &Position,
        wanted: &str,
    ) -> Vec<(&'t Tree, Position)> {
        if !matches!(tree, Tree::Array(_) | Tree::Null) {
            self.reject(at, tree, wanted);
        }
        tree.elements_at(at).collect()
    }

    /// The meaning of one of several keywords.
    pub(crate) fn keyword<T, const N: usize>(
        &mut self,
        tree: &Tree,
        at: &Position,
        words: [&str; N],
        meanings: [T; N],
    ) -> Option<T> {
        let index = words.iter().position(|word| tree.as_str() == Some(word));
        if index.is_none() {
            let (others, last) = (words[..N - 1].join("`, `"), words[N - 1]);
            self.reject(at, tree, &format!("`{others}` or `{last}`"));
        }
        meanings.into_iter().nth(index?)
    }

    /// The strings of a list, each with its position.
    pub(crate) fn strings(
        &mut self,
        tree: &Tree,
        at: &Position,
        wanted: &str,
    ) -> Vec<Placed<String>> {
        let mut places = Vec::new();
        let list = format!("a list in which each element is {wanted}");
        for (element, position) in self.elements_of(tree, at, &list) {
            match element.as_str() {
                Some(text) => places.push(Placed {
                    value: text.to_owned(),
                    position,
                }),
                None => self.reject(&position, element, wanted),
            }
        }
        places
    }
}

/// Converts a mapping value. Null, lists and objects become JSON.
pub(crate) fn literal(tree: &Tree) -> Literal {
    match tree {
        Tree::String(text) => Literal::String(text.to_string()),
        Tree::Number(digits) => Literal::Number(digits.to_string()),
        Tree::Boolean(value) => Literal::Boolean(*value),
        Tree::Array(_) | Tree::Object(_) | Tree::Null => Literal::Json(tree.to_json()),
    }
}
