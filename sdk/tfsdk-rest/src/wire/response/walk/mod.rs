//! Pagination: decides how to request the next page, and when the list ends.
//!
//! ```text
//! GET /boxes?page=1    [a, b]    next is page=2
//! GET /boxes?page=2    [c]       next is page=3: a short page proves nothing, because servers cap the page size
//! GET /boxes?page=3    []        the end; so would be a page that only repeats c
//! ```
//!
//! Pagination is *positional* if the client computes the next position (a page number, an offset, or the last element's
//! id). There always is one, so only metadata or a page with nothing new ends the list. With a cursor or a link, the list
//! ends where the server gives none.
//!
//! | Question | Module |
//! | --- | --- |
//! | Which request comes next? | `next` |
//! | Has the list ended? | `end`, by the `signs` in the metadata |
//! | Does it lack objects then? | `incomplete` |
//! | Does the server count pages from 0 or from 1? | `numbering` |
//! | Was an element on an earlier page? | `seen` |
//! | What if an expression converts the pages? | `converted` |

mod converted;
mod end;
mod incomplete;
mod next;
mod numbering;
mod seen;
mod signs;

pub(crate) use converted::Page;
pub(crate) use next::Next;

use super::Response;
use super::paging::Metadata;
use crate::declaration::{Pages, Paging};
use seen::{Seen, digest};
use std::collections::HashSet;
use tfsdk::value::json::Json;

/// A filter may leave some pages empty, but not so many in a row.
const MOST_EMPTY_PAGES: u64 = 1_000;

/// The progress through one paginated list. Keeps digests of the elements, and no page.
#[derive(Clone, Debug, Default)]
pub(crate) struct Walk {
    paging: Option<&'static Paging>,
    /// The number of the first page or element.
    start: u64,
    /// Whether the server has shown that the declared first page number is wrong.
    is_renumbered: bool,

    /// The elements so far, as the server has sent them.
    seen: Seen,
    /// The same after the list's expression.
    seen_converted: Seen,
    /// Digests of the positions, cursors and URLs that were followed.
    followed: HashSet<u64>,
    last_followed: Option<u64>,

    /// The number of pages so far.
    pages: u64,
    /// Pages since the last one that had an element.
    empty_pages: u64,
    /// The number of distinct elements.
    read: u64,
    /// The number of elements, with repetitions.
    received: u64,
    /// The number of elements on the first page.
    first_length: u64,
    /// The number of elements on the latest page, with repetitions.
    latest_length: u64,

    /// The metadata of the latest page.
    metadata: Metadata,
    /// The metadata before the mapping's expression, which may have dropped a wrong total on purpose. So this never
    /// ends a list with new elements, but may show that objects are missing.
    unconverted_metadata: Metadata,
    /// Whether any page has pointed to a next one.
    had_next: bool,
    /// The smallest total that any page has reported. A total that grows during the walk must not make the list
    /// incomplete.
    expected_total: Option<u64>,
    /// The latest number of pages that the server reported.
    expected_pages: Option<u64>,
}

/// Why pagination makes no progress, as the rest of a sentence about the request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Stuck(pub String);

impl Walk {
    pub(crate) fn new(paging: Option<&'static Paging>) -> Self {
        let start = match paging.map(|paging| paging.pages) {
            Some(Pages::Number { first, .. } | Pages::Offset { first, .. }) => first,
            _ => 0,
        };
        Self {
            paging,
            start,
            ..Self::default()
        }
    }

    /// How many pages have been read.
    pub(crate) fn pages(&self) -> u64 {
        self.pages
    }

    /// How many distinct elements have been read.
    pub(crate) fn read(&self) -> u64 {
        self.read
    }

    /// Whether a missing page means the end of the list: some APIs return 404 for a page number that is too high.
    pub(crate) fn may_overrun(&self) -> bool {
        self.has_begun()
            && matches!(
                self.style(),
                Some(Pages::Number { .. } | Pages::Offset { .. })
            )
    }

    /// Whether elements may have moved between pages: several were read, and not by a cursor.
    pub(crate) fn may_have_shifted(&self) -> bool {
        self.pages > 1
            && !matches!(
                self.style(),
                Some(Pages::Cursor { .. } | Pages::Last { .. })
            )
    }

    /// Records a page, removes repetitions from its `elements`, and finds the next page.
    fn after(
        &mut self,
        response: &Response,
        json: &Json,
        elements: &mut Vec<Json>,
    ) -> Result<Next, Stuck> {
        self.count_page(elements.len() as u64);
        self.record_metadata(Metadata::of(self.paging, response, json));
        let next = self.next(response, json, elements);
        // Digests are needed only if another page may be read. Even a single numbered page may have a page 0 before it.
        if self.pages > 1 || next != Next::End || self.is_numbered() {
            self.seen.retain_new(elements);
        }
        self.read += elements.len() as u64;
        let is_repeated = self.latest_length > 0 && elements.is_empty();
        if self.shows_no_page_zero(is_repeated) {
            self.count_from_one();
            return Ok(next);
        }
        if self.is_positional() && self.has_ended(is_repeated) {
            return Ok(Next::End);
        }
        self.check_progress(next, is_repeated)
    }

    fn count_page(&mut self, length: u64) {
        if self.pages == 0 {
            self.first_length = length;
        }
        self.pages += 1;
        self.latest_length = length;
        self.received += length;
        self.empty_pages = if length == 0 { self.empty_pages + 1 } else { 0 };
    }

    fn record_metadata(&mut self, metadata: Metadata) {
        self.metadata = metadata;
        self.had_next |= metadata.has_next;
        let sources = [metadata, self.unconverted_metadata];
        let total = sources.iter().find_map(|source| self.trusted_total(source));
        // A page past the end often reports a total of 0.
        if let Some(total @ 1..) = total {
            self.expected_total = Some(
                self.expected_total
                    .map_or(total, |earlier| earlier.min(total)),
            );
        }
        let pages = sources
            .iter()
            .find_map(|source| source.page_count.or(source.last_page));
        self.expected_pages = pages.or(self.expected_pages);
    }

    /// The total that the list must reach. With a cursor or a link, the server itself marks the last page, so a total
    /// that is only guessed from a property's name does not count.
    fn trusted_total(&self, metadata: &Metadata) -> Option<u64> {
        if self.paging.is_some() && !self.is_positional() {
            return metadata.total;
        }
        metadata.total.or(metadata.likely_total)
    }

    /// Returns `next`, unless following it could go on forever.
    fn check_progress(&mut self, next: Next, is_repeated: bool) -> Result<Next, Stuck> {
        let target = match &next {
            Next::Query(_, value) => digest(&value.scalar_text()),
            Next::Address(url) | Next::Perhaps(url) => digest(url),
            Next::End => return Ok(next),
        };
        let previous = self.last_followed.replace(target);
        // Some APIs end with an empty page that returns the cursor it was given.
        if previous == Some(target) && self.latest_length == 0 {
            return Ok(Next::End);
        }
        let problem = if !self.followed.insert(target) {
            "links to a page that was already read".to_owned()
        } else if is_repeated {
            "repeats the objects of an earlier page".to_owned()
        } else if self.empty_pages >= MOST_EMPTY_PAGES {
            format!("still links to a next page after {MOST_EMPTY_PAGES} consecutive empty pages")
        } else {
            return Ok(next);
        };
        Err(Stuck(problem))
    }

    /// Whether any response was recorded, even an empty page 0 that does not count as a page.
    fn has_begun(&self) -> bool {
        self.pages > 0 || self.empty_pages > 0
    }

    fn style(&self) -> Option<Pages> {
        self.paging.map(|paging| paging.pages)
    }

    fn is_numbered(&self) -> bool {
        matches!(self.style(), Some(Pages::Number { .. }))
    }

    fn is_positional(&self) -> bool {
        matches!(
            self.style(),
            Some(Pages::Number { .. } | Pages::Offset { .. } | Pages::Last { .. })
        )
    }
}

#[cfg(test)]
mod tests;
