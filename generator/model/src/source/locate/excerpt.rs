//! Cuts a long YAML text down to the entries that a diagnostic points into, so that locating them parses little.

use crate::source::parse::chunks::starts;
use crate::source::{Pointer, canonical};
use std::collections::BTreeSet;
use std::ops::Range;

/// How many levels of nested mappings are cut down.
const MAX_DEPTH: usize = 4;

pub(super) struct Excerpt<'a> {
    pub text: String,
    /// Where each kept part starts: in `text`, and in the whole text.
    parts: Vec<(usize, usize)>,
    whole: &'a str,
    wanted: &'a BTreeSet<Pointer>,
    /// Shorter mappings are kept whole.
    length: usize,
}

impl<'a> Excerpt<'a> {
    /// `wanted` must include the ancestors of each wanted node.
    pub fn new(whole: &'a str, wanted: &'a BTreeSet<Pointer>, length: usize) -> Self {
        let mut excerpt = Self {
            text: String::new(),
            parts: Vec::new(),
            whole,
            wanted,
            length,
        };
        let start = whole.len() - whole.strip_prefix("---\n").unwrap_or(whole).len();
        excerpt.keep(0..start);
        excerpt.mapping(start..whole.len(), &Pointer::root(), 0);
        excerpt
    }

    /// Maps a range within one line of the excerpt back to the whole text.
    pub fn origin(&self, range: Range<usize>) -> Range<usize> {
        let after = self.parts.partition_point(|(own, _)| *own <= range.start);
        let (own, whole) = self.parts[after - 1];
        range.start - own + whole..range.end - own + whole
    }

    fn keep(&mut self, range: Range<usize>) {
        self.parts.push((self.text.len(), range.start));
        self.text.push_str(&self.whole[range]);
    }

    fn mapping(&mut self, range: Range<usize>, pointer: &Pointer, depth: usize) {
        let is_long = range.len() > self.length && depth < MAX_DEPTH;
        let Some(mut starts) = is_long
            .then(|| starts(&self.whole[range.clone()]))
            .flatten()
        else {
            return self.keep(range);
        };
        starts.push(range.len());
        for pair in starts.windows(2) {
            let entry = range.start + pair[0]..range.start + pair[1];
            let Some((key, body)) = head(&self.whole[entry.clone()]) else {
                self.keep(entry);
                continue;
            };
            let child = pointer.child(&key);
            let is_wanted = self.wanted.contains(&child);
            // Keep the first key, which marks the position of the mapping itself.
            if !is_wanted && pair[0] > 0 {
                continue;
            }
            let body = body.map_or(entry.end, |offset| entry.start + offset);
            self.keep(entry.start..body);
            if is_wanted {
                self.mapping(body..entry.end, &child, depth + 1);
            }
        }
    }
}

/// The key of an entry, and where its value starts if that is on the next line.
fn head(entry: &str) -> Option<(String, Option<usize>)> {
    let mut end = 0;
    let line = entry.split_inclusive('\n').find(|line| {
        end += line.len();
        !matches!(line.trim_start().chars().next(), None | Some('#'))
    })?;
    let (key, value) = canonical::entry(line.trim_matches([' ', '\r', '\n']))?;
    Some((key.into_owned(), value.is_empty().then_some(end)))
}
