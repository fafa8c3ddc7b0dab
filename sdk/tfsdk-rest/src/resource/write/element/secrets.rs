//! Records the secrets that the write of a parent may have erased, because the provider does not know their values.
//! `side_effects::erased` warns of them. The resource is one *element* of a collection in that parent, as `bob` is
//! below, and the other elements are its *siblings*.
//!
//! ```text
//! GET       {"users": [{"name": "ann", "key": "****"}]}
//! PUT       {"users": [{"name": "ann"}, {"name": "bob", "key": "s3cret"}]}
//! response  {"users": [{"name": "ann"}, {"name": "bob", "key": "****"}]}      ann has lost her key
//! ```

use super::Intent;
use super::parent::Parent;
use crate::declaration::Kind;
use crate::resource::concurrency::shared_object;
use crate::resource::lookup::find;
use crate::resource::ownership::shared_collections;
use crate::resource::write::Write;
use crate::value::decode_quietly;
use crate::wire::request::{Content, Masks, Phase, is_merge_patch, unseen_secrets};
use tfsdk::value::json::Json;

/// Records the paths of the secrets that `body`, the parent that was sent, may have erased. `returned` is the parent in
/// the response, or `None` if the response lacks it or is a 5xx.
pub(super) fn note_erased(
    write: Write<'_>,
    parent: &Parent,
    intent: Intent,
    body: &Json,
    returned: Option<&Json>,
) {
    let declaration = write.resource.declaration;
    let (masks, before) = (&parent.masks, &parent.with_masks);
    let mut erased = match returned {
        Some(after) => masks.erased(before, after),
        // Without a response to compare, every masked secret that the body has left out may be gone.
        None => {
            let without_secrets = masks.strip(before);
            masks.erased(before, &without_secrets)
        }
    };
    if replaces_siblings(write, parent, intent, body) {
        // No read shows these secrets even as masks, so nothing can prove that they remain.
        erased.extend(unseen_secrets(
            declaration.attributes,
            before,
            parent.collection.element.at,
        ));
    }
    if let Some(after) = returned {
        // A sibling's secret is also lost if the server has put a plain value, such as a default, in its place. In the
        // resource's own element, the write may have set that value on purpose.
        let mut overwritten = masks.overwritten(before, after);
        overwritten.extend(masks_sent_as_values(write, parent, after));
        // `write.arguments` has the key of the resource's own element, so this keeps the paths into siblings.
        overwritten.retain(|path| {
            shared_collections::is_in_foreign_element(declaration, path, write.arguments)
        });
        erased.extend(overwritten);
    }
    // The parent may also have collections whose elements other resource types manage.
    erased.extend(shared_object::unseen_secrets_of_other_types(
        write.resource,
        body,
    ));
    write.exchange.omitted_secrets().add_paths(erased);
}

/// Whether `body` sends other elements back whole. A merge patch merges the entries of a map, so those keep their
/// secrets.
fn replaces_siblings(write: Write<'_>, parent: &Parent, intent: Intent, body: &Json) -> bool {
    let own_elements = match intent {
        Intent::Put => 1,
        Intent::Remove => 0,
    };
    let has_siblings = parent.collection.elements(body).len() > own_elements;
    let is_map = parent.collection.read.entries.is_some();
    let merges_entries = is_merge_patch(write.operation) && is_map;
    has_siblings && !merges_entries
}

/// The paths of the siblings' secrets that were sent back as masks, because they looked like real values. A create
/// reveals that: if its secret `s3cret` is returned as `x9f2`, then the server masks that property in every element.
fn masks_sent_as_values(write: Write<'_>, parent: &Parent, returned: &Json) -> Vec<String> {
    // With a hook or an expression, the returned secret may differ because it was converted.
    if write.decision.phase != Phase::Create || write.exchange.transforms.is_some() {
        return Vec::new();
    }
    let attributes = write.resource.declaration.attributes;
    let key =
        find::criteria(attributes, parent.collection.read, write.arguments).unwrap_or_default();
    let has_key = |element: &&Json| !key.is_empty() && key.iter().all(|part| part.is_in(element));
    let elements = parent.collection.elements(returned);
    let Some(created) = elements.into_iter().find(has_key) else {
        return Vec::new();
    };
    let configured = Content::unchanged(write.decision.content().config);
    let masks = Masks::of(
        attributes,
        configured,
        &decode_quietly(&Kind::Object(attributes), created),
    );
    // Stripping the parent again removes exactly the values that are masks by this new knowledge.
    let stripped_again = masks.strip(&parent.without_masks);
    masks.erased(&parent.without_masks, &stripped_again)
}
