//! Finds the one object of a data source by searching a list for its arguments, such as a name.

use super::RestDataSource;
use crate::declaration::{Operation, Presence, Validator};
use crate::exchange::Exchange;
use crate::exchange::lookup::{Asker, Query};
use crate::failure::Failure;
use crate::value::member;
use crate::wire::request::{parameter_attribute, path};
use tfsdk::Value;

impl RestDataSource {
    /// The search arguments that are configured. Empty if the object is read by its id instead.
    pub(super) fn sought(&self, config: &Value) -> Vec<&'static str> {
        let by = self.declaration.search.iter().flat_map(|search| search.by);
        by.copied()
            .filter(|name| !member(config, name).is_null())
            .collect()
    }

    /// The only object in the list that has the `sought` arguments.
    pub(super) async fn search(
        &self,
        exchange: &Exchange<'_>,
        list: &'static Operation,
        arguments: &Value,
        mut sought: Vec<&'static str>,
    ) -> Result<Value, Failure> {
        let source = self.declaration;
        sought.retain(|name| !member(arguments, name).is_null());
        if let [name] = sought[..]
            && member(arguments, name)
                .as_map()
                .is_some_and(|all| all.is_empty())
        {
            let text = format!("`{name}` is empty, so any object would match. Give it an entry.");
            return Err(Failure::of_attribute(name, text));
        }
        let provided = source.from_provider.iter().map(|(name, _)| *name);
        let query = Query {
            list,
            attributes: source.attributes,
            soft_delete: source.soft_delete,
            arguments,
            sought,
            scope: provided
                .filter(|name| !self.is_in_path(list, name))
                .collect(),
            asker: Asker::DataSource(self.key()),
        };
        query.find(exchange).await
    }

    /// Whether the provider's default for `name` only narrows a search, and does not apply to a read by id.
    pub(super) fn is_only_for_search(&self, name: &str) -> bool {
        let read = &self.declaration.read;
        self.declaration.search.is_some()
            && !self.is_in_path(read, name)
            && !self.is_scope_of(read, name)
    }

    /// Whether `name` has a default in the provider, and fills the query or a header of `operation`.
    pub(super) fn is_scope_of(&self, operation: &Operation, name: &str) -> bool {
        let mut defaulted = self.declaration.from_provider.iter();
        let mut parameters = operation.query.iter().chain(operation.headers);
        defaulted.any(|(own, _)| *own == name)
            && parameters.any(|(_, argument)| argument.source() == Some(name))
    }

    fn is_in_path(&self, operation: &Operation, name: &str) -> bool {
        let source = self.declaration;
        path::parameters(operation.path).any(|one| {
            parameter_attribute(one, source.arguments, source.path_parameters) == Some(name)
        })
    }

    /// The argument for the id.
    fn key(&self) -> Option<&'static str> {
        let by = self.declaration.search?.by;
        let others = self
            .declaration
            .arguments
            .iter()
            .filter(|one| one.presence == Presence::Optional && !by.contains(&one.name));
        let is_alternative = |rule: &Validator| {
            matches!(
                rule,
                Validator::ExactlyOneOf(_) | Validator::AtLeastOneOf(_)
            )
        };
        Some(
            others
                .min_by_key(|one| !one.validators.iter().any(is_alternative))?
                .name,
        )
    }
}
