//! Reads all pages of a resource's list (a *walk*) to check whether it contains an object, or to find the objects with
//! given values. Refreshes, creates and deletes use this when a single read is inconclusive.

use crate::convergence::is_respelled;
use crate::declaration::{Operation, Resource};
use crate::exchange::Exchange;
use crate::exchange::elements::{Elements, Found};
use crate::resource::identity;
use crate::resource::identity::evidence::Likeness;
use crate::value::{at, fill, put};
use crate::wire;
use crate::wire::request::{parameter_attribute, path};
use crate::wire::response;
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
    Part,
    /// Every page, but an element may have moved between two of them.
    AllPages,
    AllElements,
}

/// The attributes that fill the path of `operation`.
pub(crate) fn in_path(resource: &Resource, operation: &Operation) -> Vec<&'static str> {
    let declared = resource.binding.path_parameters;
    let attribute = |name| parameter_attribute(name, resource.attributes, declared);
    Vec::from_iter(path::parameters(operation.path).filter_map(attribute))
}

pub(crate) fn collection(declaration: &'static Resource) -> Option<&'static Operation> {
    let binding = declaration.binding;
    binding.list.as_ref().or(binding.find)
}

/// `known` without the values that would only filter `list`. Those that locate the object, such as a
/// project, stay.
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

/// The attributes that locate the object without being in its path.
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

/// Whether the list has the object that `known` identifies. `Unknown` if the read itself searches the list.
pub(crate) async fn listed(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
) -> Listed {
    walk_list(declaration, exchange, known, &mut None, |_| {})
        .await
        .0
}

/// The attribute and the value by which the list would show the object.
pub(crate) fn listed_id<'a>(
    declaration: &'static Resource,
    known: &'a Value,
) -> Option<(&'static str, &'a Value)> {
    let read = declaration.binding.read.as_ref();
    let name = wire::identity(declaration)
        .pop()
        .filter(|_| read.is_some_and(|read| read.among.is_empty()))?;
    Some((name, at(known, name))).filter(|(_, id)| !id.is_null())
}

/// Searches the list for the object, and also returns how much of the list was read. Sets `found` to the object's
/// element, and calls `see` with each listed id.
pub(crate) async fn walk_list(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
    found: &mut Option<Json>,
    mut see: impl FnMut(&Value),
) -> (Listed, Seen) {
    let Some((id, _)) = listed_id(declaration, known) else {
        return (Listed::Unknown, Seen::Part);
    };
    let identity = wire::identity(declaration);
    let mut listed = Listed::No;
    let seen = each_listed(declaration, exchange, known, |element, json| {
        let is_elsewhere = |name: &str| {
            let [wanted, other] = [known, &element].map(|object| at(object, name));
            !wanted.is_null() && !other.is_null() && !is_respelled(wanted, other)
        };
        let [wanted, other] = [known, &element].map(|object| at(object, id));
        see(other);
        if wanted == other
            && !identity
                .iter()
                .copied()
                .chain(scope(declaration))
                .any(is_elsewhere)
        {
            (listed, *found) = (Listed::Yes, Some(json.clone()));
        } else if other.is_null() || is_respelled(wanted, other) {
            listed = Listed::Unknown;
        }
        listed != Listed::Yes
    });
    match (seen.await, listed) {
        (seen, Listed::No) if seen != Seen::AllElements => (Listed::Unknown, seen),
        (seen, listed) => (listed, seen),
    }
}

/// The listed objects for which `fits` accepts the comparison with `expected`, with their parents' ids filled in.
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
    let (mut found, scope) = (
        Vec::new(),
        Vec::from_iter(scope(declaration).chain(parents.iter().copied())),
    );
    each_listed(declaration, exchange, expected, |mut element, _| {
        if fits(Likeness::of(declaration.attributes, id, expected, &element)) {
            fill(&mut element, &scope, expected);
            let is_new = !found
                .iter()
                .any(|other| identity::has_same_id(declaration, other, &element));
            if is_new && identity::missing_identity(declaration, &element).is_empty() {
                found.push(element);
            }
        }
        true
    })
    .await;
    found
}

/// Calls `goes_on` with each listed object, until it returns false.
async fn each_listed(
    declaration: &'static Resource,
    exchange: &Exchange<'_>,
    known: &Value,
    mut goes_on: impl FnMut(Value, &Json) -> bool,
) -> Seen {
    let (attributes, deleted) = (declaration.attributes, declaration.binding.soft_delete);
    let open = |list| {
        Elements::new(
            exchange,
            list,
            &without_filters(declaration, list, known),
            None,
        )
        .ok()
    };
    let Some(mut elements) = collection(declaration).and_then(open) else {
        return Seen::Part;
    };
    loop {
        match elements.next().await {
            Ok(Found::Element(one)) if response::is_excluded(attributes, deleted, &one.json) => {}
            Ok(Found::Element(one)) => {
                if !goes_on(response::decode(attributes, &one.json, "").value, &one.json) {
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
