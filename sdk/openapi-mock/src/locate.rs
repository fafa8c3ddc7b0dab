//! Finds an object or a list in a response by the fields that it is known to have, where [`crate::envelope`] cannot
//! tell it from the response alone: `{"data": [{…}], "service": "…"}`.

use crate::envelope::{METADATA, WRAPPERS};
use crate::schema::{ELEMENT, Schema};
use crate::words::{self, among};
use std::cmp::Reverse;
use tfsdk_conventions::collections::OrderBy;

const DEEPEST: usize = 3;
/// An object with more properties is no envelope.
const WIDEST: usize = 14;

/// What is known about the object.
pub struct Wanted<'a> {
    pub fields: &'a [&'a str],
    pub noun: &'a str,
}

impl Wanted<'_> {
    /// The steps to the object, if it fits there much better than at the `guess`.
    pub fn object<'a>(&self, body: &Schema<'a>, guess: &[&str]) -> Option<Vec<&'a str>> {
        let guessed = body.at(guess);
        let least = 2 * self.shared(&guessed);
        let is_unknown = guess.is_empty() && least == 0 && !has_key(&guessed);
        self.best(body, |path, shared| {
            let is_named = self.is_named(path);
            let ends_in_noun = path.last().is_some_and(|name| self.is_noun(name));
            shared > least && (is_named || ends_in_noun || shared > 1) || is_named && is_unknown
        })
    }

    /// The steps to a list of such objects.
    pub fn list<'a>(&self, body: &Schema<'a>) -> Option<Vec<&'a str>> {
        let least = 2 * self.shared(body);
        let mut path = self.best(body, |path, shared| {
            path.last() == Some(&ELEMENT) && (self.is_named(path) || shared > least)
        })?;
        path.pop();
        Some(path)
    }

    fn best<'a>(
        &self,
        body: &Schema<'a>,
        fits: impl Fn(&[&str], usize) -> bool,
    ) -> Option<Vec<&'a str>> {
        let mut found = Vec::new();
        self.collect(body, &[], &mut found);
        found.retain(|(path, shared)| !path.is_empty() && fits(path, *shared));
        found.order_by_key(|(path, shared)| {
            (
                *shared == 0,
                !self.is_named(path),
                Reverse(*shared),
                path.len(),
            )
        });
        found.into_iter().next().map(|(path, _)| path)
    }

    /// Collects the paths of objects, each with its number of the wanted fields.
    fn collect<'a>(
        &self,
        schema: &Schema<'a>,
        path: &[&'a str],
        found: &mut Vec<(Vec<&'a str>, usize)>,
    ) {
        let mut names = schema.names();
        match schema.kind() {
            "array" => names = vec![ELEMENT],
            "object" => found.push((path.to_vec(), self.shared(schema))),
            _ => return,
        }
        // An object's own members are no envelopes, nor are those of a nested object with an id.
        let is_object = self.shared(schema) > 2 || has_key(schema) && !path.is_empty();
        if path.len() == DEEPEST || names.len() > WIDEST || is_object {
            return;
        }
        names.retain(|name| !self.fields.contains(name));
        for name in names {
            let is_inside = !has_key(schema) || among(name, "result data") || self.is_noun(name);
            if is_inside && (!among(name, METADATA) || self.is_noun(name)) {
                self.collect(&schema.at(&[name]), &[path, &[name]].concat(), found);
            }
        }
    }

    fn shared(&self, schema: &Schema) -> usize {
        let names = schema.names().into_iter();
        names
            .filter(|name| self.fields.contains(name) && !among(name, METADATA))
            .count()
    }

    fn is_noun(&self, name: &str) -> bool {
        words::stem(name) == words::stem(self.noun)
    }

    /// Whether all steps have the usual names of envelopes.
    fn is_named(&self, path: &[&str]) -> bool {
        (path.iter()).all(|name| *name == ELEMENT || among(name, WRAPPERS) || self.is_noun(name))
    }
}

fn has_key(schema: &Schema) -> bool {
    schema.names().iter().any(|name| among(name, words::IDS))
}
