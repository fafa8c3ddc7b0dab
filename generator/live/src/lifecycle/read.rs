//! The steps that only read: import, data sources and lists.

use super::Lifecycle;
use crate::body::{self, Stored};
use crate::outcome::{Cause, Checked, Failure, Step};
use crate::plan::import_id;
use gen_model::model::{DataSource, Equality, Kind, Lookup, Operation, Presence};
use serde_json::Value as Json;
use std::time::Duration;
use tfsdk_testing::Action;
use tfsdk_testing::changes::Change;

/// Lists often lag behind a create.
const LIST_DELAY: Duration = Duration::from_secs(1);

impl Lifecycle<'_> {
    pub(super) async fn import(&mut self) {
        if !self.applies(Step::Import) {
            return;
        }
        let address = format!("{}.imported", self.recipe.type_name);
        let failures = match self.import_as(&address).await {
            Ok(failures) => failures,
            Err(failure) => vec![*failure],
        };
        self.bench.terraform.forget(&address);
        if failures.is_empty() {
            self.record(Step::Import, "", Ok(()));
        }
        let traffic = self.context.server.take_traffic();
        for mut failure in failures {
            // The import is repeated after each update.
            if self.outcome.has_failed(Step::Import, &failure.attribute) {
                continue;
            }
            failure.traffic.clone_from(&traffic);
            self.record(
                Step::Import,
                &failure.attribute.clone(),
                Err(failure.into()),
            );
        }
    }

    /// A failure for each difference, except for values that the server never returns.
    async fn import_as(&mut self, address: &str) -> Checked<Vec<Failure>> {
        let id = import_id(&self.recipe.resource, &self.state());
        self.bench.terraform.import(address, &id).await?;
        let (mut plan, warned) = self
            .bench
            .terraform
            .plan_and_warning(address, &self.subject.config)
            .await?;
        if plan.action == Action::NoOp {
            return warned.map(|()| Vec::new());
        }
        let object = self.look().await.found().unwrap_or_default();
        let (mut failures, changes) = (Vec::new(), std::mem::take(&mut plan.changes));
        for change in &changes {
            if let Some(cause) = self.import_fault(&object, plan.action, change) {
                plan.changes = vec![change.clone()];
                failures.push(Failure {
                    cause,
                    ..*self.unexpected(&plan, "after an import")
                });
            }
        }
        if changes.is_empty() {
            failures.push(*self.unexpected(&plan, "after an import"));
        }
        if failures.is_empty() {
            warned?;
        }
        Ok(failures)
    }

    /// Why the plan after an import should not have this change; `None` if it must.
    fn import_fault(
        &mut self,
        object: &Json,
        action: Action,
        (path, before, after): &Change,
    ) -> Option<Cause> {
        let (recipe, name) = (self.recipe, self.known_path(path));
        let Some(attribute) = recipe.attribute(name) else {
            return Some(Cause::UnexpectedPlan);
        };
        if recipe.resource.owns_listed.iter().any(|own| own == name)
            || attribute.equality == Equality::Subset
        {
            return Some(Cause::SharedCollection);
        }
        let configured = body::get(&self.subject.config, name);
        let stored = self.stored(object, name, configured);
        let is_shown = match path == name {
            true => stored.covers(after),
            false => stored
                .value()
                .is_some_and(|all| body::mentions(all, &after.to_string().to_lowercase())),
        };
        let is_unreturned =
            (body::is_empty(before) || attribute.sensitive) && !after.is_null() && !is_shown;
        // The sample was not in the server's own spelling, which an import cannot know.
        let differs_in_case = before
            .to_string()
            .eq_ignore_ascii_case(&configured.to_string());
        let is_respelled = (configured.is_string() && before.is_string() || differs_in_case)
            && stored.value() == Some(before)
            && !recipe.is_overridden(name)
            && body::mentions(after, &self.subject.marker)
                == body::mentions(before, &self.subject.marker);
        match () {
            () if action == Action::Replace && attribute.replaces => {
                return Some(Cause::UnexpectedPlan);
            }
            () if is_unreturned => drop(self.outcome.unreturned.insert(name.to_owned())),
            () if is_respelled => {
                let note = format!(
                    "the server normalizes `{name}`; after an import, write the value as the \
                     server returns it"
                );
                self.outcome.notes.retain(|known| *known != note);
                self.outcome.notes.push(note);
            }
            () => return Some(Cause::UnexpectedPlan),
        }
        None
    }

    /// The resource's data sources of one kind, which use `operation`.
    fn data_sources(
        &self,
        operation: Option<&Operation>,
        is_plural: bool,
    ) -> Vec<(String, DataSource)> {
        let own = self.bench.model.data_sources.iter().filter(|(_, one)| {
            let is_same = operation
                .is_some_and(|own| (own.method, &own.path) == (one.read.method, &one.read.path));
            is_same && is_plural == (one.lookup != Lookup::One) && one.hooks_of.is_empty()
        });
        own.map(|(name, one)| (name.clone(), one.clone())).collect()
    }

    /// Whether the argument names the object's parent. A list may need that, although the document calls it optional.
    fn is_scope(&self, name: &str) -> bool {
        let is_reference =
            self.recipe.is_reference(name) || self.recipe.overrides["create"][name].is_number();
        is_reference && !self.subject.config[name].is_null()
    }

    /// The data source's arguments, from the subject's state; `None` if that lacks one.
    fn arguments(&self, source: &DataSource, operation: &Operation) -> Option<Json> {
        let (state, mut config) = (self.state(), serde_json::json!({}));
        let in_path = source.read.path_parameters.iter().map(|(parameter, name)| {
            (
                name,
                operation.path_parameters.get(parameter).unwrap_or(name),
            )
        });
        let in_query = source.read.query.iter().filter_map(|(parameter, name)| {
            Some((
                name.attribute()?,
                operation.query.get(parameter)?.attribute()?,
            ))
        });
        let in_query = in_query.filter(|(_, own)| self.recipe.resource.import.contains(own));
        let required = source
            .arguments
            .iter()
            .filter(|(_, one)| one.presence == Presence::Required)
            .map(|(name, _)| name);
        for (name, own) in required
            .chain(source.read.among.values())
            .chain(
                source
                    .arguments
                    .keys()
                    .filter(|name| source.lookup != Lookup::One && self.is_scope(name)),
            )
            .map(|name| (name, name))
            .chain(in_path)
            .chain(in_query)
        {
            let value = body::get(&state, own);
            let takes_many = source
                .arguments
                .get(name)
                .is_some_and(|one| matches!(one.kind, Kind::List(_) | Kind::Set(_)));
            match value {
                Json::Null => {}
                _ if takes_many && !value.is_array() => {
                    body::set(&mut config, name, serde_json::json!([value]))
                }
                _ => body::set(&mut config, name, value.clone()),
            }
        }
        let mut required = source
            .arguments
            .iter()
            .filter(|(_, one)| one.presence == Presence::Required);
        required
            .all(|(name, _)| config.get(name.as_str()).is_some())
            .then_some(config)
    }

    pub(super) async fn data_source(&mut self) {
        let read = self.recipe.resource.operations.read.as_ref();
        let mut sources = self.data_sources(read, false);
        // Where the object is one of a list, a data source of that operation may be its parent's.
        sources.retain(|(_, one)| {
            read.is_some_and(|read| read.among.is_empty() == one.read.among.is_empty())
        });
        for (name, source) in sources {
            let Some(config) = read
                .and_then(|read| self.arguments(&source, read))
                .filter(|_| self.applies(Step::DataSource))
            else {
                continue;
            };
            let found = self.bench.terraform.read_data_source(&name, config).await;
            let object = self.look().await.found().unwrap_or_default();
            let result = found.and_then(|found| {
                let mut configured = self.subject.config.as_object().into_iter().flatten();
                let lost = configured.find(|(name, value)| {
                    let is_returned = matches!(self.stored(&object, name, value), Stored::Named(stored) if body::covers(&stored, value));
                    is_returned && found.get(name.as_str()).is_some_and(|own| !has_value(own, value))
                });
                lost.map_or(Ok(()), |(lost, _)| {
                    Err(Failure::new(Cause::NotRead, format!("`data.{name}` does not have the server's `{lost}`")).of(lost))
                })
            });
            self.record(Step::DataSource, "", result);
        }
        self.outcome
            .not_applicable(Step::DataSource, "it has no data source");
    }

    /// Whether the server's own complete list lacks the subject, so that no provider could list it.
    async fn is_unlisted(&self) -> bool {
        let server = &self.context.server;
        let Some(index) = server.latest(&self.subject.marker) else {
            return false;
        };
        let listed = server.list(&server.object(index)).await;
        let is_marked = body::mentions(&self.subject.config, &self.subject.marker);
        listed.is_some_and(|(all, is_complete)| {
            is_marked && is_complete && !body::mentions(&all.into(), &self.subject.marker)
        })
    }

    async fn record_listing(&mut self, subject: &str, result: Checked) {
        let is_missing = result
            .as_ref()
            .is_err_and(|one| one.cause == Cause::NotListed);
        if is_missing && self.is_unlisted().await {
            let note = "the server's own list does not have the new object";
            self.outcome.not_applicable(Step::List, note);
            if self.outcome.notes.iter().all(|known| known != note) {
                self.outcome.notes.push(note.to_owned());
            }
        } else {
            self.record(Step::List, subject, result);
        }
    }

    pub(super) async fn list(&mut self) {
        let resource = &self.recipe.resource;
        let collection = resource
            .operations
            .list
            .clone()
            .unwrap_or_else(|| Operation {
                method: gen_model::model::Method::Get,
                ..resource.operations.create.clone()
            });
        for (name, source) in self.data_sources(Some(&collection), true) {
            if let Some(config) = self
                .arguments(&source, &collection)
                .filter(|_| self.applies(Step::List))
            {
                let result = self.expect_listed(Some(&name), &config).await;
                self.record_listing(&name, result).await;
            }
        }
        if self
            .bench
            .terraform
            .core
            .schemas()
            .lists
            .contains_key(&self.recipe.type_name)
            && self.applies(Step::List)
        {
            let state = self.state();
            let names = self.bench.terraform.core.schemas().lists[&self.recipe.type_name]
                .block
                .attributes
                .iter();
            let needed = names.filter(|(name, one)| {
                one.required
                    || self.is_scope(name)
                    || collection.path_parameters.values().any(|own| own == *name)
            });
            let config = needed
                .map(|(name, _)| (name.clone(), state[name].clone()))
                .collect();
            let result = self.expect_listed(None, &config).await;
            self.record_listing("", result).await;
        }
        self.outcome.not_applicable(Step::List, "it has no list");
    }

    /// The plural data source, or else the list resource, must have the subject.
    async fn expect_listed(&mut self, data_source: Option<&str>, config: &Json) -> Checked {
        let state = self.state();
        let id = self
            .recipe
            .resource
            .import
            .last()
            .map(|name| body::get(&state, name))
            .filter(|id| !id.is_null());
        for delay in [Duration::ZERO, LIST_DELAY] {
            tokio::time::sleep(delay).await;
            self.context.server.take_traffic();
            let listed = match data_source {
                Some(name) => {
                    self.bench
                        .terraform
                        .read_data_source(name, config.clone())
                        .await?
                }
                None => {
                    self.bench
                        .terraform
                        .list(&self.recipe.type_name, config.clone())
                        .await?
                }
            };
            let has_id = |one: &Json| {
                id.is_none_or(|id| {
                    // An open object has its undocumented members as JSON text.
                    let encoded = id.to_string();
                    let is_link = |text: &str| {
                        text.trim_end_matches('/').rsplit('/').next() == body::text(id).as_deref()
                    };
                    let is_id = |value: &Json| {
                        value == id || *value == encoded || value.as_str().is_some_and(is_link)
                    };
                    one == id || body::members(one).iter().any(|member| is_id(member.value))
                })
            };
            if body::elements(&listed)
                .into_iter()
                .any(|one| body::mentions(one, &self.subject.marker) || has_id(one))
            {
                return Ok(());
            }
        }
        let list = data_source.map_or_else(
            || "the list resource".to_owned(),
            |name| format!("`data.{name}`"),
        );
        Err(Failure::new(
            Cause::NotListed,
            format!("{list} does not have the new object"),
        ))
    }
}

/// A JSON attribute has a response's string in quotes.
fn has_value(attribute: &Json, value: &Json) -> bool {
    let decoded = attribute
        .as_str()
        .and_then(|text| serde_json::from_str::<Json>(text).ok());
    body::covers(attribute, value) || decoded.is_some_and(|one| body::covers(&one, value))
}
