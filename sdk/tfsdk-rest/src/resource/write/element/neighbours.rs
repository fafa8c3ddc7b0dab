//! Runs after the accepted write of an element, which has sent its whole parent. Compares the parent before and after
//! that write, and records in the ledger what its other properties and elements (*siblings*) have lost. The apply fails
//! for those later. The same parent also shows whether a removed element is gone, which saves a destroy further reads.
//!
//! ```text
//! before  {"note": "keep", "rules": [{"port": 22, "log": true}]}
//! after   {"note": "",     "rules": [{"port": 22}, {"port": 443}]}    lost: `note` and `rules/*/log`
//! ```

use super::parent::Parent;
use crate::convergence::losses::{Evidence, Losses};
use crate::declaration::Resource;
use crate::exchange::Accepted;
use crate::resource::concurrency::shared_object;
use crate::resource::write::Write;
use crate::value::pointer;
use crate::wire::response::parse_quietly;
use std::collections::{BTreeMap, BTreeSet};
use tfsdk::value::json::Json;

/// An accepted write of a parent.
pub(super) struct ParentWrite<'a> {
    pub parent: &'a Parent,
    /// The parent without its masks, after the element was changed in it.
    pub edited: &'a Json,
}

/// Records the losses. If the parent that the write has `returned` is missing or suggests a loss, a read decides. The
/// caller still holds the parent's lock, so no other resource of this run can have caused the loss.
pub(super) async fn note_losses(
    write: Write<'_>,
    written: &ParentWrite<'_>,
    returned: Option<&Json>,
) {
    let declaration = write.resource.declaration;
    let suspected_losses = written.losses(declaration, returned.unwrap_or(&Json::Null));
    if suspected_losses.is_empty() {
        return;
    }
    if let Some(after) = read_again(write, written.parent).await {
        let paths = written.losses(declaration, &after);
        write.exchange.ledger().add_side_effects(paths);
        if written.is_removal_shown_by(&after) {
            write.exchange.ledger().confirm_removal();
        }
    }
}

/// Whether the response to the removal of an element, or the read after it, shows the collection without the element.
pub(crate) fn shows_removal(write: Write<'_>, accepted: &Accepted) -> bool {
    let Some(element) = write.resource.declaration.binding.element else {
        return false;
    };
    if write.exchange.ledger().is_removal_confirmed() {
        return true;
    }
    let mut json = parse_quietly(&accepted.response.body).unwrap_or_default();
    let Some(parent) = json.pointer_mut(&pointer::of(element.parent)) else {
        return false;
    };
    let collection = parent.pointer(&pointer::of(element.at));
    matches!(collection, Some(Json::Array(_) | Json::Object(_)))
        && !lacks_recent_edits(write, parent)
}

/// `None` if the read fails, or lags behind a write of this run.
pub(super) async fn read_again(write: Write<'_>, parent: &Parent) -> Option<Json> {
    let reply = write
        .exchange
        .call(parent.collection.read, write.arguments, None)
        .await;
    let accepted = reply.ok()?.accepted().ok()?;
    let mut after = parent.collection.parent_in_read(write, &accepted).ok()?;
    if lacks_recent_edits(write, &mut after) {
        return None;
    }
    Some(after)
}

/// Whether `parent` is older than a write of this run. Applying a recorded edit succeeds only if `parent` lacks it.
fn lacks_recent_edits(write: Write<'_>, parent: &mut Json) -> bool {
    let edits = shared_object::recent_edits(write);
    edits.iter().any(|recorded| recorded.edit.apply(parent))
}

impl ParentWrite<'_> {
    /// The paths of the values that `after` has lost.
    fn losses(&self, declaration: &'static Resource, after: &Json) -> BTreeSet<String> {
        let before = &self.parent.without_masks;
        let mut losses = Losses::beside(before, self.edited);
        // If an element is removed, a counter in the parent may fall by one without being a loss.
        losses.removes_element = self.by_key(self.edited).len() < self.by_key(before).len();
        // A stale parent has values as they were sent, which the server may have normalised since.
        let is_comparable = !self.parent.was_stale;
        let rest = self.rest_of_parent();
        for (name, _) in rest.as_object().into_iter().flatten() {
            // A property is lost only if it is emptied or switched off, since it may be a status.
            if is_comparable {
                losses.compare_property("", name, &rest, after, Evidence::None);
            }
        }
        if is_comparable {
            self.compare_siblings(declaration, after, &mut losses);
        }
        losses.paths
    }

    /// The parent before the write, without the collection.
    fn rest_of_parent(&self) -> Json {
        let place = self.parent.collection.pointer();
        if place.is_empty() {
            return Json::Null;
        }
        let mut rest = self.parent.without_masks.clone();
        pointer::remove(&mut rest, &place);
        rest
    }

    /// Adds to `losses` the properties that untouched elements have lost, and the elements that have disappeared.
    fn compare_siblings(&self, declaration: &'static Resource, after: &Json, losses: &mut Losses) {
        let path = format!("{}/*", self.parent.collection.element.at);
        let path = path.trim_start_matches('/');
        let (edited, after) = (self.by_key(self.edited), self.by_key(after));
        for (key, old) in &self.by_key(&self.parent.without_masks) {
            let is_changed_on_purpose = edited.get(key) != Some(old);
            if is_changed_on_purpose {
                continue;
            }
            let new = after.get(key).map_or(&[][..], Vec::as_slice);
            // Elements that share a key cannot be paired, so they are only counted.
            if let (&[old], &[new]) = (old.as_slice(), new) {
                losses.compare_sibling(&format!("{path}/"), declaration.attributes, old, new);
            } else if new.len() < old.len() {
                losses.paths.insert(path.to_owned());
            }
        }
    }

    /// Whether the write removes an element that `after` lacks.
    fn is_removal_shown_by(&self, after: &Json) -> bool {
        let (edited, after) = (self.by_key(self.edited), self.by_key(after));
        let before = self.by_key(&self.parent.without_masks);
        before
            .keys()
            .any(|key| !edited.contains_key(key) && !after.contains_key(key))
    }

    /// The elements of `parent`, grouped by key. Those that Terraform does not manage may share a key, or have none.
    fn by_key<'j>(&self, parent: &'j Json) -> BTreeMap<String, Vec<&'j Json>> {
        let collection = self.parent.collection;
        let entries_or_list = parent.pointer(&collection.pointer()).unwrap_or(&Json::Null);
        let mut groups = BTreeMap::<String, Vec<&Json>>::new();
        for (key, entry) in entries_or_list.as_object().into_iter().flatten() {
            if !entry.is_null() {
                groups.insert(key.clone(), vec![entry]);
            }
        }
        for element in entries_or_list.as_array().unwrap_or_default() {
            // The key of an object is the values that identify it in the list, such as `[443]`. A scalar is its own
            // key.
            let key_properties = collection.read.among.iter();
            let parts = key_properties
                .filter_map(|(property, _)| element.pointer(&pointer::of(property)).cloned());
            let key = element
                .scalar_text()
                .unwrap_or_else(|| Json::Array(parts.collect()).to_string());
            groups.entry(key).or_default().push(element);
        }
        groups
    }
}
