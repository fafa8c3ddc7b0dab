//! Imports the one listed object that has the values of an ID such as `slug:oslo`, and stores its real id.

use super::terms::{Grammar, Terms};
use crate::client::parameters;
use crate::declaration::{DataSource, Operation, Presence, Resource};
use crate::exchange::lookup::{Asker, Query};
use crate::failure::Failure;
use crate::hooks::{Known, Owner};
use crate::resource::identity::schema::names_in;
use crate::resource::lookup::in_list;
use crate::resource::{RestResource, identity, import, read};
use crate::value::{at, declared};
use crate::wire;
use crate::wire::request::{parameter_attribute, path};
use tfsdk::Value;
use tfsdk::resource::ImportRequest;

/// The most attributes that advice names.
const MAX_KEYS: usize = 30;

pub(crate) const NEEDS_LIST: &str =
    "an import by other values than the ID needs the resource's `list` in the mapping.";

/// A list of the resource's objects, and the data source that declares it, unless the resource does.
type List = (&'static Operation, Option<&'static DataSource>);

/// The state for an ID that is a lookup. `None` for any other, and if one of the resource's formats finds an object.
pub(super) async fn import_by_lookup(
    resource: &RestResource,
    request: &ImportRequest<'_>,
    blank: &Value,
) -> Result<Option<Value>, Failure> {
    let Some(list) = lookup_list(resource, &[]).filter(|_| request.id.contains(':')) else {
        return Ok(None);
    };
    let Some(terms) = grammar(resource.declaration, list).parse(request.id) else {
        return Ok(None);
    };
    if is_literal(resource, request, blank.clone()).await? {
        return Ok(None);
    }
    let terms = terms.and_then(|terms| with_parents(resource, list, terms));
    let terms =
        terms.map_err(|failure| failure.and(&lookup_advice(resource).unwrap_or_default()))?;
    let list = lookup_list(resource, &terms.sought).unwrap_or(list);
    find_by(resource, request, list, &terms, blank)
        .await
        .map(Some)
}

/// The form of a lookup; `None` if the resource has no list.
pub(super) fn lookup_advice(resource: &RestResource) -> Option<String> {
    let grammar = grammar(resource.declaration, lookup_list(resource, &[])?);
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

/// Whether the imported `state` has an id such as `nmae:tea`.
pub(crate) fn resembles_lookup(resource: &RestResource, state: &Value) -> bool {
    let mut texts = wire::identity(resource.declaration)
        .into_iter()
        .filter_map(|name| at(state, name).as_str());
    texts.any(|text| text.contains(':')) && lookup_list(resource, &[]).is_some()
}

/// The list with the most filters for the `sought` attributes.
fn lookup_list(resource: &RestResource, sought: &[String]) -> Option<List> {
    let binding = resource.declaration.binding;
    let read = binding
        .read
        .as_ref()
        .filter(|_| !binding.import_id.is_empty())?;
    let own = binding
        .list
        .iter()
        .chain((!read.among.is_empty()).then_some(read));
    let sources = resource
        .client
        .iter()
        .flat_map(|one| one.provider)
        .flat_map(|one| one.data_sources);
    let sources = sources.filter(|one| {
        one.type_name == resource.declaration.type_name && one.read.path == read.path
    });
    let shared = sources.filter_map(|one| Some((&one.search?.list, Some(*one))));
    let unfiltered = |(list, _): &List| {
        let is_filter = |name: &str| list.query.iter().any(|(_, one)| one.source() == Some(name));
        sought.iter().filter(|name| !is_filter(name)).count()
    };
    own.map(|list| (list, None))
        .chain(shared)
        .min_by_key(unfiltered)
}

fn grammar(declaration: &'static Resource, (list, source): List) -> Grammar {
    let (attributes, binding) = (declaration.attributes, declaration.binding);
    let pairs = source.map_or(binding.path_parameters, |one| one.path_parameters);
    let parents = Vec::from_iter(
        path::parameters(list.path).filter_map(|one| parameter_attribute(one, attributes, pairs)),
    );
    let mut own_parents = parents.clone();
    own_parents.retain(|name| binding.from_provider.iter().all(|(one, _)| one != name));
    // A parameter that every read needs, and no response shows, locates the object too.
    let is_unseen = |name: &&str| {
        !parents.contains(name) && declared(attributes, name).is_some_and(|one| !one.returned)
    };
    let needed = Vec::from_iter(
        names_in(binding.import_id)
            .filter(is_unseen)
            .filter(|name| in_list::scope(declaration).any(|one| one == *name)),
    );
    let provided = binding
        .from_provider
        .iter()
        .map(|(name, _)| *name)
        .filter(is_unseen);
    let scope = provided
        .filter(|name| list.query.iter().any(|(_, one)| one.source() == Some(name)))
        .collect();
    Grammar {
        attributes,
        parents: [parents, needed].concat(),
        scope,
        own_parents,
    }
}

/// Whether the ID, read in one of the resource's formats, is that of an object.
async fn is_literal(
    resource: &RestResource,
    request: &ImportRequest<'_>,
    mut state: Value,
) -> Result<bool, Failure> {
    let declaration = resource.declaration;
    if import::parse_import_id(declaration, request.id)
        .and_then(|values| import::address(resource, values, &mut state))
        .is_err()
    {
        return Ok(false);
    }
    let exchange = resource.exchange(resource.client()?, request.context, Known::nothing());
    let key = wire::identity(declaration)
        .pop()
        .and_then(|name| declared(declaration.attributes, name));
    let is_assigned = key.is_some_and(|one| one.presence != Presence::Required);
    match read::fetch_main(declaration, &exchange, &state).await {
        Err(failure) if failure.is_invalid_request() => Ok(false),
        // Servers fail in these ways on an id that they cannot have assigned.
        Err(failure)
            if is_assigned
                && (failure.is_forbidden() || matches!(failure.status(), Some(405 | 500))) =>
        {
            Ok(false)
        }
        found => Ok(found?.is_some()),
    }
}

/// Adds the provider's defaults, and checks that the list can be addressed.
fn with_parents(resource: &RestResource, list: List, mut terms: Terms) -> Result<Terms, Failure> {
    let declaration = resource.declaration;
    let (attributes, from) = (declaration.attributes, declaration.binding.from_provider);
    parameters::fill_needed(
        resource.client()?,
        attributes,
        from,
        &mut terms.values,
        |_| false,
    )?;
    match grammar(declaration, list)
        .parents
        .iter()
        .find(|name| at(&terms.values, name).is_null())
    {
        Some(name) => Err(Failure::new(format!("The import ID lacks `{name}`."))),
        None => Ok(terms),
    }
}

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
    if let Some(source) = list.1 {
        exchange = exchange.with_hooks(Owner::DataSource(source), known);
        exchange.path_parameters = source.path_parameters;
    }
    let state_of = |element: &Value| {
        let names = names_in(binding.import_id)
            .chain(wire::identity(declaration))
            .chain(parents.iter().copied());
        let value = |name: &str| {
            at(
                if parents.contains(&name) {
                    &terms.values
                } else {
                    element
                },
                name,
            )
            .clone()
        };
        let mut state = blank.clone();
        import::address(
            resource,
            names.map(|name| (name.to_owned(), value(name))).collect(),
            &mut state,
        )
        .map(|()| state)
    };
    let provided = binding.from_provider.iter().map(|(name, _)| *name);
    let query = Query {
        list: list.0,
        attributes: declaration.attributes,
        soft_delete: binding.soft_delete,
        arguments: &terms.values,
        sought: terms.sought.iter().map(String::as_str).collect(),
        scope: provided.filter(|name| !parents.contains(name)).collect(),
        asker: Asker::Import(&|element| {
            import::import_id_of(declaration, &state_of(element).ok()?)
        }),
    };
    let state = state_of(&query.find(&exchange).await?)?;
    match identity::missing_identity(declaration, &state).first() {
        Some(name) => Err(Failure::new(format!(
            "The list has the object, but not its `{name}`. Import it by its ID."
        ))),
        None => Ok(state),
    }
}
