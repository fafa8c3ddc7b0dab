//! Turns the names of a server's objects into unique Terraform identifiers for `gen import`.

use std::collections::BTreeMap;
use tfsdk_conventions::collections::IntoMap;
use unicode_normalization::{UnicodeNormalization as _, char::is_combining_mark};

const LONGEST: usize = 80;

/// The names that are taken, each with the last number that was appended to it.
#[derive(Debug, Default)]
pub struct Names(BTreeMap<String, usize>);

impl Names {
    /// Names that differ from those that are `taken`.
    pub fn besides<'a>(taken: impl Iterator<Item = &'a str>) -> Self {
        Self(taken.map(|name| (name.to_owned(), 1)).into_map())
    }

    /// An identifier in snake case that resembles `label` and was not returned before.
    pub fn unique(&mut self, label: &str) -> String {
        let folded = label
            .nfkd()
            .filter(|one| !is_combining_mark(*one))
            .collect::<String>()
            .to_ascii_lowercase();
        let words = folded
            .split(|one: char| !one.is_ascii_alphanumeric())
            .filter(|word| !word.is_empty());
        let mut stem = words.collect::<Vec<_>>().join("_");
        stem.truncate(LONGEST);
        match stem.chars().next() {
            None => stem.push_str("this"),
            Some('0'..='9') => stem.insert(0, 'n'),
            Some(_) => {}
        }
        let mut name = stem.clone();
        while self.0.contains_key(&name) {
            let number = self.0.entry(stem.clone()).or_default();
            *number += 1;
            name = format!("{stem}_{number}");
        }
        self.0.insert(name.clone(), 1);
        name
    }
}
