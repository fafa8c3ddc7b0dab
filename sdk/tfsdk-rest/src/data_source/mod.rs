//! Data sources: look up one object, or list a collection.

use crate::client::{Client, parameters};
use crate::declaration::{self, Attribute, Lookup, Operation, Presence};
use crate::exchange::elements::{Elements, Found};
use crate::exchange::lookup::Asker;
use crate::exchange::{Exchange, Reply, check_types, further_reads};
use crate::failure::{Failure, UNUSABLE_RESPONSE, Warning};
use crate::hooks::{Known, Owner};
use crate::schema::{self, Sets};
use crate::value::{Weight, computed_object, decode_value, nothing, pointer, with_defaults};
use crate::wire::request::{Content, check_filters};
use crate::wire::response::{is_error_body, is_excluded, lacks_object, unwrap};
use async_trait::async_trait;
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::Arc;
use tfsdk::data_source::{
    DataSource, DataSourceType, ReadDataSourceRequest, ReadDataSourceResponse,
};
use tfsdk::schema::{AttributeKind, NestingMode, Schema};
use tfsdk::{AttributePath, Value};

/// A data source type that is defined by a [`declaration::DataSource`].
#[derive(Clone, Copy, Debug)]
pub struct RestDataSourceType {
    declaration: &'static declaration::DataSource,
    resource: Option<&'static declaration::Resource>,
    reports_missing: bool,
}

impl RestDataSourceType {
    /// Creates the data source type from its declaration.
    pub fn new(declaration: &'static declaration::DataSource) -> Self {
        Self {
            declaration,
            resource: None,
            reports_missing: false,
        }
    }

    pub(crate) fn with_controls_of(mut self, provider: &declaration::Provider) -> Self {
        self.reports_missing = provider.has_controls && missing::applies_to(self.declaration);
        self
    }

    /// Shares the further reads of the resource that it looks up, if that is among `resources`.
    pub(crate) fn with_further_reads(
        mut self,
        resources: &[&'static declaration::Resource],
    ) -> Self {
        let source = self.declaration;
        let is_shown = |name: &&str| source.attributes.iter().any(|one| one.name == *name);
        self.resource = resources.iter().copied().find(|resource| {
            resource.type_name == source.type_name
                && (resource.binding.read).is_some_and(|read| read.path == source.read.path)
                && further_reads::of(resource)
                    .any(|read| further_reads::supplied(read).iter().any(is_shown))
        });
        self
    }
}

fn excluded_failure(call: &str) -> Failure {
    Failure::new(format!(
        "{call} returned an object that is deleted or of another type. Check the data source's arguments."
    )).introduced_by("The object was not found.")
    .missing(true)
}

impl DataSourceType<Client> for RestDataSourceType {
    fn type_name(&self) -> &str {
        self.declaration.type_name
    }

    fn can_rebuild_schema(&self) -> bool {
        true
    }

    fn schema(&self) -> Schema {
        let declaration = self.declaration;
        let found = schema::attributes(declaration.attributes, Sets::Computed);
        let mut attributes = match declaration.lookup {
            Lookup::One => found,
            Lookup::Many(name) => {
                let single = declaration.single_value();
                let list = match single {
                    Some(value) => AttributeKind::Type(schema::plain_type(
                        &declaration::Kind::List(&value.kind),
                    )),
                    None => AttributeKind::Nested(NestingMode::List, found),
                };
                let computed = tfsdk::schema::Presence::Computed;
                let mut list = tfsdk::schema::Attribute::new(list, computed);
                list.sensitive = single.is_some_and(|value| value.sensitive);
                BTreeMap::from([(Cow::Borrowed(name), list)])
            }
        };
        for argument in declaration.arguments {
            let mut attribute = schema::attribute(argument, Sets::AsDeclared);
            attribute.plan_rules.clear();
            // An omitted argument is computed, if the object has an attribute of that name.
            let is_open = matches!(argument.presence, Presence::Optional | Presence::Unstated);
            let mut provided = declaration.from_provider.iter();
            let provided = provided.any(|(name, _)| *name == argument.name);
            if provided || is_open && attributes.contains_key(argument.name) {
                attribute.presence = tfsdk::schema::Presence::OptionalComputed;
            }
            attributes.insert(Cow::Borrowed(argument.name), attribute);
        }
        for (name, map) in labels::complete_maps(declaration) {
            attributes.insert(Cow::Owned(name), schema::attribute(map, Sets::Computed));
        }
        if self.reports_missing {
            attributes.extend(missing::attributes());
        }
        Schema::new(schema::block(attributes, declaration.doc, ""))
    }

    fn data_source(&self, data: Option<Arc<Client>>) -> Box<dyn DataSource> {
        Box::new(RestDataSource {
            declaration: self.declaration,
            resource: self.resource,
            reports_missing: self.reports_missing,
            client: data,
        })
    }
}

/// Reads one object, or a list of objects, for a [`RestDataSourceType`].
#[derive(Clone, Debug)]
pub struct RestDataSource {
    declaration: &'static declaration::DataSource,
    resource: Option<&'static declaration::Resource>,
    reports_missing: bool,
    client: Option<Arc<Client>>,
}

#[async_trait]
impl DataSource for RestDataSource {
    async fn read(
        &self,
        request: ReadDataSourceRequest<'_>,
        response: &mut ReadDataSourceResponse,
    ) {
        if let Err(failure) = self.find(request, response).await {
            let summary = format!("Cannot read {}", self.declaration.type_name);
            failure.report(summary, &mut response.diagnostics);
        }
    }
}

impl RestDataSource {
    async fn find(
        &self,
        request: ReadDataSourceRequest<'_>,
        response: &mut ReadDataSourceResponse,
    ) -> Result<(), Failure> {
        let declaration = self.declaration;
        let client = self.client.as_deref().ok_or_else(|| {
            Failure::new(
                "The provider is not configured, so it cannot send requests to the API. \
                This is a bug in the provider; report it to the provider's maintainer.",
            )
        })?;
        check_filters(&declaration.read, request.config)?;
        let mut arguments = with_defaults(declaration.arguments, request.config);
        let (declared, from) = (declaration.arguments, declaration.from_provider);
        let sought = self.sought(&arguments);
        for pair in from
            .iter()
            .filter(|(name, _)| !sought.is_empty() || !self.is_only_for_search(name))
        {
            parameters::fill(client, declared, std::slice::from_ref(pair), &mut arguments)?;
        }
        let known = Known::nothing().config(&arguments);
        let parameters = declaration.path_parameters;
        let exchange = Exchange::new(client, request.context, declared, parameters, &[&arguments])
            .hiding_arguments(&declaration.read, &[&arguments])
            .returning(declaration.attributes)
            .with_hooks(Owner::DataSource(declaration), known);
        let content = Content::of_arguments(&arguments);
        let may_be_missing = self.reports_missing && missing::is_ignored(request.config);
        let mut exists = true;
        let mut state = match declaration.lookup {
            Lookup::One => match self.found(&exchange, &arguments, sought).await {
                Err(failure) if may_be_missing && failure.is_missing() => {
                    Box::pin(self.confirm_missing(&exchange, &arguments, content, &failure))
                        .await?;
                    exists = false;
                    computed_object(declaration.attributes, &nothing(declaration.attributes))
                }
                found => found?,
            },
            Lookup::Many(name) => {
                let read = &declaration.read;
                let mut elements = Elements::new(&exchange, read, &arguments, Some(content))?;
                let found = self.read_all(&exchange, &mut elements).await?;
                if let Some(unread) = elements.unread() {
                    Warning::IncompleteRead.report_at(
                        AttributePath::root().attribute(name),
                        "Incomplete list",
                        format!(
                            "{unread} `{name}` is incomplete. Narrow the search with the data \
                             source's arguments."
                        ),
                        &mut response.diagnostics,
                    );
                }
                BTreeMap::from([(name.to_owned(), found)])
            }
        };
        for (name, map) in labels::complete_maps(declaration) {
            let entries = state.get(map.name).cloned().unwrap_or_default();
            state.insert(name, entries);
        }
        response.state = merged(arguments, state, declaration.arguments);
        if self.reports_missing {
            missing::report(exists, request.config, &mut response.state);
        }
        Ok(())
    }

    /// Reads the object by its id, or else searches the list for it.
    async fn found(
        &self,
        exchange: &Exchange<'_>,
        arguments: &Value,
        sought: Vec<&'static str>,
    ) -> Result<BTreeMap<String, Value>, Failure> {
        let read = &self.declaration.read;
        let content = Content::of_arguments(arguments);
        if !read.among.is_empty() {
            let sought = read.among.iter().map(|(_, name)| *name).collect();
            let found = self.search(exchange, read, arguments, sought).await?;
            return Ok(computed_object(self.declaration.attributes, &found));
        }
        let Some(search) = self.declaration.search.filter(|_| !sought.is_empty()) else {
            return self.one(exchange, arguments, content).await;
        };
        let found = self
            .search(exchange, &search.list, arguments, sought)
            .await?;
        // An element of a list may have less than the object itself.
        let mut addressed = arguments.clone();
        for argument in self.declaration.arguments {
            let known = found.attribute(argument.name).unwrap_or(&Value::Null);
            let is_open = arguments
                .attribute(argument.name)
                .is_none_or(Value::is_null)
                && !self.is_scope_of(&search.list, argument.name);
            if let Some(members) = addressed.as_object_mut().filter(|_| is_open) {
                members.insert(argument.name.to_owned(), known.clone());
            }
        }
        let content = Content {
            config: &addressed,
            plan: &addressed,
            ..content
        };
        self.one(exchange, &addressed, content).await
    }

    async fn one(
        &self,
        exchange: &Exchange<'_>,
        arguments: &Value,
        content: Content<'_>,
    ) -> Result<BTreeMap<String, Value>, Failure> {
        let declaration = self.declaration;
        let read: &'static Operation = &declaration.read;
        let accepted = match exchange.call(read, arguments, Some(content)).await? {
            Reply::Gone(failure) => return Err(not_found_failure(failure)),
            reply => reply.accepted()?,
        };
        let json = exchange.json(read, &accepted, declaration.attributes)?;
        let lacks =
            |json| lacks_object(read, accepted.response.status, json, exchange.safeguards());
        let is_missing = json.as_ref().is_some_and(lacks);
        let json = json.as_ref().filter(|_| !is_missing);
        match json.and_then(|json| unwrap(json, read.unwraps)) {
            Some(object)
                if is_excluded(declaration.attributes, declaration.soft_delete, object) =>
            {
                Err(excluded_failure(&accepted.call))
            }
            Some(object) if crate::value::projection::is_object(declaration.attributes, object) => {
                let base = pointer::of(read.unwraps);
                let reader = self
                    .resource
                    .and_then(|resource| further_reads::reader(resource, exchange));
                let exchange = reader.as_deref().unwrap_or(exchange);
                let mut decoded = exchange.decoded(declaration.attributes, object, &base)?;
                // An object with an id cannot be `{}`.
                let is_blank = decoded.lacks.contains(&"id")
                    && object.as_object().is_some_and(|members| members.is_empty());
                if is_blank || is_error_body(declaration.attributes, &decoded, &accepted.response) {
                    return Err(exchange.error_in_success(&accepted, "the object"));
                }
                if let Some(resource) = self.resource {
                    let completed =
                        further_reads::complete(resource, exchange, arguments, &mut decoded);
                    if completed.await? == further_reads::Outcome::Deleted {
                        return Err(excluded_failure(&accepted.call));
                    }
                }
                check_types(exchange, &decoded)?;
                Ok(computed_object(declaration.attributes, &decoded.value))
            }
            Some(other) => Err(Failure::new(format!(
                "{} returned {} where the provider expects an object. Report this to the \
                 provider's maintainer.",
                accepted.call,
                other.noun()
            ))
            .introduced_by(UNUSABLE_RESPONSE)),
            // An association has nothing to return but its existence.
            None if !is_missing && declaration.attributes.iter().all(|one| !one.returned) => {
                Ok(BTreeMap::new())
            }
            None => Err(Failure::new(format!(
                "{} returned no object. Check the data source's arguments.",
                accepted.call
            ))
            .introduced_by("The object was not found.")
            .missing(is_missing)),
        }
    }

    async fn read_all(
        &self,
        exchange: &Exchange<'_>,
        elements: &mut Elements<'_>,
    ) -> Result<Value, Failure> {
        let attributes = self.declaration.attributes;
        let mut values = Vec::new();
        loop {
            let element = match elements.next().await? {
                Found::Element(element) => element,
                Found::Gone(failure) => {
                    let failure = not_found_failure(failure);
                    return Err(exchange.at_missing_parent(&self.declaration.read, failure));
                }
                Found::End => return Ok(Value::list(values)),
            };
            let mut misfits = Vec::new();
            let path = AttributePath::root().index(values.len() as i64);
            let single = self.declaration.single_value();
            let kind = single.map_or(declaration::Kind::Object(attributes), |value| value.kind);
            let value = decode_value(&kind, &element.json, &path, &element.at, &mut misfits);
            misfits.retain(|misfit| misfit.weight != Weight::OtherVariant);
            if let Some(misfit) = misfits.first() {
                return Err(exchange.misfit(misfit));
            }
            if !value.is_null() {
                values.push(match single {
                    Some(_) => value,
                    None => Value::Object(computed_object(attributes, &value)),
                });
            }
        }
    }
}

fn not_found_failure(gone: Failure) -> Failure {
    Asker::DataSource(None).not_found(gone)
}

mod labels;
mod missing;
mod search;
#[cfg(test)]
mod tests;

/// The result with the configured arguments on top, which keeps the user's spelling.
pub(crate) fn merged(
    given: Value,
    mut found: BTreeMap<String, Value>,
    arguments: &'static [Attribute],
) -> Value {
    for argument in arguments {
        let value = given.attribute(argument.name).unwrap_or(&Value::Null);
        if !value.is_null() || !found.contains_key(argument.name) {
            found.insert(argument.name.to_owned(), value.clone());
        }
    }
    Value::Object(found)
}
