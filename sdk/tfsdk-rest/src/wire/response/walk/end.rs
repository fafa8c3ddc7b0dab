//! Decides from the metadata and the lengths of the pages whether a list has ended, and whether it is then complete.
//!
//! ```text
//! latest page    metadata              ended
//! [c]            none                  no: a further request probes for the end
//! [c]            total: 3, all read    yes
//! []             none                  yes
//! []             has_more: true        no, for numbered pages
//! a repetition   none                  yes: the server clamps the position to its last page
//! ```
//!
//! A list is *positional* if the client computes the next page from a number, an offset or the last id. `metadata` is that
//! of the latest page, and `unconverted_metadata` has what the mapping's expression has dropped from it. `read` counts the
//! distinct elements so far. An `Option<bool>` is `None` where the metadata does not say.

use super::Walk;
use crate::declaration::Pages;
use crate::wire::response::paging::Metadata;

/// No server limits its pages to fewer elements.
const SMALLEST_LIMIT: u64 = 10;

impl Walk {
    /// Whether the latest page of a positional list was its last. `is_repeated`: it had elements, but no new one.
    pub(super) fn has_ended(&self, is_repeated: bool) -> bool {
        if self.latest_length == 0 {
            return !self.is_gap();
        }
        if let Some(has_more) = self.has_more() {
            return !has_more;
        }
        // A short page proves nothing, because the server may cap the page size.
        if !is_repeated {
            return false;
        }
        if let Some(has_more) = self.has_more_by(self.unconverted_metadata) {
            return !has_more;
        }
        // Either the server clamps the position to its last page, or it ignores the parameter. After one full page the
        // two look the same, so the list must not end silently.
        !self.is_one_full_page()
    }

    /// Whether the next page is requested only to confirm that the list has ended.
    pub(crate) fn is_probing(&self) -> bool {
        if !self.has_begun() || !self.is_positional() {
            return false;
        }
        if let Some(has_more) = self
            .has_more()
            .or(self.has_more_by(self.unconverted_metadata))
        {
            return !has_more;
        }
        // The metadata is silent, so a page that is shorter than a full one is probably the last. The first page shows
        // how long the server makes a full one.
        let full_length = match self.requested_length() {
            Some(requested) if self.pages == 1 => requested,
            _ => self.first_length,
        };
        self.latest_length < full_length.max(1)
    }

    /// Whether the only page is shorter than any server's limit, and nothing in it points to more.
    pub(crate) fn is_evidently_short(&self) -> bool {
        let limit = self
            .requested_length()
            .unwrap_or(u64::MAX)
            .min(SMALLEST_LIMIT);
        let is_one_short_page = self.pages == 1 && self.latest_length < limit;
        let points_to_more = self.has_more() == Some(true)
            || self.has_more_by(self.unconverted_metadata) == Some(true)
            || self.claims_more().is_some();
        self.is_positional() && is_one_short_page && !points_to_more
    }

    /// For a list that has ended: describes the metadata which shows that objects are missing, for an error message.
    /// `None` if the list seems complete.
    pub(crate) fn claims_more(&self) -> Option<String> {
        let declared_flag = self.paging.map_or("", |paging| paging.more);
        let declared_total = self.paging.map_or("", |paging| paging.total);
        // For a list that is declared to have one page, only declared metadata counts.
        let is_one_page = self.style() == Some(Pages::Whole);
        if self.metadata.more.or(self.unconverted_metadata.more) == Some(true) {
            if !declared_flag.is_empty() {
                return Some(format!("`{declared_flag}`"));
            }
            if !is_one_page {
                return Some("a flag that indicates more objects".to_owned());
            }
        }
        if is_one_page && declared_total.is_empty() {
            return None;
        }
        if let Some(total) = self.expected_total.filter(|total| *total > self.read) {
            return Some(format!(
                "a total of {total} but the list ended after {} objects",
                self.read
            ));
        }
        let pages = self.expected_pages?;
        (pages > self.pages.max(1)).then(|| format!("a total of {pages} pages"))
    }

    /// Whether the declared flag, such as `has_more`, is false.
    pub(super) fn is_declared_last(&self) -> bool {
        let has_declared_flag = self.paging.is_some_and(|paging| !paging.more.is_empty());
        has_declared_flag && self.metadata.more == Some(false)
    }

    /// Whether pages follow the latest, empty one. A filter that is applied after paging leaves such gaps.
    fn is_gap(&self) -> bool {
        let shows_more =
            |metadata: Metadata| metadata.more.or(self.has_more_pages(metadata)) == Some(true);
        self.is_numbered() && (shows_more(self.metadata) || shows_more(self.unconverted_metadata))
    }

    /// Whether more elements follow, according to the metadata.
    fn has_more(&self) -> Option<bool> {
        if self.is_declared_last() {
            return Some(false);
        }
        // A missing link means the end only if the server has given one before.
        let by_link = self.had_next.then_some(self.metadata.has_next);
        any_true([self.has_more_by(self.metadata), by_link])
    }

    /// Whether more elements follow, according to the flag, the page count and the totals in `metadata`.
    fn has_more_by(&self, metadata: Metadata) -> Option<bool> {
        // A total that equals the first page's length may just count that page.
        let may_count_page = self.pages <= 1 && self.is_one_full_page();
        // An undeclared total is doubted for as long as all elements came from one page, full or not.
        let likely_may_count_page = self.read <= self.latest_length;
        any_true([
            metadata.more,
            self.has_more_pages(metadata),
            self.has_more_by_total(metadata.total, may_count_page),
            self.has_more_by_total(metadata.likely_total, likely_may_count_page),
        ])
    }

    /// Whether `total` shows more elements. A total below the number that were read is wrong, and shows nothing.
    /// Neither does an equal one if it `may_count_page`, and not the whole list.
    fn has_more_by_total(&self, total: Option<u64>, may_count_page: bool) -> Option<bool> {
        let total = total?;
        if total > self.read {
            return Some(true);
        }
        (total == self.read && !may_count_page).then_some(false)
    }

    fn has_more_pages(&self, metadata: Metadata) -> Option<bool> {
        if let Some(count) = metadata.page_count {
            return Some(count > self.pages);
        }
        if !self.is_numbered() {
            return None;
        }
        let next_page = self.start.saturating_add(self.pages);
        Some(metadata.last_page? >= next_page)
    }

    fn is_one_full_page(&self) -> bool {
        self.read == self.latest_length && self.requested_length() == Some(self.latest_length)
    }

    fn requested_length(&self) -> Option<u64> {
        let (_, length) = self.paging?.size?;
        Some(length)
    }
}

/// Any sign of more wins over a sign of the end.
fn any_true(signs: impl IntoIterator<Item = Option<bool>>) -> Option<bool> {
    // `true` is greater than `false`.
    signs.into_iter().flatten().max()
}
