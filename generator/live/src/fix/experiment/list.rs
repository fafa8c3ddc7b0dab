//! Compares the test object's element in the list with its read, after each write that has stored a new value. Only if
//! they always agree can the provider refresh from the list.
//!
//! If `GET /pets/7` has `motto` and the element in `GET /pets` does not, the comparison ends for good.

use super::early_list::ListedObject;
use super::encoding::Encoding;
use super::{Experiment, TestObject};
use crate::body;
use crate::table::Listed;
use crate::table::trace::select;
use serde_json::Value as Json;

/// The list is read once for each argument, which a longer one would make too costly.
const MOST_COMPARED_PAGES: u32 = 3;

/// The write before a comparison. Only an update shows that the list does not lag.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum After {
    Create,
    Update,
}

impl Experiment<'_> {
    /// Records the test object's list element and its last read in `self.table`, for `derive` to judge.
    pub(super) async fn compare_with_list(&mut self, test_object: &TestObject, after: After) {
        if !self.compares_list {
            return;
        }
        let Some(mut listed) = self.comparable_list(test_object).await else {
            // A partial series of comparisons would prove nothing.
            self.table.listed.clear();
            self.rule_out_list();
            return;
        };
        let (element, read) = (listed.elements.pop(), &test_object.read);
        match &element {
            Some(element) if self.lacks_value(element, read) => self.rule_out_list(),
            // If the overrides skip an argument that has no value, the list can never be seen to have it.
            Some(_) => self.compares_list = self.test_plan.skipped_and_empty(read).is_none(),
            // The list lacks the object, so further comparisons are futile.
            None => self.compares_list = false,
        }
        self.table.listed.push(Listed {
            read: read.clone(),
            element: element.unwrap_or_default(),
            follows_update: after == After::Update,
        });
    }

    /// Ends the comparisons, and records that the provider cannot refresh from the list.
    fn rule_out_list(&mut self) {
        self.compares_list = false;
        self.table.is_list_incomparable = true;
    }

    /// `None` if the list fails or is too long, or if the marker does not single the object out in the list and the read.
    async fn comparable_list(&mut self, test_object: &TestObject) -> Option<ListedObject> {
        let listed = match self.context.server.object(test_object.index).read {
            Some(_) => self.list_for_comparison(test_object).await?,
            // The resource has no read of its own, so its "read" is the list's element already.
            None => ListedObject {
                elements: vec![test_object.read.clone()],
                pages: 0,
            },
        };
        let is_singled_out = listed.elements.len() <= 1
            && body::is_marked(&test_object.read, &test_object.instance.marker);
        (listed.pages <= MOST_COMPARED_PAGES && is_singled_out).then_some(listed)
    }

    /// Whether the list omits a property that the provider reads, which no further comparison can make up for.
    fn lacks_value(&self, element: &Json, read: &Json) -> bool {
        let Some(object) = read.pointer(&self.test_plan.envelope()) else {
            return false;
        };
        let mut attributes = self.test_plan.resource.attributes.values();
        attributes.any(|attribute| {
            attribute.is_readable()
                && !body::is_blank(&object[&attribute.wire])
                && element.get(&attribute.wire).is_none()
        })
    }

    /// Compares the list for the other value of a boolean too, unless an earlier comparison had it. A list that always
    /// has `false` would otherwise pass.
    pub(super) async fn compare_opposite(&mut self, encoding: &Encoding, path: &str, value: &Json) {
        let opposite = match value {
            Json::Bool(flag) if self.compares_list => Json::Bool(!flag),
            _ => return,
        };
        let mut earlier = self.table.listed.iter();
        if let Some(keys) = self.tracer(path, value).own_keys(&self.object.read)
            && earlier.any(|listed| select(&listed.read, &keys) == opposite)
        {
            return;
        }
        let write = self
            .with_early_list(async |this| this.update(encoding, path, &opposite).await)
            .await;
        // A rejected update has no reads, and leaves nothing to compare or to undo.
        if write.reads().is_some() {
            self.compare_with_list(&self.object.clone(), After::Update)
                .await;
            self.update(encoding, path, value).await;
        }
    }
}
