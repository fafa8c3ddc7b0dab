//! Imports the one listed object that has the values of an ID such as `slug:oslo`, and stores its real id.

use super::terms::{Grammar, Terms};
use crate::client::parameters;
use crate::declaration::{DataSource, Operation, Presence};
use crate::exchange::lookup::{Asker, Query};
use crate::failure::Failure;
use crate::hooks::{Known, Owner};
use crate::resource::RestResource;
use crate::resource::identity_schema::names_in;
use crate::value::{at, declared};
use crate::wire::request::{parameter_attribute, path};
use tfsdk::Value;
use tfsdk::resource::ImportRequest;

/// The most attributes that advice names.
const MAX_KEYS: usize = 30;

pub(super) const NEEDS_LIST: &str =
    "an import by other values than the ID needs the resource's `list` in the mapping.";

/// A list of the resource's objects, and the data source that declares it, unless the resource does.
type List = (&'static Operation, Option<&'static DataSource>);

impl RestResource {
    /// The state for an ID that is a lookup. `None` for any other, and if one of the resource's formats finds an object.
    pub(super) async fn import_by_lookup(
        &self,
        request: &ImportRequest<'_>,
        blank: &Value,
    ) -> Result<Option<Value>, Failure> {
        let Some(list) = self.lookup_list(&[]).filter(|_| request.id.contains(':')) else {
            return Ok(None);
        };
        let Some(terms) = self.grammar(list).parse(request.id) else {
            return Ok(None);
        };
        if self.is_literal(request, blank.clone()).await? {
            return Ok(None);
        }
        let terms = terms.and_then(|terms| self.with_parents(list, terms));
        let terms =
            terms.map_err(|failure| failure.and(&self.lookup_advice().unwrap_or_default()))?;
        let list = self.lookup_list(&terms.sought).unwrap_or(list);
        self.find_by(request, list, &terms, blank).await.map(Some)
    }

    /// The form of a lookup; `None` if the resource has no list.
    pub(super) fn lookup_advice(&self) -> Option<String> {
        let grammar = self.grammar(self.lookup_list(&[])?);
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
    pub(in crate::resource) fn resembles_lookup(&self, state: &Value) -> bool {
        let mut texts = self
            .identity()
            .into_iter()
            .filter_map(|name| at(state, name).as_str());
        texts.any(|text| text.contains(':')) && self.lookup_list(&[]).is_some()
    }

    /// The list with the most filters for the `sought` attributes.
    fn lookup_list(&self, sought: &[String]) -> Option<List> {
        let binding = self.declaration.binding;
        let read = binding
            .read
            .as_ref()
            .filter(|_| !binding.import_id.is_empty())?;
        let own = binding
            .list
            .iter()
            .chain((!read.among.is_empty()).then_some(read));
        let sources = self
            .client
            .iter()
            .flat_map(|one| one.provider)
            .flat_map(|one| one.data_sources);
        let sources = sources.filter(|one| {
            one.type_name == self.declaration.type_name && one.read.path == read.path
        });
        let shared = sources.filter_map(|one| Some((&one.search?.list, Some(*one))));
        let unfiltered = |(list, _): &List| {
            let is_filter =
                |name: &str| list.query.iter().any(|(_, one)| one.source() == Some(name));
            sought.iter().filter(|name| !is_filter(name)).count()
        };
        own.map(|list| (list, None))
            .chain(shared)
            .min_by_key(unfiltered)
    }

    fn grammar(&self, (list, source): List) -> Grammar {
        let (attributes, binding) = (self.declaration.attributes, self.declaration.binding);
        let pairs = source.map_or(binding.path_parameters, |one| one.path_parameters);
        let parents = Vec::from_iter(
            path::parameters(list.path)
                .filter_map(|one| parameter_attribute(one, attributes, pairs)),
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
                .filter(|name| self.scope().any(|one| one == *name)),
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
        &self,
        request: &ImportRequest<'_>,
        mut state: Value,
    ) -> Result<bool, Failure> {
        if self
            .parse_import_id(request.id)
            .and_then(|values| self.address(values, &mut state))
            .is_err()
        {
            return Ok(false);
        }
        let exchange = self.exchange(self.client()?, request.context, Known::nothing());
        let key = self
            .identity()
            .pop()
            .and_then(|name| declared(self.declaration.attributes, name));
        let is_assigned = key.is_some_and(|one| one.presence != Presence::Required);
        match self.fetch_main(&exchange, &state).await {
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
    fn with_parents(&self, list: List, mut terms: Terms) -> Result<Terms, Failure> {
        let (attributes, from) = (
            self.declaration.attributes,
            self.declaration.binding.from_provider,
        );
        parameters::fill_needed(self.client()?, attributes, from, &mut terms.values, |_| {
            false
        })?;
        match self
            .grammar(list)
            .parents
            .iter()
            .find(|name| at(&terms.values, name).is_null())
        {
            Some(name) => Err(Failure::new(format!("The import ID lacks `{name}`."))),
            None => Ok(terms),
        }
    }

    async fn find_by(
        &self,
        request: &ImportRequest<'_>,
        list: List,
        terms: &Terms,
        blank: &Value,
    ) -> Result<Value, Failure> {
        let (binding, grammar) = (self.declaration.binding, self.grammar(list));
        let parents = [grammar.parents, grammar.scope].concat();
        let known = Known::nothing().config(&terms.values);
        let mut exchange = self.exchange(self.client()?, request.context, known);
        if let Some(source) = list.1 {
            exchange = exchange.with_hooks(Owner::DataSource(source), known);
            exchange.path_parameters = source.path_parameters;
        }
        let state_of = |element: &Value| {
            let names = names_in(binding.import_id)
                .chain(self.identity())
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
            self.address(
                names.map(|name| (name.to_owned(), value(name))).collect(),
                &mut state,
            )
            .map(|()| state)
        };
        let provided = binding.from_provider.iter().map(|(name, _)| *name);
        let query = Query {
            list: list.0,
            attributes: self.declaration.attributes,
            soft_delete: binding.soft_delete,
            arguments: &terms.values,
            sought: terms.sought.iter().map(String::as_str).collect(),
            scope: provided.filter(|name| !parents.contains(name)).collect(),
            asker: Asker::Import(&|element| self.import_id_of(&state_of(element).ok()?)),
        };
        let state = state_of(&query.find(&exchange).await?)?;
        match self.missing_identity(&state).first() {
            Some(name) => Err(Failure::new(format!(
                "The list has the object, but not its `{name}`. Import it by its ID."
            ))),
            None => Ok(state),
        }
    }
}
