//! Decides the attribute names of union variants. Names that the mapping mentions stay.

use super::by_content;
use super::variant::{self, Variant};
use crate::infer::keywords;
use crate::lexicon::references;
use crate::lower::field::per_body::Shapes;
use crate::naming::{self, Verb};
use crate::openapi::Api;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk_conventions::collections::IntoMap;
use tfsdk_conventions::is_listed;

pub struct Naming<'a> {
    /// Whether the variants stay as the document has them, for `speakeasy` to name.
    pub is_speakeasy: bool,
    pub mentioned: Vec<&'a str>,
}

impl Naming<'_> {
    /// The new names of those `variants` that get one.
    pub fn renamed(&self, api: &Api, variants: &[Variant]) -> BTreeMap<String, String> {
        let mut renamed = BTreeMap::new();
        if self.is_speakeasy {
            return renamed;
        }
        if !self.mentioned.iter().any(|name| variant::is_numbered(name)) {
            renamed = by_content::names(api, variants);
        }
        let short = shortened(variants, &renamed);
        if !self.mentioned.iter().any(|name| short.contains_key(*name)) {
            renamed.extend(short);
        }
        renamed
    }
}

/// Shortens the names that come from schemas: removes the `MESSAGES` words, and the words that all of them share.
fn shortened(variants: &[Variant], renamed: &BTreeMap<String, String>) -> BTreeMap<String, String> {
    let (titled, others): (Vec<_>, Vec<_>) = variants.iter().partition(|one| one.is_titled);
    let words = Vec::from_iter(titled.iter().map(|one| without_message(&one.name)));
    let taken = others
        .iter()
        .map(|one| renamed.get(&one.name).unwrap_or(&one.name));
    let taken: BTreeSet<String> = taken.cloned().collect();
    let are_usable = |names: &Vec<String>| {
        let mut taken = taken.clone();
        names
            .iter()
            .all(|name| naming::is_legal(name) && taken.insert(name.clone()))
    };
    let choices = [without_shared(words.clone()), words];
    let mut choices = choices
        .into_iter()
        .map(|all| all.iter().map(|one| one.join("_")).collect());
    let names: Vec<String> = choices.find(are_usable).unwrap_or_default();
    let pairs = titled.iter().map(|one| one.name.clone()).zip(names);
    pairs.filter(|(old, new)| old != new).into_map()
}

/// The words of `name` without the `MESSAGES` words. A leading verb goes too if there is one, as in
/// `create_disk_request`.
pub(super) fn without_message(name: &str) -> Vec<&str> {
    let all = Vec::from_iter(name.split('_'));
    let is_message = |word: &str| is_listed(word, references::MESSAGE_WORDS);
    let is_write = |word: &str| {
        Verb::certain(word).is_some_and(|verb| verb.may_create() || verb == Verb::Update)
    };
    let has_message = all.iter().any(|word| is_message(word));
    let mut words = all.as_slice();
    while let [rest @ .., last] = words
        && !rest.is_empty()
        && (is_message(last) || is_write(last))
    {
        words = rest;
    }
    while let [first, rest @ ..] = words
        && !rest.is_empty()
        && has_message
        && (is_write(first) || matches!(*first, "patched" | "writable"))
    {
        words = rest;
    }
    words.to_vec()
}

pub(super) fn without_shared(mut names: Vec<Vec<&str>>) -> Vec<Vec<&str>> {
    // From the end, and then from the start.
    for _ in 0..2 {
        while names.len() > 1
            && names
                .iter()
                .all(|one| one.len() > 1 && one.last() == names[0].last())
        {
            names.iter_mut().for_each(|one| one.truncate(one.len() - 1));
        }
        names.iter_mut().for_each(|one| one.reverse());
    }
    names
}

/// The names of the variants that the object itself may have.
pub fn names(api: &Api, shapes: &Shapes, naming: &Naming<'_>) -> Vec<String> {
    let present = [&shapes.create, &shapes.update, &shapes.read];
    let found = present.into_iter().flatten().find_map(|side| {
        let variants = variant::variants(api, side, keywords::choice(side)?);
        let mut renamed = naming.renamed(api, &variants);
        let names = variants.into_iter().map(|one| one.name);
        Some(
            names
                .map(|name| renamed.remove(&name).unwrap_or(name))
                .collect(),
        )
    });
    found.unwrap_or_default()
}
