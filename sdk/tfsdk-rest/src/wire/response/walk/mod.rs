//! Pagination: decides how to request the next page, and when the list ends.

mod converted;
mod seen;

pub(crate) use converted::Page;

use super::Response;
use super::paging::{Metadata, address_in, link, next_address};
use crate::declaration::{Pages, Paging};
use http::HeaderValue;
use seen::{Seen, digest};
use std::collections::HashSet;
use tfsdk::Number;
use tfsdk::value::json::Json;

/// A list with more pages than this counts as endless.
const MOST_PAGES: u64 = 100_000;

/// A filter may leave some pages empty, but not so many in a row.
const MOST_EMPTY_PAGES: u64 = 1_000;
/// No server limits its pages to fewer elements.
const SMALLEST_LIMIT: u64 = 10;

/// The progress through one paginated list. Keeps digests of the elements, and no page.
///
/// A short page proves nothing, because servers cap the page size. Without metadata that marks the end, a list ends at
/// a page that has nothing new.
#[derive(Clone, Debug, Default)]
pub(crate) struct Walk {
    paging: Option<&'static Paging>,
    seen: Seen,
    /// The same after the list's expression.
    seen_converted: Seen,
    /// Digests of the cursors and URLs that were followed, and the latest one.
    places: HashSet<u64>,
    place: Option<u64>,
    /// The number of the first page or element.
    start: u64,
    /// Whether the server has shown that the declared first page number is wrong.
    is_renumbered: bool,
    pages: u64,
    /// Pages since the last one that had an element.
    empty_pages: u64,
    /// The number of distinct elements; `received` includes repetitions.
    read: u64,
    received: u64,
    /// The lengths of the first and the latest page.
    first_length: u64,
    length: u64,
    metadata: Metadata,
    /// The same with what an expression has dropped, such as a total that counts only the page. It never ends a list,
    /// but may show that objects are missing.
    doubtful: Metadata,
    /// Whether any page has pointed to a next one.
    had_next: bool,
    /// The smallest total of any page: objects that are created meanwhile are not missing.
    expected: Option<u64>,
    /// The latest number of pages that the server reported.
    expected_pages: Option<u64>,
}

/// Where the next page is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Next {
    /// The same request with this pagination parameter.
    Query(&'static str, Json),
    /// At this URL.
    Address(String),
    /// Probably at this URL, which the declaration does not mention.
    Perhaps(String),
    /// There is none.
    End,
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
        let counts =
            |paging: &Paging| matches!(paging.pages, Pages::Number { .. } | Pages::Offset { .. });
        self.has_begun() && self.paging.is_some_and(counts)
    }

    /// Whether elements may have moved between pages: several were read, and not by a cursor.
    pub(crate) fn may_have_shifted(&self) -> bool {
        let anchored =
            |paging: &Paging| matches!(paging.pages, Pages::Cursor { .. } | Pages::Last { .. });
        self.pages > 1 && !self.paging.is_some_and(anchored)
    }

    /// The pagination parameters of the first page.
    pub(crate) fn first(&self) -> Vec<(&'static str, Json)> {
        let start = match self.paging.map(|paging| paging.pages) {
            Some(Pages::Number { parameter, .. } | Pages::Offset { parameter, .. }) => {
                Some((parameter, number_of(self.start)))
            }
            _ => None,
        };
        self.size().into_iter().chain(start).collect()
    }

    /// The page size parameter and its value.
    pub(crate) fn size(&self) -> Option<(&'static str, Json)> {
        let (name, length) = self.paging?.size?;
        Some((name, number_of(length)))
    }

    /// A new walk that numbers pages from 0 instead of 1, or the reverse.
    pub(crate) fn renumbered(&self) -> Option<Self> {
        let start = 1_u64
            .checked_sub(self.start)
            .filter(|_| self.is_numbered() && !self.is_renumbered)?;
        Some(Self {
            start,
            is_renumbered: true,
            ..Self::new(self.paging)
        })
    }

    pub(crate) fn starts_at_zero(&self) -> bool {
        self.is_numbered() && self.start == 0
    }

    /// Whether page 1 was just read and a page 0 may precede it. Documents rarely specify that.
    pub(crate) fn may_have_page_zero(&self) -> bool {
        let is_whole = self.metadata.total == Some(self.read);
        self.renumbered().is_some() && (self.start, self.pages) == (1, 1) && !is_whole
    }

    /// Counts the server's default page as page 0, or clears it if it is page 1 again.
    fn prepend(&mut self, elements: &mut Vec<Json>) {
        if self.seen.overlaps(elements) {
            elements.clear();
        }
        self.seen.retain_new(elements);
        if !elements.is_empty() {
            self.first_length = elements.len() as u64;
            self.read += self.first_length;
            (self.start, self.pages) = (0, self.pages + 1);
        }
    }

    /// Whether the next page is requested only to confirm that the list has ended.
    pub(crate) fn is_probing(&self) -> bool {
        let usual = match (self.requested_length(), self.pages) {
            (Some(requested), 1) => requested,
            _ => self.first_length,
        };
        let has_more = self.has_more().or(self.has_more_by(self.doubtful));
        let has_more = has_more.unwrap_or(self.length >= usual.max(1));
        self.has_begun() && self.is_positional() && !has_more
    }

    /// Whether the only page is shorter than any server's limit, and nothing in it points to more.
    pub(crate) fn is_evidently_short(&self) -> bool {
        let is_short = self.length
            < self
                .requested_length()
                .unwrap_or(u64::MAX)
                .min(SMALLEST_LIMIT);
        self.pages == 1
            && is_short
            && self.is_positional()
            && self.has_more() != Some(true)
            && self.has_more_by(self.doubtful) != Some(true)
            && self.claims_more().is_none()
    }

    /// Records a page, removes repetitions from its `elements`, and finds the next page.
    fn after(
        &mut self,
        response: &Response,
        json: &Json,
        elements: &mut Vec<Json>,
    ) -> Result<Next, Stuck> {
        let metadata = Metadata::of(self.paging, response, json);
        self.count(elements.len() as u64, metadata);
        let next = self.next(response, json, elements);
        if self.pages > 1 || next != Next::End || self.is_numbered() {
            self.seen.retain_new(elements);
        }
        self.read += elements.len() as u64;
        let is_repeated = self.length > 0 && elements.is_empty();
        let page_zero_was_void = self.starts_at_zero()
            && (self.pages == 1 && self.length == 0 || self.pages == 2 && is_repeated);
        if page_zero_was_void && self.metadata.total != Some(self.read) {
            // The server counts from 1.
            (self.start, self.pages) = (1, self.pages - 1);
            self.is_renumbered = true;
            return Ok(next);
        }
        if next == Next::End || self.is_positional() && self.has_ended(is_repeated) {
            return Ok(Next::End);
        }
        self.check_progress(next, is_repeated)
    }

    fn count(&mut self, length: u64, metadata: Metadata) {
        if self.pages == 0 {
            self.first_length = length;
        }
        self.pages += 1;
        self.length = length;
        self.received += length;
        self.empty_pages = if length == 0 { self.empty_pages + 1 } else { 0 };
        self.metadata = metadata;
        self.had_next |= metadata.has_next;
        let is_trusted = self.paging.is_none() || self.is_positional();
        let total_by = |by: Metadata| by.total.or(by.likely_total.filter(|_| is_trusted));
        let total = total_by(metadata).or(total_by(self.doubtful));
        // A page past the end often reports a total of 0.
        let total = total.filter(|total| *total > 0);
        self.expected = self.expected.into_iter().chain(total).min();
        let pages_by = |by: Metadata| by.page_count.or(by.last_page);
        let pages = pages_by(metadata).or(pages_by(self.doubtful));
        self.expected_pages = pages.or(self.expected_pages);
    }

    /// Where the next page would be.
    fn next(&self, response: &Response, json: &Json, elements: &[Json]) -> Next {
        let undeclared = || {
            let address = link(response).or_else(|| address_in(json));
            address.map_or(Next::End, Next::Perhaps)
        };
        let Some(paging) = self.paging else {
            return undeclared();
        };
        let query = |parameter, value: Option<Json>| {
            value.map_or(Next::End, |value| Next::Query(parameter, value))
        };
        let position = |passed| number_of(self.start.saturating_add(passed));
        match paging.pages {
            Pages::Number { parameter, .. } => Next::Query(parameter, position(self.pages)),
            Pages::Offset { parameter, .. } => Next::Query(parameter, position(self.received)),
            _ if self.is_declared_last() => Next::End,
            Pages::Cursor { parameter, next } => {
                let found = match next.strip_prefix("header:") {
                    None => json.pointer(next).and_then(cursor_in),
                    Some(header) => response.headers.get(header).and_then(cursor_of),
                };
                query(parameter, found)
            }
            Pages::Last {
                parameter,
                property,
            } => {
                let last = elements.last().and_then(|last| last.pointer(property));
                query(parameter, last.and_then(cursor_in))
            }
            Pages::Link => link(response).map_or_else(undeclared, Next::Address),
            Pages::Url(pointer) => json
                .pointer(pointer)
                .and_then(next_address)
                .map_or_else(undeclared, Next::Address),
            Pages::Whole => Next::End,
        }
    }

    /// Whether the latest page of a positional list was its last.
    fn has_ended(&self, is_repeated: bool) -> bool {
        if self.length == 0 {
            // A filter that is applied after paging leaves empty pages in between.
            let is_gap = |by: Metadata| by.more.or(self.has_more_pages(by)) == Some(true);
            return !(self.is_numbered() && (is_gap(self.metadata) || is_gap(self.doubtful)));
        }
        // Either the server clamps the position to its last page, or it ignores the parameter. After
        // one full page the two look the same.
        let is_clamped = is_repeated && !self.is_one_full_page();
        match (self.has_more(), self.has_more_by(self.doubtful)) {
            (Some(has_more), _) => !has_more,
            (None, Some(has_more)) => is_repeated && !has_more,
            (None, None) => is_clamped,
        }
    }

    /// Whether more elements follow, according to the metadata. Any sign of more wins.
    fn has_more(&self) -> Option<bool> {
        if self.is_declared_last() {
            return Some(false);
        }
        let has_next = self.had_next.then_some(self.metadata.has_next);
        self.has_more_by(self.metadata).max(has_next)
    }

    fn has_more_by(&self, metadata: Metadata) -> Option<bool> {
        let exceeds = |total: Option<u64>, is_exact: bool| {
            let total =
                total.filter(|total| *total > self.read || *total == self.read && is_exact)?;
            Some(total > self.read)
        };
        // A total that equals the first page's length may just count that page.
        let is_later = self.pages > 1;
        let signs = [
            metadata.more,
            self.has_more_pages(metadata),
            exceeds(metadata.total, is_later || !self.is_one_full_page()),
            exceeds(metadata.likely_total, self.read > self.length),
        ];
        signs.into_iter().flatten().max()
    }

    fn has_more_pages(&self, metadata: Metadata) -> Option<bool> {
        let by_count = metadata.page_count.map(|count| count > self.pages);
        let last = metadata.last_page.filter(|_| self.is_numbered());
        by_count.or(last.map(|last| last >= self.start.saturating_add(self.pages)))
    }

    fn check_progress(&mut self, next: Next, is_repeated: bool) -> Result<Next, Stuck> {
        let place = match &next {
            Next::Query(_, value) => digest(&value.scalar_text()),
            Next::Address(text) | Next::Perhaps(text) => digest(text),
            Next::End => return Ok(next),
        };
        // Some APIs end with an empty page that returns the cursor it was given.
        if self.place.replace(place) == Some(place) && self.length == 0 {
            return Ok(Next::End);
        }
        Err(Stuck(if !self.places.insert(place) {
            "links to a page that was already read".to_owned()
        } else if is_repeated {
            "repeats the objects of an earlier page".to_owned()
        } else if self.empty_pages >= MOST_EMPTY_PAGES {
            format!("still links to a next page after {MOST_EMPTY_PAGES} consecutive empty pages")
        } else if self.pages >= MOST_PAGES {
            format!("still links to a next page after {MOST_PAGES} pages")
        } else {
            return Ok(next);
        }))
    }

    /// The metadata, in words, which shows that a list that has ended is incomplete.
    pub(crate) fn claims_more(&self) -> Option<String> {
        let (flag, total) = self.paging.map_or(("", ""), |own| (own.more, own.total));
        let is_whole = self.paging.is_some_and(|own| own.pages == Pages::Whole);
        match flag {
            _ if self.metadata.more.or(self.doubtful.more) != Some(true) => {}
            "" if is_whole => {}
            "" => return Some("a flag that indicates more objects".to_owned()),
            flag => return Some(format!("`{flag}`")),
        }
        if is_whole && total.is_empty() {
            return None;
        }
        if let Some(total) = self.expected.filter(|total| *total > self.read) {
            return Some(format!(
                "a total of {total} but the list ended after {} objects",
                self.read
            ));
        }
        let pages = self.expected_pages?;
        (pages > self.pages.max(1)).then(|| format!("a total of {pages} pages"))
    }

    /// Whether any response was recorded, even an empty page 0 that does not count as a page.
    fn has_begun(&self) -> bool {
        self.pages > 0 || self.empty_pages > 0
    }

    fn is_declared_last(&self) -> bool {
        self.metadata.more == Some(false)
            && self.paging.is_some_and(|paging| !paging.more.is_empty())
    }

    fn is_one_full_page(&self) -> bool {
        self.read == self.length && self.requested_length() == Some(self.length)
    }

    fn requested_length(&self) -> Option<u64> {
        Some(self.paging?.size?.1)
    }

    fn is_numbered(&self) -> bool {
        self.paging
            .is_some_and(|paging| matches!(paging.pages, Pages::Number { .. }))
    }

    /// Whether the client computes the next position, so that there always is one.
    fn is_positional(&self) -> bool {
        let pages = self.paging.map(|paging| paging.pages);
        matches!(
            pages,
            Some(Pages::Number { .. } | Pages::Offset { .. } | Pages::Last { .. })
        )
    }
}

/// The cursor in a property; `None` for an empty string or zero.
fn cursor_in(json: &Json) -> Option<Json> {
    match json {
        Json::String(text) if !text.is_empty() => Some(json.clone()),
        Json::Number(number) if !number.is_zero() => Some(json.clone()),
        _ => None,
    }
}

/// The cursor in a header; `None` for an empty one or `0`.
fn cursor_of(header: &HeaderValue) -> Option<Json> {
    let text = header.to_str().ok()?.trim();
    (!matches!(text, "" | "0")).then(|| Json::String(text.to_owned()))
}

fn number_of(count: u64) -> Json {
    Json::Number(Number::from(count))
}

#[cfg(test)]
mod tests;
