//! Creates the objects of the live test's experiment by raw requests. It finds a body that the server accepts and the
//! new object's id. Further objects show generated values.
//!
//! The *subject* is the main test object, and a *tracer* a value that is sent in order to find it in responses.

use super::requests::Variant;
use super::{Experiment, Subject};
use crate::body;
use crate::fixture::status::Pauses;
use crate::fixture::{self, Fixture, Instance};
use crate::plan::candidates;
use crate::server::{Exchange, Lookup, Parameters, Stage};
use crate::table::blame::named_arguments;
use crate::table::{Created, Response};
use gen_model::model::Told;
use serde_json::Value as Json;
use std::time::Duration;
use tfsdk_conventions::{envelope, id};
use tokio::time::Instant;

/// How long a new object may be missing from both the read and the list.
const LONGEST_LAG: Duration = Duration::from_secs(30);
/// The same, if no response shows for certain that it is missing.
const UNCERTAIN_LAG: Duration = Duration::from_secs(3);

impl Experiment<'_> {
    /// Creates the subject with only the required arguments; `None` if that fails.
    pub(super) async fn create_first(&mut self) -> Option<()> {
        let mut instance = self.fixture.instance(self.test_plan);
        let initial = self.context.adjustments(&self.test_plan.type_name);
        let Some(exchange) = self.create_valid(&mut instance).await else {
            self.context.adjust(&self.test_plan.type_name, initial);
            (self.table.create_wrap, self.table.refused_id) = (None, None);
            return None;
        };
        self.table.demanded = self.demanded_arguments();
        let started = Instant::now();
        let subject = self.identify(&instance, &exchange).await;
        let headers = exchange.headers.iter();
        let headers = headers
            .filter_map(|(name, value)| Some((name.to_string(), value.to_str().ok()?.to_owned())));
        self.table.created = Some(Created {
            config: instance.config,
            response: (&exchange).into(),
            headers: headers.collect(),
            id: subject.as_ref().and_then(|one| self.own_id(one.index)),
            read: subject
                .as_ref()
                .map(|one| one.read.clone())
                .unwrap_or_default(),
            lag: if self.table.settling.is_some() {
                0
            } else {
                started.elapsed().as_secs()
            },
        });
        self.subject = subject?;
        self.table.is_borrowed =
            self.context.server.object(self.subject.index).stage == Stage::Borrowed;
        Some(())
    }

    /// The last parameter of the object's URL, unless the create request had it already.
    pub(super) fn own_id(&self, index: usize) -> Option<String> {
        let object = self.context.server.object(index);
        let name = object.own_attributes(object.read.as_ref()?).pop()?;
        object.id().get(name).cloned()
    }

    /// Sends the create, and adjusts its values to each error, until the server accepts it.
    async fn create_valid(&mut self, instance: &mut Instance) -> Option<Exchange> {
        for _ in 0..Fixture::MOST_TRIES {
            self.configure(instance).await?;
            let rejected = match self.create(instance).await {
                Ok(exchange) => return Some(exchange),
                Err(rejected) => rejected,
            };
            if rejected.status == 0
                || !self.fixture.is_rejected(instance).await
                || !self.adjust_to_error(instance, &rejected)
            {
                break;
            }
        }
        None
    }

    /// `None` if the values are invalid, or a parent cannot be created. The lifecycle reports that.
    async fn configure(&mut self, instance: &mut Instance) -> Option<()> {
        let result = self.fixture.configure(self.test_plan, instance).await;
        // A raw create can omit a reference without a target, which shows whether the server needs it.
        let omits_reference = || {
            self.fixture.expect_targets(self.test_plan).is_err()
                && body::mentions(&instance.config, &instance.marker)
        };
        (result.is_ok() || omits_reference()).then_some(())?;
        if let Some(name) = &self.table.refused_id {
            body::set(&mut instance.config, name, Json::Null);
        }
        Some(())
    }

    /// Adjusts the next create to the error. Returns whether anything changed.
    fn adjust_to_error(&mut self, instance: &Instance, rejected: &Response) -> bool {
        if self.table.create_wrap.is_none()
            && self.test_plan.resource.operations.create.wraps.is_empty()
        {
            self.table.create_wrap = self.missing_wrap(rejected);
            if self.table.create_wrap.is_some() {
                return true;
            }
        }
        match self.fixture.adjust(self.test_plan, instance, rejected) {
            Some(_) => {}
            None if self.table.refused_id.is_some() => return false,
            None => {
                let id = self.test_plan.resource.import.last().filter(|name| {
                    id::ASSIGNED.contains(&name.as_str())
                        && !instance.config[name.as_str()].is_null()
                        && !self.test_plan.is_overridden(name)
                });
                self.table.refused_id = id.cloned();
                return id.is_some();
            }
        }
        true
    }

    /// A request envelope that the error names as missing.
    pub(super) fn missing_wrap(&self, rejected: &Response) -> Option<String> {
        let words = body::words(&rejected.body);
        let says = |word: &str| words.iter().any(|one| one == word);
        let is_missing = ["missing", "required", "expected", "must"]
            .into_iter()
            .any(says);
        let noun = self.test_plan.type_name.rsplit('_').next();
        let attributes = &self.test_plan.resource.attributes;
        let mut names = noun
            .into_iter()
            .chain(envelope::OF_REQUESTS.iter().copied());
        let name = names.find(|name| {
            says(name) && rejected.body.get(name).is_none() && !attributes.contains_key(*name)
        });
        let blames_argument = !named_arguments(self.test_plan, &rejected.body).is_empty();
        let applies = is_missing && !blames_argument && matches!(rejected.status, 400 | 422);
        name.filter(|_| applies).map(str::to_owned)
    }

    async fn create(&mut self, instance: &Instance) -> Result<Exchange, Response> {
        let variant = Variant {
            create_wrap: self.table.create_wrap.clone(),
            ..Variant::default()
        };
        let request = self
            .requests
            .create(&variant, &instance.config)
            .map_err(Response::unsent)?;
        if self
            .instances
            .iter()
            .all(|one| one.marker != instance.marker)
        {
            self.instances.push(instance.clone());
        }
        let scope = self.fixture.scope(self.test_plan, instance);
        let intent = fixture::intent(self.test_plan, instance, scope);
        self.context.server.expect_create(Some(intent));
        let result = self.write(&request).await;
        self.context.server.expect_create(None);
        result
    }

    /// Tries the values of the response until a read shows the new object.
    async fn identify(&mut self, instance: &Instance, creation: &Exchange) -> Option<Subject> {
        let server = &self.context.server;
        let index = server.latest(&instance.marker)?;
        self.list_early(index).await;
        let [mut long, mut short] = [LONGEST_LAG, UNCERTAIN_LAG]
            .map(|limit| Pauses::within(limit.min(self.context.options.timeout)));
        loop {
            let found = server.look_up(index).await;
            if matches!(found, Lookup::Found(_))
                || self.try_returned_ids(index, instance, creation).await
            {
                break;
            }
            let pauses = if matches!(found, Lookup::Missing) {
                &mut long
            } else {
                &mut short
            };
            if self.is_stopped() || !pauses.next().await {
                return None;
            }
        }
        let mut subject = Subject {
            instance: instance.clone(),
            index,
            ..Subject::default()
        };
        server.allow_reuse();
        self.refresh(&mut subject, &creation.body).await?;
        Some(subject)
    }

    /// Whether the id that the model takes from a write's response, or an id in its headers, finds the object.
    pub(super) async fn try_returned_ids(
        &self,
        index: usize,
        instance: &Instance,
        write: &Exchange,
    ) -> bool {
        let server = &self.context.server;
        let object = server.object(index);
        let own = object
            .read
            .iter()
            .flat_map(|read| object.own_attributes(read))
            .collect::<Vec<_>>();
        let state = self
            .requests
            .decoded(&instance.config, &write.body, &server.token);
        let mut modelled = object.parents.clone();
        for name in &own {
            let value = [&state, &instance.config]
                .into_iter()
                .find_map(|all| body::text(body::get(all, name)));
            modelled.extend(value.map(|value| ((*name).to_owned(), value)));
        }
        if let (Some(Told::Answer(pointer)), Some(name)) =
            (&self.test_plan.resource.operations.create.told, own.last())
        {
            let told = write.body.pointer(pointer).and_then(body::text);
            modelled.extend(told.map(|id| ((*name).to_owned(), id)));
        }
        let in_headers = write
            .headers
            .iter()
            .filter(|(name, _)| name.as_str().ends_with("-id"));
        let in_headers = in_headers.filter_map(|(_, value)| {
            let mut id = modelled.clone();
            id.insert((*own.last()?).to_owned(), value.to_str().ok()?.to_owned());
            Some(id)
        });
        let all: Vec<Parameters> = [modelled.clone()].into_iter().chain(in_headers).collect();
        for id in all
            .into_iter()
            .filter(|id| !own.is_empty() && id != object.id())
        {
            if server.verify_id(index, id).await {
                return true;
            }
        }
        false
    }

    /// Creates one more object with these further arguments. `Err(None)` if it was not sent, or is not found.
    pub(super) async fn create_another(
        &mut self,
        extra: &[(String, Json)],
    ) -> Result<Subject, Option<Response>> {
        let instance = self.fixture.instance(self.test_plan);
        self.create_as(instance, extra).await
    }

    /// Like [`Self::create_another`], with the marker of `instance`.
    pub(super) async fn create_as(
        &mut self,
        mut instance: Instance,
        extra: &[(String, Json)],
    ) -> Result<Subject, Option<Response>> {
        let may_create = self.test_plan.can_delete()
            && !self.test_plan.is_singleton()
            && self.context.may_create(&self.test_plan.type_name);
        if !may_create || self.configure(&mut instance).await.is_none() {
            return Err(None);
        }
        let mut extra = extra.to_vec();
        // An object comes before its members.
        extra.sort_by_key(|(path, _)| path.len());
        for (path, value) in &extra {
            for outer in self
                .test_plan
                .unset_objects_around(path)
                .into_iter()
                .filter(|one| body::get(&instance.config, one).is_null())
                .collect::<Vec<_>>()
            {
                let object = self
                    .fixture
                    .test_values(&instance.marker, outer)
                    .and_then(|mut one| one.values.pop());
                body::set(&mut instance.config, outer, object.unwrap_or_default());
            }
            body::set(&mut instance.config, path, value.clone());
            self.fixture.note_change(&instance, path, value);
        }
        match self.create(&instance).await {
            Ok(exchange) => self.identify(&instance, &exchange).await.ok_or(None),
            Err(rejected) => {
                self.fixture.is_rejected(&instance).await;
                Err(Some(rejected).filter(|one| one.status != 0))
            }
        }
    }

    /// Creates and deletes a second object like the first. Returns whether it is gone; `None` if there was none.
    pub(super) async fn compare_with_twin(&mut self) -> Option<bool> {
        // Without a unique value, a create may address the first object again.
        let instance = &self.subject.instance;
        let id = Json::from_iter(
            self.test_plan
                .resource
                .import
                .iter()
                .map(|name| body::get(&instance.config, name).clone()),
        );
        let name_is_id = self.test_plan.name.as_ref() == self.test_plan.resource.import.last()
            && self.test_plan.name.is_some();
        if !body::mentions(
            if name_is_id { &id } else { &instance.config },
            &instance.marker,
        ) {
            return self.compare_with_other_links().await;
        }
        let twin = self.create_another(&[]).await.ok()?;
        self.table.twin = Some(twin.read.clone());
        Some(self.delete(twin).await)
    }

    /// The twin of an object that only links others. Each reference in turn gets another target, because a value such as a
    /// position may be counted within either.
    async fn compare_with_other_links(&mut self) -> Option<bool> {
        let (test_plan, paths) = (self.test_plan, candidates(self.test_plan));
        let ends = Vec::from_iter(
            test_plan
                .references
                .iter()
                .filter(|(_, one)| one.is_needed && !one.is_parent),
        );
        if ends.len() < 2 || paths.is_empty() {
            return None;
        }
        let mut twins = Vec::new();
        for (path, reference) in ends {
            let value = self.fixture.second_target(path, reference).await.ok()?;
            let twin = self.create_another(&[(path.clone(), value)]).await.ok()?;
            twins.push(twin.read.clone());
            if !self.delete(twin).await {
                return Some(false);
            }
        }
        let differences = |twin: &Json| {
            let [own, other] = [&self.subject.read, twin]
                .map(|read| self.requests.decoded(&Json::Null, read, &self.table.token));
            paths
                .iter()
                .filter(|path| body::get(&own, path) != body::get(&other, path))
                .count()
        };
        self.table.twin = twins.into_iter().max_by_key(differences);
        Some(true)
    }

    /// Deletes a further object.
    pub(super) async fn discard(&mut self, object: &Subject) {
        self.fixture.discard(&object.instance).await;
        self.fixture.delete_without_waiting(object.index).await;
    }
}
