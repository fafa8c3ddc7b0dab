//! Interprets the metadata of the latest page: whether it shows that more elements follow, or that the list ends.
//!
//! ```text
//! elements read so far    metadata             sign
//! 3                       total: 5             More
//! 3                       total: 3             End, unless that total may count only this page
//! 3                       total: 2             Silent: the total is wrong
//! 3                       has_more: true       More, whatever the total
//! ```
//!
//! `self.read` is the number of distinct elements so far.

use super::Walk;
use crate::wire::response::paging::Metadata;

/// What metadata shows about further elements. If several properties disagree, the greatest sign counts.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Sign {
    Silent,
    End,
    More,
}

impl Sign {
    fn of(has_more: Option<bool>) -> Self {
        match has_more {
            None => Self::Silent,
            Some(false) => Self::End,
            Some(true) => Self::More,
        }
    }

    /// This sign, or `fallback` if it is silent.
    pub(super) fn or(self, fallback: Self) -> Self {
        if self == Self::Silent { fallback } else { self }
    }
}

impl Walk {
    /// The sign of the latest page, after the mapping's expression if there is one.
    pub(super) fn sign(&self) -> Sign {
        if self.is_declared_last() {
            return Sign::End;
        }
        // A missing link means the end only if the server has given one before.
        let by_link = Sign::of(self.had_next.then_some(self.metadata.has_next));
        self.sign_in(self.metadata).max(by_link)
    }

    /// The sign of the latest page before the mapping's expression, which may have dropped a wrong total on purpose.
    pub(super) fn unconverted_sign(&self) -> Sign {
        self.sign_in(self.unconverted_metadata)
    }

    /// Whether a flag, or else the page count, shows a further page. Totals of elements do not count.
    pub(super) fn announces_page(&self, metadata: Metadata) -> bool {
        Sign::of(metadata.more).or(self.sign_of_page_count(metadata)) == Sign::More
    }

    fn sign_in(&self, metadata: Metadata) -> Sign {
        // Some APIs report the length of the page as their total. A declared total is doubted only on a full first
        // page. One that is guessed from its name is doubted for as long as all elements came from one page.
        let doubts_total = self.pages <= 1 && self.is_one_full_page();
        let doubts_likely_total = self.read <= self.latest_length;
        Sign::of(metadata.more)
            .max(self.sign_of_page_count(metadata))
            .max(self.sign_of_total(metadata.total, doubts_total))
            .max(self.sign_of_total(metadata.likely_total, doubts_likely_total))
    }

    fn sign_of_total(&self, total: Option<u64>, may_count_only_page: bool) -> Sign {
        match total {
            Some(total) if total > self.read => Sign::More,
            Some(total) if total == self.read && !may_count_only_page => Sign::End,
            _ => Sign::Silent,
        }
    }

    fn sign_of_page_count(&self, metadata: Metadata) -> Sign {
        if let Some(count) = metadata.page_count {
            return Sign::of(Some(count > self.pages));
        }
        if !self.is_numbered() {
            return Sign::Silent;
        }
        let next_page = self.start.saturating_add(self.pages);
        Sign::of(metadata.last_page.map(|last_page| last_page >= next_page))
    }

    /// Whether the declared flag, such as `has_more`, is false.
    pub(super) fn is_declared_last(&self) -> bool {
        let has_declared_flag = self.paging.is_some_and(|paging| !paging.more.is_empty());
        has_declared_flag && self.metadata.more == Some(false)
    }

    /// Whether all elements so far fit on the latest page, and it has the requested length.
    pub(super) fn is_one_full_page(&self) -> bool {
        self.read == self.latest_length && self.requested_length() == Some(self.latest_length)
    }

    pub(super) fn requested_length(&self) -> Option<u64> {
        let (_, length) = self.paging?.size?;
        Some(length)
    }
}
