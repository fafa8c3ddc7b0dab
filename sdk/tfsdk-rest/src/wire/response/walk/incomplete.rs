//! Checks a list that has ended against its metadata, which may show that objects are missing.
//!
//! ```text
//! read         metadata          claims_more
//! 3 objects    total: 5          a total of 5 but the list ended after 3 objects
//! 2 pages      total_pages: 4    a total of 4 pages
//! ```

use super::Walk;
use crate::declaration::Pages;

impl Walk {
    /// Describes the metadata that shows missing objects, for an error message. `None` if the list seems complete.
    pub(crate) fn claims_more(&self) -> Option<String> {
        // These are the pointers that the declaration has for both properties, or empty.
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
}
