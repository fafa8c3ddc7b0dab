//! Checks the write of a parent for the secrets that it may erase: the parent's own, those of the resource's element, and
//! those of the other elements, its *siblings*.
//!
//! ```text
//! GET  {"users": [{"name": "ann", "key": "****"}]}
//! PUT  {"users": [{"name": "ann"}, {"name": "bob", "key": "s3cret"}]}    not sent: ann may lose her key
//! ```

use super::parent::Parent;
use crate::declaration::Method;
use crate::failure::Failure;
use crate::resource::concurrency::shared_object;
use crate::resource::write::Write;
use crate::resource::write::check::{History, dropped_secrets, require_none};
use crate::wire::request::losses::{Origin, Replacement};
use crate::wire::request::{Content, Decision, View, is_merge_patch};
use tfsdk::Value;
use tfsdk::value::json::Json;

/// Checks `body`, which takes the place of the resource's element `read`.
pub(super) fn check_element(
    write: Write<'_>,
    parent: &Parent,
    [read, body]: [&Json; 2],
) -> Result<(), Failure> {
    if is_merge_patch(write.operation) && parent.collection.is_map() {
        return Ok(());
    }
    let history = History::of(write);
    let mut losses = history.replacement(write, [read, body]).losses();
    losses.extend(dropped_secrets(write, View::Whole));
    require_none(write, losses)
}

/// Checks all of `body` but the resource's element. `edited` is the parent with the change.
pub(super) fn check_parent(
    write: Write<'_>,
    parent: &Parent,
    edited: &Json,
    body: &Json,
) -> Result<(), Failure> {
    let own_type = write.resource.declaration.type_name;
    let mut collections = shared_object::collections_in(write.resource);
    for collection in collections
        .iter_mut()
        .filter(|one| one.type_name == own_type)
    {
        collection.config = write.decision.content().config;
        collection.prior = write.decision.content().prior;
        // A stale read has got secrets as they were sent, whatever the server shows.
        if !parent.was_stale {
            collection.whole = parent.with_masks.pointer(&collection.pointer);
        }
    }
    // Only the parent's own resource type says which of its properties are secrets.
    let declared = shared_object::parent_type(write.resource);
    let attributes = declared.map_or(&[][..], |parent| parent.attributes);
    let unmanaged = Decision::of(attributes, Content::unchanged(&Value::Null));
    let (history, read) = (History::of(write), without_own_element(parent, edited));
    let replacement = Replacement {
        type_name: declared.map_or(own_type, |parent| parent.type_name),
        prior: &Value::Null,
        view: match write.operation.method {
            _ if is_merge_patch(write.operation) => View::Merge,
            Method::Patch => View::Top,
            _ => View::Whole,
        },
        origin: Origin::Existing,
        unset: &Default::default(),
        versions: &[],
        collections: &collections,
        ..history.replacement(write.with(&unmanaged), [&read, body])
    };
    let mut losses = Vec::from_iter(replacement.losses());
    losses.iter_mut().for_each(|loss| loss.is_foreign = true);
    require_none(write, losses.into_iter().collect())
}

/// The parent as it was read, without the element that `edited` changes or removes.
pub(super) fn without_own_element(parent: &Parent, edited: &Json) -> Json {
    let (mut read, place) = (parent.with_masks.clone(), parent.collection.pointer());
    let [before, after] =
        [&parent.without_masks, edited].map(|json| json.pointer(&place).unwrap_or(&Json::Null));
    match read.pointer_mut(&place) {
        Some(Json::Object(entries)) => entries.retain(|key, _| before.get(key) == after.get(key)),
        Some(Json::Array(elements)) => {
            let mut unmasked = before.as_array().unwrap_or_default().iter();
            let staying = after.as_array().unwrap_or_default();
            elements.retain(|_| unmasked.next().is_some_and(|one| staying.contains(one)));
        }
        _ => {}
    }
    read
}
