//! Imports an object by a *lookup*: an import ID that has `attribute:value` terms in place of the id. This file picks
//! the list to search, finds the one element with those values, and stores its real ids. `terms` parses the text.
//!
//! ```text
//! terraform import kiosk_drink.tea north/slug:tea
//! GET /stands/north/drinks/slug:tea -> 404                          a real id may have a colon, and would win
//! GET /stands/north/drinks          -> [{"id": 7, "slug": "tea"}]   the state gets stand = "north", id = 7
//! ```

use super::terms::{Grammar, Terms};
use super::{id, put_parts};
use crate::client::parameters;
use crate::declaration::{DataSource, Operation, Presence, Resource};
use crate::exchange::lookup::{Asker, Query};
use crate::failure::Failure;
use crate::hooks::{Known, Owner};
use crate::resource::identity::schema::names_in;
use crate::resource::identity::{self, is_from_provider};
use crate::resource::lookup::in_list;
use crate::resource::{RestResource, read};
use crate::value::{at, declared};
use crate::wire;
use crate::wire::request::{parameter_attribute, path};
use tfsdk::Value;
use tfsdk::resource::ImportRequest;

/// The most attributes that advice names.
const MAX_KEYS: usize = 30;

const NEEDS_LIST: &str =
    "an import by other values than the ID needs the resource's `list` in the mapping.";

/// An operation that lists the resource's objects.
#[derive(Clone, Copy)]
struct List {
    operation: &'static Operation,
    /// The data source that declares it; `None` if the resource does.
    data_source: Option<&'static DataSource>,
}

impl List {
    /// Whether the list has a query parameter for the attribute `name`.
    fn filters_by(self, name: &str) -> bool {
        let mut query = self.operation.query.iter();
        query.any(|(_, argument)| argument.source() == Some(name))
    }
}

/// The state for an ID that is a lookup, built on the empty state `blank`. `None` for any other ID.
pub(super) async fn import_by_lookup(
    resource: &RestResource,
    request: &ImportRequest<'_>,
    blank: &Value,
) -> Result<Option<Value>, Failure> {
    if !request.id.contains(':') {
        return Ok(None);
    }
    // Any list will do for parsing. The best one is chosen once the terms are known.
    let Some(list) = any_list(resource) else {
        return Ok(None);
    };
    let Some(terms) = grammar(resource.declaration, list).parse(request.id) else {
        return Ok(None);
    };
    if is_real_id(resource, request, blank.clone()).await? {
        return Ok(None);
    }
    let terms = terms
        .and_then(|terms| with_parents(resource, list, terms))
        .map_err(|failure| failure.and(&lookup_advice(resource).unwrap_or_default()))?;
    let list = best_list(resource, &terms.sought).unwrap_or(list);
    find_by(resource, request, list, &terms, blank)
        .await
        .map(Some)
}

/// Adds to the `failure` for a malformed `id` how to write a lookup, or what the mapping lacks for one.
pub(super) fn suggest_lookup(resource: &RestResource, id: &str, failure: Failure) -> Failure {
    match lookup_advice(resource) {
        Some(advice) => failure.and(&advice),
        None if id.contains(':') => failure.for_maintainer(NEEDS_LIST),
        None => failure,
    }
}

/// Explains the format of a lookup; `None` if the resource has no list.
pub(super) fn lookup_advice(resource: &RestResource) -> Option<String> {
    let grammar = grammar(resource.declaration, any_list(resource)?);
    let parents = String::from_iter(grammar.parents.iter().map(|name| format!("<{name}>/")));
    let keys = grammar
        .keys()
        .take(MAX_KEYS)
        .reduce(|all, one| format!("{all}`, `{one}"))?;
    Some(format!(
        "To look the object up, write {parents}<attribute>:<value>, with commas between several values. The \
         attributes include `{keys}`."
    ))
}

/// Whether the imported `state` has an id that looks like a misspelled lookup, such as `nmae:tea`.
pub(crate) fn resembles_lookup(resource: &RestResource, state: &Value) -> bool {
    let mut texts = wire::identity(resource.declaration)
        .into_iter()
        .filter_map(|name| at(state, name).as_str());
    texts.any(|text| text.contains(':')) && any_list(resource).is_some()
}

fn any_list(resource: &RestResource) -> Option<List> {
    best_list(resource, &[])
}

/// Of the lists of the resource and of its data source, the one with the most filters for the `sought` attributes.
fn best_list(resource: &RestResource, sought: &[String]) -> Option<List> {
    let declaration = resource.declaration;
    let binding = declaration.binding;
    // A singleton accepts any import ID, and needs no lookup.
    if binding.import_id.is_empty() {
        return None;
    }
    let read = binding.read.as_ref()?;
    let searching_read = (!read.among.is_empty()).then_some(read);
    let of_resource = binding
        .list
        .iter()
        .chain(searching_read)
        .map(|operation| List {
            operation,
            data_source: None,
        });
    let provider = resource.client.as_ref().and_then(|client| client.provider);
    // A data source with the same name and read returns the same objects, and its search may have more filters.
    let of_data_source = provider
        .into_iter()
        .flat_map(|provider| provider.data_sources)
        .filter(|source| source.type_name == declaration.type_name && source.read.path == read.path)
        .filter_map(|source| {
            Some(List {
                operation: &source.search?.list,
                data_source: Some(*source),
            })
        });
    let count_unfiltered =
        |list: &List| sought.iter().filter(|name| !list.filters_by(name)).count();
    of_resource
        .chain(of_data_source)
        .min_by_key(count_unfiltered)
}

/// Works out which attributes select `list`, and so come before the terms in an import ID.
fn grammar(declaration: &'static Resource, list: List) -> Grammar {
    let (attributes, binding) = (declaration.attributes, declaration.binding);
    let path_parameters = list
        .data_source
        .map_or(binding.path_parameters, |source| source.path_parameters);
    let in_path = Vec::from_iter(
        path::parameters(list.operation.path)
            .filter_map(|parameter| parameter_attribute(parameter, attributes, path_parameters)),
    );
    // No element of the list shows an unreturned value. If the read needs it, as in `?project=`, it has to come from
    // the import ID or the provider block.
    let is_unreturned = |name: &&str| {
        !in_path.contains(name)
            && declared(attributes, name).is_some_and(|attribute| !attribute.returned)
    };
    let needed_by_read = names_in(binding.import_id)
        .filter(is_unreturned)
        .filter(|name| in_list::scope(declaration).any(|locating| locating == *name));
    let from_provider = binding.from_provider.iter().map(|(name, _)| *name);
    Grammar {
        attributes,
        parents: in_path.iter().copied().chain(needed_by_read).collect(),
        own_parents: in_path
            .iter()
            .copied()
            .filter(|name| !is_from_provider(declaration, name))
            .collect(),
        scope: from_provider
            .filter(is_unreturned)
            .filter(|name| list.filters_by(name))
            .collect(),
    }
}

/// Whether the ID, parsed in one of the resource's ordinary formats, finds an object.
async fn is_real_id(
    resource: &RestResource,
    request: &ImportRequest<'_>,
    mut state: Value,
) -> Result<bool, Failure> {
    let declaration = resource.declaration;
    let parsed =
        id::parse(declaration, request.id).and_then(|parts| put_parts(resource, parts, &mut state));
    if parsed.is_err() {
        return Ok(false);
    }
    let exchange = resource.exchange(resource.client()?, request.context, Known::nothing());
    match read::fetch_main(declaration, &exchange, &state).await {
        Ok(found) => Ok(found.is_some()),
        Err(failure) if rejects_id(declaration, &failure) => Ok(false),
        Err(failure) => Err(failure),
    }
}

/// Whether the read's `failure` only means that the text is no id, as for `slug:tea` where the API expects a number.
fn rejects_id(declaration: &'static Resource, failure: &Failure) -> bool {
    if failure.is_invalid_request() {
        return true;
    }
    // Servers also fail in these ways on an id that they cannot have assigned. If users choose the ids, any text may be
    // one, so the failure is reported.
    let is_odd_refusal = failure.is_forbidden() || matches!(failure.status(), Some(405 | 500));
    is_odd_refusal
        && identity::own_id_attribute(declaration)
            .is_some_and(|id| id.presence != Presence::Required)
}

/// Adds the provider's defaults, and checks that the list can be addressed.
fn with_parents(resource: &RestResource, list: List, mut terms: Terms) -> Result<Terms, Failure> {
    let declaration = resource.declaration;
    let (attributes, from) = (declaration.attributes, declaration.binding.from_provider);
    // A missing default is no error here, because the check below has the better message.
    let is_needed = |_: &str| false;
    parameters::fill_needed(
        resource.client()?,
        attributes,
        from,
        &mut terms.values,
        is_needed,
    )?;
    let parents = grammar(declaration, list).parents;
    match parents
        .iter()
        .find(|name| at(&terms.values, name).is_null())
    {
        Some(name) => Err(Failure::new(format!("The import ID lacks `{name}`."))),
        None => Ok(terms),
    }
}

/// Searches `list`, and returns the state with the ids of the one element that has the values of `terms`.
async fn find_by(
    resource: &RestResource,
    request: &ImportRequest<'_>,
    list: List,
    terms: &Terms,
    blank: &Value,
) -> Result<Value, Failure> {
    let declaration = resource.declaration;
    let (binding, grammar) = (declaration.binding, grammar(declaration, list));
    let parents = [grammar.parents, grammar.scope].concat();
    let known = Known::nothing().config(&terms.values);
    let mut exchange = resource.exchange(resource.client()?, request.context, known);
    if let Some(source) = list.data_source {
        exchange = exchange.with_hooks(Owner::DataSource(source), known);
        exchange.path_parameters = source.path_parameters;
    }
    // The parents come from the import ID, and the other ids from the element.
    let state_of = |element: &Value| {
        let mut parts = id::Parts::new();
        let ids = names_in(binding.import_id).chain(wire::identity(declaration));
        for name in ids.chain(parents.iter().copied()) {
            let source = if parents.contains(&name) {
                &terms.values
            } else {
                element
            };
            parts.push((name.to_owned(), at(source, name).clone()));
        }
        let mut state = blank.clone();
        put_parts(resource, parts, &mut state).map(|()| state)
    };
    // If several elements match, the error names their import IDs.
    let import_id_of = |element: &Value| id::of_object(declaration, &state_of(element).ok()?);
    let from_provider = binding.from_provider.iter().map(|(name, _)| *name);
    let query = Query {
        list: list.operation,
        attributes: declaration.attributes,
        soft_delete: binding.soft_delete,
        arguments: &terms.values,
        sought: terms.sought.iter().map(String::as_str).collect(),
        // If elements show such a value, as they may the default project, it must match too.
        scope: from_provider
            .filter(|name| !parents.contains(name))
            .collect(),
        asker: Asker::Import(&import_id_of),
    };
    let state = state_of(&query.find(&exchange).await?)?;
    match identity::missing_identity(declaration, &state).first() {
        Some(name) => Err(Failure::new(format!(
            "The list has the object, but not its `{name}`. Import it by its ID."
        ))),
        None => Ok(state),
    }
}
