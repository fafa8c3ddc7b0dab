//! Keeps the writes of one run from undoing each other where several resources read one object and write it back: a
//! parent and its elements, or the owners of a shared collection. They write in turn, and each applies the others' latest
//! *edits* to its read, which may lag behind them.
//!
//! ```text
//! rule a  GET {"rules": []}  PUT {"rules": [a]}       records the edit "add a"
//! rule b  GET {"rules": []}  PUT {"rules": [a, b]}    the read lacks that edit, so it is applied first
//! ```
//!
//! | Question | Module |
//! | --- | --- |
//! | Which object is shared, and whose turn is it? | This file |
//! | Which edits has an accepted request made? | `record` |

mod record;

pub(crate) use record::{record_member, record_update};

use super::lock::{self, Lock};
use crate::client::edits::Recorded;
use crate::declaration::{Element, Operation, Resource};
use crate::exchange::Exchange;
use crate::failure::Failure;
use crate::resource::lookup::in_list::in_path;
use crate::resource::waiting::consistency;
use crate::resource::write::Write;
use crate::resource::{RestResource, members};
use crate::value::pointer;
use crate::value::{at, untyped};
use crate::wire;
use crate::wire::request::losses::Collection;
use crate::wire::request::{Content, Masks, View};
use crate::wire::request::{Request, path};
use tfsdk::Value;
use tfsdk::value::json::Json;

/// Waits until no other resource of this process writes the object. `None` if it is not shared.
pub(crate) async fn take_turn(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
) -> Result<Option<Lock>, Failure> {
    let Some(object_name) = shared_name(resource, exchange, known) else {
        return Ok(None);
    };
    if let Some(lock) = lock::try_acquire(&object_name) {
        return Ok(Some(lock));
    }
    let lock = lock::acquire(&object_name, exchange.context);
    match resource.writing() {
        // After a conflict, the holder of the lock waits until the running writes to related objects have ended (see
        // `siblings`). This write must not count as running while it waits, or each would wait for the other.
        Some(writing) => writing.standing_by(lock).await.map(Some),
        None => lock.await.map(Some),
    }
}

/// Like `take_turn`, for all requests of an update. An element takes its turn for each write of its parent instead.
pub(crate) async fn take_turn_for_update(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
) -> Result<Option<Lock>, Failure> {
    match resource.declaration.binding.element {
        None => take_turn(resource, exchange, known).await,
        Some(_) => Ok(None),
    }
}

/// The edits of this run that a read for `write` may still lack: those within the time for which reads may lag.
pub(crate) fn recent_edits(write: Write<'_>) -> Vec<Recorded> {
    let Some(object) = shared_name(write.resource, write.exchange, write.arguments) else {
        return Vec::new();
    };
    let lag = consistency::lag(write.resource.declaration, write.exchange);
    write.exchange.client.edits.within(&object, lag)
}

/// The name under which all resources know the object that `known` is or belongs to: the URL of its read. `None` if no
/// other request of this run may write it.
pub(crate) fn shared_name(
    resource: &RestResource,
    exchange: &Exchange<'_>,
    known: &Value,
) -> Option<String> {
    let declaration = resource.declaration;
    let read = declaration.binding.read.as_ref()?;
    if !is_shared(resource, read) {
        return None;
    }
    let path = Request::path_of(read, exchange.source(known)).ok()?;
    let mut name = exchange.client.base_url(read)? + &path;
    // A read such as `GET /pet?id=1` has the same path for many objects, so the keys outside the path are appended. An
    // element appends none, since all elements must get the name of their parent.
    if declaration.binding.element.is_none() {
        for key in wire::identity(declaration) {
            if !in_path(declaration, read).contains(&key) {
                name += &untyped::json(at(known, key))
                    .unwrap_or_default()
                    .to_string();
            }
        }
    }
    Some(name)
}

/// Whether several requests of a run may write the object: it is the parent of elements, has a collection under `own:
/// listed`, or has one under `members`.
fn is_shared(resource: &RestResource, read: &Operation) -> bool {
    let declaration = resource.declaration;
    if declaration.binding.element.is_some() {
        return true;
    }
    // The URL of a list names no single object.
    let is_read_from_list = !read.among.is_empty();
    if is_read_from_list {
        return false;
    }
    !declaration.binding.owns_listed.is_empty()
        || declaration
            .attributes
            .iter()
            .any(|attribute| members::has_members(declaration, attribute))
        || !element_types(resource).is_empty()
}

/// A resource type whose objects are elements of a shared object.
struct ElementType {
    declaration: &'static Resource,
    element: &'static Element,
}

/// The provider's types that are elements of the object that `resource` reads.
fn element_types(resource: &RestResource) -> Vec<ElementType> {
    let provider = resource.client.as_ref().and_then(|client| client.provider);
    let (Some(provider), Some(own_read)) = (provider, &resource.declaration.binding.read) else {
        return Vec::new();
    };
    let mut types = Vec::new();
    for &declaration in provider.resources {
        if let (Some(element), Some(read)) =
            (declaration.binding.element, &declaration.binding.read)
            && has_same_path(own_read, read)
        {
            types.push(ElementType {
                declaration,
                element,
            });
        }
    }
    types
}

/// The collections in the object that `resource` reads whose elements are resources.
pub(crate) fn collections_in(resource: &RestResource) -> Vec<Collection<'static>> {
    let collection = |one: ElementType| Collection {
        type_name: one.declaration.type_name,
        attributes: one.declaration.attributes,
        pointer: pointer::of(one.element.at),
        config: &Value::Null,
        prior: &Value::Null,
        whole: None,
    };
    element_types(resource)
        .into_iter()
        .map(collection)
        .collect()
}

/// The resource type that manages the parent of the element `resource`, if the provider has one.
pub(crate) fn parent_type(resource: &RestResource) -> Option<&'static Resource> {
    let own_read = resource.declaration.binding.read.as_ref()?;
    let mut types = resource
        .client
        .as_ref()?
        .provider?
        .resources
        .iter()
        .copied();
    types.find(|one| {
        let mut read = one.binding.read.iter();
        one.binding.element.is_none()
            && read.any(|read| read.among.is_empty() && has_same_path(own_read, read))
    })
}

/// `object`, as just read, without the masks in the elements that other resource types manage. Only their declarations
/// say which properties are secrets.
pub(crate) fn without_secrets_of_elements(write: Write<'_>, mut object: Json) -> Json {
    if View::of(write.operation) != View::Whole || !write.is_main() {
        return object;
    }
    for one in collections_in(write.resource) {
        if let Some(collection) = object.pointer_mut(&one.pointer) {
            let masks = Masks::of(
                one.attributes,
                Content::unchanged(&Value::Null),
                &Value::Null,
            );
            *collection = masks.strip(collection);
        }
    }
    object
}

/// Whether both operations have one path, apart from the names of its parameters.
fn has_same_path(left: &Operation, right: &Operation) -> bool {
    let shape = |operation: &Operation| {
        let segments = path::segments(operation.path);
        Vec::from_iter(segments.map(|segment| {
            if segment.starts_with('{') {
                "{}"
            } else {
                segment
            }
        }))
    };
    left.server == right.server && shape(left) == shape(right)
}
