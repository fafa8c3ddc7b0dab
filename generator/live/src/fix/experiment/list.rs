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
    /// Records the test object's list element and its last read in `self.table`, or gives up if the list is unsuitable.
    pub(super) async fn compare_with_list(&mut self, test_object: &TestObject, after: After) {
        if !self.compares_list {
            return;
        }
        let listed = match self.context.server.object(test_object.index).read {
            Some(_) => self.list_for_comparison(test_object).await,
            // The resource has no read of its own, so its "read" is the list's element already.
            None => Some(ListedObject {
                elements: vec![test_object.read.clone()],
                pages: 0,
            }),
        };
        // The marker must single the object out, in the list and in the read.
        let is_comparable = |listed: &ListedObject| {
            listed.pages <= MOST_COMPARED_PAGES
                && listed.elements.len() <= 1
                && body::is_marked(&test_object.read, &test_object.instance.marker)
        };
        let Some(mut listed) = listed.filter(is_comparable) else {
            // A partial series of comparisons would prove nothing.
            self.compares_list = false;
            self.table.is_list_incomparable = true;
            self.table.listed.clear();
            return;
        };
        let element = listed.elements.pop();

        // This comparison is recorded, but further ones are futile in three cases: the list lacks the object, or it lacks
        // a value, or the overrides skip an argument that has no value, so that the list can never be seen to have it.
        let lacks_value = element
            .as_ref()
            .is_some_and(|element| self.lacks_value(element, &test_object.read));
        let has_unseen_argument = self
            .test_plan
            .skipped_and_empty(&test_object.read)
            .is_some();
        // `compares_list` only steers this experiment. `is_list_incomparable` tells `derive` not to use the list.
        self.compares_list = element.is_some() && !lacks_value && !has_unseen_argument;
        self.table.is_list_incomparable |= lacks_value;
        self.table.listed.push(Listed {
            read: test_object.read.clone(),
            element: element.unwrap_or_default(),
            follows_update: after == After::Update,
        });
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
    /// has `false` would otherwise pass. The result only serves to return early.
    pub(super) async fn compare_opposite(
        &mut self,
        encoding: &Encoding,
        path: &str,
        value: &Json,
    ) -> Option<()> {
        if !self.compares_list {
            return None;
        }
        let opposite = Json::Bool(!value.as_bool()?);
        let keys = self.tracer(path, value).own_keys(&self.object.read);
        let has_opposite = |comparison: &Listed| {
            keys.as_ref()
                .is_some_and(|keys| select(&comparison.read, keys) == opposite)
        };
        if !self.table.listed.iter().any(has_opposite) {
            // While a comparison is expected, `update` requests the list before the read (see `early_list`).
            self.expect_comparison();
            let write = self.update(encoding, path, &opposite).await;
            self.expect_no_comparison();
            // A rejected update has no reads, and leaves nothing to compare or to undo.
            write.reads()?;
            self.compare_with_list(&self.object.clone(), After::Update)
                .await;
            self.update(encoding, path, value).await;
        }
        Some(())
    }
}
