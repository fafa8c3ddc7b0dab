//! Recognises elements and pages that a list has already returned, by their digests.
//!
//! ```text
//! earlier page              this page                 new
//! [{id: 1}, {id: 2}]        [{id: 2}, {id: 3}]        [{id: 3}]
//! [{id: 1, views: 7}]       [{id: 1, views: 8}]       nothing: the page has the same ids
//! ["a", "b"]                ["b", "c"]                ["b", "c"]: without ids, equal elements may be different ones
//! ```

use std::collections::{BTreeSet, HashSet};
use std::hash::{DefaultHasher, Hash, Hasher};
use tfsdk::value::json::Json;

#[derive(Clone, Debug, Default)]
pub(super) struct Seen {
    /// A digest of each whole element.
    elements: HashSet<u64>,
    /// For each page, a digest of its ids. It stays the same when a counter or a timestamp in an element changes.
    pages: HashSet<u64>,
}

impl Seen {
    /// Whether any element was on an earlier page.
    pub(super) fn overlaps(&self, page: &[Json]) -> bool {
        (page.iter()).any(|element| self.elements.contains(&digest(&element.to_string())))
    }

    /// Records `page` and removes its repetitions. An element without an id is removed only if the whole page is repeated.
    pub(super) fn retain_new(&mut self, page: &mut Vec<Json>) {
        let digests = Vec::from_iter(page.iter().map(|element| digest(&element.to_string())));
        let ids = BTreeSet::from_iter(page.iter().filter_map(id));
        let has_distinct_ids = ids.len() == page.len();
        let repeats_ids = has_distinct_ids && !self.pages.insert(digest(&ids));
        if repeats_ids || digests.iter().all(|digest| self.elements.contains(digest)) {
            page.clear();
        }
        for (element, digest) in std::mem::take(page).into_iter().zip(&digests) {
            let is_repetition = self.elements.contains(digest) && id(&element).is_some();
            if !is_repetition {
                page.push(element);
            }
        }
        self.elements.extend(digests);
    }
}

fn id(element: &Json) -> Option<String> {
    tfsdk_conventions::id::OF_ELEMENTS
        .iter()
        .find_map(|name| element.get(name)?.scalar_text())
}

pub(super) fn digest(value: &impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    hasher.finish()
}
