//! Finds the secrets in the elements that other resource types manage, which a write of the whole object cannot send
//! back. Only the declarations of those types say which properties are secrets.
//!
//! ```text
//! GET /teams/1  {"name": "a", "hooks": [{"url": "…", "token": "****"}]}    `acme_hook` manages the hooks
//! PUT /teams/1  {"name": "b", "hooks": [{"url": "…"}]}                     the tokens may be erased
//! ```
//!
//! An *unseen* secret is one that the read lacks altogether, even as a mask.

use super::{ElementType, element_types};
use crate::resource::RestResource;
use crate::resource::write::Write;
use crate::value::pointer;
use crate::wire::request::{Content, Masks, View, unseen_secrets};
use tfsdk::Value;
use tfsdk::value::json::Json;

/// For the main write of a parent that replaces all of it: returns `object`, as just read, without the masks in such
/// elements. Records their masked and unseen secrets as omitted, so that the apply warns of them.
pub(crate) fn without_secrets_of_elements(write: Write<'_>, mut object: Json) -> Json {
    if View::of(write.operation) != View::Whole || !write.is_main() {
        return object;
    }
    for ElementType {
        declaration,
        element,
    } in element_types(write.resource)
    {
        let Some(collection) = object.pointer_mut(&pointer::of(element.at)) else {
            continue;
        };
        if !has_elements(collection) {
            continue;
        }
        // This resource knows no values of those elements, so masks are recognised by their looks alone.
        let masks = Masks::of(
            declaration.attributes,
            Content::unchanged(&Value::Null),
            &Value::Null,
        );
        let stripped = masks.strip(collection);
        // The paths that stripping has removed are those of the masks.
        let masked = masks.erased(collection, &stripped);
        let name = element.at.trim_start_matches('/');
        let mut omitted = write.exchange.omitted_secrets();
        omitted.add_paths(masked.iter().map(|path| format!("{name}/{path}")));
        omitted.add_paths(unseen_secrets(declaration.attributes, collection, name));
        *collection = stripped;
    }
    object
}

/// For the write of an element, whose `body` is the whole parent: the paths of the unseen secrets in the parent's other
/// collections. `write::element::secrets` checks the element's own collection.
pub(crate) fn unseen_secrets_of_other_types(resource: &RestResource, body: &Json) -> Vec<String> {
    let own_collection = resource.declaration.binding.element.map(|own| own.at);
    let mut paths = Vec::new();
    for ElementType {
        declaration,
        element,
    } in element_types(resource)
    {
        if Some(element.at) != own_collection
            && let Some(collection) = body.pointer(&pointer::of(element.at))
            && has_elements(collection)
        {
            paths.extend(unseen_secrets(
                declaration.attributes,
                collection,
                element.at,
            ));
        }
    }
    paths
}

fn has_elements(json: &Json) -> bool {
    match json {
        Json::Array(elements) => !elements.is_empty(),
        Json::Object(entries) => !entries.is_empty(),
        _ => false,
    }
}
