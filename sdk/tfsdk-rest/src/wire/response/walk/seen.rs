//! Recognises elements and pages that a list has already returned, by their digests.

use std::collections::{BTreeSet, HashSet};
use std::hash::{DefaultHasher, Hash, Hasher};
use tfsdk::value::json::Json;

#[derive(Clone, Debug, Default)]
pub(super) struct Seen {
    elements: HashSet<u64>,
    /// The ids of each page, which stay the same when a counter or timestamp moves.
    pages: HashSet<u64>,
}

impl Seen {
    /// Whether any element was on an earlier page.
    pub(super) fn overlaps(&self, page: &[Json]) -> bool {
        page.iter()
            .any(|one| self.elements.contains(&digest(&one.to_string())))
    }

    /// Records `page` and removes its repetitions. An element without an id may have a legitimate
    /// twin, so it is removed only if the whole page is repeated.
    pub(super) fn retain_new(&mut self, page: &mut Vec<Json>) {
        let digests: Vec<_> = page.iter().map(|one| digest(&one.to_string())).collect();
        let ids: BTreeSet<_> = page.iter().filter_map(id).collect();
        let has_same_ids = ids.len() == page.len() && !self.pages.insert(digest(&ids));
        let mut known = digests.iter().map(|one| self.elements.contains(one));
        if has_same_ids || known.clone().all(|known| known) {
            page.clear();
        }
        page.retain(|one| known.next() == Some(false) || id(one).is_none());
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
