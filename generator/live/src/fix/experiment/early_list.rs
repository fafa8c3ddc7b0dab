//! Saves a request in each comparison of the list with the read, by requesting the list first.
//!
//! ```text
//! usual order:  write, read, list, read (to check ownership), next write
//! early list:   write, list, read, next write
//! ```
//!
//! Before each write, the test checks by a read that the object is its own. That read is saved if the object's read was
//! the latest request anyway. The early list is used only if it agrees with the read after it.

use super::{Experiment, TestObject};
use crate::body;
use serde_json::Value as Json;

#[derive(Default)]
pub(super) enum EarlyList {
    #[default]
    None,
    /// A comparison will probably follow the next write that the server accepts.
    Expected,
    /// The list was requested after the latest write.
    Received(ListedObject),
    /// An early list has failed, or has differed from the read after it. The list may lag, so none is requested early again.
    Unreliable,
}

/// What a list has of one test object.
pub(super) struct ListedObject {
    /// The elements with the object's marker: normally one.
    pub elements: Vec<Json>,
    /// How many requests the whole list took.
    pub pages: u32,
}

impl Experiment<'_> {
    /// Runs a `write` that `compare_with_list` will probably follow, so that the list is requested before the read.
    pub(super) async fn with_early_list<T>(
        &mut self,
        write: impl AsyncFnOnce(&mut Self) -> T,
    ) -> T {
        if self.compares_list && !matches!(self.early_list, EarlyList::Unreliable) {
            self.early_list = EarlyList::Expected;
        }
        let result = write(self).await;
        // A list that was received stays for the comparison.
        if matches!(self.early_list, EarlyList::Expected) {
            self.early_list = EarlyList::None;
        }
        result
    }

    /// A further write outdates the list.
    pub(super) fn discard_early_list(&mut self) {
        if matches!(self.early_list, EarlyList::Received(_)) {
            self.early_list = EarlyList::None;
        }
    }

    /// Requests the list now if a comparison is expected. `index` is the written object's place in the journal.
    pub(super) async fn list_early(&mut self, index: usize) {
        // A resource without a read of its own is looked up in the list after each write anyway.
        let has_read = self.context.server.object(index).read.is_some();
        if has_read && matches!(self.early_list, EarlyList::Expected) {
            let listed = self.request_list(index).await;
            self.early_list = listed.map_or(EarlyList::Unreliable, EarlyList::Received);
        }
    }

    /// The early list if it has what the test object's read has, or else a new one. `None` if the list fails.
    pub(super) async fn list_for_comparison(
        &mut self,
        test_object: &TestObject,
    ) -> Option<ListedObject> {
        match std::mem::take(&mut self.early_list) {
            EarlyList::Received(early) if self.agrees_with_read(&early, test_object) => {
                return Some(early);
            }
            EarlyList::Received(_) | EarlyList::Unreliable => {
                self.early_list = EarlyList::Unreliable;
            }
            EarlyList::None | EarlyList::Expected => {}
        }
        self.request_list(test_object.index).await
    }

    async fn request_list(&self, index: usize) -> Option<ListedObject> {
        let server = &self.context.server;
        let (object, requests_before) = (server.object(index), server.own_requests());
        let (mut elements, _) = server.list(&object).await?;
        elements.retain(|element| body::is_marked(element, &object.marker));
        Some(ListedObject {
            elements,
            pages: server.own_requests() - requests_before,
        })
    }

    /// Whether the element and the read are equal in the properties that both have, and those identify the object.
    fn agrees_with_read(&self, early: &ListedObject, test_object: &TestObject) -> bool {
        let read = test_object.read.pointer(&self.test_plan.envelope());
        let ([Json::Object(element)], Some(read)) = (&early.elements[..], read) else {
            return false;
        };
        let shared = Vec::from_iter(
            element
                .iter()
                .filter_map(|(name, in_list)| Some((in_list, read.get(name)?))),
        );
        let marker = &test_object.instance.marker;
        let are_equal = shared.iter().all(|(in_list, in_read)| in_list == in_read);
        let has_marker = shared
            .iter()
            .any(|(in_list, _)| body::mentions(in_list, marker));
        are_equal && has_marker
    }
}
