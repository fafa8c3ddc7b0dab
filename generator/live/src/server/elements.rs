//! Checks the requests for one object of a list (`members`). The list must be that of one of the run's objects, and must
//! have the element: its URL need not lie below the parent's, and a server may ignore the parent in one that does.

use super::exchange::decoded;
use super::{Exchange, Lookup, Parameters, Route, Server, form, keys};
use crate::body;
use gen_model::model::{Body, Fact, Operation, Presence, Resource, Then};
use gen_search::tree;
use serde_json::Value as Json;
use tfsdk_conventions::placeholder::{self, ElementEdit, SPREAD};
use tfsdk_rest::observe::HttpRequest;

/// An operation that adds, updates or removes one element.
#[derive(Clone, Debug)]
pub(super) struct ElementWrite {
    route: Route,
    /// Where it has the values that identify an existing element.
    ids: Vec<Place>,
    /// Whether its path has a member that does not identify the element, and so may address anything.
    has_other_key: bool,
    listing: Listing,
}

#[derive(Clone, Debug)]
enum Place {
    /// By its placeholder.
    Path(String),
    Query(String),
    /// By its JSON pointer.
    Body(String),
}

#[derive(Clone, Debug)]
enum Listing {
    /// The JSON pointer of the list in the parent.
    Inline(String),
    Further(Box<Route>),
}

impl ElementWrite {
    pub(super) fn all_of(resource: &Resource) -> Vec<Self> {
        let all = resource.operations.then.iter();
        all.filter_map(|then| Self::of(then, resource)).collect()
    }

    fn of(then: &Then, resource: &Resource) -> Option<Self> {
        let (name, edit) = then.edited_object()?;
        let list = resource.attributes.get(name)?;
        let is_id = |address: &str| {
            let member = ElementEdit::parse(address)
                .and_then(|(_, _, member)| list.kind.object()?.find(member));
            let is_id = member
                .is_some_and(|one| one.presence == Presence::Computed || one.is(Fact::ElementKey));
            is_id && edit != ElementEdit::Add
        };
        let mut reads = resource.operations.then.iter();
        let listing = match reads.find(|read| read.supplied().iter().any(|one| one == name)) {
            Some(read) => Listing::Further(Box::new(Route::to_object(&read.call, resource))),
            None => Listing::Inline(body::as_pointer(&list.wire)),
        };
        Some(Self {
            route: Route::to_object(&without_element(&then.call), resource),
            has_other_key: (then.call.path_parameters.values())
                .any(|one| ElementEdit::parse(one).is_some() && !is_id(one)),
            ids: places(&then.call, is_id),
            listing,
        })
    }

    /// The values that identify the element in `request`, whose path has the `parameters`; `None` if one is missing.
    fn ids_in(&self, request: &HttpRequest, parameters: &Parameters) -> Option<Vec<String>> {
        let sent = form::fields(&request.body);
        let value = |place: &Place| match place {
            Place::Path(name) => parameters.get(name).cloned(),
            Place::Query(name) => {
                let mut all = request.query.iter().filter(|one| decoded(&one.0) == *name);
                all.next()
                    .filter(|_| all.next().is_none())
                    .map(|one| decoded(&one.1))
            }
            Place::Body(pointer) => keys::BodyKey::read(&sent, pointer),
        };
        self.ids.iter().map(value).collect()
    }
}

/// Where `operation` has the placeholders that `is_wanted` accepts.
fn places(operation: &Operation, is_wanted: impl Fn(&str) -> bool) -> Vec<Place> {
    let in_path = operation
        .path_parameters
        .values()
        .filter(|one| is_wanted(one));
    let mut all = Vec::from_iter(in_path.cloned().map(Place::Path));
    for (name, argument) in &operation.query {
        if argument.attribute().is_some_and(|one| is_wanted(one)) {
            all.push(Place::Query(name.clone()));
        }
    }
    for (mut steps, value) in tree::leaves(&keys::template(operation)) {
        if value
            .as_str()
            .and_then(placeholder::address)
            .is_some_and(&is_wanted)
        {
            steps.retain(|step| step != SPREAD);
            all.push(Place::Body(tree::pointer(&steps)));
        }
    }
    all
}

/// The operation with empty strings for the element in its template, which match any value.
fn without_element(operation: &Operation) -> Operation {
    let mut call = operation.clone();
    if let Body::Fixed(text) = &mut call.body {
        for address in operation
            .inputs()
            .filter(|one| ElementEdit::parse(one).is_some())
        {
            *text = text.replace(&format!("\"{{{address}}}\""), "\"\"");
        }
    }
    call
}

/// Whether `list` has all `ids` among its values.
fn has_all(list: &Json, ids: &[String]) -> bool {
    let values = Vec::from_iter(
        tree::leaves(list)
            .into_iter()
            .filter_map(|(_, one)| tree::text(one)),
    );
    ids.iter().all(|id| values.contains(id))
}

impl Server {
    /// Whether `request` writes an element of one of the run's objects; `None` if it is no request for an element.
    pub(super) async fn owns_element(&self, request: &HttpRequest) -> Option<bool> {
        let mut candidates = Vec::new();
        for (index, object) in self.state().objects.iter().enumerate().rev() {
            for write in &object.element_writes {
                candidates.extend(
                    write
                        .route
                        .matches(request)
                        .map(|found| (index, write.clone(), found)),
                );
            }
        }
        let mut verdict = None;
        for (index, write, found) in candidates {
            if self.is_own_element(index, &write, request, &found).await {
                return Some(true);
            }
            verdict = Some(false);
        }
        verdict
    }

    async fn is_own_element(
        &self,
        index: usize,
        write: &ElementWrite,
        request: &HttpRequest,
        found: &Parameters,
    ) -> bool {
        let object = self.object(index);
        let id = object.id();
        let is_own = |found: &Parameters| {
            let mut of_parent = found
                .iter()
                .filter(|(name, _)| ElementEdit::parse(name).is_none());
            of_parent.all(|(name, value)| id.get(name).is_none_or(|own| own == value))
        };
        let names_parent = id.keys().all(|name| found.contains_key(name));
        let Some(ids) = write
            .ids_in(request, found)
            .filter(|ids| names_parent || !ids.is_empty() && !write.has_other_key)
        else {
            return false;
        };
        if !object.is_alive() || !is_own(found) || !self.owns(index, id).await {
            return false;
        }
        match &write.listing {
            _ if ids.is_empty() => true,
            Listing::Inline(pointer) => match self.read(index, id).await {
                Lookup::Found(parent) => parent
                    .pointer(pointer)
                    .is_some_and(|list| has_all(list, &ids)),
                _ => false,
            },
            // The provider has just read all pages.
            Listing::Further(route) => self.traffic().iter().any(|read: &Exchange| {
                let is_list = route
                    .matches(&read.request)
                    .is_some_and(|found| is_own(&found));
                is_list && read.is_success() && has_all(&read.body, &ids)
            }),
        }
    }
}
