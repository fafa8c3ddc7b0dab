//! Decides whether a *positional* list has ended. The client computes the next page of such a list (`?page=3`), so
//! there always is one to request.
//!
//! ```text
//! latest page                metadata              ended
//! [c]                        none                  no: the server may cap the page size, so a further request probes
//! [c]                        total: 3, all read    yes
//! []                         none                  yes
//! []                         has_more: true        no, for numbered pages
//! only elements seen before  none                  yes: the server returns its last page for any later position
//! ```
//!
//! The metadata gives a [`Sign`]. An *unconverted* one comes from the page before the mapping's jq expression.

use super::Walk;
use super::signs::Sign;

/// No server limits its pages to fewer elements.
const SMALLEST_LIMIT: u64 = 10;

impl Walk {
    /// Whether the latest page was the last. `is_repeated` means that it had elements, but no new one.
    pub(super) fn has_ended(&self, is_repeated: bool) -> bool {
        if self.latest_length == 0 {
            return !self.is_gap();
        }
        // The expression may have dropped a wrong total on purpose, so that never ends a list with new elements.
        if !is_repeated {
            return self.sign() == Sign::End;
        }
        match self.sign().or(self.unconverted_sign()) {
            Sign::End => true,
            Sign::More => false,
            // If the only page is full and repeated, the server may ignore the parameter, and have more elements. The
            // list then does not end, and the caller reports that the pagination is stuck.
            Sign::Silent => !self.is_one_full_page(),
        }
    }

    /// Whether pages follow the latest, empty one. A filter that is applied after paging leaves such gaps.
    fn is_gap(&self) -> bool {
        let has_next_page =
            self.announces_page(self.metadata) || self.announces_page(self.unconverted_metadata);
        self.is_numbered() && has_next_page
    }

    /// Whether the next request would only confirm that the list has ended. The caller may then skip it, or take its
    /// rejection for the end.
    pub(crate) fn is_probing(&self) -> bool {
        if !self.has_begun() || !self.is_positional() {
            return false;
        }
        match self.sign().or(self.unconverted_sign()) {
            Sign::End => true,
            Sign::More => false,
            Sign::Silent => self.latest_length < self.full_length().max(1),
        }
    }

    /// The length of a full page. The server may cap the requested one, so later pages are measured by the first.
    fn full_length(&self) -> u64 {
        match self.requested_length() {
            Some(requested) if self.pages == 1 => requested,
            _ => self.first_length,
        }
    }

    /// Whether the first page is surely the whole list, without a probe: it is shorter than requested and than any
    /// server's limit, and nothing in it points to more.
    pub(crate) fn is_evidently_short(&self) -> bool {
        let requested = self.requested_length().unwrap_or(u64::MAX);
        let is_one_short_page =
            self.pages == 1 && self.latest_length < requested.min(SMALLEST_LIMIT);
        let points_to_more = self.sign() == Sign::More
            || self.unconverted_sign() == Sign::More
            || self.claims_more().is_some();
        self.is_positional() && is_one_short_page && !points_to_more
    }
}
