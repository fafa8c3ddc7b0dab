//! Checks in the live test that the data sources and the list resource return the test object (the *subject*).

use super::Lifecycle;
use crate::body;
use crate::outcome::{Cause, Cell, Checked, Failure, Step};
use gen_model::model::{DataSource, Kind, Lookup, Operation, Presence};
use serde_json::Value as Json;
use std::time::Duration;

/// Lists often lag behind a create.
const LIST_DELAY: Duration = Duration::from_secs(1);

impl Lifecycle<'_> {
    /// The resource's singular or plural data sources that use `operation`.
    fn sources_with(
        &self,
        operation: Option<&Operation>,
        is_plural: bool,
    ) -> Vec<(String, DataSource)> {
        let own = self
            .fixture
            .model
            .data_sources
            .iter()
            .filter(|(name, one)| {
                // Another resource may have the same read with other parameters.
                let is_foreign = **name != self.test_plan.type_name
                    && self.fixture.analysis.model.resources.contains_key(*name);
                let is_same = !is_foreign
                    && operation.is_some_and(|own| {
                        (own.method, &own.path) == (one.read.method, &one.read.path)
                    });
                is_same && is_plural == (one.lookup != Lookup::One)
            });
        own.map(|(name, one)| (name.clone(), one.clone())).collect()
    }

    /// Whether the argument names the object's parent. A list may need that, although the document calls it optional.
    fn names_parent(&self, name: &str) -> bool {
        let is_reference = self.test_plan.is_reference(name)
            || self.test_plan.overrides["create"][name].is_number();
        let value = &self.subject.config[name];
        is_reference && body::text(value.get(0).unwrap_or(value)).is_some()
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
        let places = [
            (&source.read.query, &operation.query),
            (&source.read.headers, &operation.headers),
        ];
        let in_request = places.into_iter().flat_map(|(theirs, own)| {
            theirs.iter().filter_map(|(parameter, name)| {
                Some((name.attribute()?, own.get(parameter)?.attribute()?))
            })
        });
        let in_request = in_request.filter(|(_, own)| {
            self.test_plan.resource.import.contains(own) || self.test_plan.is_optional_scope(own)
        });
        let mut required = source
            .arguments
            .iter()
            .filter(|(_, one)| one.presence == Presence::Required)
            .map(|(name, _)| name);
        for (name, own) in required
            .clone()
            .chain(source.read.among.values())
            .chain(source.arguments.keys().filter(|name| {
                source.lookup != Lookup::One && self.names_parent(name)
                    || self.test_plan.is_optional_scope(name)
            }))
            .map(|name| (name, name))
            .chain(in_path)
            .chain(in_request)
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
        required
            .all(|name| config.get(name.as_str()).is_some())
            .then_some(config)
    }

    /// Reads each singular data source, which must have the configured values that the server returns.
    pub(super) async fn data_sources(&mut self) {
        let read = self.test_plan.resource.operations.read.as_ref();
        let mut sources = self.sources_with(read, false);
        // Where the object is one of a list, a data source of that operation may be its parent's.
        sources.retain(|(_, one)| {
            read.is_some_and(|read| read.among.is_empty() == one.read.among.is_empty())
        });
        for (name, source) in sources {
            let Some(config) = read
                .and_then(|read| self.arguments(&source, read))
                .filter(|_| self.try_begin(Step::DataSource))
            else {
                continue;
            };
            let found = self.fixture.terraform.read_data_source(&name, config).await;
            let object = self.read().await;
            let result = found.and_then(|found| {
                let mut configured = self.subject.config.as_object().into_iter().flatten();
                let lost = configured.find(|(name, value)| {
                    let is_returned = body::covers(&self.stored(&object, name), value);
                    is_returned
                        && !source.arguments.contains_key(name.as_str())
                        && found
                            .get(name.as_str())
                            .is_some_and(|own| !has_value(own, value))
                });
                lost.map_or(Ok(()), |(lost, _)| {
                    Err(Failure::new(
                        Cause::NotRead,
                        format!("`data.{name}` does not have the server's `{lost}`"),
                    )
                    .of(lost))
                })
            });
            self.record(Step::DataSource, &name, result);
        }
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
            self.record(Step::List, subject, Cell::not_applicable(note));
            self.outcome.note(note.to_owned());
        } else {
            self.record(Step::List, subject, result);
        }
    }

    /// Checks that each plural data source and the list resource contain the subject.
    pub(super) async fn lists(&mut self) {
        let resource = &self.test_plan.resource;
        let collection = resource
            .operations
            .list
            .clone()
            .unwrap_or_else(|| Operation {
                method: gen_model::model::Method::Get,
                ..resource.operations.create.clone()
            });
        for (name, source) in self.sources_with(Some(&collection), true) {
            if let Some(config) = self
                .arguments(&source, &collection)
                .filter(|_| self.try_begin(Step::List))
            {
                let result = self.expect_listed(Some(&name), &config).await;
                self.record_listing(&name, result).await;
            }
        }
        if self
            .fixture
            .terraform
            .core
            .schemas()
            .lists
            .contains_key(&self.test_plan.type_name)
            && self.try_begin(Step::List)
        {
            let state = self.state();
            let names = self.fixture.terraform.core.schemas().lists[&self.test_plan.type_name]
                .block
                .attributes
                .iter();
            let needed = names.filter(|(name, one)| {
                one.required
                    || self.names_parent(name)
                    || self.test_plan.is_optional_scope(name)
                    || collection.path_parameters.values().any(|own| own == *name)
            });
            let config: Json = needed
                .map(|(name, _)| (name.clone(), state[name].clone()))
                .collect();
            if self.lacks_scope(&config) {
                let reason = "a `list` block takes a scope in a header only from the provider";
                self.record(Step::List, "", Cell::not_applicable(reason));
                return;
            }
            let result = self.expect_listed(None, &config).await;
            self.record_listing("", result).await;
        }
    }

    /// Whether the subject is configured with a scope that its list takes, and that `config` lacks.
    fn lacks_scope(&self, config: &Json) -> bool {
        let lists = self.test_plan.resource.operations.list.iter();
        let headers = lists.flat_map(|list| list.headers.values());
        let mut names = headers.filter_map(gen_model::model::Argument::attribute);
        names.any(|name| {
            !self.subject.config[name.as_str()].is_null() && config.get(name.as_str()).is_none()
        })
    }

    /// The plural data source, or else the list resource, must have the subject.
    async fn expect_listed(&mut self, data_source: Option<&str>, config: &Json) -> Checked {
        let state = self.state();
        let id = self
            .test_plan
            .resource
            .import
            .last()
            .map(|name| body::get(&state, name))
            .filter(|id| !id.is_null());
        let pause = self
            .context
            .wait_limit(&self.test_plan.type_name, Step::List, LIST_DELAY);
        for delay in [Duration::ZERO, pause, 2 * pause] {
            if !delay.is_zero() {
                tokio::time::sleep(delay).await;
                self.context.server.forget_reads();
            }
            self.context.server.take_traffic();
            let listed = match data_source {
                Some(name) => {
                    self.fixture
                        .terraform
                        .read_data_source(name, config.clone())
                        .await?
                }
                None => {
                    self.fixture
                        .terraform
                        .list(&self.test_plan.type_name, config.clone())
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
        self.context
            .note_timeout(&self.test_plan.type_name, Step::List);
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
