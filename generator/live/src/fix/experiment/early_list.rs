//! Saves a request in each comparison of the list with the read, by requesting the list first.
//!
//! ```text
//! usual order:  write, read, list, read (to check ownership), next write
//! early list:   write, list, read, next write
//! ```
//!
//! A write needs no ownership check of its own if the object's read was the latest request.

use super::{Experiment, TestObject};
use crate::body;
use serde_json::Value as Json;

#[derive(Default)]
pub(super) enum EarlyList {
    #[default]
    None,
    /// A comparison will probably follow the next write that the server accepts.
    Expected,
    /// The list since the latest write.
    Received(OwnElements),
    /// An early list has differed from the read after it, so the server may need that time.
    Unreliable,
}

/// What a list has of one test object.
pub(super) struct OwnElements {
    pub elements: Vec<Json>,
    pub pages: u32,
}

impl Experiment<'_> {
    pub(super) fn expect_comparison(&mut self) {
        if self.compares_list && !matches!(self.early_list, EarlyList::Unreliable) {
            self.early_list = EarlyList::Expected;
        }
    }

    pub(super) fn expect_no_comparison(&mut self) {
        if matches!(self.early_list, EarlyList::Expected) {
            self.early_list = EarlyList::None;
        }
    }

    /// A further write outdates the list.
    pub(super) fn discard_early_list(&mut self) {
        if matches!(self.early_list, EarlyList::Received(_)) {
            self.early_list = EarlyList::None;
        }
    }

    /// Lists the object that has just been written, if a comparison is expected.
    pub(super) async fn list_early(&mut self, index: usize) {
        // Without a read, the list itself is requested after each write.
        let has_read = self.context.server.object(index).read.is_some();
        if has_read && matches!(self.early_list, EarlyList::Expected) {
            let listed = self.own_elements(index).await;
            self.early_list = listed.map_or(EarlyList::Unreliable, EarlyList::Received);
        }
    }

    /// The early list if it has what the test object's read has, or else a new one. `None` if the list fails.
    pub(super) async fn listed(&mut self, test_object: &TestObject) -> Option<OwnElements> {
        match std::mem::take(&mut self.early_list) {
            EarlyList::Received(early) if self.agrees_with_read(&early, test_object) => {
                return Some(early);
            }
            EarlyList::Received(_) | EarlyList::Unreliable => {
                self.early_list = EarlyList::Unreliable;
            }
            EarlyList::None | EarlyList::Expected => {}
        }
        self.own_elements(test_object.index).await
    }

    async fn own_elements(&self, index: usize) -> Option<OwnElements> {
        let server = &self.context.server;
        let (object, requests) = (server.object(index), server.own_requests());
        let (mut elements, _) = server.list(&object).await?;
        elements.retain(|element| body::is_marked(element, &object.marker));
        Some(OwnElements {
            elements,
            pages: server.own_requests() - requests,
        })
    }

    /// Whether the element and the read are equal in the properties that both have, and those identify the object.
    fn agrees_with_read(&self, early: &OwnElements, test_object: &TestObject) -> bool {
        let read = test_object.read.pointer(&self.test_plan.envelope());
        let ([Json::Object(element)], Some(read)) = (&early.elements[..], read) else {
            return false;
        };
        let shared = element
            .iter()
            .filter_map(|(name, listed)| Some((listed, read.get(name)?)));
        shared.clone().all(|(listed, read)| listed == read)
            && shared
                .clone()
                .any(|(listed, _)| body::mentions(listed, &test_object.instance.marker))
    }
}
