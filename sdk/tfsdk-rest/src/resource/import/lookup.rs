//! Imports an object by a *lookup*: an import ID that has `attribute:value` terms in place of the id. This file finds the
//! one listed element with those values, and stores its real ids. `terms` parses the text, and `lists` picks the list.
//!
//! ```text
//! terraform import kiosk_drink.tea north/slug:tea
//! GET /stands/north/drinks/slug:tea -> 404                          a real id may have a colon, and would win
//! GET /stands/north/drinks          -> [{"id": 7, "slug": "tea"}]   the state gets stand = "north", id = 7
//! ```

use super::lists::{List, any_list, best_list, grammar};
use super::lookup_advice::lookup_advice;
use super::terms::Terms;
use super::{id, put_parts};
use crate::client::parameters;
use crate::declaration::{Presence, Resource};
use crate::exchange::lookup::{Asker, Query};
use crate::failure::Failure;
use crate::hooks::{Known, Owner};
use crate::resource::identity::schema::names_in;
use crate::resource::{RestResource, identity, read};
use crate::value::at;
use crate::wire;
use tfsdk::Value;
use tfsdk::resource::ImportRequest;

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
    let Some(parsed) = grammar(resource.declaration, list).parse(request.id) else {
        return Ok(None);
    };
    // A real id may look like a malformed lookup, so an error in `parsed` is reported only after this check.
    if is_real_id(resource, request, blank.clone()).await? {
        return Ok(None);
    }
    let terms = parsed
        .and_then(|terms| with_parents(resource, list, terms))
        .map_err(|failure| failure.and(&lookup_advice(resource).unwrap_or_default()))?;
    let list = best_list(resource, &terms.sought).unwrap_or(list);
    find_by(resource, request, list, &terms, blank)
        .await
        .map(Some)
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
    let own_id = identity::own_id_attribute(declaration);
    let server_assigns_ids = own_id.is_some_and(|id| id.presence != Presence::Required);
    is_odd_refusal && server_assigns_ids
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
    // These attributes select the list, by its path or its query.
    let list_keys = [grammar.parents, grammar.scope].concat();
    let known = Known::nothing().config(&terms.values);
    let mut exchange = resource.exchange(resource.client()?, request.context, known);
    // The list of a data source is requested and decoded as that data source would do it.
    if let Some(source) = list.data_source {
        exchange = exchange.with_hooks(Owner::DataSource(source), known);
        exchange.path_parameters = source.path_parameters;
    }
    let state_of = |element: &Value| {
        let mut state = blank.clone();
        let ids = ids_of(declaration, element, &list_keys, terms);
        put_parts(resource, ids, &mut state).map(|()| state)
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
        // A list may span several projects. If its elements show theirs, it must be the provider's.
        scope: from_provider
            .filter(|name| !list_keys.contains(name))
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

/// The values that address a listed `element`. Those of the `list_keys` come from the import ID, because elements often
/// omit them.
fn ids_of(
    declaration: &'static Resource,
    element: &Value,
    list_keys: &[&'static str],
    terms: &Terms,
) -> id::Parts {
    let ids = names_in(declaration.binding.import_id).chain(wire::identity(declaration));
    let mut parts = id::Parts::new();
    for name in ids.chain(list_keys.iter().copied()) {
        let source = if list_keys.contains(&name) {
            &terms.values
        } else {
            element
        };
        parts.push((name.to_owned(), at(source, name).clone()));
    }
    parts
}
