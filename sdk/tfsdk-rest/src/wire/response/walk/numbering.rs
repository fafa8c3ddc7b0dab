//! Finds out whether a server counts pages from 0 or from 1. Documents rarely specify that, and a wrong guess would skip the
//! first page.
//!
//! ```text
//! declared    responses                                      conclusion
//! from 0      page 0 is empty, or page 1 repeats it          the server counts from 1
//! from 1      the default page shares nothing with page 1    it is page 0, and goes in front
//! ```
//!
//! The *default page* is the response to a request without a page number. `start` is the number of the first page.

use super::Walk;
use tfsdk::value::json::Json;

impl Walk {
    /// A new walk that numbers pages from 0 instead of 1, or the reverse. `None` if that has been tried.
    pub(crate) fn renumbered(&self) -> Option<Self> {
        if !self.can_be_renumbered() {
            return None;
        }
        Some(Self {
            start: 1 - self.start,
            is_renumbered: true,
            ..Self::new(self.paging)
        })
    }

    pub(crate) fn starts_at_zero(&self) -> bool {
        self.is_numbered() && self.start == 0
    }

    /// Whether page 1 was just read and a page 0 may precede it.
    pub(crate) fn may_have_page_zero(&self) -> bool {
        let has_read_only_page_one = self.start == 1 && self.pages == 1;
        self.can_be_renumbered() && has_read_only_page_one && !self.has_read_total()
    }

    /// Takes the `elements` of the default page, which is read after page 1. If it shares an element with page 1, it is
    /// that page again, and is cleared. Otherwise it counts as page 0.
    pub(super) fn prepend(&mut self, elements: &mut Vec<Json>) {
        if self.seen.overlaps(elements) {
            elements.clear();
        }
        self.seen.retain_new(elements);
        if !elements.is_empty() {
            self.first_length = elements.len() as u64;
            self.read += self.first_length;
            self.start = 0;
            self.pages += 1;
        }
    }

    /// Whether the latest page shows that the server counts from 1, although the walk began at 0.
    pub(super) fn shows_no_page_zero(&self, is_repeated: bool) -> bool {
        if !self.starts_at_zero() || self.has_read_total() {
            return false;
        }
        match self.pages {
            1 => self.latest_length == 0,
            2 => is_repeated,
            _ => false,
        }
    }

    /// Takes page 0 out of the count.
    pub(super) fn count_from_one(&mut self) {
        self.start = 1;
        self.pages -= 1;
        self.is_renumbered = true;
    }

    fn can_be_renumbered(&self) -> bool {
        self.is_numbered() && self.start <= 1 && !self.is_renumbered
    }

    /// Whether the server's total shows that no element is missing, so that the numbering does not matter.
    fn has_read_total(&self) -> bool {
        self.metadata.total == Some(self.read)
    }
}
