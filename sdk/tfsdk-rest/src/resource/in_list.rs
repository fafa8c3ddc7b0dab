//! Reads all pages of a resource's list (a *walk*) to check whether it contains an object, or to find the objects with
//! given values. Refreshes, creates and deletes use this when a single read is inconclusive.

use super::RestResource;
use super::evidence::Likeness;
use crate::convergence::is_respelled;
use crate::declaration::{Operation, Resource};
use crate::exchange::Exchange;
use crate::exchange::elements::{Elements, Found};
use crate::value::{at, fill, put};
use crate::wire::request::{parameter_attribute, path};
use crate::wire::response;
use tfsdk::Value;
use tfsdk::value::json::Json;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Listed {
    Yes,
    /// The complete list lacks it.
    No,
    /// There is no list, it cannot be read to its end, or its elements do not show their ids.
    Unknown,
}

/// How much of a list a walk has seen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Seen {
    Part,
    /// Every page, but an element may have moved between two of them.
    AllPages,
    AllElements,
}

/// The attributes that fill the path of `operation`.
pub(super) fn in_path(resource: &Resource, operation: &Operation) -> Vec<&'static str> {
    let declared = resource.binding.path_parameters;
    let attribute = |name| parameter_attribute(name, resource.attributes, declared);
    Vec::from_iter(path::parameters(operation.path).filter_map(attribute))
}

impl RestResource {
    pub(super) fn collection(&self) -> Option<&'static Operation> {
        let binding = self.declaration.binding;
        binding.list.as_ref().or(binding.find)
    }

    /// `known` without the values that would only filter `list`. Those that locate the object, such as a
    /// project, stay.
    pub(super) fn without_filters(&self, list: &Operation, known: &Value) -> Value {
        let scope = Vec::from_iter(self.scope().chain(in_path(self.declaration, list)));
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
    pub(super) fn scope(&self) -> impl Iterator<Item = &'static str> + use<> {
        let binding = self.declaration.binding;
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
    pub(super) async fn listed(&self, exchange: &Exchange<'_>, known: &Value) -> Listed {
        self.walk_list(exchange, known, &mut None, |_| {}).await.0
    }

    /// The attribute and the value by which the list would show the object.
    pub(super) fn listed_id<'a>(&self, known: &'a Value) -> Option<(&'static str, &'a Value)> {
        let read = self.declaration.binding.read.as_ref();
        let name = self
            .identity()
            .pop()
            .filter(|_| read.is_some_and(|read| read.among.is_empty()))?;
        Some((name, at(known, name))).filter(|(_, id)| !id.is_null())
    }

    /// Searches the list for the object, and also returns how much of the list was read. Sets `found` to the object's
    /// element, and calls `see` with each listed id.
    pub(super) async fn walk_list(
        &self,
        exchange: &Exchange<'_>,
        known: &Value,
        found: &mut Option<Json>,
        mut see: impl FnMut(&Value),
    ) -> (Listed, Seen) {
        let Some((id, _)) = self.listed_id(known) else {
            return (Listed::Unknown, Seen::Part);
        };
        let identity = self.identity();
        let mut listed = Listed::No;
        let seen = self.each_listed(exchange, known, |element, json| {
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
                    .chain(self.scope())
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
    pub(super) async fn look_alikes(
        &self,
        exchange: &Exchange<'_>,
        expected: &Value,
        fits: fn(Likeness) -> bool,
    ) -> Vec<Value> {
        let identity = self.identity();
        let Some((id, parents)) = identity.split_last() else {
            return Vec::new();
        };
        let (mut found, scope) = (
            Vec::new(),
            Vec::from_iter(self.scope().chain(parents.iter().copied())),
        );
        self.each_listed(exchange, expected, |mut element, _| {
            if fits(Likeness::of(
                self.declaration.attributes,
                id,
                expected,
                &element,
            )) {
                fill(&mut element, &scope, expected);
                let is_new = !found.iter().any(|other| self.has_same_id(other, &element));
                if is_new && self.missing_identity(&element).is_empty() {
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
        &self,
        exchange: &Exchange<'_>,
        known: &Value,
        mut goes_on: impl FnMut(Value, &Json) -> bool,
    ) -> Seen {
        let (attributes, deleted) = (
            self.declaration.attributes,
            self.declaration.binding.soft_delete,
        );
        let open =
            |list| Elements::new(exchange, list, &self.without_filters(list, known), None).ok();
        let Some(mut elements) = self.collection().and_then(open) else {
            return Seen::Part;
        };
        loop {
            match elements.next().await {
                Ok(Found::Element(one))
                    if response::is_excluded(attributes, deleted, &one.json) => {}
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
}
