//! Records the accepted change of an element as an [`Edit`]. If the next write of this run reads a parent that still
//! lacks the change, it applies that edit first (see `concurrency::shared_object`).
//!
//! ```text
//! sent      {"port": 443}
//! returned  {"port": 443, "id": 7}
//! edit      at `/rules`, the element with port 443 goes from null to {"port": 443, "id": 7}
//! ```

use super::parent::{Collection, Parent};
use crate::resource::concurrency::shared_object;
use crate::resource::lookup::find;
use crate::resource::write::Write;
use crate::value::entries;
use crate::wire::edit::{Edit, Matcher};
use std::sync::Arc;
use tfsdk::value::json::Json;

/// Records the change under the name that all resources have for the parent. `edited` is the parent that was sent, and
/// `returned` the one in the response.
pub(super) fn record_edit(
    write: Write<'_>,
    parent: &Parent,
    edited: &Json,
    returned: Option<&Json>,
) {
    let Some(parent_name) =
        shared_object::shared_name(write.resource, write.exchange, write.arguments)
    else {
        return;
    };
    let edits = if parent.collection.is_map() {
        edits_of_map(parent, edited)
    } else {
        vec![edit_of_list(write, parent, edited, returned)]
    };
    write.exchange.record_edits(&parent_name, edits);
}

/// One edit for each changed key. A missing map counts as empty, or one edit would replace the whole map.
fn edits_of_map(parent: &Parent, edited: &Json) -> Vec<Edit> {
    let (place, empty) = (parent.collection.pointer(), Json::object());
    let map_in = |parent| match Json::pointer(parent, &place) {
        None | Some(Json::Null) => &empty,
        Some(map) => map,
    };
    Edit::between(&place, map_in(&parent.without_masks), map_in(edited))
}

fn edit_of_list(write: Write<'_>, parent: &Parent, edited: &Json, returned: Option<&Json>) -> Edit {
    let is_own = key_matcher(write, parent.collection);
    let own_element_in = |json: &Json| {
        let elements = parent.collection.elements(json);
        elements
            .into_iter()
            .find(|element| is_own(element))
            .cloned()
    };
    let before = own_element_in(&parent.with_masks).unwrap_or_default();
    let after = match (own_element_in(edited), returned.and_then(own_element_in)) {
        // The write has removed the element.
        (None, _) => Json::Null,
        // The response has what the server has added, unless it still shows the old element.
        (Some(_), Some(returned)) if returned != before => returned,
        (Some(sent), _) => sent,
    };
    Edit {
        pointer: parent.collection.pointer(),
        before,
        after,
        element: Some(is_own),
    }
}

/// A predicate that finds the resource's element by its key. It owns its data, since later RPCs use it.
fn key_matcher(write: Write<'_>, collection: Collection) -> Matcher {
    let attributes = write.resource.declaration.attributes;
    let (read, arguments) = (collection.read, write.arguments.clone());
    Arc::new(move |json| {
        // In a list of keys, `"a"` is compared as an object such as `{"name": "a"}`.
        let as_object =
            entries::bare_key(read).map(|property| entries::element(json.clone(), property));
        let element = as_object.as_ref().unwrap_or(json);
        let key = find::criteria(attributes, read, &arguments).unwrap_or_default();
        !key.is_empty() && key.iter().all(|part| part.is_in(element))
    })
}
