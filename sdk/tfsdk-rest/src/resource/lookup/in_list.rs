//! Reads all pages of a resource's list (a *walk*) to check whether it contains an object, or to find the objects with
//! given values. Refreshes, creates and deletes use this when a single read is inconclusive. For `id = "tea"`:
//!
//! | `GET /drinks` | [`Listed`] |
//! | --- | --- |
//! | `[{"id": "tea"}]` | `Yes` |
//! | `[{"id": "cola"}]` | `No` |
//! | `[{"id": "TEA"}]`, `[{"name": "Cola"}]`, or an error on page 2 | `Unknown` |
//!
//! `known` is a state or a plan that has the object's id, and the parents that select the list. `"TEA"` gives `Unknown`
//! because the server may have respelled the id.

use crate::convergence::is_respelled;
use crate::declaration::{Operation, Presence, Resource};
use crate::exchange::Exchange;
use crate::exchange::elements::{Elements, Found};
use crate::resource::identity;
use crate::resource::identity::likeness::Likeness;
use crate::value::{at, fill, put};
use crate::wire;
use crate::wire::request::{parameter_attribute, path};
use crate::wire::response;
use std::ops::ControlFlow;
use tfsdk::Value;
use tfsdk::value::json::Json;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Listed {
    Yes,
    /// The complete list lacks it.
    No,
    /// There is no list, it cannot be read to its end, or its elements do not show their ids.
    Unknown,
}

/// How much of a list a walk has seen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Seen {
    /// The walk has failed or stopped early.
    Part,
    /// Every page, but an element may have moved between two of them.
    AllPages,
    AllElements,
}

/// How much of a list to request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Pages {
    First,
    All,
}

/// What a list shows of one object.
pub(crate) struct Listing {
    pub listed: Listed,
    /// The object's element, if it is listed.
    pub element: Option<Json>,
}

impl Listing {
    pub(crate) fn without_element(listed: Listed) -> Self {
        Self {
            listed,
            element: None,
        }
    }
}

/// Whether the list has the object that `known` identifies. `Unknown` if the read itself searches the list.
pub(crate) async fn listed(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
) -> Listed {
    let (listing, _) = walk_list(declaration, exchange, known, |_| {}).await;
    listing.listed
}

/// Searches the list for the object, and calls `on_id` with each listed id on the way.
pub(crate) async fn walk_list(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
    mut on_id: impl FnMut(&Value),
) -> (Listing, Seen) {
    let Some((id_attribute, wanted_id)) = listed_id(declaration, known) else {
        return (Listing::without_element(Listed::Unknown), Seen::Part);
    };
    let mut listing = Listing::without_element(Listed::No);
    let seen = each_listed(declaration, exchange, known, |object, json| {
        let element_id = at(&object, id_attribute);
        on_id(element_id);
        if wanted_id == element_id && !has_other_parent(declaration, known, &object) {
            listing.listed = Listed::Yes;
            listing.element = Some(json.clone());
            return ControlFlow::Break(());
        }
        // This element may be the object, so the list can no longer prove its absence.
        if element_id.is_null() || is_respelled(wanted_id, element_id) {
            listing.listed = Listed::Unknown;
        }
        ControlFlow::Continue(())
    })
    .await;
    if listing.listed == Listed::No && seen != Seen::AllElements {
        listing.listed = Listed::Unknown;
    }
    (listing, seen)
}

/// Whether the `listed` object is in another parent or project than `known`. A list may span several, and the same id
/// can occur in each.
fn has_other_parent(declaration: &'static Resource, known: &Value, listed: &Value) -> bool {
    let mut names = wire::identity(declaration)
        .into_iter()
        .chain(scope(declaration));
    names.any(|name| {
        let (wanted, found) = (at(known, name), at(listed, name));
        !wanted.is_null() && !found.is_null() && !is_respelled(wanted, found)
    })
}

/// The attribute and the value by which the list would show the object. `None` if the read itself searches the list.
pub(crate) fn listed_id<'a>(
    declaration: &'static Resource,
    known: &'a Value,
) -> Option<(&'static str, &'a Value)> {
    if !declaration.binding.read.as_ref()?.among.is_empty() {
        return None;
    }
    let name = identity::own_id(declaration)?;
    let id = at(known, name);
    (!id.is_null()).then_some((name, id))
}

/// The listed objects whose values are like those of `expected`, as `fits` judges, such as [`Likeness::is_match`]. They
/// get the ids of their parents from `expected`, because elements often omit those.
pub(crate) async fn look_alikes(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    expected: &Value,
    fits: fn(Likeness) -> bool,
) -> Vec<Value> {
    let identity = wire::identity(declaration);
    let Some((id, parents)) = identity.split_last() else {
        return Vec::new();
    };
    let locating_attributes = Vec::from_iter(scope(declaration).chain(parents.iter().copied()));
    let mut similar = Vec::new();
    each_listed(declaration, exchange, expected, |mut object, _| {
        if fits(Likeness::of(declaration.attributes, id, expected, &object)) {
            fill(&mut object, &locating_attributes, expected);
            let is_repeated = similar
                .iter()
                .any(|other| identity::has_same_id(declaration, other, &object));
            if !is_repeated && identity::is_complete(declaration, &object) {
                similar.push(object);
            }
        }
        ControlFlow::Continue(())
    })
    .await;
    similar
}

/// The id of a listed element.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ListedId {
    pub id: Value,
    /// The element has no value for any argument that a create requires.
    pub is_bare: bool,
}

/// Whether a listed `object` has a required argument beside its ids.
pub(crate) fn has_required_value(declaration: &'static Resource, object: &Value) -> bool {
    let ids = wire::identity(declaration);
    declaration.attributes.iter().any(|attribute| {
        attribute.presence == Presence::Required
            && !ids.contains(&attribute.name)
            && !at(object, attribute.name).is_null()
    })
}

/// The values of `id_attribute` that the list has below the parents in `known`.
pub(crate) async fn listed_ids(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
    id_attribute: &str,
    pages: Pages,
) -> (Vec<ListedId>, Seen) {
    let mut parents = known.clone();
    put(&mut parents, id_attribute, Value::Null);
    let mut ids = Vec::new();
    let seen = each_in_pages(declaration, exchange, known, pages, |object, _| {
        if !has_other_parent(declaration, &parents, &object) {
            ids.push(ListedId {
                id: at(&object, id_attribute).clone(),
                is_bare: !has_required_value(declaration, &object),
            });
        }
        ControlFlow::Continue(())
    })
    .await;
    (ids, seen)
}

/// Calls `visit` with each listed object and its JSON. Skips those that are marked as deleted, or are of another
/// variant.
pub(crate) async fn each_listed(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
    visit: impl FnMut(Value, &Json) -> ControlFlow<()>,
) -> Seen {
    each_in_pages(declaration, exchange, known, Pages::All, visit).await
}

async fn each_in_pages(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
    pages: Pages,
    mut visit: impl FnMut(Value, &Json) -> ControlFlow<()>,
) -> Seen {
    let (attributes, soft_delete) = (declaration.attributes, declaration.binding.soft_delete);
    let Some(list) = collection(declaration) else {
        return Seen::Part;
    };
    let arguments = without_filters(declaration, list, known);
    let Ok(mut elements) = Elements::new(exchange, list, &arguments, None) else {
        return Seen::Part;
    };
    if pages == Pages::First {
        elements.limit_to_one_request();
    }
    loop {
        match elements.next().await {
            Ok(Found::Element(element))
                if response::is_excluded(attributes, soft_delete, &element.json) => {}
            Ok(Found::Element(element)) => {
                let object = response::decode(attributes, &element.json, "").value;
                if visit(object, &element.json).is_break() {
                    return Seen::Part;
                }
            }
            Ok(Found::End) if elements.unread().is_some() => return Seen::Part,
            Ok(Found::End) if elements.may_have_shifted() => return Seen::AllPages,
            Ok(Found::End) => return Seen::AllElements,
            Ok(Found::Gone(_)) | Err(_) => return Seen::Part,
        }
    }
}

/// The operation that lists the resource's objects.
pub(crate) fn collection(declaration: &'static Resource) -> Option<&'static Operation> {
    let binding = declaration.binding;
    binding.list.as_ref().or(binding.find)
}

/// `known` without the values that would only filter `list`. With `?color=red`, the list would lack an object whose
/// colour has changed. The values that locate the object, such as a project, stay.
pub(crate) fn without_filters(
    declaration: &'static Resource,
    list: &Operation,
    known: &Value,
) -> Value {
    let scope = Vec::from_iter(scope(declaration).chain(in_path(declaration, list)));
    let mut arguments = known.clone();
    let filters = list
        .query
        .iter()
        .filter_map(|(_, argument)| argument.source());
    for name in filters.filter(|name| !scope.contains(name)) {
        put(&mut arguments, name, Value::Null);
    }
    arguments
}

/// The attributes that locate the object without being in its path, such as `?project=` of its read.
pub(crate) fn scope(declaration: &'static Resource) -> impl Iterator<Item = &'static str> + use<> {
    let binding = declaration.binding;
    let of_item = binding
        .read
        .iter()
        .chain(&binding.delete)
        .flat_map(|item| item.query);
    let provided = binding.from_provider.iter().map(|(name, _)| *name);
    of_item
        .filter_map(|(_, argument)| argument.source())
        .chain(provided)
}

/// The attributes that fill the path of `operation`.
pub(crate) fn in_path(resource: &Resource, operation: &Operation) -> Vec<&'static str> {
    let declared = resource.binding.path_parameters;
    let attribute = |name| parameter_attribute(name, resource.attributes, declared);
    Vec::from_iter(path::parameters(operation.path).filter_map(attribute))
}
