//! Compares the test object's element in the list with its read, after each write that has stored a new value. Only if
//! they always agree can the provider refresh from the list.
//!
//! If `GET /pets/7` has `motto` and the element in `GET /pets` does not, the comparison ends for good.

use super::early_list::OwnElements;
use super::requests::Encoding;
use super::{Experiment, TestObject};
use crate::body;
use crate::plan::candidates;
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
            Some(_) => self.listed(test_object).await,
            // The read was a request for the list.
            None => Some(OwnElements {
                elements: vec![test_object.read.clone()],
                pages: 0,
            }),
        };
        let is_comparable = |listed: &OwnElements| {
            listed.pages <= MOST_COMPARED_PAGES
                && listed.elements.len() <= 1
                && body::is_marked(&test_object.read, &test_object.instance.marker)
        };
        let Some(mut own) = listed.filter(is_comparable).map(|listed| listed.elements) else {
            // A partial series of comparisons would prove nothing.
            self.compares_list = false;
            self.table.is_list_incomparable = true;
            return self.table.listed.clear();
        };
        // This comparison is recorded, but it is the last if the list lacks the object, or an argument can get no value.
        self.compares_list = !own.is_empty()
            && self
                .test_plan
                .skipped_and_empty(&test_object.read)
                .is_none();
        if own
            .iter()
            .any(|element| self.lacks_value(element, &test_object.read))
        {
            self.compares_list = false;
            self.table.is_list_incomparable = true;
        }
        self.table.listed.push(Listed {
            read: test_object.read.clone(),
            element: own.pop().unwrap_or_default(),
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

    /// Compares the list for the other value of a boolean too, unless an earlier comparison had it.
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
        let has_it = |one: &Listed| {
            keys.as_ref()
                .is_some_and(|keys| select(&one.read, keys) == opposite)
        };
        if !self.table.listed.iter().any(has_it) {
            self.expect_comparison();
            let write = self.update(encoding, path, &opposite).await;
            self.expect_no_comparison();
            write.reads()?;
            self.compare_with_list(&self.object.clone(), After::Update)
                .await;
            self.update(encoding, path, value).await;
        }
        Some(())
    }

    /// Excludes each boolean that exactly one other object has set ("base currency"): setting it may unset theirs.
    /// Also records the test object's own element.
    pub(super) async fn exclude_exclusive_flags(&mut self) -> Option<()> {
        let server = &self.context.server;
        let (mut others, _) = server.list(&server.object(self.object.index)).await?;
        let own = others
            .iter()
            .find(|element| body::is_marked(element, &self.object.instance.marker));
        self.table.element = own.cloned().unwrap_or_default();
        others.retain(|one| !body::mentions(one, &server.token));
        let is_exclusive = |path: &String| {
            let test_value = self.tracer(path, &Json::Null);
            let is_set = |one: &Json| {
                test_value
                    .own_keys(one)
                    .is_some_and(|keys| select(one, &keys) == true)
            };
            !is_set(&self.object.read) && others.iter().filter(|one| is_set(one)).count() == 1
        };
        let flags = candidates(self.test_plan)
            .into_iter()
            .filter(is_exclusive)
            .collect();
        self.context
            .readjust(&self.test_plan.type_name, |all| all.exclusive = flags);
        Some(())
    }
}
