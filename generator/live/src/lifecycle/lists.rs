//! Checks in the live test that the data sources and the list resource return the test object (the *subject*).

use super::Lifecycle;
use super::samples::Sample;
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
        let is_in_every_object = !self.base[name].is_null();
        !self.lacks_parent_filters
            && is_reference
            && is_in_every_object
            && body::text(value.get(0).unwrap_or(value)).is_some()
    }

    /// Whether a list gets the subject's value for this optional argument.
    fn is_filter(&self, name: &str) -> bool {
        self.names_parent(name)
            || self.filters_by_name && self.test_plan.name.as_deref() == Some(name)
    }

    /// Whether the list is long, its filter finds the subject by name, and the provider follows its first pages. The
    /// other pages would show nothing new.
    async fn may_filter_by_name(&mut self, collection: &Operation) -> Option<bool> {
        let server = &self.context.server;
        let object = server.object(server.latest(&self.subject.marker)?);
        let count = object.long_list()?;
        server
            .list_namesakes(&object)
            .await
            .filter(|all| !all.is_empty())?;
        let config = self.list_arguments(collection)?;
        let limit = i64::try_from(count).ok()?;
        let listed = self
            .fixture
            .terraform
            .list(&self.test_plan.type_name, config, limit)
            .await
            .ok()?;
        Some(body::elements(&listed).len() == count)
    }

    /// Lists the subject by the data source, or else by the list resource. The filter `plan` may take the name of a parent
    /// whose id the argument `plan` holds, so a failure counts only if the list also fails without its optional filters.
    async fn expect_listed_somehow(
        &mut self,
        source: Option<(&str, &DataSource)>,
        collection: &Operation,
    ) -> Option<Checked<Json>> {
        let arguments = |this: &Self| match source {
            Some((_, source)) => this.arguments(source, collection),
            None => this.list_arguments(collection),
        };
        let (name, config) = (source.map(|(name, _)| name), arguments(self)?);
        let failure = match self.expect_listed(name, &config).await {
            Ok(listed) => return Some(Ok(listed)),
            Err(failure) => self.with_evidence(failure),
        };
        let lacked_filters = std::mem::replace(&mut self.lacks_parent_filters, true);
        if let Some(plain) = arguments(self).filter(|plain| *plain != config)
            && let Ok(listed) = self.expect_listed(name, &plain).await
        {
            let mut filters = config
                .as_object()?
                .keys()
                .filter(|key| plain.get(key).is_none());
            let filter = filters.next()?;
            self.outcome.note(format!("the list's filter `{filter}` does not take the value of the argument `{filter}`, so the list was tested without it"));
            return Some(Ok(listed));
        }
        self.lacks_parent_filters = lacked_filters;
        Some(Err(failure))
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
                source.lookup != Lookup::One && self.is_filter(name)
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

    /// Reads each singular data source, which must have the values that the server returns.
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
            let read = self.main_read().await;
            let result = found.and_then(|found| self.expect_values(&name, &source, &found, &read));
            self.record(Step::DataSource, &name, result);
        }
    }

    /// Whether the server's own complete list lacks the subject, so that no provider could list it.
    async fn is_unlisted(&self) -> bool {
        let server = &self.context.server;
        let Some(index) = server.latest(&self.subject.marker) else {
            return false;
        };
        let listed = server.list_for(&server.object(index)).await;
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

    /// The operation that lists the resource's objects.
    fn collection(&self) -> Operation {
        let operations = &self.test_plan.resource.operations;
        operations.list.clone().unwrap_or_else(|| Operation {
            method: gen_model::model::Method::Get,
            ..operations.create.clone()
        })
    }

    /// Checks that each plural data source has the subject with its values, and that the list resource has it.
    pub(super) async fn lists(&mut self) {
        let collection = self.collection();
        self.filters_by_name =
            self.try_begin(Step::List) && self.may_filter_by_name(&collection).await == Some(true);
        for (name, source) in self.sources_with(Some(&collection), true) {
            if self.try_begin(Step::List)
                && let Some(listed) = self
                    .expect_listed_somehow(Some((&name, &source)), &collection)
                    .await
            {
                let result =
                    listed.and_then(|listed| self.expect_listed_values(&name, &source, &listed));
                self.record_listing(&name, result).await;
            }
        }
        self.list_resource(&collection).await;
    }

    /// Compares the plural data sources once more, if the subject has an argument that no listed object has had.
    pub(super) async fn compare_lists(&mut self, samples: &[Sample]) {
        if samples
            .iter()
            .all(|sample| self.listed.contains(&sample.path))
        {
            return;
        }
        self.listed
            .extend(samples.iter().map(|sample| sample.path.clone()));
        let collection = self.collection();
        for (name, source) in self.sources_with(Some(&collection), true) {
            if self.outcome.is_proven(Step::List, &name)
                && let Some(config) = self.arguments(&source, &collection)
                && self.try_begin(Step::List)
            {
                let listed = self.fixture.terraform.read_data_source(&name, config).await;
                let result =
                    listed.and_then(|listed| self.expect_listed_values(&name, &source, &listed));
                self.record(Step::List, &name, result);
            }
        }
    }

    /// For a trial of the data sources alone: the further arguments of each object with which one has failed before.
    /// The smallest object would pass without them.
    pub(super) fn groups_of_failed_data_sources(&self) -> Vec<Vec<String>> {
        let mut groups = Vec::new();
        for (key, failure) in self.earlier.failures() {
            let is_of_data_source = matches!(key.0, Step::DataSource | Step::List);
            if is_of_data_source && self.outcome.scope.is_some() && self.outcome.includes(key) {
                let mut rows = self.rows();
                rows.retain(|row| {
                    body::get(&self.base, row).is_null()
                        && !body::get(&failure.config, row).is_null()
                });
                groups.push(rows);
            }
        }
        groups.dedup();
        groups
    }

    /// The arguments of the list resource, from the subject's state; `None` if there is no list resource.
    fn list_arguments(&self, collection: &Operation) -> Option<Json> {
        let schema = self
            .fixture
            .terraform
            .core
            .schemas()
            .lists
            .get(&self.test_plan.type_name)?;
        let state = self.state();
        let needed = schema.block.attributes.iter().filter(|(name, argument)| {
            argument.required
                || self.is_filter(name)
                || self.test_plan.is_optional_scope(name)
                || collection.path_parameters.values().any(|own| own == *name)
        });
        Some(
            needed
                .map(|(name, _)| (name.clone(), state[name].clone()))
                .collect(),
        )
    }

    async fn list_resource(&mut self, collection: &Operation) {
        let Some(config) = self
            .list_arguments(collection)
            .filter(|_| self.try_begin(Step::List))
        else {
            return;
        };
        if self.lacks_scope(&config) {
            let reason = "the list needs a header, which a `list` block can take only from the provider configuration";
            self.record(Step::List, "", Cell::not_applicable(reason));
            return;
        }
        if let Some(result) = self.expect_listed_somehow(None, collection).await {
            self.record_listing("", result.map(drop)).await;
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

    /// The plural data source, or else the list resource, must have the subject. Returns its whole result.
    async fn expect_listed(&mut self, data_source: Option<&str>, config: &Json) -> Checked<Json> {
        let state = self.state();
        let id = self
            .test_plan
            .resource
            .key()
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
                        .list(&self.test_plan.type_name, config.clone(), i64::MAX)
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
                return Ok(listed);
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
